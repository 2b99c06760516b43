/** Checks that a page shows the village that a benchmark claims to measure it in. */
import type { Page } from "@playwright/test";
import { checkWork } from "../support/checks.ts";
import { waitUntil } from "../support/wait-until.ts";

/** Waits until Home shows the running nara, and this many neighbours on the hill. */
export async function waitForHome(page: Page, neighbourCount: number): Promise<void> {
  const [home, hill] = [
    page.locator("html[data-step=home] [data-me]"),
    page.locator(".hill > [data-nara]:not(.me)"),
  ];
  await waitUntil(
    `Home shows ${neighbourCount} neighbours`,
    async () => (await home.count()) > 0 && (await hill.count()) >= neighbourCount,
  );
}

/** Checks that the open clout sheet ranks this many people, including the user, and returns its summary. */
export async function checkLadder(page: Page, people: number): Promise<string> {
  const status = (await page.locator(".clout [role=status]").first().textContent()) ?? "";
  const isAlone = /the only person|No one has any clout/.test(status);
  const done = isAlone ? 1 : Number(/of (\d+) people/.exec(status)?.[1] ?? 0);
  checkWork({ what: `people on the ladder ("${status}")`, done, claimed: people });
  return status;
}
