/**
 * Draws the icons of the web app manifest (public/install) and the favicon (public/nara.svg):
 *
 *     node scripts/run.mjs scripts/draw-icons.ts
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

const browser = await chromium.launch({ executablePath: ensureChromium() });
writeFileSync(
  join("public", "nara.svg"),
  `${cropMascot(84).replace(/<circle [^>]*r="58"[^>]*>/g, "")}\n`,
);
await drawIcon("icon-192.png", 192, cropMascot(104));
await drawIcon("icon-512.png", 512, cropMascot(104));
// Launchers may mask everything outside a circle of 80 % of the width, so leave more padding.
await drawIcon("icon-maskable-512.png", 512, cropMascot(128));
await browser.close();

async function drawIcon(name: string, size: number, svg: string) {
  const page = await browser.newPage({ viewport: { width: size, height: size } });
  await page.setContent(`<body style="margin: 0; background: ${iconBackground}">${svg}`);
  await page.screenshot({ path: join("public", "install", name) });
  await page.close();
}
