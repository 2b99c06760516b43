/** Times the stages of a page's start. */
import type { Browser, Page } from "@playwright/test";
import { waitUntil } from "../support/wait-until.ts";

/**
 * Runs in the page, and sets a performance mark in the first frame in which a stage's selector has
 * text. Playwright's own polling can be half a second late.
 */
export function markStages(selectors: Readonly<Record<string, string>>): void {
  for (const [stage, selector] of Object.entries(selectors)) {
    const observer = new MutationObserver(() => {
      if (!document.querySelector(selector)?.textContent) return;
      observer.disconnect();
      requestAnimationFrame(() => performance.mark(stage));
    });
    observer.observe(document, { childList: true, subtree: true, characterData: true });
  }
}

/** Waits for a stage, and returns the seconds from the start of the navigation. */
export const timeOfStage = (page: Page, stage: string): Promise<number> =>
  page.evaluate(
    (name) =>
      new Promise<number>((resolve, reject) => {
        setTimeout(() => reject(new Error(`The page has not reached "${name}".`)), 300_000);
        new PerformanceObserver((marks) => {
          for (const mark of marks.getEntriesByName(name)) resolve(mark.startTime / 1000);
        }).observe({ type: "mark", buffered: true });
      }),
    stage,
  );

/** Waits until the nara's worker has closed itself, and then stops the service worker. */
export async function endWorkers(browser: Browser, page: Page): Promise<void> {
  const targets = await browser.newBrowserCDPSession();
  await waitUntil("the nara's worker has ended", async () => {
    const { targetInfos } = await targets.send("Target.getTargets");
    return targetInfos.every(({ type }) => type !== "shared_worker");
  });
  const session = await page.context().newCDPSession(page);
  await session.send("ServiceWorker.enable");
  await session.send("ServiceWorker.stopAllWorkers");
}
