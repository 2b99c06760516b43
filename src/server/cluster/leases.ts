/** A lease lets exactly one server do a piece of work. If that server ends, another one can take it. */

import type { ServerContext } from "../base/context.ts";
import { limits } from "../base/limits.ts";
import { compareAndSwap, type Store, tables } from "../store/store.ts";

export interface Lease {
  /** Once this is false, another server may have the lease in a few seconds. It stays false. */
  isHeld(): boolean;
  release(): Promise<void>;
}

export interface Leases {
  /** Undefined if another server has it. It is renewed until it is released. */
  take(name: string): Promise<Lease | undefined>;
}

/** A server without others has every lease, and need not wait for that of its own earlier run. */
export const soleLeases: Leases = {
  take: async () => ({ isHeld: () => true, release: async () => {} }),
};

const renewEveryMs = 3000;
/** The holder gives up this long before its entry expires, so that it has stopped when the next one starts. */
const marginMs = 4000;
const released = new Uint8Array();

/** A lease is an entry with a random value that expires. */
export function createLeases(
  { clock, random }: Pick<ServerContext, "clock" | "random">,
  store: Store,
): Leases {
  const table = store.table(tables.leases);
  const heldMs = limits.store.leases.keptMs - marginMs;

  const hold = (name: string, token: Uint8Array, takenAtMs: number): Lease => {
    let untilMs = takenAtMs + heldMs;
    const isHeld = (): boolean => clock.monotonicMs() < untilMs;
    const renew = async (): Promise<void> => {
      const askedAtMs = clock.monotonicMs();
      const result = await table.replace(name, token, token);
      if (result === "exists") untilMs = 0;
      if (!isHeld()) return;
      if (result === "stored") untilMs = askedAtMs + heldMs;
      stopRenewing = clock.after(renewEveryMs, () => void renew());
    };
    let stopRenewing = clock.after(renewEveryMs, () => void renew());
    return {
      isHeld,
      async release() {
        stopRenewing();
        untilMs = 0;
        // A deletion that is late could remove the entry of the next holder.
        await table.replace(name, token, released);
      },
    };
  };

  return {
    async take(name) {
      const entry = await table.get(name);
      if (entry !== undefined && entry.length > 0) return undefined;
      const [token, askedAtMs] = [random.bytes(16), clock.monotonicMs()];
      const result = await compareAndSwap(table, name, entry, token);
      const lease = result === "stored" ? hold(name, token, askedAtMs) : undefined;
      if (lease?.isHeld()) return lease;
      // The store may have answered so late that the lease is over already.
      await lease?.release();
      return undefined;
    },
  };
}
