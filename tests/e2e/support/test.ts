import { ensureChromium } from "./chromium.ts";
import { chromiumArgs } from "./chromium-args.ts";
import { seededTest } from "./seeded-test.ts";

/**
 * Playwright's `test`, which also closes the contexts that a test has opened with `browser`. The
 * browser is shared, so their naras would otherwise keep running during later tests.
 *
 * Start servers with `serverForEachTest`, or with `startServer` if the test needs the command. A
 * test that depends on a personality uses `findSoul`, and one that counts events uses passive
 * residents. Tag a slow test `@waiting` if it idles for about a minute or more.
 */
export const test = seededTest.extend<{ closeContexts: undefined }>({
  closeContexts: [
    async ({ browser }, use) => {
      await use(undefined);
      await Promise.all(browser.contexts().map((context) => context.close()));
    },
    { auto: true },
  ],
});

/** For `test.use`, in a file whose cross-site iframes must be denied storage (chromium.ts). */
export const inFullChromium = {
  launchOptions: { executablePath: ensureChromium(), args: chromiumArgs("denied") },
};
