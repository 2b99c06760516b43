/**
 * Reserves and renews the names of the residents' neighbours. This covers the Go naras whose
 * hey_there the server has missed: those that only gossip, and those that have been on an external
 * broker since before the server started or for longer than a reservation lasts.
 */
import pLimit from "p-limit";
import * as v from "valibot";
import { msOf } from "../../nara/base/nanoseconds.ts";
import type { Cancel, Clock } from "../../nara/base/ports.ts";
import { keySchema } from "../../nara/base/schemas.ts";
import type { Nara } from "../../nara/nara.ts";
import { isOnline } from "../../nara/neighbours/neighbour.ts";
import type { NameRegistry } from "../../relay/base/name-registry.ts";
import { limits } from "../base/limits.ts";
import { createDailyQuota } from "../store/capacity.ts";
import { ignoreStoreError } from "../store/failures.ts";
import { termsMs } from "../store/name-row.ts";

export interface NeighbourNamesDeps {
  readonly clock: Clock;
  readonly names: NameRegistry;
  /**
   * On the built-in broker, a new nara's client IP pays for its name. The residents then leave out
   * new naras, or a flood could spend their quota after its own.
   */
  readonly broker: "built-in" | "external";
}

type Witness = Pick<Nara, "neighbours" | "runtime">;

const intervalMs = 30_000;

/**
 * Claims a name as soon as a resident has proof of it. A periodic pass renews the names, and repeats
 * claims that have failed. The names have no known client IP, so they share one quota.
 */
export function claimNeighbourNames({ clock, names, broker }: NeighbourNamesDeps) {
  const quota = createDailyQuota(clock);
  const queue = pLimit(1);
  const residents: Witness[] = [];
  const subscriptions: Cancel[] = [];

  function claim(
    { runtime: { keyring, trust } }: Witness,
    name: string,
    mode: "renew" | "if-free",
  ): void {
    const publicKey = keyring.keyOf(name);
    if (!keyring.isProven(name) || !v.is(keySchema, publicKey)) return;
    if (broker === "built-in" && trust.tierOf(name) === "new") return;
    if (queue.pendingCount >= limits.server.cacheEntries) return;
    void queue(async () => {
      if (mode === "renew" || (await names.ownerOf(name)) === undefined)
        await names.claim({ name, publicKey }, quota);
    }).catch(ignoreStoreError);
  }

  function claimAll(resident: Witness): void {
    const sinceS = (msOf(clock.nowNs()) - termsMs.used) / 1000;
    for (const neighbour of resident.neighbours()) {
      if (isOnline(neighbour)) claim(resident, neighbour.name, "renew");
      else if (neighbour.life.lastSeenS > sinceS) claim(resident, neighbour.name, "if-free");
    }
  }

  /** The residents know almost the same naras, so they take turns. */
  function runPass(turn: number): void {
    const resident = residents[turn % residents.length];
    if (resident !== undefined) claimAll(resident);
    cancelPass = clock.after(intervalMs, () => runPass(turn + 1));
  }
  let cancelPass = clock.after(intervalMs, () => runPass(0));

  return {
    /** Starts claiming for a resident, whose stored state has been restored. */
    add(resident: Witness): void {
      residents.push(resident);
      subscriptions.push(
        resident.runtime.keyring.onNameProven(({ name }) => claim(resident, name, "if-free")),
      );
      claimAll(resident);
    },
    stop(): void {
      for (const cancel of [cancelPass, ...subscriptions]) cancel();
      queue.clearQueue();
    },
  };
}
