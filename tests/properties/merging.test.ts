/** Properties of merging that must hold for events in any order and combination. */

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
import type { IntakeSource } from "../../src/nara/trust/gate.ts";
import {
  type AttackedNara,
  alice,
  allSources,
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

const people = [bob, carol, dave, mallory];

/** Valid, unsigned and forged events of all kinds. */
const pool: readonly SyncEvent[] = people.flatMap((by, index) => {
  const at = (ageS: number): bigint => nowNs - secondsNs(ageS + 10 * index);
  const seen = by.signEvent(
    "observation",
    { ...missingPayload, observer: by.name, subject: "erin" },
    at(1),
  );
  const start = {
    ...restartPayload,
    observer: by.name,
    subject: "erin",
    restart_num: BigInt(index),
  };
  const known = by.signEvent("observation", { ...start, last_restart: 0n }, at(2));
  const tease = by.signEvent("social", { type: "tease", actor: by.name, target: "erin" }, at(3));
  return [
    seen,
    withoutSignature(seen),
    known,
    withoutSignature(known),
    tease,
    withoutSignature(tease),
    { ...tease, id: "0".repeat(32) },
    by.signEvent("ping", { observer: by.name, target: "erin", rtt: 5 }, at(4)),
    by.signEvent("seen", { observer: by.name, subject: "erin", via: "zine" }, at(5)),
    by.signEvent("hey-there", { From: by.name, PublicKey: by.publicKey }, at(6)),
    by.signEvent("chau", { From: by.name, PublicKey: by.publicKey }, at(7)),
    newSyncEvent("checkpoint", at(8), checkpointOf(by, people, { as_of_time: nowS - 100n })),
  ];
});

const events = fc.array(fc.constantFrom(...pool), { maxLength: 40 });
const source = fc.constantFrom<IntakeSource>(
  { path: "sync", from: "mallory" },
  { path: "sync", from: "bob" },
  { path: "import", from: "carol" },
);
const batches = fc.array(fc.tuple(events, source), { maxLength: 5 });
type Batches = readonly (readonly [readonly SyncEvent[], IntakeSource])[];

async function takeAll(home: AttackedNara, all: Batches): Promise<void> {
  for (const [some, from] of all) await home.take(some, from);
}

/** All events of the ledger with their proof, sorted by id. */
const kept = ({ ledger }: AttackedNara) =>
  ledger
    .events()
    .map((event) => {
      const { proof, vouchers } = ledger.trustOf(event.id) ?? { proof: "", vouchers: [] };
      return { event, proof, vouchers: vouchers.toSorted() };
    })
    .toSorted((one, other) => (one.event.id < other.event.id ? -1 : 1));

test("batches give the same ledger in any order, if there is enough room", async () => {
  await fc.assert(
    fc.asyncProperty(batches, fc.infiniteStream(fc.nat()), async (all, dice) => {
      const order = all.map((batch) => ({ batch, rank: dice.next().value ?? 0 }));
      const shuffled = order.toSorted((a, b) => a.rank - b.rank);
      const one = createAttackedNara();
      const other = createAttackedNara();
      await takeAll(one, all);
      await takeAll(
        other,
        shuffled.map(({ batch }) => batch),
      );
      expect(kept(other)).toEqual(kept(one));
    }),
    { numRuns: 60 },
  );
});

test("merging the same events again changes nothing", async () => {
  await fc.assert(
    fc.asyncProperty(batches, async (all) => {
      const home = createAttackedNara();
      await takeAll(home, all);
      const before = kept(home);
      const version = home.ledger.version();
      await takeAll(home, all);
      expect(kept(home)).toEqual(before);
      expect(home.ledger.version()).toBe(version);
    }),
    { numRuns: 60 },
  );
});

test("a ledger never exceeds its capacity, and every event is added or counted as dropped", async () => {
  await fc.assert(
    fc.asyncProperty(fc.integer({ min: 0, max: 12 }), batches, async (capacity, all) => {
      const home = createAttackedNara({ capacity });
      for (const [some, from] of all) {
        const { added, dropped } = await home.take(some, from);
        const refused = Object.values(dropped).reduce((sum, count) => sum + count, 0);
        expect(added + refused).toBe(some.length);
        expect(home.ledger.count()).toBeLessThanOrEqual(capacity);
      }
    }),
    { numRuns: 60 },
  );
});

test("events survive encoding, alone and in all lists of events", () => {
  fc.assert(
    fc.property(events, (some) => {
      for (const event of some) {
        expect(decodeSyncEvent(encodeSyncEvent(event))).toEqual({ ok: true, value: event });
      }
      const zine = runAtOnce(
        readZine(zineText(some, { name: "alice", keyPair: alice.keyPair }, nowNs)),
      );
      const page = { events: some, nextCursor: "" };
      const author = { name: "alice", keyPair: alice.keyPair };
      const answer = runAtOnce(readSyncResponse(writeSyncResponse(page, author, nowNs)));
      const brought = runAtOnce(readImportRequest(writeImportRequest(some, alice.keyPair, nowNs)));
      for (const read of [zine, answer, brought])
        expect(read.ok && read.value.events).toEqual(some);
      const reader = createDumpReader();
      const lines = [...dumpLines(some)].join("");
      expect([...reader.push(lines), ...reader.end()]).toEqual(some);
    }),
    { numRuns: 60 },
  );
});

test("no decodable event makes the intake throw, on any path", async () => {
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
      fc.constantFrom(...allSources),
      async (some, from) => {
        const changedEvents = some.map(([event, { word, number, ...rest }]) => {
          const fields = Object.entries(event.payload).map(([key, value]) => [
            key,
            typeof value === "string" ? word : typeof value === "bigint" ? number : value,
          ]);
          return { ...event, ...rest, payload: Object.fromEntries(fields) } as SyncEvent;
        });
        const home = createAttackedNara();
        const { added, dropped } = await home.take(changedEvents, from);
        const refused = Object.values(dropped).reduce((sum, count) => sum + count, 0);
        expect(added + refused).toBe(some.length);
        expect(added).toBe(0);
      },
    ),
    { numRuns: 150 },
  );
});
