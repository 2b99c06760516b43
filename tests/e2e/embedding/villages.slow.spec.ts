/**
 * Website villages: each visitor of a website that embeds a village gets a guest nara in an iframe,
 * and meets the website's other guests (docs/how-to/embedding.md).
 */
import { type Browser, chromium, expect, type FrameLocator, type Page } from "@playwright/test";
import { handIcons } from "../../../src/worker/protocol.ts";
import { joinPlaza } from "../../server/support/plaza-client.ts";
import { chromiumArgs } from "../support/chromium-args.ts";
import { expectOwnName, visit as openOwnPage, shortName } from "../support/nara-page.ts";
import { startServer, type TestServer } from "../support/server.ts";
import { test } from "../support/test.ts";
import { boxOf } from "../support/waiting-reads.ts";
import { startWebsite, type Website } from "../support/website.ts";

let server: TestServer;
let website: Website;
let browser: Browser;

test.beforeAll(async ({ launchOptions }) => {
  website = await startWebsite();
  browser = await chromium.launch({ ...launchOptions, args: chromiumArgs("partitioned") });
});
test.beforeEach(async () => {
  server = await startServer("--residents", "1");
  website.html = `<script src="${server.url}/embed.js" async></script>`;
});
test.afterEach(async () => {
  await Promise.all(browser.contexts().map((context) => context.close()));
  await server.stop();
});
test.afterAll(async () => {
  await browser.close();
  website.stop();
});

const iframeOn = (page: Page): FrameLocator => page.frameLocator("nara-embed iframe");
/** Opens the website in a new browser profile. */
const visit = async (address = website.url): Promise<Page> => {
  const page = await browser.newPage();
  await page.goto(address);
  return page;
};
/** Like `visit`, for tests of the scene's animations. */
const visitWithMotion = async (): Promise<Page> => {
  const page = await browser.newPage({ reducedMotion: "no-preference" });
  await page.goto(website.url);
  return page;
};
const ownName = async (page: Page): Promise<string> =>
  (await iframeOn(page).locator("li.me").getAttribute("data-nara")) ?? "";

/**
 * Selects the guest of the page `chosen` in the page `chooser`, and returns that guest's full name.
 */
async function choose(chosen: Page, chooser: Page): Promise<string> {
  const name = await ownName(chosen);
  await iframeOn(chooser)
    .getByRole("button", { name: shortName(name) })
    .click();
  return name;
}

async function playHand(iframe: FrameLocator, hand: string): Promise<void> {
  await iframe.getByRole("button", { name: `Play ${hand}` }).click();
  const result = new RegExp(`[Yy]our ${hand}|both chose ${hand}`);
  await expect(iframe.getByRole("status")).toContainText(result);
}

test("guests of one website are neighbours, and guests of another website are not", async () => {
  const [ana, ben] = [await visitWithMotion(), await visit()];
  const elsewhere = await visit(website.url.replace("localhost", "news.localhost"));
  const [name, stranger] = [await choose(ana, ben), await ownName(elsewhere)];
  const size = await boxOf(ana.locator("nara-embed"));
  // The scene lasts only a few seconds, so wait for all its parts concurrently.
  await Promise.all([
    expect(iframeOn(ben).getByRole("status")).toContainText(`you call out to ${shortName(name)}`),
    expect(iframeOn(ana).getByRole("status")).toContainText("teases you"),
    expect(iframeOn(ana).locator(".thing[data-kind=pebble]")).toBeAttached(),
    iframeOn(ben).getByRole("button", { name: "Tease" }).click(),
  ]);
  expect(await boxOf(ana.locator("nara-embed"))).toEqual(size);
  const stage = await boxOf(iframeOn(ana).locator(".things"));
  const buttons = await boxOf(iframeOn(ana).locator("footer"));
  expect(stage.y + stage.height).toBeLessThan(buttons.y);
  await expect(iframeOn(ben).getByRole("button", { name: shortName(stranger) })).toBeHidden();
});

test("one button greets another guest, who is listed before the residents", async () => {
  const [ana, ben] = [await visit(), await visit()];
  const name = await ownName(ana);
  await expect(iframeOn(ben).getByRole("listitem").nth(1)).toContainText(shortName(name));
  await iframeOn(ben).getByRole("button", { name: "Say hello" }).click();
  await expect(iframeOn(ana).getByRole("status")).toContainText(
    `${shortName(await ownName(ben))} waves at you`,
  );
  await expect(iframeOn(ben).locator("button:hover")).toHaveText(/Say hello/);
  await expect(iframeOn(ben).getByRole("button", { name: "Keep this nara" })).toBeVisible();
});

