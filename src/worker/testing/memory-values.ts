/** An in-memory key-value store with fault injection. */

import type { Database } from "../../adapters/database.ts";
import type { KeyValueStore } from "../../app/base/app-ports.ts";

export interface MemoryValues extends Database, KeyValueStore {
  readonly stored: Map<string, unknown>;
  /** Makes every later access to keys with this prefix fail. Pass undefined to recover. */
  failWith(reason: string | undefined, prefix?: string): void;
}

export function createMemoryValues(entries: Readonly<Record<string, unknown>> = {}): MemoryValues {
  const stored = new Map(Object.entries(entries));
  let failure: string | undefined;
  let failingPrefix = "";
  const simulateAccess = async (...keys: string[]): Promise<void> => {
    await Promise.resolve();
    if (failure !== undefined && keys.some((key) => key.startsWith(failingPrefix)))
      throw new Error(failure);
  };
  return {
    stored,
    failWith: (reason, prefix = "") => {
      failingPrefix = prefix;
      failure = reason;
    },
    get: async (key) => {
      await simulateAccess(key);
      return structuredClone(stored.get(key));
    },
    set: async (key, value) => {
      await simulateAccess(key);
      stored.set(key, structuredClone(value));
    },
    list: async (prefix) => {
      await simulateAccess(prefix);
      return structuredClone([...stored].filter(([key]) => key.startsWith(prefix)));
    },
    write: async (batch) => {
      await simulateAccess(...batch.map(([key]) => key));
      for (const [key, value] of batch) {
        if (value === undefined) stored.delete(key);
        else stored.set(key, structuredClone(value));
      }
    },
    update: async (key, change) => {
      await simulateAccess(key);
      stored.set(key, structuredClone(change(structuredClone(stored.get(key)))));
    },
  };
}
