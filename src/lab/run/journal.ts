/** The lab's log, and the rules for which events are worth a line in it. */

import { BoundedMap } from "../../nara/base/bounded-map.ts";
import { factsOf } from "../../nara/events/event-facts.ts";
import type { SyncEvent } from "../../nara/events/sync-event.ts";
import type { JournalEntry, JournalFact } from "../contract/snapshot.ts";

export interface Journal {
  /** @param dedupKey suppresses the entry if a recent one had the same key */
  add(fact: JournalFact, dedupKey?: string): void;
  /** Newest first. */
  entries(): readonly JournalEntry[];
}

const maxEntries = 100;
const repeatAfterMs = 10 * 60_000;

export function createJournal(nowMs: () => number): Journal {
  const mutedUntilMs = new BoundedMap<string, number>(maxEntries);
  let entries: readonly JournalEntry[] = [];
  let count = 0;
  return {
    entries: () => entries,
    add(fact, dedupKey) {
      const atMs = nowMs();
      // The consequences of an action are news, even if they have happened before.
      if (fact.type === "action") mutedUntilMs.clear();
      if (dedupKey !== undefined) {
        if (atMs < (mutedUntilMs.get(dedupKey) ?? 0)) return;
        mutedUntilMs.set(dedupKey, atMs + repeatAfterMs);
      }
      count += 1;
      entries = [{ ...fact, key: String(count), atMs }, ...entries].slice(0, maxEntries);
    },
  };
}

/** Returns a key that all reports of one occurrence share, or undefined for a routine event. */
export function dedupKeyOf(event: SyncEvent): string | undefined {
  if (isUserInitiated(event)) return event.id;
  const facts = factsOf(event);
  const { type, actor, target } = facts;
  if (type === "tease") return `${facts.reason} ${target}`;
  if (type === "postcard-lost") return `${type} ${target}`;
  if (type === "restart")
    return facts.restarts > 0 ? `${type} ${actor} ${facts.restarts}` : undefined;
  if (type === "arrival" || type === "goodbye" || type === "missing") return `${type} ${actor}`;
  return type === "wave" || type === "stamp" || type === "note-kept" ? event.id : undefined;
}

/** Recognises the result of a user's tease, postcard or checkpoint. */
export function isUserInitiated(event: SyncEvent): boolean {
  const facts = factsOf(event);
  if (facts.type === "tease") return !facts.isOwnIdea;
  return facts.type === "postcard-return"
    ? facts.actor === facts.target
    : facts.type === "checkpoint";
}
