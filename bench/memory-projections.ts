/**
 * Measures the projections and the lives: the cost of each added or forgotten event, and of reading the
 * lives and the clout of all naras.
 */
import { msOf } from "../src/nara/base/nanoseconds.ts";
import type { SyncEvent } from "../src/nara/events/sync-event.ts";
import type { AddedEvent, ForgottenEvent } from "../src/nara/ledger/ledger.ts";
import { createProjections } from "../src/nara/projections/projections.ts";
import { createWatchedLives } from "../src/nara/testing/watched-lives.ts";
import type { EventMix } from "./event-mix.ts";
import { median, printMeasurement } from "./report.ts";

/** For all projections together. */
const perEventBudgetUs = 5;
/** For the lives of 500 naras at 320 000 events. */
const livesBudgetMs = 5;
/** For the clout of all naras: the duration of one frame. */
const cloutBudgetMs = 16;
const evidenceMs = 600_000;
const runs = 9;
const rounds = 3;
/** A nara with 320 000 events has run for a long time, so its code is compiled. */
const warmUpEvents = 20_000;

/** @param nowNs must not be before the newest event. */
export function reportProjections(mix: EventMix, nowNs: bigint): void {
  measure({ ...mix, events: mix.events.slice(0, warmUpEvents) }, nowNs);
  const all = Array.from({ length: rounds }, () => measure(mix, nowNs));
  const middle = (figure: keyof ProjectionCosts): number =>
    median(all.map((figures) => figures[figure]));
  const inUs = { unit: "µs", budget: `≤ ${perEventBudgetUs} µs` };
  for (const [name, figure] of [
    ["an added event, all projections", middle("addedUs")],
    ["a forgotten event, all projections", middle("forgottenUs")],
  ] as const) {
    printMeasurement({ name, figure, ...inUs, isWithinBudget: figure <= perEventBudgetUs });
  }
  const crowd = `of ${mix.naras.length} at ${mix.events.length} events`;
  for (const [name, figure, budgetMs] of [
    ["lives", middle("firstMs"), livesBudgetMs],
    ["lives after a new event about each", middle("afterNewsMs"), livesBudgetMs],
    ["clout", middle("cloutMs"), cloutBudgetMs],
  ] as const) {
    const budget = `≤ ${budgetMs} ms`;
    printMeasurement({
      name: `${name} ${crowd}`,
      figure,
      unit: "ms",
      budget,
      isWithinBudget: figure <= budgetMs,
    });
  }
}

type ProjectionCosts = ReturnType<typeof measure>;

function measure({ naras, events }: EventMix, nowNs: bigint) {
  const nowS = Number(nowNs / 1_000_000_000n);
  const ledger = createEventSource();
  const { clout } = createProjections(ledger, observer);
  // Each nara has the evidence of ten minutes, which is as much as the lives keep.
  const nowMs = msOf(nowNs);
  const { lives, passUntil } = createWatchedLives(nowMs - evidenceMs);
  for (let atMs = nowMs - evidenceMs; atMs <= nowMs; atMs += 30_000) {
    passUntil(atMs);
    for (const { name } of naras) lives.takeContact(name, atMs);
  }
  const perEventUs = (announce: (event: SyncEvent) => void): number =>
    (durationMs(() => events.forEach(announce)) * 1000) / events.length;
  const livesOfAll = (): number =>
    durationMs(() => {
      for (const { name } of naras) lives.lifeOf(name);
    });
  const livesAfterNews = (_: unknown, run: number): number => {
    const atMs = nowMs + (run + 1) * 1000;
    passUntil(atMs);
    for (const { name } of naras) lives.takeContact(name, atMs);
    return livesOfAll();
  };

  return {
    addedUs: perEventUs(ledger.announceAdded),
    firstMs: livesOfAll(),
    afterNewsMs: median(Array.from({ length: runs }, livesAfterNews)),
    cloutMs: median(
      Array.from({ length: runs }, (_, at) => durationMs(() => clout.scores(nowS + at))),
    ),
    forgottenUs: perEventUs(ledger.announceForgotten),
  };
}

const observer = {
  soulText: "3Zn5QMKZV7diReCnutkHXYYobgbh6zUwSmUHxDtGec7hipSRdz6M5bV",
  personality: { agreeableness: 50, sociability: 50, chill: 50 },
};

function durationMs(task: () => unknown): number {
  const startMs = performance.now();
  task();
  return performance.now() - startMs;
}

/**
 * Stands in for a ledger. It stores nothing and only announces events, so that its own work is not
 * measured.
 */
function createEventSource() {
  const proven = { proof: "proven", vouchers: [] } as const;
  let added = (_: AddedEvent): void => {};
  let forgotten = (_: ForgottenEvent): void => {};
  return {
    events: () => [],
    onAdd(listener: (added: AddedEvent) => void) {
      added = listener;
      return () => {};
    },
    onForget(listener: (forgotten: ForgottenEvent) => void) {
      forgotten = listener;
      return () => {};
    },
    announceAdded: (event: SyncEvent): void => added({ event, forgotten: undefined, ...proven }),
    announceForgotten: (event: SyncEvent): void =>
      forgotten({ event, reason: "capacity", ...proven }),
  };
}
