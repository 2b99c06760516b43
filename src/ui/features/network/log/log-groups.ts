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
  /** The item whose place and time the row takes. */
  readonly anchor: EventItem;
  /** Present if the happening is a postcard's journey. */
  readonly journey?: Journey;
}

interface Happening {
  /** The types of its events, the most telling first. */
  readonly types: readonly EventType[];
  /** The type of the event with which a nara announces it. Its next one starts a new happening. */
  readonly announcement?: EventType;
  /** The announcement of the opposite happening, after which an announcement starts a new one. */
  readonly opposite?: EventType;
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

const arrival: Happening = {
  types: ["arrival", "restart", "first-seen", "online", "seen"],
  announcement: "arrival",
  opposite: "goodbye",
  durationMs: witnessedWithinMs,
  subjectOf: whoComesOrGoes,
};
const departure: Happening = {
  types: ["goodbye", "offline", "missing"],
  announcement: "goodbye",
  opposite: "arrival",
  durationMs: witnessedWithinMs,
  subjectOf: whoComesOrGoes,
};
const happenings: readonly Happening[] = [
  arrival,
  departure,
  { types: ["note-kept"], durationMs: witnessedWithinMs, subjectOf: ({ target }) => target },
  { types: ["backfill"], durationMs: witnessedWithinMs, subjectOf: ({ observer }) => observer },
  // Naras that have started together also ask for their checkpoints at about the same time.
  { types: ["checkpoint"], durationMs: 3_600_000, subjectOf: () => undefined },
];

/**
 * Arranges the items in rows.
 *
 * @param items newest first
 * @param cards the postcards that the nara has seen, or undefined to leave journeys ungrouped
 */
export function groupItems(
  items: readonly LogItem[],
  cards: readonly Activity[] | undefined,
  isResident: IsResident,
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
    return item === group.anchor ? [group] : [];
  });
}

/** Returns whether a row is the group of the item with this key. */
export const isGroupOf = (row: LogItem | Group, key: string | undefined): row is Group =>
  key !== undefined && "items" in row && row.items.some((item) => item.key === key);

/**
 * Lets the items of the open group follow it. A group's own key changes when an earlier event joins
 * it, so it is named by the key of any of its items.
 */
export const unfoldGroup = (rows: readonly (LogItem | Group)[], itemKey: string | undefined) =>
  itemKey === undefined
    ? rows
    : rows.flatMap<LogItem | Group>((row) =>
        isGroupOf(row, itemKey) ? [row, ...row.items] : [row],
      );

function groupJourneys(items: readonly EventItem[], cards: readonly Activity[]): readonly Group[] {
  const itemOf = new Map<Activity, EventItem>(items.toReversed().map((item) => [item.event, item]));
  return findJourneys([...cards, ...itemOf.keys()]).flatMap((journey) => {
    const members = journey.events.flatMap((event) => itemOf.get(event) ?? []);
    return toGroup(members, members[0], members.at(-1), journey);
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
  const opposites = items.filter(({ event }) => event.type === happening.opposite);
  const isUndone = (subject: string | undefined, fromMs: number, toMs: number): boolean =>
    opposites.some(
      ({ event, atMs }) => atMs > fromMs && atMs < toMs && subjectOf(event, isResident) === subject,
    );
  const bySubject = new Map<string | undefined, [EventItem, ...EventItem[]][]>();
  for (const item of items.filter(({ event }) => types.includes(event.type)).reverse()) {
    const subject = subjectOf(item.event, isResident);
    const found = bySubject.get(subject) ?? [];
    bySubject.set(subject, found);
    const latest = found.at(-1);
    const continues =
      latest !== undefined &&
      item.atMs - latest[0].atMs <= durationMs &&
      !latest.some((earlier) => repeats(earlier, item)) &&
      !(item.event.type === announcement && isUndone(subject, latest[0].atMs, item.atMs));
    if (continues) latest.push(item);
    else found.push([item]);
  }
  // Hearsay must not speak for a happening that a signed event proves.
  const rankOf = ({ event }: EventItem): number =>
    types.indexOf(event.type) + (event.isHearsay ? types.length : 0);
  return [...bySubject.values()]
    .flat()
    .filter((members) => members.length > 1)
    .flatMap((members) => {
      const [lead] = members.toSorted((a, b) => rankOf(a) - rankOf(b));
      // A late witness must not move an arrival above what the nara did next.
      return toGroup(members, lead, announcement ? lead : members.at(-1));
    });
}

/** @param members oldest first */
function toGroup(
  members: readonly EventItem[],
  lead?: EventItem,
  anchor?: EventItem,
  journey?: Journey,
): Group[] {
  if (lead === undefined || anchor === undefined) return [];
  const [key, items] = [`group.${anchor.key}`, members.toReversed()];
  return [{ key, atMs: anchor.atMs, items, lead, anchor, ...(journey && { journey }) }];
}

/** What a row says about several naras. */
type Together = "arrival" | "online" | "goodbye" | "offline" | "checkpoint";

/** Returns how many naras a group is about, and what is true of all. Undefined if it is about one. */
export function togetherIn({ items, lead }: Group): { type: Together; count: number } | undefined {
  const { type } = lead.event;
  const count = new Set(items.map(({ event }) => event.target ?? event.actor)).size;
  const proven = items.filter(({ event }) => event.type === type && !event.isHearsay);
  const provenCount = new Set(proven.map(({ event }) => event.actor)).size;
  if (type === "checkpoint") return provenCount > 1 ? { type, count: provenCount } : undefined;
  if (count === 1) return undefined;
  if ((type === "arrival" || type === "goodbye") && provenCount === count) return { type, count };
  if (arrival.types.includes(type)) return { type: "online", count };
  return departure.types.includes(type) ? { type: "offline", count } : undefined;
}
