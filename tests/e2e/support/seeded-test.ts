import { test as base } from "@playwright/test";
import { forgetSouls, runSeed, seedProcess } from "../../support/seeds/seeded-process.ts";
import { seedPagesOf } from "./seeded-pages.ts";

/** Playwright's `test`, in which the title of a test determines the souls of all its naras. */
export const seededTest = base.extend<{ seed: undefined }, { lastTest: { file?: string } }>({
  // biome-ignore lint/correctness/noEmptyPattern: Playwright requires a destructuring pattern.
  lastTest: [({}, use) => use({}), { scope: "worker" }],
  playwright: [
    async ({ playwright }, use) => {
      seedPagesOf(playwright.chromium);
      seedProcess(`${runSeed} beforeAll`);
      await use(playwright);
    },
    { scope: "worker" },
  ],
  seed: [
    async ({ lastTest }, use, { file, titlePath }) => {
      if (lastTest.file !== file) forgetSouls();
      lastTest.file = file;
      seedProcess(`${runSeed} ${titlePath.join(" ")}`);
      await use(undefined);
      seedProcess(`${runSeed} beforeAll`);
    },
    { auto: true },
  ],
});
