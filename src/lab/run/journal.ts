/** The lab's log, and the rules for which events are worth a line in it. */
import { BoundedMap } from "../../nara/base/bounded-map.ts";
import { isOwnIdea, isSighting } from "../../nara/events/social.ts";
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
  const { id, kind, payload } = event;
  if (isUserInitiated(event)) return id;
  if (kind === "observation") {
    if (payload.online_state === "MISSING") return `missing ${payload.subject}`;
    const isRestart = payload.type === "restart" && payload.restart_num > 0n;
    return isRestart ? `restart ${payload.subject} ${payload.restart_num}` : undefined;
  }
  if (kind === "social") {
    if (payload.type === "tease" || payload.reason === "journey-timeout")
      return `${payload.reason} ${payload.target}`;
    return isSighting(payload) ? undefined : id;
  }
  return kind === "hey-there" || kind === "chau" ? `${kind} ${event.emitter}` : undefined;
}

/** Recognises the result of a user's tease, postcard or checkpoint. */
export function isUserInitiated({ kind, payload }: SyncEvent): boolean {
  if (kind !== "social") return kind === "checkpoint";
  if (payload.type === "tease") return !isOwnIdea(payload);
  return payload.reason === "journey-complete" && payload.actor === payload.target;
}
