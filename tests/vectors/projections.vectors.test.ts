/**
 * Compares projections with the reference (docs/reference/protocol/events-and-ledger.md §8). Where our rules
 * differ (docs/reference/differences.md, Projections), the expected result is computed here from the vector.
 */
import { expect } from "vitest";
import type { SyncEvent } from "../../src/nara/events/sync-event.ts";
import type { Coordinate } from "../../src/nara/identity/barrio.ts";
import { createOnlineStatus, missingAfterNs } from "../../src/nara/projections/online-status.ts";
import { createProjections, type Projections } from "../../src/nara/projections/projections.ts";
import { distanceMs, nearClout } from "../../src/nara/projections/proximity.ts";
import {
  agedWeight,
  type CloutGiver,
  createResonance,
  freshWeight,
  halfLifeS,
} from "../../src/nara/projections/social-weight.ts";
import { trimmedMean, trimmedMeanPositive } from "../../src/nara/projections/trimmed-mean.ts";
import { startTimeConsensus } from "../../src/nara/services/presence/start-time-votes.ts";
import type { Personality } from "../../src/nara/view/view.ts";
import {
  createReferenceLedger,
  eventsOf,
  type LedgerOp,
  type LedgerVector,
} from "./reference-ledger.ts";
import { coverSections, testCases } from "./support.ts";

// ── Shapes ──────────────────────────────────────────────────────────────────────────────────────

/** [agreeableness, sociability, chill] */
type PersonalityTuple = readonly [number, number, number];

interface RunOp {
  readonly op: "run";
  readonly failed?: boolean;
  readonly handled?: readonly string[];
  readonly resets?: number;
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
  readonly ops: readonly (
    | LedgerOp
    | (RunOp & { readonly handled: readonly string[]; readonly resets: number })
    | { readonly op: "reset" }
    | { readonly op: "fail" }
  )[];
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

/** Relative tolerance for floating-point numbers. */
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
      const { uptimes } = projectionsAfter(vector);
      expect(uptimes.uptimeOf(vector.subject, secondsAt(vector.now))).toBe(vector.uptime);
    }),

  means: (
    cases: readonly { readonly in: readonly number[] | null; mean: number; positive: number }[],
  ) =>
    testCases(cases, ({ in: values, mean, positive }) => {
      expect(trimmedMean(values ?? []).mean).toBe(mean);
      expect(trimmedMeanPositive(values ?? []).mean).toBe(positive);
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
        const ours = projectionsAfter(vector, giverOf(soul, p)).clout.scores(secondsAt(vector.now));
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
      const ours = distanceMs(placed(a), placed(b));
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
      expectClose(nearClout(clout, placed(me), placed(peer)), after),
    ),

  valid: (cases: readonly { field: keyof Coordinate; value: string; valid: boolean }[]) =>
    testCases(cases, ({ field, value, valid }) => {
      const here: Coordinate = { x: 1, y: 1, height: 1, error: 1 };
      const there = { ...here, [field]: Number(value.replace("Inf", "Infinity")) };
      const isMoved = nearClout(1, here, there) !== 1;
      expect(isMoved).toBe(valid);
    }),
});

/** @param place four numbers, or a text with the field that is not finite: `x=Infinity`. */
function placed(place: CoordinateTuple | string | null): Coordinate | undefined {
  if (place === null) return undefined;
  const [x, y, height, error] = typeof place === "string" ? [1, 2, 3, 1] : place;
  const known = { x, y, height, error } as Coordinate;
  if (typeof place !== "string") return known;
  const [field, value] = place.split("=");
  return { ...known, [String(field)]: Number(value) };
}

// ── Online ──────────────────────────────────────────────────────────────────────────────────────

/**
 * The reference updates its projections only when it runs them. This test does the same: at each
 * run it passes on the events that were added and removed since the last one.
 */
