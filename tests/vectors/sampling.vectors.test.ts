/**
 * Compares the selection of events (samples, pages, slices and recent events) and the partitioning
 * of subjects with the Go reference.
 */
import { createHash } from "node:crypto";
import { expect, test } from "vitest";
import { maxSyncEvents } from "../../src/nara/base/limits.ts";
import { goString } from "../../src/nara/codec/go-format.ts";
import {
  actorOf,
  decodeSyncEvent,
  encodeSyncEvent,
  isAlwaysSampled,
  newSyncEvent,
  type SyncEvent,
  targetOf,
} from "../../src/nara/events/sync-event.ts";
import { importanceOf } from "../../src/nara/ledger/event-store.ts";
import { createDumpReader, dumpLines } from "../../src/nara/sync/dump.ts";
import { partitionSubjects } from "../../src/nara/sync/legacy-ledger.ts";
import { createWeights, sampleEvents } from "../../src/nara/sync/sample.ts";
import { eventPage, readSyncRequest, respondToSync } from "../../src/nara/sync/sync-request.ts";
import { readSyncResponse, syncResponseClaim } from "../../src/nara/sync/sync-response.ts";
import { runAtOnce } from "../../src/nara/testing/event-lists.ts";
import { createSeededRandom } from "../../src/simulation/seeded-random.ts";
import { isValidClaim, keyPairOf, publicKeyOf, type Signer, seedOf } from "./signers.ts";
import { signBytes } from "./signing.ts";
import { coverSections, goFloat, testCases, vectors } from "./support.ts";

interface LedgerRow {
  readonly name: string;
  readonly events: readonly string[];
}

interface BulkRule {
  /** A description of the events; see `bulkLedger`. */
  readonly rule: string;
  readonly count: number;
  readonly first: string;
  readonly step: string;
}

interface WeightCase {
  readonly json: string;
  readonly me: string;
  readonly weight: string;
  readonly alwaysIn: boolean;
}

interface SyncCase {
  readonly ledger: string;
  readonly method: string;
  readonly request: string;
  readonly status: number;
  /** The response body of a rejected request. */
  readonly body?: string;
  readonly count?: number;
  readonly ids?: readonly string[];
  /** A hash of all ids. If it is present, `ids` has only the first and the last id. */
  readonly idsSha256?: string;
  readonly eventsNull?: boolean;
  readonly nextCursor?: string;
  readonly ts?: string;
  readonly sig?: string;
}

interface DrawCase {
  readonly ledger: string;
  readonly size: number;
  readonly draws: number;
  readonly frequency: { readonly [id: string]: number };
}

interface PartitionCase {
  readonly subjects: readonly string[];
  readonly n: number;
  readonly parts: readonly (readonly string[])[];
}

interface SamplingFile {
  readonly me: Signer;
  readonly now: string;
  readonly ledgers?: readonly LedgerRow[];
  readonly bulk?: BulkRule;
}

/**
 * The tolerance for the sampling frequencies of two random runs, as the vector file specifies it.
 */
const frequencyTolerance = 0.045;

const shared = vectors<Partial<SamplingFile>>("sampling.json");
const nowNs = BigInt(shared.now ?? "0");
const ledgers = new Map<string, readonly SyncEvent[]>(
  (shared.ledgers ?? []).map(({ name, events }) => [name, events.map(eventOf)]),
);
if (shared.bulk !== undefined) ledgers.set("bulk", bulkLedger(shared.bulk));

coverSections("sampling.json", {
  ledgers: (rows: readonly LedgerRow[]) => {
    test("the dump format of the reference's backup tool round-trips", () => {
      for (const { events } of rows) {
        const text = events.map((line) => `${line}\n`).join("");
        const reader = createDumpReader();
        const read = reader.push(text);
        expect(reader.stats()).toMatchObject({ lines: events.length, bad: {} });
        expect([...dumpLines(read)].join("")).toBe(text);
      }
    });
  },
  bulk: (rule: BulkRule) => {
    test("two consecutive pages contain all events of the bulk ledger", () => {
      const all = bulkLedger(rule);
      const first = eventPage(all, "", maxSyncEvents);
      const second = eventPage(all, first.nextCursor ?? "", maxSyncEvents);
      expect([...first.events, ...second.events]).toEqual(all);
      expect(second.nextCursor).toBeUndefined();
    });
  },
  weights: (cases: readonly WeightCase[]) => testCases(cases, checkWeight),
  sync: (cases: readonly SyncCase[]) => testCases(cases, checkSync),
  draws: (cases: readonly DrawCase[]) => testCases(cases, checkDraws),
  partitions: (cases: readonly PartitionCase[]) =>
    testCases(cases, ({ subjects, n, parts }) => {
      expect(partitionSubjects(subjects, n)).toEqual(parts);
    }),
});

function checkWeight(row: WeightCase): void {
  const event = eventOf(row.json);
  const expected = goFloat(row.weight);
  const { weightOf } = createWeights({ me: row.me, nowNs });
  const weight = weightOf(event, Number(event.tsNs), importanceOf(event));
  if (Number.isFinite(expected) && expected !== 0) expect(weight / expected).toBeCloseTo(1, 9);
  else expect(weight).toBe(expected);
  expect(isAlwaysSampled(event)).toBe(row.alwaysIn);
}

