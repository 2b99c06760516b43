/**
 * Property tests for the life of a nara: its online state, start, restarts and uptime. A life must
 * depend only on its stored summary, the liveness evidence since then, and the current time.
 */

import fc from "fast-check";
import { expect, test } from "vitest";
import { nsOfMs } from "../../src/nara/base/nanoseconds.ts";
import { markedTimeNs } from "../../src/nara/events/presence.ts";
import { heartbeatPayload } from "../../src/nara/events/social.ts";
import { newSyncEvent, type SyncEvent } from "../../src/nara/events/sync-event.ts";
import {
  type Evidence,
  isLivenessEvidence,
  type LivenessEvidence,
  maxSkewMs,
  maxWitnessedGapMs,
  unknownLife,
} from "../../src/nara/life/evidence.ts";
import { foldLife, foldPrefix } from "../../src/nara/life/fold.ts";
import type { Lives } from "../../src/nara/life/lives.ts";
import { toLifeReports } from "../../src/nara/life/report-parsing.ts";
import { addEvent } from "../../src/nara/testing/add-event.ts";
import { changeAt, checkpointAt, restartAt } from "../../src/nara/testing/reports-about-bob.ts";
import { createWatchedLives } from "../../src/nara/testing/watched-lives.ts";
import { anyEvidence, anyIntervalMs, startMs, timeoutMs } from "./any-evidence.ts";

const anyKind = fc.constantFrom<LivenessEvidence["kind"]>("hey-there", "chau", "event", "contact");
/** Generates the events and contacts, oldest first, of a nara that first starts at `startMs`. */
const evidenceWith = (intervalMs: fc.Arbitrary<number>): fc.Arbitrary<LivenessEvidence[]> =>
  fc.array(fc.tuple(anyKind, intervalMs), { maxLength: 20, size: "max" }).map((steps) => {
    let atMs = startMs;
    return [["hey-there", 0] as const, ...steps].map(([kind, interval]) => {
      atMs += interval;
      return { kind, atMs, timeoutMs };
    });
  });
const anyMessages = evidenceWith(anyIntervalMs);

const anyOfflineIntervals = fc
  .array(fc.tuple(anyIntervalMs, anyIntervalMs), { maxLength: 4 })
  .map((spans) => {
    let toMs = startMs;
    return spans.map(([connectedMs, offlineMs]) => {
      toMs += connectedMs + offlineMs;
      return { fromMs: toMs - offlineMs, toMs };
    });
  });

const endOf = (evidence: readonly Evidence[]): number => evidence.at(-1)?.atMs ?? startMs;

function ingest(lives: Lives, { kind, atMs }: LivenessEvidence): void {
  if (kind === "contact") {
    lives.recordContact("bob", atMs);
  } else {
    const event = newSyncEvent(kind === "event" ? "social" : kind, nsOfMs(atMs), {});
    lives.recordEvent({ ...event, emitter: "bob" });
  }
}

/** Creates an observer that has been connected for two minutes when bob first starts. */
const observer = (hasBootstrapPeers = false) =>
  createWatchedLives(startMs - 120_000, { silenceTimeoutMs: timeoutMs, hasBootstrapPeers });

test("any prefix of the evidence can be folded into the summary, at any time before the remaining evidence", () => {
  const cut = fc.tuple(fc.nat(), fc.double({ min: 0, max: 1, noNaN: true }));
  fc.assert(
    fc.property(
      anyEvidence,
      anyOfflineIntervals,
      anyIntervalMs,
      cut,
      (evidence, offlineIntervals, laterMs, [count, share]) => {
        const time = { nowMs: endOf(evidence) + laterMs, offlineIntervals, timeoutMs };
        const splitIndex = count % (evidence.length + 1);
        const [first, rest] = [evidence.slice(0, splitIndex), evidence.slice(splitIndex)];
        const [next] = rest;
        // Before a continuous item, there was no silence, but evidence that has been discarded.
        const isSilent = next === undefined || !("isContinuous" in next);
        const silenceMs = isSilent ? (next?.atMs ?? time.nowMs) - endOf(first) : 0;
        const cutMs = endOf(first) + Math.floor(share * silenceMs);
        const { summary, uncertainty } = foldLife(unknownLife, first, {
          ...time,
          nowMs: cutMs,
          // An item records the timeout that applied during the silence before it.
          timeoutMs: next && isLivenessEvidence(next) ? next.timeoutMs : timeoutMs,
        });
        const whole = foldLife(unknownLife, evidence, time);
        expect(foldLife(summary, rest, { ...time, summaryUncertainty: uncertainty })).toMatchObject(
          {
            summary: whole.summary,
            uptimeMs: whole.uptimeMs,
            uncertainty: { presumedMs: whole.uncertainty.presumedMs },
          },
        );
      },
    ),
    { numRuns: 3000 },
  );
});

