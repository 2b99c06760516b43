/**
 * Protects the store's tables from filling up, with a daily quota for each client IP and with
 * warnings for the operator.
 */

import { msOf } from "../../nara/base/nanoseconds.ts";
import type { Cancel, Clock } from "../../nara/base/ports.ts";
import { dayMs } from "../../relay/base/limits.ts";
import type { NameQuota } from "../../relay/base/name-registry.ts";
import type { ServerContext } from "../base/context.ts";
import { limits } from "../base/limits.ts";
import { ignoreStoreError, onStoreError } from "./failures.ts";
import type { Store, WriteResult } from "./store.ts";
import { tables } from "./tables.ts";

export type QuotaTable = keyof typeof limits.daily;

/** The net change in a table's size. Both values may be negative. */
export interface Growth {
  readonly entries: number;
  readonly bytes: number;
}

/** What one client IP may add to the store. */
export interface DailyQuota extends NameQuota {
  /** Refunds the quota for data that was added today and has now been deleted. */
  refund(table: QuotaTable, growth: Growth): void;
  /**
   * Runs `write` if the growth is within the quota, and otherwise returns "full". The quota is
   * only charged if the write succeeds. A `StoreError` counts as "failed".
   */
  write(table: QuotaTable, growth: Growth, write: () => Promise<WriteResult>): Promise<WriteResult>;
}

export const dayOf = (unixMs: number): number => Math.floor(unixMs / dayMs);

/** Returns how much a table grows when `value` replaces `previous`. */
export const growthOf = (previous: Uint8Array | undefined, value: Uint8Array): Growth => ({
  entries: previous === undefined ? 1 : 0,
  bytes: value.length - (previous?.length ?? 0),
});

/** The limits of a store that is too small for the daily quotas alone to protect it. */
export interface StoreSize {
  /** The byte limit of each table, if the store is in memory. */
  readonly maxTableBytes?: number | undefined;
  readonly maxUsers?: number;
}

interface QuotaOptions extends StoreSize {
  onExceeded?(): void;
}

const noGrowth: Growth = { entries: 0, bytes: 0 };
const sumOf = (a: Growth, b: Growth): Growth => ({
  entries: Math.max(0, a.entries + b.entries),
  bytes: Math.max(0, a.bytes + b.bytes),
});

/**
 * Creates the quota that limits how much one client IP adds to each table per day (UTC).
 * The quotas are so low that an IP's entries expire before that IP can fill a table. A store in
 * memory or with a low `--max-users` is smaller, so each IP is also limited to a share of its size.
 * The counters are in memory, and are not shared between servers.
 */
export function createDailyQuota(
  clock: Pick<Clock, "nowNs">,
  quotas = limits.daily,
  { maxTableBytes = Infinity, maxUsers = Infinity, onExceeded }: QuotaOptions = {},
): DailyQuota {
  const used = new Map<
    QuotaTable,
    { readonly day: number; readonly today: Growth; readonly total: Growth }
  >();
  const { share, minSlots } = limits.clientIp;

  const hasItsShareOfUsers = (): boolean =>
    (used.get("registrations")?.total.entries ?? 0) >= Math.max(minSlots, share * maxUsers);

  const add = (table: QuotaTable, growth: Growth): boolean => {
    const day = dayOf(msOf(clock.nowNs()));
    const before = used.get(table);
    const today = sumOf(before?.day === day ? before.today : noGrowth, growth);
    const total = sumOf(before?.total ?? noGrowth, growth);
    const addsUser = (table === "names" || table === "registrations") && growth.entries > 0;
    const isWithinShare =
      total.bytes <= share * maxTableBytes && !(addsUser && hasItsShareOfUsers());
    const fits =
      isWithinShare && today.entries <= quotas[table].entries && today.bytes <= quotas[table].bytes;
    if (fits) used.set(table, { day, today, total });
    else onExceeded?.();
    return fits;
  };
  const refund = (table: QuotaTable, { entries, bytes }: Growth): void =>
    void add(table, { entries: -entries, bytes: -bytes });

  return {
    refund,
    /** Reservations have a fixed size, so only their number is limited. */
    chargeName() {
      const growth = { entries: 1, bytes: 0 };
      return add("names", growth) ? () => refund("names", growth) : undefined;
    },
    async write(table: QuotaTable, growth: Growth, write: () => Promise<WriteResult>) {
      const { entries, bytes } = growth;
      // Growth is reserved before the write, and shrinkage is credited after it.
      const reserved = { entries: Math.max(0, entries), bytes: Math.max(0, bytes) };
      if (!add(table, reserved)) return "full";
      const result = await write().catch(onStoreError(() => "failed"));
      const freed = { entries: reserved.entries - entries, bytes: reserved.bytes - bytes };
      refund(table, result === "stored" ? freed : reserved);
      return result;
    },
  };
}

const checkIntervalMs = 60_000;
/** The usage ratio from which the operator is warned. */
export const nearlyFullRatio = 0.8;
/** Usage ratios at which a warning is logged, highest first. */
const thresholds = [1, 0.9, nearlyFullRatio];

/**
 * Periodically checks the usage of all tables, and logs a warning before one is full, because a
 * full table rejects new users and mail. Each threshold is logged once, and again only after the
 * table has dropped below the lowest threshold (hysteresis).
 */
export function watchCapacity(
  { clock, log }: Pick<ServerContext, "clock" | "log">,
  store: Pick<Store, "usage">,
): Cancel {
  const loggedThresholds = new Map<string, number>();

  const check = async (): Promise<void> => {
    cancel = clock.after(checkIntervalMs, check);
    const usage = await store.usage().catch(ignoreStoreError);
    for (const [table, { entries, ratio }] of usage ?? []) {
      const threshold = thresholds.find((candidate) => ratio >= candidate);
      if (threshold === undefined) loggedThresholds.delete(table);
      else if (threshold > (loggedThresholds.get(table) ?? 0)) {
        loggedThresholds.set(table, threshold);
        const effect = ratio < 1 ? "will reject new entries at 100 %" : "rejects new entries";
        const remedy =
          table === tables.registrations.name ? ". Raise the limit with `--max-users N`" : "";
        const text = `the table ${table} is ${Math.floor(ratio * 100)} % full (entries: ${entries}), and ${effect}${remedy}`;
        log({ level: "warn", service: "store", text });
      }
    }
  };
  let cancel = clock.after(checkIntervalMs, check);
  return () => cancel();
}
