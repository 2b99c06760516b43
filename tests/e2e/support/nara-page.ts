/**
 * Finds parts of the page. `name` is always the full name of a nara, as in addresses. The page shows
 * `shortName(name)` instead, or a nickname, which `shownNameOn` reads.
 */
import { expect, type Locator, type Page } from "@playwright/test";

export { shortName } from "../../../src/shared/short-name.ts";

/** Opens a page and waits until its nara has a name. */
export async function visit(page: Page, url: string): Promise<string> {
  await page.goto(url);
  return naraNameOn(page);
}

/** Like `visit`, and skips the animation of the nara's birth. */
export async function visitAfterBirth(page: Page, url: string): Promise<string> {
  const name = await visit(page, url);
  // The animation is built after the name is shown.
  await expect(page.locator("html[data-step]:not([data-step=home]):not(:has(.skip))")).toHaveCount(
    0,
  );
  await page.keyboard.press("Escape");
  await expect(page.locator("html[data-step]:not([data-step=home])")).toHaveCount(0);
  return name;
}

/**
 * Opens a view by its address (src/shared/addresses.ts) without loading the page again, as the browser's
 * "Forward" does.
 */
export async function openView(page: Page, address: string): Promise<void> {
  // A closed sheet disappears when the browser has gone back.
  await expect(page.locator("dialog:not([open])")).toHaveCount(0);
  await page.evaluate((to) => {
    history.pushState({ sheets: (history.state?.sheets ?? 0) + 1 }, "", to);
    dispatchEvent(new PopStateEvent("popstate"));
  }, address);
}

/** Clicks on a link of the navigation, and waits until its page is shown. */
export async function navigateTo(page: Page, name: string): Promise<void> {
  const link = page.getByRole("link", { name, exact: true });
  await link.click();
  await expect(link).toHaveAttribute("aria-current", "page");
  await expect(page.getByRole("heading", { level: 1 })).toBeVisible();
}

/** Imports a file with these JSON lines. The memory settings must be open. */
export const importMemories = (page: Page, dump: string): Promise<void> =>
  page.getByLabel("Import events").setInputFiles({
    name: "memories.jsonl",
    mimeType: "application/x-ndjson",
    buffer: Buffer.from(dump),
  });

/** Waits until the nara has fetched missed events. It begins 30 s after its start. */
export async function missedEventsAreFetched(page: Page): Promise<void> {
  await openView(page, "/under-the-hood/connection");
  await expect(page.getByText(/Fetched .* missed events?/)).toBeVisible({ timeout: 120_000 });
  await page.keyboard.press("Escape");
}

/** The full name of the page's own nara. */
export async function naraNameOn(page: Page): Promise<string> {
  const me = page.locator("[data-me]").first();
  await expect(me).toHaveText(/\S/);
  return (await me.getAttribute("data-me")) ?? "";
}

export const expectOwnName = (page: Page, name: string): Promise<void> =>
  expect(page.locator("[data-me]").first()).toHaveAttribute("data-me", name);

/** What the page calls another nara, which must be on the hill or in the list of neighbours. */
export const shownNameOn = async (page: Page, name: string): Promise<string> =>
  (await page.locator(`[data-name="${name}"]`).first().textContent()) ?? "";

/** The question hides the offer to install, and the offer of a nap. */
export const skipNameQuestion = (page: Page): Promise<void> =>
  page.getByRole("button", { name: "Skip", exact: true }).click();

/** All neighbours on the page "Neighbours", or the few that stand on the hill of Home. */
export const neighbours = (page: Page): Locator =>
  page.locator(".neighbour-cards > li, .hill > li");

/** Waits for a neighbour. The order of the list can change, so use {@link neighbourLink} to click on it. */
export const firstNeighbourName = async (page: Page): Promise<string> =>
  (await neighbours(page).locator("[data-name]").first().getAttribute("data-name")) ?? "";

export const neighbourNamed = (page: Page, name: string): Locator =>
  neighbours(page).filter({ has: page.locator(`[data-name="${name}"]`) });

export const neighbourLink = (page: Page, name: string): Locator =>
  neighbourNamed(page, name).getByRole("link");

export const timeline = (page: Page): Locator =>
  page.getByRole("region", { name: "Diary" }).getByRole("listitem");

export async function expectQuestionBeforeClosing(page: Page): Promise<void> {
  const question = page.waitForEvent("dialog");
  await page.close({ runBeforeUnload: true });
  await (await question).dismiss();
}
