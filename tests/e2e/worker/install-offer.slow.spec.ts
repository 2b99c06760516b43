/** Home offers installation once. Afterwards, only the Me page does. */
import { expect, type Page } from "@playwright/test";
import { serverForEachTest } from "../support/in-process-server.ts";
import {
  navigateTo,
  openView,
  skipFirstStep,
  timeline,
  visitAfterBirth,
} from "../support/nara-page.ts";
import { test } from "../support/test.ts";

const server = serverForEachTest({ residents: 0 });

test.use({ viewport: { width: 390, height: 844 } });

async function expectNoFurtherOffer(page: Page): Promise<void> {
  for (const returnHome of [() => navigateTo(page, "Home"), () => page.reload()]) {
    await returnHome();
    await expect(timeline(page).first()).toBeVisible();
    await expect(page.getByText("to your home screen")).toHaveCount(0);
  }
}

test("an ignored offer does not return, but one that was hidden does", async ({ page }) => {
  await page.addInitScript(() => {
    // Chromium does not offer installation in incognito contexts.
    addEventListener("load", () => dispatchEvent(new Event("beforeinstallprompt")));
  });
  await visitAfterBirth(page, server.url);
  await page.reload();
  // The name prompt takes precedence.
  await expect(page.getByRole("button", { name: "Skip", exact: true })).toBeVisible();
  await expect(page.getByText("to your home screen")).toHaveCount(0);
  await navigateTo(page, "Post");
  await navigateTo(page, "Home");
  await skipFirstStep(page);
  const install = page.getByRole("button", { name: "Install" });
  await expect(install).toBeInViewport();
  await navigateTo(page, "Me");
  await expect(install).toBeVisible();
  await expectNoFurtherOffer(page);
});

test("on iOS, notifications do not cause a second offer", async ({ page, browser }) => {
  await page.addInitScript(() => {
    Object.defineProperties(navigator, {
      standalone: { value: false },
      maxTouchPoints: { value: 5 },
    });
    Reflect.deleteProperty(window, "PushManager");
  });
  await visitAfterBirth(page, server.url);
  await skipFirstStep(page);
  await openView(page, "/invite");
  const friend = await browser.newPage();
  await friend.goto(await page.getByRole("textbox", { name: "Invitation link" }).inputValue());
  await page.keyboard.press("Escape");
  await friend.getByRole("button", { name: "Accept" }).click();
  await page.locator(".notice", { hasText: "Set up recovery" }).getByText("No thanks").click();
  await expect(page.getByText("To get notifications, add your nara")).toBeInViewport();
  await navigateTo(page, "Me");
  await expectNoFurtherOffer(page);
});