test("with each new piece of evidence, the start is stable, restarts never decrease, and uptime is at most the age", () => {
  fc.assert(
    fc.property(
      anyMessages,
      anyOfflineIntervals,
      anyIntervalMs,
      (evidence, offlineIntervals, laterMs) => {
        let restarts = 0;
        for (const [index, { atMs }] of evidence.entries()) {
          const nowMs = Math.min(atMs + laterMs, evidence[index + 1]?.atMs ?? Infinity);
          const life = foldLife(unknownLife, evidence.slice(0, index + 1), {
            nowMs,
            offlineIntervals,
            timeoutMs,
          });
          expect(life.summary.startMs).toBe(startMs);
          expect(life.summary.restarts).toBeGreaterThanOrEqual(restarts);
          expect(life.uptimeMs).toBeLessThanOrEqual(nowMs - startMs);
          restarts = life.summary.restarts;
        }
      },
    ),
    { numRuns: 200 },
  );
});

test("an observer that discards old evidence agrees with the fold of all evidence, in any order of arrival", () => {
  // The observer may drop the middle one of three items of evidence within a minute, so evidence
  // that dense must arrive in order.
  const inOrder = fc.tuple(anyMessages, fc.infiniteStream(fc.constant(0)));
  const late = fc.tuple(
    evidenceWith(anyIntervalMs.map((intervalMs) => intervalMs + 30_000)),
    fc.infiniteStream(fc.integer({ min: 0, max: 290_000 })),
  );
  fc.assert(
    fc.property(fc.oneof(inOrder, late), ([evidence, delays]) => {
      const arrivals = evidence
        .map((item) => ({ item, atMs: item.atMs + (delays.next().value ?? 0) }))
        .sort((a, b) => a.atMs - b.atMs);
      const { lives, passUntil } = observer();
      for (const { item, atMs } of arrivals) {
        passUntil(atMs);
        ingest(lives, item);
      }
      const nowMs = endOf(evidence) + 300_000;
      passUntil(nowMs);
      const { summary, uptimeMs } = foldLife(unknownLife, evidence, {
        nowMs,
        offlineIntervals: [],
        timeoutMs,
        // Bob sends no heartbeats.
        isGoNara: true,
      });
      expect(lives.lifeOf("bob")).toMatchObject({
        online: summary.online,
        startTimeS: startMs / 1000,
        restarts: summary.restarts,
        lastSeenS: Math.floor(summary.lastSeenMs / 1000),
        totalUptimeS: Math.floor(uptimeMs / 1000),
      });
    }),
    { numRuns: 300 },
  );
});

test("a restart counts, whatever a nara has done in the seconds before its hey_there", () => {
  const anyLeadMs = fc.oneof(fc.nat(1), fc.nat(maxSkewMs));
  const anyEarly = fc.array(fc.tuple(fc.constantFrom("event", "contact"), anyLeadMs));
  fc.assert(
    fc.property(anyEarly, anyIntervalMs, (early, downMs) => {
      const { lives, passUntil } = observer(true);
      const restartMs = startMs + 60_000 + maxSkewMs + downMs;
      const heartbeat = newSyncEvent("social", nsOfMs(startMs + 1000), heartbeatPayload("bob"));
      passUntil(startMs + 1000);
      ingest(lives, { kind: "hey-there", atMs: startMs, timeoutMs });
      lives.recordEvent({ ...heartbeat, emitter: "bob" } as SyncEvent);
      const steps = [
        ["chau", restartMs - startMs - 60_000],
        ...early.toSorted(([, a], [, b]) => b - a),
        ["hey-there", 0],
      ] as const;
      for (const [kind, leadMs] of steps) {
        passUntil(restartMs - leadMs);
        ingest(lives, { kind, atMs: restartMs - leadMs, timeoutMs });
      }
      expect(lives.lifeOf("bob")).toMatchObject({ online: "ONLINE", restarts: 1 });
    }),
  );
});

