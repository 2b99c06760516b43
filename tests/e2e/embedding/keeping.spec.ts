/** "Keep this nara": the reader stays somebody on the website (docs/explanation/embedding.md). */
import { type Browser, chromium, expect, type Page } from "@playwright/test";
import { addressOf } from "../../../src/shared/addresses.ts";
import { chromiumArgs } from "../support/chromium-args.ts";
import { openSetting } from "../support/devices.ts";
import { serverForEachTest } from "../support/in-process-server.ts";
import {
  closeLastPage,
  expectOwnName,
  openView,
  shortName,
  visitAfterBirth,
} from "../support/nara-page.ts";
import { inFullChromium, test } from "../support/test.ts";
import { startWebsite, type Website } from "../support/website.ts";

test.use(inFullChromium);

const server = serverForEachTest({ residents: 1 });
let website: Website;
let browser: Browser;

test.beforeAll(async ({ launchOptions }) => {
  website = await startWebsite();
  browser = await chromium.launch({ ...launchOptions, args: chromiumArgs("partitioned") });
});
test.beforeEach(() => embed(""));
test.afterEach(() => Promise.all(browser.contexts().map((context) => context.close())));
test.afterAll(async () => {
  await browser.close();
  website.stop();
});

function embed(attributes: string): void {
  website.html = `<nara-embed village="blog" ${attributes}></nara-embed><script src="${server.url}/embed.js" async></script>`;
}
const iframeOn = (page: Page) => page.frameLocator("nara-embed iframe");
const me = (page: Page) => iframeOn(page).locator("li.me");
const keepButton = (page: Page) => iframeOn(page).getByRole("button", { name: "Keep this nara" });
const warning = (page: Page) => page.getByText("Someone who fakes this link");
const skipName = (home: Page) => home.getByRole("button", { name: "Skip", exact: true }).click();

/** Opens the website, and returns the name of the guest. */
async function visit(page: Page): Promise<string> {
  await page.goto(website.url);
  return (await me(page).getAttribute("data-nara")) ?? "";
}
const newPage = async (): Promise<Page> =>
  (await browser.newContext({ viewport: { width: 390, height: 844 } })).newPage();

async function keep(page: Page, name: string): Promise<Page> {
  const opened = page.context().waitForEvent("page");
  await keepButton(page).click();
  const home = await opened;
  await expect(home.getByText("that site can still recognise it")).toBeVisible();
  await expect(warning(home)).toHaveCount(0);
  await home.getByRole("button", { name: `Keep ${shortName(name)}` }).click();
  await expectOwnName(home, name);
  return home;
}

test("a website greets a kept nara in every tab and shows it to nobody else, until it is deleted", async () => {
  const [page, other] = [await newPage(), await newPage()];
  const name = await visit(page);
  const tab = await page.context().newPage();
  await visit(tab);
  await visit(other);
  const seenByOther = iframeOn(other).getByRole("button", { name: shortName(name) });
  await expect(seenByOther).toBeVisible();
  const home = await keep(page, name);

  const homeLink = (on: Page) => iframeOn(on).getByRole("link", { name: "Your Home" });
  for (const open of [page, tab]) {
    await expect(homeLink(open)).toHaveAttribute("href", "/");
    await expect(keepButton(open)).toHaveCount(0);
    await expect(me(open)).not.toHaveAttribute("data-nara", name);
  }
  await expect(seenByOther).toHaveCount(0);
  await tab.close();

  const standIn = await visit(page);
  await expect(iframeOn(page).getByRole("status")).toHaveText(`Welcome back, ${shortName(name)}!`);
  await expect(me(page)).toContainText(shortName(name));
  await expect(iframeOn(other).getByRole("button", { name: shortName(standIn) })).toBeVisible();
  await page.screenshot({ path: test.info().outputPath("greeted.png") });
  await iframeOn(page).getByRole("button", { name: "What is this?" }).click();
  await expect(iframeOn(page).getByRole("dialog")).toContainText(
    `Others see a stand-in called ${shortName(standIn)}`,
  );
  await page.screenshot({ path: test.info().outputPath("explained.png") });

  await openSetting(home, "Delete my nara");
  await home.getByLabel("I understand").check();
  await home.getByRole("button", { name: /^Delete / }).click();
  await expect(home.getByText("Your nara has been deleted.")).toBeVisible();
  expect(await visit(page)).toBe(standIn);
  await expect(keepButton(page)).toBeVisible();
  await expect(me(page)).toContainText(shortName(standIn));
});

test("Home links back to the website until that is dismissed, but asks its questions first", async () => {
  const page = await newPage();
  const name = await visit(page);
  const home = await keep(page, name);
  const back = home.getByRole("link", { name: `Back to ${new URL(website.url).host}` });
  await expect(back).toHaveAttribute("href", website.url);
  await home.reload();
  await skipName(home);
  await expect(back).toBeVisible();
  await home.getByRole("button", { name: "Dismiss" }).click();
  await home.reload();
  await expectOwnName(home, name);
  await expect(back).toHaveCount(0);
});

