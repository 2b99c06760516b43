/** An embedded nara fits any website: its size, the bare look, its card, and what it costs. */
import { expect, type Page } from "@playwright/test";
import fc from "fast-check";
import { openLink } from "../../../bench/page/slow-link.ts";
import type { EmbeddedNara } from "../../../src/app/view/view.ts";
import { addressOf } from "../../../src/shared/addresses.ts";
import { naraSnippet } from "../../../src/ui/navigation/embedding.ts";
import { countIdleFrames, maxIdleFrames } from "../support/idle-frames.ts";
import { serverForEachTest } from "../support/in-process-server.ts";
import { openView, visitAfterBirth } from "../support/nara-page.ts";
import { test } from "../support/test.ts";
import { boxOf } from "../support/waiting-reads.ts";
import { startWebsite, type Website } from "../support/website.ts";

const server = serverForEachTest({ residents: 1, passiveResidents: true });
let website: Website;
let name: string;

test.use({ viewport: { width: 390, height: 844 }, reducedMotion: "no-preference" });

test.beforeAll(async () => {
  website = await startWebsite();
});
test.beforeEach(() => {
  name = server.residents[0]!;
});
test.afterAll(() => website.stop());

const longName = "wwwwwwwwwwwwwwwwwwwwwwww-the-very-long-named-nara-of-the-hills";
const iframeOn = (page: Page) => page.frameLocator("nara-embed iframe");
const bare = (): string => naraSnippet({ name }, server.url, "Pim", "bare");
/** The snippet that version 1.0.0 hands out. */
const oldSnippet = (): string =>
  `<nara-embed nara="${name}" style="display:grid;min-height:240px;text-align:center"><a href="${server.url}/nara/${name}"><picture><source type="image/svg+xml" srcset="${server.url}/card/${name}.svg"><img src="${server.url}/card/${name}.png" width="320" height="240" style="max-width:100%;height:auto;vertical-align:bottom" alt="Pim"></picture></a></nara-embed><script src="${server.url}/embed.js" async></script>`;

async function openWebsite(page: Page, html: string): Promise<void> {
  website.html = html;
  await page.goto(website.url);
  await expect(page.locator("iframe")).toHaveCSS("opacity", "1");
}

/** Stubs the event stream with a nara that teases, so that it has long words. */
function stubNara(page: Page, changes: Partial<EmbeddedNara>): Promise<unknown> {
  const nara = {
    name,
    id: "id",
    aura: { primary: "#2FB5A0", secondary: "#0E6E8C" },
    personality: { agreeableness: 50, sociability: 50, chill: 10 },
    isOnline: true,
    buzz: 80,
    clout: 11,
    lastAction: { action: "tease", reason: "nice-number", target: "bob", quipIndex: 3, atMs: 0 },
    ...changes,
  };
  return page.route("**/news*", (route) =>
    route.fulfill({
      contentType: "text/event-stream",
      headers: { "access-control-allow-origin": "*" },
      body: `retry: 600000\ndata: ${JSON.stringify(nara)}\n\n`,
    }),
  );
}

/** Runs in the iframe. Returns the visible parts that leave it. */
const listCropped = (root: Element): string[] =>
  [...root.querySelectorAll("button, #words, h1, a p")]
    .filter((part) => {
      const { left, top, right, bottom } = part.getBoundingClientRect();
      const isTiny = part.matches("button") && right - left < 40;
      return isTiny || left < 0 || top < 0 || right > innerWidth + 1 || bottom > innerHeight + 1;
    })
    .map(({ id, tagName }) => id || tagName);

const side = fc.oneof(fc.integer({ min: 64, max: 200 }), fc.integer({ min: 64, max: 370 }));
const sizes = [
  [120, 120],
  [64, 64],
  [370, 64],
  [64, 370],
  ...fc.sample(fc.tuple(side, side), { seed: 128, numRuns: 16 }),
] as const;

for (const [kind, snippet, language, shownName] of [
  ["an old snippet", oldSnippet, "en", "mellow-sun-123"],
  ["an old snippet", oldSnippet, "es", longName],
  ["a landscape", () => naraSnippet({ name }, server.url), "en", longName],
  ["a landscape", () => naraSnippet({ name }, server.url), "es", "mellow-sun-123"],
  ["a bare nara", bare, "es", longName],
] as const) {
  test(`${kind} takes any size and crops nothing, in ${language}`, async ({ page }) => {
    await stubNara(page, { name: shownName });
    await openWebsite(page, `<div lang="${language}">${snippet()}</div>`);
    const root = iframeOn(page).locator("html");
    for (const [width, height] of sizes) {
      await page.locator("nara-embed").evaluate(({ style }, size) => Object.assign(style, size), {
        width: `${width}px`,
        height: `${height}px`,
      });
      const measure = async () => ({
        element: await boxOf(page.locator("nara-embed")),
        inside: await root.evaluate((html) => [html.scrollWidth, html.scrollHeight]),
        cropped: await root.evaluate(listCropped),
        // Whatever the iframe has no room for is on the card.
        waysToVisit:
          Number(await root.locator("#visit").isVisible()) +
          Number(await page.locator("#open").isVisible()),
      });
      await expect.poll(measure, `${width} × ${height}`).toMatchObject({
        element: { width, height },
        inside: [width, height],
        cropped: [],
        waysToVisit: 1,
      });
    }
  });
}

