/** Accessibility checks with axe-core. */
import { expect, type Page } from "@playwright/test";
import axe from "axe-core";

/** The only rules whose result depends on the colour scheme. */
const colourRules = ["color-contrast", "link-in-text-block"];

/** Returns one line for each accessibility rule that the page violates. */
export async function axeViolationsOf(
  page: Page,
  options: axe.RunOptions = {},
): Promise<readonly string[]> {
  // Inject axe only once per page, because loading it takes longer than checking a view.
  if (!(await page.evaluate(() => "axe" in window))) await page.evaluate(axe.source);
  return page.evaluate(async (given) => {
    const inPage = (window as unknown as { readonly axe: typeof axe }).axe;
    const { violations } = await inPage.run({ ...given, resultTypes: ["violations"] });
    return violations.map(
      ({ id, help, nodes }) => `${id}: ${help} (${nodes.map(({ target }) => target).join(", ")})`,
    );
  }, options);
}

/** Checks the current view at laptop and phone width, in light and dark mode. */
export async function expectNoAxeViolations(page: Page, view: string): Promise<void> {
  for (const width of [1280, 390]) {
    await page.setViewportSize({ width, height: 844 });
    // A view that measures itself sees the new size in one frame, and adapts to it in the next.
    await page.evaluate(async () => {
      for (let frame = 0; frame < 3; frame++) await new Promise(requestAnimationFrame);
    });
    for (const colorScheme of ["light", "dark"] as const) {
      await page.emulateMedia({ colorScheme });
      const options = colorScheme === "dark" ? { runOnly: colourRules } : {};
      expect
        .soft(await axeViolationsOf(page, options), `${view}, ${width} px, ${colorScheme}`)
        .toEqual([]);
    }
  }
}
