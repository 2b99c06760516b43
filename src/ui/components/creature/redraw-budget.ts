/**
 * Decides how many small avatars are drawn again in one frame. Late frames lower the number
 * quickly, and frames in time raise it slowly.
 */
export interface RedrawBudget {
  /** Takes the duration of the last frame. */
  recordFrame(frameMs: number): void;
  perFrame(): number;
}

const minPerFrame = 12;
const maxPerFrame = 120;

export const createRedrawBudget = (): RedrawBudget => {
  let avatarsPerFrame = 40;
  let refreshIntervalMs = 1000 / 60;
  return {
    recordFrame(frameMs) {
      if (frameMs <= 0 || frameMs > 250) return;
      refreshIntervalMs = Math.min(refreshIntervalMs * 1.001, Math.max(frameMs, 4), 1000 / 30);
      if (frameMs > refreshIntervalMs * 1.4)
        avatarsPerFrame = Math.max(minPerFrame, avatarsPerFrame * 0.85);
      else avatarsPerFrame = Math.min(maxPerFrame, avatarsPerFrame + 0.25);
    },
    perFrame: () => Math.floor(avatarsPerFrame),
  };
};
