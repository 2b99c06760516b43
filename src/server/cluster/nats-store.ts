/**
 * The NATS adapter of `Store`. Each table is the JetStream key-value bucket `nara-NAME`, whose
 * stream has one message per entry. The adapter uses the stream API directly, because the key-value
 * client cannot limit the number of entries, retry a write idempotently, or delete without leaving
 * a tombstone.
 *
 * - All reads go to the stream's leader, so they are never stale.
 * - While there is no leader or no connection, operations are retried. A timeout is never reported
 *   as a missing entry.
 */
import { randomUUID } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import { JetStreamApiError, type JetStreamManager, jetstreamManager } from "@nats-io/jetstream";
import { InvalidArgumentError } from "@nats-io/transport-node";
import pLimit from "p-limit";
import type { Log } from "../../nara/base/ports.ts";
import { errorMessage } from "../../nara/base/result.ts";
import { createWarn, type Warn } from "../../relay/base/warn.ts";
import { limits } from "../base/limits.ts";
import { readUsableFormat } from "../store/format.ts";
import {
  bookkeepingBytes,
  collectUsage,
  createKeyQueues,
  maxKeyBytes,
  type Store,
  StoreError,
  type Table,
  type TableUsage,
  type WriteResult,
} from "../store/store.ts";
import {
  tables as catalogue,
  defaultMaxUsers,
  maxEntriesOf,
  type TableSpec,
} from "../store/tables.ts";
import {
  AccountLimitError,
  type Bucket,
  hasCode,
  prepareBucket,
  streamOf,
  subjectPrefixOf,
  validateConnection,
} from "./nats-account.ts";
import type { NatsLink } from "./nats-link.ts";

/** JetStream error codes, from `errors.json` of nats-server. */
const codes = {
  noMessage: [10043, 10057],
  otherSequence: [10071, 10164],
  notStored: [10077],
  /** The storage of the account or the node is exhausted. */
  noStorage: [10002, 10023],
  /** There is no leader, or the leader is overloaded. */
  transient: [10008, 10009, 10158, 10167],
};
const attemptTimeoutMs = 2000;
const retryDelayMs = 250;
/**
 * Report an outage only after this time. A leader election takes up to 9 s, and may need a second
 * round.
 */
const outageAfterMs = 20_000;
const maxConcurrentOperations = 32;
/**
 * Counting a table's entries costs a request, so not every write is preceded by a count. Between
 * two counts, a server may fill `share` of the free slots, but at most `max` slots.
 */
const uncountedWrites = { share: 1 / 16, max: 100 };

export function createNatsStore(link: NatsLink, log: Log, maxUsers = defaultMaxUsers) {
  const warn = createWarn(log, () => performance.now());
  const tables = new Map<string, NatsTable>();
  let isClosed = false;
  /**
   * The pending usage query. Concurrent callers share it, so that a flood on `/metrics` does not
   * reach NATS.
   */
  let counting: Promise<ReadonlyMap<string, TableUsage>> | undefined;
  const table = (spec: TableSpec) => {
    const opened =
      tables.get(spec.name) ??
      openTable(spec, maxEntriesOf(spec, maxUsers), link, log, warn, () => isClosed);
    tables.set(spec.name, opened);
    return opened;
  };
  return {
    isDurable: true,
    table,
    /** NATS reclaims the space of deleted entries on its own schedule. */
    scrub: async () => "scrubbed" as const,
    compact: async () => {},
    /**
     * Waits until all buckets exist. Returns an error message if a limit or permission of the
     * account prevents that.
     */
    async prepare() {
      const nats = link.connection();
      const error =
        (nats && (await validateConnection(nats))) ?? (await table(catalogue.meta).prepared);
      if (error !== undefined) return error;
      // The data may be from another release. Do not apply this release's limits to its buckets,
      // because that could delete entries. The caller checks the format again, and reports the
      // error.
      if (!(await readUsableFormat({ table })).ok) return undefined;
      const errors = await Promise.all(
        Object.values(catalogue).map((spec) => table(spec).prepared),
      );
      return errors.find(Boolean);
    },
    async usage() {
      counting ??= collectUsage(
        new Map([...tables].map(([name, { usageNow }]) => [name, { usage: usageNow }])),
      );
      const usage = await counting;
      counting = undefined;
      return usage;
    },
    outage: () => [link, ...tables.values()].map((part) => part.outage()).find(Boolean),
    async close() {
      isClosed = true;
      await Promise.all([...tables.values()].map((table) => table.settled()));
    },
  };
}

