/**
 * Compares the presence rules that involve no message with the Go reference: merging, marking
 * online, booting, rates and votes.
 */
import { expect } from "vitest";
import { nsOfMs } from "../../src/nara/base/nanoseconds.ts";
import { newSyncEvent } from "../../src/nara/events/sync-event.ts";
import { livenessTtlMs } from "../../src/nara/life/evidence.ts";
import { foldLife } from "../../src/nara/life/fold.ts";
import { missingRestart, missingStart, reportsAbout } from "../../src/nara/life/go-accounting.ts";
import { foldInput } from "../../src/nara/life/lives.ts";
import { startClaimsIn, toLifeReports } from "../../src/nara/life/report-parsing.ts";
import { buzzOf, newspaperIntervalS } from "../../src/nara/neighbours/buzz.ts";
import { encodeStatus, mergeStatus } from "../../src/nara/neighbours/status.ts";
import { startTimeConsensus } from "../../src/nara/services/presence/message-handlers.ts";
import { isBooting } from "../../src/nara/services/presence/own-state.ts";
import { createWatchedLives } from "../../src/nara/testing/watched-lives.ts";
import { nowS } from "./presence-receiver.ts";
import { type ObservationWire, observed, statusIn, summaryOf } from "./presence-records.ts";
import { coverSections, testCases } from "./support.ts";

interface StatusMergeCase {
  readonly before: string;
  readonly received: string;
  readonly after?: string;
  readonly panics?: string;
}

interface ObservationMergeCase {
  readonly mine: ObservationWire;
  readonly theirs: ObservationWire;
  readonly after: ObservationWire;
}

interface ReportWire {
  readonly type: string;
  readonly subject: string;
  readonly start_time: number;
  readonly restart_num: number;
}

interface MarkOnlineCase {
  readonly name: string;
  readonly me: string;
  readonly subject: string;
  readonly now: number;
  /**
   * The time of the evidence in seconds relative to `now`. Absent if the evidence is from `now`.
   */
  readonly evidenceOffset?: number;
  readonly before: ObservationWire;
  readonly after: ObservationWire;
  readonly buzzChange: number;
  readonly events: readonly ReportWire[];
}

coverSections("presence.json", {
  statusMerge: (cases: readonly StatusMergeCase[]) =>
    testCases(cases, (vector) => {
      const before = statusIn(vector.before);
      const received = statusIn(vector.received);
      const merged = encodeStatus(mergeStatus(before, received));
      if (vector.after === undefined) {
        // The reference panics on a nil map, which this port treats as empty.
        expect(vector.panics).toBeDefined();
        const onto = { ...before, observations: new Map() };
        expect(merged).toBe(encodeStatus(mergeStatus(onto, received)));
        return;
      }
      // Decode and re-encode the expected status, because this port clamps out-of-range numbers
      // when it decodes.
      expect(merged).toBe(encodeStatus(statusIn(vector.after)));
    }),

  observationMerge: (cases: readonly ObservationMergeCase[]) =>
    testCases(cases, checkObservationMerge),

  markOnline: (cases: readonly MarkOnlineCase[]) => testCases(cases, checkMarkOnline),

  booting: (cases: readonly { readonly uptime: number; readonly booting: boolean }[]) =>
    testCases(cases, (vector) => {
      const lastSeenS = nowS + vector.uptime;
      expect(isBooting({ lastSeenS, lastRestartS: nowS })).toBe(vector.booting);
    }),

  rate: (cases: readonly { readonly chattiness: number; readonly seconds: number }[]) =>
    testCases(cases, (vector) => {
      expect(newspaperIntervalS(vector.chattiness)).toBe(vector.seconds);
    }),

  votes: (
    cases: readonly {
      readonly votes: readonly (readonly [number, number])[];
      readonly counted: number;
      readonly result: number;
    }[],
  ) =>
    testCases(cases, (vector) => {
      const votes = vector.votes
        .filter(([startTimeS]) => startTimeS !== 0)
        .map(([startTimeS, weightS]) => ({ startTimeS, weightS }));
      expect(votes).toHaveLength(vector.counted);
      const agreed = startTimeConsensus(votes) ?? 0;
      expect(Math.max(0, agreed)).toBe(vector.result);
    }),
});

