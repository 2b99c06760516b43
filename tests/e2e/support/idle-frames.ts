import { expect, type Locator } from "@playwright/test";

/**
 * The creatures' beats and blinks need 26 frames a minute, and a habit 9. The rest is for texts that
 * age, and for drifting auras.
 */
export const maxIdleFrames = 55;

/**
 * Counts the frames that a document asks for in a minute without input: the moments at which it
 * changes its DOM, seeks an animation or requests a frame. Call `page.clock.install()` before
 * loading it.
 */
export async function countIdleFrames(root: Locator): Promise<number> {
  const { clock } = root.page();
  await clock.pauseAt((await root.evaluate(() => Date.now())) + 60_000);
  await clock.runFor(10_000);
  // A running animation draws every frame, and follows the real clock.
  const isAnimated = () =>
    root.evaluate(() => document.getAnimations().some(({ playState }) => playState === "running"));
  await expect.poll(isAnimated).toBe(false);
  const record = await root.evaluateHandle(() => {
    const record = { frames: new Set<number>(), animated: new Set<string>() };
    const count = (): void => {
      record.frames.add(Math.floor(performance.now() / 16));
      for (const { playState, effect } of document.getAnimations()) {
        const { target } = effect as KeyframeEffect;
        if (playState === "running") record.animated.add(target?.getAttribute("class") ?? "");
      }
    };
    const changes = { subtree: true, childList: true, attributes: true, characterData: true };
    new MutationObserver(count).observe(document, changes);
    const requestFrame = requestAnimationFrame;
    window.requestAnimationFrame = (draw) => {
      count();
      return requestFrame(draw);
    };
    const seek = Object.getOwnPropertyDescriptor(Animation.prototype, "currentTime")!.set!;
    Object.defineProperty(Animation.prototype, "currentTime", {
      set(timeMs) {
        count();
        seek.call(this, timeMs);
      },
    });
    return record;
  });
  await clock.runFor(60_000);
  expect(await record.evaluate(({ animated }) => [...animated])).toEqual([]);
  const frames = await record.evaluate(({ frames }) => frames.size);
  await clock.resume();
  return frames;
}
