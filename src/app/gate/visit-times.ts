/**
 * The rule for when a user may know that another nara was there. Users see their own and their
 * friends' visits to the minute, and those of programs too. Of any other person, they see:
 *
 * | what | precision |
 * |---|---|
 * | the first and the last visit, once the person has left | the day (days.ts) |
 * | an event that needed only the person's presence, such as an arrival, a ping or a welcome | the day, unless the user's nara witnessed it |
 * | the timeline of the person's visits | none |
 * | what the person chose to do or say | exact |
 */

import type { EventType } from "../../nara/events/event-facts.ts";
import { toWholeDay } from "./days.ts";
import type { Data } from "./fields.ts";
import { isRegular } from "./regulars.ts";
import type { NaraReference, Standing } from "./standing.ts";

/** What the rule needs to know about the user and the other naras. */
export interface Witness {
  /** Returns whether a nara is a person who is neither the user nor a friend. */
  isStranger(nara: NaraReference): boolean;
  standingOf(name: string): Standing;
  /** Returns whether the user's nara was listening at a time. */
  wasThereAt(atMs: number): boolean;
}

/** Returns the fields of a record that have to change, if there are any. */
export function blurVisits(record: Data, witness: Witness): Data | undefined {
  let changes: Data | undefined;
  for (const [field, rule] of rules) {
    const blurred = record[field] !== undefined && rule(record as never, witness);
    if (blurred && Object.keys(blurred).some((name) => blurred[name] !== record[name]))
      changes = { ...changes, ...blurred };
  }
  return changes;
}

/** Whether a nara emits an event of this type without its user. A tease or a wave says so itself. */
const isAutomatic: Readonly<Record<EventType, boolean>> = {
  arrival: true,
  goodbye: true,
  heartbeat: true,
  online: true,
  offline: true,
  missing: true,
  "first-seen": true,
  backfill: true,
  restart: true,
  checkpoint: true,
  "note-kept": true,
  "postcard-hop": true,
  "postcard-return": true,
  "postcard-lost": true,
  ping: true,
  seen: true,
  tease: false,
  gossip: false,
  wave: false,
  stamp: false,
  service: false,
};

interface Facts {
  readonly type?: EventType;
  readonly actor?: string;
  readonly target?: string;
  readonly observer?: string;
  readonly isOwnIdea?: boolean;
}

function revealsVisit(facts: Facts, atMs: number, witness: Witness): boolean {
  const { type, actor, target, observer = actor, isOwnIdea } = facts;
  if (type === undefined || observer === undefined) return false;
  const source = witness.standingOf(observer);
  // A resident waves and jokes at whoever is there.
  const isChosen = source !== "resident" && !(isOwnIdea ?? isAutomatic[type]);
  if (isChosen || source === "own" || witness.wasThereAt(atMs)) return false;
  // The author of a postcard has chosen to send it, unlike its carriers.
  const author = type.startsWith("postcard") ? target : undefined;
  return [actor, target, observer]
    .filter((name) => name !== author)
    .some((name) => name && witness.isStranger({ name }));
}

/** Rounds some times of a nested record. Returns the same object if they are whole days already. */
function withWholeDays(record: Data, names: readonly string[], unitMs = 1): Data {
  const days = names.flatMap((name) => {
    const time = record[name];
    const day = typeof time === "number" ? toWholeDay(time * unitMs) / unitMs : time;
    return day === time ? [] : [[name, day]];
  });
  return days.length === 0 ? record : { ...record, ...Object.fromEntries(days) };
}

const emptied = (items: readonly unknown[]) => (items.length === 0 ? items : []);

interface Seen {
  readonly name: string;
  readonly publicKey?: string;
  readonly online?: string;
  readonly isRegular?: boolean;
  readonly firstSeenAtMs?: number;
  readonly lastSeenAtMs: number;
}

interface Belief {
  readonly belief: string;
  readonly nara?: string;
  readonly about?: string;
  readonly summary?: Data;
  readonly reasons?: readonly Data[];
}

/** Each rule applies to the records that have its field. */
const rules = Object.entries<(record: never, witness: Witness) => Data | false>({
  // A neighbour, or a website's sleeping guest.
  lastSeenAtMs: (nara: Data & Seen, { isStranger }) =>
    nara.online !== "ONLINE" &&
    isStranger({ name: nara.name, key: nara.publicKey }) && {
      ...withWholeDays(nara, ["firstSeenAtMs", "lastSeenAtMs", "lastRestartAtMs"]),
      // Whole days cannot tell how long a nara has stayed.
      isRegular: isRegular({ firstSeenAtMs: 0, ...nara }),
    },
  // An event. Its JSON has the exact time, and cannot change without breaking its signature.
  atMs: (event: Facts & { atMs: number; facts?: Facts; source?: string }, witness) =>
    revealsVisit(event.facts ?? event, event.atMs, witness) && {
      atMs: toWholeDay(event.atMs),
      ...(event.source && { source: "" }),
    },
  // A checkpoint.
  asOfMs: ({ nara, asOfMs }: { nara: string; asOfMs: number }, witness) =>
    revealsVisit({ type: "checkpoint", actor: nara }, asOfMs, witness) && {
      asOfMs: toWholeDay(asOfMs),
    },
  // An embedded nara.
  lastAction: (nara: { name: string; lastAction: (Data & { atMs: number }) | null }, witness) =>
    nara.lastAction !== null &&
    witness.isStranger(nara) &&
    !witness.wasThereAt(nara.lastAction.atMs) && {
      lastAction: withWholeDays(nara.lastAction, ["atMs"]),
    },
  // The evidence for a timeline.
  activeAtMs: (
    uptime: { nara: string; life: Data; changes: Data[]; activeAtMs: number[] },
    { isStranger },
  ) =>
    isStranger({ name: uptime.nara }) && {
      life: withWholeDays(uptime.life, ["startMs", "lastRestartMs", "lastSeenMs"]),
      changes: emptied(uptime.changes),
      activeAtMs: emptied(uptime.activeAtMs),
      hasTimeline: false,
    },
  // A belief with its reasons, or an event's effect on one. A `value` that is a time is in seconds.
  belief(record: Data & Belief, { isStranger }) {
    const { belief, nara, about = nara, summary, reasons } = record;
    if (!isStranger({ name: about })) return false;
    const isTime = belief === "start-time" || belief === "last-restart";
    const blur = (valued: Data): Data => withWholeDays(valued, isTime ? ["value"] : [], 1000);
    return {
      ...blur(record),
      ...(summary && { summary: withWholeDays(blur(summary), ["untilMs"]) }),
      ...(reasons?.some((reason) => blur(reason) !== reason) && { reasons: reasons.map(blur) }),
    };
  },
});
