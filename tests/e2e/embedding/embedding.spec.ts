/** Embedding a single nara in another website, in an iframe (docs/how-to/embedding.md). */
import { expect, type Page } from "@playwright/test";
import type { EmbeddedNara } from "../../../src/app/view/view.ts";
import { creatureColours } from "../../../src/shared/creature/drawing.ts";
import { naraSnippet } from "../../../src/ui/navigation/embedding.ts";
import { axeViolationsOf } from "../support/axe.ts";
import { exposeWorkerPort, sendCommand } from "../support/commands.ts";
import { serverForEachTest } from "../support/in-process-server.ts";
import { navigateTo, shortName, visitAfterBirth } from "../support/nara-page.ts";
import { inFullChromium, test } from "../support/test.ts";
import { startWebsite, type Website } from "../support/website.ts";

test.use(inFullChromium);

const server = serverForEachTest({ residents: 1 });
let website: Website;
let name: string;

test.use({ reducedMotion: "no-preference" });

test.beforeAll(async () => {
  website = await startWebsite();
});
test.beforeEach(() => {
  name = server.residents[0]!;
  website.html = naraSnippet({ name }, server.url);
  website.policy = "";
});
test.afterAll(() => website.stop());

const iframeOn = (page: Page) => page.frameLocator("nara-embed iframe");

/**
 * Stubs the iframe's event stream (`/news`) with the nara's real state, overridden by `changes`.
 */
async function stubNews(page: Page, changes: Partial<EmbeddedNara>): Promise<void> {
  const news = await fetch(`${server.url}/embed/${name}/news`);
  const reader = news.body?.pipeThrough(new TextDecoderStream()).getReader();
  const nara = JSON.parse((await reader?.read())?.value?.split("\ndata:").at(-1) ?? "");
  await reader?.cancel();
  await page.route("**/news*", (route) =>
    route.fulfill({
      contentType: "text/event-stream",
      headers: { "access-control-allow-origin": "*" },
      body: `data: ${JSON.stringify({ ...nara, ...changes })}\n\n`,
    }),
  );
}

test("the embed snippet shows a nara on another website, with a link to its page", {
  tag: "@smoke",
}, async ({ page }) => {
  await page.goto(website.url);
  await expect(iframeOn(page).getByRole("heading", { name: "Pim" })).toBeVisible();
  await expect(page.getByRole("img", { name })).toBeHidden();
  await expect(page.locator("nara-embed")).toHaveCSS("height", "240px");
  const opened = page.context().waitForEvent("page");
  await iframeOn(page).getByRole("link").click();
  expect((await opened).url()).toBe(`${server.url}/nara/${name}`);
});

test("the website's scripts receive the ready and news events, and can make the nara wave", async ({
  page,
}) => {
  const script = `document.querySelector("nara-embed").addEventListener("ready", ({ target }) => {
    target.addEventListener("news", ({ detail }) => { document.title = detail.text; });
    target.wave();
  })`;
  website.html = website.html.replace("<script", `<script>${script}</script><script`);
  await page.goto(website.url);
  await expect(iframeOn(page).getByText("👋")).toBeVisible();
  await expect(page).not.toHaveTitle("A blog");
});

test("the iframe returns when the `nara` attribute is emptied and then restored", async ({
  page,
}) => {
  const setNara = (value: string) =>
    page.locator("nara-embed").evaluate((embed, nara) => embed.setAttribute("nara", nara), value);
  await page.goto(website.url);
  await expect(iframeOn(page).getByRole("heading", { name: "Pim" })).toBeVisible();
  await setNara("");
  await expect(page.locator("nara-embed iframe")).toHaveCount(0);
  await setNara(name);
  await expect(iframeOn(page).getByRole("heading", { name: "Pim" })).toBeVisible();
});