/** Generates reports about bob that are dated from `fromS` to 5,000 s after his start. */
function reportsFrom(fromS: number) {
  const anyS = fc.integer({ min: startMs / 1000 + fromS, max: startMs / 1000 + 5000 });
  return fc.oneof(
    fc
      .tuple(anyS, fc.constantFrom("ONLINE", "OFFLINE", "MISSING"))
      .map((args) => changeAt(...args)),
    fc.tuple(anyS, fc.nat(99)).map((args) => restartAt(...args)),
    fc.tuple(anyS, fc.nat(9999), fc.nat(99)).map((args) => checkpointAt(...args)),
  );
}

test("reports never change the restarts or the uptime of a witnessed time", () => {
  const anyIntervalsMs = fc.array(fc.integer({ min: 1, max: maxWitnessedGapMs }), {
    maxLength: 80,
    size: "max",
  });
  fc.assert(
    fc.property(anyIntervalsMs, fc.infiniteStream(reportsFrom(1)), (intervalsMs, reports) => {
      const { lives, ledger, passUntil } = observer();
      let atMs = startMs;
      passUntil(atMs);
      ingest(lives, { kind: "hey-there", atMs, timeoutMs });
      for (const intervalMs of intervalsMs) {
        addEvent(ledger, reports.next().value);
        atMs += intervalMs;
        passUntil(atMs);
        ingest(lives, { kind: "event", atMs, timeoutMs });
      }
      const totalUptimeS = Math.floor((atMs - startMs) / 1000);
      expect(lives.lifeOf("bob")).toMatchObject({ online: "ONLINE", restarts: 0, totalUptimeS });
    }),
    { numRuns: 50 },
  );
});

test("reports fill the gaps in the same way, whenever and in whatever order they arrive", () => {
  const anyReports = fc.uniqueArray(reportsFrom(-5000), {
    selector: ({ tsNs }) => tsNs,
    maxLength: 8,
  });
  fc.assert(
    fc.property(anyMessages, anyReports, (evidence, reports) => {
      const [early, late] = [observer(), observer()];
      const pending = reports.toReversed();
      for (const item of evidence) {
        for (const { lives, passUntil } of [early, late]) {
          passUntil(item.atMs);
          ingest(lives, item);
        }
        for (const report of pending.splice(0, 1)) addEvent(early.ledger, report);
      }
      for (const report of pending) addEvent(early.ledger, report);
      for (const report of reports) addEvent(late.ledger, report);
      const [first, second] = [early, late].map(({ lives, passUntil }) => {
        passUntil(endOf(evidence) + 10_000);
        const { online, restarts, totalUptimeS } = lives.lifeOf("bob");
        return { online, restarts, totalUptimeS };
      });
      expect(first).toEqual(second);
    }),
    { numRuns: 50 },
  );
});

test("with bootstrap peers, reports can only shorten the grace period of a life after ten minutes", () => {
  const anyReport = reportsFrom(-5000);
  fc.assert(
    fc.property(anyMessages, fc.infiniteStream(anyReport), (evidence, reports) => {
      const [withReports, withoutReports] = [observer(true), observer(true)];
      for (const item of evidence) {
        for (const { lives, passUntil } of [withReports, withoutReports]) {
          passUntil(item.atMs);
          ingest(lives, item);
        }
        if (item.atMs >= startMs + 600_000) addEvent(withReports.ledger, reports.next().value);
      }
      for (const { passUntil } of [withReports, withoutReports])
        passUntil(endOf(evidence) + 10_000);
      const { totalUptimeS, ...life } = withoutReports.lives.lifeOf("bob");
      expect(withReports.lives.lifeOf("bob")).toMatchObject(life);
      // A report can only shorten the grace period after a timeout.
      const timeouts = evidence.filter(
        ({ atMs }, index) => atMs - (evidence[index - 1]?.atMs ?? atMs) > timeoutMs,
      );
      const shortenedS = totalUptimeS - withReports.lives.lifeOf("bob").totalUptimeS;
      expect(shortenedS).toBeGreaterThanOrEqual(0);
      expect(shortenedS).toBeLessThanOrEqual(300 * timeouts.length);
    }),
  );
});

