/** The Web Lock that a page holds while it is open, so that its host can tell when it is gone. */
import type { Cancel } from "../../nara/base/ports.ts";
import type { Locks } from "../base/locks.ts";

export interface PageLock {
  /** Acquires the lock unless it is held, and then calls `onHeld`. A pending call absorbs later ones. */
  hold(onHeld: () => void): void;
  release(): void;
}

export function createPageLock(locks: Locks, name: string): PageLock {
  let state: { type: "released" } | { type: "requested" | "held"; cancel: Cancel } = {
    type: "released",
  };
  return {
    hold(onHeld) {
      if (state.type === "held") onHeld();
      if (state.type !== "released") return;
      const cancel = locks.acquire(name, (release) => {
        state = { type: "held", cancel: release };
        onHeld();
      });
      state = { type: "requested", cancel };
    },
    release() {
      if (state.type !== "released") state.cancel();
      state = { type: "released" };
    },
  };
}
