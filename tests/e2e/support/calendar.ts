import type { Page } from "@playwright/test";

/**
 * Reloads the page on a later day of the user's calendar. Only the time zone offset is shifted,
 * because naras reject messages from a skewed clock.
 *
 * @param days the number of days after the real date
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
