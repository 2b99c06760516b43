import { expect, onTestFinished } from "vitest";
import { createListeners } from "../../nara/base/listeners.ts";
import type { LabFrame } from "../contract/player-api.ts";
import { createPlayer } from "../player.ts";

/** Reading this player's real clock takes a millisecond, and its timers skip ahead. */
export function createTestPlayer(acknowledge = async () => {}) {
  const real = { ms: 0 };
  const frames = createListeners<LabFrame>();
  const player = createPlayer({
    clock: {
      monotonicMs: () => real.ms++,
      yieldToEventLoop: () => new Promise(setImmediate),
      after(delayMs, task) {
        real.ms += delayMs;
        const timer = setImmediate(task);
        return () => clearImmediate(timer);
      },
    },
    build: 1,
    onFrame: (frame) => Promise.resolve(frames.notify(frame)).then(acknowledge),
    onError: (error) => expect.unreachable(String(error)),
  });
  onTestFinished(() => player.setVisible(false));
  /** Resolves to the first matching frame after a command. */
  const after = async (
    command: unknown,
    matches = (frame: LabFrame) => frame.playback.state === "paused",
  ) => {
    await command;
    return new Promise<LabFrame>((resolve) =>
      frames.add((frame) => matches(frame) && resolve(frame)),
    );
  };
  return { player, after, real };
}
