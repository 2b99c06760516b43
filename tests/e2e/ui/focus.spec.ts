/** Browsers blur an element that moves in the DOM, which src/ui/base/dom-guard.ts undoes. */
import { expect } from "@playwright/test";
import fc from "fast-check";
import { serveModules } from "../support/module-server.ts";
import { test } from "../support/test.ts";

const ids = fc.shuffledSubarray([0, 1, 2, 3, 4, 5]);
const changes = fc.sample(fc.tuple(ids, fc.nat(5), ids), { seed: 1, numRuns: 500 });

test("a row keeps the focus for as long as it is listed, however its list changes", async ({
  page,
}) => {
  const modules = await serveModules();
  try {
    await modules.open(page);
    const focusedIds = await page.evaluate(async (changes) => {
      const path = "/tests/e2e/support/reordered-list.ts";
      const { focusAfterChange } = (await import(
        path
      )) as typeof import("../support/reordered-list.ts");
      return changes.map((change) => focusAfterChange(...change));
    }, changes);
    expect(focusedIds).toEqual(
      changes.map(([before, id, after]) =>
        before.includes(id) && after.includes(id) ? String(id) : "",
      ),
    );
  } finally {
    await modules.stop();
  }
});
