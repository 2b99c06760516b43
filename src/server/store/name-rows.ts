/**
 * Stores the rows of name-row.ts in the table `naras`. A row's terms are shorter than the table's TTL,
 * so every read applies them, and `prune` deletes what has expired.
 */

import { msOf } from "../../nara/base/nanoseconds.ts";
import type { Clock } from "../../nara/base/ports.ts";
import { minuteMs } from "../../relay/base/limits.ts";
import { limits } from "../base/limits.ts";
import { ignoreStoreError, onStoreError } from "./failures.ts";
import {
  emptyRow,
  expire,
  isEmpty,
  lasts,
  type NameRow,
  nameRowSchema,
  ownerIn,
  type Sighting,
  see,
  termsMs,
} from "./name-row.ts";
import {
  compareAndSwap,
  createKeyQueues,
  decodeEntry,
  decodeJson,
  encodeJson,
  type Store,
  type WriteResult,
} from "./store.ts";
import { tables } from "./tables.ts";

/** A pure function, which is called again after a conflict. */
export type RowChange = (row: NameRow, nowMs: number) => NameRow;

/** Ends the reservations of a row that are no longer needed. Returns the same row if there are none. */
type RowReview = (name: string, row: NameRow) => NameRow;

export interface NameRows {
  /**
   * Returns a name's row as of now, which is empty if there is none.
   *
   * @throws {StoreError} also if the row is damaged, because the name is not free then
   */
  read(name: string): Promise<NameRow>;
  /**
   * Changes a row by compare-and-swap, and writes only if it differs. Resolves with the row as it is
   * then stored.
   */
  update(
    name: string,
    change: RowChange,
  ): Promise<NameRow | Extract<WriteResult, "full" | "failed">>;
  /**
   * Stores an appearance, if there is capacity. Appearances cost no quota, so they must never take
   * the capacity that names need. Resolves with false if it is worth another attempt.
   */
  storeSighting(name: string, sighting: Sighting): Promise<boolean>;
  /**
   * Deletes what has expired from all rows.
   *
   * @throws {StoreError}
   */
  prune(signal: AbortSignal, review?: RowReview): Promise<void>;
}

export interface NameRowsDeps {
  readonly store: Store;
  readonly clock: Pick<Clock, "nowNs">;
}

const maxConflicts = 8;

export function openNameRows({ store, clock }: NameRowsDeps): NameRows {
  const table = store.table(tables.naras);
  const queues = createKeyQueues();
  /**
   * The rows that are being replaced without a change of owner. Reads get these instead of waiting
   * for the write, so that returning users can connect while the database is locked.
   */
  const beingReplaced = new Map<string, NameRow>();
  const nowMs = (): number => msOf(clock.nowNs());
  const decode = (stored: Uint8Array | undefined): NameRow =>
    decodeEntry(tables.naras, nameRowSchema, stored) ?? emptyRow;

  async function attempt(name: string, change: RowChange) {
    const stored = await table.get(name);
    const [previous, atMs] = [decode(stored), nowMs()];
    const current = expire(previous, atMs);
    const next = expire(change(current, atMs), atMs);
    if (isEmpty(next)) return !stored || (await table.delete(name, stored)) ? next : "exists";
    if (isSame(next, current) && !hasExpiredData(previous, current)) return next;
    if (ownerIn(next) === ownerIn(current)) beingReplaced.set(name, current);
    const result = await compareAndSwap(table, name, stored, encodeJson(next)).finally(() =>
      beingReplaced.delete(name),
    );
    return result === "stored" ? next : result;
  }

  const update: NameRows["update"] = (name, change) =>
    queues
      .enqueue(name, async () => {
        for (let conflicts = 0; conflicts < maxConflicts; conflicts++) {
          const result = await attempt(name, change);
          if (result !== "exists") return result;
        }
        return "failed" as const;
      })
      .catch(onStoreError(() => "failed" as const));

  const read: NameRows["read"] = async (name) =>
    expire(beingReplaced.get(name) ?? decode(await table.get(name)), nowMs());

  return {
    read,
    update,
    async storeSighting(name, sighting) {
      if (encodeJson(sighting).length > limits.names.appearanceBytes) return true;
      const hasCapacity = async () =>
        lasts(await read(name), "registered", "met", "embedded") ||
        (await table.usage()).ratio < limits.names.appearanceShare;
      if (!(await hasCapacity().catch(ignoreStoreError))) return false;
      return (await update(name, (row, atMs) => see(row, sighting, atMs))) !== "failed";
    },
    async prune(signal, review = (_name, row) => row) {
      // The store reports the rows whose checksum is wrong, and `repair` removes them.
      for await (const { key: name, value, writtenMs } of table.scan(() => {})) {
        if (signal.aborted) return;
        const row = decodeJson(nameRowSchema, value);
        if (row === undefined) {
          if (writtenMs + termsMs.registered < nowMs()) await table.delete(name, value);
          continue;
        }
        const current = expire(row, nowMs());
        if (hasExpiredData(row, current) || review(name, current) !== current)
          await update(name, (latest) => review(name, latest));
      }
    },
  };
}

/** Prunes soon, and then periodically, until `signal` aborts. */
export function schedulePruning(
  { rows, clock }: { readonly rows: NameRows; readonly clock: Pick<Clock, "after"> },
  signal: AbortSignal,
  review?: RowReview,
): void {
  const prune = async (): Promise<void> => {
    await rows.prune(signal, review).catch(ignoreStoreError);
    if (!signal.aborted) cancel = clock.after(limits.names.pruneIntervalMs, prune);
  };
  let cancel = clock.after(minuteMs, prune);
  signal.addEventListener("abort", () => cancel());
}

const isSame = (a: NameRow, b: NameRow): boolean => JSON.stringify(a) === JSON.stringify(b);

/** A term that has ended is not worth a write, unless the row or some of its data ends with it. */
const hasExpiredData = (stored: NameRow, current: NameRow): boolean =>
  isEmpty(current) ||
  (["key", "village", "appearance", "nickname"] as const).some(
    (field) => stored[field] !== current[field],
  );
