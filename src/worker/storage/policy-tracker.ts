/** Tracks the server's policy for content from strangers (host/stranger-filter.ts). */

import type { KeyValueStore } from "../../app/base/app-ports.ts";
import { createListeners } from "../../nara/base/listeners.ts";
import type { Cancel } from "../../nara/base/ports.ts";
import {
  defaultStrangerPolicy,
  parseStrangerPolicy,
  type StrangerPolicy,
} from "../../shared/server-contract.ts";

const storageKey = "stranger policy";

/**
 * Tracks the current policy. It is persisted, so that it also applies when the app starts offline.
 */
export interface PolicyTracker {
  /** Resolves when the stored policy has been loaded. */
  readonly loaded: Promise<void>;
  current(): StrangerPolicy;
  /**
   * Updates the policy from a response header. A missing or invalid header, as on a proxy's error
   * page, is ignored.
   */
  update(header: string | null): void;
  onChange(listener: () => void): Cancel;
}

export function trackStrangerPolicy(values: Pick<KeyValueStore, "get" | "set">): PolicyTracker {
  const changes = createListeners<void>();
  let policy = defaultStrangerPolicy;
  const loaded = values.get(storageKey).then(
    (stored) => {
      policy = parseStrangerPolicy(stored) ?? policy;
    },
    () => {},
  );
  const apply = (next: StrangerPolicy | undefined): void => {
    if (next === undefined || next === policy) return;
    policy = next;
    // Ignore storage errors: the server sends the policy again on the next start.
    values.set(storageKey, next).catch(() => {});
    changes.notify();
  };
  return {
    loaded,
    current: (): StrangerPolicy => policy,
    update: (header: string | null) => void loaded.then(() => apply(parseStrangerPolicy(header))),
    onChange: changes.add,
  };
}
