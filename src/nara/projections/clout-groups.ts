/**
 * Sorts the events that affect each nara's clout into a few groups, however many keys have signed them.
 *
 * An event's group depends on whether its parties are believed, and their kinds decide whether it
 * counts at all. Both can change without notice. So the groups are cached along with the answers about
 * each party, and a reading checks only those answers, instead of every event.
 */
import { secondsOf } from "../base/nanoseconds.ts";
import { isTrace, type KindOf } from "../events/presence-traces.ts";
import type { SocialPayload } from "../events/social.ts";
import type { SyncEvent, SyncEventOf } from "../events/sync-event.ts";
import { type CloutSource, type CloutTrust, type EventParties, sourceOf } from "./clout-limits.ts";

/** The fields of a social event that determine its weight. */
export type TypeAndReason = Pick<SocialPayload, "type" | "reason">;

/** Events that differ only in their time. `reason` is empty if it has no weight of its own. */
export interface CloutGroup extends TypeAndReason {
  readonly source: CloutSource;
  /** In Unix seconds. */
  readonly timesS: readonly number[];
}

/** What the events with the same weight and factor have in common. Each class is one object. */
export interface WeightClass extends TypeAndReason {
  readonly weight: number;
  readonly factor: number;
}

/** The events are in the order of the group's `timesS`. */
export type WeighedGroup = readonly [WeightClass, CloutGroup, events: readonly SocialEvent[]];

/** Returns the naras' kinds while the village forgets traces, and otherwise undefined (runtime/hazy-past.ts). */
export type Forgetting = () => KindOf | undefined;

export type SocialEvent = SyncEventOf<"social">;

/** Has a copy of the parties, so that grouping need not visit events all over the heap. */
interface Entry extends EventParties {
  readonly event: SocialEvent;
  readonly atS: number;
  readonly weightClass: WeightClass;
}

/** What decides an event's group. */
interface Questions extends Pick<CloutTrust, "isBelievedInFull"> {
  readonly kindOf: KindOf | undefined;
}

interface Tally {
  /** By the event's id. */
  readonly entries: Map<string, Entry>;
  /** Undefined after an entry has been added or removed. */
  grouped: (ReturnType<typeof remember> & { readonly groups: readonly WeighedGroup[] }) | undefined;
}

export function createCloutGroups(trust: CloutTrust, forgetting: Forgetting) {
  const tallies = new Map<string, Tally>();
  const askNow = (): Questions => ({
    isBelievedInFull: trust.isBelievedInFull,
    kindOf: forgetting(),
  });

  const groupsBy = (name: string, now: Questions): readonly WeighedGroup[] => {
    const tally = tallies.get(name);
    if (tally === undefined) return [];
    if (!tally.grouped?.holdsFor(now)) {
      const memory = remember(now);
      tally.grouped = { ...memory, groups: group(name, tally.entries.values(), memory.questions) };
    }
    return tally.grouped.groups;
  };

  return {
    add(name: string, event: SocialEvent, weightClass: WeightClass): void {
      const tally = getOrCreate(tallies, name, createTally);
      const { signer, client } = partiesOf(event.payload);
      tally.entries.set(event.id, {
        event,
        signer,
        client,
        atS: secondsOf(event.tsNs),
        weightClass,
      });
      tally.grouped = undefined;
    },
    remove({ id, payload }: SocialEvent): void {
      for (const name of [payload.actor, payload.target]) {
        const tally = tallies.get(name);
        if (!tally?.entries.delete(id)) continue;
        tally.grouped = undefined;
        if (tally.entries.size === 0) tallies.delete(name);
      }
    },
    of: (name: string) => groupsBy(name, askNow()),
    /** Returns the groups of every nara that has any. */
    all(): readonly (readonly [name: string, groups: readonly WeighedGroup[]])[] {
      const { questions } = remember(askNow());
      return [...tallies.keys()]
        .map((name) => [name, groupsBy(name, questions)] as const)
        .filter(([, groups]) => groups.length > 0);
    },
  };
}

const createTally = (): Tally => ({ entries: new Map(), grouped: undefined });

/** Asks each question only once, and can tell later whether the answers are still the same. */
function remember({ isBelievedInFull, kindOf }: Questions) {
  const beliefs = new Map<string, boolean>();
  const kinds = new Map<string, ReturnType<KindOf>>();
  const questions: Questions = {
    isBelievedInFull: (name) => getOrCreate(beliefs, name, isBelievedInFull),
    kindOf: kindOf && ((name) => getOrCreate(kinds, name, kindOf)),
  };
  const holdsFor = (now: Questions): boolean => {
    if (!kindOf !== !now.kindOf) return false;
    for (const [name, answer] of beliefs) if (now.isBelievedInFull(name) !== answer) return false;
    for (const [name, answer] of kinds) if (now.kindOf?.(name) !== answer) return false;
    return true;
  };
  return { questions, holdsFor };
}

export const partiesOf = ({ type, actor, target }: SocialPayload): EventParties => ({
  signer: actor,
  client: type === "service" ? target : undefined,
});

/** Returns whether an event counts. One that the village is going to forget does not. */
export const isLasting = (event: SyncEvent, kindOf: KindOf | undefined): boolean =>
  kindOf === undefined || !isTrace(event, kindOf);

/** Sorts the groups and their times, so that floating-point sums do not depend on the order of arrival. */
function group(name: string, entries: Iterable<Entry>, questions: Questions): WeighedGroup[] {
  const byClass = new Map<WeightClass, Map<CloutSource, Entry[]>>();
  for (const entry of entries) {
    if (!isLasting(entry.event, questions.kindOf)) continue;
    const bySource = getOrCreate(byClass, entry.weightClass, () => new Map());
    getOrCreate(bySource, sourceOf(name, entry, questions), (): Entry[] => []).push(entry);
  }
  const keyed = [...byClass].flatMap(([weightClass, bySource]) =>
    [...bySource].map(([source, members]) => {
      const { type, reason, factor } = weightClass;
      const timesS = members.sort((a, b) => a.atS - b.atS).map(({ atS }) => atS);
      const events = members.map(({ event }) => event);
      const weighed: WeighedGroup = [weightClass, { type, reason, source, timesS }, events];
      return { key: `${type}:${reason}:${factor}:${source}`, weighed };
    }),
  );
  return keyed.sort((a, b) => (a.key < b.key ? -1 : 1)).map(({ weighed }) => weighed);
}

function getOrCreate<Key, Value>(
  map: Map<Key, Value>,
  key: Key,
  create: (key: Key) => Value,
): Value {
  const known = map.get(key);
  if (known !== undefined) return known;
  const created = create(key);
  map.set(key, created);
  return created;
}
