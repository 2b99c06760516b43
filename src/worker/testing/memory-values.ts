/** An in-memory key-value store with fault injection. */
import type { Database, KeyValueStore } from "../storage/database.ts";

export interface MemoryValues extends Database, KeyValueStore {
  readonly stored: Map<string, unknown>;
  /** Makes every later access fail with this message. Pass undefined to recover. */
  failWith(reason: string | undefined): void;
}

export function createMemoryValues(entries: Readonly<Record<string, unknown>> = {}): MemoryValues {
  const stored = new Map(Object.entries(entries));
  let failure: string | undefined;
  const simulateAccess = async (): Promise<void> => {
    await Promise.resolve();
    if (failure !== undefined) throw new Error(failure);
  };
  return {
    stored,
    failWith: (reason) => {
      failure = reason;
    },
    get: async (key) => {
      await simulateAccess();
      return structuredClone(stored.get(key));
    },
    set: async (key, value) => {
      await simulateAccess();
      stored.set(key, structuredClone(value));
    },
    list: async (prefix) => {
      await simulateAccess();
      return structuredClone([...stored].filter(([key]) => key.startsWith(prefix)));
    },
    write: async (batch) => {
      await simulateAccess();
      for (const [key, value] of batch) {
        if (value === undefined) stored.delete(key);
        else stored.set(key, structuredClone(value));
      }
    },
    update: async (key, change) => {
      await simulateAccess();
      stored.set(key, structuredClone(change(structuredClone(stored.get(key)))));
    },
  };
}
