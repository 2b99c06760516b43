/** Checks a page with axe. */
import type { Page } from "@playwright/test";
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
