/**
 * Compares projections with the Go reference (docs/reference/protocol/events-and-ledger.md §8).
 * Where this port's rules differ (docs/reference/differences.md, "Projections"), the expected
 * result is computed from the vector.
 */

import { expect } from "vitest";
import type { Personality } from "../../src/nara/base/appearance.ts";
import type { SyncEvent } from "../../src/nara/events/sync-event.ts";
import { type Coordinate, distanceMs } from "../../src/nara/identity/barrio.ts";
import { unknownLife } from "../../src/nara/life/evidence.ts";
import { foldLife } from "../../src/nara/life/fold.ts";
import {
  reportedPresence,
  reportedRestarts,
  reportedStartS,
  reportedUptime,
  reportsAbout,
} from "../../src/nara/life/go-accounting.ts";
import {
  agedWeight,
  type CloutGiver,
  createResonance,
  freshWeight,
  halfLifeS,
} from "../../src/nara/projections/clout.ts";
import { createProjections, type Projections } from "../../src/nara/projections/projections.ts";
import { trimmedMean } from "../../src/nara/services/checkpoints/voting.ts";
import { nearClout } from "../../src/nara/services/postcards/route.ts";
import { startTimeConsensus } from "../../src/nara/services/presence/message-handlers.ts";
import { unlimited } from "../../src/nara/testing/unlimited-clout.ts";
import {
  createReferenceLedger,
  type LedgerOp,
  type LedgerVector,
  type ReferenceLedger,
} from "./reference-ledger.ts";
import { coverSections, testCases } from "./support.ts";

// ── Shapes ──────────────────────────────────────────────────────────────────────────────────────

/** [agreeableness, sociability, chill] */
type PersonalityTuple = readonly [number, number, number];

interface RunOp {
  readonly op: "run";
  readonly failed?: boolean;
}

type OnlineOp =
  | LedgerOp
  | RunOp
  | { readonly op: "read"; readonly now: string; readonly r: { readonly [name: string]: string } }
  | { readonly op: "thresholds"; readonly default: number; readonly per: SecondsByName | null }
  | { readonly op: "wait"; readonly ns: string };

interface SecondsByName {
  readonly [name: string]: number;
}

interface OnlineVector extends LedgerVector {
  readonly now: string;
  readonly ops: readonly OnlineOp[];
  readonly statuses: {
    readonly [name: string]: {
      readonly status: string;
      readonly held?: string;
      readonly at?: string;
      readonly by?: string;
      readonly svc?: string;
    };
  };
}

interface Trinity {
  readonly startTime: number;
  readonly restarts: number;
  readonly lastRestart: number;
  readonly totalUptime: number;
}

interface OpinionVector extends LedgerVector {
  readonly now: string;
  readonly ops: readonly (LedgerOp | RunOp)[];
  readonly opinions: {
    readonly [name: string]: {
      readonly opinion: Trinity;
      readonly records: number;
      readonly checkpointUsed: boolean;
      readonly checkpointVariant: Trinity;
    };
  };
}

interface UptimeVector extends LedgerVector {
  readonly now: string;
  readonly ops: readonly LedgerOp[];
  readonly subject: string;
  readonly uptime: number;
}

interface CloutVector extends LedgerVector {
  readonly now: string;
  readonly ops: readonly (LedgerOp | RunOp)[];
  readonly observers: readonly {
    readonly soul: string;
    readonly p: PersonalityTuple;
    readonly clout: { readonly [name: string]: number };
  }[];
}

interface FrameworkVector extends LedgerVector {
  readonly now: string;
  readonly ops: readonly (LedgerOp | RunOp | { readonly op: "reset" } | { readonly op: "fail" })[];
}

const personalityOf = ([agreeableness, sociability, chill]: PersonalityTuple): Personality => ({
  agreeableness,
  sociability,
  chill,
});
const giverOf = (soulText: string, traits: PersonalityTuple): CloutGiver => ({
  soulText,
  personality: personalityOf(traits),
});
const someGiver = giverOf("", [50, 50, 50]);
const secondsAt = (now: string): number => Number(BigInt(now) / 1_000_000_000n);

/** Expects two floating-point numbers to be equal within a relative tolerance. */
function expectClose(actual: number, expected: number): void {
  expect(Math.abs(actual - expected)).toBeLessThanOrEqual(
    1e-9 * Math.max(Math.abs(expected), 1e-3),
  );
}

// ── Sections ────────────────────────────────────────────────────────────────────────────────────

