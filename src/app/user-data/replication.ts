/**
 * Replicates user data through the server (docs/explanation/user-data.md). The server stores a set
 * of immutable, encrypted segments, each of which is a list of records. Merging is commutative, so
 * segments need no order, and compaction needs no compare-and-swap. A record in a segment is live
 * if no newer version has been uploaded.
 *
 * Invariants:
 * - A record is pending (waiting for upload) until the server has a segment with its current
 *   version. If the server loses that segment, the record becomes pending again.
 * - While sync is on, a segment is replaced only by a segment that contains all its live records.
 * - Nothing is merged until all new segments have been read, because any of them may sign this device
 *   out (devices.ts).
 *
 * The server lists its segments in response to each upload, so a device needs no pull between its
 * own uploads, unless that list differs from what it expects.
 *
 * A gap is a segment that this device cannot read. It may hold the only copy of its records, so it
 * stays on the server while the other segments sync. The device uploads a repair request for it,
 * and a device that has read it before replaces it.
 */
import { bytesToHex } from "@noble/hashes/utils.js";
import * as v from "valibot";
import type { Random } from "../../nara/base/ports.ts";
import { err, ok, type Result } from "../../nara/base/result.ts";
import { parseJsonAs } from "../../nara/base/schemas.ts";
import type { TextCipher } from "../base/ciphers.ts";
import { type ApiError, isUnreadable, type ServerApi } from "../base/server-api.ts";
import { isSignedOutIn, listOrderKeys, ownDeviceId, rerankOrders } from "./devices.ts";
import {
  collection,
  type DataRecord,
  isIntact,
  maxRecordBytes,
  recordBytes,
  recordKey,
  recordSchema,
  syncSetting,
  syncSettingKey,
} from "./records.ts";
import type { UserData } from "./user-data.ts";

/** The error `storage` means that reading from or writing to the device failed. */
export type SyncResult = Result<void, ApiError | "storage" | "signed-out">;

export interface ReplicationDeps {
  readonly userData: UserData;
  readonly server: Pick<ServerApi, "request">;
  readonly cipher: TextCipher;
  readonly random: Pick<Random, "bytes">;
  onGap(id: string, reason: string): void;
}

/** The ids of the segments that a device could not read. */
const repairRequests = collection("segment-repairs", v.literal(true), { isAutomatic: true });

/**
 * A manifest lists the keys and versions in a segment. Manifests are cached on the device, so that
 * each segment is downloaded only once.
 */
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
  /** The current size of the live records. Undefined when it must be recomputed. */
  liveBytes?: number | undefined;
}

/** A segment up to this size is merged into every upload, so that small changes do not pile up. */
const smallSegmentBytes = 4096;
/** Fits the largest record plus a small segment, so that every upload makes progress. */
const maxSegmentBytes = maxRecordBytes + smallSegmentBytes;