test("a guest who exceeds the connection limit is shown the reason", async () => {
  const [ports, at] = [{ port: Number(new URL(server.url).port), mqttPort: 0 }, "/mqtt/localhost"];
  const fill = async (): Promise<void> => {
    for (let count = 0; ; count++) await joinPlaza(ports, `reader-${count}`, { at });
  };
  await expect(fill()).rejects.toThrow();
  await expect(iframeOn(await visit()).getByRole("status")).toHaveText(
    "The server refused the connection: too many naras from your address.",
  );
});

test("a guest waves at another guest, and plays with it", async () => {
  const [ana, ben] = [await visit(), await visit()];
  const name = await choose(ana, ben);
  // The recipient must see the wave even while it has a nara selected.
  await choose(ben, ana);
  await iframeOn(ben).getByRole("button", { name: "Wave" }).click();
  await expect(iframeOn(ben).getByRole("status")).toContainText(/you wave at/i);
  await expect(iframeOn(ana).getByRole("status")).toContainText(
    `${shortName(await ownName(ben))} waves at you`,
  );

  await playHand(iframeOn(ben), "rock");
  await iframeOn(ben).getByRole("button", { name: "Back" }).click();
  await expect(iframeOn(ben).getByRole("button", { name: shortName(name) })).toBeFocused();
});

test("a selection ends on Escape or when the selected guest leaves, and the focus stays in the iframe", async () => {
  const [ana, ben] = [await visit(), await visit()];
  const iframe = iframeOn(ben);
  const name = await choose(ana, ben);
  await iframe.getByRole("button", { name: "Wave" }).press("Escape");
  await expect(iframe.getByRole("button", { name: shortName(name), pressed: false })).toBeFocused();
  await choose(ana, ben);
  await iframe.getByRole("button", { name: "Wave" }).focus();
  await ana.goto("about:blank");
  await expect(iframe.getByRole("button", { name: "your nara" })).toBeFocused();
});

test("a guest whose browser is killed soon stops being counted", { tag: "@waiting" }, async () => {
  const [ana, ben] = [await visit(), await visit()];
  await choose(ana, ben);
  await ana.context().close();
  await expect(iframeOn(ben).getByText("1 reader here")).toBeVisible({ timeout: 70_000 });
});

test("with a large font, the iframe grows to fit the naras and all buttons", async () => {
  const page = await visit();
  await ownName(page);
  const setFont = (size: string) =>
    iframeOn(page)
      .locator("html")
      .evaluate(({ style }, size) => style.setProperty("font-size", size), size);
  await expect(page.locator("iframe")).toHaveCSS("height", "240px");
  await setFont("32px");
  await expect(iframeOn(page).locator(".how-many")).toBeInViewport({ ratio: 1 });
  await expect(iframeOn(page).getByRole("button", { name: "What is this?" })).toBeInViewport({
    ratio: 1,
  });
  await expect(iframeOn(page).locator(".stage")).toHaveCSS("height", /^1[6-9]\d|^[2-9]\d\d/);
  await setFont("");
  await expect(page.locator("iframe")).toHaveCSS("height", "240px");
});

test("with a large font, the iframe grows to fit the whole explanation", async () => {
  website.html += "<style>nara-embed { width: 320px }</style>";
  const iframe = iframeOn(await visit());
  const button = iframe.getByRole("button", { name: "What is this?" });
  await button.evaluate(() => document.documentElement.style.setProperty("font-size", "32px"));
  await button.press("Enter");
  const hiddenPixels = () =>
    iframe.getByRole("dialog").evaluate((dialog) => dialog.scrollHeight - dialog.clientHeight);
  await expect.poll(hiddenPixels).toBeLessThanOrEqual(1);
});

/** Opens the website with an iframe of this size, and selects a resident. */
const chooseResident = async (width: number, height: number): Promise<FrameLocator> => {
  website.html += `<style>nara-embed { width: ${width}px; height: ${height}px }</style>`;
  const iframe = iframeOn(await visitWithMotion());
  await iframe.locator("li:not(.me) button").first().click();
  return iframe;
};

