/** Tracks the server's policy for content from strangers (app/gate/standing.ts). */

import type { KeyValueStore, PolicySource } from "../app/base/app-ports.ts";
import {
  defaultStrangerPolicy,
  type StrangerPolicy,
  strangerPolicies,
} from "../app/gate/standing.ts";
import { createListeners } from "../nara/base/listeners.ts";

const storageKey = "stranger policy";

/**
 * Tracks the current policy. It is persisted, so that it also applies when the app starts offline.
 */
export interface PolicyTracker extends PolicySource {
  /** Resolves when the stored policy has been loaded. */
  readonly loaded: Promise<void>;
  /**
   * Updates the policy from a response header. A missing or invalid header, as on a proxy's error
   * page, is ignored.
   */
  update(header: string | null): void;
}

const parseStrangerPolicy = (value: unknown): StrangerPolicy | undefined =>
  strangerPolicies.find((policy) => policy === value);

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
