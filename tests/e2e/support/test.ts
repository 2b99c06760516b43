import { test as base } from "@playwright/test";

/**
 * Playwright's `test`, which also closes the contexts that a test has opened with `browser`. The
 * browser is shared, so their naras would otherwise keep running during later tests.
 */
export const test = base.extend<{ closeContexts: undefined }>({
  closeContexts: [
    async ({ browser }, use) => {
      await use(undefined);
      await Promise.all(browser.contexts().map((context) => context.close()));
    },
    { auto: true },
  ],
});