for (const [width, height] of [
  [240, 240],
  [640, 400],
] as const) {
  test(`in a game at ${width} × ${height} px, naras stay on the stage, and their name tags follow them`, async () => {
    const iframe = await chooseResident(width, height);
    await playHand(iframe, "scissors");
    await expect(iframe.locator(".thing[data-kind=sign]")).toHaveCount(2);
    const seen = await iframe.locator(".stage").evaluate((stage) => {
      // Seek to the moment at which both players show their hands.
      for (const animation of stage.getAnimations({ subtree: true })) animation.currentTime = 3500;
      const bounds = stage.getBoundingClientRect();
      const [body, name] = [".creature", ".name"].map((part) =>
        stage.querySelector(`[aria-pressed=true] ${part}`)?.getBoundingClientRect(),
      );
      return {
        outside: [...stage.querySelectorAll(".creature, .name")]
          .map((part) => part.getBoundingClientRect())
          .filter(({ top, bottom }) => top < bounds.top - 1 || bottom > bounds.bottom + 1),
        nameOffset: body && name && body.x + body.width / 2 - name.x - name.width / 2,
        isNameBelowBody: body && name && name.top > body.top + body.height * 0.7,
      };
    });
    expect(seen).toEqual({ outside: [], nameOffset: expect.closeTo(0, 0), isNameBelowBody: true });
  });
}

test("the iframe shrinks when the website gives it less height", async () => {
  website.html += "<style>nara-embed { height: 50vh }</style>";
  const page = await visit();
  await expect(page.locator("iframe")).toHaveCSS("opacity", "1");
  await page.setViewportSize({ width: 800, height: 500 });
  await expect(page.locator("iframe")).toHaveCSS("height", "250px");
});

test("the scene shows the same hand as the status text", async () => {
  const iframe = await chooseResident(320, 240);
  for (const [hand, icon] of Object.entries(handIcons)) {
    await playHand(iframe, hand);
    await expect(iframe.locator(".thing[data-kind=sign]", { hasText: icon })).not.toHaveCount(0);
  }
});

test("a visitor has the same guest on each page of a website, and another guest elsewhere", async () => {
  const page = await visit();
  const name = await ownName(page);
  await page.reload();
  expect(await ownName(page)).toBe(name);
  await page.goto(website.url.replace("localhost", "news.localhost"));
  expect(await ownName(page)).not.toBe(name);
});

test("the script adds no second village if the website adds one itself", async () => {
  const adding = `document.body.append(document.createElement("nara-embed"))`;
  website.html += `<script type="module">${adding}</script>`;
  const page = await visit();
  expect(await ownName(page)).not.toBe("");
  await expect(page.locator("nara-embed")).toHaveCount(1);
});

test("a guest can hide the others, and the choice persists", async () => {
  const page = await visitWithMotion();
  const creatures = iframeOn(page).getByRole("listitem");
  await expect(creatures.nth(1)).toBeAttached();
  await iframeOn(page).getByRole("button", { name: "Say hello" }).click();
  await iframeOn(page).getByRole("button", { name: "What is this?" }).click();
  const things = iframeOn(page).locator(".thing");
  await expect(things).not.toHaveCount(0);
  await iframeOn(page).getByRole("button", { name: "Hide others" }).click();
  // biome-ignore lint/plugin: Waiting would also pass if the scene merely ended.
  expect(await things.count()).toBe(0);
  await expect(creatures).toHaveCount(1);
  await page.reload();
  await iframeOn(page).getByRole("button", { name: "What is this?" }).click();
  await expect(iframeOn(page).getByRole("button", { name: "Show others" })).toBeVisible();
  await iframeOn(page).getByRole("button", { name: "Close" }).click();
  await expect(creatures).toHaveCount(1);
});

test("the visitor's own guest reacts to a tap", async () => {
  const page = await visit();
  const name = await ownName(page);
  await iframeOn(page)
    .getByRole("button", { name: shortName(name) })
    .click();
  await expect(iframeOn(page).getByRole("status")).toContainText(`${shortName(name)} `);
});

/**
 * Clicks "Keep this nara", and returns the app page that opens, on which the visitor can adopt the
 * guest.
 */
const startAdoption = async (page: Page): Promise<Page> => {
  const opened = page.context().waitForEvent("page");
  await iframeOn(page).getByRole("button", { name: "Keep this nara" }).click();
  return opened;
};

test("a guest whose adoption is not confirmed stays on the website", async () => {
  const page = await visit();
  const name = await ownName(page);
  const home = await startAdoption(page);
  await expect(home.getByRole("button", { name: `Keep ${shortName(name)}` })).toBeVisible();
  await expect(home.getByRole("heading", { name: "Keep this nara" })).toBeVisible();
  await home.reload();
  await expect(home.getByText("Your nara didn't arrive.")).toBeVisible();
  await home.close();
  expect(await ownName(page)).toBe(name);
  await page.reload();
  expect(await ownName(page)).toBe(name);
});

