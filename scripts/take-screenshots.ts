/**
 * Takes the screenshots for the documents, the web app manifest and link previews. It starts the built
 * server on a copy of an aged village, and acts out a morning in the life of three friends:
 *
 *     npm run sim -- --days 7 --data-dir .nara/aged
 *     npm run build && node scripts/run.mjs scripts/take-screenshots.ts .nara/aged
 *
 * The page uses system fonts, so install Roboto, Palatino (or P052) and an emoji font. The friends
 * have fixed souls, but the residents and their traffic vary, so review the images before committing.
 */
import { cpSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { chromium, type Page } from "@playwright/test";
import { mintIdentity } from "../src/nara/identity/identity.ts";
import { ensureChromium } from "../tests/e2e/support/chromium.ts";
import { exposeWorkerPort, sendCommand } from "../tests/e2e/support/commands.ts";
import { navigateTo, openView, passIntroduction } from "../tests/e2e/support/nara-page.ts";
import { startServerOf } from "../tests/e2e/support/server.ts";
import { storeSoul } from "../tests/e2e/support/souls.ts";

const phone = { width: 390, height: 844 };
const desktop = { width: 1280, height: phone.height };
/** A seed determines a nara's shape and colours. */
const seeds = { Mochi: 23, Theo: 17, Iris: 5 };
type Nickname = keyof typeof seeds;
const identityOf = (nickname: Nickname) => mintIdentity(new Uint8Array(32).fill(seeds[nickname]));
/** The time zone in which it is now 10 a.m. In `Etc/GMT+N`, N counts the hours behind UTC. */
const hoursBehindUtc = ((new Date().getUTCHours() + 4) % 24) - 14;
const timezoneId = `Etc/GMT${hoursBehindUtc < 0 ? "" : "+"}${hoursBehindUtc}`;

const village = process.argv.at(-1) ?? "";
if (village.endsWith(".ts")) throw new Error("Pass the data directory of an aged village.");
const dataDir = mkdtempSync(join(tmpdir(), "nara-screenshots-"));
cpSync(village, dataDir, { recursive: true });
const server = await startServerOf("dist", "--passive-residents", "--data-dir", dataDir);
const browser = await chromium.launch({ executablePath: ensureChromium() });
try {
  const mochi = await openNara("Mochi");
  const theo = await openNara("Theo");
  await befriend(mochi, theo);
  for (const offer of ["Yes, notify me", "Set up recovery"]) {
    await mochi.getByRole("button", { name: offer }).waitFor();
    await mochi.getByRole("button", { name: "No thanks" }).click();
  }
  const iris = await openNara("Iris");
  await befriend(mochi, iris);
  // The nap removes its offer from Home.
  await sendCommand(mochi, "takeNap", []);
  await sendCommand(mochi, "dismissDream", []);
  const network = await captureNetwork(mochi, theo, iris);

  await mochi.setViewportSize(phone);
  await navigateTo(mochi, "Home");
  await mochi.getByRole("link", { name: "Iris, on the hill" }).waitFor();
  const bubble = mochi.locator(".thing[data-kind=words]", { hasText: "a letter" });
  await Promise.all([writeLetter(theo, "Are we still on for Friday?"), bubble.waitFor()]);
  // Reduced motion pauses the nara in the middle of its hop, where the bubble covers its head.
  await mochi.evaluate(() => {
    for (const animation of document.getAnimations()) {
      const { target } = animation.effect as KeyframeEffect;
      if (animation.playState === "paused" && !target?.closest(".thing")) animation.cancel();
    }
  });
  const home = await capture(mochi, "png", 2);
  writeFileSync("public/install/narrow.webp", await capture(mochi, "webp", 1));
  await saveSideBySide("docs/screenshots.webp", home, network);
  // A speech bubble does not follow its speaker when the window is resized.
  await bubble.waitFor({ state: "detached" });
  await mochi.setViewportSize({ width: 1280, height: 800 });
  writeFileSync("public/install/wide.webp", await capture(mochi, "webp", 1));
  // The link preview shows only the hill, at 1200 × 630 pixels.
  await mochi.setViewportSize({ width: 1000, height: 800 });
  writeFileSync("public/install/link-preview.jpg", await capture(mochi, "jpeg", 1.2, 525));
} finally {
  await browser.close();
  await server.stop();
  rmSync(dataDir, { recursive: true });
}

/** Captures the Network page while a tease and a stash are in transit. */
async function captureNetwork(page: Page, theo: Page, iris: Page): Promise<Buffer> {
  await page.setViewportSize(desktop);
  await navigateTo(page, "Network");
  await page.getByText("mesh · 9 peers").waitFor();
  await sendCommand(page, "sendPostcard", ["greetings from the hill"]);
  const status = page.locator(".map-status");
  await status.getByText("Your postcard came home").waitFor();
  await status.getByRole("button", { name: "Close" }).click();
  // Let the residents welcome everybody, and gossip fill the ledger.
  await page.waitForTimeout(75_000);
  await sendCommand(page, "tease", [identityOf("Theo").name]);
  await sendCommand(theo, "wave", [identityOf("Mochi").name]);
  await sendCommand(iris, "wave", [identityOf("Mochi").name]);
  await sendCommand(theo, "tease", [identityOf("Mochi").name]);
  await page.locator(".log-row", { hasText: "Theo teases" }).first().waitFor();
  await page.locator(".sky-signal", { hasText: "teases Mochi" }).waitFor({ state: "detached" });
  // The map shows a message only briefly, so pause the page's timers. The nara keeps running.
  await page.clock.pauseAt(Date.now() + 5000);
  await sendCommand(iris, "tease", [identityOf("Mochi").name]);
  await sendCommand(page, "writeNote", ["water the fern"]);
  await page.waitForTimeout(2000);
  await page.clock.runFor(300);
  const screenshot = await capture(page, "png", 2);
  await page.clock.resume();
  return screenshot;
}

/** Opens a phone-sized page. */
async function openNara(nickname: Nickname): Promise<Page> {
  const context = await browser.newContext({
    viewport: phone,
    deviceScaleFactor: 2,
    isMobile: true,
    hasTouch: true,
    reducedMotion: "reduce",
    timezoneId,
  });
  context.setDefaultTimeout(60_000);
  await context.clock.install();
  await exposeWorkerPort(context);
  const page = await context.newPage();
  const { soulText: soul, name } = identityOf(nickname);
  await storeSoul(page, server.url, { soul, name });
  await page.goto(server.url);
  await passIntroduction(page);
  // A trend would add a hat, which the speech bubble covers.
  await sendCommand(page, "setPreferences", [{ nickname, followsTrends: false }]);
  return page;
}

/** Leaves the inviter on Home, and the invitee in their conversation. */
async function befriend(inviter: Page, invitee: Page): Promise<void> {
  await openView(inviter, "/invite");
  await invitee.goto(await inviter.locator("input[readonly]").inputValue());
  await invitee.getByRole("button", { name: "Accept" }).click();
  await invitee.getByLabel("Your letter").waitFor();
  await inviter.goto(server.url);
}

async function writeLetter(page: Page, text: string): Promise<void> {
  await page.getByLabel("Your letter").fill(text);
  await page.getByRole("button", { name: "Send letter" }).click();
  await page.locator(".letter", { hasText: text }).getByText("Delivered").waitFor();
}

/**
 * Takes a screenshot through the DevTools protocol, because Playwright cannot write WebP.
 *
 * @param height crops the page to this many CSS pixels
 */
async function capture(
  page: Page,
  format: "png" | "jpeg" | "webp",
  scale: number,
  height?: number,
): Promise<Buffer> {
  await page.mouse.move(0, 0);
  await page.evaluate(() => scrollTo(0, 0));
  // Phones reserve no space for a scrollbar.
  await page.evaluate(() => document.documentElement.style.setProperty("scrollbar-gutter", "auto"));
  // Let transitions finish.
  await page.waitForTimeout(500);
  const session = await page.context().newCDPSession(page);
  const color = { r: 0, g: 0, b: 0, a: 0 };
  await session.send("Emulation.setDefaultBackgroundColorOverride", { color });
  const viewport = page.viewportSize() ?? phone;
  const clip = { x: 0, y: 0, width: viewport.width, height: height ?? viewport.height, scale };
  const { data } = await session.send("Page.captureScreenshot", { format, quality: 85, clip });
  return Buffer.from(data, "base64");
}

/** Arranges two screenshots on a transparent background, which suits light and dark themes. */
async function saveSideBySide(path: string, onPhone: Buffer, onDesktop: Buffer): Promise<void> {
  const gap = 28;
  const width = phone.width + gap + desktop.width;
  const page = await browser.newPage({ viewport: { ...phone, width } });
  await page.setContent(`
    <style>
      body { display: flex; gap: ${gap}px; margin: 0 }
      img { height: ${phone.height}px; border-radius: 28px; outline: 1px solid #0003; outline-offset: -1px }
    </style>
    ${[onPhone, onDesktop].map((png) => `<img src="data:image/png;base64,${png.toString("base64")}">`).join("")}`);
  writeFileSync(path, await capture(page, "webp", 1.5));
}
