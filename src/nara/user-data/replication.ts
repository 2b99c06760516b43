/**
 * Replicates user data through the server (docs/explanation/sync.md). The server stores a set of
 * immutable, encrypted segments, each of which is a list of records. Merging is commutative, so
 * segments need no order, and compaction needs no compare-and-swap.
 *
 * Invariants:
 * - A record is pending unless a segment that the server still lists contains its current version.
 *   So if the server is wiped or rolled back, whatever it has lost is uploaded again.
 * - A segment is replaced only by one that contains all its live records, unless sync is turned off.
 */
import { bytesToHex } from "@noble/hashes/utils.js";
import * as v from "valibot";
import { accept, type Outcome, refuse } from "../base/outcome.ts";
import type { Random } from "../base/ports.ts";
import { parseJsonAs } from "../base/schemas.ts";
import type { ApiError, ServerApi } from "../base/server-api.ts";
import type { TextCipher } from "../identity/seal.ts";
import {
  type DataRecord,
  maxRecordBytes,
  recordBytes,
  recordSchema,
  syncSettingKey,
} from "./records.ts";
import type { UserData } from "./user-data.ts";

/** `storage`: the device could not read or write. */
export type SyncResult = Outcome<void, ApiError | "storage">;

export interface ReplicationDeps {
  readonly userData: UserData;
  readonly server: Pick<ServerApi, "request">;
  readonly cipher: TextCipher;
  readonly random: Pick<Random, "bytes">;
}

/** What a segment contains. It is cached on the device, so that each segment is downloaded once. */
const manifestSchema = v.object({
  bytes: v.number(),
  versions: v.array(v.tuple([v.string(), v.string()])),
});
type Manifest = v.InferOutput<typeof manifestSchema>;
const manifestPrefix = "segment ";

interface KnownSegment extends Manifest {
  readonly id: string;
  /** The keys of the records whose newest uploaded version is in this segment. */
  readonly liveKeys: Set<string>;
  /** The current size of these records. Undefined when it must be recomputed. */
  liveBytes?: number | undefined;
}

/** A segment up to this size is merged into every upload, so that small changes do not pile up. */
const smallSegmentBytes = 4096;
/** The largest record fits beside a small segment, so every upload makes progress. */
const maxSegmentBytes = maxRecordBytes + smallSegmentBytes;

