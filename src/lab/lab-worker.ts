/** The lab's dedicated worker. Its first message configures the player, which it then exposes. */
import { expose, wrap } from "comlink";
import { createSystemClock } from "../adapters/clock.ts";
import { buildId } from "../shared/build-id.ts";
import { createPlayer, type PlayerDeps } from "./player.ts";

export interface LabWorkerSetup {
  /** The page exposes its frame listener on the other end. */
  readonly frames: MessagePort;
}

function start({ data }: MessageEvent<LabWorkerSetup>): void {
  expose(
    createPlayer({
      clock: createSystemClock(),
      build: buildId,
      onFrame: wrap<PlayerDeps["onFrame"]>(data.frames),
      onError: (error) => reportError(error),
    }),
  );
}

addEventListener("message", start, { once: true });
// A worker's errors reach its page, but its unhandled rejections do not.
addEventListener("unhandledrejection", ({ reason }) => reportError(reason));
