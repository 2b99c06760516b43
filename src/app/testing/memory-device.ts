/** An in-memory `DeviceStore`, for tests. */
import type { DeviceStore } from "../base/app-ports.ts";

export function createMemoryDevice(): DeviceStore {
  const stored = new Map<string, string>();
  return {
    list: async (prefix) => [...stored].filter(([key]) => key.startsWith(prefix)),
    async write(entries) {
      for (const [key, value] of entries) {
        if (value === undefined) stored.delete(key);
        else stored.set(key, value);
      }
    },
  };
}
