/**
 * Tracks the capabilities that the page's server has announced. They are persisted, so that an app
 * that starts offline does not offer a backup that its server lacks.
 */

import type { KeyValueStore } from "../../app/base/app-ports.ts";
import { createListeners } from "../../nara/base/listeners.ts";
import type { Cancel } from "../../nara/base/ports.ts";
import { type Capabilities, parseCapabilities } from "../../shared/capabilities.ts";

export interface CapabilityTracker {
  /** Returns the latest announcement, or undefined if the server has never been reached. */
  current(): Capabilities | undefined;
  /** Applies a response header. A missing one, as on a proxy's error page, changes nothing. */
  update(header: string | null): void;
  onChange(listener: () => void): Cancel;
}

const storageKey = "capabilities";

/** @param fixed the capabilities of a deployment that cannot announce them */
export function trackCapabilities(
  values: Pick<KeyValueStore, "get" | "set">,
  fixed?: Capabilities,
): CapabilityTracker {
  const changes = createListeners<void>();
  let announced: string | undefined;
  const apply = (header: string): void => {
    announced = header;
    changes.notify();
  };
  // Storage errors are ignored, because the server repeats its announcement on every connection.
  values.get(storageKey).then(
    (stored) => announced === undefined && typeof stored === "string" && apply(stored),
    () => {},
  );
  return {
    current: () => fixed ?? (announced === undefined ? undefined : parseCapabilities(announced)),
    update(header) {
      if (header === null || header === announced) return;
      apply(header);
      values.set(storageKey, header).catch(() => {});
    },
    onChange: changes.add,
  };
}
