/**
 * Replays the reference's ledger operations on our ledger. Results must equal the recorded ones, until one of
 * our own rules may apply (docs/reference/differences.md, Ledger). After that, only invariants are checked.
 * src/nara/ledger/ledger-differences.test.ts covers those rules.
 */
import { expect } from "vitest";
import {
  actorOf,
  decodeSyncEvent,
  eventId,
  isSigned,
  mentionsOf,
  priorityOf,
  type SyncEvent,
  targetOf,
  whyInvalid,
} from "../../src/nara/events/sync-event.ts";
import { createLedger, type Ledger } from "../../src/nara/ledger/ledger.ts";
import { type FactReader, latestCheckpointOf } from "../../src/nara/ledger/queries.ts";
import { eventPage, eventSlice, recentEvents } from "../../src/nara/sync/sync-request.ts";
import { addEvent } from "../../src/nara/testing/add-event.ts";
import { createSubjectLimiter, observationLimits } from "../../src/nara/trust/intake.ts";
import { isImportantEnough, keepsSocial } from "../../src/nara/trust/personality-filter.ts";
import { coverSections, testCases } from "./support.ts";

// ── Shapes ──────────────────────────────────────────────────────────────────────────────────────

/** [agreeableness, sociability, chill] */
type PersonalityTuple = readonly [number, number, number];

/**
 * `e` and `es` are indexes of events, `r` is the result, and `n` the count afterwards.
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
  readonly critical: number;
  readonly countsByService: { readonly [svc: string]: number };
  /** The id of the latest checkpoint about each name, or "". */
  readonly about: { readonly [name: string]: { readonly checkpoint: string } };
  readonly sync?: readonly SyncQuery[];
}

coverSections("ledger.json", {
  cases: (cases: readonly LedgerCase[]) =>
    testCases(cases, (vector) => {
      checkOperations(vector);
      checkQueries(vector);
    }),
});

function checkOperations(vector: LedgerCase): void {
  const events = (vector.events ?? []).map(parsed);
  let knownNames: ReadonlySet<string> | undefined;
  const isKnown = (name: string): boolean => knownNames?.has(name) ?? true;
  const ledger = createLedger({ capacity: vector.capacity, isKnown });
  const limiter = createSubjectLimiter(observationLimits);
  let isComparable = vector.capacity > 0;

  const add = (event: SyncEvent | undefined): boolean => {
    if (event === undefined) return false;
    if (mayDiffer(ledger, event)) isComparable = false;
    const added = addEvent(ledger, event);
    // The reference accepts an event that it evicts at once.
    return added.ok || added.refusal === "ledger_full";
  };
  const apply = (op: Exclude<LedgerOperation, { op: "know" | "wait" }>) => {
    if (op.op === "prune") return undefined;
    if (op.op === "remove") return ledger.removeNaras([op.name]);
    if (op.op === "merge") return op.es.filter((index) => add(events[index])).length;
    const event = events[op.e];
    if (op.op === "limited" && event?.kind === "observation") {
      if (!limiter.allow(event.payload.subject, Number(event.tsNs / 1_000_000_000n))) return false;
    }
    if ("p" in op && event && !passes(op.op, personality(op.p), event)) return false;
    return add(event);
  };

  for (const op of vector.ops) {
    if (op.op === "know") knownNames = new Set(op.names);
    if (op.op === "know" || op.op === "wait") continue;
    const isShielded = op.n === vector.capacity && hasCriticalAboutStranger(ledger, isKnown);
    const result = apply(op);
    // Our naras report only what is missing, so their own observations need no comparison by content.
    const isOwnDuplicate = op.op === "dedup" && !op.r;
    const removesNobody = op.op === "remove" && op.name === "";
    if (op.n > vector.capacity || isShielded || isOwnDuplicate || removesNobody)
      isComparable = false;
    if (isComparable)
      expect([result, ledger.count()], JSON.stringify(op)).toEqual([
        "r" in op ? op.r : undefined,
        op.n,
      ]);
    expect(ledger.count()).toBeLessThanOrEqual(Math.max(0, vector.capacity));
  }

  checkIndexes(vector, ledger);
  if (!isComparable) return;
  // The reference sorts its events when it prunes. We keep the order of arrival.
  expect(ids(ledger.events()).toSorted()).toEqual((vector.stored ?? []).toSorted());
  expect(ledger.criticalCount()).toBe(vector.critical);
  expect(Object.fromEntries(ledger.countsByKind())).toEqual(vector.countsByService);
}

