/** Steps for tests in which a user has several devices. */
import type { Locator, Page } from "@playwright/test";
import { expectOwnName, openView } from "./nara-page.ts";

export const ownName = (page: Page): Locator => page.locator("[data-me]").first();
export const useHereButton = (page: Page): Locator =>
  page.getByRole("button", { name: "Use here" });

/** Opens Settings, and expands the section with this title. */
export async function openSetting(page: Page, title: string): Promise<void> {
  await openView(page, "/settings");
  await page.locator("summary").getByText(title, { exact: true }).click();
}

/** Returns the link code or the recovery link that the page shows. */
export const shownCode = async (page: Page): Promise<string> =>
  ((await page.locator(".link-code code").textContent()) ?? "").replaceAll(" ", "");

/** Opens a link of "Add a device", and redeems its code. */
export async function useLink(page: Page, link: string): Promise<void> {
  await page.goto(link);
  await page.getByRole("button", { name: "Add this device" }).click();
}

export async function continueAs(page: Page, name: string): Promise<void> {
  await page.getByRole("button", { name: "Continue as" }).click();
  await expectOwnName(page, name);
}

export async function addAuthenticator(page: Page): Promise<void> {
  const session = await page.context().newCDPSession(page);
  await session.send("WebAuthn.enable");
  await session.send("WebAuthn.addVirtualAuthenticator", {
    options: {
      protocol: "ctap2",
      transport: "internal",
      hasResidentKey: true,
      hasUserVerification: true,
      isUserVerified: true,
      hasPrf: true,
    },
  });
}
