/** Starts Chromium without a graphics card, as all benchmarks with real pages need it. */
import { type Browser, chromium } from "@playwright/test";
import { ensureChromium } from "../tests/e2e/support/chromium.ts";

/** Chromium refuses its sandbox to root. */
export const sandboxFlags = process.getuid?.() === 0 ? ["--no-sandbox"] : [];

/** Starts Chromium, and closes it after `work`. */
export async function withChromium<Result>(
  work: (browser: Browser) => Promise<Result>,
): Promise<Result> {
  const args = ["--disable-gpu", ...sandboxFlags];
  const browser = await chromium.launch({ executablePath: ensureChromium(), args });
  return work(browser).finally(() => browser.close());
}
