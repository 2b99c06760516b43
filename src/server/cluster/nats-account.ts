/**
 * Checks the permissions of the NATS account, and creates the store's buckets within the account's
 * limits (docs/how-to/more-than-one-server.md#accounts-with-limits).
 */
import { randomUUID } from "node:crypto";
import {
  DiscardPolicy,
  JetStreamApiError,
  type JetStreamManager,
  type StreamConfig,
} from "@nats-io/jetstream";
import {
  headers,
  type NatsConnection,
  nanos,
  PermissionViolationError,
  type ServerInfo,
} from "@nats-io/transport-node";
import type { TableUsage } from "../store/store.ts";
import { type TableSpec, tables } from "../store/tables.ts";
import { respondsToPing, subjectRoot } from "./nats-link.ts";

/** A permanent error: retrying does not help until the operator changes the account. */
export class AccountLimitError extends Error {}

export interface Bucket {
  /** Returns whether `bytes` more bytes fit. This queries NATS, unless storage is unlimited. */
  hasCapacity(manager: JetStreamManager, bytes: number): Promise<boolean>;
  usage(manager: JetStreamManager, maxEntries: number): Promise<TableUsage>;
}

/** JetStream error codes, from `errors.json` of nats-server. */
const codes = {
  noStream: [10059],
  noJetStream: [10039],
  maxStreams: [10027],
  noStorage: [10047],
  notClustered: [10074],
};
/** The window within which NATS deduplicates a retried write by its message id. */
const duplicateWindowMs = 120_000;
/** The default `max_payload` of NATS. The largest stored values need all of it. */
const requiredPayloadBytes = 1024 * 1024;
const probeTimeoutMs = 500;

/**
 * Tables stop growing at this fraction of a storage limit. At the limit itself, NATS rejects all
 * writes, including the renewal of locks, and NATS 2.9 may even delete entries.
 */
const usableShare = 0.9;

/**
 * If the account has `max_bytes_required`, its storage is divided among the tables by these
 * weights. Unlisted tables have weight 1.
 */
const weights = new Map([
  [tables.segments.name, 24],
  [tables.villageBackups.name, 12],
  [tables.mail.name, 8],
  [tables.backup.name, 8],
  [tables.stashes.name, 4],
  [tables.naras.name, 3],
]);
/** The weight of the storage that is left unallocated, for tables that later releases add. */
const spareWeight = 4;
/** A smaller bucket could not hold the largest value. */
const minBucketBytes = 1024 * 1024;

export const streamOf = ({ name }: TableSpec): string => `KV_nara-${name}`;
export const subjectPrefixOf = ({ name }: TableSpec): string => `$KV.nara-${name}.`;

export const hasCode = (error: unknown, wanted: readonly number[]): boolean =>
  error instanceof JetStreamApiError && wanted.includes(error.code);

/**
 * Returns an error message if the connection lacks a permission or its payload limit is too low.
 * Has no side effects.
 */
export async function validateConnection(nats: NatsConnection): Promise<string | undefined> {
  const denied = await findDeniedSubject(nats);
  if (denied !== undefined) {
    const action = denied.operation === "publish" ? "publish" : "subscribe";
    return `the NATS user may not ${action} to ${denied.subject}. It must be allowed to subscribe to nara.>, and to publish to nara.>, $KV.>, $JS.API.INFO and $JS.API.STREAM.>`;
  }
  // NATS announces the payload limit of an account only after the handshake, so this check comes last.
  const maxPayload = nats.info?.max_payload ?? requiredPayloadBytes;
  if (maxPayload >= requiredPayloadBytes) return undefined;
  return `max_payload of NATS is ${maxPayload} bytes, but the server needs ${requiredPayloadBytes}`;
}

/**
 * Returns a warning if a node cannot flush each write before it confirms it. NATS shows the setting
 * itself only to its system account and on its monitoring port, so a client knows just the version.
 */
export const warnOfLateSync = ({ version }: Pick<ServerInfo, "version">): string | undefined =>
  /^2\.\d\./.test(version)
    ? `NATS ${version} confirms writes before they are on its disk, so a power cut can lose confirmed data. Use NATS 2.10 or later, with \`sync_interval: always\``
    : undefined;

