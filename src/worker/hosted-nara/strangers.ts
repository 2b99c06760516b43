/** Tracks the server's policy for strangers, and who counts as one. stranger-filter.ts applies both. */
import { createListeners } from "../../nara/base/listeners.ts";
import type { Cancel } from "../../nara/base/ports.ts";
import type { Nara } from "../../nara/nara.ts";
import { friendships, listFriends } from "../../nara/services/friends/contacts.ts";
import {
  defaultStrangerPolicy,
  parseStrangerPolicy,
  type StrangerPolicy,
} from "../../shared/server-contract.ts";
import type { KeyValues } from "../storage/database.ts";

/** Everybody is a stranger except the user's own nara, its friends and the server's residents. */
export interface Strangers {
  policy(): StrangerPolicy;
  /** @param key a public key in base64 */
  isStrangerKey(key: string): boolean;
  /** For data that has only a name, such as an event. */
  isStrangerName(name: string): boolean;
  /** The answer of any other member may have changed. */
  onChange(listener: () => void): Cancel;
}

const storageKey = "stranger policy";

export type PolicyTracker = ReturnType<typeof trackStrangerPolicy>;

/** The policy is stored, so that it also applies when the cached app opens without a connection. */
export function trackStrangerPolicy(values: Pick<KeyValues, "get" | "set">) {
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
    // If this fails, the server tells the policy again at the next start.
    values.set(storageKey, next).catch(() => {});
    changes.notify();
  };
  return {
    /** Resolves when the stored policy has been read. */
    loaded,
    current: (): StrangerPolicy => policy,
    /** Takes the header of a response. Without a valid one, as in a proxy's error page, the policy stays. */
    update: (header: string | null) => void loaded.then(() => apply(parseStrangerPolicy(header))),
    onChange: changes.add,
  };
}

export function identifyStrangers(
  { runtime }: Pick<Nara, "runtime">,
  policy: Pick<PolicyTracker, "current" | "onChange">,
): Strangers {
  const { me, userData, mesh, keyring } = runtime;
  const isStrangerKey = (key: string): boolean =>
    key !== me.publicKey &&
    userData.get(friendships, key) === undefined &&
    !mesh.guides().some(({ publicKey }) => publicKey === key);
  return {
    policy: policy.current,
    isStrangerKey,
    isStrangerName(name) {
      const key = name === me.name ? me.publicKey : keyring.keyOf(name);
      if (key !== undefined) return isStrangerKey(key);
      // No other key has claimed the name here, so it stands for a friend who is asleep or far away.
      return !listFriends(userData).some(({ card }) => card.name === name);
    },
    onChange(listener) {
      const subscriptions = [
        policy.onChange(listener),
        userData.watch(friendships, listener),
        mesh.onChange(listener),
      ];
      return () => {
        for (const cancel of subscriptions) cancel();
      };
    },
  };
}
