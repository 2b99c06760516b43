/**
 * Measures the projections: the cost per added or removed event, and the cost of reading the clout
 * and the lives of all naras. A life is a nara's online state, start time, restarts and uptime.
 */
import { msOf } from "../../src/nara/base/nanoseconds.ts";
import type { SyncEvent } from "../../src/nara/events/sync-event.ts";
import type { AddedEvent, RemovedEvent } from "../../src/nara/ledger/ledger.ts";
import { createProjections } from "../../src/nara/projections/projections.ts";
import { createWatchedLives } from "../../src/nara/testing/watched-lives.ts";
import type { EventMix } from "../support/event-mix.ts";
import { median, printMeasurement } from "../support/report.ts";
import { durationMs, measureParsing } from "./parse-baseline.ts";

/** Budget per event for all projections together, relative to parsing one event. */
const maxEventRatio = 1.9;
/** Budget for reading the lives of all naras, relative to parsing a page. */
const maxLivesRatio = 0.38;
/** Budget for computing the clout of all naras, relative to parsing a page. */
const maxCloutRatio = 1.2;
const evidenceMs = 600_000;
const runs = 9;
const rounds = 3;
/**
 * Warm up the JIT compiler first, because a nara with 320 000 events has been running for a long
 * time.
 */
const warmUpEvents = 20_000;

/**
 * Measures and prints the costs.
 * @param nowNs must not be earlier than the newest event
 */
export function reportProjections(mix: EventMix, nowNs: bigint): void {
  measure({ ...mix, events: mix.events.slice(0, warmUpEvents) }, nowNs);
  const all = Array.from({ length: rounds }, () => measure(mix, nowNs));
  const medianOf = (key: keyof ProjectionCosts): number => median(all.map((costs) => costs[key]));
  for (const [name, value] of [
    ["an added event, all projections", medianOf("addedUs")],
    ["a removed event, all projections", medianOf("removedUs")],
  ] as const) {
    printMeasurement({
      name,
      value,
      unit: "µs",
      baseline: medianOf("eventUs"),
      budget: { maxRatio: maxEventRatio },
    });
  }
  const crowd = `of ${mix.naras.length} at ${mix.events.length} events`;
  for (const [name, value, maxRatio] of [
    ["lives", medianOf("firstMs"), maxLivesRatio],
    ["lives after a new event about each", medianOf("afterNewsMs"), maxLivesRatio],
    ["clout", medianOf("cloutMs"), maxCloutRatio],
  ] as const) {
    printMeasurement({
      name: `${name} ${crowd}`,
      value,
      unit: "ms",
      baseline: medianOf("pageMs"),
      budget: { maxRatio },
    });
  }
}

type ProjectionCosts = ReturnType<typeof measure>;

function measure({ naras, events }: EventMix, nowNs: bigint) {
  const nowS = Number(nowNs / 1_000_000_000n);
  const ledger = createEventSource();
  const { clout } = createProjections(ledger, observer);
  // Give each nara ten minutes of liveness evidence, which is the maximum that is retained.
  const nowMs = msOf(nowNs);
  const { lives, passUntil } = createWatchedLives(nowMs - evidenceMs);
  for (let atMs = nowMs - evidenceMs; atMs <= nowMs; atMs += 30_000) {
    passUntil(atMs);
    for (const { name } of naras) lives.recordContact(name, atMs);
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
    for (const { name } of naras) lives.recordContact(name, atMs);
    return livesOfAll();
  };

  return {
    ...measureParsing(events),
    addedUs: perEventUs(ledger.announceAdded),
    firstMs: livesOfAll(),
    afterNewsMs: median(Array.from({ length: runs }, livesAfterNews)),
    cloutMs: median(
      Array.from({ length: runs }, (_, run) => durationMs(() => clout.scores(nowS + run))),
    ),
    removedUs: perEventUs(ledger.announceRemoved),
  };
}

const observer = {
  soulText: "3Zn5QMKZV7diReCnutkHXYYobgbh6zUwSmUHxDtGec7hipSRdz6M5bV",
  personality: { agreeableness: 50, sociability: 50, chill: 50 },
};

/**
 * Creates a stub ledger that only notifies its listeners and stores nothing, so that the ledger's
 * own cost is not measured.
 */
function createEventSource() {
  const proven = { proof: "proven", vouchers: [] } as const;
  let notifyAdded = (_: AddedEvent): void => {};
  let notifyRemoved = (_: RemovedEvent): void => {};
  return {
    events: () => [],
    onAdd(listener: (added: AddedEvent) => void) {
      notifyAdded = listener;
      return () => {};
    },
    onRemove(listener: (removed: RemovedEvent) => void) {
      notifyRemoved = listener;
      return () => {};
    },
    announceAdded: (event: SyncEvent): void =>
      notifyAdded({ event, removed: undefined, ...proven }),
    announceRemoved: (event: SyncEvent): void =>
      notifyRemoved({ event, reason: "capacity", ...proven }),
  };
}