function checkOnline(vector: OnlineVector): void {
  const ledger = createReferenceLedger(vector);
  let after: { default: number; per: SecondsByName | null } = { default: 300, per: null };
  const online = createOnlineStatus();
  // Ours are MISSING after 300 s. To compare another threshold, it is asked about another time.
  const statusOf = (name: string): string => {
    const afterNs = BigInt(after.per?.[name] ?? after.default) * 10n ** 9n;
    return online.statusOf(name, nowNs - afterNs + missingAfterNs);
  };
  const pending: (() => void)[] = [];
  const believed: { event: SyncEvent; atNs: bigint }[] = [];
  let nowNs = startOf(vector);
  ledger.onAdd(({ event }) =>
    pending.push(() => {
      online.add(event, nowNs);
      const isAhead = event.tsNs > nowNs;
      believed.push({ event, atNs: isAhead ? nowNs : event.tsNs });
    }),
  );
  ledger.onForget(({ event }) =>
    pending.push(() => {
      online.remove(event);
      believed.splice(
        believed.findIndex((other) => other.event === event),
        1,
      );
    }),
  );

  for (const op of vector.ops) {
    if (op.op === "run") {
      for (const happened of pending.splice(0)) happened();
    } else if (op.op === "wait") nowNs += BigInt(op.ns);
    else if (op.op === "thresholds") after = op;
    else if (op.op === "read") {
      expect(BigInt(op.now)).toBe(nowNs);
      for (const name of new Set([...Object.keys(op.r), ...online.names()])) {
        if (isPinned(name)) continue;
        expect(statusOf(name), name).toBe(op.r[name] ?? "");
      }
    } else ledger.apply(op);
  }

  expect(nowNs).toBe(BigInt(vector.now));
  for (const [name, { status, held, at, by, svc }] of Object.entries(vector.statuses)) {
    const latest = online.latestPresenceOf(name);
    if (isPinned(name)) {
      expect(latest?.tsNs).toBe(newest(name)?.atNs);
      continue;
    }
    expect(statusOf(name), name).toBe(status);
    const expected = held && { state: held, tsNs: BigInt(at ?? ""), kind: svc, observer: by };
    expect(latest, name).toEqual(expected);
  }

  /** Some events are from the future. The reference uses their time unchanged. */
  function isPinned(name: string): boolean {
    return believed.some(({ event, atNs }) => event.tsNs > atNs && shows(event, name));
  }

  /** We replace a future time with the time of receipt. Of equal times the first one counts. */
  function newest(name: string): { event: SyncEvent; atNs: bigint } | undefined {
    return believed
      .filter(({ event }) => shows(event, name))
      .reduce<{ event: SyncEvent; atNs: bigint } | undefined>(
        (best, one) => (best === undefined || one.atNs > best.atNs ? one : best),
        undefined,
      );
  }
}

const shows = ({ payload }: SyncEvent, name: string): boolean =>
  Object.values(payload).some((value) => value === name);

function startOf({ now, ops }: OnlineVector): bigint {
  const waited = ops.reduce((sum, op) => (op.op === "wait" ? sum + BigInt(op.ns) : sum), 0n);
  return BigInt(now) - waited;
}

// ── Opinions ────────────────────────────────────────────────────────────────────────────────────

function projectionsAfter(
  vector: LedgerVector & {
    readonly now: string;
    readonly ops: readonly (
      | LedgerOp
      | RunOp
      | { readonly op: "reset" }
      | { readonly op: "fail" }
    )[];
  },
  giver = someGiver,
): Projections {
  const ledger = createReferenceLedger(vector);
  const projections = createProjections(ledger, giver, { nowNs: () => BigInt(vector.now) });
  for (const op of vector.ops) {
    if (op.op === "add" || op.op === "remove" || op.op === "prune") ledger.apply(op);
  }
  expect(new Set(ledger.events().map(({ id }) => id))).toEqual(new Set(vector.stored));
  return projections;
}

function checkOpinions(vector: OpinionVector): void {
  const { opinions } = projectionsAfter(vector);
  for (const [name, told] of Object.entries(vector.opinions)) {
    const { startTimeS, restarts, lastRestartS, totalUptimeS } = opinions.opinionOf(
      name,
      secondsAt(vector.now),
    );
    const ours = {
      startTime: startTimeS,
      restarts,
      lastRestart: lastRestartS,
      totalUptime: totalUptimeS,
    };
    expect(ours, name).toEqual(expectedOpinion(vector, name, told));
  }
}

type ObservationFact = OpinionVector["opinions"][string];

interface OnlineEvidence {
  readonly observer: string;
  readonly tsNs: bigint;
  readonly startTime: number;
  /** 0 for other events. */
  readonly restarts: number;
}

/**
 * The reference's rules with three of ours: only the newest observation of each observer counts, a
 * checkpoint replaces everything before it, and after it two observers can confirm a higher number.
 */
