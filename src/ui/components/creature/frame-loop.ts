/**
 * The animation loop of the page. It draws every frame while the person is active, and a few frames
 * a second while nobody touches the page, which saves the battery (docs/explanation/battery.md).
 */
export interface FrameLoop {
  /** Starts the loop, if it does not run. */
  start(): void;
  /** Draws every frame for this long, beginning with the next one. */
  drawAllFramesFor(ms: number): void;
  /** Whether the next frames are drawn at the full rate. */
  isAtFullRate(): boolean;
}

/** The used part of `window`. */
export interface FramePage {
  readonly performance: { now(): number };
  requestAnimationFrame(draw: (nowMs: number) => void): number;
  setTimeout(task: () => void, ms: number): number;
  clearTimeout(timer: number): void;
}

/** About three frames in two seconds. */
const usualRestMs = 620;

/**
 * @param draw draws a frame, and returns false to stop the loop.
 * @param restMs pause between two frames while nobody touches the page.
 */
export const createFrameLoop = (
  page: FramePage,
  draw: (nowMs: number) => boolean,
  restMs = usualRestMs,
): FrameLoop => {
  let isRunning = false;
  let fullRateUntilMs = 0;
  /** Set while the loop waits before it requests the next frame. */
  let restTimer: number | undefined;

  const isAtFullRate = (): boolean => page.performance.now() < fullRateUntilMs;
  const requestFrame = (): void => {
    restTimer = undefined;
    page.requestAnimationFrame((nowMs) => {
      isRunning = draw(nowMs);
      if (!isRunning) return;
      if (isAtFullRate()) requestFrame();
      else restTimer = page.setTimeout(requestFrame, restMs);
    });
  };

  return {
    start() {
      if (isRunning) return;
      isRunning = true;
      requestFrame();
    },
    drawAllFramesFor(ms) {
      fullRateUntilMs = Math.max(fullRateUntilMs, page.performance.now() + ms);
      if (restTimer === undefined) return;
      page.clearTimeout(restTimer);
      requestFrame();
    },
    isAtFullRate,
  };
};