coverSections("projections.json", {
  online: (cases: readonly OnlineVector[]) => testCases(cases, checkOnline),
  opinions: (cases: readonly OpinionVector[]) => testCases(cases, checkOpinions),
  uptimes: (cases: readonly UptimeVector[]) =>
    testCases(cases, (vector) => {
      const events = ledgerAfter(vector).events();
      expect(uptimeS(vector.subject, events, vector.now)).toBe(vector.uptime);
    }),

  means: (
    cases: readonly { readonly in: readonly number[] | null; mean: number; positive: number }[],
  ) =>
    testCases(cases, ({ in: values, mean, positive }) => {
      const numbers = (values ?? []).map(BigInt);
      expect(Number(trimmedMean(numbers))).toBe(mean);
      expect(Number(trimmedMean(numbers.filter((value) => value > 0n)))).toBe(positive);
    }),

  votes: (cases: readonly TrendVoteVector[]) => testCases(cases, checkVotes),

  resonance: (
    cases: readonly {
      id: string;
      soul: string;
      p: PersonalityTuple;
      r: boolean;
      ofTwenty: number;
    }[],
  ) =>
    testCases(cases, ({ id, soul, p, r, ofTwenty }) => {
      expect(createResonance(giverOf(soul, p))(id)).toBe(r);
      const sociabilities = Array.from({ length: 20 }, (_, step) => step * 5);
      const struck = sociabilities.filter((sociability) =>
        createResonance(giverOf(soul, [p[0], sociability, p[2]]))(id),
      );
      expect(struck).toHaveLength(ofTwenty);
    }),

  weights: (
    cases: readonly {
      type: string;
      reason: string;
      ts: string;
      nowSeconds: number;
      p: PersonalityTuple;
      weight: number;
    }[],
  ) =>
    testCases(cases, ({ type, reason, ts, nowSeconds, p, weight }) => {
      const personality = personalityOf(p);
      const fresh = freshWeight({ type, reason }, personality);
      const ageS = nowSeconds - secondsAt(ts);
      expectClose(agedWeight(fresh, ageS, halfLifeS(personality)), weight);
    }),

  clouts: (cases: readonly CloutVector[]) =>
    testCases(cases, (vector) => {
      for (const { soul, p, clout } of vector.observers) {
        const ours = createProjections(
          ledgerAfter(vector),
          giverOf(soul, p),
          unlimited,
        ).clout.scores(secondsAt(vector.now));
        expect([...ours.keys()].sort()).toEqual(Object.keys(clout).sort());
        for (const [name, score] of Object.entries(clout)) {
          expectClose(ours.get(name) ?? Number.NaN, score);
        }
      }
    }),

  proximity: (
    cases: readonly {
      clout: { readonly [name: string]: number };
      me: Coordinate | null;
      peers: { readonly [name: string]: Coordinate | null } | null;
      r: { readonly [name: string]: number };
    }[],
  ) =>
    testCases(cases, ({ clout, me, peers, r }) => {
      expect(Object.keys(r).sort()).toEqual(Object.keys(clout).sort());
      for (const [name, score] of Object.entries(clout)) {
        const near = nearClout(score, me ?? undefined, peers?.[name] ?? undefined);
        expectClose(near, r[name] ?? Number.NaN);
      }
    }),

  framework: (cases: readonly FrameworkVector[]) => testCases(cases, checkFramework),
});

/** [x, y, height, error] */
type CoordinateTuple = readonly [number, number, number, number];

coverSections("life.json", {
  distance: (
    cases: readonly {
      a: CoordinateTuple | null;
      b: CoordinateTuple | null;
      distance: number | null;
    }[],
  ) =>
    testCases(cases, ({ a, b, distance }) => {
      const ours = distanceMs(toCoordinate(a), toCoordinate(b));
      if (distance === null) expect(ours).toBeUndefined();
      else expectClose(ours ?? Number.NaN, distance);
    }),

  proximity: (
    cases: readonly {
      clout: number;
      me: CoordinateTuple | null;
      peer: CoordinateTuple | string | null;
      after: number;
    }[],
  ) =>
    testCases(cases, ({ clout, me, peer, after }) =>
      expectClose(nearClout(clout, toCoordinate(me), toCoordinate(peer)), after),
    ),

  valid: (cases: readonly { field: keyof Coordinate; value: string; valid: boolean }[]) =>
    testCases(cases, ({ field, value, valid }) => {
      const here: Coordinate = { x: 1, y: 1, height: 1, error: 1 };
      const there = { ...here, [field]: Number(value.replace("Inf", "Infinity")) };
      const isMoved = nearClout(1, here, there) !== 1;
      expect(isMoved).toBe(valid);
    }),
});