function expectedOpinion(vector: OpinionVector, name: string, told: ObservationFact): Trinity {
  const { opinion, checkpointUsed, checkpointVariant } = told;
  const words = wordsAbout(vector, name);
  const starts = lastWords(words.filter(({ startTime }) => startTime > 0));
  const counts = lastWords(words.filter(({ restarts }) => restarts > 0));
  const isRepeated = starts.length + counts.length < saying(words);
  const free = isRepeated
    ? {
        ...opinion,
        startTime: trimmedMeanPositive(starts.map(({ startTime }) => startTime)).mean,
        restarts:
          counts.length < 2
            ? opinion.restarts
            : trimmedMean(counts.map(({ restarts }) => restarts)).mean,
      }
    : opinion;
  if (!checkpointUsed) return free;
  const asOfNs = asOfIn(vector, name);
  const later = counts.filter(({ tsNs }) => tsNs > asOfNs).map(({ restarts }) => restarts);
  const { highest } = trimmedMean(later);
  const credible = later.filter((restarts) => restarts <= highest);
  const [, confirmed = 0] = credible.sort((left, right) => right - left);
  return {
    startTime: checkpointVariant.startTime || free.startTime,
    restarts: Math.max(checkpointVariant.restarts, confirmed),
    lastRestart: free.lastRestart,
    totalUptime: checkpointVariant.totalUptime,
  };
}

function wordsAbout(vector: OpinionVector, name: string): readonly OnlineEvidence[] {
  return storedIn(vector).flatMap((event) => {
    if (event.kind !== "observation" || event.payload.subject !== name) return [];
    const { observer, type, start_time, restart_num } = event.payload;
    if (type !== "restart" && type !== "first-seen") return [];
    const restarts = type === "restart" ? Number(restart_num) : 0;
    return [{ observer, tsNs: event.tsNs, startTime: Number(start_time), restarts }];
  });
}

const saying = (words: readonly OnlineEvidence[]): number =>
  words.filter(({ startTime }) => startTime > 0).length +
  words.filter(({ restarts }) => restarts > 0).length;

function lastWords(words: readonly OnlineEvidence[]): readonly OnlineEvidence[] {
  const last = new Map<string, OnlineEvidence>();
  for (const word of words) {
    const known = last.get(word.observer);
    if (known === undefined || word.tsNs > known.tsNs) last.set(word.observer, word);
  }
  return [...last.values()];
}

/** Time of the latest checkpoint, Unix ns. */
function asOfIn(vector: OpinionVector, name: string): bigint {
  let latestS = 0n;
  for (const { kind, payload } of storedIn(vector)) {
    if (kind !== "checkpoint" || payload.subject !== name) continue;
    if (payload.as_of_time > latestS) latestS = payload.as_of_time;
  }
  return latestS * 1_000_000_000n;
}

function storedIn({ events, stored }: LedgerVector): readonly SyncEvent[] {
  const byId = new Map(eventsOf(events).map((event) => [event.id, event]));
  return (stored ?? []).flatMap((id) => byId.get(id) ?? []);
}

// ── Votes ───────────────────────────────────────────────────────────────────────────────────────

interface TrendVoteVector {
  readonly votes: readonly (readonly [value: number, weight: number])[] | null;
  /** Ties are decided at random. The reference never does this in production. */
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
 * After removed events the reference replays all others. We do not. Our projection must still be
 * the same as a new one with the same events.
 */
function checkFramework(vector: FrameworkVector): void {
  const ledger = createReferenceLedger(vector);
  const clock = { nowNs: () => BigInt(vector.now) };
  const projections = createProjections(ledger, someGiver, clock);
  let handled = new Set<string>();
  let resets = 0;
  for (const op of vector.ops) {
    if (op.op === "run") {
      if (op.resets > resets) handled = new Set();
      resets = op.resets;
      for (const id of op.handled) handled.add(id);
      if (op.failed === true) continue;
      const held = ledger.events();
      expect(new Set(held.map(({ id }) => id))).toEqual(handled);
      const replayed = createProjections(ledger, someGiver, clock);
      expect(beliefsOf(projections, held, vector.now)).toEqual(
        beliefsOf(replayed, held, vector.now),
      );
    } else if (op.op === "add" || op.op === "remove" || op.op === "prune") ledger.apply(op);
  }
}

function beliefsOf(
  { online, opinions, clout, teases, roundTrips }: Projections,
  events: readonly SyncEvent[],
  now: string,
) {
  const names = new Set(events.flatMap(({ payload }) => Object.values(payload).map(String)));
  return {
    online: new Map(online.names().map((name) => [name, online.latestPresenceOf(name)])),
    opinions: [...names].map((name) => opinions.opinionOf(name, secondsAt(now))),
    clout: clout.scores(secondsAt(now)),
    teases: teases.givenByName(),
    gridMs: roundTrips.gridMs(),
  };
}
