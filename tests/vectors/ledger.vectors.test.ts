/**
 * Compares the ledger with the reference. A model of the reference's rules must give the recorded
 * results exactly. The same model with our deviations (ledger-model.ts) gives the
 * expected results of our ledger.
 */
import { expect } from "vitest";
import {
  actorOf,
  decodeSyncEvent,
  type SyncEvent,
  targetOf,
} from "../../src/nara/events/sync-event.ts";
import { createLedger, type Ledger } from "../../src/nara/ledger/ledger.ts";
import { type FactReader, latestCheckpointOf } from "../../src/nara/ledger/queries.ts";
import { eventPage, eventSlice, recentEvents } from "../../src/nara/sync/sync-request.ts";
import { addEvent } from "../../src/nara/testing/add-event.ts";
import { createSubjectLimiter, observationLimits } from "../../src/nara/trust/intake.ts";
import { isImportantEnough, keepsSocial } from "../../src/nara/trust/personality-filter.ts";
import {
  backfillOf,
  firstSeenOf,
  latestPingTo,
  meanRttTo,
  pingsBetween,
  recentSocial,
  restartsOf,
  teaseCounts,
  uptimeAfter,
  uptimeOf,
} from "../support/reference-queries.ts";
import { createLedgerModel, type LedgerModel, ours, reference } from "./ledger-model.ts";
import { coverSections, testCases } from "./support.ts";

// ── Shapes ──────────────────────────────────────────────────────────────────────────────────────

/** [agreeableness, sociability, chill] */
type PersonalityTuple = readonly [number, number, number];

/**
 * `e` and `es` are indexes of events, `r` is the result, `n` the count and `v` the version
 * afterwards.
 */
type LedgerOperation =
  | ({ readonly op: "add" | "dedup" | "limited"; readonly e: number } & AddResult & StateAfter)
  | ({
      readonly op: "importance" | "social";
      readonly e: number;
      readonly p: PersonalityTuple;
    } & AddResult &
      StateAfter)
  | ({ readonly op: "merge"; readonly es: readonly number[]; readonly r: number } & StateAfter)
  | ({ readonly op: "remove"; readonly name: string; readonly r: number } & StateAfter)
  | ({ readonly op: "prune" } & StateAfter)
  | { readonly op: "know"; readonly names: readonly string[] }
  | { readonly op: "wait"; readonly ns: string };

interface AddResult {
  readonly r: boolean;
}

interface StateAfter {
  readonly n: number;
  readonly v: number;
}

interface Answers {
  readonly restarts: number;
  readonly uptime: number;
  readonly uptimeAfter: { readonly t: number; readonly s: number };
  readonly firstSeen: number;
  /** Its id. Empty if there is none. */
  readonly checkpoint: string;
  readonly checkpointAt?: number;
  readonly backfillStart: number | null;
  readonly meanRtt: number;
  readonly latestRtt: number | null;
  readonly involving: readonly number[];
  readonly observationsAbout: readonly number[];
  readonly socialAbout: readonly number[];
  readonly socialInvolving: number;
}

interface QueryAnswer {
  readonly services: readonly string[] | null;
  readonly subjects: readonly string[] | null;
  /** Indexes of stored events. */
  readonly r: readonly number[];
}

type SyncQuery =
  | (QueryAnswer & {
      readonly kind: "slice";
      readonly since: string;
      readonly index: number;
      readonly total: number;
      readonly max: number;
    })
  | (QueryAnswer & {
      readonly kind: "page";
      readonly cursor: string;
      readonly size: number;
      readonly next: string;
    })
  | (QueryAnswer & { readonly kind: "recent"; readonly limit: number });

interface LedgerCase {
  readonly name: string;
  readonly capacity: number;
  readonly events: readonly string[] | null;
  readonly ops: readonly LedgerOperation[];
  /** Ids in the order of the ledger. */
  readonly stored: readonly string[] | null;
  readonly heard: number;
  readonly version: number;
  readonly critical: number;
  readonly countsByService: { readonly [svc: string]: number };
  readonly now: string;
  readonly about: { readonly [name: string]: Answers };
  readonly recentSocial4: readonly number[];
  readonly teases: { readonly [name: string]: number };
  readonly teased: { readonly [name: string]: number };
  readonly pingsBetween?: {
    readonly a: string;
    readonly b: string;
    readonly rtts: readonly number[];
  };
  readonly sync?: readonly SyncQuery[];
}

coverSections("ledger.json", {
  cases: (cases: readonly LedgerCase[]) => testCases(cases, check),
});

