/** Checks a page with axe. */
import { expect, type Page } from "@playwright/test";
import axe from "axe-core";

/** One line for each rule of accessibility that the page breaks. */
export async function complaintsOf(page: Page): Promise<readonly string[]> {
  // To load axe takes longer than to check a view.
  if (!(await page.evaluate(() => "axe" in window))) await page.evaluate(axe.source);
  return page.evaluate(async () => {
    const inPage = (window as unknown as { readonly axe: typeof axe }).axe;
    const { violations } = await inPage.run({ resultTypes: ["violations"] });
    return violations.map(
      ({ id, help, nodes }) => `${id}: ${help} (${nodes.map(({ target }) => target).join(", ")})`,
    );
  });
}

/** Checks the present view on a laptop and on a phone, in light and dark. */
export async function expectNoComplaints(page: Page, view: string): Promise<void> {
  for (const width of [1280, 390]) {
    await page.setViewportSize({ width, height: 844 });
    for (const colorScheme of ["light", "dark"] as const) {
      await page.emulateMedia({ colorScheme });
      expect.soft(await complaintsOf(page), `${view}, ${width} px, ${colorScheme}`).toEqual([]);
    }
  }
}