type Operation<Output> = (manager: JetStreamManager, bucket: Bucket) => Promise<Output>;

interface NatsTable extends Table, Pick<Store, "outage"> {
  /**
   * Resolves with undefined when the bucket exists, or with an error if an account limit prevents
   * it.
   */
  readonly prepared: Promise<string | undefined>;
  settled(): Promise<unknown>;
  /** Like `usage`, but fails instead of waiting for NATS. */
  usageNow(): Promise<TableUsage>;
}

function openTable(
  spec: TableSpec,
  maxEntries: number,
  link: NatsLink,
  log: Log,
  warn: Warn,
  isClosed: () => boolean,
): NatsTable {
  const stream = streamOf(spec);
  const root = subjectPrefixOf(spec);
  const { enqueue, settled } = createKeyQueues();
  const semaphore = pLimit(maxConcurrentOperations);
  const countMutex = pLimit(1);
  let writesUntilCount = 0;
  let pendingBytes = 0;
  let bucket: Promise<Bucket> | undefined;
  let onAccountLimit: (error: string) => void = () => {};
  let failingSinceMs: number | undefined;
  let outage: string | undefined;

  async function attempt<Output>(operation: Operation<Output>) {
    const nats = link.connection();
    if (nats === undefined) throw new Error("not connected to NATS");
    const manager = await jetstreamManager(nats, { checkAPI: false, timeout: attemptTimeoutMs });
    bucket ??= prepareBucket(manager, spec, nats.info);
    return operation(manager, await bucket);
  }

  function noteFailure(error: unknown): void {
    // Prepare the bucket again on the next attempt: it may not exist yet, or NATS may have lost it.
    bucket = undefined;
    if (error instanceof AccountLimitError) onAccountLimit(error.message);
    failingSinceMs ??= performance.now();
    if (outage !== undefined || performance.now() - failingSinceMs < outageAfterMs) return;
    outage = `the table ${spec.name} is unavailable in NATS: ${errorMessage(error)}`;
    if (link.outage() === undefined) log({ level: "warn", service: "store", text: outage });
  }

  /**
   * Retries `operation` until it succeeds.
   * @throws {StoreError} if it fails after the store was closed
   */
  const withRetries = <Output>(operation: Operation<Output>) =>
    semaphore(async () => {
      do {
        try {
          const result = await attempt(operation);
          if (outage !== undefined)
            log({
              level: "warn",
              service: "store",
              text: `the table ${spec.name} is available again`,
            });
          failingSinceMs = undefined;
          outage = undefined;
          return result;
        } catch (error) {
          noteFailure(error);
          await sleep(retryDelayMs);
        }
      } while (!isClosed());
      throw new StoreError("the store is closed");
    });

  /** @throws {StoreError} if the store is closed or the backlog is full */
  async function admit<Output>(bytes: number, operation: () => Promise<Output>) {
    if (isClosed()) throw new StoreError("the store is closed");
    if (pendingBytes > limits.hosting.backlogBytes) {
      const reason = `too many operations on the table ${spec.name} are waiting for NATS`;
      warn("store", reason);
      throw new StoreError(reason);
    }
    pendingBytes += bytes + bookkeepingBytes;
    return operation().finally(() => {
      pendingBytes -= bytes + bookkeepingBytes;
    });
  }
  /** Resolves with undefined if the key is too long to exist. */
  const onKey = async <Output>(key: string, bytes: number, run: () => Promise<Output>) =>
    Buffer.byteLength(key) > maxKeyBytes ? undefined : admit(bytes, () => enqueue(key, run));

  const subjectOf = (key: string): string => root + tokensOf(key).join(".");
  /** Reads an entry. Resolves with null if it does not exist. */
  const read = (key: string) =>
    withRetries(({ streams }) => streams.getMessage(stream, { last_by_subj: subjectOf(key) }));

  /**
   * Writes an entry.
   * @param lastSubjectSequence makes the write conditional: the sequence number of the entry to
   *   replace, or 0 if the entry must not exist
   */
  async function publish(key: string, value: Uint8Array, lastSubjectSequence?: number) {
    const expect = lastSubjectSequence === undefined ? {} : { lastSubjectSequence };
    const msgID = randomUUID();
    const result = await withSlot(async (hasSlot) => {
      // Check the capacity only once. During a retry, the first attempt may already have filled the
      // last slot.
      const hasBytes = await hasCapacityFor(value);
      if (!hasSlot || !hasBytes) {
        // A full table still allows updating an existing entry. If the storage is exhausted, the
        // entry must not grow.
        const entry = await read(key);
        if (entry && lastSubjectSequence === 0) return "exists";
        if (!entry || (!hasBytes && value.length > entry.data.length)) return "full";
      }
      return withRetries((manager) =>
        manager
          .jetstream()
          .publish(subjectOf(key), value, { msgID, expect, timeout: attemptTimeoutMs })
          .then(() => "stored" as const, toWriteResult),
      );
    });
    if (result === "full")
      warn("store", `the table ${spec.name} rejects writes: the table or the NATS storage is full`);
    return result;
  }

  /**
   * Leases (expiring locks) are exempt from the storage check. A server stops its residents if it
   * cannot renew their lease, and low storage must not cause that.
   */
  const hasCapacityFor = async ({ length }: Uint8Array): Promise<boolean> =>
    spec.name === catalogue.leases.name ||
    withRetries((manager, { hasCapacity }) => hasCapacity(manager, length));

  /**
   * Calls `run` with whether a new entry fits. When few slots are free, writes are serialised, so
   * that they cannot exceed the capacity.
   */
  async function withSlot(run: (hasSlot: boolean) => Promise<WriteResult>) {
    const next = await countMutex(async () => {
      if (writesUntilCount-- > 0) return () => run(true);
      const info = await withRetries(({ streams }) => streams.info(stream));
      const free = maxEntries - info.state.messages;
      writesUntilCount = Math.min(uncountedWrites.max, Math.floor(free * uncountedWrites.share));
      if (free <= 0) return () => run(false);
      const result = await run(true);
      return () => result;
    });
    return next();
  }

  async function replace(key: string, expected: Uint8Array, value: Uint8Array) {
    for (;;) {
      const entry = await read(key);
      if (entry === null || Buffer.compare(entry.data, expected) !== 0) return "exists";
      const result = await publish(key, value, entry.seq);
      // The entry was written since it was read. Its value may still be the expected one, so
      // compare again.
      if (result !== "exists") return result;
    }
  }

  async function remove(key: string, expected?: Uint8Array): Promise<boolean> {
    const entry = await read(key);
    if (entry === null || (expected && Buffer.compare(entry.data, expected) !== 0)) return false;
    let attempts = 0;
    const isDeleted = await withRetries(({ streams }) => {
      attempts += 1;
      return streams.deleteMessage(stream, entry.seq, false).catch(async (error) => {
        if (!hasCode(error, codes.noMessage)) throw error;
        // NATS uses the same code if it has failed to delete the message.
        if ((await streams.getMessage(stream, { seq: entry.seq })) !== null) throw error;
        return false;
      });
    });
    // If the message was already gone, another server may have replaced it. Or an earlier attempt
    // has deleted it, and the response was lost.
    return isDeleted || (await remove(key, expected)) || attempts > 1;
  }

  async function list(prefix: string) {
    await settled(prefix);
    const filter = root + [...tokensOf(prefix).slice(0, -1), ">"].join(".");
    return withRetries(async ({ streams }) => {
      const { cluster, state } = await streams.info(stream, { subjects_filter: filter });
      // Without a leader, any node responds from its own replica, which may be stale.
      if (cluster !== undefined && !cluster.leader) throw new Error("the stream has no leader");
      const keys = Object.keys(state.subjects ?? {}).map((subject) =>
        keyOf(subject.slice(root.length)),
      );
      return keys.filter((key) => key.startsWith(prefix));
    });
  }

  /** Reads the first entry whose sequence number is at least `seq`, or null if there is none. */
  const readFrom = (seq: number) =>
    withRetries(async ({ streams }) => {
      const request = { seq, next_by_subj: `${root}>` };
      const next = await streams.getMessage(stream, request);
      if (next !== null) return next;
      // NATS also reports an unreadable message as missing, so verify that the stream really ends
      // here.
      const last = await streams.getMessage(stream, { last_by_subj: `${root}>` });
      if (last !== null && last.seq >= seq) throw new Error("an entry cannot be read");
      return null;
    });

  async function* scan() {
    await admit(0, () => settled());
    for (let entry = await readFrom(1); entry !== null; entry = await readFrom(entry.seq + 1)) {
      const key = keyOf(entry.subject.slice(root.length));
      yield { key, value: new Uint8Array(entry.data), writtenMs: entry.time.getTime() };
    }
  }

  async function write(
    key: string,
    value: Uint8Array,
    store: (copy: Uint8Array) => Promise<WriteResult>,
  ) {
    const copy = new Uint8Array(value);
    return (await onKey(key, copy.length, () => store(copy)).catch(() => undefined)) ?? "failed";
  }

  const readUsage: Operation<TableUsage> = (manager, { usage }) => usage(manager, maxEntries);

  // Create the bucket now rather than on first use, because a bucket with three replicas can only
  // be created while three nodes are up.
  const prepared = new Promise<string | undefined>((resolve) => {
    onAccountLimit = resolve;
    if (!isClosed())
      void withRetries(async () => undefined).then(resolve, (error) =>
        resolve(errorMessage(error)),
      );
  });
  return {
    prepared,
    async get(key) {
      const entry = await onKey(key, 0, () => read(key));
      return entry ? new Uint8Array(entry.data) : undefined;
    },
    put: (key, value) => write(key, value, (copy) => publish(key, copy)),
    create: (key, value) => write(key, value, (copy) => publish(key, copy, 0)),
    replace: (key, expected, value) => write(key, value, (copy) => replace(key, expected, copy)),
    delete: async (key, expected) => (await onKey(key, 0, () => remove(key, expected))) ?? false,
    list: (prefix) => admit(0, () => list(prefix)),
    scan,
    usage: () => admit(0, () => withRetries(readUsage)),
    usageNow: () => attempt(readUsage),
    outage: () => outage,
    settled,
  };
}

/**
 * Maps the error of a write to its result.
 * @throws the same error if a retry may succeed, or if the write may have been applied
 */
function toWriteResult(error: unknown): WriteResult {
  if (error instanceof InvalidArgumentError) return "failed";
  if (!(error instanceof JetStreamApiError) || hasCode(error, codes.transient)) throw error;
  if (hasCode(error, codes.otherSequence)) return "exists";
  const isAtLimit =
    hasCode(error, codes.notStored) && /maximum (messages|bytes)/.test(error.message);
  return isAtLimit || hasCode(error, codes.noStorage) ? "full" : "failed";
}

/**
 * Splits a key into subject tokens after each space and slash, so that NATS can filter by these
 * prefixes. The trailing `=` ensures that no token is empty.
 */
const tokensOf = (key: string): readonly string[] =>
  Array.from(
    key.matchAll(/(?<=^|[ /])[^ /]*[ /]?/g),
    ([part]) => `${Buffer.from(part).toString("base64url")}=`,
  );

const keyOf = (tokens: string): string =>
  tokens
    .split(".")
    .map((token) => Buffer.from(token, "base64url").toString())
    .join("");
