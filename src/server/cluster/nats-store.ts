/**
 * The store of a cluster. Each table is the JetStream key-value bucket `nara-NAME`, whose stream has one message
 * for each entry. It uses the stream directly, because the key-value client cannot limit the number of entries,
 * repeat a write safely, or delete without leaving a marker.
 *
 * - Only the leader of a stream answers, so nothing that is read is old.
 * - While there is no leader or no connection, an operation is repeated. It never takes silence for an absent entry.
 */
import { randomUUID } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import { JetStreamApiError, type JetStreamManager, jetstreamManager } from "@nats-io/jetstream";
import { InvalidArgumentError } from "@nats-io/transport-node";
import pLimit from "p-limit";
import { errorMessage } from "../../nara/base/outcome.ts";
import type { Log } from "../../nara/base/ports.ts";
import { createWarn, type Warn } from "../base/context.ts";
import { limits } from "../base/limits.ts";
import { readUsableFormat } from "../store/format.ts";
import {
  bookkeepingBytes,
  tables as catalogue,
  createKeyQueues,
  maxKeyBytes,
  type Store,
  type Table,
  type TableSpec,
  type TableUsage,
  type WriteResult,
} from "../store/store.ts";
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

/** From `errors.json` of nats-server. */
const codes = {
  noMessage: [10043, 10057],
  otherSequence: [10071, 10164],
  notStored: [10077],
  /** The storage of the account or of the node is used up. */
  noStorage: [10002, 10023],
  /** No leader, or the leader is too busy. */
  later: [10008, 10009, 10158, 10167],
};
const attemptMs = 2000;
const pauseMs = 250;
/** The election of a leader takes up to 9 s, and may need a second round. */
const troubleAfterMs = 20_000;
const operationsAtOnce = 32;
/** Between two counts of a table, a server may use this share of its free slots, up to a maximum. */
const uncountedWrites = { share: 1 / 16, max: 100 };

export function createNatsStore(link: NatsLink, log: Log) {
  const warn = createWarn(log, () => performance.now());
  const tables = new Map<string, NatsTable>();
  let isClosed = false;
  /** Concurrent callers share one round of requests, so a flood on `/metrics` does not reach NATS. */
  let counting: Promise<PromiseSettledResult<readonly [string, TableUsage]>[]> | undefined;
  const table = (spec: TableSpec) => {
    const opened = tables.get(spec.name) ?? openTable(spec, link, log, warn, () => isClosed);
    tables.set(spec.name, opened);
    return opened;
  };
  return {
    table,
    /** Waits until all tables exist. Returns the limit or permission of the account that prevents this, if any. */
    async prepare() {
      const nats = link.connection();
      const error =
        (nats && (await validateConnection(nats))) ?? (await table(catalogue.meta).prepared);
      if (error !== undefined) return error;
      // The limits of this version could delete entries of a newer one. The caller refuses such data.
      if (!(await readUsableFormat({ table })).ok) return undefined;
      const errors = await Promise.all(
        Object.values(catalogue).map((spec) => table(spec).prepared),
      );
      return errors.find(Boolean);
    },
    async usage() {
      counting ??= Promise.allSettled(
        [...tables].map(async ([name, table]) => [name, await table.usage()] as const),
      );
      const counts = await counting;
      counting = undefined;
      return new Map(
        counts.flatMap((count) => (count.status === "fulfilled" ? [count.value] : [])),
      );
    },
    trouble: () => [link, ...tables.values()].map((one) => one.trouble()).find(Boolean) ?? "",
    async close() {
      isClosed = true;
      await Promise.all([...tables.values()].map((table) => table.settled()));
    },
  };
}

type Operation<Result> = (manager: JetStreamManager, bucket: Bucket) => Promise<Result>;

interface NatsTable extends Table, Pick<Store, "trouble"> {
  /** Resolves when the bucket exists, or with the limit of the account that prevents it. */
  readonly prepared: Promise<string | undefined>;
  settled(): Promise<unknown>;
  usage(): Promise<TableUsage>;
}

