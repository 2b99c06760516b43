/** Launches Chromium without GPU acceleration, for all benchmarks that use real pages. */
import { type Browser, chromium } from "@playwright/test";
import { ensureChromium } from "../../tests/e2e/support/chromium.ts";
import { chromiumArgs } from "../../tests/e2e/support/chromium-args.ts";
import { forwardErrors } from "./browser-errors.ts";

/** Chromium does not start with its sandbox when it runs as root. */
export const sandboxFlags = process.getuid?.() === 0 ? ["--no-sandbox"] : [];

/** Starts Chromium, and closes it after `work`. An error in a page or a worker fails the run. */
export async function withChromium<Output>(
  work: (browser: Browser) => Promise<Output>,
): Promise<Output> {
  const args = [...chromiumArgs("partitioned"), ...sandboxFlags];
  const browser = await chromium.launch({ executablePath: ensureChromium(), args });
  return forwardErrors(browser)
    .then(() => work(browser))
    .finally(() => browser.close());
}
