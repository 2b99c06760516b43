/** Finds parts of the page by their accessible names. */
import { expect, type Locator, type Page } from "@playwright/test";

/** Opens a page and waits until its nara has a name. */
export async function visit(page: Page, url: string): Promise<string> {
  await page.goto(url);
  return naraNameOn(page);
}

/** Like `visit`, and skips the animation of the nara's birth. */
export async function visitAfterBirth(page: Page, url: string): Promise<string> {
  const name = await visit(page, url);
  // The code of the animation is loaded after the name is shown.
  await expect(page.locator("html[data-step]:not([data-step=home]):not(:has(.skip))")).toHaveCount(
    0,
  );
  await page.keyboard.press("Escape");
  await expect(page.locator("html[data-step]:not([data-step=home])")).toHaveCount(0);
  return name;
}

/**
 * Opens a view by its address (src/addresses.ts) without loading the page again, as the browser's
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

/** The name of the page's own nara. */
export async function naraNameOn(page: Page): Promise<string> {
  const me = page.locator("[data-me]").first();
  await expect(me).toHaveText(/\S/);
  return ((await me.textContent()) ?? "").trim();
}

export const neighbours = (page: Page): Locator =>
  page.getByRole("list", { name: "neighbours" }).getByRole("listitem");

export const timeline = (page: Page): Locator =>
  page.getByRole("region", { name: "Diary" }).getByRole("listitem");

/** The number of different colours in a canvas. An empty canvas has one. */
export function coloursOf(canvas: Locator): Promise<number> {
  return canvas.evaluate((element) => {
    const source = element as HTMLCanvasElement;
    const copy = new OffscreenCanvas(source.width, source.height);
    const context = copy.getContext("2d");
    if (context === null || source.width === 0 || source.height === 0) {
      return 0;
    }
    context.drawImage(source, 0, 0);
    const { data } = context.getImageData(0, 0, copy.width, copy.height);
    return new Set(new Uint32Array(data.buffer)).size;
  });
}
