/**
 * Compares social rules with the Go reference (docs/reference/protocol/presence-and-life.md §5, §7;
 * events-and-ledger.md §5).
 */
import { expect } from "vitest";
import type { OnlineState, Personality } from "../../src/nara/base/appearance.ts";
import { msOf } from "../../src/nara/base/nanoseconds.ts";
import { quipIndex } from "../../src/nara/events/quips.ts";
import {
  decodeSyncEvent,
  newSyncEvent,
  type SyncEvent,
  validateEvent,
} from "../../src/nara/events/sync-event.ts";
import { livenessTtlMs, unknownLife } from "../../src/nara/life/evidence.ts";
import { foldLife } from "../../src/nara/life/fold.ts";
import { missingChange, missingRestart, reportsAbout } from "../../src/nara/life/go-accounting.ts";
import {
  createTeaseCooldown,
  isComeback,
  isNiceNumber,
  leftTrend,
  noticeability,
  noticesNumber,
  restartsOften,
  teaseReason,
  teasesAtRandom,
  waitsForOthers,
  wasTeasedByAnother,
} from "../../src/nara/services/social/teases.ts";
import { partitionSubjects } from "../../src/nara/sync/legacy-ledger.ts";
import { createSubjectLimiter, observationLimits } from "../../src/nara/trust/flood-guard.ts";
import {
  isImportantEnough,
  passesPersonalityFilter,
} from "../../src/nara/trust/personality-filter.ts";
import { checkLongGone } from "./long-gone.ts";
import { coverSections, testCases, vectors } from "./support.ts";

/** Agreeableness, sociability, chill. */
type PersonalityTuple = readonly [number, number, number];

const personality = ([agreeableness, sociability, chill]: PersonalityTuple): Personality => ({
  agreeableness,
  sociability,
  chill,
});

const { reasons = [] } = vectors<{ readonly reasons?: readonly string[] }>("social.json");
/** An arbitrary time, because the filters under test do not depend on it. */
const anyTimeNs = 1n;
/** An arbitrary actor and target, because the filters under test do not depend on them. */
const pair = { actor: "someone", target: "someone-else" };
const nanosecondsPerS = 1_000_000_000n;