/**
 * Returns the first permission violation, if any. NATS has no API to list permissions, so this
 * probes each kind of subject with an invalid message.
 */
async function findDeniedSubject(nats: NatsConnection) {
  const errors: unknown[] = [];
  const busSubjects = ["to", "answer"].map((kind) => `${subjectRoot}.${kind}.${randomUUID()}`);
  const subscriptions = busSubjects.map((subject) =>
    nats.subscribe(subject, { callback: (error) => void errors.push(error) }),
  );
  await respondsToPing(nats);
  for (const subscription of subscriptions) subscription.unsubscribe();

  const wrongStream = headers();
  wrongStream.set("Nats-Expected-Stream", "none");
  const subjects = [
    ...busSubjects,
    "$JS.API.INFO",
    ...["INFO", "CREATE", "UPDATE", "MSG.GET", "MSG.DELETE"].map(
      (operation) => `$JS.API.STREAM.${operation}.${streamOf(tables.naras)}`,
    ),
    ...Object.values(tables).map((spec) => `${subjectPrefixOf(spec)}probe`),
  ];
  await Promise.all(
    subjects.map((subject) =>
      nats
        .request(subject, "", { headers: wrongStream, timeout: probeTimeoutMs })
        .catch((error) => errors.push(error, error.cause)),
    ),
  );
  return errors.find((error) => error instanceof PermissionViolationError);
}

/**
 * Creates a table's bucket, or updates its limits to those of this release. Several servers may
 * call it concurrently.
 *
 * @throws {AccountLimitError} if the account does not allow the bucket. Other errors are transient
 */
export async function prepareBucket(
  manager: JetStreamManager,
  spec: TableSpec,
  node: ServerInfo | undefined,
): Promise<Bucket> {
  const { streams } = manager;
  const stream = streamOf(spec);
  const wanted = {
    max_age: nanos(spec.ttlMs),
    // The store enforces the capacity itself. NATS deletes entries when this limit is lowered, and
    // NATS 2.14 even rejects updates of existing entries at the limit.
    max_msgs: -1,
    duplicate_window: nanos(Math.min(duplicateWindowMs, spec.ttlMs)),
  };
  const account = await readAccount(manager, node);
  const { config } = await streams.info(stream).catch((error) => {
    if (!hasCode(error, codes.noStream)) throw error;
    const replicas = node?.cluster !== undefined && account.tierOf(3) !== undefined ? 3 : 1;
    // If another server has just created this bucket, creation can fail with a limit error. So
    // check again whether the bucket exists.
    return createBucket(manager, spec, wanted, account, replicas).catch((createError) =>
      streams.info(stream).catch(() => Promise.reject(createError)),
    );
  });
  if (config.max_age !== wanted.max_age || config.max_msgs !== wanted.max_msgs)
    await streams.update(stream, wanted);

  const replicas = config.num_replicas;
  const isAccountLimited = account.tierOf(replicas)?.maxBytes !== undefined;
  return {
    async hasCapacity(current, bytes) {
      if (config.max_bytes > 0) {
        const info = await current.streams.info(stream);
        if (!fits(info.state.bytes + bytes, info.config.max_bytes)) return false;
      }
      if (!isAccountLimited) return true;
      const tier = (await readAccount(current, node)).tierOf(replicas);
      return tier === undefined || fits(tier.usedBytes + bytes, tier.maxBytes);
    },
    async usage(current, maxEntries) {
      const { state, config, cluster } = await current.streams.info(stream);
      if (cluster !== undefined && !cluster.leader) throw new Error("the stream has no leader");
      const tier = isAccountLimited
        ? (await readAccount(current, node)).tierOf(replicas)
        : undefined;
      const ratio = Math.max(
        state.messages / maxEntries,
        usedRatio(state.bytes, config.max_bytes),
        tier ? usedRatio(tier.usedBytes, tier.maxBytes) : 0,
      );
      return { entries: state.messages, ratio: Math.min(1, ratio), bytes: state.bytes };
    },
  };
}

const usedRatio = (bytes: number, limit: number | undefined): number =>
  limit === undefined || limit < 0 ? 0 : bytes / (usableShare * limit);

