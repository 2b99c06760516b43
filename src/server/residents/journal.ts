/**
 * The write-ahead journal of a village's persisted state (persistence.ts). It holds the events that
 * residents have confirmed since the state was last written, so its cost does not depend on the
 * size of the ledgers.
 *
 * It uses group commit: the events that arrive during one write share the next. Each write adds
 * the entry `PREFIX/journal/NUMBER`. Its lines are events and the summaries of the naras that they
 * name, as in the state's chunks, so the same rule of erasure applies.
 */
import type { Clock } from "../../nara/base/ports.ts";
import { sleep } from "../../nara/base/retry.ts";
import { fromUtf8, utf8 } from "../../nara/codec/utf8.ts";
import { decodeSyncEvent, encodeSyncEvent, type SyncEvent } from "../../nara/events/sync-event.ts";
import type { Acquaintance } from "../../nara/trust/acquaintances.ts";
import { chunkBytes } from "../store/chunked-list.ts";
import type { Table } from "../store/store.ts";
import { decodeSummary, encodeSummary } from "../store/village-state.ts";

export interface JournalContent {
  /** Oldest first. */
  readonly events: readonly SyncEvent[];
  /** The latest summary of each nara. */
  readonly summaries: readonly Acquaintance[];
  /** The number of corrupt lines. */
  readonly damaged: number;
}

export interface Journal {
  /**
   * Reads what earlier runs have left. It must have succeeded before any other call.
   *
   * @throws {StoreError}
   */
  read(): Promise<JournalContent>;
  /**
   * Resolves with whether the event is stored. Idempotent.
   *
   * @param about describes the naras that the event names. Their summaries supply the keys without
   *   which it could not be restored
   */
  append(event: SyncEvent, about: Omit<JournalContent, "damaged">): Promise<boolean>;
  /**
   * Call it before a snapshot of the ledgers is taken. Returns the function that deletes the entries
   * up to now, once the snapshot is stored. That function rejects with a `StoreError`.
   */
  mark(): () => Promise<void>;
}

interface JournalDeps {
  readonly table: Table;
  readonly prefix: string;
  readonly clock: Pick<Clock, "after">;
}

interface Group {
  readonly lines: Set<string>;
  bytes: number;
  readonly isStored: Promise<boolean>;
}

/** The pause after a write. It limits a village to 2,400 entries a minute. */
const pauseMs = 25;
/** Half of the first village's table. The state needs the rest, or the journal could never be emptied. */
const maxEntries = 5000;

export function openJournal({ table, prefix, clock }: JournalDeps): Journal {
  const start = `${prefix}/journal/`;
  /** The entries that may exist. That includes failed writes, which may have been applied. */
  const numbers = new Set<number>();
  let nextNumber = 0;
  /** The author sends an event to every resident, and one line serves them all. */
  let appended = new Map<string, Promise<boolean>>();
  let waiting: Group | undefined;
  let nextTurn: Promise<unknown> = Promise.resolve();

  const write = async (lines: Iterable<string>): Promise<boolean> => {
    if (numbers.size >= maxEntries) return false;
    const number = nextNumber++;
    // In a cluster, the last write of the village's previous server may have taken this number.
    const result = await table.create(`${start}${number}`, utf8([...lines].join("\n")));
    if (result === "exists") return write(lines);
    if (result !== "full") numbers.add(number);
    return result === "stored";
  };

  const openGroup = (): Group => {
    const lines = new Set<string>();
    const isStored = nextTurn.then(() => {
      waiting = undefined;
      return write(lines);
    });
    nextTurn = Promise.allSettled([isStored]).then(() => sleep(clock, pauseMs));
    return { lines, bytes: 0, isStored };
  };

  const addToGroup = async (lines: readonly string[]): Promise<boolean> => {
    waiting ??= openGroup();
    if (waiting.bytes >= chunkBytes) return false;
    for (const line of lines) {
      waiting.lines.add(line);
      waiting.bytes += Buffer.byteLength(line) + 1;
    }
    return waiting.isStored;
  };

  return {
    async read() {
      const stored = (await table.list(start)).map((key) => Number(key.slice(start.length)));
      const events: SyncEvent[] = [];
      const summaries = new Map<string, Acquaintance>();
      let damaged = 0;
      for (const number of stored.sort((a, b) => a - b)) {
        const text = fromUtf8((await table.get(`${start}${number}`)) ?? new Uint8Array());
        for (const line of text.split("\n").filter(Boolean)) {
          const summary = decodeSummary(line);
          const event = summary ? undefined : decodeSyncEvent(line);
          if (summary) summaries.set(summary.name, summary);
          else if (event?.ok) events.push(event.value);
          else damaged += 1;
        }
        numbers.add(number);
        nextNumber = number + 1;
      }
      return { events, summaries: [...summaries.values()], damaged };
    },
    async append(event, { summaries, events }) {
      const writing =
        appended.get(event.id) ??
        addToGroup([
          ...summaries.map(encodeSummary),
          ...[...events, event].map((it) => encodeSyncEvent(it)),
        ]);
      appended.set(event.id, writing);
      if (await writing) return true;
      appended.delete(event.id);
      return false;
    },
    mark() {
      appended = new Map();
      const covered = [...numbers];
      return async () => {
        // Deletions that are started together share a commit.
        const deletions = covered.map(async (number) => {
          await table.delete(`${start}${number}`);
          numbers.delete(number);
        });
        await Promise.all(deletions);
      };
    },
  };
}