coverSections("social.json", {
  filter: (cases: readonly FilterCase[]) =>
    testCases(cases, ({ p, keep }) => {
      for (const [type, expected] of Object.entries(keep)) {
        const digits = reasons.map((reason) => {
          const payload = { type, ...pair, reason };
          return Number(
            passesPersonalityFilter(personality(p), newSyncEvent("social", anyTimeNs, payload)),
          );
        });
        expect([type, digits.join("")]).toEqual([type, expected]);
      }
    }),

  reasons: (names: readonly string[]) =>
    testCases([{ name: "one digit each in every filter case" }], () => {
      const { filter = [] } = vectors<{ readonly filter?: readonly FilterCase[] }>("social.json");
      const lengths = filter.flatMap(({ keep }) => Object.values(keep).map(({ length }) => length));
      expect(new Set(lengths)).toEqual(new Set([names.length]));
    }),

  importance: (cases: readonly ImportanceCase[]) =>
    testCases(cases, ({ chill, importance, type, stored }) => {
      const event: SyncEvent =
        type === "tease"
          ? newSyncEvent("social", anyTimeNs, { type, ...pair })
          : newSyncEvent("observation", anyTimeNs, {
              observer: pair.actor,
              subject: pair.target,
              type,
              importance: BigInt(importance),
              ...(type === "status-change" ? { online_state: "ONLINE" } : { start_time: 1n }),
            });
      const chilled = { agreeableness: 50, sociability: 50, chill };
      expect(validateEvent(event) === undefined && isImportantEnough(chilled, event)).toBe(stored);
    }),

  restarts: (cases: readonly RestartsCase[]) =>
    testCases(cases, ({ p, restarts, startTime, now, r }) =>
      expect(restartsOften(personality(p), { restarts, startTimeS: startTime, nowS: now })).toBe(r),
    ),

  nice: (cases: readonly NiceCase[]) =>
    testCases(cases, ({ n, nice, draw, leastSociability }) => {
      expect(isNiceNumber(n)).toBe(nice);
      if (draw !== null) expect(noticeability(n)).toBe(draw);
      const speaksUp = Array.from({ length: 100 }, (_, sociability) =>
        noticesNumber(n, sociability),
      );
      expect(speaksUp.indexOf(true)).toBe(leastSociability);
    }),

  niceBelow1501: (numbers: readonly number[]) =>
    testCases([{ name: "all" }], () => {
      const found = Array.from({ length: 1501 }, (_, n) => n).filter(isNiceNumber);
      expect(found).toEqual(numbers);
    }),

  comeback: (cases: readonly ComebackCase[]) =>
    testCases(cases, ({ sociability, previous, current, r }) =>
      expect(isComeback({ sociability }, previous, current)).toBe(r),
    ),

  trend: (cases: readonly TrendChoiceCase[]) =>
    testCases(cases, ({ p, was, is, share, r }) =>
      expect(leftTrend(personality(p), was, is, share)).toBe(r),
    ),

  random: (cases: readonly RandomCase[]) =>
    testCases(cases, ({ p, soul, target, seconds, boost, r }) => {
      const me = { soulText: soul, personality: personality(p) };
      expect(teasesAtRandom(me, target, seconds, boost)).toBe(r);
    }),

  cooldown: (cases: readonly { readonly ops: readonly CooldownOp[] }[]) =>
    testCases(cases, ({ ops }) => {
      let nowS = 0;
      const cooldown = createTeaseCooldown(() => nowS);
      ops.forEach((op, index) => {
        const result = applyCooldownOp(cooldown, op);
        if (op.op === "wait") nowS += op.seconds;
        expect([index, result]).toEqual([index, op.op === "cleanup" ? op.left : op.r]);
      });
    }),

  templates: (cases: readonly TemplateCase[]) =>
    testCases(cases, (vector) => {
      if (vector.index === undefined) {
        expect(quipIndex(vector.reason, vector.target) === undefined).toBe(vector.wordless);
        return;
      }
      for (const [reason, expected] of Object.entries(vector.index)) {
        expect([reason, quipIndex(reason, vector.target)]).toEqual([reason, expected]);
      }
    }),

  limiter: (cases: readonly { readonly ops: readonly LimiterOp[] }[]) =>
    testCases(cases, ({ ops }) => {
      const counted = new Map<string, readonly number[]>();
      const limiter = createSubjectLimiter(observationLimits, counted);
      ops.forEach((op, index) => {
        if (op.op === "cleanup") {
          // The reference periodically deletes old entries, while this port bounds the number of
          // subjects. Imitate the cleanup here.
          for (const [subject, times] of counted) {
            const recent = times.filter((tS) => tS >= op.now - observationLimits.windowS);
            if (recent.length === 0) counted.delete(subject);
            else counted.set(subject, recent);
          }
          expect([index, counted.size]).toEqual([index, op.left]);
        } else {
          expect([index, limiter.allow(op.subject, op.t)]).toEqual([index, op.r]);
        }
      });
    }),

  triggers: (cases: readonly TriggerCase[]) => testCases(cases, checkTrigger),

  reports: (cases: readonly ReportCase[]) => testCases(cases, checkReport),

  neighbours: (cases: readonly NeighboursCase[]) =>
    testCases(cases, ({ me, now, peers, left }) => {
      for (const [name, { lastSeen, online, startTime }] of Object.entries(peers)) {
        const life = { online, startTimeS: startTime, lastSeenS: lastSeen };
        if (name !== me) checkLongGone(life, now, left.includes(name));
      }
    }),

  split: (cases: readonly SplitCase[]) =>
    testCases(cases, ({ subjects, n, parts }) =>
      expect(partitionSubjects(subjects ?? [], n)).toEqual(parts ?? []),
    ),
});

interface FilterCase {
  readonly p: PersonalityTuple;
  /** For each social type, one digit per reason: 1 if the event is stored. */
  readonly keep: Readonly<Record<string, string>>;
}