test("if the iframe is blocked, the picture of any snippet fits the element", async ({ page }) => {
  await page.route("**/embed/*", (route) => route.abort());
  for (const snippet of [oldSnippet(), naraSnippet({ name }, server.url), bare()]) {
    website.html = `<style>nara-embed { width: 300px !important; height: 64px !important }</style>${snippet}`;
    await page.goto(website.url);
    await expect(page.locator("nara-embed")).toHaveCSS("height", "64px");
    await expect(page.locator("img")).toHaveJSProperty("clientHeight", 64);
  }
});

test("a bare nara follows the page's colour scheme, or else the colour of its text", async ({
  page,
}) => {
  await openWebsite(page, bare());
  for (const [style, scheme] of [
    ["color:#dde", "dark"],
    ["color:#555", "light"],
    ["color:oklch(0.9 0.02 250)", "dark"],
    ["color:white;color-scheme:light", "light"],
    ["color:black;color-scheme:dark", "dark"],
    ["", "light"],
  ] as const) {
    await page.locator("body").evaluate((body, text) => body.setAttribute("style", text), style);
    await expect(iframeOn(page).locator("html"), style).toHaveCSS("color-scheme", scheme);
    await expect(page.locator("#card"), style).toHaveCSS(
      "color-scheme",
      scheme === "dark" ? "dark" : /light|normal/,
    );
  }
});

test("the choices of the sheet stay in place, and a village asks its owner for a site", async ({
  page,
}) => {
  await page.emulateMedia({ reducedMotion: "reduce" });
  await openView(page, addressOf("embed", await visitAfterBirth(page, server.url)));
  const choice = (name: string) => page.getByRole("dialog").getByText(name, { exact: true });
  await choice("Badge").click();
  const { y } = await boxOf(choice("Badge"));
  await choice("Village").click();
  const reminder = page.getByText("Add your site below");
  await expect(reminder).toBeVisible();
  expect((await boxOf(choice("Badge"))).y).toBe(y);
  await page.getByLabel("Your sites").fill("blog.example");
  await choice("Add site").click();
  await expect(reminder).toHaveCount(0);
});

test("in each corner, the card opens in the window, beside the nara, and moves nothing", async ({
  page,
}) => {
  await stubNara(page, { name: longName });
  const style = `<style>nara-embed { width: 64px !important; height: 64px !important }</style>`;
  await openWebsite(page, `${style}<div id="box">${bare()}</div>`);
  const card = page.getByRole("group");
  for (const corner of [
    "top:0;left:0",
    "top:0;right:0",
    "bottom:0;left:0",
    "bottom:0;right:0",
    "top:50%;left:40%",
  ]) {
    await page.locator("#box").evaluate(({ style }, css) => {
      style.cssText = `position:fixed;overflow:hidden;transform:scale(1);${css}`;
    }, corner);
    const nara = await boxOf(page.locator("nara-embed"));
    await page.getByRole("button", { name: longName }).click();
    await expect(card).toBeInViewport({ ratio: 1 });
    await expect(card).toContainText("clout 11, say the residents");
    const { x, y, width, height } = await boxOf(card);
    const isBeside =
      x >= nara.x + 64 || x + width <= nara.x || y >= nara.y + 64 || y + height <= nara.y;
    expect(isBeside, corner).toBe(true);
    expect(await boxOf(page.locator("nara-embed"))).toEqual(nara);
    await page.mouse.click(195, corner.startsWith("top") ? 820 : 100);
    await expect(card).toBeHidden();
  }
});

test("the keyboard opens the card, says hello, learns if that has failed, and closes it", async ({
  page,
}) => {
  await openWebsite(page, `${bare()}<a href="#">Next</a>`);
  const card = page.getByRole("group", { name: "Pim" });
  await page.keyboard.press("Tab");
  await expect(card.getByRole("link", { name: "Visit" })).toHaveAttribute(
    "href",
    `${server.url}/nara/${name}`,
  );
  await page.keyboard.press("Tab");
  await page.route("**/pat?*", (route) => route.abort(), { times: 1 });
  await page.keyboard.press("Enter");
  await expect(card.getByRole("status")).toHaveText("Your hello didn't arrive. Try again.");
  const pat = page.waitForRequest(`**/embed/${name}/pat?site=localhost`);
  await page.keyboard.press("Enter");
  await pat;
  await expect(card.getByRole("status")).toHaveText("You said hello.");
  await page.keyboard.press("Escape");
  await expect(page.getByRole("button", { name: "Pim" })).toBeFocused();
  await expect(card).toBeHidden();

  await page.keyboard.press("Enter");
  await expect(card).toBeVisible();
  for (const _ of ["Say hello", "Visit", "Next"]) await page.keyboard.press("Tab");
  await expect(page.getByRole("link", { name: "Next" })).toBeFocused();
  await expect(card).toBeHidden();
});

