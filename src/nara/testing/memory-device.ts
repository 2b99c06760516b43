/** A device that keeps its texts in memory, for tests. */
import type { DeviceStore } from "../base/device-store.ts";

export function createMemoryDevice(): DeviceStore {
  const texts = new Map<string, string>();
  return {
    read: async (key) => texts.get(key),
    async write(key, text) {
      texts.set(key, text);
      return true;
    },
  };
}