test("a prefix can be folded into the summary at any time, also between reports", () => {
  const anyReports = fc.array(reportsFrom(-500), { maxLength: 12, size: "max" });
  const anyCutMs = fc.integer({ min: startMs, max: startMs + 7_000_000 });
  fc.assert(
    fc.property(
      anyEvidence,
      anyReports,
      anyOfflineIntervals,
      anyCutMs,
      (evidence, events, offlineIntervals, cutMs) => {
        const rules = { name: "bob", firstSeenMs: Infinity, believesHeyThere: () => true };
        const reports = toLifeReports(events, rules).sort((a, b) => a.atMs - b.atMs);
        const nowMs = Math.max(cutMs, endOf(evidence)) + 600_000;
        const context = { nowMs, offlineIntervals, timeoutMs, reports };
        const { summary, uncertainty } = foldPrefix(unknownLife, evidence, context, cutMs);
        const last = evidence.findLast(({ atMs }) => atMs < cutMs);
        // A contact during an absence is the exception that fold.ts states.
        fc.pre(last?.kind !== "contact" || summary.online === "ONLINE");
        const rest = evidence.filter(({ atMs }) => atMs >= cutMs);
        const whole = foldLife(unknownLife, evidence, context);
        expect(
          foldLife(summary, rest, { ...context, summaryUncertainty: uncertainty }),
        ).toMatchObject({ summary: whole.summary, uptimeMs: whole.uptimeMs });
      },
    ),
    { numRuns: 500 },
  );
});

/** Bob's runs, with the time that his clock is ahead, and how late each of his events arrives. */
const anySkewedVisits = fc.record({
  aheadMs: fc.integer({ min: 0, max: maxSkewMs - 1000 }),
  runs: fc.array(
    fc.record({
      upMs: fc.oneof(fc.integer({ min: 2000, max: 40_000 }), fc.constant(200_000)),
      downMs: fc.oneof(fc.integer({ min: 1000, max: 40_000 }), fc.constant(200_000)),
    }),
    { minLength: 2, maxLength: 4 },
  ),
  delaysMs: fc.infiniteStream(fc.oneof(fc.constant(20), fc.integer({ min: 20, max: 90_000 }))),
  /** When the observer asks the witness, as shares of the whole time. */
  queries: fc.array(
    fc.nat(1000).map((n) => n / 1000),
    { minLength: 1, maxLength: 3 },
  ),
  phaseMs: fc.nat(60_000),
});

test.each(["summary", "reports"])(
  "a restart that a witness has counted in its %s is not counted again, before or after compaction",
  (hearsay) => {
    fc.assert(
      fc.property(anySkewedVisits, ({ aheadMs, runs, delaysMs, queries, phaseMs }) => {
        const witness = observer(true);
        const page = createWatchedLives(startMs - 120_000 - phaseMs, {
          silenceTimeoutMs: timeoutMs,
          hasBootstrapPeers: hearsay === "summary",
        });
        const steps: { readonly atMs: number; run(): void }[] = [];
        const say = (kind: "hey-there" | "chau" | "social", atMs: number): void => {
          const payload = kind === "social" ? heartbeatPayload("bob") : { From: "bob" };
          const nowNs = nsOfMs(atMs + aheadMs);
          const tsNs = kind === "chau" ? markedTimeNs(nowNs) : nowNs;
          const event = { ...newSyncEvent(kind, tsNs, payload), emitter: "bob" };
          const arrivalMs = atMs + (delaysMs.next().value ?? 0);
          steps.push(
            { atMs: atMs + 20, run: () => witness.lives.recordEvent(event as SyncEvent) },
            { atMs: arrivalMs, run: () => page.lives.recordEvent(event as SyncEvent) },
          );
        };
        const askWitness = (): void => {
          const summary = witness.lives.summaryOf("bob");
          const { restarts, lastRestartMs } = summary;
          if (hearsay === "summary") page.lives.adoptFromBootstrapPeers("bob", summary);
          else if (restarts > 0)
            addEvent(page.ledger, restartAt(Math.floor(lastRestartMs / 1000), restarts));
        };
        let endMs = startMs;
        for (const { upMs, downMs } of runs) {
          say("hey-there", endMs);
          for (let atMs = 35_000; atMs < upMs; atMs += 125_000) say("social", endMs + atMs);
          say("chau", endMs + upMs);
          endMs += upMs + downMs;
        }
        for (const share of queries)
          steps.push({
            atMs: startMs + 100 + Math.floor(share * (endMs - startMs)),
            run: askWitness,
          });
        for (const { atMs, run } of steps.sort((a, b) => a.atMs - b.atMs)) {
          for (const { passUntil } of [witness, page]) passUntil(atMs);
          run();
        }

        page.passUntil(endMs + 100_000);
        const { restarts } = page.lives.lifeOf("bob");
        expect(restarts).toBeLessThan(runs.length);
        page.passUntil(endMs + (hearsay === "summary" ? 1_500_000 : 200_000));
        expect(page.lives.lifeOf("bob").restarts).toBe(restarts);
      }),
      { numRuns: 500 },
    );
  },
);
