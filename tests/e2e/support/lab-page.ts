/** Actions in the lab. */
import { expect, type Page } from "@playwright/test";

export const buttonIn = (scope: Pick<Page, "getByRole">, name: string | RegExp) =>
  scope.getByRole("button", { name, exact: true });

export const readyStepButton = ".experiment[data-phase=ready] > .primary";

/** Clicks through the first experiment at full speed. */
export async function finishFirstExperiment(page: Page): Promise<void> {
  await buttonIn(page, "Start the first experiment").click();
  const next = buttonIn(page, "Next experiment");
  for (let step = 1; ; step++) {
    await page.locator("[data-phase=ready]").getByLabel(`Step ${step} of`).or(next).waitFor();
    if (await next.isVisible()) return expect(step).toBeGreaterThan(1);
    await page.locator(readyStepButton).click();
    await page.getByRole("combobox", { name: "Speed" }).selectOption("Max");
  }
}
