/**
 * Reserves and renews the names of the residents' neighbours. This covers the Go naras whose
 * hey_there the server has missed: those that only gossip, and those that have been on an external
 * broker since before the server started or for longer than a reservation lasts.
 */
import * as v from "valibot";
import type { Cancel, Clock } from "../../nara/base/ports.ts";
import { keySchema } from "../../nara/base/schemas.ts";
import type { Nara } from "../../nara/nara.ts";
import { isOnline } from "../../nara/neighbours/neighbour.ts";
import type { NameRegistry } from "../base/name-registry.ts";
import { createDailyQuota } from "../store/capacity.ts";

export interface NeighbourNamesDeps {
  readonly clock: Clock;
  readonly names: Pick<NameRegistry, "claim">;
  /**
   * On the built-in broker, a new nara's client IP pays for its name. The residents then leave out
   * new naras, or a flood could spend their quota after its own.
   */
  readonly broker: "built-in" | "external";
  residents(): readonly Pick<Nara, "neighbours" | "runtime">[];
}

const intervalMs = 30_000;

/** Claims the names periodically. They have no known client IP, so they share one quota. */
export function claimNeighbourNames(deps: NeighbourNamesDeps): Cancel {
  const { clock, names, broker } = deps;
  const quota = createDailyQuota(clock);
  let isStopped = false;

  const listProvenKeys = () =>
    deps.residents().flatMap(({ neighbours, runtime: { keyring, trust } }) =>
      neighbours()
        .filter((neighbour) => isOnline(neighbour) && keyring.isProven(neighbour.name))
        .filter(({ name }) => broker === "external" || trust.tierOf(name) !== "new")
        .map(({ name }) => [name, keyring.keyOf(name)] as const),
    );

  const claimAll = async (): Promise<void> => {
    for (const [name, publicKey] of new Map(listProvenKeys())) {
      if (v.is(keySchema, publicKey)) await names.claim({ name, publicKey }, quota);
      if (isStopped) return;
    }
    cancelTimer = clock.after(intervalMs, claimAll);
  };
  let cancelTimer = clock.after(intervalMs, claimAll);

  return () => {
    isStopped = true;
    cancelTimer();
  };
}
