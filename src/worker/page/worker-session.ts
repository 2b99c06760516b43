/**
 * A page's session with one worker. Browsers have no event for a worker that dies, so the session
 * waits for a Web Lock that the worker holds for its whole lifetime.
 */
import type { Cancel } from "../../nara/base/ports.ts";
import type { Locks } from "../base/locks.ts";
import type { ToLink, WorkerPort } from "../messaging/messages.ts";

export type WorkerEvent =
  | Exclude<ToLink, { type: "started" | "locked" }>
  /** Another worker instance is now behind the same port, and needs a new hello. */
  | { readonly type: "restarted" }
  | { readonly type: "died" }
  /** The worker's script has failed to load or run. */
  | { readonly type: "failed" };

export interface WorkerSession extends Pick<WorkerPort, "outlivesPages" | "post" | "close"> {
  /** Returns whether a `died` event can be relied on. Otherwise, the page must ping the worker. */
  canDetectDeath(): boolean;
  /** Tells the worker that the page is leaving. There are no further events. */
  leave(): void;
}

/** @param locks undefined if Web Locks are unavailable */
export function openWorkerSession(
  port: WorkerPort,
  locks: Locks | undefined,
  onEvent: (event: WorkerEvent) => void,
): WorkerSession {
  let state: "loading" | "started" | "left" = "loading";
  let cancelWatch: Cancel | undefined;

  const stopWatching = (): void => {
    cancelWatch?.();
    cancelWatch = undefined;
  };

  port.onError(() => {
    if (state !== "left") onEvent({ type: "failed" });
  });
  port.onMessage((message) => {
    if (state === "left") return;
    if (message.type === "started") {
      stopWatching();
      if (state === "started") onEvent({ type: "restarted" });
      state = "started";
    } else if (message.type === "locked") {
      cancelWatch = locks?.acquire(message.hostLock, (release) => {
        release();
        onEvent({ type: "died" });
      });
    } else onEvent(message);
  });

  return {
    outlivesPages: port.outlivesPages,
    post: port.post,
    close: port.close,
    canDetectDeath: () => cancelWatch !== undefined,
    leave() {
      state = "left";
      stopWatching();
      port.post({ type: "leaving" });
    },
  };
}
