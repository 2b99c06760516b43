/**
 * The storage of a host. It keeps a copy in memory of all that was read or written. While the browser's
 * database does not work, the nara lives from this copy, and its pages say why.
 *
 * It never polls. It compares the stored soul with the one that it has seen before each write, and when
 * `check` is called. It never overwrites a soul that it has not seen. Values reach the database in the
 * order in which they were written, so a replaced soul is stored before the one that replaces it.
 */
import * as v from "valibot";
import { createListeners } from "../nara/base/listeners.ts";
import { identityOf } from "../nara/identity/given-identity.ts";
import type { KeyValues } from "./key-values.ts";

/**
 * | state | why | what ends it |
 * |---|---|---|
 * | `denied` | the browser forbids storage | a write or a check that succeeds |
 * | `full` | there is no space | the same |
 * | `damaged` | the database fails, or something else is in the place of the soul | the same, or the next start |
 * | `cleared` | the soul was deleted | only `storeAgain`, because the person may have wanted it |
 */
export type StorageState = "working" | "denied" | "full" | "damaged" | "cleared";

/** Only `get` of the soul can reject: a damaged database may hold one, so no new nara is born. */
export interface HostStorage extends KeyValues {
  state(): StorageState;
  onState(listener: () => void): void;
  /** Finds out whether the soul is still stored, or can be stored now. */
  check(): Promise<void>;
  /** Stores all that is in memory, also if it was deleted. */
  storeAgain(): Promise<void>;
}

export const soulKey = "soul";
export const namedSoul = v.object({ soul: v.string(), name: v.string() });

export function createHostStorage(database: KeyValues): HostStorage {
  const memory = new Map<string, unknown>();
  /** The soul that the database had when it was last read or written. */
  let seenSoul: unknown;
  let state: StorageState = "working";
  const changes = createListeners<void>();
  let lastWork: Promise<unknown> = Promise.resolve();

  const inTurn = <Result>(work: () => Promise<Result>): Promise<Result> => {
    const result = lastWork.then(work);
    lastWork = result.catch(() => {});
    return result;
  };

  const enter = (next: StorageState): void => {
    if (next === state) return;
    state = next;
    changes.notify();
  };

  const remember = (key: string, stored: unknown): void => {
    if (stored !== undefined) memory.set(key, stored);
    if (key === soulKey) seenSoul = stored;
  };

  const isDeleted = (storedSoul: unknown): boolean =>
    storedSoul === undefined && v.is(namedSoul, seenSoul) && identityOf(seenSoul).ok;

  const read = async (key: string): Promise<unknown> => {
    if (state !== "working" && memory.has(key)) return memory.get(key);
    try {
      const stored = await database.get(key);
      if (key === soulKey && isDeleted(stored)) enter("cleared");
      else {
        memory.delete(key);
        remember(key, stored);
      }
    } catch (error) {
      if (state !== "cleared") enter(stateAfter(error));
      if (key === soulKey && state === "damaged" && !memory.has(key)) throw error;
    }
    return memory.get(key);
  };

  /** After a failure, it writes the memory to the database. */
  const reconcile = async (): Promise<StorageState> => {
    const stored = await database.get(soulKey);
    if (isDeleted(stored)) return "cleared";
    const isOther = stored !== undefined && JSON.stringify(stored) !== JSON.stringify(seenSoul);
    if (isOther && memory.has(soulKey)) return "damaged";
    if (state === "working") return state;
    for (const [key, value] of [...memory]) {
      await database.set(key, value);
      remember(key, value);
    }
    return "working";
  };

  const check = async (): Promise<void> => {
    if (state !== "cleared") enter(await reconcile().catch(stateAfter));
  };

  const update: KeyValues["update"] = (key, change) =>
    inTurn(async () => {
      await check();
      if (state === "working") {
        try {
          let changed: unknown;
          await database.update(key, (stored) => {
            changed = change(stored);
            return changed;
          });
          return remember(key, changed);
        } catch (error) {
          enter(stateAfter(error));
        }
      }
      const changed = change(await read(key).catch(() => undefined));
      memory.delete(key);
      memory.set(key, changed);
    });

  return {
    get: (key) => inTurn(() => read(key)),
    set: (key, value) => update(key, () => value),
    update,
    state: () => state,
    onState: changes.add,
    check: () => inTurn(check),
    storeAgain: () =>
      inTurn(async () => {
        if (state === "cleared") seenSoul = undefined;
        enter(await reconcile().catch(stateAfter));
      }),
  };
}

/**
 * Chromium denies with an `UnknownError`, which only its message tells from damage. A browser without
 * IndexedDB causes a `ReferenceError` or a `TypeError`.
 */
function stateAfter(error: unknown): StorageState {
  if (/Quota/i.test(String(error))) return "full";
  const denials = /SecurityError|NotAllowedError|ReferenceError|TypeError|denied|not allow/;
  return denials.test(String(error)) ? "denied" : "damaged";
}
