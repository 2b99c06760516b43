/**
 * Draws the icons and screenshots of the installed app (public/manifest.webmanifest) and the picture
 * beside links (src/server/web/link-preview.ts) into public/install, and the icon of the page (public/nara.svg).
 * The icons show a creature, the screenshots a running page:
 *
 *     npm start
 *     # on a machine with a font for emojis:
 *     node scripts/run.mjs scripts/draw-install-images.ts http://127.0.0.1:8080
 */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { chromium } from "@playwright/test";
import { creatureSvg } from "../src/shared/creature/drawing.ts";
import { ensureChromium } from "../tests/e2e/support/chromium.ts";

/** Like `background_color` in the manifest. */
const iconBackground = "#e8d7ff";
/** The id gives a round body, and the personality large eyes. */
const mascot = creatureSvg({
  name: "nara",
  id: "tab",
  aura: { primary: "#E8935A", secondary: "#8E6BB5" },
  personality: { agreeableness: 60, sociability: 70, chill: 50 },
});
/** A picture of the mascot with less fog around it, so that it fills a small icon. */
const cropped = (side: number): string =>
  mascot.replace(/viewBox="[^>]*>/, `viewBox="${-side / 2} ${7 - side / 2} ${side} ${side}">`);

const [address] = process.argv.slice(2);
if (address === undefined) {
  throw new Error("Start the server with `npm start`, and give the address of its page.");
}
const browser = await chromium.launch({ executablePath: ensureChromium() });
writeFileSync(
  join("public", "nara.svg"),
  `${cropped(84).replace(/<circle [^>]*r="58"[^>]*>/g, "")}\n`,
);
await drawIcon("icon-192.png", 192, cropped(104));
await drawIcon("icon-512.png", 512, cropped(104));
// The launcher may cut off everything outside a circle of 80 % of the width. The creature is inside.
await drawIcon("icon-maskable-512.png", 512, cropped(128));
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
  // The teaser laughs when its pebble has hit.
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
