import type { Page } from "@playwright/test";

/** Works like the setting for the font size in a browser, whose default is 16 px. */
export async function doubleTextSize(page: Page): Promise<void> {
  const devTools = await page.context().newCDPSession(page);
  await devTools.send("Page.setFontSizes", { fontSizes: { standard: 32 } });
}
