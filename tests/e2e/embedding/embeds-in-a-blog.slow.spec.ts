/** Both kinds of embed in the layouts and frameworks of real websites (docs/how-to/embedding.md). */
import { expect, type Page } from "@playwright/test";
import { createElement } from "react";
import { renderToString } from "react-dom/server";
import { build } from "vite";
import { naraSnippet, villageSnippet } from "../../../src/ui/navigation/embedding.ts";
import { Blog } from "../support/react-blog.ts";
import { startServer, type TestServer } from "../support/server.ts";
import { test } from "../support/test.ts";
import { allOf, boxOf } from "../support/waiting-reads.ts";
import { startWebsite, type Website } from "../support/website.ts";

let server: TestServer;
let website: Website;
let nara: string;

test.beforeEach(async () => {
  server = await startServer("--residents", "1");
  nara = /residents +Pim \((\S+)\)/.exec(server.output())?.[1] ?? "";
  website = await startWebsite();
});
test.afterEach(async () => {
  website.stop();
  await server.stop();
});

const villageOn = (page: Page) => page.frameLocator("nara-embed:not([nara]) iframe");

async function expectBothEmbeds(page: Page): Promise<void> {
  await expect(villageOn(page).getByRole("button", { name: "your nara" })).toBeVisible();
  await expect(page.frameLocator("nara-embed[nara] iframe").getByRole("heading")).toHaveText("Pim");
  await expect(page.locator("nara-embed")).toHaveCount(2);
}

/** Opens the website, and delays `/embed.js` until the returned function is called. */
async function openWithoutScript(page: Page): Promise<() => void> {
  let release = (): void => {};
  const released = new Promise<void>((resolve) => {
    release = resolve;
  });
  await page.route("**/embed.js", (route) => released.then(() => route.continue()));
  await page.goto(website.url, { waitUntil: "domcontentloaded" });
  return release;
}

for (const [width, layout] of [
  [240, "display:block"],
  [1100, "display:flex;flex-direction:column;align-items:center"],
] as const) {
  test(`both snippets fill a column of ${width} px, without a layout shift`, async ({ page }) => {
    const snippets = villageSnippet(server.url, "naras") + naraSnippet({ name: nara }, server.url);
    website.html = `<main style="width:${width}px;${layout}">${snippets}</main>`;
    const loadScript = await openWithoutScript(page);
    await expect(page.getByRole("link", { name: "naras", exact: true })).toBeVisible();
    const column = await boxOf(page.getByRole("main"));
    loadScript();
    await expectBothEmbeds(page);
    for (const iframe of await allOf(page.locator("iframe")))
      expect(await boxOf(iframe)).toMatchObject({ x: column.x, width });
    expect(await boxOf(page.getByRole("main"))).toEqual(column);
  });
}

test("a lone reader joins on reaching the end of a post, and is welcomed there", async ({
  page,
}) => {
  website.html = `<div style="height:120vh"></div>${villageSnippet(server.url, "naras")}`;
  await page.goto(website.url);
  await expect(page.locator("nara-embed:defined")).toBeAttached();
  await expect(page.locator("iframe")).toHaveCount(0);
  await page.locator("nara-embed").scrollIntoViewIfNeeded();
  await expect(villageOn(page).getByRole("status")).toContainText("waves at you");
});

test("the rings of selection and focus end above a nara's name", async ({ page }) => {
  website.html = villageSnippet(server.url, "naras");
  await page.goto(website.url);
  const resident = villageOn(page).locator("li:not(.me) button").first();
  await resident.press("Enter");
  for (const width of [260, 1280]) {
    await page.setViewportSize({ width, height: 800 });
    const { nameTop, ringBottoms } = await villageOn(page)
      .getByRole("button", { pressed: true })
      .evaluate((button) => {
        const px = Number.parseFloat;
        const figure = button.querySelector(".figure")!;
        const { outlineOffset, outlineWidth } = getComputedStyle(button);
        return {
          nameTop: px(getComputedStyle(button.querySelector(".name")!).top),
          ringBottoms: [
            figure.clientHeight - px(getComputedStyle(figure, "::before").bottom),
            button.clientHeight + px(outlineOffset) + px(outlineWidth),
          ],
        };
      });
    expect(Math.max(...ringBottoms)).toBeLessThanOrEqual(nameTop);
  }
});

/** Bundles the blog with React's development build, which reports every hydration mismatch. */
async function bundleBlog(): Promise<string> {
  const built = await build({
    configFile: false,
    logLevel: "error",
    define: { "process.env.NODE_ENV": '"development"' },
    build: {
      write: false,
      minify: false,
      lib: { entry: "tests/e2e/support/react-blog.ts", name: "blog", formats: ["iife"] },
    },
  });
  return [built]
    .flat()
    .map((bundle) => ("output" in bundle ? bundle.output[0].code : ""))
    .join("");
}

for (const order of ["before", "after"] as const) {
  test(`a server-rendered React page has no warnings if the script loads ${order} hydration`, async ({
    page,
  }) => {
    const warnings: string[] = [];
    page.on("pageerror", ({ message }) => warnings.push(message));
    page.on("console", (message) => {
      const isFromEmbed = message.location().url.startsWith(server.url);
      if (["error", "warning"].includes(message.type()) && !isFromEmbed)
        warnings.push(message.text());
    });
    const props = { serverUrl: server.url, nara };
    website.html = `<div id="root">${renderToString(createElement(Blog, props))}</div>`;
    const content = `${await bundleBlog()};blog.hydrate(root, ${JSON.stringify(props)})`;
    const nextPost = page.getByRole("button", { name: "Next post" });

    const loadScript = await openWithoutScript(page);
    const rendered = await page.locator("nara-embed").first().elementHandle();
    if (order === "before") {
      loadScript();
      await expectBothEmbeds(page);
    }
    await page.addScriptTag({ content });
    await expect(nextPost).toBeEnabled();
    loadScript();
    await expectBothEmbeds(page);
    expect(await rendered?.evaluate(({ isConnected }) => isConnected)).toBe(true);

    await nextPost.click();
    await expect(page.getByRole("heading")).toHaveText("Post 2");
    await expectBothEmbeds(page);
    expect(warnings).toEqual([]);
  });
}
