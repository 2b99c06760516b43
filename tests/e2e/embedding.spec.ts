/** A nara on another website (docs/how-to/embedding.md). */

import { expect, type Page, test } from "@playwright/test";
import type { EmbeddedNara } from "../../src/nara/view/view.ts";
import { creatureColours } from "../../src/shared/creature/drawing.ts";
import { embedLine } from "../../src/ui/base/embedding.ts";
import { complaintsOf } from "./support/axe.ts";
import { shortName } from "./support/nara-page.ts";
import { startServer, type TestServer } from "./support/server.ts";
import { startWebsite, type Website } from "./support/website.ts";

let server: TestServer;
let website: Website;
let name: string;

test.use({ reducedMotion: "no-preference" });

test.beforeAll(async () => {
  server = await startServer("--residents", "1", "--mesh-ports", "off");
  name = /residents +(\S+)/.exec(server.output())?.[1] ?? "";
  website = await startWebsite();
});
test.beforeEach(() => {
  website.html = embedLine(name, server.url);
  website.policy = "";
});
test.afterAll(async () => {
  website.stop();
  await server.stop();
});

const frameOn = (page: Page) => page.frameLocator("nara-embed iframe");

/** The frame gets the real news about the nara, with these changes. */
async function replaceNews(page: Page, changes: Partial<EmbeddedNara>): Promise<void> {
  const news = await fetch(`${server.url}/embed/${name}/news`);
  const reader = news.body?.pipeThrough(new TextDecoderStream()).getReader();
  const nara = JSON.parse((await reader?.read())?.value?.split("\ndata:").at(-1) ?? "");
  await reader?.cancel();
  await page.route("**/news", (route) =>
    route.fulfill({
      contentType: "text/event-stream",
      headers: { "access-control-allow-origin": "*" },
      body: `data: ${JSON.stringify({ ...nara, ...changes })}\n\n`,
    }),
  );
}

test("one line shows a nara on another website, with a link to its page", async ({ page }) => {
  await page.goto(website.url);
  await expect(frameOn(page).getByText(shortName(name))).toBeVisible();
  await expect(page.getByRole("img", { name })).toBeHidden();
  await expect(page.locator("nara-embed")).toHaveCSS("height", "240px");
  const opened = page.context().waitForEvent("page");
  await frameOn(page).getByRole("link").click();
  expect((await opened).url()).toBe(`${server.url}/nara/${name}`);
});

test("scripts of the website learn when the nara appears and what it says, and can make it wave", async ({
  page,
}) => {
  const listening = `document.querySelector("nara-embed").addEventListener("ready", ({ target }) => {
    target.addEventListener("news", ({ detail }) => { document.title = detail.text; });
    target.wave();
  })`;
  website.html = website.html.replace("<script", `<script>${listening}</script><script`);
  await page.goto(website.url);
  await expect(frameOn(page).getByText("👋")).toBeVisible();
  await expect(page).not.toHaveTitle("A blog");
});

test("the nara acts out a new tease, and says it in the language of the website", async ({
  page,
}) => {
  await replaceNews(page, {
    lastAction: {
      action: "tease",
      reason: "random",
      target: "bob",
      quipIndex: 3,
      atMs: Date.now(),
    },
  });
  website.html = `<div lang="es">${website.html}</div>`;
  await page.goto(website.url);
  const pebble = frameOn(page).locator(".thing[data-kind=pebble]");
  await expect(pebble).toHaveCSS("position", "absolute");
  await expect(frameOn(page).getByText("el caracol te ganó. iba dormido")).toBeVisible();
  const overflow = await frameOn(page)
    .locator("html")
    .evaluate(({ scrollWidth, scrollHeight }) => [
      scrollWidth - innerWidth,
      scrollHeight - innerHeight,
    ]);
  expect(overflow).toEqual([0, 0]);
});

test("after its goodbye, a nara says nothing, and the website learns that it is asleep", async ({
  page,
}) => {
  await replaceNews(page, { isOnline: false, lastAction: { action: "chau", atMs: Date.now() } });
  const listening = `document.querySelector("nara-embed").addEventListener("news", ({ detail }) => {
    document.title = detail.text;
  })`;
  website.html = website.html.replace("<script", `<script>${listening}</script><script`);
  await page.goto(website.url);
  await expect(page).toHaveTitle("asleep");
  await expect(frameOn(page).locator("#words")).toBeEmpty();
});

