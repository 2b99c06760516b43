/**
 * Records what becomes of each event at every nara, so that it can be followed after the fact.
 *
 * A history is recorded from the event's creation or not at all, so a nara without a fate has really
 * never heard of the event. Each rank has its own capacity, so routine displaces only routine.
 */
import { BoundedMap } from "../../nara/base/bounded-map.ts";
import { isSuspicious } from "../../nara/base/drops.ts";
import type { SyncEvent } from "../../nara/events/sync-event.ts";
import type { EventEntry } from "../../nara/runtime/trace.ts";
import { type CastName, castNamed, labLimits } from "../contract/script.ts";
import type { EventFate } from "../contract/snapshot.ts";

export interface Histories {
  begin(creation: Creation, rank: "requested" | "notable" | "routine"): void;
  record(nara: CastName, entry: EventEntry<SyncEvent>): void;
  recordShutdown(nara: CastName): void;
  /** Returns a history, and retains it until another id is followed. Default: the last requested. */
  follow(id: string | undefined): History | undefined;
}

export interface Creation {
  readonly event: SyncEvent;
  /** The nara that really made the event. Others forward it only in zines and sync responses. */
  readonly creator: CastName;
  readonly isProven: boolean;
}

interface History extends Creation {
  readonly fates: EventFate[];
}

/** A small ledger can fetch and evict an event forever. The first and the latest fates are kept. */
const maxFatesPerNara = 12;

export function createHistories(nowMs: () => number): Histories {
  const ranks = {
    requested: new BoundedMap<string, History>(labLimits.maxActions),
    notable: new BoundedMap<string, History>(500),
    routine: new BoundedMap<string, History>(2000),
    followed: new BoundedMap<string, History>(1),
  };
  let followedId: string | undefined;
  let lastRequested: History | undefined;

  const find = (id: string) =>
    ranks.routine.get(id) ??
    ranks.notable.get(id) ??
    ranks.requested.get(id) ??
    ranks.followed.get(id);

  return {
    begin(creation, rank) {
      const { id } = creation.event;
      const history = { ...creation, fates: find(id)?.fates ?? [] };
      ranks[rank].set(id, history);
      // During a replay, the user follows an event that does not exist yet.
      if (id === followedId) ranks.followed.set(id, history);
      if (rank === "requested") lastRequested = history;
    },
    record(nara, entry) {
      const history = find(entry.event.id);
      if (history) addFate(history, fateOf(entry, { nara, atMs: nowMs() }, history.creator));
    },
    recordShutdown(nara) {
      const fate = { type: "forgotten", cause: "shutdown", nara, atMs: nowMs() } as const;
      for (const rank of Object.values(ranks))
        for (const history of rank.values()) addFate(history, fate);
    },
    follow(id) {
      if (id === undefined) return lastRequested;
      followedId = id;
      const history = find(id);
      if (history) ranks.followed.set(id, history);
      return history;
    },
  };
}

function fateOf(
  entry: EventEntry<SyncEvent>,
  { nara, atMs }: Pick<EventFate, "nara" | "atMs">,
  creator: CastName,
): EventFate {
  if (entry.type === "forgotten") {
    if (entry.reason === "replaced") return { type: "replaced", nara, atMs };
    return { type: "forgotten", cause: "evicted", nara, atMs };
  }
  const { origin } = entry;
  const { path } = origin;
  const sender = path === "plaza" || path === "direct" ? creator : undefined;
  const from = "from" in origin ? castNamed(origin.from) : sender;
  if (entry.type === "stored") return { type: "stored", nara, atMs, path, from };
  const { reason } = entry;
  return { type: isSuspicious(reason) ? "rejected" : "ignored", reason, nara, atMs, path, from };
}

/** Adds a fate if it changes the nara's state. Dropping a further copy of the event does not. */
function addFate({ fates }: History, fate: EventFate): void {
  const last = fates.findLast(({ nara }) => nara === fate.nara);
  const isHeld = last?.type === "stored";
  if ("path" in fate ? isHeld : !isHeld) return;
  if ("reason" in fate && last !== undefined) return;
  fates.push(fate);
  const own = fates.filter(({ nara }) => nara === fate.nara);
  // Drop the second pair of "stored" and "forgotten".
  if (own.length > maxFatesPerNara)
    for (const surplus of own.slice(2, 4)) fates.splice(fates.indexOf(surplus), 1);
}