interface ImportanceCase {
  readonly chill: number;
  readonly importance: number;
  /** Type of an observation, or "tease". */
  readonly type: string;
  readonly stored: boolean;
}

interface RestartsCase {
  readonly p: PersonalityTuple;
  readonly restarts: number;
  readonly startTime: number;
  readonly now: number;
  readonly r: boolean;
}

interface NiceCase {
  readonly n: number;
  readonly nice: boolean;
  readonly draw: number | null;
  readonly leastSociability: number;
}

interface ComebackCase {
  readonly sociability: number;
  readonly previous: OnlineState;
  readonly current: OnlineState;
  readonly r: boolean;
}

interface TrendChoiceCase {
  readonly p: PersonalityTuple;
  readonly was: string;
  readonly is: string;
  readonly share: number;
  readonly r: boolean;
}

interface RandomCase {
  readonly p: PersonalityTuple;
  readonly soul: string;
  readonly target: string;
  readonly seconds: number;
  readonly boost: number;
  readonly r: boolean;
}

type TemplateCase =
  | { readonly target: string; readonly index: Readonly<Record<string, number>> }
  | {
      readonly target: string;
      readonly index?: undefined;
      readonly reason: string;
      readonly wordless: boolean;
    };

type CooldownOp =
  | { readonly op: "try" | "can"; readonly actor: string; readonly target: string; r: boolean }
  | { readonly op: "record"; readonly actor: string; readonly target: string; r?: undefined }
  | { readonly op: "wait"; readonly seconds: number; r?: undefined }
  | { readonly op: "cleanup"; readonly left: number };

type LimiterOp =
  | { readonly op?: undefined; readonly subject: string; readonly t: number; readonly r: boolean }
  | { readonly op: "cleanup"; readonly now: number; readonly left: number };

interface TriggerCase {
  readonly me: string;
  readonly soul: string;
  readonly p: PersonalityTuple;
  /** Unix nanoseconds. */
  readonly now: string;
  readonly target: string;
  readonly previous: OnlineState;
  readonly online: OnlineState;
  readonly previousTrend: string;
  readonly trend: string;
  readonly restarts: number;
  readonly startTime: number;
  readonly inMyBarrio: boolean;
  readonly others: Readonly<
    Record<string, { readonly online: OnlineState; readonly trend: string }>
  >;
  /** The encoded events that were already in the ledger. */
  readonly earlier: readonly string[];
  readonly sent: boolean;
  readonly stored: string | null;
}

interface ReportCase {
  readonly what: "missing" | "restart";
  readonly me: string;
  readonly p: PersonalityTuple;
  /** Unix nanoseconds. */
  readonly now: string;
  readonly subject: string;
  readonly startTime: number;
  readonly earlier: readonly string[];
  readonly stored: boolean;
}

interface NeighboursCase {
  readonly me: string;
  readonly now: number;
  readonly peers: Readonly<Record<string, PeerRecord>>;
  readonly left: readonly string[];
}

interface PeerRecord {
  readonly lastSeen: number;
  readonly online: OnlineState;
  readonly startTime: number;
}

interface SplitCase {
  readonly subjects: readonly string[] | null;
  readonly n: number;
  readonly parts: readonly (readonly string[])[] | null;
}

function applyCooldownOp(
  cooldown: ReturnType<typeof createTeaseCooldown>,
  op: CooldownOp,
): boolean | number | undefined {
  switch (op.op) {
    case "can":
      return cooldown.mayTease(op.actor, op.target);
    case "try": {
      const may = cooldown.mayTease(op.actor, op.target);
      if (may) cooldown.record(op.actor, op.target);
      return may;
    }
    case "record":
      cooldown.record(op.actor, op.target);
      return undefined;
    case "cleanup":
      cooldown.forgetOld();
      return cooldown.size;
    case "wait":
      return undefined;
  }
}

function eventIn(text: string): SyncEvent {
  const decoded = decodeSyncEvent(text);
  if (!decoded.ok) throw new Error(decoded.error);
  return decoded.value;
}

