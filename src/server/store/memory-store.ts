import { LRUCache } from "lru-cache";
import type { Clock } from "../../nara/base/ports.ts";
import { limits } from "../base/limits.ts";
import { createLocalStore } from "./local-store.ts";
import type { Store } from "./store.ts";

/**
 * A store that forgets everything when the process ends.
 *
 * One client IP can write more bytes in a few days than fit into memory. So that newcomers are still
 * served, a table evicts its least recently used values. Devices upload them again, as after a restart.
 */
export function createMemoryStore(
  clock: Clock,
  maxTableBytes = limits.server.memoryTableBytes,
): Store {
  return createLocalStore(clock, (_name, onEvicted) => {
    const values = new LRUCache<string, Uint8Array>({
      maxSize: maxTableBytes,
      sizeCalculation: (value) => Math.max(1, value.length),
      dispose(_value, key, reason) {
        if (reason === "evict") onEvicted(key);
      },
    });
    return {
      load: async () => [],
      read: async (key) => values.get(key)?.slice(),
      write: async (key, value) => values.set(key, value).has(key),
      remove: async (key) => values.delete(key),
    };
  });
}