function checkSync(row: SyncCase): void {
  const me = shared.me ?? raise("sampling.json says nothing of me");
  const keyPair = keyPairOf(me);
  const random = createSeededRandom(row.request);
  // The endpoint rejects all other methods.
  if (row.method !== "POST") {
    expect(row.status).toBe(405);
    return;
  }
  const request = readSyncRequest(row.request);
  if (!request.ok) {
    expect(row).toMatchObject({ status: 400, body: `${request.error}\n` });
    return;
  }
  expect(row.status).toBe(200);
  const encoded = respondToSync(request.value, ledgerOf(row.ledger), {
    name: me.name,
    keyPair,
    nowNs,
    random,
    printEvent: encodeSyncEvent,
  }).json;
  const read = runAtOnce(readSyncResponse(encoded));
  if (!read.ok) throw new Error(read.error);
  const response = read.value;
  expect(response.from).toBe(me.name);
  expect(response.nextCursor ?? "").toBe(row.nextCursor);
  expect(String(response.atS)).toBe(row.ts);
  expect(encoded.startsWith(`{"from":${goString(me.name)},"events":null`)).toBe(row.eventsNull);
  expect(isValidClaim(syncResponseClaim(response, publicKeyOf(me)))).toBe(true);

  const grown = sharingTheLastTime(row);
  expect(response.ids).toHaveLength((row.count ?? 0) + grown.length);
  if (row.ids === undefined) return;
  if (row.idsSha256 === undefined) {
    expect(response.ids).toEqual([...row.ids, ...grown]);
  } else {
    const pageIds = response.ids.slice(0, row.count);
    expect(sha256(pageIds.join("")).toString("hex")).toBe(row.idsSha256);
    expect([pageIds[0], pageIds.at(-1)]).toEqual(row.ids);
  }
  const digest = sha256(`${me.name}:${row.ts}:${response.ids.join("")}`);
  expect(response.signature).toBe(grown.length === 0 ? row.sig : signBytes(seedOf(me), digest));
}

/**
 * Returns the ids of events that share their time with the last event of a page. The reference
 * loses these events, while this port includes them in the page (docs/reference/differences.md,
 * "Lists of events").
 */
function sharingTheLastTime(row: SyncCase): readonly string[] {
  if (row.nextCursor === undefined || row.nextCursor === "") return [];
  const request = JSON.parse(row.request) as {
    readonly services?: readonly string[] | null;
    readonly subjects?: readonly string[] | null;
  };
  const recordedIds = new Set(row.ids);
  return ledgerOf(row.ledger)
    .filter(
      (event) =>
        String(event.tsNs) === row.nextCursor &&
        !recordedIds.has(event.id) &&
        (!request.services?.length || request.services.includes(event.kind)) &&
        (!request.subjects?.length ||
          request.subjects.includes(actorOf(event)) ||
          request.subjects.includes(targetOf(event))),
    )
    .slice(0, maxSyncEvents)
    .map(({ id }) => id);
}

function checkDraws({ ledger, size, draws, frequency }: DrawCase): void {
  const events = ledgerOf(ledger);
  const me = shared.me?.name ?? "";
  const random = createSeededRandom(ledger);
  const drawn = new Map<string, number>();
  for (let draw = 0; draw < draws; draw++) {
    for (const { id } of sampleEvents(events, size, { me, nowNs, random })) {
      drawn.set(id, (drawn.get(id) ?? 0) + 1);
    }
  }
  for (const { id } of events) {
    const ours = (drawn.get(id) ?? 0) / draws;
    expect(Math.abs(ours - (frequency[id] ?? 0)), id).toBeLessThan(frequencyTolerance);
  }
}

function bulkLedger({ rule, count, first, step }: BulkRule): readonly SyncEvent[] {
  const at = (index: number): bigint => BigInt(first) + BigInt(index) * BigInt(step);
  const {
    type = "",
    actors = "",
    target = "",
    reason = "",
  } = partsOf(
    rule,
    /type (?<type>\S+), actor (?<actors>.+) in turn, target (?<target>\S+), reason (?<reason>\S+),/,
  );
  const {
    observer = "",
    subject = "",
    via = "",
  } = partsOf(rule, /a seen event by (?<observer>\S+) of (?<subject>\S+) via (?<via>\S+)/);
  const names = actors.split(" ");
  const social = Array.from({ length: count }, (_, index) => {
    const actor = names[index % names.length] ?? "";
    return newSyncEvent("social", at(index), { type, actor, target, reason });
  });
  return [...social, newSyncEvent("seen", at(count), { observer, subject, via })];
}

function partsOf(rule: string, pattern: RegExp): Readonly<Record<string, string>> {
  return pattern.exec(rule)?.groups ?? raise(`the bulk ledger has another rule: ${rule}`);
}

function eventOf(text: string): SyncEvent {
  const decoded = decodeSyncEvent(text);
  return decoded.ok ? decoded.value : raise(decoded.error);
}

const ledgerOf = (name: string): readonly SyncEvent[] =>
  ledgers.get(name) ?? raise(`no ledger ${name}`);

const sha256 = (text: string): Buffer => createHash("sha256").update(text).digest();

function raise(message: string): never {
  throw new Error(message);
}
