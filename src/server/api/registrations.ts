/**
 * Registers naras that have a mailbox or synced data. A registration reserves the nara's name and
 * village for a year after its last visit. Ordinary reservations expire much sooner
 * (store/name-row.ts). Renewing a registration also renews the TTL of the nara's synced data.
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
import { lasts, register as registerIn } from "../store/name-row.ts";
import type { NameRows } from "../store/name-rows.ts";
import { encodeJson, type Store, type WriteResult } from "../store/store.ts";
import { tables } from "../store/tables.ts";
import type { ApiCaller, RenewRegistration, SetAsideDeps } from "./handler.ts";
import { listSegments, renewSegments } from "./sync.ts";

export interface RegistrarDeps extends SetAsideDeps, Pick<NameRegistry, "ownerOf"> {
  readonly store: Store;
  readonly clock: Pick<Clock, "nowNs">;
  readonly rows: NameRows;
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
  "pats",
];

export function createRegistrar(deps: RegistrarDeps): Registrar {
  const { store, clock, rows, ownerOf } = deps;
  const slots = store.table(tables.registrations);
  const wrappedCallers = new WeakMap<ApiCaller, ApiCaller>();
  const renewing = new Set<string>();
  /** When each connection's renewal is next due, so that most requests need not check it. */
  const dueAtMs = new WeakMap<ApiCaller, number>();

  async function storeTerm({ name, key }: ApiCaller, dueMs: number): Promise<WriteResult> {
    const row = await rows.update(name, (current, nowMs) => registerIn(current, key, dueMs, nowMs));
    if (typeof row === "string") return row;
    return row.key === key ? "stored" : "failed";
  }

  async function register(caller: ApiCaller): Promise<WriteResult> {
    const { name, key, quota } = caller;
    const row = await rows.read(name);
    if (row.key === key && lasts(row, "registered")) return "stored";
    // A tunnel can outlast its reservation.
    if ((await ownerOf(name)) !== key) return "failed";
    // If the key has older data from under another name, the first renewal is due at once.
    const older = await listSegments(store, key).catch(ignoreStoreError);
    const dueMs = msOf(clock.nowNs()) + (older?.length === 0 ? limits.api.renewalMs : 0);
    const slot = encodeJson({ key });
    const result = await quota.write("registrations", growthOf(undefined, slot), () =>
      slots.create(name, slot),
    );
    // A concurrent or interrupted request may have taken the slot.
    return result === "stored" || (await slots.get(name)) ? storeTerm(caller, dueMs) : result;
  }

  /** Renews a registration if it is due. Resolves with the next due time, or undefined on failure. */
  async function renew(caller: ApiCaller): Promise<number | undefined> {
    if ((await register(caller)) !== "stored") return undefined;
    const { name, key } = caller;
    const nowMs = msOf(clock.nowNs());
    const { renewalDueMs = nowMs } = await rows.read(name);
    if (nowMs < renewalDueMs) return renewalDueMs;
    // A segment that fails twice may be damaged for good, and must not cost the user their name.
    // The registration is renewed anyway, but is due again in a day.
    const isComplete = (await renewSegments(deps, key)) || (await renewSegments(deps, key));
    const nextDueMs = nowMs + (isComplete ? limits.api.renewalMs : dayMs);
    if ((await slots.put(name, encodeJson({ key }))) === "failed") return undefined;
    return (await storeTerm(caller, nextDueMs)) === "stored" ? nextDueMs : undefined;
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