test("a sleeping nara keeps its colours, and stirs when a reader points at it or presses it", async ({
  page,
}) => {
  const looks = {
    aura: { primary: "#2FB5A0", secondary: "#0E6E8C" },
    personality: { agreeableness: 50, sociability: 10, chill: 10 },
  };
  await replaceNews(page, { ...looks, isOnline: false, lastAction: null });
  await page.goto(website.url);
  const frame = frameOn(page);
  const creature = frame.locator(".creature");
  await expect(creature).toHaveAttribute("data-mood", "asleep");
  await expect(
    creature.locator(`stop[stop-color="${creatureColours(looks).body}"]`),
  ).toBeAttached();
  await expect(frame.locator("main")).toHaveCSS("color-scheme", "dark");
  expect(await creature.evaluate(() => document.getAnimations().length)).toBe(0);

  const button = frame.getByRole("button", { name: `Pat ${shortName(name)}` });
  await button.hover();
  await expect(creature).toHaveAttribute("data-mood", "stirring");
  await expect(frame.getByText("…is someone there?")).toBeVisible();
  await expect(creature).toHaveAttribute("data-mood", "asleep");
  await button.press("Enter");
  await expect(frame.getByRole("status")).toHaveText("i'm not here. i'm a pillow.");
  expect(page.context().pages()).toHaveLength(1);

  await page.goto(`${server.url}/embed/${name}`);
  await expect(page.getByRole("link")).toBeVisible();
  expect(await complaintsOf(page)).toEqual([]);
});

test("a nara whose looks the server does not know is an egg, and not a grey creature", async ({
  page,
}) => {
  await replaceNews(page, { aura: { primary: "", secondary: "" } });
  await page.goto(website.url);
  await frameOn(page).getByRole("button").click();
  await expect(frameOn(page).locator(".creature .body:has([id$=shell])")).toBeVisible();
  await expect(frameOn(page).getByText("No one here has met this nara yet.")).toBeVisible();
});

test("when the font becomes large, a narrow frame becomes high enough for all texts", async ({
  page,
}) => {
  website.html += "<style>nara-embed { width: 240px }</style>";
  await page.goto(website.url);
  await expect(page.locator("iframe")).toHaveCSS("opacity", "1");
  const root = frameOn(page).locator("html");
  await root.evaluate(({ style }) => style.setProperty("font-size", "32px"));
  const cutParts = () =>
    root.evaluate((html) =>
      [...html.querySelectorAll("h1, a p, button")]
        .filter((part) => {
          const { top, bottom } = part.getBoundingClientRect();
          return top < 0 || bottom > innerHeight;
        })
        .map(({ id, tagName }) => id || tagName),
    );
  await expect.poll(cutParts).toEqual([]);
});

test("it works on a page with a strict policy and Trusted Types", async ({ page }) => {
  website.policy =
    `default-src 'none'; script-src ${server.url}; frame-src ${server.url}; ` +
    "require-trusted-types-for 'script'; trusted-types 'none'";
  await page.goto(website.url);
  await expect(frameOn(page).getByText(shortName(name))).toBeVisible();
});

test("the frame asks again after a proxy has answered with an error", async ({ page }) => {
  await page.route("**/news", (route) => route.fulfill({ status: 502 }), { times: 1 });
  const refused = page.waitForEvent("request", (request) => request.url().endsWith("/news"));
  await page.goto(website.url);
  await refused;
  await expect(frameOn(page).getByText(shortName(name))).toBeVisible({ timeout: 40_000 });
});

test("the link and the picture stay if the frame is blocked", async ({ page }) => {
  website.policy = `frame-src 'none'`;
  await page.goto(website.url);
  await page.waitForFunction(() => customElements.get("nara-embed"));
  await expect(page.getByRole("link", { name })).toBeVisible();
});

test("neither the website nor the frame can reach the other one", async ({ page }) => {
  await page.goto(website.url);
  await expect(frameOn(page).getByText(shortName(name))).toBeVisible();
  const frame = page.frames().find((other) => other !== page.mainFrame());
  const attempt = `(() => { try { return String(parent.document) } catch { return "refused" } })()`;
  expect(await frame?.evaluate(attempt)).toBe("refused");
  const storage = `(() => { try { return String(localStorage) } catch { return "refused" } })()`;
  expect(await frame?.evaluate(storage)).toBe("refused");
  const frameIsClosed = await page.evaluate(
    () =>
      document.querySelector("nara-embed")?.shadowRoot?.querySelector("iframe")?.contentDocument,
  );
  expect(frameIsClosed).toBeNull();
});
