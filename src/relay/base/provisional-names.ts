/**
 * A relay that joins an external broker needs minutes to hear from all naras that are online there,
 * and their names look free meanwhile. A name that one of our clients is the first to claim in that
 * time is therefore provisional: until the relay has been connected for ten minutes in total, the
 * name yields to an outside nara that speaks under it.
 */

import { LRUCache } from "lru-cache";
import { createListeners } from "../../nara/base/listeners.ts";
import type { Cancel, ErasedNaras } from "../../nara/base/ports.ts";
import { copyText } from "../../nara/codec/json-reader.ts";
import { onUnavailable } from "./failures.ts";
import { cacheCapacity, minuteMs } from "./limits.ts";
import type { ClaimResult, NameOwner, NameQuota, NameRegistry } from "./name-registry.ts";
import type { Warn } from "./warn.ts";

export interface ProvisionalNames extends NameRegistry {
  /** Like `claim`, but for a nara on the external broker. */
  claimForOutsider(nara: NameOwner, payer: NameQuota): Promise<void>;
  /** Calls `listener` with each name that has passed to an outside nara. */
  onTransfer(listener: (name: string) => void): Cancel;
  forget(erased: ErasedNaras): void;
}

/** Twice the longest time between two newspapers (presence-and-life.md §2). */
const learningMs = 10 * minuteMs;

/** @param broker undefined with the built-in broker, where no name is provisional */
export function withProvisionalNames(
  names: NameRegistry,
  broker: { connectedForMs(): number } | undefined,
  warn: Warn,
): ProvisionalNames {
  /** The key that holds each provisional name. */
  const provisional = new LRUCache<string, string>(cacheCapacity);
  const yields = createListeners<string>();
  const isLearning = (): boolean => broker !== undefined && broker.connectedForMs() < learningMs;

  const claimEarly: NameRegistry["claim"] = async (nara, payer) => {
    const wasFree = (await names.ownerOf(nara.name)) === undefined;
    const result = await names.claim(nara, payer);
    if (wasFree && result === "granted")
      provisional.set(copyText(nara.name), copyText(nara.publicKey));
    return result;
  };

  return {
    ...names,
    claim: (nara, payer) =>
      isLearning() && payer !== "server"
        ? claimEarly(nara, payer).catch(onUnavailable((): ClaimResult => "failed"))
        : names.claim(nara, payer),
    async claimForOutsider(nara, payer) {
      if ((await names.claim(nara, payer)) !== "taken" || !isLearning()) return;
      const holder = provisional.get(nara.name);
      if (holder === undefined || !(await names.transfer(holder, nara))) return;
      provisional.delete(nara.name);
      warn("plaza", `the newly claimed name ${nara.name} has passed to a nara on the broker`);
      yields.notify(nara.name);
    },
    onTransfer: yields.add,
    forget(erased) {
      for (const [name, key] of [...provisional.entries()])
        if (erased.has(name, key)) provisional.delete(name);
    },
  };
}
