/** A scene leaves its frames to the compositor (docs/explanation/interface.md). */
import { expect } from "@playwright/test";
import { freePort } from "../../support/free-ports.ts";
import { createDevelopmentServer } from "../support/development-server.ts";
import { test } from "../support/test.ts";

interface TraceEvent {
  readonly name: string;
  readonly args: { readonly data?: { compositeFailed?: number; unsupportedProperties?: string[] } };
}

/** Together, they use each primitive of the stage, and move one body several times. */
const scenes = ["game", "postcard-carried"];

/** Chromium's reason for skipping the animation of an object that is still hidden. */
const hasNoVisibleChange = 1 << 17;

test.use({ reducedMotion: "no-preference" });

test("Chromium composites every animation of a scene", async ({ browser, page }) => {
  test.slow();
  await using server = createDevelopmentServer();
  const port = await freePort();
  await server.start("--port", String(port), "--residents", "0");
  const url = `http://127.0.0.1:${port}/scenes`;
  await page.addInitScript(() => {
    const { animate } = Element.prototype;
    Element.prototype.animate = function (...args) {
      const animation = animate.apply(this, args);
      const { dataset } = document.documentElement;
      const count = (by: number) => (dataset.moving = String(Number(dataset.moving ?? 0) + by));
      count(1);
      for (const end of ["finish", "cancel"]) animation.addEventListener(end, () => count(-1));
      return animation;
    };
  });

  for (const scene of scenes) {
    await browser.startTracing(page, { categories: ["blink.animations", "devtools.timeline"] });
    await page.goto(`${url}?play=${scene}`);
    await page.waitForFunction(() => Number(document.documentElement.dataset.moving) <= 0);
    await expect(page.locator(".thing")).toHaveCount(0);
    const trace: { traceEvents: TraceEvent[] } = JSON.parse(String(await browser.stopTracing()));
    const animations = trace.traceEvents.filter(({ name }) => name === "Animation");
    expect(animations, scene).not.toEqual([]);
    const failures = animations.filter(
      ({ args }) => (args.data?.compositeFailed ?? 0) & ~hasNoVisibleChange,
    );
    expect(
      failures.map(({ args }) => args.data),
      scene,
    ).toEqual([]);
  }
});
