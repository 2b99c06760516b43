/** The write-behind storage of the nara cache (nara-cache.ts, invariant 6). */
import { createBackgroundTask } from "../../nara/runtime/background-task.ts";
import type { ServiceContext } from "../../nara/runtime/service.ts";
import type { DeviceStore } from "../base/app-ports.ts";
import { cachePrefixOf, readCache } from "./cached-naras.ts";

/**
 * Reads the cache once, and then writes its changes in batches. Both are retried. The
 * host reports the state of its storage, so a failure is not logged.
 */
export function openCacheStore(
  nara: ServiceContext,
  device: DeviceStore | undefined,
  onRead: (stored: Awaited<ReturnType<typeof readCache>>) => void,
) {
  const { publicKey } = nara.me;
  const changed = new Map<string, object | undefined>();
  let isLoaded = device === undefined;

  const task = createBackgroundTask(
    nara,
    async () => {
      if (device === undefined) return true;
      if (!isLoaded) {
        const stored = await readCache(device, publicKey).catch(() => undefined);
        isLoaded = stored !== undefined;
        if (stored !== undefined) onRead(stored);
        return isLoaded;
      }
      const batch = [...changed];
      const entries = batch.map(
        ([id, value]) => [cachePrefixOf(publicKey) + id, value && JSON.stringify(value)] as const,
      );
      try {
        if (batch.length > 0) await device.write(entries);
      } catch {
        return false;
      }
      for (const [id, value] of batch) if (changed.get(id) === value) changed.delete(id);
      return true;
    },
    () => (changed.size > 0 ? 0 : undefined),
  );

  return {
    isLoaded: () => isLoaded,
    load: async () => void (isLoaded || (await task.run())),
    isChanged: (id: string) => changed.has(id),
    /** Stores a value. Undefined deletes it. */
    put(id: string, value: object | undefined): void {
      if (device === undefined) return;
      changed.set(id, value);
      void task.run();
    },
    flush: task.run,
    stop: () => task.settled().finally(task.stop),
  };
}