/** Creates the replicator. The caller must run one operation at a time, starting with `pull`. */
export function createReplication(deps: ReplicationDeps) {
  const { userData, server, cipher, random } = deps;
  const { records } = userData;
  const segments = new Map<string, KnownSegment>();
  const uploaded = new Map<string, { readonly segment: KnownSegment; readonly version: string }>();
  const pending = new Set<string>();
  const gaps = new Set<string>();
  /** The items of the segments that have been read but not merged, which a retry need not read again. */
  const downloaded = new Map<string, readonly unknown[]>();
  let listedIds: readonly string[] = [];

  /** Records are immutable, and each upload needs their sizes several times. */
  const sizes = new WeakMap<DataRecord, number>();
  const totalBytes = (content: readonly DataRecord[]): number =>
    content.reduce((sum, record) => {
      const bytes = sizes.get(record) ?? recordBytes(record);
      sizes.set(record, bytes);
      return sum + bytes;
    }, 0);
  const manifestOf = (content: readonly DataRecord[]): Manifest => ({
    bytes: totalBytes(content),
    versions: content.map(({ key, version }) => [key, version]),
  });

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
    gaps.delete(id);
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
    gaps.delete(id);
  };

  /**
   * Persists the manifests. A failure is harmless, because a segment without a cached manifest is
   * downloaded again.
   */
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

  const addGap = async (id: string, reason: string): Promise<SyncResult> => {
    gaps.add(id);
    deps.onGap(id, reason);
    // The fixed timestamp 0 makes all devices create identical records.
    const saved = await userData.update(({ set }) => set(repairRequests, id, true, 0));
    return saved.ok ? saved : err("storage");
  };

  const readSegment = async (id: string): Promise<SyncResult> => {
    const cached = parseJsonAs(manifestSchema, userData.local.get(manifestPrefix + id));
    // Use the cached manifest only if the device still has all of the segment's records. A damaged
    // record would otherwise replace its intact copy at the next compaction.
    if (cached?.versions.every(([key, version]) => hasIntact(records.get(key), version)))
      return ok(addSegment(id, cached));
    const response = await server.request("sync.read", { id });
    if (!response.ok) return response;
    // The segment was replaced or lost since it was listed. The retry will list the segments again.
    if (response.value === null) return err("unavailable");
    if (isUnreadable(response.value)) return addGap(id, "the server cannot read it");
    const items = parseJsonAs(v.array(v.unknown()), cipher.decrypt(response.value));
    if (items === undefined) return addGap(id, "it cannot be decrypted");
    return ok(void downloaded.set(id, items));
  };

  const mergeDownloaded = async (): Promise<SyncResult> => {
    const read = [...downloaded].map(([id, items]) => {
      const content = items.filter(isStorableRecord);
      return { id, content, isComplete: content.length === items.length };
    });
    const incoming = read.flatMap(({ content }) => content);
    const known = recordsOf(listOrderKeys(userData).filter((key) => uploaded.has(key)));
    if (isSignedOutIn([...known, ...incoming], ownDeviceId(userData))) return err("signed-out");
    for (const { id, content, isComplete } of read) {
      if (!(await userData.merge(content)).ok) return err("storage");
      downloaded.delete(id);
      const added = isComplete
        ? ok(addSegment(id, manifestOf(content)))
        : await addGap(id, "some of its records are invalid");
      if (!added.ok) return added;
    }
    const isUploaded = (key: string): boolean => uploaded.has(key);
    const ranked = await userData.update((changes) => rerankOrders(userData, changes, isUploaded));
    return ranked.ok ? ranked : err("storage");
  };

  const pull = async (): Promise<SyncResult> => {
    if (!(await userData.load()).ok) return err("storage");
    const listed = await server.request("sync.list", {});
    if (!listed.ok) return listed;
    listedIds = listed.value;
    const existing = new Set(listedIds);
    for (const id of segments.keys()) if (!existing.has(id)) removeSegment(id);
    for (const id of downloaded.keys()) if (!existing.has(id)) downloaded.delete(id);
    for (const id of listedIds.filter((it) => !segments.has(it) && !downloaded.has(it))) {
      const read = await readSegment(id);
      if (!read.ok) return read;
    }
    const merged = await mergeDownloaded();
    if (!merged.ok) return merged;
    // A replaced gap is closed only now, when its replacement has been merged.
    for (const id of gaps) if (!existing.has(id)) gaps.delete(id);
    await cacheManifests();
    return ok(undefined);
  };

  const recordsOf = (keys: Iterable<string>): DataRecord[] =>
    [...keys].flatMap((key) => records.get(key) ?? []);
  const liveBytesOf = (segment: KnownSegment): number => {
    segment.liveBytes ??= totalBytes(recordsOf(segment.liveKeys));
    return segment.liveBytes;
  };
  const isSparse = (segment: KnownSegment): boolean => liveBytesOf(segment) < 0.75 * segment.bytes;

  /**
   * Plans the next upload with size-tiered compaction, as in an LSM tree, so that the amortised
   * cost of a change is constant. The upload replaces two kinds of segments, and includes their
   * live records:
   * - sparse segments, in which more than a quarter of the content is no longer live;
   * - segments that are at most twice as large as the upload. Its size includes the pending records
   *   if they fit, because a series of large records would otherwise never be merged.
   *
   * Sparse segments are added first, and pending records last. A user who has reached the storage
   * quota can therefore still free space by deleting data.
   */
  const planUpload = (): { keys: Set<string>; replaces: string[] } => {
    const keys = new Set<string>();
    const replaces: string[] = [];
    let pendingBytes = 0;
    for (const key of pending) {
      if (pendingBytes > maxSegmentBytes) break;
      pendingBytes += totalBytes(recordsOf([key]));
    }
    let bytes = 0;
    const candidates = [...segments.values()].sort(
      (a, b) => Number(isSparse(b)) - Number(isSparse(a)) || liveBytesOf(a) - liveBytesOf(b),
    );
    for (const segment of candidates) {
      const size = liveBytesOf(segment);
      const fitsPending = bytes + size + pendingBytes <= maxSegmentBytes;
      const uploadBytes = fitsPending ? bytes + pendingBytes : bytes;
      const isWorthIt = size <= Math.max(smallSegmentBytes, 2 * uploadBytes) || isSparse(segment);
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
    listedIds = response.value.ids;
    addSegment(id, manifestOf(content));
    for (const replaced of replaces) removeSegment(replaced);
    await cacheManifests();
    return ok(undefined);
  };

  return {
    /** Downloads and merges the segments that this device has not seen. */
    pull,
    /** Uploads until no record is pending, and replaces the segments that others cannot read. */
    async push(): Promise<SyncResult> {
      while (pending.size > 0) {
        const { keys, replaces } = planUpload();
        const result = await upload(keys, replaces);
        if (!result.ok) return result;
      }
      for (const id of userData.ids(repairRequests)) {
        const segment = segments.get(id);
        const repaired = segment && (await upload(segment.liveKeys, [id]));
        if (repaired?.ok === false) return repaired;
      }
      return ok(undefined);
    },
    /** Uploads only the repair requests, for a device that cannot tell whether sync is on. */
    async requestRepairs(): Promise<SyncResult> {
      const keys = [...gaps]
        .map((id) => recordKey(repairRequests, id))
        .filter((key) => pending.has(key));
      return keys.length === 0 ? ok(undefined) : upload(keys, []);
    },
    /** Returns whether the server's latest list has exactly the segments that this device knows. */
    matchesServer: () =>
      new Set(listedIds).size === segments.size + gaps.size &&
      listedIds.every((id) => segments.has(id) || gaps.has(id)),
    hasGaps: () => gaps.size > 0,
    /** Returns whether the server had any segment when it last listed them. */
    hasCopy: () => listedIds.length > 0,
    /** Deletes the server's copy, except for what tells other devices that sync is off, or signs them out. */
    async deleteCopy(): Promise<SyncResult> {
      const kept = [syncSettingKey, ...listOrderKeys(userData)];
      const isDeleted =
        listedIds.length === 1 &&
        uploaded.size === kept.length &&
        !kept.some((key) => pending.has(key));
      return isDeleted ? ok(undefined) : upload(kept, [...listedIds]);
    },
    hasPending: () => pending.size > 0,
    isPending: (key: string) => pending.has(key),
  };
}

/** Returns whether the server may lack some of the user's records, without asking the server. */
export function hasUnsyncedRecords(userData: UserData): boolean {
  if (userData.get(syncSetting, "enabled") === undefined) return false;
  const unsynced = new Set(userData.records.keys());
  for (const [name, json] of userData.local) {
    const manifest = name.startsWith(manifestPrefix)
      ? parseJsonAs(manifestSchema, json)
      : undefined;
    for (const [key, version] of manifest?.versions ?? [])
      if (version === userData.records.get(key)?.version) unsynced.delete(key);
  }
  return unsynced.size > 0;
}

const hasIntact = (record: DataRecord | undefined, minVersion: string): boolean =>
  record !== undefined && record.version >= minVersion && isIntact(record);

const isStorableRecord = (item: unknown): item is DataRecord =>
  v.is(recordSchema, item) && recordBytes(item) <= maxRecordBytes;