/**
 * Builds a coordinate from four numbers, or from a text that names a non-finite field, such as
 * `x=Infinity`.
 */
function toCoordinate(source: CoordinateTuple | string | null): Coordinate | undefined {
  if (source === null) return undefined;
  const [x, y, height, error] = typeof source === "string" ? [1, 2, 3, 1] : source;
  const known = { x, y, height, error } as Coordinate;
  if (typeof source !== "string") return known;
  const [field, value] = source.split("=");
  return { ...known, [String(field)]: Number(value) };
}

// ── Online ──────────────────────────────────────────────────────────────────────────────────────

/**
 * The reference updates its projections only on a "run" operation, so statuses follow from the
 * events at the last run.
 */
function checkOnline(vector: OnlineVector): void {
  const ledger = createReferenceLedger(vector);
  let after: { default: number; per: SecondsByName | null } = { default: 300, per: null };
  let eventsAtLastRun: readonly SyncEvent[] = [];
  let nowNs = startOf(vector);
  const statusOf = (name: string): string => {
    const shown = reportedPresence(name, eventsAtLastRun);
    if (shown === undefined) return "";
    // Use times relative to the event, so that a double can represent their nanoseconds.
    const nowMs = 1 + Number(nowNs - shown.event.tsNs) / 1e6;
    const timeoutMs = (after.per?.[name] ?? after.default) * 1000;
    const summary = { ...unknownLife, online: shown.online, lastSeenMs: 1 };
    return foldLife(summary, [], { nowMs, offlineIntervals: [], timeoutMs }).summary.online ?? "";
  };

  for (const op of vector.ops) {
    if (op.op === "run") eventsAtLastRun = [...ledger.events()];
    else if (op.op === "wait") nowNs += BigInt(op.ns);
    else if (op.op === "thresholds") after = op;
    else if (op.op === "read") {
      expect(BigInt(op.now)).toBe(nowNs);
      const texts = eventsAtLastRun.flatMap(({ payload }) => Object.values(payload).map(String));
      for (const name of new Set([...Object.keys(op.r), ...texts]))
        expect(statusOf(name), name).toBe(op.r[name] ?? "");
    } else ledger.apply(op);
  }

  expect(nowNs).toBe(BigInt(vector.now));
  for (const [name, { status, held, at, svc }] of Object.entries(vector.statuses)) {
    expect(statusOf(name), name).toBe(status);
    const shown = reportedPresence(name, eventsAtLastRun);
    expect(shown && [shown.online, shown.event.tsNs, shown.event.kind], name).toEqual(
      held && [held, BigInt(at ?? ""), svc],
    );
  }
}

function startOf({ now, ops }: OnlineVector): bigint {
  const waited = ops.reduce((sum, op) => (op.op === "wait" ? sum + BigInt(op.ns) : sum), 0n);
  return BigInt(now) - waited;
}

// ── Opinions ────────────────────────────────────────────────────────────────────────────────────

function ledgerAfter(
  vector: LedgerVector & { readonly ops: readonly (LedgerOp | RunOp)[] },
): ReferenceLedger {
  const ledger = createReferenceLedger(vector);
  for (const op of vector.ops) if (op.op !== "run") ledger.apply(op);
  const stored = new Set(vector.stored);
  if (!ledger.events().every(({ id }) => stored.has(id)))
    throw new Error("Wrong input: the vector has other events");
  return ledger;
}

/**
 * Computes this port's uptime, adjusted for two quirks of the reference that cannot arise in a true
 * history.
 */
function uptimeS(name: string, events: readonly SyncEvent[], now: string): number {
  // The reference orders the changes within one second by their arrival.
  const inItsOrder = events.map((event, index) => ({
    ...event,
    tsNs: (event.tsNs / 1_000_000_000n) * 1_000_000_000n + BigInt(index),
  }));
  const reports = reportsAbout(name, inItsOrder);
  const { atMs, uptimeMs, isUp } = reportedUptime(reports);
  // The reference subtracts a period that ends before it begins, which comes from a late backfill
  // or lies in the future.
  const firstEnd = reports.observations.find(
    ({ payload }) => payload.type === "status-change" && payload.online_state !== "ONLINE",
  );
  const backwardsS =
    reports.checkpoint === undefined && firstEnd !== undefined
      ? Math.max(0, reports.backfillStartS - secondsAt(String(firstEnd.tsNs)))
      : 0;
  return uptimeMs / 1000 - backwardsS + (isUp ? secondsAt(now) - Math.floor(atMs / 1000) : 0);
}

