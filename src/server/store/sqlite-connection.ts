/**
 * Runs reads and writes on a SQLite database, with group commit.
 *
 * - Writes wait for the next commit, which they share, and resolve when it is on the disk.
 * - A transaction begins and ends within one task, so a read never sees uncommitted data, except
 *   in `atomically`. It can see a commit that is still being flushed.
 * - SQLite's API is synchronous, so the write-ahead log is flushed in Node's thread pool instead,
 *   and the write lock is polled while another process holds it.
 * - Nothing waits for a reader, because a backup tool can hold its transaction indefinitely.
 */
import { setImmediate as nextTurn, setTimeout as sleep } from "node:timers/promises";
import { dayMs } from "../../relay/base/limits.ts";
import { createWarn } from "../../relay/base/warn.ts";
import type { ServerContext } from "../base/context.ts";
import { limits } from "../base/limits.ts";
import {
  classifyFailure,
  describeFailure,
  rebuildDatabase,
  type SqliteDatabase,
  takeOverFlushing,
  writeSchemaVersion,
} from "./sqlite-file.ts";
import { bookkeepingBytes, type ScrubResult, type Store, StoreError } from "./store.ts";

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
  atomically: NonNullable<Store["atomically"]>;
  /** Repeats a scrub that was deferred, if there is one. */
  resumeScrub(): Promise<void>;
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

/** A deferred scrub becomes `overdue` when the operator is first warned of it. */
type Scrubbing =
  | { readonly state: "done" }
  | { readonly state: "deferred" | "overdue"; readonly warnAtMs: number };

const maxWritesPerCommit = 256;
const lockPollMs = 5;

/** @param beforeWrite runs before a write begins its transaction. If it throws, the write fails */
export function createConnection(
  { clock, log }: Pick<ServerContext, "clock" | "log">,
  database: SqliteDatabase,
  file: string,
  beforeWrite: () => void,
): SqliteConnection {
  const wal = takeOverFlushing(database, file);
  database.exec("PRAGMA busy_timeout = 0");
  const checkpoint = database.prepare<{ busy: number }>("PRAGMA wal_checkpoint(TRUNCATE)");
  const logError = createWarn((line) => log({ ...line, level: "error" }), clock.monotonicMs);
  const warn = (text: string): void => log({ level: "warn", service: "store", text });
  const queue: PendingWrite[] = [];
  let queuedBytes = 0;
  let health: Health = { state: "working" };
  let scrubbing: Scrubbing = { state: "done" };
  /** Whether writes join the transaction of `atomically`. */
  let isShared = false;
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
  async function whenUnlocked<Output>(attempt: () => Output): Promise<Output> {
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

  /** Commits the writes together, and returns the functions that report their results. */
  function transact(writes: readonly PendingWrite[]): readonly (() => void)[] {
    if (isShared) return writes.map((write) => write.apply());
    database.exec("BEGIN IMMEDIATE");
    try {
      const acknowledgements = writes.map((write) => write.apply());
      database.exec("COMMIT");
      return acknowledgements;
    } finally {
      if (database.isTransaction) database.exec("ROLLBACK");
    }
  }

  async function commit(writes: readonly PendingWrite[]): Promise<void> {
    try {
      assertIntact();
      // SQLite rolls back by itself after some failures, and would then commit each statement.
      if (isShared && !database.isTransaction)
        throw new StoreError(health.reason ?? "a write has failed");
      beforeWrite();
      const acknowledgements = await whenUnlocked(() => transact(writes));
      await wal.flush();
      for (const acknowledge of acknowledgements) acknowledge();
    } catch (error) {
      const failure = report(error);
      if (health.state !== "damaged") health = { state: "unwritable", reason: failure.message };
      for (const write of writes) write.reject(failure);
    }
    await nextTurn();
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

  async function atomically<Output>(run: () => Promise<Output>): Promise<Output> {
    try {
      await whenUnlocked(() => {
        database.exec("BEGIN IMMEDIATE");
        isShared = true;
      });
      const output = await run().finally(() => committing);
      database.exec("COMMIT");
      isShared = false;
      await wal.flush();
      return output;
    } catch (error) {
      isShared = false;
      if (database.isTransaction) database.exec("ROLLBACK");
      // The uncommitted log may be what has filled the disk.
      truncateWal();
      throw error instanceof StoreError ? error : report(error);
    }
  }

  /** Empties the write-ahead log, which holds the old versions of all pages that have changed. */
  function truncateWal(): "emptied" | "blocked" | "failed" {
    try {
      assertIntact();
      return checkpoint.all()[0]?.busy ? "blocked" : "emptied";
    } catch (error) {
      if (classifyFailure(error) === "busy") return "blocked";
      report(error);
      return "failed";
    }
  }

  async function scrub(): Promise<ScrubResult> {
    // Both of these end by emptying the log.
    if (closing !== undefined || rebuilding !== undefined) return "deferred";
    const result = truncateWal();
    if (result === "emptied") {
      if (scrubbing.state === "overdue") warn(`deleted data has now been removed from ${file}`);
      scrubbing = { state: "done" };
      return "scrubbed";
    }
    const nowMs = clock.monotonicMs();
    if (scrubbing.state === "done")
      scrubbing = { state: "deferred", warnAtMs: nowMs + limits.hosting.databaseLockMs };
    else if (result === "blocked" && nowMs >= scrubbing.warnAtMs) {
      scrubbing = { state: "overdue", warnAtMs: nowMs + dayMs };
      warn(
        `deleted data may remain in ${file} and its log, because another program, such as a backup tool, keeps reading them. Stop that program for a minute`,
      );
    }
    return "deferred";
  }

  async function close(): Promise<void> {
    await Promise.allSettled([committing, rebuilding]);
    // If this succeeds, the database file is complete without its log.
    if (health.state === "working") truncateWal();
    wal.close();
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
    atomically,
    async probe() {
      await write(() => writeSchemaVersion(database));
      if (health.state !== "unwritable") return;
      health = { state: "working" };
      warn(`${file} can be written again`);
    },
    outage: () => health.reason,
    scrub,
    async resumeScrub() {
      if (scrubbing.state !== "done") await scrub();
    },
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