test("a bare nara lets clicks beside it through to the website", async ({ page }) => {
  const behind = `<button style="position:fixed;inset:0;width:100%;height:100%" onclick="document.title='clicked'"></button>`;
  await openWebsite(page, behind + naraSnippet({ name }, server.url, "Pim", "corner"));
  const { x, y } = await boxOf(page.locator("nara-embed"));
  await page.mouse.click(x + 8, y + 8);
  await expect(page).toHaveTitle("clicked");
});

test("the website's properties colour the nara and its card, also when they change", async ({
  page,
}) => {
  const theme =
    "--nara-background: #102030; --nara-color: currentColor; --nara-accent: gold; --nara-radius: 0.25rem";
  await openWebsite(
    page,
    `<div style="color: #eee; ${theme}">${naraSnippet({ name }, server.url)}</div>`,
  );
  const main = iframeOn(page).locator("main");
  await expect(main).toHaveCSS("background-color", "rgb(16, 32, 48)");
  await expect(main).toHaveCSS("color", "rgb(238, 238, 238)");
  await expect(page.locator("iframe")).toHaveCSS("border-radius", "4px");
  await page.addStyleTag({ content: "nara-embed { height: 64px; --nara-accent: red }" });
  await page.locator("#open").click();
  await expect(page.getByRole("group")).toHaveCSS("background-color", "rgb(16, 32, 48)");
  await expect(page.getByRole("button", { name: "Say hello" })).toHaveCSS(
    "background-color",
    "rgb(255, 0, 0)",
  );
});

for (const look of ["landscape", "bare", "corner"] as const) {
  test(`a nara with the look "${look}" downloads at most 30 KB, and shifts no layout`, async ({
    page,
  }) => {
    // The proxy counts what the server sends, with headers and the open event stream.
    const link = await openLink(Number(new URL(server.url).port), {
      bitsPerS: Number.POSITIVE_INFINITY,
      roundTripMs: 0,
    });
    using _ = { [Symbol.dispose]: link.close };
    const snippet = naraSnippet({ name }, link.url, "Pim", look);
    const script = `<script>shift = 0; new PerformanceObserver((list) => {
      for (const { value } of list.getEntries()) shift += value;
    }).observe({ type: "layout-shift" })</script>`;
    await openWebsite(page, `${script}${snippet}<p>The rest of the post</p>`);
    await expect(page.locator("img")).toHaveJSProperty("complete", true);
    expect(link.httpBytes()).toBeGreaterThan(10 * 1024);
    expect(link.httpBytes()).toBeLessThanOrEqual(30 * 1024);
    expect(await page.evaluate("shift")).toBe(0);
  });
}

test("in sight, a nara blinks, and draws less than a frame a second while idle", async ({
  page,
}) => {
  await page.clock.install();
  await stubNara(page, {});
  await openWebsite(page, bare());
  const frames = await countIdleFrames(iframeOn(page).locator("html"));
  expect(frames).toBeGreaterThan(10);
  expect(frames).toBeLessThanOrEqual(maxIdleFrames);
});

test("out of sight, a nara has no iframe at first, and later no stream, timer or animation", async ({
  page,
}) => {
  await page.addInitScript(`{
    const [intervals, streams] = [new Set(), []];
    const [start, stop] = [setInterval, clearInterval];
    setInterval = (...args) => { const id = start(...args); intervals.add(id); return id; };
    clearInterval = (id) => { intervals.delete(id); stop(id); };
    EventSource = class extends EventSource { constructor(url) { super(url); streams.push(this); } };
    window.costs = () => [intervals.size, streams.filter(({ readyState }) => readyState < 2).length, document.getAnimations().length];
  }`);
  website.html = `<div style="height:300vh"></div>${bare()}`;
  await page.goto(website.url);
  await expect(page.locator("nara-embed:defined")).toBeAttached();
  await expect(page.locator("iframe")).toHaveCount(0);
  const costs = () => iframeOn(page).locator("html").evaluate("costs()");
  await page.locator("nara-embed").scrollIntoViewIfNeeded();
  await expect.poll(costs).toEqual([1, 1, 0]);
  await page.evaluate("scrollTo(0, 0)");
  await expect.poll(costs).toEqual([0, 0, 0]);
});

test.describe(() => {
  test.use({ serviceWorkers: "block" });
  test("the snippet of a nara that only the server knows names its key, and an unknown nara has none", async ({
    page,
  }) => {
    await stubNara(page, { name: "far-away", publicKey: `${"ab+/".repeat(10)}abc=`, flair: "" });
    await page.goto(`${server.url}/nara/far-away/embed`);
    await expect(page.getByLabel("Paste this into your website")).toHaveValue(
      /nara="far-away" nara-key="(ab-_){4}"/,
    );
    await page.unrouteAll();
    await page.goto(`${server.url}/nara/nobody/embed`);
    await expect(page.getByRole("dialog")).toContainText("This nara can't be found right now");
  });
});
