import type { Page } from "@playwright/test";

/**
 * Sets the browser's default font size to 32 px instead of 16 px, as a user can in the browser's
 * settings.
 */
export async function doubleTextSize(page: Page): Promise<void> {
  const devTools = await page.context().newCDPSession(page);
  await devTools.send("Page.setFontSizes", { fontSizes: { standard: 32 } });
}
