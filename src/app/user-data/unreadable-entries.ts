/**
 * Tracks the entries of a `DeviceStore` that the user data cannot read. Each stays where it is, until
 * a write needs its key. That write, and each later one to the key, decides its fate:
 *
 * | fate | cause | effect |
 * |---|---|---|
 * | `deleted` | its record is deleted | it is deleted too |
 * | `superseded` | a merge brings the same or a newer version, so nothing is missing | it moves to `superseded KEY N` |
 * | `replaced` | any other write | it moves to `replaced KEY N`, and is still reported |
 */
import * as v from "valibot";
import { createListeners } from "../../nara/base/listeners.ts";
import type { Cancel } from "../../nara/base/ports.ts";
import { type Collection, recordKey, recordSchema } from "./records.ts";

export type Entry = readonly [key: string, value: string | undefined];

export interface UnreadableEntries {
  /**
   * Returns a name for each entry that is not superseded, such as `record preferences/nickname`, in
   * alphabetical order. A move does not change the name.
   */
  names(): string[];
  /** Returns the ids of a collection that have an unreadable entry, even a superseded one. */
  ids(collection: Collection<unknown>): string[];
  onChange(listener: () => void): Cancel;
}

type Fate = "deleted" | "superseded" | "replaced";
/** `key` is the entry's original key. `version` is that of its record, if it is still legible. */
type DecideFate = (entry: {
  key: string;
  version: string | undefined;
  isInPlace: boolean;
}) => Fate | undefined;

/** @param prefix the prefix of all keys */
export function trackUnreadableEntries(prefix: string) {
  const entries = new Map<string, { value: string; name: string; fate: string | undefined }>();
  const changes = createListeners<void>();

  const recordMoves = (moves: readonly Entry[]): void => {
    for (const [key, value] of moves) {
      const rest = key.slice(prefix.length);
      const [, fate, name = rest] = /^(replaced|superseded) (.*) \d+$/s.exec(rest) ?? [];
      if (value === undefined) entries.delete(key);
      else entries.set(key, { value, name, fate });
    }
    if (moves.length > 0) changes.notify();
  };

  return {
    names: () =>
      [...entries.values()].flatMap(({ name, fate }) => (fate === "superseded" ? [] : name)).sort(),
    ids(collection: Collection<unknown>): string[] {
      const start = `record ${recordKey(collection, "")}`;
      return [...entries.values()].flatMap(({ name }) =>
        name.startsWith(start) ? name.slice(start.length) : [],
      );
    },
    onChange: changes.add,
    add: (entry: Entry): void => recordMoves([entry]),
    /** Returns the writes that carry out each entry's fate. */
    planMoves(decide: DecideFate): Entry[] {
      const moves = new Map<string, string | undefined>();
      const findFreeKey = (name: string, count = 1): string => {
        const key = `${prefix}${name} ${count}`;
        return entries.has(key) || moves.has(key) ? findFreeKey(name, count + 1) : key;
      };
      for (const [key, { value, name, fate }] of entries) {
        const isInPlace = fate === undefined;
        const next = decide({ key: prefix + name, version: findVersion(value), isInPlace });
        if (next === undefined || next === fate || (next === "replaced" && !isInPlace)) continue;
        moves.set(key, undefined);
        if (next !== "deleted") moves.set(findFreeKey(`${next} ${name}`), value);
      }
      return [...moves];
    },
    /** Records that `moves` were written. */
    recordMoves,
  };
}

const versioned = v.pick(recordSchema, ["version"]);

/** A damaged store may hold any value, and not only text. */
function findVersion(value: unknown): string | undefined {
  const found =
    typeof value === "string" ? /"version":"(?<version>\w+)"/.exec(value)?.groups : value;
  return v.is(versioned, found) ? found.version : undefined;
}