/** Run one operation at a time, and begin with `pull`. */
export function createReplication(deps: ReplicationDeps) {
  const { userData, server, cipher, random } = deps;
  const { records } = userData;
  const segments = new Map<string, KnownSegment>();
  const uploaded = new Map<string, { readonly segment: KnownSegment; readonly version: string }>();
  const pending = new Set<string>();
  let listedIds: readonly string[] = [];

  const refresh = (key: string): void => {
    const copy = uploaded.get(key);
    if (copy !== undefined) copy.segment.liveBytes = undefined;
    if (copy?.version === records.get(key)?.version) pending.delete(key);
    else pending.add(key);
  };
  userData.onChange((changed) => {
    for (const { key } of changed) refresh(key);
  });

  const addSegment = (id: string, manifest: Manifest): void => {
    const segment: KnownSegment = { ...manifest, id, liveKeys: new Set() };
    segments.set(id, segment);
    for (const [key, version] of manifest.versions) {
      const previous = uploaded.get(key);
      if (previous !== undefined) {
        if (previous.version > version) continue;
        previous.segment.liveKeys.delete(key);
        previous.segment.liveBytes = undefined;
      }
      segment.liveKeys.add(key);
      uploaded.set(key, { segment, version });
      refresh(key);
    }
  };

  const removeSegment = (id: string): void => {
    for (const key of segments.get(id)?.liveKeys ?? []) {
      uploaded.delete(key);
      refresh(key);
    }
    segments.delete(id);
  };

  /** A failure is harmless: a segment without a cached manifest is downloaded again. */
  const cacheManifests = () =>
    userData.update((transaction) => {
      for (const name of userData.local.keys()) {
        if (name.startsWith(manifestPrefix) && !segments.has(name.slice(manifestPrefix.length)))
          transaction.setLocal(name, undefined);
      }
      for (const { id, bytes, versions } of segments.values()) {
        if (!userData.local.has(manifestPrefix + id))
          transaction.setLocal(manifestPrefix + id, JSON.stringify({ bytes, versions }));
      }
    });

  const pullSegment = async (id: string): Promise<SyncResult> => {
    const cached = parseJsonAs(manifestSchema, userData.local.get(manifestPrefix + id));
    // The device may have lost a record since it cached the manifest.
    if (cached?.versions.every(([key, version]) => version <= (records.get(key)?.version ?? "")))
      return accept(addSegment(id, cached));
    const response = await server.request("sync.read", { id });
    if (!response.ok) return response;
    // It was replaced or lost since the listing, or cannot be read now. The retry lists the segments again.
    if (response.value === null) return refuse("unavailable");
    // A corrupt segment has no live records, so the next upload replaces it.
    const content = parseJsonAs(v.array(recordSchema), cipher.decrypt(response.value)) ?? [];
    if (!(await userData.merge(content)).ok) return refuse("storage");
    return accept(addSegment(id, manifestOf(content)));
  };

  const pull = async (): Promise<SyncResult> => {
    if (!(await userData.load()).ok) return refuse("storage");
    const listed = await server.request("sync.list", {});
    if (!listed.ok) return listed;
    listedIds = listed.value;
    const existing = new Set(listedIds);
    for (const id of segments.keys()) if (!existing.has(id)) removeSegment(id);
    for (const id of listedIds.filter((listedId) => !segments.has(listedId))) {
      const pulled = await pullSegment(id);
      if (!pulled.ok) return pulled;
    }
    await cacheManifests();
    return accept(undefined);
  };

  const recordsOf = (keys: Iterable<string>): DataRecord[] =>
    [...keys].flatMap((key) => records.get(key) ?? []);
  const liveBytesOf = (segment: KnownSegment): number => {
    segment.liveBytes ??= totalBytes(recordsOf(segment.liveKeys));
    return segment.liveBytes;
  };

  /**
   * Size-tiered compaction, as in an LSM tree: an upload absorbs the segments that are not much larger
   * than itself, and those that have lost a quarter of their content. The amortised cost of a change
   * is therefore constant. Compaction comes first, so deleting data frees space even at the quota.
   */
  const planUpload = (): { keys: Set<string>; replaces: string[] } => {
    const keys = new Set<string>();
    const replaces: string[] = [];
    let bytes = 0;
    for (const segment of [...segments.values()].sort((a, b) => liveBytesOf(a) - liveBytesOf(b))) {
      const size = liveBytesOf(segment);
      const isWorthIt =
        size <= Math.max(smallSegmentBytes, 2 * bytes) || size < 0.75 * segment.bytes;
      if (!isWorthIt || bytes + size > maxSegmentBytes) continue;
      for (const key of segment.liveKeys) keys.add(key);
      replaces.push(segment.id);
      bytes += size;
    }
    for (const key of pending) {
      bytes += keys.has(key) ? 0 : totalBytes(recordsOf([key]));
      if (bytes > maxSegmentBytes) break;
      keys.add(key);
    }
    return { keys, replaces };
  };

  const upload = async (keys: Iterable<string>, replaces: string[]): Promise<SyncResult> => {
    const content = recordsOf(keys);
    const id = bytesToHex(random.bytes(16));
    const data = cipher.encrypt(JSON.stringify(content));
    const response = await server.request("sync.append", { id, data, replaces });
    if (!response.ok) return response;
    addSegment(id, manifestOf(content));
    for (const replaced of replaces) removeSegment(replaced);
    await cacheManifests();
    return accept(undefined);
  };

  return {
    /** Merges the segments that this device has not seen. */
    pull,
    /** Uploads until no record is pending. */
    async push(): Promise<SyncResult> {
      while (pending.size > 0) {
        const { keys, replaces } = planUpload();
        const result = await upload(keys, replaces);
        if (!result.ok) return result;
      }
      return accept(undefined);
    },
    /** Deletes the server's copy, except for the setting that tells other devices that sync is off. */
    async deleteCopy(): Promise<SyncResult> {
      const isDeleted =
        listedIds.length === 1 && uploaded.size === 1 && !pending.has(syncSettingKey);
      return isDeleted ? accept(undefined) : upload([syncSettingKey], [...listedIds]);
    },
    hasPending: () => pending.size > 0,
  };
}

const totalBytes = (content: readonly DataRecord[]): number =>
  content.reduce((sum, record) => sum + recordBytes(record), 0);

const manifestOf = (content: readonly DataRecord[]): Manifest => ({
  bytes: totalBytes(content),
  versions: content.map(({ key, version }) => [key, version]),
});
