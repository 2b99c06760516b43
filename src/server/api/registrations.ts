/**
 * Registers naras that have a mailbox or synced data. A registration reserves the nara's name and
 * village for a year after its last visit. Ordinary reservations expire much sooner
 * (store/stored-names.ts, villages/villages.ts). Renewing a registration also renews the TTL of the
 * nara's synced data.
 *
 * A nara is registered before its data is accepted. Otherwise its name could expire while its data
 * remains, and neither its user nor an erasure would reach that data.
 */

import { msOf } from "../../nara/base/nanoseconds.ts";
import type { Clock } from "../../nara/base/ports.ts";
import { dayMs } from "../../relay/base/limits.ts";
import type { NameRegistry } from "../../relay/base/name-registry.ts";
import { limits } from "../base/limits.ts";
import { type DailyQuota, growthOf, type QuotaTable } from "../store/capacity.ts";
import { ignoreStoreError } from "../store/failures.ts";
import { readRegistration, registrationSchema } from "../store/records.ts";
import {
  compareAndSwap,
  decodeEntry,
  encodeJson,
  type Store,
  type WriteResult,
} from "../store/store.ts";
import { tables } from "../store/tables.ts";
import type { ApiCaller, RenewRegistration, SetAsideDeps } from "./handler.ts";
import { listSegments, renewSegments } from "./sync.ts";

export interface RegistrarDeps extends SetAsideDeps, Pick<NameRegistry, "ownerOf"> {
  readonly store: Store;
  readonly clock: Pick<Clock, "nowNs">;
  villageOf(name: string): Promise<number | undefined>;
}

export interface Registrar {
  /**
   * Returns the caller with a quota that registers it before adding long-lived data. If that is not
   * possible, the write is refused. The same caller always gives the same result.
   */
  withRegistration(caller: ApiCaller): ApiCaller;
  readonly renewRegistration: RenewRegistration;
}

const longLivedTables: readonly QuotaTable[] = [
  "mailboxes",
  "segments",
  "recovery",
  "pushSubscriptions",
];

export function createRegistrar(deps: RegistrarDeps): Registrar {
  const { store, clock, villageOf, ownerOf } = deps;
  const table = store.table(tables.registrations);
  const wrappedCallers = new WeakMap<ApiCaller, ApiCaller>();
  const renewing = new Set<string>();
  /** When each connection's renewal is next due, so that most requests need not check it. */
  const dueAtMs = new WeakMap<ApiCaller, number>();

  async function register({ name, key, quota }: ApiCaller): Promise<WriteResult> {
    const isRegistered = async () => (await readRegistration(store, name))?.key === key;
    if (await isRegistered()) return "stored";
    // A tunnel can outlast its reservation.
    if ((await ownerOf(name)) !== key) return "failed";
    // If the key has older data from under another name, the first renewal is due at once.
    const older = await listSegments(store, key).catch(ignoreStoreError);
    const renewedAtMs = msOf(clock.nowNs()) - (older?.length === 0 ? 0 : limits.api.renewalMs);
    const value = encodeJson({ key, village: await villageOf(name), renewedAtMs });
    const result = await quota.write("registrations", growthOf(undefined, value), () =>
      table.create(name, value),
    );
    // A concurrent request of the same nara may have been faster.
    return result === "stored" || (await isRegistered()) ? "stored" : result;
  }

  /** Renews a registration if it is due. Resolves with the next due time, or undefined on failure. */
  async function renew(caller: ApiCaller): Promise<number | undefined> {
    if ((await register(caller)) !== "stored") return undefined;
    const { name, key } = caller;
    const nowMs = msOf(clock.nowNs());
    const stored = await table.get(name);
    const previous = decodeEntry(tables.registrations, registrationSchema, stored);
    if (previous && nowMs < previous.renewedAtMs + limits.api.renewalMs)
      return previous.renewedAtMs + limits.api.renewalMs;
    const village = (await villageOf(name)) ?? previous?.village;
    // A segment that fails twice may be damaged for good, and must not cost the user their name.
    // The registration is renewed anyway, but is due again in a day.
    const isComplete = (await renewSegments(deps, key)) || (await renewSegments(deps, key));
    const nextDueMs = nowMs + (isComplete ? limits.api.renewalMs : dayMs);
    const value = encodeJson({ key, village, renewedAtMs: nextDueMs - limits.api.renewalMs });
    return (await compareAndSwap(table, name, stored, value)) === "stored" ? nextDueMs : undefined;
  }

  const registeringQuota = (caller: ApiCaller): DailyQuota => ({
    ...caller.quota,
    write: (target, growth, write) =>
      caller.quota.write(target, growth, async () => {
        const addsData =
          longLivedTables.includes(target) && (growth.entries > 0 || growth.bytes > 0);
        const registered = addsData ? await register(caller) : "stored";
        return registered === "stored" ? write() : registered;
      }),
  });

  return {
    withRegistration(caller) {
      const wrapped = wrappedCallers.get(caller) ?? { ...caller, quota: registeringQuota(caller) };
      wrappedCallers.set(caller, wrapped);
      return wrapped;
    },
    renewRegistration(caller) {
      if (renewing.has(caller.name) || msOf(clock.nowNs()) < (dueAtMs.get(caller) ?? 0)) return;
      renewing.add(caller.name);
      caller.waitUntil(
        renew(caller)
          .catch(ignoreStoreError)
          .then((nextDueMs) => {
            renewing.delete(caller.name);
            if (nextDueMs !== undefined) dueAtMs.set(caller, nextDueMs);
          }),
      );
    },
  };
}