const fits = (bytes: number, limit: number | undefined): boolean => usedRatio(bytes, limit) <= 1;

type Account = Awaited<ReturnType<typeof readAccount>>;

async function readAccount(manager: JetStreamManager, node: ServerInfo | undefined) {
  const account = await manager.getAccountInfo().catch((error) => {
    if (!hasCode(error.cause, codes.noJetStream)) throw error;
    throw new AccountLimitError("JetStream is not enabled for the NATS account");
  });
  return {
    /**
     * Returns the limits and usage for streams with this many replicas, in bytes per replica.
     * Returns undefined if the account allows no such streams.
     */
    tierOf(replicas: number) {
      const tier = account.tiers ? account.tiers[replicas === 1 ? "R1" : "R3"] : account;
      if (tier === undefined || tier.limits.max_storage === 0) return undefined;
      const { limits, storage } = tier;
      // NATS reports both usage and limit as the sum over all replicas. The exception is an account
      // with tiers, whose limit is per replica since NATS 2.10.
      const isPerReplica = account.tiers !== undefined && !node?.version.startsWith("2.9.");
      const maxBytes = limits.max_storage / (isPerReplica ? 1 : replicas);
      return {
        limits,
        usedBytes: storage / replicas,
        maxBytes: maxBytes < 0 ? undefined : maxBytes,
      };
    },
  };
}

async function createBucket(
  manager: JetStreamManager,
  spec: TableSpec,
  config: Partial<StreamConfig>,
  account: Account,
  replicas: number,
): ReturnType<JetStreamManager["streams"]["add"]> {
  const tier = account.tierOf(replicas);
  if (tier === undefined)
    throw new AccountLimitError("the NATS account has no file storage (max_file) in tier R1 or R3");
  const { limits } = tier;
  const tableCount = Object.keys(tables).length;
  const tooFewStreams = new AccountLimitError(
    `max_streams of the NATS account is ${limits.max_streams}, but the server needs ${tableCount} streams of its own`,
  );
  if (limits.max_streams > 0 && limits.max_streams < tableCount) throw tooFewStreams;
  const maxBytes = limits.max_bytes_required
    ? allotBytes(spec, tier.maxBytes, limits.storage_max_stream_bytes)
    : -1;
  try {
    return await manager.streams.add({
      ...config,
      name: streamOf(spec),
      subjects: [`${subjectPrefixOf(spec)}>`],
      num_replicas: replicas,
      max_bytes: maxBytes,
      max_msgs_per_subject: 1,
      discard: DiscardPolicy.New,
      allow_rollup_hdrs: true,
    });
  } catch (error) {
    // A standalone leaf node reports a cluster name but cannot replicate, so retry with one
    // replica.
    if (hasCode(error, codes.notClustered)) return createBucket(manager, spec, config, account, 1);
    if (hasCode(error, codes.maxStreams)) throw tooFewStreams;
    if (!hasCode(error, codes.noStorage)) throw error;
    throw new AccountLimitError(
      `the file storage of NATS (max_file) is used up or reserved by other streams, but ${streamOf(spec)} needs ${maxBytes > 0 ? `${maxBytes} bytes` : "some"}`,
    );
  }
}

/**
 * Returns the `max_bytes` for a new bucket. An account without a storage limit is treated as 10 GB.
 */
function allotBytes(
  spec: TableSpec,
  accountBytes = 10 * 1024 ** 3,
  maxStreamBytes?: number,
): number {
  const weightOf = ({ name }: TableSpec): number => weights.get(name) ?? 1;
  const total = Object.values(tables).reduce((sum, table) => sum + weightOf(table), spareWeight);
  const cap = maxStreamBytes !== undefined && maxStreamBytes > 0 ? maxStreamBytes : accountBytes;
  if (accountBytes < total * minBucketBytes || cap < minBucketBytes) {
    throw new AccountLimitError(
      `the NATS account has max_bytes_required, so the server needs a max_file of ${total} MB for each replica, and a disk_max_stream_bytes of 1 MB or more`,
    );
  }
  return Math.floor(Math.min(cap, (accountBytes * weightOf(spec)) / total));
}