function check(vector: LedgerCase): void {
  const told = (vector.events ?? []).map(parsed);
  const theirs = createLedgerModel(vector.capacity, reference);
  repeat(vector, told, theirs, true);
  expect(ids(theirs.stored())).toEqual(vector.stored ?? []);
  expect([theirs.version(), theirs.heard()]).toEqual([vector.version, vector.heard]);
  answersOf(vector, theirs.stored());

  const expected = createLedgerModel(vector.capacity, ours);
  repeat(vector, told, expected, false);
  const known: { names: ReadonlySet<string> | undefined } = { names: undefined };
  const ledger = createLedger({
    capacity: vector.capacity,
    isKnown: (name) => known.names?.has(name) ?? true,
  });
  let heard = 0;
  ledger.onAdd(() => heard++);
  repeat(vector, told, asModel(ledger, known), false, createSteps(vector, told));
  expect(ids(ledger.events())).toEqual(ids(expected.stored()));
  expect([ledger.version(), heard]).toEqual([expected.version(), expected.heard()]);
  agrees(vector, ledger, expected.stored());
}

// ── Operations ──────────────────────────────────────────────────────────────────────────────────

/** The result of an operation, and the count and version afterwards. */
type StepResult = readonly [result: boolean | number | undefined, count: number, version: number];

/** The results of all operations in our model. */
function createSteps(vector: LedgerCase, told: readonly (SyncEvent | undefined)[]): StepResult[] {
  return repeat(vector, told, createLedgerModel(vector.capacity, ours), false);
}

/** @param isExact whether the results must equal the recorded ones. */
function repeat(
  { ops }: LedgerCase,
  told: readonly (SyncEvent | undefined)[],
  model: Omit<LedgerModel, "heard">,
  isExact: boolean,
  expected?: readonly StepResult[],
): StepResult[] {
  const limiter = createSubjectLimiter(observationLimits);
  const steps: StepResult[] = [];
  for (const op of ops) {
    const result = apply(op, told, model, limiter);
    const step: StepResult = [result, model.stored().length, model.version()];
    if (isExact && "n" in op) expect(step, stepName(op)).toEqual([recorded(op), op.n, op.v]);
    if (expected !== undefined) expect(step, stepName(op)).toEqual(expected[steps.length]);
    steps.push(step);
  }
  return steps;
}

const stepName = (op: LedgerOperation): string => JSON.stringify(op);

const recorded = (op: LedgerOperation): boolean | number | undefined =>
  "r" in op ? op.r : undefined;

function apply(
  op: LedgerOperation,
  told: readonly (SyncEvent | undefined)[],
  model: Omit<LedgerModel, "heard">,
  limiter: ReturnType<typeof createSubjectLimiter>,
): boolean | number | undefined {
  switch (op.op) {
    case "add":
    case "dedup":
    case "limited":
    case "importance":
    case "social": {
      const event = told[op.e];
      if (event === undefined) return false;
      if (op.op === "limited" && event.kind === "observation") {
        const atS = Number(event.tsNs / 1_000_000_000n);
        if (!limiter.allow(event.payload.subject, atS)) return false;
      }
      if ("p" in op && !passes(op.op, personality(op.p), event)) return false;
      return model.add(event, op.op === "dedup");
    }
    case "merge":
      return model.merge(op.es.flatMap((at) => told[at] ?? []));
    case "remove":
      return model.remove(op.name);
    case "prune":
      model.prune();
      return undefined;
    case "know":
      model.know(op.names);
      return undefined;
    case "wait":
      return undefined;
  }
}

type Personality = Parameters<typeof isImportantEnough>[0];

const personality = ([agreeableness, sociability, chill]: PersonalityTuple): Personality => ({
  agreeableness,
  sociability,
  chill,
});

const passes = (filter: string, nature: Personality, event: SyncEvent): boolean =>
  filter === "importance"
    ? isImportantEnough(nature, event)
    : event.kind !== "social" || keepsSocial(nature, event.payload.type, event.payload.reason);

/** Gives our ledger the interface of the models. */
const asModel = (
  ledger: Ledger,
  known: { names: ReadonlySet<string> | undefined },
): Omit<LedgerModel, "heard"> => ({
  add: (event) => addEvent(ledger, event).ok,
  merge: (events) => events.filter((event) => addEvent(ledger, event).ok).length,
  prune: () => {},
  remove: (name) => ledger.removeNaras([name]),
  know: (names) => {
    known.names = new Set(names);
  },
  stored: ledger.events,
  version: ledger.version,
});

// ── Questions ───────────────────────────────────────────────────────────────────────────────────

