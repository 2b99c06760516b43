/**
 * Runs reads and writes on a SQLite database, with group commit.
 *
 * - Writes wait for the next commit, which they share, and resolve after it.
 * - A transaction begins and ends within one task, so a read never sees uncommitted data.
 * - SQLite's API is synchronous. After a commit, the next one therefore waits for as long as that
 *   one took, so that even a slow disk takes at most half of the event loop's time. For the same
 *   reason, the write lock is polled while another process holds it.
 */
import { setImmediate as nextTurn, setTimeout as sleep } from "node:timers/promises";
import { createWarn } from "../../relay/base/context.ts";
import type { ServerContext } from "../base/context.ts";
import { limits } from "../base/limits.ts";
import {
  classifyFailure,
  describeFailure,
  rebuildDatabase,
  type SqliteDatabase,
  writeSchemaVersion,
} from "./sqlite-file.ts";
import { bookkeepingBytes, type Store, StoreError } from "./store.ts";

/** All failures are logged, and thrown as `StoreError`. */
export interface SqliteConnection extends Pick<Store, "outage" | "scrub" | "compact" | "close"> {
  read<Output>(query: () => Output): Output;
  /**
   * Runs `change` in a transaction, after all earlier changes. It may throw a `StoreError` before
   * it has changed anything.
   * @param bytes the memory that `change` retains
   */
  write<Output>(change: () => Output, bytes?: number): Promise<Output>;
  /** Tests whether writes work, which ends an outage if they do. */
  probe(): Promise<void>;
}

interface PendingWrite {
  /** Applies the change, and returns the function that reports its result. */
  apply(): () => void;
  reject(error: StoreError): void;
}

/** A successful probe ends `unwritable`. `damaged` is final, because writes could spread the damage. */
type Health =
  | { readonly state: "working"; readonly reason?: undefined }
  | { readonly state: "unwritable" | "damaged"; readonly reason: string };

const maxWritesPerCommit = 256;
const lockPollMs = 5;

export function createConnection(
  { clock, log }: Pick<ServerContext, "clock" | "log">,
  database: SqliteDatabase,
  file: string,
): SqliteConnection {
  database.exec("PRAGMA busy_timeout = 0");
  const checkpoint = database.prepare<{ busy: number }>("PRAGMA wal_checkpoint(TRUNCATE)");
  const logError = createWarn((line) => log({ ...line, level: "error" }), clock.monotonicMs);
  const queue: PendingWrite[] = [];
  let queuedBytes = 0;
  let health: Health = { state: "working" };
  let committing: Promise<void> | undefined;
  let rebuilding: Promise<void> | undefined;
  let closing: Promise<void> | undefined;

  function report(error: unknown): StoreError {
    const reason = describeFailure(file, error);
    if (classifyFailure(error) === "damaged") health = { state: "damaged", reason };
    logError("store", reason);
    return new StoreError(reason);
  }

  function assertOpen(): void {
    if (closing !== undefined) throw new StoreError("the store is closed");
  }

  function assertIntact(): void {
    if (health.state === "damaged") throw new StoreError(health.reason);
  }

  /** Repeats `attempt` while another connection holds a lock that it needs. */
  async function whenUnlocked(attempt: () => void): Promise<void> {
    const deadlineMs = clock.monotonicMs() + limits.hosting.databaseLockMs;
    for (;;) {
      try {
        assertIntact();
        return attempt();
      } catch (error) {
        if (classifyFailure(error) !== "busy" || clock.monotonicMs() >= deadlineMs) throw error;
      }
      await sleep(lockPollMs);
    }
  }

  /** Commits the writes together, and returns how long that took, in milliseconds. */
  function transact(writes: readonly PendingWrite[]): number {
    const startMs = clock.monotonicMs();
    database.exec("BEGIN IMMEDIATE");
    try {
      const acknowledgements = writes.map((write) => write.apply());
      database.exec("COMMIT");
      for (const acknowledge of acknowledgements) acknowledge();
      return clock.monotonicMs() - startMs;
    } finally {
      if (database.isTransaction) database.exec("ROLLBACK");
    }
  }

  async function commit(writes: readonly PendingWrite[]): Promise<void> {
    let durationMs = 0;
    try {
      await whenUnlocked(() => {
        durationMs = transact(writes);
      });
    } catch (error) {
      const failure = report(error);
      if (health.state !== "damaged") health = { state: "unwritable", reason: failure.message };
      for (const write of writes) write.reject(failure);
    }
    await (durationMs < 1 ? nextTurn() : sleep(durationMs));
  }

  async function commitQueue(): Promise<void> {
    while (queue.length > 0) await commit(queue.splice(0, maxWritesPerCommit));
    committing = undefined;
  }

  async function write<Output>(change: () => Output, bytes = 0): Promise<Output> {
    assertOpen();
    if (queuedBytes > limits.hosting.backlogBytes)
      throw report(new StoreError(`too many writes to ${file} are waiting for the disk`));
    queuedBytes += bytes + bookkeepingBytes;
    try {
      return await new Promise<Output>((resolve, reject) => {
        const apply = () => {
          try {
            const output = change();
            return () => resolve(output);
          } catch (error) {
            // One damaged entry must not fail the other writes of the commit.
            if (!(error instanceof StoreError)) throw error;
            return () => reject(report(error));
          }
        };
        queue.push({ apply, reject });
        // A commit serves all writers. It starts in a callback, so that its CPU time is not charged
        // to the first of them (admission/cpu-meter.ts).
        committing ??= new Promise((done) => setImmediate(() => done(commitQueue())));
      });
    } finally {
      queuedBytes -= bytes + bookkeepingBytes;
    }
  }

  /** Empties the write-ahead log, which holds the old versions of all pages that have changed. */
  async function scrub(): Promise<void> {
    assertOpen();
    await whenUnlocked(() => {
      if (checkpoint.all()[0]?.busy) throw Object.assign(new Error("locked"), { code: "EBUSY" });
    }).catch((error) => Promise.reject(report(error)));
  }

  async function close(): Promise<void> {
    await Promise.allSettled([committing, rebuilding]);
    try {
      // After this, the database file is complete without its log.
      if (health.state === "working") checkpoint.all();
    } catch (error) {
      report(error);
    }
    database.close();
  }

  return {
    read(query) {
      assertOpen();
      assertIntact();
      try {
        return query();
      } catch (error) {
        throw report(error);
      }
    },
    write,
    async probe() {
      await write(() => writeSchemaVersion(database));
      if (health.state !== "unwritable") return;
      health = { state: "working" };
      log({ level: "warn", service: "store", text: `${file} can be written again` });
    },
    outage: () => health.reason,
    scrub,
    async compact() {
      assertOpen();
      assertIntact();
      rebuilding ??= rebuildDatabase(file);
      const [rebuild] = await Promise.allSettled([rebuilding]);
      rebuilding = undefined;
      const failure = rebuild.status === "rejected" ? report(rebuild.reason) : undefined;
      // A failed rebuild may have filled the disk with its log, so scrub in either case.
      await scrub();
      if (failure !== undefined) throw failure;
    },
    close() {
      closing ??= close();
      return closing;
    },
  };
}
