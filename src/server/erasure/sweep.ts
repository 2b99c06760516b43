/**
 * The sweep applies the erasure rules to the whole store. It removes the mentions of erased naras
 * from others' entries, and whatever an interrupted erasure has left behind.
 *
 * One sweep serves all pending erasures. Its state is in the store, so the servers of a cluster
 * share one schedule, and an interrupted sweep resumes with the table that it had reached.
 */

import * as v from "valibot";
import { msOf } from "../../nara/base/nanoseconds.ts";
import type { Clock } from "../../nara/base/ports.ts";
import { err, ok, type Result } from "../../nara/base/result.ts";
import { sleep } from "../../nara/base/retry.ts";
import { limits } from "../base/limits.ts";
import type { Leases } from "../cluster/leases.ts";
import { isUpgradable, readFormat } from "../store/format.ts";
import { decodeJson, encodeJson, type Store, StoreError, type Table } from "../store/store.ts";
import { tables } from "../store/tables.ts";
import { orFailed, purgeEntry } from "./erase.ts";
import { type ErasureRule, tablesWithRules } from "./rules.ts";
import {
  createErasedSet,
  type ErasureRecords,
  type NaraSet,
  type PendingErasure,
  pendingKeyOf,
  readErasureRecords,
  writeTombstones,
} from "./tombstones.ts";

export interface SweepDeps {
  /** The unfiltered store. */
  readonly store: Store;
  readonly clock: Clock;
  showProgress?(line: string): void;
}

const stateKey = "sweep";
const progressSchema = v.object({
  status: v.literal("running"),
  /** The sweep serves the erasures up to this time. */
  cutoffMs: v.number(),
  sweptTables: v.array(v.string()),
});
const stateSchema = v.variant("status", [
  progressSchema,
  v.object({ status: v.picklist(["complete", "incomplete"]), endedMs: v.number() }),
]);
type Progress = v.InferOutput<typeof progressSchema>;
type SweepState = v.InferOutput<typeof stateSchema>;

/** Called before each step. It may pause the sweep, or reject to abort it. */
type Pace = () => Promise<void>;

/** By this time after an erasure, even a server that missed its announcement filters its writes. */
const propagationMs = 2 * limits.hosting.tombstoneReloadMs;
/** Entries that are read concurrently. Each has up to 1 MB. */
const batchSize = 16;
/** A background sweep works in time slices, and then pauses for a multiple of the time it used. */
const pacing = { sliceMs: 10, pauseFactor: 4, maxPauseMs: 2000 };

/**
 * Sweeps immediately and at full speed. An error says what remains to be done.
 *
 * @throws {StoreError}
 */
export async function sweepNow(deps: SweepDeps): Promise<Result<void>> {
  const { store, clock } = deps;
  const format = await readFormat(store);
  // The first write upgrades old data, so a damaged entry must stop the sweep before that.
  if (format.ok && isUpgradable(format.value))
    for (const spec of [tables.erasures, ...tablesWithRules.map(({ spec }) => spec)])
      for await (const _ of store.table(spec).scan());
  return sweep(deps, startAt(msOf(clock.nowNs())), async () => {});
}

/**
 * Runs a paced sweep if one is due and no other server is running it.
 *
 * @throws if the store fails, the lease is lost, or `signal` aborts. A later call resumes the sweep
 */
export async function sweepIfDue(
  deps: SweepDeps & { readonly leases: Leases },
  records: ErasureRecords,
  signal: AbortSignal,
): Promise<Result<void>> {
  const { store, clock, leases } = deps;
  const plan = async () => planSweep(await readState(store), records, msOf(clock.nowNs()));
  const isDue = records.tombstones.size > 0 && (await plan()) !== undefined;
  const lease = isDue ? await leases.take("erasure sweep") : undefined;
  if (lease === undefined) return ok(undefined);

  let sliceStartMs = clock.monotonicMs();
  const pace: Pace = async () => {
    const usedMs = clock.monotonicMs() - sliceStartMs;
    if (usedMs >= pacing.sliceMs) {
      await sleep(clock, Math.min(usedMs * pacing.pauseFactor, pacing.maxPauseMs));
      sliceStartMs = clock.monotonicMs();
    }
    signal.throwIfAborted();
    if (!lease.isHeld()) throw new Error("its lease has expired");
  };
  try {
    // Plan again, because the previous holder of the lease may just have finished.
    const progress = await plan();
    return progress ? await sweep(deps, progress, pace) : ok(undefined);
  } finally {
    await lease.release();
  }
}