/**
 * The uptime must equal the reference's. For the start and the restarts, the reference takes a
 * trimmed mean, which may be a value that nobody has reported. This port picks a reported value, so
 * the two must be equal only if the reports agree.
 */
function checkOpinions(vector: OpinionVector): void {
  const events = ledgerAfter(vector).events();
  for (const [name, recorded] of Object.entries(vector.opinions)) {
    const { opinion, records, checkpointUsed, checkpointVariant } = recorded;
    const reports = reportsAbout(name, events);
    const payloads = reports.observations.map(({ payload }) => payload);
    const checkpoint = reports.checkpoint?.payload.observation;
    expect(checkpoint !== undefined, name).toBe(checkpointUsed);
    // Without a restart or first-seen report, the reference has no opinion at all.
    if (checkpointUsed || records > 0) {
      const { totalUptime } = checkpointUsed ? checkpointVariant : opinion;
      expect(uptimeS(name, events, vector.now), name).toBe(totalUptime);
    }

    const starts = new Set(
      payloads.map(({ start_time }) => Number(start_time)).filter((s) => s > 0),
    );
    const startS = reportedStartS(reports);
    if (checkpoint?.start_time) expect(startS, name).toBe(checkpointVariant.startTime);
    else if (starts.size <= 1 && records > 0) expect(startS, name).toBe(opinion.startTime);
    else expect(starts.size === 0 ? [0] : [...starts], name).toContain(startS);

    const restartReports = payloads.filter(({ type }) => type === "restart");
    const numbers = new Set(restartReports.map(({ restart_num }) => Number(restart_num)));
    const minRestarts = Number(checkpoint?.restarts ?? 0n);
    const { restarts, lastRestartS } = reportedRestarts(reports);
    if (numbers.size <= 1 && !checkpointUsed)
      expect(restarts, name).toBe(Math.max(0, opinion.restarts));
    expect([minRestarts, ...numbers], name).toContain(restarts);
    expect(restarts, name).toBeGreaterThanOrEqual(minRestarts);
    // This port ignores a restart time that is later than its report, and has no last restart if
    // the count is zero.
    const isPlausible = reports.observations.every(({ tsNs, payload }) =>
      payload.type === "restart"
        ? payload.last_restart * 1_000_000_000n <= tsNs
        : payload.last_restart === 0n,
    );
    if (isPlausible && restarts > 0) expect(lastRestartS, name).toBe(opinion.lastRestart);
    else expect(lastRestartS, name).toBeLessThanOrEqual(opinion.lastRestart);
  }
}

// ── Votes ───────────────────────────────────────────────────────────────────────────────────────

interface TrendVoteVector {
  readonly votes: readonly (readonly [value: number, weight: number])[] | null;
  /** Whether ties are broken at random, which the reference never does in production. */
  readonly coin: boolean;
  readonly result: number;
}

function checkVotes({ votes, coin, result }: TrendVoteVector): void {
  const cast = (votes ?? []).map(([startTimeS, weightS]) => ({ startTimeS, weightS }));
  const ours = startTimeConsensus(cast) ?? 0;
  if (!coin || ours === result) {
    expect(ours).toBe(result);
    return;
  }
  const heaviest = Math.max(...cast.map(({ weightS }) => weightS));
  const tossed = cast.find(({ startTimeS }) => startTimeS === result);
  expect(cast.find(({ startTimeS }) => startTimeS === ours)?.weightS).toBe(heaviest);
  expect(tossed?.weightS).toBeGreaterThanOrEqual(Math.trunc((heaviest * 80) / 100));
}

// ── Framework ───────────────────────────────────────────────────────────────────────────────────

/**
 * After events are removed, the reference replays all remaining ones, while this port updates
 * incrementally. The result must still equal that of a new projection over the same events.
 */
function checkFramework(vector: FrameworkVector): void {
  const ledger = createReferenceLedger(vector);
  const projections = createProjections(ledger, someGiver, unlimited);
  for (const op of vector.ops) {
    if (op.op === "run") {
      if (op.failed === true) continue;
      const replayed = createProjections(ledger, someGiver, unlimited);
      expect(beliefsOf(projections, vector.now)).toEqual(beliefsOf(replayed, vector.now));
    } else if (op.op === "add" || op.op === "remove" || op.op === "prune") ledger.apply(op);
  }
}

const beliefsOf = ({ clout, teases, roundTrips }: Projections, now: string) => ({
  clout: clout.scores(secondsAt(now)),
  teases: teases.givenByName(),
  gridMs: roundTrips.gridMs(),
});
