/**
 * A nara that has a mailbox or a synced copy is registered: its name and village are reserved for a year
 * after its last visit. Those of other naras expire much earlier (relay/names.ts, plaza/villages.ts).
 */

import { msOf } from "../../nara/base/nanoseconds.ts";
import type { Clock } from "../../nara/base/ports.ts";
import { limits } from "../base/limits.ts";
import { growthOf } from "../store/capacity.ts";
import { registrationSchema } from "../store/records.ts";
import { decodeJson, encodeJson, type Store, tables } from "../store/store.ts";
import type { ApiCaller, Register } from "./handler.ts";
import { renewSegments } from "./sync.ts";

export interface RegistrarDeps {
  readonly store: Store;
  readonly clock: Pick<Clock, "nowNs">;
  villageOf(name: string): Promise<number | undefined>;
}

export function createRegistrar({ store, clock, villageOf }: RegistrarDeps): Register {
  const table = store.table(tables.registrations);
  const running = new Set<string>();
  /** When the registration of each connection is due again, so that most requests read nothing. */
  const dueAtMs = new WeakMap<ApiCaller, number>();

  /** Resolves with the time of the last renewal, or undefined if it failed. */
  const renew = async ({ name, key, quota }: ApiCaller): Promise<number | undefined> => {
    const nowMs = msOf(clock.nowNs());
    const stored = await table.get(name);
    const previous = decodeJson(registrationSchema, stored);
    if (previous !== undefined) {
      if (nowMs < previous.renewedAtMs + limits.api.renewalMs) return previous.renewedAtMs;
      if (!(await renewSegments(store, key))) return undefined;
    }
    const village = (await villageOf(name)) ?? previous?.village;
    const value = encodeJson({ key, village, renewedAtMs: nowMs });
    const growth = growthOf(stored, value);
    const result = await quota.write("registrations", growth, () => table.put(name, value));
    if (result !== "stored") return undefined;
    // Data can be older than the first registration, if a quota has delayed that.
    if (previous === undefined) await renewSegments(store, key);
    return nowMs;
  };

  return (caller) => {
    if (running.has(caller.name) || msOf(clock.nowNs()) < (dueAtMs.get(caller) ?? 0)) return;
    running.add(caller.name);
    caller.waitUntil(
      renew(caller).then((renewedAtMs) => {
        running.delete(caller.name);
        if (renewedAtMs !== undefined) dueAtMs.set(caller, renewedAtMs + limits.api.renewalMs);
      }),
    );
  };
}
