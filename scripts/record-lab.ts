/**
 * Records the README's animation of the lab, in which a tease crosses a healed partition. It needs
 * `img2webp` from libwebp, an idle machine, and the fonts that take-screenshots.ts names:
 *
 *     npm run build && node scripts/run.mjs scripts/record-lab.ts
 */
import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { chromium, type Page } from "@playwright/test";
import { ensureChromium } from "../tests/e2e/support/chromium.ts";
import { startStaticHost } from "../tests/e2e/support/static-host.ts";

const minFrameMs = 100;
const readingMs = 2500;

const folder = mkdtempSync(join(tmpdir(), "nara-recording-"));
const host = await startStaticHost("dist/page/lab", "/");
const browser = await chromium.launch({ executablePath: ensureChromium() });
try {
  const page = await browser.newPage({ viewport: { width: 1440, height: 780 } });
  const button = (name: string) => page.getByRole("button", { name });
  await page.goto(host.url);
  await button("Split the network").click();
  // Let the naras get acquainted, and settle in their places.
  await button("Split and tease").click({ trial: true });
  await page.waitForTimeout(readingMs);

  const frames = await record(page, async () => {
    for (const name of ["Split and tease", "Heal the partition"]) {
      await button(name).waitFor();
      await page.waitForTimeout(readingMs);
      await button(name).click();
      await page.mouse.move(0, 0);
    }
    await button("Split again").waitFor();
    await page.waitForTimeout(readingMs);
  });
  const timedFiles = frames.flatMap(({ file, atMs }, index) => {
    const nextMs = frames[index + 1]?.atMs ?? atMs + readingMs;
    return ["-d", String(nextMs - atMs), file];
  });
  // Without key frames, each frame stores only what has changed.
  execFileSync("img2webp", [
    "-kmax",
    "0",
    "-lossy",
    "-q",
    "70",
    ...timedFiles,
    "-o",
    "docs/lab.webp",
  ]);
} finally {
  await browser.close();
  host.stop();
  rmSync(folder, { recursive: true });
}

/** Saves the frames that the page paints while `act` runs. */
async function record(page: Page, act: () => Promise<void>) {
  const frames: { file: string; atMs: number }[] = [];
  const session = await page.context().newCDPSession(page);
  let isActing = true;
  const captureFrames = async (): Promise<void> => {
    while (isActing) {
      const frame = { file: join(folder, `${frames.length}.png`), atMs: Date.now() };
      const [{ data }] = await Promise.all([
        session.send("Page.captureScreenshot", { optimizeForSpeed: true }),
        page.waitForTimeout(minFrameMs),
      ]);
      writeFileSync(frame.file, data, "base64");
      frames.push(frame);
    }
  };
  await Promise.all([
    captureFrames(),
    act().finally(() => {
      isActing = false;
    }),
  ]);
  return frames;
}
