import { test as base } from "@playwright/test";
import { runSeed, seedProcess } from "../../support/seeds/seeded-process.ts";
import { seedPagesOf } from "./seeded-pages.ts";

/** Playwright's `test`, in which the title of a test determines the souls of all its naras. */
export const seededTest = base.extend<{ seed: undefined }>({
  playwright: [
    async ({ playwright }, use) => {
      seedPagesOf(playwright.chromium);
      seedProcess(`${runSeed} beforeAll`);
      await use(playwright);
    },
    { scope: "worker" },
  ],
  seed: [
    async ({ playwright: _ }, use, { titlePath }) => {
      seedProcess(`${runSeed} ${titlePath.join(" ")}`);
      await use(undefined);
      seedProcess(`${runSeed} beforeAll`);
    },
    { auto: true },
  ],
});
