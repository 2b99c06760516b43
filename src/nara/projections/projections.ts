/**
 * What a nara concludes from the social events and pings in its ledger. Lives are not among them (life/lives.ts).
 *
 * Each projection adds an event when the ledger does, and removes it when the ledger forgets it.
 * Both take the same time in a small and in a large ledger. The result is always the same as if all
 * remaining events had been added anew (docs/reference/protocol/events-and-ledger.md §8).
 */

import type { SyncEvent } from "../events/sync-event.ts";
import { gridSize } from "../identity/barrio.ts";
import type { Ledger } from "../ledger/ledger.ts";
import { type Clout, type CloutGiver, createClout } from "./clout.ts";
import { createSortedList } from "./sorted-list.ts";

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

export type RoundTrips = ReturnType<typeof createRoundTrips>;

/** The usual round trip between naras, which is the side of a barrio (docs/reference/protocol/identity.md §6). */
export function createRoundTrips() {
  const rttsMs = createSortedList();
  let gridMs: number | undefined;
  return {
    add(event: SyncEvent): void {
      if (event.kind !== "ping") return;
      rttsMs.add(event.payload.rtt);
      gridMs = undefined;
    },
    /** Removes an event that the ledger has forgotten. */
    remove(event: SyncEvent): void {
      if (event.kind !== "ping") return;
      rttsMs.remove(event.payload.rtt);
      gridMs = undefined;
    },
    /** Side of a cell in the barrio grid, from the median of the round trips, ms. */
    gridMs(): number {
      gridMs ??= gridSize(rttsMs.items());
      return gridMs;
    },
  };
}

export interface TeasingFriend {
  readonly name: string;
  /** Teases in the direction that `Friends` describes. */
  readonly count: number;
}

export interface Friends {
  /** The nara that teases it most; undefined if there is none. */
  readonly from: TeasingFriend | undefined;
  /** The nara that it teases most; undefined if there is none. */
  readonly to: TeasingFriend | undefined;
}

export type Teases = ReturnType<typeof createTeases>;

interface GivenTeases {
  /** Number of teases by target. */
  readonly targets: Map<string, number>;
  total: number;
}

/** Counts who teases whom (docs/reference/protocol/ui-and-api.md, profile: best friends; /social/teases). */
export function createTeases() {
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

  const friendsBy = (
    choose: (ranked: readonly TeasingFriend[]) => TeasingFriend | undefined,
    name: string,
  ): Friends => {
    const teasing = [...teasers].map(([actor, { targets }]): TeasingFriend => {
      return { name: actor, count: targets.get(name) ?? 0 };
    });
    const teased = [...(teasers.get(name)?.targets ?? [])].map(
      ([target, count]): TeasingFriend => ({ name: target, count }),
    );
    return { from: choose(rank(teasing, name)), to: choose(rank(teased, name)) };
  };

  return {
    add: (event: SyncEvent): void => count(event, 1),
    /** Removes an event that the ledger has forgotten. */
    remove: (event: SyncEvent): void => count(event, -1),
    /** Number of received teases by name of the nara. */
    receivedByName: (): ReadonlyMap<string, number> => received,
    /** Number of given teases by name of the nara. */
    givenByName: (): ReadonlyMap<string, number> =>
      new Map([...teasers].map(([name, { total }]) => [name, total])),
    /** As in the reference: one tease is enough, and of equal naras the first by name counts. */
    friendsOf: (name: string): Friends => friendsBy(([first]) => first, name),
    /** Only friends with at least two teases, and more than any other nara. */
    clearFriendsOf: (name: string): Friends => friendsBy(clearLeader, name),
  };
}

/** Deletes entries that become 0. */
function change(counts: Map<string, number>, name: string, by: 1 | -1): void {
  const count = (counts.get(name) ?? 0) + by;
  if (count === 0) counts.delete(name);
  else counts.set(name, count);
}

/** The most teases first; equal ones by name. A nara is not its own friend. */
function rank(friends: readonly TeasingFriend[], self: string): readonly TeasingFriend[] {
  return friends
    .filter(({ name, count }) => name !== self && count > 0)
    .sort((one, other) => other.count - one.count || (one.name < other.name ? -1 : 1));
}

function clearLeader([first, second]: readonly TeasingFriend[]): TeasingFriend | undefined {
  const isTieOrSingleTease = first?.count === (second?.count ?? 1);
  return isTieOrSingleTease ? undefined : first;
}
