/**
 * Sorts the events that affect each nara's clout into a few groups, however many keys have signed them.
 *
 * An event's group depends on whether its parties are believed, and on their roles. Both change without
 * notice. So a nara's groups are kept together with the answers on which they rest, and a reading asks
 * again about each party, instead of about each event.
 */
import { secondsOf } from "../base/nanoseconds.ts";
import { type RoleOf, showsPerson, sightingIn } from "../events/presence-traces.ts";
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
  /** Whether the events are going to be forgotten, and so fade out. */
  readonly isFading?: boolean;
}

/** What the events with the same weight and factor have in common. Each class is one object. */
export interface WeightClass extends TypeAndReason {
  readonly weight: number;
  readonly factor: number;
}

export type WeighedGroup = readonly [WeightClass, CloutGroup];

/** Returns the naras' roles while the village forgets traces, and otherwise undefined (runtime/hazy-past.ts). */
export type Forgetting = () => RoleOf | undefined;

type SocialEvent = SyncEventOf<"social">;

/** Has a copy of the parties, so that grouping need not visit events all over the heap. */
interface Entry extends EventParties {
  readonly event: SocialEvent;
  readonly atS: number;
  readonly weightClass: WeightClass;
}

/** What decides an event's group. */
interface Questions extends Pick<CloutTrust, "isBelievedInFull"> {
  readonly roleOf: RoleOf | undefined;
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
    roleOf: forgetting(),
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
      return [...tallies.keys()].map((name) => [name, groupsBy(name, questions)]);
    },
  };
}

const createTally = (): Tally => ({ entries: new Map(), grouped: undefined });

/** Asks each question only once, and can tell later whether the answers are still the same. */
function remember({ isBelievedInFull, roleOf }: Questions) {
  const beliefs = new Map<string, boolean>();
  const roles = new Map<string, ReturnType<RoleOf>>();
  const questions: Questions = {
    isBelievedInFull: (name) => getOrCreate(beliefs, name, isBelievedInFull),
    roleOf: roleOf && ((name) => getOrCreate(roles, name, roleOf)),
  };
  const holdsFor = (now: Questions): boolean => {
    if (!roleOf !== !now.roleOf) return false;
    for (const [name, answer] of beliefs) if (now.isBelievedInFull(name) !== answer) return false;
    for (const [name, answer] of roles) if (now.roleOf?.(name) !== answer) return false;
    return true;
  };
  return { questions, holdsFor };
}

export const partiesOf = ({ type, actor, target }: SocialPayload): EventParties => ({
  signer: actor,
  client: type === "service" ? target : undefined,
});

export const isFadingEvent = (event: SyncEvent, roleOf: RoleOf | undefined): boolean =>
  roleOf !== undefined && showsPerson(sightingIn(event), roleOf);

/** Sorts the groups and their times, so that floating-point sums do not depend on the order of arrival. */
function group(name: string, entries: Iterable<Entry>, questions: Questions): WeighedGroup[] {
  const byClass = new Map<WeightClass, (CloutGroup & { timesS: number[] })[]>();
  for (const entry of entries) {
    const { event, atS, weightClass } = entry;
    const source = sourceOf(name, entry, questions);
    const isFading = isFadingEvent(event, questions.roleOf);
    const groups = getOrCreate(byClass, weightClass, () => []);
    const found = groups.find((one) => one.source === source && !one.isFading === !isFading);
    const { type, reason } = weightClass;
    if (found) found.timesS.push(atS);
    else groups.push({ type, reason, source, timesS: [atS], ...(isFading && { isFading }) });
  }
  const keyed = [...byClass].flatMap(([weightClass, groups]) =>
    groups.map((one) => {
      one.timesS.sort((a, b) => a - b);
      const key = `${one.type}:${one.reason}:${weightClass.factor}:${one.source}:${one.isFading}`;
      return { key, weighed: [weightClass, one] as const };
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
