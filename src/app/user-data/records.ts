/**
 * User data is a last-writer-wins map of small records, which is a state-based CRDT: merging is
 * commutative, associative and idempotent (docs/explanation/user-data.md). A deletion leaves a
 * tombstone. The device, the server's encrypted copy and the backup file all contain the same
 * records.
 */
import * as v from "valibot";
import { sha256Hex } from "../../nara/codec/sha256.ts";
import { utf8Length } from "../../nara/codec/utf8.ts";

/**
 * A named set of records with one schema. Each feature declares its own.
 *
 * @category Service storage
 */
export interface Collection<Value> {
  /** Part of the stored format. It must not contain a slash. */
  readonly name: string;
  readonly schema: v.GenericSchema<unknown, Value>;
  /**
   * Whether the records are written without any action of the user. The first write to any other
   * collection turns on sync with the server, but a write to this collection does not.
   *
   * @internal
   */
  readonly isAutomatic?: boolean;
  /**
   * Whether `set` checks a value at run time, which is necessary if the caller may be untyped.
   *
   * @internal
   */
  readonly validatesWrites?: boolean;
}

/**
 * Declares a collection of records, which a service reads and writes through `userDataService`.
 *
 * @param name a unique name without a slash
 * @param schema the valibot schema of a record. Records that do not match it are unreadable
 */
export const collection = <Value>(
  name: string,
  schema: v.GenericSchema<unknown, Value>,
  options?: Pick<Collection<Value>, "isAutomatic">,
): Collection<Value> => ({ name, schema, ...options });

/**
 * The maximum size of a record's JSON in UTF-8. Every record must fit into a single upload to the
 * server (replication.ts).
 */
export const maxRecordBytes = 60 * 1024;
const timestampDigits = 12;

export interface DataRecord {
  /** `COLLECTION/ID`. */
  readonly key: string;
  /**
   * A hybrid logical timestamp in milliseconds, followed by a hash of the value to break ties, both
   * in hex. Versions are compared as strings.
   */
  readonly version: string;
  /** Null is a tombstone. */
  readonly value: unknown;
}

/**
 * The schema of a record. The value is validated only when it is read, so records from a newer app
 * version pass through unchanged.
 */
export const recordSchema = v.object({
  key: v.pipe(v.string(), v.includes("/")),
  version: v.pipe(v.string(), v.regex(/^[0-7][0-9a-f]{19}$/)),
  value: v.unknown(),
}) satisfies v.GenericSchema<unknown, DataRecord>;

export function createRecord(key: string, value: unknown, timestampMs: number): DataRecord {
  const timestamp = Math.floor(timestampMs).toString(16).padStart(timestampDigits, "0");
  return { key, version: timestamp + hashOf(value), value };
}

const hashOf = (value: unknown): string => sha256Hex(JSON.stringify(value)).slice(0, 8);

/** Returns whether a record still has the value with which it was created. */
export const isIntact = ({ version, value }: DataRecord): boolean =>
  version.endsWith(hashOf(value));

export const recordKey = ({ name }: Collection<unknown>, id: string): string => `${name}/${id}`;

export function splitKey(key: string): [collection: string, id: string] {
  const slash = key.indexOf("/");
  return [key.slice(0, slash), key.slice(slash + 1)];
}

export const timestampMsOf = ({ version }: DataRecord): number =>
  Number.parseInt(version.slice(0, timestampDigits), 16);

export const recordBytes = (record: DataRecord): number => utf8Length(JSON.stringify(record));

/** Of two copies of one version, an intact one wins over a damaged one. */
export const supersedes = (record: DataRecord, current: DataRecord | undefined): boolean =>
  current === undefined ||
  record.version > current.version ||
  (record.version === current.version && !isIntact(current) && isIntact(record));

/**
 * Whether the user data is synced with the server. The collection has the single id `enabled`,
 * which is absent until the user first creates data.
 */
export const syncSetting = collection("sync", v.boolean(), { isAutomatic: true });
export const syncSettingKey = recordKey(syncSetting, "enabled");
