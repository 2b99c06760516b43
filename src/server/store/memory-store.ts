import type { Clock } from "../../nara/base/ports.ts";
import { limits } from "../base/limits.ts";
import { createLocalStore } from "./local-store.ts";
import type { Store } from "./store.ts";

/** A store that forgets everything when the process ends. */
export function createMemoryStore(clock: Clock): Store {
  const maxTableBytes = limits.server.memoryTableBytes;
  const store = createLocalStore(clock, () => {
    const values = new Map<string, Uint8Array>();
    let bytes = 0;
    const sizeOf = (key: string): number => values.get(key)?.length ?? 0;
    return {
      load: async () => [],
      usedRatio: () => bytes / maxTableBytes,
      read: async (key) => values.get(key)?.slice(),
      async write(key, value) {
        const total = bytes + value.length - sizeOf(key);
        if (total > maxTableBytes) return false;
        bytes = total;
        values.set(key, value);
        return true;
      },
      async remove(key) {
        bytes -= sizeOf(key);
        return values.delete(key);
      },
    };
  });
  return { ...store, maxTableBytes };
}
