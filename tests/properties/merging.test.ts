/** Property tests for merging events into a ledger, in any order and combination. */

import fc from "fast-check";
import { expect, test } from "vitest";
import {
  decodeSyncEvent,
  encodeSyncEvent,
  newSyncEvent,
  type SyncEvent,
} from "../../src/nara/events/sync-event.ts";
import { readImportRequest } from "../../src/nara/mesh/endpoints/events-import.ts";
import { createDumpReader, dumpLines } from "../../src/nara/sync/dump.ts";
import { readSyncResponse, writeSyncResponse } from "../../src/nara/sync/sync-response.ts";
import { readZine } from "../../src/nara/sync/zine.ts";
import { runAtOnce, writeImportRequest, zineText } from "../../src/nara/testing/event-lists.ts";
import type { EventOrigin } from "../../src/nara/trust/event-verifier.ts";
import {
  type AttackedNara,
  alice,
  allOrigins,
  bob,
  carol,
  checkpointOf,
  createAttackedNara,
  dave,
  mallory,
  missingPayload,
  nowNs,
  nowS,
  restartPayload,
  secondsNs,
  withoutSignature,
} from "../attacks/attacked-nara.ts";

const authors = [bob, carol, dave, mallory];

/** Valid, unsigned and forged events of all kinds. */
const pool: readonly SyncEvent[] = authors.flatMap((author, index) => {
  const at = (ageS: number): bigint => nowNs - secondsNs(ageS + 10 * index);
  const seen = author.signEvent(
    "observation",
    { ...missingPayload, observer: author.name, subject: "erin" },
    at(1),
  );
  const start = {
    ...restartPayload,
    observer: author.name,
    subject: "erin",
    restart_num: BigInt(index),
  };
  const known = author.signEvent("observation", { ...start, last_restart: 0n }, at(2));
  const tease = author.signEvent(
    "social",
    { type: "tease", actor: author.name, target: "erin" },
    at(3),
  );
  return [
    seen,
    withoutSignature(seen),
    known,
    withoutSignature(known),
    tease,
    withoutSignature(tease),
    { ...tease, id: "0".repeat(32) },
    author.signEvent("ping", { observer: author.name, target: "erin", rtt: 5 }, at(4)),
    author.signEvent("seen", { observer: author.name, subject: "erin", via: "zine" }, at(5)),
    author.signEvent("hey-there", { From: author.name, PublicKey: author.publicKey }, at(6)),
    author.signEvent("chau", { From: author.name, PublicKey: author.publicKey }, at(7)),
    newSyncEvent("checkpoint", at(8), checkpointOf(author, authors, { as_of_time: nowS - 100n })),
  ];
});

const events = fc.array(fc.constantFrom(...pool), { maxLength: 40 });
const origin = fc.constantFrom<EventOrigin>(
  { path: "sync", from: "mallory" },
  { path: "sync", from: "bob" },
  { path: "import", from: "carol" },
);
const batches = fc.array(fc.tuple(events, origin), { maxLength: 5 });
type Batches = readonly (readonly [readonly SyncEvent[], EventOrigin])[];

async function ingestAll(nara: AttackedNara, all: Batches): Promise<void> {
  for (const [batch, from] of all) await nara.ingest(batch, from);
}

/** Returns all events of the ledger with their proof and vouchers, sorted by id. */
const eventKinds = ({ ledger }: AttackedNara) =>
  ledger
    .events()
    .map((event) => {
      const { proof, vouchers } = ledger.trustOf(event.id) ?? { proof: "", vouchers: [] };
      return { event, proof, vouchers: vouchers.toSorted() };
    })
    .toSorted((a, b) => (a.event.id < b.event.id ? -1 : 1));

