/**
 * Fits the store and the bus into the permissions and limits of a NATS account
 * (docs/how-to/more-than-one-server.md#accounts-with-limits).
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
import { type TableSpec, type TableUsage, tables } from "../store/store.ts";
import { answersPing, subjectRoot } from "./nats-link.ts";

/** Retrying does not help: the operator must change the account. */
export class AccountLimitError extends Error {}

export interface Bucket {
  /** Whether so many more bytes fit. It takes one request to NATS, unless storage is unlimited. */
  hasCapacity(manager: JetStreamManager, bytes: number): Promise<boolean>;
  usage(manager: JetStreamManager): Promise<TableUsage>;
}

/** From `errors.json` of nats-server. */
const codes = {
  noStream: [10059],
  noJetStream: [10039],
  maxStreams: [10027],
  noStorage: [10047],
  notClustered: [10074],
};
/** NATS deduplicates a retried write by its id for this time. */
const duplicateWindowMs = 120_000;
/** The default of NATS. The largest values are chunks of backups. */
const requiredPayloadBytes = 1024 * 1024;
/**
 * At `max_msgs`, a replicated stream of NATS 2.14 also refuses to replace an entry. So the store enforces the
 * number of entries itself, and `max_msgs` is only a backstop.
 */
const spareMessages = 2000;
const probeTimeoutMs = 500;

/**
 * Tables stop growing at this part of a storage limit, because reaching it does harm: NATS then also refuses to
 * renew leases, and version 2.9 deletes the entry that was to be replaced, or the oldest ones.
 */
const usableShare = 0.9;

/** With `max_bytes_required`, storage is divided by these weights. Other tables have the weight 1. */
const weights = new Map([
  [tables.segments.name, 24],
  [tables.villageBackups.name, 12],
  [tables.mail.name, 8],
  [tables.backup.name, 8],
]);
/** The weight that stays unreserved, for the tables of later versions. */
const spareWeight = 8;
/** Below this, a table could not hold its largest value. */
const minBucketBytes = 1024 * 1024;

export const streamOf = ({ name }: TableSpec): string => `KV_nara-${name}`;
export const subjectPrefixOf = ({ name }: TableSpec): string => `$KV.nara-${name}.`;

export const hasCode = (error: unknown, wanted: readonly number[]): boolean =>
  error instanceof JetStreamApiError && wanted.includes(error.code);

/** Returns the permission or payload size that the connection lacks, if any. It changes nothing. */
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

/** NATS has no API to list permissions, so this tries each kind of subject with a message that is invalid. */
async function findDeniedSubject(nats: NatsConnection) {
  const errors: unknown[] = [];
  const busSubjects = ["to", "answer"].map((kind) => `${subjectRoot}.${kind}.${randomUUID()}`);
  const subscriptions = busSubjects.map((subject) =>
    nats.subscribe(subject, { callback: (error) => void errors.push(error) }),
  );
  await answersPing(nats);
  for (const subscription of subscriptions) subscription.unsubscribe();

  const wrongStream = headers();
  wrongStream.set("Nats-Expected-Stream", "none");
  const subjects = [
    ...busSubjects,
    "$JS.API.INFO",
    ...["INFO", "CREATE", "UPDATE", "MSG.GET", "MSG.DELETE"].map(
      (operation) => `$JS.API.STREAM.${operation}.${streamOf(tables.names)}`,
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
 * Creates the bucket of a table, or gives it the limits of this version. Several servers may do it concurrently.
 *
 * @throws {AccountLimitError} besides the transient errors of NATS
 */
export async function prepareBucket(
  manager: JetStreamManager,
  spec: TableSpec,
  node: ServerInfo | undefined,
): Promise<Bucket> {
  const { streams } = manager;
  const stream = streamOf(spec);
  const wanted = {
    max_age: nanos(spec.keptMs),
    max_msgs: spec.maxEntries + spareMessages,
    duplicate_window: nanos(Math.min(duplicateWindowMs, spec.keptMs)),
  };
  const account = await readAccount(manager, node);
  const { config } = await streams.info(stream).catch((error) => {
    if (!hasCode(error, codes.noStream)) throw error;
    const replicas = node?.cluster !== undefined && account.tierOf(3) !== undefined ? 3 : 1;
    // The limit may have been reached because another server has just created this bucket.
    return createBucket(manager, spec, wanted, account, replicas).catch((refusal) =>
      streams.info(stream).catch(() => Promise.reject(refusal)),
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
    async usage(current) {
      const { state, config } = await current.streams.info(stream);
      const tier = isAccountLimited
        ? (await readAccount(current, node)).tierOf(replicas)
        : undefined;
      const ratio = Math.max(
        state.messages / spec.maxEntries,
        usedRatio(state.bytes, config.max_bytes),
        tier ? usedRatio(tier.usedBytes, tier.maxBytes) : 0,
      );
      return { entries: state.messages, ratio: Math.min(1, ratio) };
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
    /** The limits for streams with so many replicas, in bytes of one replica. Undefined if none may exist. */
    tierOf(replicas: number) {
      const tier = account.tiers ? account.tiers[replicas === 1 ? "R1" : "R3"] : account;
      if (tier === undefined || tier.limits.max_storage === 0) return undefined;
      const { limits, storage } = tier;
      // Usage counts all replicas. So does the limit, except that of a tier since NATS 2.10.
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
    // A single leaf node reports a cluster name too.
    if (hasCode(error, codes.notClustered)) return createBucket(manager, spec, config, account, 1);
    if (hasCode(error, codes.maxStreams)) throw tooFewStreams;
    if (!hasCode(error, codes.noStorage)) throw error;
    throw new AccountLimitError(
      `the file storage of NATS (max_file) is used up or reserved by other streams, but ${streamOf(spec)} needs ${maxBytes > 0 ? `${maxBytes} bytes` : "some"}`,
    );
  }
}

/** The `max_bytes` of a new bucket. An account without a storage limit counts as 10 GB. */
function allotBytes(spec: TableSpec, accountBytes = 10 * 1024 ** 3, maxStreamBytes = -1): number {
  const weightOf = ({ name }: TableSpec): number => weights.get(name) ?? 1;
  const total = Object.values(tables).reduce((sum, table) => sum + weightOf(table), spareWeight);
  const cap = maxStreamBytes > 0 ? maxStreamBytes : accountBytes;
  if (accountBytes < total * minBucketBytes || cap < minBucketBytes) {
    throw new AccountLimitError(
      `the NATS account has max_bytes_required, so the server needs a max_file of ${total} MB for each replica, and a disk_max_stream_bytes of 1 MB or more`,
    );
  }
  return Math.floor(Math.min(cap, (accountBytes * weightOf(spec)) / total));
}