/** Whether one of our own rules may apply to this event. */
function mayDiffer(ledger: Ledger, event: SyncEvent): boolean {
  if (event.id !== eventId(event)) return true;
  const stored = ledger.events().find(({ id }) => id === event.id);
  if (stored !== undefined && isSigned(event) && !isSigned(stored)) return true;
  if (event.kind === "ping") {
    // We share the five slots of a target among its observers.
    const pings = ledger.targeting("ping", event.payload.target);
    return pings.length >= 5 && pings.some((ping) => actorOf(ping) !== actorOf(event));
  }
  if (event.kind !== "observation") return false;
  // In a full pair, we keep the first-seen, and evict nothing for an event that is rejected.
  const pair = ledger
    .targeting("observation", event.payload.subject)
    .filter((other) => actorOf(other) === actorOf(event));
  const isRejected = stored !== undefined || whyInvalid(event) !== undefined;
  const hasFirstSeen = pair.some(({ payload }) => payload.type === "first-seen");
  return pair.length >= 20 && (isRejected || hasFirstSeen);
}

/** The reference stops pruning at such an event. We evict it. */
const hasCriticalAboutStranger = (ledger: Ledger, isKnown: (name: string) => boolean): boolean =>
  ledger.events().some((event) => priorityOf(event) === 0 && !mentionsOf(event).every(isKnown));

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

// ── Queries ─────────────────────────────────────────────────────────────────────────────────────

/** Runs our queries on the events that the reference had stored, and compares them with its results. */
function checkQueries(vector: LedgerCase): void {
  const events = (vector.events ?? []).map(parsed);
  // Several events can share an id. The reference has the copy that it accepted last.
  const acceptedIndexes = vector.ops.flatMap((op) => ("e" in op && op.r ? op.e : [])).reverse();
  const mergedIndexes = vector.ops.flatMap((op) => ("es" in op ? op.es : []));
  const candidates = [...acceptedIndexes, ...mergedIndexes].flatMap((index) => events[index] ?? []);
  const stored = (vector.stored ?? []).flatMap(
    (id) => candidates.find((event) => (event.id || eventId(event)) === id) ?? [],
  );
  expect(stored).toHaveLength(vector.stored?.length ?? 0);
  const indexesOf = (found: readonly SyncEvent[]) => found.map((event) => stored.indexOf(event));
  const reader = readerOf(stored);
  for (const [name, { checkpoint }] of Object.entries(vector.about))
    expect(latestCheckpointOf(reader, name)?.id ?? "").toBe(checkpoint);
  for (const query of vector.sync ?? [])
    expect(indexesOf(runQuery(stored, query)), query.kind).toEqual(query.r);
}

function runQuery(stored: readonly SyncEvent[], question: SyncQuery): readonly SyncEvent[] {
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
function checkIndexes(vector: LedgerCase, ledger: Ledger): void {
  const stored = ledger.events();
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
  expect(ids(ledger.newest(4, ({ kind }) => kind === "social"))).toEqual(
    ids(newestSocial.slice(0, 4)),
  );
  expect(ids(ledger.ofKind("social"))).toEqual(ids(reader.ofKind("social")));
  expect(ledger.count()).toBe(stored.length);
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

const ids = (events: readonly SyncEvent[]): readonly string[] => events.map(({ id }) => id);

/** Undefined for events that no ledger accepts: with an unknown service or without a payload. */
function parsed(text: string): SyncEvent | undefined {
  const decoded = decodeSyncEvent(text);
  return decoded.ok ? decoded.value : undefined;
}