test("Home offers to befriend a host who is asleep, once the host has listed the website", async () => {
  const profile = await browser.newContext();
  const owner = await profile.newPage();
  const host = await visitAfterBirth(owner, server.url);
  embed(`host="${host}"`);
  const page = await newPage();
  const home = await keep(page, await visit(page));
  const ask = home.getByRole("button", { name: /^Ask its host/ });
  const answer = home.waitForResponse(/\/news\?site=localhost$/);
  await home.reload();
  await skipName(home);
  await answer;
  await expect(home.getByRole("link", { name: /^Back to/ })).toBeVisible();
  await expect(ask).toHaveCount(0);

  await openView(owner, addressOf("embed", host));
  await owner.getByLabel("Your sites").fill("localhost");
  await owner.getByRole("button", { name: "Add site" }).click();
  await expect(owner.getByText("The server has this list.")).toBeVisible();
  await closeLastPage(owner);
  await home.reload();
  await expect(ask).toContainText(shortName(host));
  await home.screenshot({ path: test.info().outputPath("home.png") });
  await ask.click();
  await expect(home.getByText("Request sent.")).toBeVisible();
  await expect(ask).toHaveCount(0);
  const returned = await profile.newPage();
  await returned.goto(server.url);
  await expect(returned.getByRole("button", { name: "Accept" })).toBeVisible();
});

/** Returns the link that "Keep this nara" would open, with a code that is still unused. */
const stealLink = (page: Page): Promise<string> =>
  keepButton(page).evaluate(
    (button: HTMLElement) =>
      new Promise<string>((resolve) => {
        HTMLAnchorElement.prototype.click = function () {
          resolve(this.href);
        };
        button.click();
      }),
  );

test("every other way to the same link keeps the warning", async () => {
  const [forger, page] = [await newPage(), await newPage()];
  await visit(forger);
  const openFromWebsite = async (href: string, link: string): Promise<Page> => {
    await page.goto(website.url);
    const opened = page.context().waitForEvent("page");
    await page.evaluate(
      ([href, hash]) => {
        // The website gives its own page the path of a village, and sends all of it.
        history.replaceState(null, "", "/village/localhost");
        const attributes = {
          href: `${href}${hash}`,
          target: "_blank",
          referrerPolicy: "unsafe-url",
        };
        Object.assign(document.createElement("a"), attributes).click();
      },
      [href, new URL(link).hash],
    );
    return opened;
  };
  const freshLink = async (): Promise<string> => {
    await expect(keepButton(forger)).toBeEnabled();
    return stealLink(forger);
  };

  const direct = await freshLink();
  await expect(warning(await openFromWebsite(direct.split("#")[0]!, direct))).toBeVisible();

  const redirected = await freshLink();
  const redirector = `${server.url}/village/redirect`;
  await page
    .context()
    .route(redirector, (route) =>
      route.fulfill({ status: 302, headers: { location: redirected } }),
    );
  await expect(warning(await openFromWebsite(redirector, redirected))).toBeVisible();

  // A second link, opened in a window that the iframe has really opened.
  await visit(page);
  const opened = page.context().waitForEvent("page");
  await keepButton(page).click();
  const genuine = await opened;
  await expect(genuine.getByText("that site can still recognise it")).toBeVisible();
  await expect(warning(genuine)).toHaveCount(0);
  await genuine.goto(`${server.url}/keep${new URL(await freshLink()).hash}`);
  await expect(warning(genuine)).toBeVisible();
});

test("a website that steers its iframe to a link is that link's referrer", async () => {
  const page = await newPage();
  await visit(page);
  const request = page.waitForRequest(/\/keep\?/);
  await page.evaluate((link) => {
    const iframe = document.querySelector("nara-embed")?.shadowRoot?.querySelector("iframe");
    iframe?.contentWindow?.location.replace(link);
  }, `${server.url}/keep?site=#CODE`);
  expect((await request).headers().referer).toBe(`${website.url}/`);
  const response = await (await request).response();
  expect(response?.headers()["content-security-policy"]).toContain("frame-ancestors 'none'");
});

test("where storage is denied, a reload leaves no other reader behind", async ({ page }) => {
  const observer = await newPage();
  await visit(observer);
  const first = await visit(page);
  const seen = (name: string) => iframeOn(observer).getByRole("button", { name: shortName(name) });
  await expect(seen(first)).toBeVisible();
  await expect(seen(await visit(page))).toBeVisible();
  await expect(iframeOn(observer).getByText("2 readers here")).toBeVisible();
  await expect(seen(first)).toHaveCount(0);
});
