/** The readers of a website are naras in its village (docs/how-to/embedding.md). */
import {
  type Browser,
  chromium,
  expect,
  type FrameLocator,
  type Page,
  test,
} from "@playwright/test";
import { villageLine } from "../../src/ui/base/embedding.ts";
import { handIcons } from "../../src/worker/protocol.ts";
import { joinPlaza } from "../server/support/plaza-client.ts";
import { expectOwnName, visit as openOwnPage, shortName } from "./support/nara-page.ts";
import { startServer, type TestServer } from "./support/server.ts";
import { startWebsite, type Website } from "./support/website.ts";

let server: TestServer;
let website: Website;
let browser: Browser;

test.use({ reducedMotion: "no-preference" });

test.beforeAll(async ({ launchOptions }) => {
  website = await startWebsite();
  // Playwright switches off that each website has its own storage. This replaces its list.
  const args = [...(launchOptions.args ?? []), "--disable-features=Translate"];
  browser = await chromium.launch({ ...launchOptions, args });
});
test.beforeEach(async () => {
  server = await startServer("--residents", "1", "--mesh-ports", "off");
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

const frameOn = (page: Page): FrameLocator => page.frameLocator("nara-embed iframe");
/** Opens the website in a new browser profile. */
const visit = async (address = website.url): Promise<Page> => {
  const page = await browser.newPage();
  await page.goto(address);
  return page;
};
const ownName = async (page: Page): Promise<string> =>
  (await frameOn(page).locator("li.me").getAttribute("data-nara")) ?? "";

/** The reader of `chooser` clicks on the nara of `chosen`. @returns its full name */
async function choose(chosen: Page, chooser: Page): Promise<string> {
  const name = await ownName(chosen);
  await frameOn(chooser)
    .getByRole("button", { name: shortName(name) })
    .click();
  return name;
}

async function playHand(frame: FrameLocator, hand: string): Promise<void> {
  await frame.getByRole("button", { name: `Play ${hand}` }).click();
  const result = new RegExp(`[Yy]our ${hand}|both chose ${hand}`);
  await expect(frame.getByRole("status")).toContainText(result);
}

test("readers of a website are neighbours, and those of another website are not", async () => {
  const [one, other] = [await visit(), await visit()];
  const elsewhere = await visit(website.url.replace("localhost", "news.localhost"));
  const [name, stranger] = [await choose(one, other), await ownName(elsewhere)];
  const size = await one.locator("nara-embed").boundingBox();
  // The scene lasts a few seconds, so the test looks for all its parts at the same time.
  await Promise.all([
    expect(frameOn(other).getByRole("status")).toContainText(`you call out to ${shortName(name)}`),
    expect(frameOn(one).getByRole("status")).toContainText("teases you"),
    expect(frameOn(one).locator(".thing[data-kind=pebble]")).toBeAttached(),
    frameOn(other).getByRole("button", { name: "Tease" }).click(),
  ]);
  expect(await one.locator("nara-embed").boundingBox()).toEqual(size);
  const stage = await frameOn(one).locator(".things").boundingBox();
  const buttons = await frameOn(one).locator("footer").boundingBox();
  expect((stage?.y ?? 0) + (stage?.height ?? Number.NaN)).toBeLessThan(buttons?.y ?? 0);
  await expect(frameOn(other).getByRole("button", { name: shortName(stranger) })).toBeHidden();
});

test("one button greets another reader, who stands before the residents", async () => {
  const [one, other] = [await visit(), await visit()];
  const name = await ownName(one);
  await expect(frameOn(other).getByRole("listitem").nth(1)).toContainText(shortName(name));
  await frameOn(other).getByRole("button", { name: "Say hello" }).click();
  await expect(frameOn(one).getByRole("status")).toContainText("waves at you");
  await expect(
    frameOn(other).getByRole("button", { name: shortName(name), pressed: true }),
  ).toBeFocused();
  await expect(frameOn(other).getByRole("button", { name: "Keep this nara" })).toBeVisible();
});

test("a reader for whom there is no place is told the limit", async () => {
  const [ports, at] = [{ port: Number(new URL(server.url).port), mqttPort: 0 }, "/mqtt/localhost"];
  const fill = async (): Promise<void> => {
    for (let count = 0; ; count++) await joinPlaza(ports, `reader-${count}`, { at });
  };
  await expect(fill()).rejects.toThrow();
  await expect(frameOn(await visit()).getByRole("status")).toHaveText(
    "The server refused the connection: too many naras from your address.",
  );
});

test("a reader waves at another one", async () => {
  const [one, other] = [await visit(), await visit()];
  await choose(one, other);
  // This one has chosen a nara, too, and is told all the same.
  await choose(other, one);
  await frameOn(other).getByRole("button", { name: "Wave" }).click();
  await expect(frameOn(other).getByRole("status")).toContainText("you wave at");
  await expect(frameOn(one).getByRole("status")).toContainText("waves at you");
});

test("the line to copy keeps the place of the readers until they appear", async () => {
  const line = `${villageLine(server.url, "Meet the naras")}<hr>`;
  website.html = line.replace("embed.js", "missing.js");
  const withoutScript = await visit();
  await expect(withoutScript.getByRole("link", { name: "Meet the naras" })).toBeVisible();
  const before = await withoutScript.locator("hr").boundingBox();
  website.html = line;
  const page = await visit();
  await ownName(page);
  expect(await page.locator("hr").boundingBox()).toEqual(before);
});

test("readers play with each other", async () => {
  const [one, other] = [await visit(), await visit()];
  const name = await choose(one, other);
  await playHand(frameOn(other), "rock");
  await frameOn(other).getByRole("button", { name: "Back" }).click();
  await expect(frameOn(other).getByRole("button", { name: shortName(name) })).toBeFocused();
});

test("a choice ends with Escape, or when the chosen reader leaves, and the focus stays in the frame", async () => {
  const [one, other] = [await visit(), await visit()];
  const frame = frameOn(other);
  const name = await choose(one, other);
  await frame.getByRole("button", { name: "Wave" }).press("Escape");
  await expect(frame.getByRole("button", { name: shortName(name), pressed: false })).toBeFocused();
  await choose(one, other);
  await frame.getByRole("button", { name: "Wave" }).focus();
  await one.goto("about:blank");
  await expect(frame.getByRole("button", { name: "your nara" })).toBeFocused();
});

test("a reader whose browser dies is not counted for long", async () => {
  const [one, other] = [await visit(), await visit()];
  await other.emulateMedia({ reducedMotion: "reduce" });
  await choose(one, other);
  await one.context().close();
  await expect(frameOn(other).getByText("1 reader here")).toBeVisible({ timeout: 70_000 });
});

test("with a large font, the frame becomes high enough for the naras and all buttons", async () => {
  const page = await visit();
  await ownName(page);
  const setFont = (size: string) =>
    frameOn(page)
      .locator("html")
      .evaluate(({ style }, size) => style.setProperty("font-size", size), size);
  await expect(page.locator("iframe")).toHaveCSS("height", "240px");
  await setFont("32px");
  await expect(frameOn(page).locator(".how-many")).toBeInViewport({ ratio: 1 });
  await expect(frameOn(page).getByRole("button", { name: "What is this?" })).toBeInViewport({
    ratio: 1,
  });
  await expect(frameOn(page).locator(".stage")).toHaveCSS("height", /^1[6-9]\d|^[2-9]\d\d/);
  await setFont("");
  await expect(page.locator("iframe")).toHaveCSS("height", "240px");
});

test("with a large font, the frame becomes high enough for the whole explanation", async () => {
  website.html += "<style>nara-embed { width: 320px }</style>";
  const frame = frameOn(await visit());
  const button = frame.getByRole("button", { name: "What is this?" });
  await button.evaluate(() => document.documentElement.style.setProperty("font-size", "32px"));
  await button.press("Enter");
  const hiddenPixels = () =>
    frame.getByRole("dialog").evaluate((dialog) => dialog.scrollHeight - dialog.clientHeight);
  await expect.poll(hiddenPixels).toBeLessThanOrEqual(1);
});

/** Opens the website with a frame of this size, and chooses a resident. */
const chooseResident = async (width: number, height: number): Promise<FrameLocator> => {
  website.html += `<style>nara-embed { width: ${width}px; height: ${height}px }</style>`;
  const frame = frameOn(await visit());
  await frame
    .getByRole("button", { name: /^[A-Z][a-z]+ [A-Z][a-z]+$/ })
    .first()
    .click();
  return frame;
};

for (const [width, height] of [
  [240, 240],
  [640, 400],
] as const) {
  test(`in a game at ${width} × ${height} pixels, naras stay on the stage, and take their names along`, async () => {
    const frame = await chooseResident(width, height);
    await playHand(frame, "scissors");
    await expect(frame.locator(".thing[data-kind=sign]")).toHaveCount(2);
    const seen = await frame.locator(".stage").evaluate((stage) => {
      // Both show their hands at this time.
      for (const animation of stage.getAnimations({ subtree: true })) animation.currentTime = 3500;
      const room = stage.getBoundingClientRect();
      const [body, name] = [".creature", ".name"].map((part) =>
        stage.querySelector(`[aria-pressed=true] ${part}`)?.getBoundingClientRect(),
      );
      return {
        outside: [...stage.querySelectorAll(".creature, .name")]
          .map((part) => part.getBoundingClientRect())
          .filter(({ top, bottom }) => top < room.top - 1 || bottom > room.bottom + 1),
        nameOffset: body && name && body.x + body.width / 2 - name.x - name.width / 2,
        isNameBelowBody: body && name && name.top > body.top + body.height * 0.7,
      };
    });
    expect(seen).toEqual({ outside: [], nameOffset: expect.closeTo(0, 0), isNameBelowBody: true });
  });
}

test("the frame becomes lower when the website gives it less room", async () => {
  website.html += "<style>nara-embed { height: 50vh }</style>";
  const page = await visit();
  await expect(page.locator("iframe")).toHaveCSS("opacity", "1");
  await page.setViewportSize({ width: 800, height: 500 });
  await expect(page.locator("iframe")).toHaveCSS("height", "250px");
});

test("the picture shows the game that the text tells of", async () => {
  const frame = await chooseResident(320, 240);
  for (const [hand, icon] of Object.entries(handIcons)) {
    await playHand(frame, hand);
    await expect
      .poll(() => frame.locator(".thing[data-kind=sign]").allTextContents())
      .toContain(icon);
  }
});

test("a reader has the same nara on each page of a website, and another one elsewhere", async () => {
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

test("a reader can hide the others, also for later visits", async () => {
  const page = await visit();
  const creatures = frameOn(page).getByRole("listitem");
  await expect(creatures).not.toHaveCount(1);
  await frameOn(page).getByRole("button", { name: "Say hello" }).click();
  await frameOn(page).getByRole("button", { name: "Back" }).click();
  await frameOn(page).getByRole("button", { name: "What is this?" }).click();
  const things = frameOn(page).locator(".thing");
  await expect(things).not.toHaveCount(0);
  await frameOn(page).getByRole("button", { name: "Hide others" }).click();
  expect(await things.count()).toBe(0);
  await expect(creatures).toHaveCount(1);
  await page.reload();
  await frameOn(page).getByRole("button", { name: "What is this?" }).click();
  await expect(frameOn(page).getByRole("button", { name: "Show others" })).toBeVisible();
  await frameOn(page).getByRole("button", { name: "Close" }).click();
  await expect(creatures).toHaveCount(1);
});

test("the creature of the reader reacts to a tap", async () => {
  const page = await visit();
  const name = await ownName(page);
  await frameOn(page)
    .getByRole("button", { name: shortName(name) })
    .click();
  await expect(frameOn(page).getByRole("status")).toContainText(`${shortName(name)} `);
});

/** Opens the page on which the reader can accept the guest. */
const keepCreature = async (page: Page): Promise<Page> => {
  const opened = page.context().waitForEvent("page");
  await frameOn(page).getByRole("button", { name: "Keep this nara" }).click();
  return opened;
};

test("a creature that its reader did not accept stays on the website", async () => {
  const page = await visit();
  const name = await ownName(page);
  const home = await keepCreature(page);
  await expect(home.getByRole("button", { name: `Keep ${name}` })).toBeVisible();
  await expect(home.getByRole("heading", { name: "Keep this nara" })).toBeVisible();
  await home.reload();
  await expect(home.getByText("Your nara didn't arrive.")).toBeVisible();
  await home.close();
  expect(await ownName(page)).toBe(name);
  await page.reload();
  expect(await ownName(page)).toBe(name);
});

test("a reader who keeps the creature learns that the website can recognise it, and gets a new one there", async () => {
  const page = await visit();
  const name = await ownName(page);
  const home = await keepCreature(page);
  await expect(home.getByText("that site can still recognise it")).toBeVisible();
  // The reader may accept it long after leaving the website.
  await page.goto("about:blank");
  await home.getByRole("button", { name: `Keep ${name}` }).click();
  await expectOwnName(home, name);
  await page.goto(website.url);
  await expect(
    frameOn(page).getByText(`${shortName(name)} has moved to its own page`),
  ).toBeVisible();
  expect(await ownName(page)).not.toBe(name);
});

test("a kept guest is also replaced on a page that only counts the readers", async () => {
  const script = website.html;
  const page = await visit();
  const name = await ownName(page);
  const home = await keepCreature(page);
  const accept = home.getByRole("button", { name: `Keep ${name}` });
  await expect(accept).toBeVisible();
  const waitsForMove = () =>
    frameOn(page)
      .locator("html")
      .evaluate(() => localStorage.getItem("nara-tab:guest-kept") !== null);
  expect(await waitsForMove()).toBe(true);
  await page.goto("about:blank");
  await accept.click();
  await expectOwnName(home, name);

  website.html = `<nara-embed count></nara-embed>${script}`;
  await page.goto(website.url);
  await expect(page.getByText(/\d readers? here/)).toBeVisible();
  await expect.poll(waitsForMove, { timeout: 40_000 }).toBe(false);
  // The flag is gone, so the next frame cannot replace the guest. A new name shows that the counting frame did it.
  website.html = script;
  await home.goto(website.url);
  expect(await ownName(home)).not.toBe(name);
});

test("a reader brings the nara of this browser, which stays on its own page and goes home again", async () => {
  const profile = await browser.newContext();
  const [page, own] = [await profile.newPage(), await profile.newPage()];
  await page.goto(website.url);
  const name = await openOwnPage(own, server.url);
  const opened = profile.waitForEvent("page");
  await frameOn(page).getByRole("button", { name: "What is this?" }).click();
  await frameOn(page).getByRole("link", { name: "Bring my own nara" }).click();
  const question = await opened;
  await expect(question.getByText("they could recognise it elsewhere")).toBeVisible();
  await expect(frameOn(page).getByRole("button", { name: shortName(name) })).toHaveCount(0);
  await question.getByRole("button", { name: "Let's go" }).click();
  await expect(frameOn(page).getByRole("button", { name: shortName(name) })).toBeVisible();
  await own.getByRole("button", { name: "Go home" }).click();
  await expect(frameOn(page).getByRole("button", { name: shortName(name) })).toHaveCount(0);
  expect(await openOwnPage(question, server.url)).toBe(name);
});

test("a website can neither read the nara of its reader nor command it", async () => {
  const page = await visit();
  await ownName(page);
  await page.evaluate(() => {
    const frame = document.querySelector("nara-embed")?.shadowRoot?.querySelector("iframe");
    const heard: unknown[] = [frame?.contentDocument];
    Object.assign(window, { heard });
    addEventListener("message", ({ data }) => heard.push(data));
    const command = { type: "command", id: 1, name: "exportSoul", input: [] };
    for (const message of [null, "", command]) frame?.contentWindow?.postMessage(message, "*");
  });
  // When the frame has drawn the answer to a click, it has handled these messages.
  await frameOn(page).getByRole("button", { name: "What is this?" }).click();
  await expect(frameOn(page).getByRole("dialog")).toBeVisible();
  const heard = await page.evaluate(() => Reflect.get(window, "heard"));
  const [document, ...messages] = heard;
  expect(document).toBeNull();
  for (const message of messages) {
    const news = expect.stringMatching(/^\d+ readers? here$/);
    expect(message).toEqual({ height: expect.any(Number), news });
  }
});

test("a guest on the site of the server is not the nara of the reader", async () => {
  const page = await browser.newPage();
  const name = await openOwnPage(page, server.url);
  await page.goto(website.url.replace("localhost", "127.0.0.1"));
  expect(await ownName(page)).not.toBe(name);
  expect(await openOwnPage(page, server.url)).toBe(name);
});

test("a website can show only how many readers are there", async () => {
  website.html = `<nara-embed count></nara-embed>${website.html}`;
  const page = await visit();
  await expect(page.getByText("1 reader here", { exact: true })).toBeVisible();
  await visit();
  await expect(page.getByText("2 readers here", { exact: true })).toBeVisible();
  await expect(frameOn(page).locator(".things, .creature")).toHaveCount(0);
});

/** In Playwright's own `page`, unlike in those of `visit`, frames of other sites get no storage. */
const expectNoStorage = (page: Page): Promise<void> =>
  expect(
    frameOn(page)
      .locator("html")
      .evaluate(() => localStorage.length),
  ).rejects.toThrow("Access is denied");

test("a guest also appears if the browser forbids the frame to store anything", async ({
  page,
}) => {
  await page.goto(website.url);
  expect(await ownName(page)).toMatch(/^[a-z]+-[a-z]+-\d{3}$/);
  await expectNoStorage(page);
});

test("a kept guest is also replaced if the browser forbids the frame to store anything", async ({
  page,
}) => {
  await page.goto(website.url);
  const name = await ownName(page);
  const home = await keepCreature(page);
  await home.getByRole("button", { name: `Keep ${name}` }).click();
  await expectOwnName(home, name);
  await page.bringToFront();
  await expect(frameOn(page).getByText(`${shortName(name)} has moved to its own page`)).toBeVisible(
    {
      timeout: 40_000,
    },
  );
  expect(await ownName(page)).not.toBe(name);
  await expectNoStorage(page);
});
