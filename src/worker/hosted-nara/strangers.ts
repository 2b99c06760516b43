/**
 * Determines which naras are strangers.
 * host/stranger-filter.ts uses this to filter what pages receive.
 */

import type { AppNara } from "../../app/app-nara.ts";
import { friendships, listFriends } from "../../app/services/friends/contacts.ts";
import { userDataService } from "../../app/user-data/user-data.ts";
import type { Cancel } from "../../nara/base/ports.ts";
import type { StrangerPolicy } from "../../shared/server-contract.ts";
import type { PolicyTracker } from "../storage/policy-tracker.ts";

/**
 * Classifies naras. Every nara is a stranger, except the user's own nara, its friends and the
 * server's residents.
 */
export interface Strangers {
  policy(): StrangerPolicy;
  /** @param key a public key in base64 */
  isStrangerKey(key: string): boolean;
  /** Classifies a nara by name, for data without a key, such as events. */
  isStrangerName(name: string): boolean;
  /** Adds a listener that is called when the policy or any classification may have changed. */
  onChange(listener: () => void): Cancel;
}

export function identifyStrangers(
  { runtime }: Pick<AppNara, "runtime">,
  policy: Pick<PolicyTracker, "current" | "onChange">,
): Strangers {
  const { me, mesh, keyring } = runtime;
  const userData = runtime.apiOf(userDataService);
  const isStrangerKey = (key: string): boolean =>
    key !== me.publicKey &&
    userData.get(friendships, key) === undefined &&
    !mesh.bootstrapPeers().some(({ publicKey }) => publicKey === key);
  return {
    policy: policy.current,
    isStrangerKey,
    isStrangerName(name) {
      const key = name === me.name ? me.publicKey : keyring.keyOf(name);
      if (key !== undefined) return isStrangerKey(key);
      // No known key is bound to this name. If a friend has the name, assume that it refers to that
      // friend, who may be offline or in another village.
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
