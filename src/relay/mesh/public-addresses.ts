/** Applies address-policy.ts as naras come and go, and as time passes. */
import { msOf } from "../../nara/base/nanoseconds.ts";
import type { Cancel, Clock } from "../../nara/base/ports.ts";
import { tunnelGraceMs } from "../../tunnel/handshake.ts";
import { limits } from "../base/limits.ts";
import { type AddressClaim, chooseHolders } from "./address-policy.ts";

/** How a nara has disconnected. After `closed`, it has a grace period to return to its address. */
export type TunnelEnd = "closed" | "silent";

/** The hook through which the relays of a cluster share their few addresses. */
export interface SharedAddresses {
  /** Tells the other relays who holds an address here. It expires unless it is repeated. */
  publishHolders(holders: readonly AddressClaim[]): void;
  holdersElsewhere(): readonly AddressClaim[];
}

interface PublicAddressesDeps {
  readonly clock: Pick<Clock, "after" | "nowNs">;
  readonly otherRelays?: SharedAddresses | undefined;
  /** Returns false while the relay has withdrawn its addresses. */
  isPublic(): boolean;
  /** Called when a nara has gained or lost its address. */
  onChange(name: string): void;
}

/** Two servers may give out the same vacancy. One takes it back before its nara announces a change. */
export const addressReviewMs = 3000;

export function createPublicAddresses(deps: PublicAddressesDeps) {
  const { clock, otherRelays } = deps;
  const connected = new Map<string, AddressClaim>();
  const holders = new Map<string, AddressClaim & { leftAtMs?: number | undefined }>();
  /** When each address in its cooldown was given up. */
  let releasesMs: readonly number[] = [];
  let cancelReview: Cancel | undefined;
  const now = (): number => msOf(clock.nowNs());
  const allHolders = () => [...holders.values(), ...(otherRelays?.holdersElsewhere() ?? [])];

  const release = (name: string): void => {
    holders.delete(name);
    releasesMs = [...releasesMs, now()];
  };

  const review = (): void => {
    const nowMs = now();
    for (const { name, leftAtMs = nowMs } of holders.values())
      if (nowMs - leftAtMs >= tunnelGraceMs) release(name);
    releasesMs = releasesMs.filter((atMs) => nowMs - atMs < limits.addresses.cooldownMs);
    const waiting = [...connected.values()].filter(({ name }) => !holders.has(name));
    const demand = { holders: allHolders(), waiting, cooldownCount: releasesMs.length, nowMs };
    const chosen = deps.isPublic() ? chooseHolders(demand) : [];
    const lost = [...holders.values()].filter((claim) => !chosen.includes(claim));
    const granted = waiting.filter((claim) => chosen.includes(claim));
    for (const { name } of lost) holders.delete(name);
    for (const claim of granted) holders.set(claim.name, { ...claim, sinceMs: nowMs });
    otherRelays?.publishHolders([...holders.values()]);
    cancelReview?.();
    if (connected.size + holders.size > 0) cancelReview = clock.after(addressReviewMs, review);
    for (const { name } of [...lost, ...granted]) deps.onChange(name);
  };

  return {
    review,
    /** Returns the address that this relay has given to a nara. */
    addressOf: (name: string): string | undefined => holders.get(name)?.address,
    /** Returns whether any relay of the cluster has given this address to this nara. */
    holdsAddress: (name: string, address: string): boolean =>
      allHolders().some((holder) => holder.name === name && holder.address === address),
    join(claim: Omit<AddressClaim, "sinceMs">): void {
      connected.set(claim.name, { ...claim, sinceMs: now() });
      const holder = holders.get(claim.name);
      if (holder !== undefined) holder.leftAtMs = undefined;
      review();
    },
    leave(name: string, end: TunnelEnd): void {
      connected.delete(name);
      const holder = holders.get(name);
      if (holder === undefined) return;
      if (end === "closed") holder.leftAtMs = now();
      else release(name);
    },
  };
}
