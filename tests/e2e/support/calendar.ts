import type { Page } from "@playwright/test";

/**
 * Reloads the page on a later day of the user's calendar. Only the time zone moves, because naras
 * reject messages whose clock is wrong.
 *
 * @param days counted from the real date
 */
export async function returnAfterDays(page: Page, days: number): Promise<void> {
  await page.addInitScript(
    (offset) => {
      Date.prototype.getTimezoneOffset = () => offset;
    },
    new Date().getTimezoneOffset() - days * 1440,
  );
  await page.reload();
}
