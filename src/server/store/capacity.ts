/** Keeps the tables from filling up: a daily quota for each client IP, and warnings for the operator. */
import { msOf } from "../../nara/base/nanoseconds.ts";
import type { Cancel, Clock } from "../../nara/base/ports.ts";
import type { ServerContext } from "../base/context.ts";
import { dayMs, limits } from "../base/limits.ts";
import type { Store, WriteResult } from "./store.ts";

export type QuotaTable = keyof typeof limits.daily;

/** Net growth, which may be negative. */
export interface Growth {
  readonly entries: number;
  readonly bytes: number;
}

export type DailyQuota = ReturnType<typeof createDailyQuota>;

export const dayOf = (unixMs: number): number => Math.floor(unixMs / dayMs);

/** The growth of a table when `value` replaces `previous`. */
export const growthOf = (previous: Uint8Array | undefined, value: Uint8Array): Growth => ({
  entries: previous === undefined ? 1 : 0,
  bytes: value.length - (previous?.length ?? 0),
});

interface QuotaOptions {
  /** See `Store.maxTableBytes`. */
  readonly maxTableBytes?: number | undefined;
  onExceeded?(): void;
}

/**
 * Limits the durable data that one client IP adds to each table per day (UTC). A table has capacity for
 * more than the daily quota times the lifetime of its entries, so they expire before one IP can fill it.
 * An in-memory table has too few bytes for that, so there each IP is also limited to a share of the total.
 * The counters are in the memory of each server.
 */
export function createDailyQuota(
  clock: Pick<Clock, "nowNs">,
  quotas = limits.daily,
  { maxTableBytes, onExceeded }: QuotaOptions = {},
) {
  const used = new Map<
    QuotaTable,
    Growth & { readonly day: number; readonly totalBytes: number }
  >();

  const add = (table: QuotaTable, growth: Growth): boolean => {
    const day = dayOf(msOf(clock.nowNs()));
    const before = used.get(table)?.day === day ? used.get(table) : undefined;
    const entries = Math.max(0, (before?.entries ?? 0) + growth.entries);
    const bytes = Math.max(0, (before?.bytes ?? 0) + growth.bytes);
    const totalBytes = Math.max(0, (used.get(table)?.totalBytes ?? 0) + growth.bytes);
    const isWithinShare =
      maxTableBytes === undefined || totalBytes <= limits.source.share * maxTableBytes;
    const fits = isWithinShare && entries <= quotas[table].entries && bytes <= quotas[table].bytes;
    if (fits) used.set(table, { day, entries, bytes, totalBytes });
    else onExceeded?.();
    return fits;
  };
  const refund = (table: QuotaTable, { entries, bytes }: Growth): void =>
    void add(table, { entries: -entries, bytes: -bytes });

  return {
    /** Credits data that was added today and has now been deleted. */
    refund,
    /** Runs `write` if the growth fits, and otherwise returns "full". Only a stored write is charged. */
    async write(table: QuotaTable, growth: Growth, write: () => Promise<WriteResult>) {
      const { entries, bytes } = growth;
      // Growth is reserved before the write, and shrinkage is credited after it.
      const reserved = { entries: Math.max(0, entries), bytes: Math.max(0, bytes) };
      if (!add(table, reserved)) return "full";
      const result = await write();
      const freed = { entries: reserved.entries - entries, bytes: reserved.bytes - bytes };
      refund(table, result === "stored" ? freed : reserved);
      return result;
    },
  };
}

const checkIntervalMs = 60_000;
/** Highest first. */
const thresholds = [1, 0.9, 0.8];

/**
 * Warns in the log before a table is full, because a full table rejects new users and mail.
 *
 * Logs each threshold once, and again only after the table has dropped below the lowest one.
 */
export function watchCapacity(
  { clock, log }: Pick<ServerContext, "clock" | "log">,
  store: Pick<Store, "usage">,
): Cancel {
  const loggedThresholds = new Map<string, number>();

  const check = async (): Promise<void> => {
    cancel = clock.after(checkIntervalMs, check);
    for (const [table, { entries, ratio }] of await store.usage()) {
      const threshold = thresholds.find((candidate) => ratio >= candidate);
      if (threshold === undefined) loggedThresholds.delete(table);
      else if (threshold > (loggedThresholds.get(table) ?? 0)) {
        loggedThresholds.set(table, threshold);
        const effect = ratio < 1 ? "will reject new entries at 100 %" : "rejects new entries";
        const text = `the table ${table} is ${Math.floor(ratio * 100)} % full (entries: ${entries}), and ${effect}`;
        log({ level: "warn", service: "store", text });
      }
    }
  };
  let cancel = clock.after(checkIntervalMs, check);
  return () => cancel();
}
