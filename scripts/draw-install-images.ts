/**
 * Draws the icons and screenshots of the installed app (public/manifest.webmanifest) and the picture
 * beside links (src/server/web/link-preview.ts) into public/install. The icons show public/nara.svg, the screenshots a running page:
 *
 *     npm start
 *     # on a machine with a font for emojis:
 *     node scripts/run.mjs scripts/draw-install-images.ts http://127.0.0.1:8080
 */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { chromium } from "@playwright/test";
import { ensureChromium } from "../tests/e2e/support/chromium.ts";

/** Like `background_color` in the manifest. */
const maskableBackground = "#e8d7ff";
const howdysInScreenshots = 4;

const [address] = process.argv.slice(2);
if (address === undefined) {
  throw new Error("Start the server with `npm start`, and give the address of its page.");
}
const browser = await chromium.launch({ executablePath: ensureChromium() });
await drawIcon("icon-192.png", 192, "transparent");
await drawIcon("icon-512.png", 512, "transparent");
// The launcher may cut off everything outside a circle of 80 % of the width. The creature is inside.
await drawIcon("icon-maskable-512.png", 512, maskableBackground);
await takeScreenshot("narrow.webp", 390, 844);
await takeScreenshot("wide.webp", 1280, 800);
await takeScreenshot("link-preview.jpg", 1200, 630);
await browser.close();

async function drawIcon(name: string, size: number, background: string) {
  const page = await browser.newPage({ viewport: { width: size, height: size } });
  const svg = readFileSync(join("public", "nara.svg"), "utf8");
  await page.setContent(`<body style="margin: 0; background: ${background}">${svg}`);
  await page.screenshot({ path: pathOf(name), omitBackground: true });
  await page.close();
}

async function takeScreenshot(name: string, width: number, height: number) {
  const context = await browser.newContext({
    viewport: { width, height },
    reducedMotion: "reduce",
  });
  const page = await context.newPage();
  await page.goto(address ?? "");
  await page
    .getByRole("list", { name: "Visitors" })
    .getByRole("listitem")
    .nth(howdysInScreenshots - 1)
    .waitFor({ timeout: 120_000 });
  const format = name.endsWith(".webp") ? "webp" : "jpeg";
  const session = await context.newCDPSession(page);
  const { data } = await session.send("Page.captureScreenshot", { format, quality: 80 });
  writeFileSync(pathOf(name), data, "base64");
  await context.close();
}

function pathOf(name: string) {
  return join("public", "install", name);
}