test("a visitor who adopts a guest is warned that the website can recognise it, and gets a new guest there", async () => {
  const page = await visit();
  const name = await ownName(page);
  const home = await startAdoption(page);
  await expect(home.getByText("that site can still recognise it")).toBeVisible();
  await expect(home.getByRole("button")).toHaveText([`Keep ${shortName(name)}`, "Cancel"]);
  await home.screenshot({ path: test.info().outputPath("keep.png") });
  // Leave the website first, because the visitor may confirm long afterwards.
  await page.goto("about:blank");
  await home.getByRole("button", { name: `Keep ${shortName(name)}` }).click();
  await expectOwnName(home, name);
  await expect(home.getByText(`${shortName(name)} has moved in`)).toBeVisible();
  await page.goto(website.url);
  await expect(
    iframeOn(page).getByText(`${shortName(name)} has moved to its own page`),
  ).toBeVisible();
  expect(await ownName(page)).not.toBe(name);
});

test("a visitor brings their own nara to the website, controls it from its own page, and takes it home again", async () => {
  const profile = await browser.newContext();
  const [page, own] = [await profile.newPage(), await profile.newPage()];
  await page.goto(website.url);
  // Until the guest is born, the other tab would get the same seeded soul.
  await ownName(page);
  const name = await openOwnPage(own, server.url);
  const opened = profile.waitForEvent("page");
  await iframeOn(page).getByRole("button", { name: "What is this?" }).click();
  await iframeOn(page).getByRole("link", { name: "Bring my own nara" }).click();
  const confirmation = await opened;
  await expect(confirmation.getByText("they could recognise it elsewhere")).toBeVisible();
  await expect(iframeOn(page).getByRole("button", { name: shortName(name) })).toHaveCount(0);
  await confirmation.getByRole("button", { name: "Let's go" }).click();
  await expect(iframeOn(page).getByRole("button", { name: shortName(name) })).toBeVisible();
  await expect(own.locator(".landscape .house:visible"), "houses behind the text").toHaveCount(0);
  await own.getByRole("button", { name: "Go home" }).click();
  await expect(iframeOn(page).getByRole("button", { name: shortName(name) })).toHaveCount(0);
  expect(await openOwnPage(confirmation, server.url)).toBe(name);
});

test("a website can neither read its visitor's nara nor send it commands", async () => {
  const page = await visit();
  await ownName(page);
  await page.evaluate(() => {
    const iframe = document.querySelector("nara-embed")?.shadowRoot?.querySelector("iframe");
    const received: unknown[] = [iframe?.contentDocument];
    Object.assign(window, { received });
    addEventListener("message", ({ data }) => received.push(data));
    const command = { type: "command", id: 1, name: "exportSoul", input: [] };
    for (const message of [null, "", command]) iframe?.contentWindow?.postMessage(message, "*");
  });
  // Messages are handled in order, so once the iframe has reacted to a click, it has handled those
  // above.
  await iframeOn(page).getByRole("button", { name: "What is this?" }).click();
  await expect(iframeOn(page).getByRole("dialog")).toBeVisible();
  const received = await page.evaluate(() => Reflect.get(window, "received"));
  const [document, ...messages] = received;
  expect(document).toBeNull();
  for (const message of messages) {
    const news = expect.stringMatching(/^\d+ readers? here$/);
    expect(message).toEqual({ height: expect.any(Number), news });
  }
});

test("a guest on the server's own site is separate from the user's nara", async () => {
  const page = await browser.newPage();
  const name = await openOwnPage(page, server.url);
  await page.goto(website.url.replace("localhost", "127.0.0.1"));
  expect(await ownName(page)).not.toBe(name);
  expect(await openOwnPage(page, server.url)).toBe(name);
});

/**
 * Asserts that the iframe has no storage. This holds for Playwright's `page` fixture, which blocks
 * third-party storage, but not for the pages from `visit`.
 */
const expectNoStorage = (page: Page): Promise<void> =>
  expect(
    iframeOn(page)
      .locator("html")
      .evaluate(() => localStorage.length),
  ).rejects.toThrow("Access is denied");

test("a guest also appears, and is replaced after its adoption, if the browser denies storage to the iframe", async ({
  page,
}) => {
  await page.goto(website.url);
  const name = await ownName(page);
  expect(name).toMatch(/^[a-z]+-[a-z]+-\d{3}$/);
  const home = await startAdoption(page);
  await home.getByRole("button", { name: `Keep ${shortName(name)}` }).click();
  await expectOwnName(home, name);
  await page.bringToFront();
  await expect(
    iframeOn(page).getByText(`${shortName(name)} has moved to its own page`),
  ).toBeVisible({
    timeout: 40_000,
  });
  expect(await ownName(page)).not.toBe(name);
  await expectNoStorage(page);
});
