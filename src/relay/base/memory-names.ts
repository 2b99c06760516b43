/**
 * The name registry of a relay without a store. A name stays reserved until the process exits. Only
 * a full registry evicts names, and only those that have been unused for `limits.names.ttlMs`.
 *
 * Within that time, one quota pays for a small part of the capacity. So one client IP can neither
 * keep newcomers out, nor evict a name that is in use.
 */

import { LRUCache } from "lru-cache";
import type { Clock } from "../../nara/base/ports.ts";
import { TokenBucket } from "../../nara/base/token-bucket.ts";
import { copyText } from "../../nara/codec/json-reader.ts";
import { dayMs, limits, secondMs } from "./limits.ts";
import {
  type ClaimResult,
  type NameOwner,
  type NameQuota,
  type NameRegistry,
  type QuotaOf,
  quotaPerHolder,
} from "./name-registry.ts";

interface NameReservation {
  readonly publicKey: string;
  readonly renewedAtMs: number;
}

export function createMemoryNames(
  clock: Pick<Clock, "monotonicMs">,
  capacity = limits.names.capacity,
): NameRegistry {
  /** Ordered by the time of renewal, because reads use `peek`. */
  const reservations = new LRUCache<string, NameReservation>({
    maxSize: capacity,
    sizeCalculation: () => 1,
  });
  const ageOf = ({ renewedAtMs }: NameReservation): number => clock.monotonicMs() - renewedAtMs;

  const isFull = (): boolean => {
    if (reservations.size < capacity) return false;
    const [oldest] = reservations.rvalues();
    // A name may have been used for a day after its last renewal.
    return oldest !== undefined && ageOf(oldest) < limits.names.ttlMs + dayMs;
  };
  const reserve = ({ name, publicKey }: NameOwner, payer: NameQuota | "server"): ClaimResult => {
    if (payer !== "server" && payer.chargeName() === undefined) return "quota";
    // Copy the strings, because a slice would retain the whole message that it came from.
    reservations.set(copyText(name), {
      publicKey: copyText(publicKey),
      renewedAtMs: clock.monotonicMs(),
    });
    return "granted";
  };

  return {
    async claim(nara, payer) {
      const reservation = reservations.peek(nara.name);
      if (reservation === undefined)
        return payer !== "server" && isFull() ? "full" : reserve(nara, payer);
      if (reservation.publicKey !== nara.publicKey) return "taken";
      if (ageOf(reservation) >= dayMs) reserve(nara, payer);
      return "granted";
    },
    transfer: async (fromKey, nara) =>
      reservations.peek(nara.name)?.publicKey === fromKey && reserve(nara, "server") === "granted",
    ownerOf: async (name) => reservations.peek(name)?.publicKey,
  };
}

/** Creates the quotas that pay for the reservations of `createMemoryNames`. */
export function createNameQuotas(clock: Pick<Clock, "monotonicMs">): QuotaOf {
  const { perDay } = limits.names;
  return quotaPerHolder((holder) => {
    const budget = new TokenBucket(
      { perSecond: perDay / (dayMs / secondMs), burst: perDay },
      clock,
    );
    const refund = (): void => budget.charge(-1);
    return { chargeName: () => (budget.take(1) ? refund : void holder.onQuotaExceeded()) };
  });
}
