/**
 * Locators and actions for the app's page. `name` is always a nara's full name, as used in URLs.
 * The page displays `shortName(name)` or a nickname instead, which `shownNameOn` returns.
 */
import { expect as baseExpect, type Locator, type Page } from "@playwright/test";
import { isPage, viewAt } from "../../../src/shared/addresses.ts";
import { publicName } from "../../../src/shared/display-name.ts";

/** The timeout of playwright.config.ts, which benchmarks and scripts do not load. */
const expect = baseExpect.configure({ timeout: 30_000 });

/** Returns the display name of a nara that has neither a nickname nor a character. */
export const shortName = (name: string): string => publicName({ name });

/** Opens a page, waits until its nara runs, and returns its name. */
export async function visit(page: Page, url: string): Promise<string> {
  await page.goto(url);
  return naraNameOn(page);
}

/** Opens a page like `visit`, and skips the birth animation of a new nara. */
export async function visitAfterBirth(page: Page, url: string): Promise<string> {
  const name = await visit(page, url);
  // Wait until the animation can be skipped, because it is set up only after the name is shown.
  await expect(page.locator("html[data-step]:not([data-step=home]):not(:has(.skip))")).toHaveCount(
    0,
  );
  await page.keyboard.press("Escape");
  await expect(page.locator("html[data-step]:not([data-step=home])")).toHaveCount(0);
  return name;
}

/**
 * Waits for a pending history navigation, which would undo the next one. A closed sheet leaves the
 * DOM only once the browser has gone back.
 */
export const historyIsSettled = (page: Page): Promise<void> =>
  expect(page.locator("dialog:not([open])")).toHaveCount(0);

/**
 * Opens a view by its path (src/shared/addresses.ts) without reloading the page, as the browser's
 * Forward button does.
 */
export async function openView(page: Page, address: string): Promise<void> {
  await historyIsSettled(page);
  const isSheet = !isPage(viewAt(address.replace(/[?#].*/, ""))?.name ?? "home");
  await page.evaluate(
    (view) => {
      const sheets = view.isSheet ? (history.state?.sheets ?? 0) + 1 : 0;
      history.pushState({ sheets, page: document.documentElement.dataset.page }, "", view.address);
      dispatchEvent(new PopStateEvent("popstate"));
    },
    { address, isSheet },
  );
}

/** Clicks a navigation link, and waits until its page is shown. */
export async function navigateTo(page: Page, name: string): Promise<void> {
  const link = page.getByRole("link", { name, exact: true });
  await historyIsSettled(page);
  await link.click();
  await expect(link).toHaveAttribute("aria-current", "page");
  await expect(page.getByRole("heading", { level: 1 })).toBeVisible();
}

/** Imports an event dump in JSON Lines format. The memory settings must be open. */
export const importDump = (page: Page, dump: string): Promise<void> =>
  page.getByLabel("Import events").setInputFiles({
    name: "memories.jsonl",
    mimeType: "application/x-ndjson",
    buffer: Buffer.from(dump),
  });

/** Waits until the nara has fetched missed events, which it begins to do 30 s after it starts. */
export async function missedEventsAreFetched(page: Page): Promise<void> {
  await openView(page, "/settings?network");
  await expect(page.getByText(/Fetched .* missed events?/)).toBeVisible({ timeout: 120_000 });
  await page.keyboard.press("Escape");
}

/** Waits until the page's nara runs, and returns its full name. The starting screen has no `data-me`. */
export async function naraNameOn(page: Page): Promise<string> {
  const me = page.locator("[data-me]").first();
  await expect(me).toHaveText(/\S/);
  return (await me.getAttribute("data-me")) ?? "";
}

export const expectOwnName = (page: Page, name: string): Promise<void> =>
  expect(page.locator("[data-me]").first()).toHaveAttribute("data-me", name);

/**
 * Returns the display name of another nara, which must be on the hill of Home or in the list of
 * neighbours.
 */
export const shownNameOn = async (page: Page, name: string): Promise<string> =>
  (await page.locator(`[data-name="${name}"]`).first().textContent()) ?? "";

/** Skips the nickname prompt, which hides all other suggestions while it is shown. */
export const skipFirstStep = (page: Page): Promise<void> =>
  page.getByRole("button", { name: "Skip", exact: true }).click();

/** Skips a newcomer's steps, and pats the nara, which is Home's next suggestion. */
export async function passIntroduction(page: Page): Promise<void> {
  await skipFirstStep(page);
  for (const _ of ["postcard", "friend"])
    await page.locator(".first-step").getByRole("button").click();
  await page.getByRole("button", { name: /^Pat / }).click();
}

/** Locates all neighbours on the "Neighbours" page, or the few that stand on the hill of Home. */
export const neighbours = (page: Page): Locator =>
  page.locator(".neighbour-cards > li, .hill > li");

/**
 * Waits for a neighbour, and returns its name. The list can be reordered, so use {@link
 * neighbourLink} to click it.
 */
export const firstNeighbourName = async (page: Page): Promise<string> =>
  (await neighbours(page).locator("[data-name]").first().getAttribute("data-name")) ?? "";

export const neighbourNamed = (page: Page, name: string): Locator =>
  neighbours(page).filter({ has: page.locator(`[data-name="${name}"]`) });

/**
 * Locates a link on the "Neighbours" page. The hill's links are unsafe to act on, because they are
 * rendered anew whenever their nara moves.
 */
export const neighbourLink = (page: Page, name: string): Locator =>
  neighbourNamed(page, name).and(page.locator(".neighbour-cards > li")).getByRole("link");

export const timeline = (page: Page): Locator =>
  page.getByRole("region", { name: "Diary" }).getByRole("listitem");

/** Locates the open conversation, whether it is a sheet or a pane beside the inbox. */
export const conversation = (page: Page): Locator => page.locator(".conversation");

/** Closes a nara's last page, and waits for the end of its worker, which outlives the page. */
export async function closeLastPage(page: Page): Promise<void> {
  const pageSession = await page.context().newCDPSession(page);
  const { browserContextId } = (await pageSession.send("Target.getTargetInfo")).targetInfo;
  const session = await page.context().browser()!.newBrowserCDPSession();
  const listWorkers = async () =>
    (await session.send("Target.getTargets")).targetInfos.filter(
      (target) => target.type === "shared_worker" && target.browserContextId === browserContextId,
    );
  expect(await listWorkers()).toHaveLength(1);
  await page.close();
  await expect.poll(listWorkers).toEqual([]);
  await session.detach();
}
