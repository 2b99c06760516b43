/** An error anywhere in the browser must fail a benchmark (bench/support/browser-errors.ts). */
import { expect, onTestFinished, test, vi } from "vitest";
import { runChecked } from "../bench/support/checks.ts";
import { withChromium } from "../bench/support/chromium.ts";
import { startWebsite } from "./e2e/support/website.ts";

const inSharedWorker = (script: string): string =>
  `window.worker = new SharedWorker(URL.createObjectURL(new Blob([${JSON.stringify(script)}])))`;

test.each([
  ["page", 'console.error("broken")'],
  ["page", 'throw new Error("broken")'],
  ["shared_worker", inSharedWorker('console.error("broken")')],
  ["shared_worker", inSharedWorker('Promise.reject(new Error("broken"))')],
  ["shared_worker", inSharedWorker('console.warn("set aside outgoing mail: broken")')],
])("a benchmark fails if a %s runs %s", async (type, script) => {
  const printed = vi.spyOn(console, "error").mockImplementation(() => {});
  const website = await startWebsite();
  onTestFinished(() => {
    printed.mockRestore();
    website.stop();
  });
  website.html = `<script>${script}</script>`;

  const hasPassed = await runChecked(() =>
    withChromium(async (browser) => {
      await (await browser.newPage()).goto(website.url);
      await expect.poll(() => printed.mock.calls).not.toEqual([]);
    }),
  );

  expect(hasPassed).toBe(false);
  expect(printed.mock.calls).toEqual([[expect.stringMatching(`^An error in a ${type}: .*broken`)]]);
});