/** Compares our queries with the recorded answers, on the events that the reference had stored. */
function answersOf(vector: LedgerCase, stored: readonly SyncEvent[]): void {
  const reader = readerOf(stored);
  const at = (events: readonly SyncEvent[]): readonly number[] =>
    events.map((event) => stored.indexOf(event));
  const nowS = BigInt(vector.now) / 1_000_000_000n;
  for (const [name, answers] of Object.entries(vector.about)) {
    const after = { ...answers.uptimeAfter };
    const checkpoint = latestCheckpointOf(reader, name);
    const social = stored.filter((event) => event.kind === "social" && isAbout(event, name));
    const asked: Answers = {
      restarts: Number(restartsOf(reader, name)),
      uptime: Number(uptimeOf(reader, name, nowS)),
      uptimeAfter: { ...after, s: Number(uptimeAfter(reader, name, BigInt(after.t), nowS)) },
      firstSeen: Number(firstSeenOf(reader, name)),
      checkpoint: checkpoint?.id ?? "",
      ...(checkpoint === undefined ? {} : { checkpointAt: stored.indexOf(checkpoint) }),
      backfillStart: numberOrNull(backfillOf(reader, name)?.start_time),
      meanRtt: meanRttTo(reader, name),
      latestRtt: latestPingTo(reader, name)?.rtt ?? null,
      involving: at(stored.filter((event) => isAbout(event, name))),
      observationsAbout: at(reader.targeting("observation", name)),
      socialAbout: at(reader.targeting("social", name)),
      socialInvolving: social.length,
    };
    expect(asked, name).toEqual(answers);
  }
  const { given, received } = teaseCounts(reader);
  expect(Object.fromEntries(given)).toEqual(vector.teases);
  expect(Object.fromEntries(received)).toEqual(vector.teased);
  expect(at(recentSocial(reader, 4))).toEqual(vector.recentSocial4);
  if (vector.pingsBetween !== undefined) {
    const { a, b, rtts } = vector.pingsBetween;
    expect(pingsBetween(reader, a, b).map(({ rtt }) => rtt)).toEqual(rtts);
  }
  for (const question of vector.sync ?? []) {
    expect(at(told(stored, question)), question.kind).toEqual(question.r);
  }
}

function told(stored: readonly SyncEvent[], question: SyncQuery): readonly SyncEvent[] {
  /** In the reference 0 means no limit. Our functions always have one. */
  const size = (most: number): number => (most > 0 ? most : stored.length + 1);
  switch (question.kind) {
    case "slice": {
      const { since, index, total, max } = question;
      // The reference returns all events for an invalid slice, but it never requests one.
      const isOne = index >= 0 && index < total;
      const sinceNs = BigInt(since);
      const slice = isOne
        ? { sinceNs, index: BigInt(index), total: BigInt(total) }
        : { sinceNs, index: 0n, total: 1n };
      return eventSlice(stored, { ...slice, maxEvents: size(max) }, question);
    }
    case "page": {
      const page = eventPage(stored, question.cursor, size(question.size), question);
      expect(page.nextCursor).toBe(question.next);
      return page.events;
    }
    case "recent":
      return recentEvents(stored, size(question.limit), question);
  }
}

/** The indexes of our ledger must give the same results as a search through all events. */
function agrees(vector: LedgerCase, ledger: Ledger, stored: readonly SyncEvent[]): void {
  const reader = readerOf(stored);
  for (const name of Object.keys(vector.about)) {
    expect(ids(ledger.about(name))).toEqual(ids(stored.filter((event) => isAbout(event, name))));
    for (const kind of ["observation", "social", "ping", "checkpoint"] as const) {
      expect(ids(ledger.targeting(kind, name))).toEqual(ids(reader.targeting(kind, name)));
    }
  }
  const oldestFirst = stored.toSorted(byTime);
  expect(ids(ledger.since(-(2n ** 63n) - 1n))).toEqual(ids(oldestFirst));
  const newestSocial = oldestFirst.toReversed().filter(({ kind }) => kind === "social");
  expect(ids(recentSocial(ledger, 4))).toEqual(ids(newestSocial.slice(0, 4)));
  expect(ids(ledger.ofKind("social"))).toEqual(ids(reader.ofKind("social")));
  expect(ledger.count()).toBe(stored.length);
  expect(ledger.count()).toBeLessThanOrEqual(Math.max(0, vector.capacity));
  if (ids(stored).join() !== (vector.stored ?? []).join()) return;
  expect(ledger.criticalCount()).toBe(vector.critical);
  expect(Object.fromEntries(ledger.countsByKind())).toEqual(vector.countsByService);
}

const readerOf = (stored: readonly SyncEvent[]): FactReader => ({
  about: (name) => stored.filter((event) => isAbout(event, name)),
  ofKind: (kind) => stored.filter((event) => event.kind === kind) as never,
  targeting: (kind, name) =>
    stored.filter((event) => event.kind === kind && targetOf(event) === name) as never,
  newest: (most, wanted = () => true) =>
    stored
      .toSorted((one, other) => byTime(other, one))
      .filter(wanted)
      .slice(0, most),
});

const byTime = (one: SyncEvent, other: SyncEvent): number =>
  one.tsNs < other.tsNs ? -1 : one.tsNs > other.tsNs ? 1 : 0;

const isAbout = (event: SyncEvent, name: string): boolean =>
  [actorOf(event), targetOf(event)].includes(name);

const numberOrNull = (value: bigint | undefined): number | null =>
  value === undefined ? null : Number(value);

const ids = (events: readonly SyncEvent[]): readonly string[] => events.map(({ id }) => id);

/** Undefined for events that no ledger accepts: with an unknown service or without a payload. */
function parsed(text: string): SyncEvent | undefined {
  const decoded = decodeSyncEvent(text);
  return decoded.ok ? decoded.value : undefined;
}
