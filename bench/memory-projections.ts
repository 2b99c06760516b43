/**
 * Measures the projections: the cost of each added or forgotten event, and of reading opinions of
 * all naras.
 */
import { newSyncEvent, type SyncEvent } from "../src/nara/events/sync-event.ts";
import type { AddedEvent, ForgottenEvent } from "../src/nara/ledger/ledger.ts";
import { createProjections } from "../src/nara/projections/projections.ts";
import type { EventMix } from "./event-mix.ts";
import { median, printMeasurement } from "./report.ts";

/** For all projections together. */
const perEventBudgetUs = 5;
/** For the opinions of 500 naras at 320 000 events. */
const opinionsBudgetMs = 5;
/** For the clout of all naras: the duration of one frame. */
const cloutBudgetMs = 16;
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
    ["opinions", middle("firstMs"), opinionsBudgetMs],
    ["opinions after a new event about each", middle("afterNewsMs"), opinionsBudgetMs],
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
  const { opinions, clout } = createProjections(ledger, observer, { nowNs: () => nowNs });
  const perEventUs = (announce: (event: SyncEvent) => void): number =>
    (durationMs(() => events.forEach(announce)) * 1000) / events.length;
  const opinionsOfAll = (): number =>
    durationMs(() => {
      for (const { name } of naras) opinions.opinionOf(name, nowS);
    });
  const news = naras.map(({ name }) => firstSeen(name, nowNs));
  const opinionsAfterNews = (): number => {
    news.forEach(ledger.announceAdded);
    const ms = opinionsOfAll();
    news.forEach(ledger.announceForgotten);
    return ms;
  };

  return {
    addedUs: perEventUs(ledger.announceAdded),
    firstMs: opinionsOfAll(),
    afterNewsMs: median(Array.from({ length: runs }, opinionsAfterNews)),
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

const firstSeen = (subject: string, tsNs: bigint): SyncEvent =>
  newSyncEvent("observation", tsNs, {
    observer: "newcomer",
    subject,
    type: "first-seen",
    importance: 3n,
    start_time: tsNs / 1_000_000_000n,
  });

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
  const proven = { tier: "proven", vouchers: [] } as const;
  let added = (_: AddedEvent): void => {};
  let forgotten = (_: ForgottenEvent): void => {};
  return {
    events: () => [],
    trustOf: () => proven,
    onAdd(listener: (added: AddedEvent) => void) {
      added = listener;
      return () => {};
    },
    onForget(listener: (forgotten: ForgottenEvent) => void) {
      forgotten = listener;
      return () => {};
    },
    onVouch: () => () => {},
    announceAdded: (event: SyncEvent): void => added({ event, forgotten: undefined, ...proven }),
    announceForgotten: (event: SyncEvent): void =>
      forgotten({ event, reason: "capacity", ...proven }),
  };
}
