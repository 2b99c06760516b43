/** Tracks the capabilities that the page's server has announced. */
import { createListeners } from "../../nara/base/listeners.ts";
import type { Cancel } from "../../nara/base/ports.ts";
import { type Capabilities, parseCapabilities } from "../../shared/capabilities.ts";

export interface CapabilityTracker {
  /** Returns the latest announcement, or undefined until the server has been reached. */
  current(): Capabilities | undefined;
  /** Applies a response header. A missing one, as on a proxy's error page, changes nothing. */
  update(header: string | null): void;
  onChange(listener: () => void): Cancel;
}

/** @param initial the capabilities of a deployment that cannot announce them */
export function trackCapabilities(initial?: Capabilities): CapabilityTracker {
  const changes = createListeners<void>();
  let announced: string | undefined;
  return {
    current: () => (announced === undefined ? initial : parseCapabilities(announced)),
    update(header) {
      if (header === null || header === announced) return;
      announced = header;
      changes.notify();
    },
    onChange: changes.add,
  };
}
