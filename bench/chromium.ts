/** Starts Chromium without a graphics card, as all benchmarks with real pages need it. */
import { type Browser, chromium } from "@playwright/test";
import { findChromium } from "../scripts/find-chromium.mjs";

/** Chromium refuses its sandbox to root. */
export const sandboxFlags = process.getuid?.() === 0 ? ["--no-sandbox"] : [];

/** @throws if no Chromium is installed. */
export function chromiumPath(): string {
  const path = findChromium();
  if (path !== undefined) return path;
  throw new Error("this benchmark needs Chromium: install it, or set CHROMIUM to its path");
}

/** Starts Chromium, and closes it after `work`. */
export async function withChromium<Result>(
  work: (browser: Browser) => Promise<Result>,
): Promise<Result> {
  const args = ["--disable-gpu", ...sandboxFlags];
  const browser = await chromium.launch({ executablePath: chromiumPath(), args });
  return work(browser).finally(() => browser.close());
}
