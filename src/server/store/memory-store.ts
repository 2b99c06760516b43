import type { Clock } from "../../nara/base/ports.ts";
import { createLocalStore } from "./local-store.ts";
import type { Store } from "./store.ts";

/** A store that forgets everything when the process ends. */
export function createMemoryStore(clock: Clock): Store {
  return createLocalStore(clock, () => {
    const values = new Map<string, Uint8Array>();
    return {
      load: async () => [],
      read: async (key) => values.get(key)?.slice(),
      async write(key, value) {
        values.set(key, value);
        return true;
      },
      remove: async (key) => values.delete(key),
    };
  });
}
