/**
 * Leases give one server of a cluster the exclusive right to a task. If that server fails, its
 * lease expires, and another server can take over.
 */

import type { ServerContext } from "../base/context.ts";
import { compareAndSwap, type Store } from "../store/store.ts";
import { tables } from "../store/tables.ts";

export interface Lease {
  /**
   * Once this returns false it stays false, and another server may acquire the lease within
   * seconds.
   */
  isHeld(): boolean;
  release(): Promise<void>;
}

export interface Leases {
  /**
   * Acquires a lease, and renews it until it is released. Returns undefined if another server holds
   * it, or if it could not be written.
   *
   * @throws {StoreError}
   */
  take(name: string): Promise<Lease | undefined>;
}

/**
 * The leases of a single server, which are always granted. After a restart, the server therefore
 * need not wait for its previous leases to expire.
 */
export const singleServerLeases: Leases = {
  take: async () => ({ isHeld: () => true, release: async () => {} }),
};

const renewEveryMs = 3000;
/**
 * Safety margin: the holder gives up the lease this long before its store entry expires, so that it
 * has stopped before the next holder starts.
 */
const marginMs = 4000;
/** The value of a released lease. */
const released = new Uint8Array();

/**
 * Implements leases as store entries with a TTL. Each entry contains its holder's random token, and
 * is updated by compare-and-swap.
 */
export function createLeases(
  { clock, random }: Pick<ServerContext, "clock" | "random">,
  store: Store,
): Leases {
  const table = store.table(tables.leases);
  const heldMs = tables.leases.ttlMs - marginMs;

  const hold = (name: string, token: Uint8Array, takenAtMs: number): Lease => {
    let untilMs = takenAtMs + heldMs;
    const isHeld = (): boolean => clock.monotonicMs() < untilMs;
    const renew = async (): Promise<void> => {
      const requestedAtMs = clock.monotonicMs();
      const result = await table.replace(name, token, token);
      if (result === "exists") untilMs = 0;
      if (!isHeld()) return;
      if (result === "stored") untilMs = requestedAtMs + heldMs;
      stopRenewing = clock.after(renewEveryMs, () => void renew());
    };
    let stopRenewing = clock.after(renewEveryMs, () => void renew());
    return {
      isHeld,
      async release() {
        stopRenewing();
        untilMs = 0;
        // Use compare-and-swap, because a delayed delete could remove the next holder's entry.
        await table.replace(name, token, released);
      },
    };
  };

  return {
    async take(name) {
      const entry = await table.get(name);
      if (entry !== undefined && entry.length > 0) return undefined;
      const [token, requestedAtMs] = [random.bytes(16), clock.monotonicMs()];
      const result = await compareAndSwap(table, name, entry, token);
      const lease = result === "stored" ? hold(name, token, requestedAtMs) : undefined;
      if (lease?.isHeld()) return lease;
      // The write failed, or was confirmed so late that the lease has already run out.
      await lease?.release();
      return undefined;
    },
  };
}
