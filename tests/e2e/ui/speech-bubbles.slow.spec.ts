/**
 * The placement of speech bubbles during the busy first minute, at different screen and text sizes.
 */
import { expect, type Page } from "@playwright/test";
import { serverForEachTest } from "../support/in-process-server.ts";
import { visitAfterBirth } from "../support/nara-page.ts";
import { test } from "../support/test.ts";
import { doubleTextSize } from "../support/text-size.ts";

const server = serverForEachTest();

/** Records, in each animation frame, which bubbles are visible and which of them overlap. */
const watchBubbles = (page: Page) =>
  page.evaluateHandle(() => {
    const record = { said: new Set<string>(), overlaps: new Set<string>() };
    const check = (): void => {
      const bubbles = [...document.querySelectorAll(".thing[data-kind=words], .pat-feedback span")]
        .filter((bubble) =>
          bubble.checkVisibility({ visibilityProperty: true, opacityProperty: true }),
        )
        .map((bubble) => ({ text: bubble.textContent, box: bubble.getBoundingClientRect() }));
      for (const [index, { text, box: a }] of bubbles.entries()) {
        record.said.add(text);
        for (const { text: other, box: b } of bubbles.slice(index + 1)) {
          if (a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom)
            record.overlaps.add(`${text} / ${other}`);
        }
      }
      requestAnimationFrame(check);
    };
    check();
    return record;
  });

for (const { width, height, reducedMotion, hasLargeText } of [
  { width: 320, height: 568, reducedMotion: "reduce", hasLargeText: false },
  { width: 390, height: 800, reducedMotion: "no-preference", hasLargeText: false },
  { width: 800, height: 600, reducedMotion: "reduce", hasLargeText: true },
] as const) {
  test(`speech bubbles never overlap at ${width} px${hasLargeText ? " with large text" : ""}`, async ({
    page,
  }) => {
    await page.setViewportSize({ width, height });
    await page.emulateMedia({ reducedMotion });
    if (hasLargeText) await doubleTextSize(page);
    await visitAfterBirth(page, server.url);
    const record = await watchBubbles(page);
    const saidCount = () => record.evaluate(({ said }) => said.size);
    await expect.poll(saidCount, { timeout: 60_000 }).toBeGreaterThanOrEqual(4);
    // Pat the nara, because its reaction is another bubble, which appears in the middle of a scene.
    await page.locator(".pat").click();
    await expect.poll(saidCount, { timeout: 60_000 }).toBeGreaterThanOrEqual(7);
    expect(await record.evaluate(({ overlaps }) => [...overlaps])).toEqual([]);
  });
}