function openTable(
  spec: TableSpec,
  link: NatsLink,
  log: Log,
  warn: Warn,
  isClosed: () => boolean,
): NatsTable {
  const stream = streamOf(spec);
  const root = subjectPrefixOf(spec);
  const { inOrder, settled } = createKeyQueues();
  const inTurn = pLimit(operationsAtOnce);
  const countMutex = pLimit(1);
  let writesUntilCount = 0;
  let waitingBytes = 0;
  let bucket: Promise<Bucket> | undefined;
  let onAccountLimit: (error: string) => void = () => {};
  let failingSinceMs: number | undefined;
  let trouble = "";

  async function attempt<Result>(ask: Operation<Result>) {
    const nats = link.connection();
    if (nats === undefined) throw new Error("there is no connection");
    const manager = await jetstreamManager(nats, { checkAPI: false, timeout: attemptMs });
    bucket ??= prepareBucket(manager, spec, nats.info);
    return ask(manager, await bucket);
  }

  function noteFailure(error: unknown): void {
    // The bucket may not exist yet, or NATS may have lost it.
    bucket = undefined;
    if (error instanceof AccountLimitError) onAccountLimit(error.message);
    failingSinceMs ??= performance.now();
    if (trouble !== "" || performance.now() - failingSinceMs < troubleAfterMs) return;
    trouble = `NATS does not serve the table ${spec.name}: ${errorMessage(error)}`;
    if (link.trouble() === "") log({ level: "warn", service: "store", text: trouble });
  }

  /** Repeats `ask` until it has a result. Undefined if it fails after the store was closed. */
  const untilAnswered = <Result>(ask: Operation<Result>) =>
    inTurn(async () => {
      do {
        try {
          const result = await attempt(ask);
          if (trouble !== "")
            log({
              level: "warn",
              service: "store",
              text: `NATS serves the table ${spec.name} again`,
            });
          [failingSinceMs, trouble] = [undefined, ""];
          return result;
        } catch (error) {
          noteFailure(error);
          await sleep(pauseMs);
        }
      } while (!isClosed());
      return undefined;
    });

  /** Undefined if the store is closed, or too much waits. */
  async function admit<Result>(bytes: number, operation: () => Promise<Result>) {
    if (isClosed() || waitingBytes > limits.server.backlogBytes) return undefined;
    waitingBytes += bytes + bookkeepingBytes;
    const result = await operation();
    waitingBytes -= bytes + bookkeepingBytes;
    return result;
  }
  const onKey = async <Result>(key: string, bytes: number, run: () => Promise<Result>) =>
    Buffer.byteLength(key) > maxKeyBytes ? undefined : admit(bytes, () => inOrder(key, run));

  const subjectOf = (key: string): string => root + tokensOf(key).join(".");
  /** Null if the entry is absent. */
  const read = (key: string) =>
    untilAnswered(({ streams }) => streams.getMessage(stream, { last_by_subj: subjectOf(key) }));

  /** @param lastSubjectSequence that of the entry which is replaced; 0 for none */
  async function publish(key: string, value: Uint8Array, lastSubjectSequence?: number) {
    const expect = lastSubjectSequence === undefined ? {} : { lastSubjectSequence };
    const msgID = randomUUID();
    const result = await withSlot(async (hasSlot) => {
      // Capacity is checked outside the retry loop, because a retried write may already be stored.
      const hasBytes = await hasCapacityFor(value);
      if (!hasSlot || !hasBytes) {
        // An existing entry can still be replaced, unless it grows and storage is short.
        const entry = await read(key);
        if (entry && lastSubjectSequence === 0) return "exists";
        if (!entry || (!hasBytes && value.length > entry.data.length)) return "full";
      }
      return untilAnswered((manager) =>
        manager
          .jetstream()
          .publish(subjectOf(key), value, { msgID, expect, timeout: attemptMs })
          .then(() => "stored" as const, resultOfRefusal),
      );
    });
    if (result === "full")
      warn("store", `the table ${spec.name} refuses writes: it is full, or the storage of NATS is`);
    return result;
  }

  /** Leases may use the remaining storage, so that the residents keep running. */
  const hasCapacityFor = async ({ length }: Uint8Array): Promise<boolean> =>
    spec.name === catalogue.leases.name ||
    (await untilAnswered((manager, { hasCapacity }) => hasCapacity(manager, length))) !== false;

  /** Tells `run` whether a new entry fits. The last free slots are filled one at a time. */
  async function withSlot(run: (hasSlot: boolean) => Promise<WriteResult | undefined>) {
    const next = await countMutex(async () => {
      if (writesUntilCount-- > 0) return () => run(true);
      const info = await untilAnswered(({ streams }) => streams.info(stream));
      if (info === undefined) return () => undefined;
      const free = spec.maxEntries - info.state.messages;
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
      if (entry === undefined) return "failed";
      if (entry === null || Buffer.compare(entry.data, expected) !== 0) return "exists";
      const result = await publish(key, value, entry.seq);
      // Another server may have written the same value again.
      if (result !== "exists") return result;
    }
  }

  async function remove(key: string) {
    const entry = await read(key);
    if (!entry) return false;
    let attempts = 0;
    return untilAnswered(({ streams }) => {
      attempts += 1;
      return streams.deleteMessage(stream, entry.seq, false).catch((error) => {
        if (!hasCode(error, codes.noMessage)) throw error;
        // An earlier attempt has probably removed it, and its answer was lost.
        return attempts > 1;
      });
    });
  }

  async function list(prefix: string) {
    await settled(prefix);
    const filter = root + [...tokensOf(prefix).slice(0, -1), ">"].join(".");
    return untilAnswered(async ({ streams }) => {
      const { cluster, state } = await streams.info(stream, { subjects_filter: filter });
      // Without a leader, any node answers this question with what it has.
      if (cluster !== undefined && !cluster.leader) throw new Error("it has no leader");
      const keys = Object.keys(state.subjects ?? {}).map((one) => keyOf(one.slice(root.length)));
      return keys.filter((key) => key.startsWith(prefix));
    });
  }

  /** The first entry with at least this sequence number, or null. */
  const readFrom = (seq: number) =>
    untilAnswered(async ({ streams }) => {
      const request = { seq, next_by_subj: `${root}>` };
      const next = await streams.getMessage(stream, request);
      if (next !== null) return next;
      // NATS also reports a message that it fails to read as absent.
      const last = await streams.getMessage(stream, { last_by_subj: `${root}>` });
      if (last !== null && last.seq >= seq) throw new Error("an entry cannot be read");
      return null;
    });

  async function* scan() {
    await settled();
    for (let entry = await readFrom(1); entry !== null; entry = await readFrom(entry.seq + 1)) {
      if (entry === undefined) throw new Error(`the table ${spec.name} cannot be read`);
      const key = keyOf(entry.subject.slice(root.length));
      yield { key, value: new Uint8Array(entry.data), writtenMs: entry.time.getTime() };
    }
  }

  async function write(
    key: string,
    value: Uint8Array,
    store: (copy: Uint8Array) => Promise<WriteResult | undefined>,
  ) {
    const copy = new Uint8Array(value);
    return (await onKey(key, copy.length, () => store(copy))) ?? "failed";
  }

  // A bucket with three replicas can only be created while three nodes run, so it does not wait for its first use.
  const prepared = new Promise<string | undefined>((resolve) => {
    onAccountLimit = resolve;
    if (!isClosed()) void untilAnswered(async () => undefined).then(resolve);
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
    delete: async (key) => (await onKey(key, 0, () => remove(key))) ?? false,
    list: async (prefix) => (await admit(0, () => list(prefix))) ?? [],
    scan,
    usage: () => attempt((manager, bucket) => bucket.usage(manager)),
    trouble: () => trouble,
    settled,
  };
}

/** @throws if the write may succeed later, or may have succeeded */
function resultOfRefusal(error: unknown): WriteResult {
  if (error instanceof InvalidArgumentError) return "failed";
  if (!(error instanceof JetStreamApiError) || hasCode(error, codes.later)) throw error;
  if (hasCode(error, codes.otherSequence)) return "exists";
  const isAtLimit =
    hasCode(error, codes.notStored) && /maximum (messages|bytes)/.test(error.message);
  return isAtLimit || hasCode(error, codes.noStorage) ? "full" : "failed";
}

/** A token ends after each space and slash, so that NATS can find the keys with such a prefix. None is empty. */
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
