/**
 * What a nara concludes from the social events and pings in its ledger. Lives are not among them (life/lives.ts).
 *
 * Each projection adds an event when the ledger does, and removes it when the ledger forgets it.
 * Both take the same time in a small and in a large ledger. The result is always the same as if all
 * remaining events had been added anew (docs/reference/protocol/events-and-ledger.md §8).
 */

import type { SyncEvent } from "../events/sync-event.ts";
import type { Ledger } from "../ledger/ledger.ts";
import { type Clout, createClout } from "./clout.ts";
import { createRoundTrips, type RoundTrips } from "./round-trips.ts";
import type { CloutGiver } from "./social-weight.ts";
import { createTeases, type Teases } from "./teases.ts";

type Read<Projection> = Omit<Projection, "add" | "remove">;

/** All projections, for reading. */
export interface Projections {
  readonly clout: Read<Clout>;
  readonly teases: Read<Teases>;
  readonly roundTrips: Read<RoundTrips>;
}

/** @param giver the nara whose view of the others `clout` shows */
export function createProjections(
  ledger: Pick<Ledger, "events" | "onAdd" | "onForget">,
  giver: CloutGiver,
): Projections {
  const projections = {
    clout: createClout(giver),
    teases: createTeases(),
    roundTrips: createRoundTrips(),
  };
  const all = Object.values(projections);
  const add = (event: SyncEvent): void => {
    for (const projection of all) projection.add(event);
  };

  for (const event of ledger.events()) add(event);
  ledger.onAdd(({ event }) => add(event));
  ledger.onForget(({ event }) => {
    for (const projection of all) projection.remove(event);
  });
  return projections;
}