test("the nara animates a new tease, and shows it in the website's language", async ({ page }) => {
  await stubNews(page, {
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
  const pebble = iframeOn(page).locator(".thing[data-kind=pebble]");
  await expect(pebble).toHaveCSS("position", "absolute");
  await expect(iframeOn(page).getByText("el caracol te ganó. iba dormido")).toBeVisible();
  const overflow = await iframeOn(page)
    .locator("html")
    .evaluate(({ scrollWidth, scrollHeight }) => [
      scrollWidth - innerWidth,
      scrollHeight - innerHeight,
    ]);
  expect(overflow).toEqual([0, 0]);
});

test("after its chau, a nara shows no speech, and the website is notified that it is asleep", async ({
  page,
}) => {
  await stubNews(page, { isOnline: false, lastAction: { action: "chau", atMs: Date.now() } });
  const script = `document.querySelector("nara-embed").addEventListener("news", ({ detail }) => {
    document.title = detail.text;
  })`;
  website.html = website.html.replace("<script", `<script>${script}</script><script`);
  await page.goto(website.url);
  await expect(page).toHaveTitle("asleep");
  await expect(iframeOn(page).locator("#words")).toBeEmpty();
});

test("a sleeping nara keeps its colours, and stirs on hover or key press", async ({ page }) => {
  const appearance = {
    aura: { primary: "#2FB5A0", secondary: "#0E6E8C" },
    personality: { agreeableness: 50, sociability: 10, chill: 10 },
  };
  await stubNews(page, { ...appearance, isOnline: false, lastAction: null });
  await page.goto(website.url);
  const iframe = iframeOn(page);
  const creature = iframe.locator(".creature");
  await expect(creature).toHaveAttribute("data-mood", "asleep");
  await expect(
    creature.locator(`stop[stop-color="${creatureColours(appearance).body}"]`),
  ).toBeAttached();
  await expect(iframe.locator("main")).toHaveCSS("color-scheme", "dark");
  expect(await creature.evaluate(() => document.getAnimations().length)).toBe(0);

  const button = iframe.getByRole("button", { name: "Pat Pim" });
  await button.hover();
  await expect(creature).toHaveAttribute("data-mood", "stirring");
  await expect(iframe.getByText("…is someone there?")).toBeVisible();
  await expect(creature).toHaveAttribute("data-mood", "asleep");
  await button.press("Enter");
  await expect(iframe.getByRole("status")).toHaveText("i'm not here. i'm a pillow.");
  expect(page.context().pages()).toHaveLength(1);

  await page.goto(`${server.url}/embed/${name}`);
  await expect(page.getByRole("link")).toBeVisible();
  expect(await axeViolationsOf(page)).toEqual([]);
});

test("a nara whose appearance the server does not know is drawn as an egg, not as a grey creature", async ({
  page,
}) => {
  await stubNews(page, { aura: { primary: "", secondary: "" } });
  await page.goto(website.url);
  await iframeOn(page).getByRole("button").click();
  await expect(iframeOn(page).locator(".creature .body:has([id$=shell])")).toBeVisible();
  await expect(iframeOn(page).getByText("No one here has met this nara yet.")).toBeVisible();
});

test("with a large font, a narrow iframe grows to fit all text", async ({ page }) => {
  website.html += "<style>nara-embed { width: 240px }</style>";
  await page.goto(website.url);
  await expect(page.locator("iframe")).toHaveCSS("opacity", "1");
  await expect(iframeOn(page).getByRole("heading", { name: "Pim" })).toBeVisible();
  const root = iframeOn(page).locator("html");
  await root.evaluate(({ style }) => style.setProperty("font-size", "32px"));
  const clippedElements = () =>
    root.evaluate((html) =>
      [...html.querySelectorAll("h1, a p, button")]
        .filter((element) => {
          const { top, bottom } = element.getBoundingClientRect();
          return top < 0 || bottom > innerHeight;
        })
        .map(({ id, tagName }) => id || tagName),
    );
  await expect.poll(clippedElements).toEqual([]);
});

test("the embed works under a strict CSP with Trusted Types", async ({ page }) => {
  website.policy =
    `default-src 'none'; script-src ${server.url}; frame-src ${server.url}; ` +
    "require-trusted-types-for 'script'; trusted-types 'none'";
  await page.goto(website.url);
  await expect(iframeOn(page).getByRole("heading", { name: "Pim" })).toBeVisible();
});

test("the iframe retries after a proxy responds with 502", async ({ page }) => {
  await page.route("**/news*", (route) => route.fulfill({ status: 502 }), { times: 1 });
  const failedRequest = page.waitForRequest("**/news*");
  await page.goto(website.url);
  await failedRequest;
  await expect(iframeOn(page).getByRole("heading", { name: "Pim" })).toBeVisible({
    timeout: 40_000,
  });
});

test("the fallback link and image remain if the iframe is blocked", async ({ page }) => {
  website.policy = `frame-src 'none'`;
  await page.goto(website.url);
  await page.waitForFunction(() => customElements.get("nara-embed"));
  await expect(page.getByRole("link", { name })).toBeVisible();
  const picture = page.getByRole("img", { name });
  await expect(picture).toHaveJSProperty("currentSrc", `${server.url}/card/${name}.svg`);
  await expect(picture).toHaveJSProperty("naturalWidth", 320);
});

test("the website and the iframe cannot access each other's DOM", async ({ page }) => {
  await page.goto(website.url);
  await expect(iframeOn(page).getByRole("heading", { name: "Pim" })).toBeVisible();
  const iframe = page.frames().find((frame) => frame !== page.mainFrame());
  const attempt = `(() => { try { return String(parent.document) } catch { return "denied" } })()`;
  expect(await iframe?.evaluate(attempt)).toBe("denied");
  const storage = `(() => { try { return String(localStorage) } catch { return "denied" } })()`;
  expect(await iframe?.evaluate(storage)).toBe("denied");
  const iframeDocument = await page.evaluate(
    () =>
      document.querySelector("nara-embed")?.shadowRoot?.querySelector("iframe")?.contentDocument,
  );
  expect(iframeDocument).toBeNull();
});

test("the embed dialog previews each kind of embed, and copies the snippet that shows it", async ({
  page,
  context,
}) => {
  await context.grantPermissions(["clipboard-read", "clipboard-write"]);
  await exposeWorkerPort(context);
  const ownName = await visitAfterBirth(page, server.url);
  await sendCommand(page, "setPreferences", [{ nickname: "Mochi" }]);
  await navigateTo(page, "Me");
  await page.getByRole("link", { name: "Embed" }).click();
  const blog = await context.newPage();

  for (const [choice, shown] of [
    ["My nara", shortName(ownName)],
    ["Village", "1 reader here"],
  ] as const) {
    await page.bringToFront();
    await page.getByRole("button", { name: choice }).click();
    await expect(page.getByRole("dialog")).toContainText(/can show a nickname|no nicknames/);
    const preview = page.frameLocator("dialog nara-embed iframe").locator("main");
    await expect(preview).toContainText(shown);
    await expect(preview.locator(".host")).toHaveCount(choice === "Village" ? 1 : 0);
    await expect(preview.getByRole("button", { name: "Keep this nara" })).toHaveCount(0);
    await page.getByRole("button", { name: "Copy", exact: true }).click();
    await expect(page.getByRole("button", { name: "Copied" })).toBeVisible();
    website.html = await page.evaluate(() => navigator.clipboard.readText());
    expect(website.html).not.toContain("Mochi");
    await blog.goto(website.url);
    await expect(iframeOn(blog).locator("main")).toContainText(shown);
  }
  await page.getByRole("button", { name: "Close" }).click();
  await expect(page).toHaveURL(`${server.url}/me`);
});
