/**
 * The port for persistent storage on the user's device: a key-value store of strings. Several naras
 * may share one store, because every key contains the public key or id of its nara.
 */
export interface DeviceStore {
  /** True for an in-memory fallback, which does not count as a copy of the user's data. */
  readonly isVolatile?: boolean;
  /** Returns all entries whose key starts with `prefix`, in any order. Rejects if the read fails. */
  list(prefix: string): Promise<Iterable<readonly [key: string, value: string]>>;
  /** Writes all entries atomically; `undefined` deletes a key. Rejects if they were not persisted. */
  write(entries: readonly (readonly [key: string, value: string | undefined])[]): Promise<void>;
}
