/**
 * Generates the static images of the app:
 *
 * - public/install: the icons and screenshots of the web app manifest, and the link preview image
 *   (src/server/web/link-preview.ts)
 * - public/nara.svg: the favicon
 *
 * The screenshots need a running server:
 *
 *     npm start
 *     # on a machine with an emoji font:
 *     node scripts/run.mjs scripts/draw-install-images.ts http://127.0.0.1:8080
 */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { chromium } from "@playwright/test";
import { creatureSvg } from "../src/shared/creature/drawing.ts";
import { ensureChromium } from "../tests/e2e/support/chromium.ts";

/** Must match `background_color` in the manifest. */
const iconBackground = "#e8d7ff";
/**
 * The creature on the icons. Its id was chosen for a round body, and its personality for large
 * eyes.
 */
const mascot = creatureSvg({
  name: "nara",
  id: "tab",
  aura: { primary: "#E8935A", secondary: "#8E6BB5" },
  personality: { agreeableness: 60, sociability: 70, chill: 50 },
});
/**
 * Returns the mascot's SVG with a square viewBox of the given side, so that the mascot fills a
 * small icon.
 */
const cropMascot = (side: number): string =>
  mascot.replace(/viewBox="[^>]*>/, `viewBox="${-side / 2} ${7 - side / 2} ${side} ${side}">`);

const [address] = process.argv.slice(2);
if (address === undefined) {
  throw new Error("Start the server with `npm start`, and give the address of its page.");
}
const browser = await chromium.launch({ executablePath: ensureChromium() });
writeFileSync(
  join("public", "nara.svg"),
  `${cropMascot(84).replace(/<circle [^>]*r="58"[^>]*>/g, "")}\n`,
);
await drawIcon("icon-192.png", 192, cropMascot(104));
await drawIcon("icon-512.png", 512, cropMascot(104));
// Launchers may mask everything outside a circle of 80 % of the width, so leave more padding.
await drawIcon("icon-maskable-512.png", 512, cropMascot(128));
await takeScreenshot("narrow.webp", 390, 844);
await takeScreenshot("wide.webp", 1280, 800);
await takeScreenshot("link-preview.jpg", 1200, 630);
await browser.close();

async function drawIcon(name: string, size: number, svg: string) {
  const page = await browser.newPage({ viewport: { width: size, height: size } });
  await page.setContent(`<body style="margin: 0; background: ${iconBackground}">${svg}`);
  await page.screenshot({ path: pathOf(name) });
  await page.close();
}

async function takeScreenshot(name: string, width: number, height: number) {
  const context = await browser.newContext({ viewport: { width, height } });
  const page = await context.newPage();
  await page.goto(address ?? "");
  await page.getByRole("button", { name: "Tease back" }).waitFor({ timeout: 120_000 });
  // Wait for the end of the tease animation: the teaser throws a pebble, and laughs when it hits.
  await page.locator(".hill [data-mood=laughing]").waitFor();
  const format = name.endsWith(".webp") ? "webp" : "jpeg";
  const session = await context.newCDPSession(page);
  const { data } = await session.send("Page.captureScreenshot", { format, quality: 80 });
  writeFileSync(pathOf(name), data, "base64");
  await context.close();
}

function pathOf(name: string) {
  return join("public", "install", name);
}
