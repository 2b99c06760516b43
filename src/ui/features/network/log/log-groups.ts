/** Arranges the items of the event log in rows, so that one happening is one row. */
import type { Activity } from "../../../../app/activity/activity.ts";
import { findJourneys, type Journey } from "../../../../app/activity/journeys.ts";
import type { EventType } from "../../../../nara/events/event-facts.ts";
import type { LoggedEvent, LogItem } from "./log-items.ts";

type EventItem = LogItem & { readonly event: LoggedEvent };

/** The events of one happening, which share a row. */
export interface Group {
  readonly key: string;
  readonly atMs: number;
  /** Newest first. */
  readonly items: readonly EventItem[];
  /** The item that tells the happening best. */
  readonly lead: EventItem;
  /** Present if the happening is a postcard's journey. */
  readonly journey?: Journey;
}

interface Happening {
  /** The types of its events, the most telling first. */
  readonly types: readonly EventType[];
  /** The type of the event with which a nara announces it. Its next one starts a new happening. */
  readonly announcement?: EventType;
  /** The maximum time between its first and its last event. */
  readonly durationMs: number;
  /** Returns the name of the nara to which it happens, or undefined if it is not about one nara. */
  subjectOf(event: LoggedEvent, isResident: IsResident): string | undefined;
}

type IsResident = (name: string) => boolean;

/** Residents come and go together, with their server. */
const whoComesOrGoes: Happening["subjectOf"] = ({ actor, target = actor }, isResident) =>
  isResident(target) ? undefined : target;

/** Witnesses notice a change within a minute or so of each other. */
const witnessedWithinMs = 120_000;

const happenings: readonly Happening[] = [
  {
    types: ["arrival", "restart", "first-seen", "online", "seen"],
    announcement: "arrival",
    durationMs: witnessedWithinMs,
    subjectOf: whoComesOrGoes,
  },
  {
    types: ["goodbye", "offline", "missing"],
    announcement: "goodbye",
    durationMs: witnessedWithinMs,
    subjectOf: whoComesOrGoes,
  },
  { types: ["note-kept"], durationMs: witnessedWithinMs, subjectOf: ({ target }) => target },
  { types: ["backfill"], durationMs: witnessedWithinMs, subjectOf: ({ observer }) => observer },
  // Naras that have started together also ask for their checkpoints at about the same time.
  { types: ["checkpoint"], durationMs: 3_600_000, subjectOf: () => undefined },
];

/**
 * Arranges the items in rows. A group takes the place of its newest item. If it is open, all its
 * items follow it.
 *
 * @param items newest first
 * @param cards the postcards that the nara has seen, or undefined to leave journeys ungrouped
 */
export function groupItems(
  items: readonly LogItem[],
  cards: readonly Activity[] | undefined,
  isResident: IsResident,
  openKey?: string,
): readonly (LogItem | Group)[] {
  // A rejected event may be a forgery, so it always has a row of its own.
  const accepted = items.filter(
    (item): item is EventItem => item.event !== undefined && item.outcome !== "rejected",
  );
  const groups = [
    ...(cards ? groupJourneys(accepted, cards) : []),
    ...happenings.flatMap((happening) => groupHappenings(accepted, happening, isResident)),
  ];
  const groupOf = new Map<LogItem, Group>(
    groups.flatMap((group) => group.items.map((item) => [item, group] as const)),
  );
  return items.flatMap((item): readonly (LogItem | Group)[] => {
    const group = groupOf.get(item);
    if (group === undefined) return [item];
    if (item !== group.items[0]) return [];
    return group.key === openKey ? [group, ...group.items] : [group];
  });
}

function groupJourneys(items: readonly EventItem[], cards: readonly Activity[]): readonly Group[] {
  const itemOf = new Map<Activity, EventItem>(items.toReversed().map((item) => [item.event, item]));
  return findJourneys([...cards, ...itemOf.keys()]).flatMap((journey) => {
    const members = journey.events.flatMap((event) => itemOf.get(event) ?? []);
    return toGroup(members, members[0], journey);
  });
}

function groupHappenings(
  items: readonly EventItem[],
  happening: Happening,
  isResident: IsResident,
): readonly Group[] {
  const { types, announcement, durationMs, subjectOf } = happening;
  const repeats = (...both: readonly [EventItem, EventItem]): boolean =>
    both.every(({ event }) => event.type === announcement && event.actor === both[0].event.actor);
  const bySubject = new Map<string | undefined, [EventItem, ...EventItem[]][]>();
  for (const item of items.filter(({ event }) => types.includes(event.type)).reverse()) {
    const subject = subjectOf(item.event, isResident);
    const found = bySubject.get(subject) ?? [];
    bySubject.set(subject, found);
    const latest = found.at(-1);
    const continues =
      latest !== undefined &&
      item.atMs - latest[0].atMs <= durationMs &&
      !latest.some((earlier) => repeats(earlier, item));
    if (continues) latest.push(item);
    else found.push([item]);
  }
  // Hearsay must not speak for a happening that a signed event proves.
  const rankOf = ({ event }: EventItem): number =>
    types.indexOf(event.type) + (event.isHearsay ? types.length : 0);
  return [...bySubject.values()]
    .flat()
    .filter((members) => members.length > 1)
    .flatMap((members) => toGroup(members, members.toSorted((a, b) => rankOf(a) - rankOf(b))[0]));
}

/** @param members oldest first */
function toGroup(members: readonly EventItem[], lead?: EventItem, journey?: Journey): Group[] {
  const items = members.toReversed();
  const [newest] = items;
  if (newest === undefined || lead === undefined) return [];
  return [
    { key: `group.${newest.key}`, atMs: newest.atMs, items, lead, ...(journey && { journey }) },
  ];
}