test("batches produce the same ledger in any order, if its capacity suffices", async () => {
  await fc.assert(
    fc.asyncProperty(batches, fc.infiniteStream(fc.nat()), async (all, ranks) => {
      const order = all.map((batch) => ({ batch, rank: ranks.next().value ?? 0 }));
      const shuffled = order.toSorted((a, b) => a.rank - b.rank);
      const inOrder = createAttackedNara();
      const reordered = createAttackedNara();
      await ingestAll(inOrder, all);
      await ingestAll(
        reordered,
        shuffled.map(({ batch }) => batch),
      );
      expect(eventKinds(reordered)).toEqual(eventKinds(inOrder));
    }),
    { numRuns: 60 },
  );
});

test("merging is idempotent", async () => {
  await fc.assert(
    fc.asyncProperty(batches, async (all) => {
      const nara = createAttackedNara();
      await ingestAll(nara, all);
      const before = eventKinds(nara);
      const version = nara.ledger.version();
      await ingestAll(nara, all);
      expect(eventKinds(nara)).toEqual(before);
      expect(nara.ledger.version()).toBe(version);
    }),
    { numRuns: 60 },
  );
});

test("a ledger never exceeds its capacity, and every event is added or counted as dropped", async () => {
  await fc.assert(
    fc.asyncProperty(fc.integer({ min: 0, max: 12 }), batches, async (capacity, all) => {
      const nara = createAttackedNara({ capacity });
      for (const [batch, from] of all) {
        const { added, dropped } = await nara.ingest(batch, from);
        const droppedCount = Object.values(dropped).reduce((sum, count) => sum + count, 0);
        expect(added + droppedCount).toBe(batch.length);
        expect(nara.ledger.count()).toBeLessThanOrEqual(capacity);
      }
    }),
    { numRuns: 60 },
  );
});

test("events survive an encoding round trip, alone and in every list format", () => {
  fc.assert(
    fc.property(events, (batch) => {
      for (const event of batch) {
        expect(decodeSyncEvent(encodeSyncEvent(event))).toEqual({ ok: true, value: event });
      }
      const zine = runAtOnce(
        readZine(zineText(batch, { name: "alice", keyPair: alice.keyPair }, nowNs)),
      );
      const page = { events: batch, nextCursor: undefined };
      const author = { name: "alice", keyPair: alice.keyPair };
      const response = runAtOnce(readSyncResponse(writeSyncResponse(page, author, nowNs).json));
      const imported = runAtOnce(
        readImportRequest(writeImportRequest(batch, alice.keyPair, nowNs)),
      );
      for (const read of [zine, response, imported])
        expect(read.ok && read.value.events).toEqual(batch);
      const reader = createDumpReader();
      const lines = [...dumpLines(batch)].join("");
      expect([...reader.push(lines), ...reader.end()]).toEqual(batch);
    }),
    { numRuns: 60 },
  );
});

test("no decodable event makes ingestion throw, whatever its origin", async () => {
  const odd = fc.record({
    tsNs: fc.bigInt({ min: -(2n ** 63n), max: 2n ** 63n - 1n }),
    emitter: fc.oneof(fc.string(), fc.constantFrom("bob", "alice", "")),
    sig: fc.string(),
    id: fc.oneof(fc.string(), fc.constantFrom(...pool.map(({ id }) => id))),
    word: fc.string(),
    number: fc.bigInt({ min: -(2n ** 63n), max: 2n ** 63n - 1n }),
  });
  await fc.assert(
    fc.asyncProperty(
      fc.array(fc.tuple(fc.constantFrom(...pool), odd), { maxLength: 20 }),
      fc.constantFrom(...allOrigins),
      async (batch, from) => {
        const changedEvents = batch.map(([event, { word, number, ...rest }]) => {
          const fields = Object.entries(event.payload).map(([key, value]) => [
            key,
            typeof value === "string" ? word : typeof value === "bigint" ? number : value,
          ]);
          return { ...event, ...rest, payload: Object.fromEntries(fields) } as SyncEvent;
        });
        const nara = createAttackedNara();
        const { added, dropped } = await nara.ingest(changedEvents, from);
        const droppedCount = Object.values(dropped).reduce((sum, count) => sum + count, 0);
        expect(added + droppedCount).toBe(batch.length);
        expect(added).toBe(0);
      },
    ),
    { numRuns: 150 },
  );
});
