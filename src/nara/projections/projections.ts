/**
 * The projections of a ledger's social events and pings: clout, tease counts and round-trip times.
 * Online state and uptime are computed elsewhere (life/lives.ts).
 *
 * Each projection is updated incrementally when the ledger adds or removes an event, at a cost that
 * does not depend on the ledger's size. The result always equals a rebuild from the remaining
 * events (docs/reference/protocol/events-and-ledger.md §8).
 */

import type { SyncEvent } from "../events/sync-event.ts";
import { gridSize } from "../identity/barrio.ts";
import type { Ledger } from "../ledger/ledger.ts";
import { type Clout, type CloutGiver, createClout } from "./clout.ts";
import type { Forgetting } from "./clout-groups.ts";
import type { CloutTrust } from "./clout-limits.ts";
import { SortedList } from "./sorted-list.ts";

type Read<Projection> = Omit<Projection, "add" | "remove">;

/** Read-only access to all projections. */
export interface Projections {
  readonly clout: Read<Clout>;
  readonly teases: Read<Teases>;
  readonly roundTrips: Read<RoundTrips>;
}

/**
 * Builds the projections of a ledger and keeps them up to date. `giver` is the nara from whose
 * point of view clout is computed.
 */
export function createProjections(
  ledger: Pick<Ledger, "events" | "onAdd" | "onRemove">,
  giver: CloutGiver,
  trust: CloutTrust,
  forgetting?: Forgetting,
): Projections {
  const projections = {
    clout: createClout(giver, trust, forgetting),
    teases: createTeases(),
    roundTrips: createRoundTrips(),
  };
  const all = Object.values(projections);
  const add = (event: SyncEvent): void => {
    for (const projection of all) projection.add(event);
  };

  for (const event of ledger.events()) add(event);
  ledger.onAdd(({ event }) => add(event));
  ledger.onRemove(({ event }) => {
    for (const projection of all) projection.remove(event);
  });
  return projections;
}

/** The projection of ping events. */
export interface RoundTrips {
  add(event: SyncEvent): void;
  remove(event: SyncEvent): void;
  /** Returns the cell size of the barrio grid, in milliseconds. */
  gridMs(): number;
}

/**
 * Tracks the median round-trip time between naras, which is the cell size of the barrio grid
 * (docs/reference/protocol/identity.md §6).
 */
export function createRoundTrips(): RoundTrips {
  const rttsMs = new SortedList();
  let gridMs: number | undefined;
  return {
    add(event) {
      if (event.kind !== "ping") return;
      rttsMs.add(event.payload.rtt);
      gridMs = undefined;
    },
    remove(event) {
      if (event.kind !== "ping") return;
      rttsMs.remove(event.payload.rtt);
      gridMs = undefined;
    },
    gridMs() {
      gridMs ??= gridSize(rttsMs.items());
      return gridMs;
    },
  };
}

export interface TeasePartner {
  readonly name: string;
  /** The number of teases from or to this partner. */
  readonly count: number;
}

/** The naras with which one nara exchanges the most teases. */
export interface TeasePartners {
  /** The nara from which it receives the most teases, if any. */
  readonly from: TeasePartner | undefined;
  /** The nara to which it sends the most teases, if any. */
  readonly to: TeasePartner | undefined;
}

/** The projection of teases. */
export interface Teases {
  add(event: SyncEvent): void;
  remove(event: SyncEvent): void;
  /** Returns the number of teases that each nara has received, by name. */
  receivedByName(): ReadonlyMap<string, number>;
  /** Returns the number of teases that each nara has sent, by name. */
  givenByName(): ReadonlyMap<string, number>;
  /**
   * Returns a nara's top partners as the Go implementation does: one tease is enough, and ties
   * are broken by name.
   */
  topPartnersOf(name: string): TeasePartners;
  /** Returns a nara's top partners, but only those with at least two teases and no tie. */
  clearTopPartnersOf(name: string): TeasePartners;
}

interface GivenTeases {
  /** Number of teases by target. */
  readonly targets: Map<string, number>;
  total: number;
}

/**
 * Counts who teases whom (docs/reference/protocol/ui-and-api.md: the profile's "best friends", and
 * /social/teases).
 */
export function createTeases(): Teases {
  const teasers = new Map<string, GivenTeases>();
  const received = new Map<string, number>();

  const count = (event: SyncEvent, by: 1 | -1): void => {
    if (event.kind !== "social" || event.payload.type !== "tease") return;
    const { actor, target } = event.payload;
    const teaser = teasers.get(actor) ?? { targets: new Map<string, number>(), total: 0 };
    teasers.set(actor, teaser);
    teaser.total += by;
    change(teaser.targets, target, by);
    change(received, target, by);
    if (teaser.targets.size === 0) teasers.delete(actor);
  };

  const partnersBy = (
    choose: (ranked: readonly TeasePartner[]) => TeasePartner | undefined,
    name: string,
  ): TeasePartners => {
    const teasing = [...teasers].map(([actor, { targets }]): TeasePartner => {
      return { name: actor, count: targets.get(name) ?? 0 };
    });
    const teased = [...(teasers.get(name)?.targets ?? [])].map(
      ([target, count]): TeasePartner => ({ name: target, count }),
    );
    return { from: choose(rank(teasing, name)), to: choose(rank(teased, name)) };
  };

  return {
    add: (event) => count(event, 1),
    remove: (event) => count(event, -1),
    receivedByName: () => received,
    givenByName: () => new Map([...teasers].map(([name, { total }]) => [name, total])),
    topPartnersOf: (name) => partnersBy(([first]) => first, name),
    clearTopPartnersOf: (name) => partnersBy(clearLeader, name),
  };
}

/** Adjusts a counter, and deletes it when it reaches 0. */
function change(counts: Map<string, number>, name: string, by: 1 | -1): void {
  const count = (counts.get(name) ?? 0) + by;
  if (count === 0) counts.delete(name);
  else counts.set(name, count);
}

/**
 * Sorts partners by descending tease count, then by name. Excludes `self` and naras without teases.
 */
function rank(partners: readonly TeasePartner[], self: string): readonly TeasePartner[] {
  return partners
    .filter(({ name, count }) => name !== self && count > 0)
    .sort((a, b) => b.count - a.count || (a.name < b.name ? -1 : 1));
}

function clearLeader([first, second]: readonly TeasePartner[]): TeasePartner | undefined {
  const isTieOrSingleTease = first?.count === (second?.count ?? 1);
  return isTieOrSingleTease ? undefined : first;
}
