/**
 * A fixture with a persistent browser profile, because Chromium does not install apps in the
 * incognito contexts that other tests use.
 */

import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { type BrowserContext, chromium, expect, type Page } from "@playwright/test";
import { ensureChromium } from "./chromium.ts";
import { test as base } from "./test.ts";

/** `openBrowser` opens the same profile each time. Close the browser before opening it again. */
export const test = base.extend<{ openBrowser: () => Promise<BrowserContext> }>({
  async openBrowser({ launchOptions }, use) {
    const profile = mkdtempSync(join(tmpdir(), "nara-profile-"));
    let browser: BrowserContext | undefined;
    await use(async () => {
      const options = {
        ...launchOptions,
        executablePath: ensureChromium(),
        serviceWorkers: "allow",
      } as const;
      browser = await chromium.launchPersistentContext(profile, options);
      return browser;
    });
    await browser?.close();
    rmSync(profile, { recursive: true, force: true });
  },
});

/**
 * Waits until the worker has stored the "last visit" snapshot that the app shows offline. It is
 * written after 10 s, or a minute later (src/app/device/visits.ts).
 */
export async function visitIsStored(page: Page): Promise<void> {
  const isStored = () =>
    new Promise((resolve) => {
      const database = indexedDB.open("nara");
      database.onsuccess = () => {
        const stored = database.result.transaction("keep").objectStore("keep").get("last visit");
        stored.onsuccess = () => resolve(stored.result !== undefined);
      };
    });
  await expect.poll(() => page.evaluate(isStored), { timeout: 90_000 }).toBe(true);
}
