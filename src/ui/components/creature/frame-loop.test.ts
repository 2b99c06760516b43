import { expect, test } from "vitest";
import { createFrameLoop, type FramePage } from "./frame-loop.ts";

const frameMs = 16;

/** A page with virtual time and a display with 62.5 frames a second. */
const createTestPage = () => {
  let nowMs = 0;
  let lastTimer = 0;
  const waiting = new Map<number, { readonly atMs: number; readonly task: () => void }>();
  const waitUntil = (atMs: number, task: () => void): number => {
    lastTimer += 1;
    waiting.set(lastTimer, { atMs, task });
    return lastTimer;
  };
  const page: FramePage = {
    performance: { now: () => nowMs },
    requestAnimationFrame: (draw) =>
      waitUntil((Math.floor(nowMs / frameMs) + 1) * frameMs, () => draw(nowMs)),
    setTimeout: (task, ms) => waitUntil(nowMs + ms, task),
    clearTimeout: (timer) => void waiting.delete(timer),
  };
  const pass = (ms: number): void => {
    for (const endMs = nowMs + ms; nowMs < endMs; ) {
      nowMs += 1;
      for (const [timer, { atMs, task }] of [...waiting]) {
        if (atMs > nowMs) continue;
        waiting.delete(timer);
        task();
      }
    }
  };
  return { page, pass };
};

test("few frames are drawn while nobody touches the page, and all while the person is active", () => {
  const { page, pass } = createTestPage();
  let frames = 0;
  const loop = createFrameLoop(page, () => {
    frames += 1;
    return true;
  });
  loop.start();
  pass(10_000);
  expect(frames).toBeLessThanOrEqual(50);
  expect(frames).toBeGreaterThanOrEqual(15);

  frames = 0;
  loop.drawAllFramesFor(1000);
  pass(frameMs);
  expect(frames).toBe(1);
  pass(1000 - frameMs);
  expect(frames).toBeGreaterThanOrEqual(60);
});

test("the loop stops when nothing moves, and can start again", () => {
  const { page, pass } = createTestPage();
  let frames = 0;
  const loop = createFrameLoop(page, () => {
    frames += 1;
    return false;
  });
  loop.start();
  pass(1000);
  loop.drawAllFramesFor(1000);
  pass(1000);
  expect(frames).toBe(1);
  loop.start();
  pass(1000);
  expect(frames).toBe(2);
});
