/**
 * Registers naras that have a mailbox or synced data. A registration reserves the nara's name and
 * village for a year after its last visit. Ordinary reservations expire much sooner
 * (store/stored-names.ts, plaza/villages.ts). Renewing a registration also renews the TTL of the
 * nara's synced data.
 */

import { msOf } from "../../nara/base/nanoseconds.ts";
import type { Clock } from "../../nara/base/ports.ts";
import { dayMs, limits } from "../base/limits.ts";
import type { NameRegistry } from "../base/name-registry.ts";
import { growthOf } from "../store/capacity.ts";
import { ignoreStoreError } from "../store/failures.ts";
import { registrationSchema } from "../store/records.ts";
import { decodeEntry, encodeJson, type Store } from "../store/store.ts";
import { tables } from "../store/tables.ts";
import type { ApiCaller, Register, SetAsideDeps } from "./handler.ts";
import { renewSegments } from "./sync.ts";

export interface RegistrarDeps extends SetAsideDeps, Pick<NameRegistry, "ownerOf"> {
  readonly store: Store;
  readonly clock: Pick<Clock, "nowNs">;
  villageOf(name: string): Promise<number | undefined>;
}

export function createRegistrar(deps: RegistrarDeps): Register {
  const { store, clock, villageOf, ownerOf } = deps;
  const table = store.table(tables.registrations);
  const running = new Set<string>();
  /**
   * Caches when each connection's registration is next due, so that most requests need no store
   * read.
   */
  const dueAtMs = new WeakMap<ApiCaller, number>();

  /**
   * Renews a registration if it is due. Resolves with the time of the last renewal, or undefined on
   * failure.
   */
  const renew = async ({ name, key, quota }: ApiCaller): Promise<number | undefined> => {
    // A tunnel can outlast its reservation.
    if ((await ownerOf(name)) !== key) return undefined;
    const nowMs = msOf(clock.nowNs());
    const stored = await table.get(name);
    const previous = decodeEntry(tables.registrations, registrationSchema, stored);
    if (previous && nowMs < previous.renewedAtMs + limits.api.renewalMs)
      return previous.renewedAtMs;
    const village = (await villageOf(name)) ?? previous?.village;
    const write = async (replaced: Uint8Array | undefined, renewedAtMs: number) => {
      const value = encodeJson({ key, village, renewedAtMs });
      const growth = growthOf(replaced, value);
      const result = await quota.write("registrations", growth, () => table.put(name, value));
      return result === "stored" ? value : undefined;
    };
    // The nara may have synced data long before its first registration, if a quota rejected earlier
    // attempts. A new registration is therefore due at once, until that data has been renewed.
    const current = stored ?? (await write(undefined, nowMs - limits.api.renewalMs));
    if (current === undefined) return undefined;
    // A segment that fails twice may be damaged for good, and must not cost the user their name.
    // The registration is renewed anyway, but is due again in a day.
    const isComplete = (await renewSegments(deps, key)) || (await renewSegments(deps, key));
    const renewedAtMs = isComplete ? nowMs : nowMs - limits.api.renewalMs + dayMs;
    return (await write(current, renewedAtMs)) && renewedAtMs;
  };

  return (caller) => {
    if (running.has(caller.name) || msOf(clock.nowNs()) < (dueAtMs.get(caller) ?? 0)) return;
    running.add(caller.name);
    caller.waitUntil(
      renew(caller)
        .catch(ignoreStoreError)
        .then((renewedAtMs) => {
          running.delete(caller.name);
          if (renewedAtMs !== undefined) dueAtMs.set(caller, renewedAtMs + limits.api.renewalMs);
        }),
    );
  };
}