const startAt = (cutoffMs: number): Progress => ({ status: "running", cutoffMs, sweptTables: [] });

/** Returns whether only a wrong clock can have stored this time. Nothing waits for such a time. */
const isMisdated = (atMs: number, nowMs: number): boolean => atMs > nowMs + propagationMs;

/** Returns the sweep to start or resume in a store with tombstones, or undefined if none is due. */
function planSweep(
  state: SweepState | undefined,
  { pending }: ErasureRecords,
  nowMs: number,
): Progress | undefined {
  const cutoffMs = nowMs - propagationMs;
  if (state?.status === "running")
    return isMisdated(state.cutoffMs, nowMs) ? startAt(cutoffMs) : state;
  const isTooSoon = state && nowMs < state.endedMs + limits.hosting.sweepIntervalMs;
  if (isTooSoon && !isMisdated(state.endedMs, nowMs)) return undefined;
  // Imported tombstones may have no pending record, and need one complete sweep.
  const isDue =
    pending.length > 0
      ? pending.some(({ atMs }) => atMs <= cutoffMs || isMisdated(atMs, nowMs))
      : state?.status !== "complete";
  return isDue ? startAt(cutoffMs) : undefined;
}

async function sweep(
  { store, clock, showProgress }: SweepDeps,
  progress: Progress,
  pace: Pace,
): Promise<Result<void>> {
  const { tombstones, pending } = await readErasureRecords(store);
  const erased = createErasedSet(tombstones);
  const sweptTables = [...progress.sweptTables];
  const failures = new Set<string>();
  for (const { spec, rule } of tablesWithRules) {
    if (sweptTables.includes(spec.name)) continue;
    await pace();
    showProgress?.(`Sweeping ${spec.name}`);
    await writeState(store, { ...progress, sweptTables });
    if (await sweepTable(store.table(spec), rule, erased, pace)) sweptTables.push(spec.name);
    else failures.add(`some entries of the table ${spec.name} cannot be read or written`);
  }
  await writeState(store, { ...progress, sweptTables });
  // Compaction is expensive, so its failure ends the sweep instead of leaving it to be resumed.
  if ((await orFailed(() => store.compact())) === "failed")
    failures.add("the store cannot be compacted");

  // A misdated erasure may be newer than the tables that a resumed sweep has skipped.
  const isServed = ({ atMs }: PendingErasure): boolean =>
    atMs <= progress.cutoffMs ||
    (progress.sweptTables.length === 0 && isMisdated(atMs, msOf(clock.nowNs())));
  const served = failures.size > 0 ? [] : pending.filter(isServed);
  for (const erasure of served) {
    await pace();
    if ((await writeTombstones(store, erasure)) !== "stored")
      failures.add("some tombstones cannot be written");
    else await store.table(tables.erasures).delete(pendingKeyOf(erasure));
  }
  const status = failures.size === 0 ? "complete" : "incomplete";
  await writeState(store, { status, endedMs: msOf(clock.nowNs()) });
  return status === "complete" ? ok(undefined) : err([...failures].join("; "));
}

/**
 * Purges a table, and returns whether that succeeded for every entry. It lists the keys, because a
 * scan would end at an unreadable entry, and would read values that most rules do not need.
 */
async function sweepTable(table: Table, rule: ErasureRule, erased: NaraSet, pace: Pace) {
  const keys = await orFailed(() => table.list(""));
  if (keys === "failed") return false;
  const read = async (key: string) => ({
    key,
    value: rule.redact && (await orFailed(() => table.get(key))),
  });
  let isComplete = true;
  for (let start = 0; start < keys.length; start += batchSize) {
    const batch = await Promise.all(keys.slice(start, start + batchSize).map(read));
    for (const { key, value } of batch) {
      await pace();
      const isAffected =
        value === "failed" ||
        rule.matchesKey?.(key, erased) ||
        (value && rule.redact?.(value, erased) !== value);
      if (!isAffected) continue;
      if ((await orFailed(() => purgeEntry(table, rule, key, erased))) === "failed")
        isComplete = false;
    }
  }
  return isComplete;
}

/** An invalid state counts as none, which at worst repeats a sweep. */
async function readState(store: Store): Promise<SweepState | undefined> {
  const stored = await store.table(tables.meta).get(stateKey);
  return stored && decodeJson(stateSchema, stored);
}

async function writeState(store: Store, state: SweepState): Promise<void> {
  if ((await store.table(tables.meta).put(stateKey, encodeJson(state))) !== "stored")
    throw new StoreError("the state of the sweep cannot be written");
}