/**
 * This port does not merge observation records. Instead, a signed report with the same values fills
 * an offline interval of the observer by the same rules.
 */
function checkObservationMerge(vector: ObservationMergeCase): void {
  const [mine, theirs, after] = [
    observed(vector.mine),
    observed(vector.theirs),
    observed(vector.after),
  ];
  const atMs = (Math.max(0, mine.lastSeenS, theirs.lastRestartS) + 1) * 1000;
  const report = newSyncEvent("observation", nsOfMs(atMs), {
    observer: "witness",
    subject: "subject",
    type: "restart",
    start_time: BigInt(theirs.startTimeS),
    restart_num: BigInt(theirs.restarts),
    last_restart: BigInt(theirs.lastRestartS),
  });
  const events = [{ ...report, emitter: "witness", sig: "signature" }];
  const { summary: past } = foldLife(summaryOf(mine), [], {
    nowMs: atMs + 2 * livenessTtlMs,
    offlineIntervals: [{ fromMs: undefined, toMs: undefined }],
    timeoutMs: livenessTtlMs,
    reports: toLifeReports(events, {
      name: "subject",
      firstSeenMs: 0,
      believesHeyThere: () => false,
    }),
    reportedStartMs: startClaimsIn("subject", events).agreedMs,
  });
  // A report cannot carry a negative value, or the time of a restart without its number.
  const atLeastZero = (...values: number[]) => values.map((value) => Math.max(0, value));
  const lastRestartS = theirs.restarts > 0 ? after.lastRestartS : mine.lastRestartS;
  expect(atLeastZero(past.startMs / 1000, past.restarts, past.lastRestartMs / 1000)).toEqual(
    atLeastZero(after.startTimeS, after.restarts, lastRestartS),
  );
}

/**
 * The reference counts any evidence of an absent nara as a restart. This port counts only a
 * hey_there, so the test uses one as the evidence.
 */
function checkMarkOnline(vector: MarkOnlineCase): void {
  const { now, subject } = vector;
  const [before, after] = [observed(vector.before), observed(vector.after)];
  const sentAtS = now + (vector.evidenceOffset ?? 0);
  // The vectors specify no liveness timeout, so disable it. A nara is then absent only if its
  // record says so.
  const { lives, passUntil } = createWatchedLives((now - 400) * 1000, {
    silenceTimeoutMs: Infinity,
  });
  passUntil(now * 1000);
  lives.restore(subject, summaryOf(before));
  const heyThere = newSyncEvent("hey-there", nsOfMs(sentAtS * 1000), { From: subject });
  lives.recordEvent({ ...heyThere, emitter: subject });
  const { totalUptimeS: _, ...life } = lives.lifeOf(subject);

  // The reference counts a restart for stale evidence too, each time it arrives. This port ignores
  // stale evidence.
  if ((now - sentAtS) * 1000 > livenessTtlMs || sentAtS <= before.lastSeenS) {
    expect(before).toMatchObject(life);
    return;
  }
  // The reference accepts future timestamps, which this port clamps to the current time.
  const seenAtS = Math.min(now, sentAtS);
  const clamped = (timeS: number): number => (timeS === sentAtS ? seenAtS : timeS);
  const isNew = before.online === undefined && before.lastSeenS === 0;
  expect(life).toEqual({
    online: "ONLINE",
    lastSeenS: seenAtS,
    startTimeS: before.startTimeS || (isNew ? seenAtS : 0),
    restarts: after.restarts,
    lastRestartS: clamped(after.lastRestartS),
  });
  expect([0, buzzOf.arrival]).toContain(vector.buzzChange);

  const folded = foldInput(lives.inputOf(subject));
  const none = reportsAbout(subject, []);
  for (const { type, start_time, restart_num } of vector.events) {
    const ours = (type === "restart" ? missingRestart : missingStart)(folded, none)?.fields;
    expect([ours?.type, ours?.start_time, ours?.restart_num ?? 0n]).toEqual([
      type,
      BigInt(clamped(start_time)),
      BigInt(restart_num),
    ]);
  }
}
