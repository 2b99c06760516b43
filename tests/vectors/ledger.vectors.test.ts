/**
 * Replays the Go reference's ledger operations on this port's ledger. The results must equal the
 * recorded ones until one of this port's own rules may apply (docs/reference/differences.md,
 * "Ledger"). After that, only invariants are checked. src/nara/ledger/ledger-differences.test.ts
 * covers those rules.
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
  validateEvent,
} from "../../src/nara/events/sync-event.ts";
import { createLedger, type Ledger } from "../../src/nara/ledger/ledger.ts";
import { type FactReader, latestCheckpointOf } from "../../src/nara/ledger/queries.ts";
import { eventPage, eventSlice, recentEvents } from "../../src/nara/sync/sync-request.ts";
import { addEvent } from "../../src/nara/testing/add-event.ts";
import { createSubjectLimiter, observationLimits } from "../../src/nara/trust/flood-guard.ts";
import { isImportantEnough, storesSocial } from "../../src/nara/trust/personality-filter.ts";
import { coverSections, testCases } from "./support.ts";

// ── Shapes ──────────────────────────────────────────────────────────────────────────────────────

/** [agreeableness, sociability, chill] */
type PersonalityTuple = readonly [number, number, number];

/**
 * A recorded operation. `e` and `es` are indexes of events, `r` is the result, and `n` is the
 * number of events afterwards.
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

interface QueryResult {
  readonly services: readonly string[] | null;
  readonly subjects: readonly string[] | null;
  /** Indexes of stored events. */
  readonly r: readonly number[];
}

type SyncQuery =
  | (QueryResult & {
      readonly kind: "slice";
      readonly since: string;
      readonly index: number;
      readonly total: number;
      readonly max: number;
    })
  | (QueryResult & {
      readonly kind: "page";
      readonly cursor: string;
      readonly size: number;
      readonly next: string;
    })
  | (QueryResult & { readonly kind: "recent"; readonly limit: number });

interface LedgerCase {
  readonly name: string;
  readonly capacity: number;
  readonly events: readonly string[] | null;
  readonly ops: readonly LedgerOperation[];
  /** The ids of the stored events, in ledger order. */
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
    // The reference reports success even for an event that it evicts immediately.
    return added.ok || added.error === "ledger_full";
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
    // This port reports only observations that are missing, so it does not deduplicate its own by
    // content.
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
  // The reference sorts its events when it prunes, while this port keeps the order of arrival.
  expect(ids(ledger.events()).toSorted()).toEqual((vector.stored ?? []).toSorted());
  expect(ledger.criticalCount()).toBe(vector.critical);
  expect(Object.fromEntries(ledger.countsByKind())).toEqual(vector.countsByService);
}

/** Returns whether one of this port's own rules may apply to the event. */
function mayDiffer(ledger: Ledger, event: SyncEvent): boolean {
  if (event.id !== eventId(event)) return true;
  const stored = ledger.events().find(({ id }) => id === event.id);
  if (stored !== undefined && isSigned(event) && !isSigned(stored)) return true;
  if (event.kind === "ping") {
    // This port shares the five ping slots of a target among its observers.
    const pings = ledger.targeting("ping", event.payload.target);
    return pings.length >= 5 && pings.some((ping) => actorOf(ping) !== actorOf(event));
  }
  if (event.kind !== "observation") return false;
  // When an observer has the maximum number of observations about a subject, this port counts each
  // type apart, refuses one that is no newer than all others, and evicts nothing for a rejected one.
  const pair = ledger
    .targeting("observation", event.payload.subject)
    .filter((other) => actorOf(other) === actorOf(event));
  const isRejected = stored !== undefined || validateEvent(event) !== undefined;
  const isMixed = pair.some(({ payload }) => payload.type !== event.payload.type);
  const isOldest = pair.every(({ tsNs }) => tsNs >= event.tsNs);
  const hasOwnRule =
    event.payload.type === "first-seen" || (event.payload.type === "restart" && isSigned(event));
  return pair.length >= 20 && (isRejected || isMixed || isOldest || hasOwnRule);
}

/**
 * Detects a critical event about an unknown nara. The reference stops pruning at such an event,
 * while this port evicts it.
 */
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
    : event.kind !== "social" || storesSocial(nature, event.payload.type, event.payload.reason);

// ── Queries ─────────────────────────────────────────────────────────────────────────────────────

/** Runs this port's queries on the events that the reference stored, and compares the results. */
function checkQueries(vector: LedgerCase): void {
  const events = (vector.events ?? []).map(parsed);
  // Several events can share an id, and the reference stores the copy that it accepted last.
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

function runQuery(stored: readonly SyncEvent[], query: SyncQuery): readonly SyncEvent[] {
  /** In the reference, 0 means no limit. This port's functions always need a limit. */
  const size = (limit: number): number => (limit > 0 ? limit : stored.length + 1);
  switch (query.kind) {
    case "slice": {
      const { since, index, total, max } = query;
      // The reference returns all events for an invalid slice, but it never requests one.
      const isValidSlice = index >= 0 && index < total;
      const sinceNs = BigInt(since);
      const slice = isValidSlice
        ? { sinceNs, index: BigInt(index), total: BigInt(total) }
        : { sinceNs, index: 0n, total: 1n };
      return eventSlice(stored, { ...slice, maxEvents: size(max) }, query);
    }
    case "page": {
      const page = eventPage(stored, query.cursor, size(query.size), query);
      expect(page.nextCursor ?? "").toBe(query.next);
      return page.events;
    }
    case "recent":
      return recentEvents(stored, size(query.limit), query);
  }
}

/** Expects the ledger's indexes to give the same results as a linear search. */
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
  newest: (limit, wanted = () => true) =>
    stored
      .toSorted((a, b) => byTime(b, a))
      .filter(wanted)
      .slice(0, limit),
});

const byTime = (a: SyncEvent, b: SyncEvent): number =>
  a.tsNs < b.tsNs ? -1 : a.tsNs > b.tsNs ? 1 : 0;

const isAbout = (event: SyncEvent, name: string): boolean =>
  [actorOf(event), targetOf(event)].includes(name);

const ids = (events: readonly SyncEvent[]): readonly string[] => events.map(({ id }) => id);

/**
 * Decodes an event. Returns undefined if its service is unknown or it has no payload, as no ledger
 * accepts it then.
 */
function parsed(text: string): SyncEvent | undefined {
  const decoded = decodeSyncEvent(text);
  return decoded.ok ? decoded.value : undefined;
}