function checkTrigger(vector: TriggerCase): void {
  const { me, target, soul, p } = vector;
  const nowNs = BigInt(vector.now);
  const here = [...Object.values(vector.others), vector].filter(
    ({ online }) => online === "ONLINE",
  );
  const followers = here.filter(({ trend }) => trend === vector.previousTrend).length;
  const reason = teaseReason(
    { soulText: soul, personality: personality(p) },
    {
      target,
      nowS: Number(nowNs / nanosecondsPerS),
      restarts: vector.restarts,
      startTimeS: vector.startTime,
      online: vector.online,
      onlineBefore: vector.previous,
      trend: vector.trend,
      trendBefore: vector.previousTrend,
      shareOfTrendBefore: here.length === 0 ? 0 : followers / here.length,
      isInMyBarrio: vector.inMyBarrio,
    },
  );
  const isSent =
    reason !== undefined &&
    !(
      waitsForOthers(reason) &&
      wasTeasedByAnother(vector.earlier.map(eventIn), { me, target, reason }, nowNs)
    );
  expect(isSent).toBe(vector.sent);
  if (reason === undefined || !isSent) {
    expect(vector.stored).toBeNull();
    return;
  }
  const tease = newSyncEvent("social", nowNs, { type: "tease", actor: me, target, reason });
  expect(passesPersonalityFilter(personality(p), tease) ? reason : null).toBe(vector.stored);
}

/**
 * The reference suppresses its report for a few seconds after another nara has reported the same.
 * This port suppresses it for as long as the ledger has such a report. So the two are compared only
 * if there is no earlier report.
 */
function checkReport(vector: ReportCase): void {
  const { me, subject, what, startTime } = vector;
  const nowMs = msOf(BigInt(vector.now));
  const restartNum = 7;
  const cameOnline = newSyncEvent("observation", nanosecondsPerS, {
    observer: me,
    subject,
    type: "status-change",
    importance: 2n,
    online_state: "ONLINE",
  });
  const reports = reportsAbout(subject, [cameOnline, ...vector.earlier.map(eventIn)]);
  const earlier = reports.observations.slice(1);
  const time = { nowMs, offlineIntervals: [], timeoutMs: livenessTtlMs };
  const absent = {
    ...unknownLife,
    online: "MISSING",
    startMs: startTime * 1000,
    restarts: restartNum - 1,
    lastSeenMs: nowMs - livenessTtlMs,
  } as const;
  const heyThere = {
    kind: "hey-there",
    atMs: nowMs,
    timeoutMs: livenessTtlMs,
    id: "id",
  } as const;
  const missing =
    what === "missing"
      ? missingChange(foldLife(absent, [], time), reports, false)
      : missingRestart(foldLife(absent, [heyThere], time), reports);

  const lastChange = earlier.findLast(
    ({ tsNs, payload }) => payload.type === "status-change" && msOf(tsNs) <= nowMs,
  );
  const isReported =
    what === "missing"
      ? (lastChange?.payload.online_state ?? "ONLINE") !== "ONLINE"
      : earlier.some(({ emitter, payload }) => emitter !== "" && payload.restart_num >= restartNum);
  // This port never reports a restart without a start time.
  expect(missing === undefined).toBe(isReported || (what === "restart" && startTime === 0));
  const event =
    missing &&
    newSyncEvent("observation", missing.atNs, { ...missing.fields, observer: me, subject });
  if (event !== undefined) {
    expect(validateEvent(event)).toBeUndefined();
    expect(event.payload).toMatchObject(
      what === "missing"
        ? { type: "status-change", importance: 2n, online_state: "MISSING" }
        : {
            type: "restart",
            importance: 3n,
            start_time: BigInt(startTime),
            restart_num: BigInt(restartNum),
          },
    );
  }
  const isStored = event !== undefined && passesPersonalityFilter(personality(vector.p), event);
  if (earlier.length === 0) expect(isStored).toBe(vector.stored);
}
