import fc from "fast-check";
import { expect, test } from "vitest";
import { createNobleCrypto } from "../adapters/crypto/noble-crypto.ts";
import { nsOfMs } from "../nara/base/nanoseconds.ts";
import { heartbeatPayload } from "../nara/events/social.ts";
import { newSyncEvent } from "../nara/events/sync-event.ts";
import { addEvent } from "../nara/testing/add-event.ts";
import { createMockRuntime } from "../nara/testing/mock-runtime.ts";
import { projection } from "./index.ts";

/** Records every event in order, so any other order, gap or stale copy changes the state. */
const transcript = projection({
  name: "transcript",
  filter: { types: ["tease"], sinceMs: 12 },
  initial: (): string[] => [],
  apply: (lines, { atMs, id, verification }) => [...lines, `${atMs} ${id} ${verification}`],
});

const name = fc.constantFrom("ann", "bob", "eve");
const arrival = fc.record({
  atMs: fc.integer({ min: 10, max: 18 }),
  type: fc.constantFrom("tease", "gossip"),
  actor: name,
  proof: fc.constantFrom("proven", "vouched"),
});
const step = fc.oneof(
  { weight: 8, arbitrary: arrival },
  { weight: 4, arbitrary: fc.constant("read") },
  fc.record({ capacity: fc.integer({ min: 1, max: 15 }) }),
  fc.record({ erased: name }),
);

test("a projection equals a rebuild from the ledger, under reordering and eviction", () => {
  const crypto = createNobleCrypto();
  const property = fc.property(fc.array(step, { maxLength: 80, size: "max" }), (steps) => {
    const mock = createMockRuntime({ services: [transcript], crypto });
    const { ledger } = mock.runtime;
    const verificationOf = (id: string) =>
      ledger.trustOf(id)?.proof === "proven" ? "signed" : "hearsay";
    const rebuild = () =>
      ledger
        .ofKind("social")
        .filter(({ payload, tsNs }) => payload.type === "tease" && tsNs >= nsOfMs(12))
        .map(({ id, tsNs }) => `${tsNs / 1_000_000n} ${id} ${verificationOf(id)}`)
        .sort();
    for (const next of [...steps, "read" as const]) {
      // The reader empties its copy, which must not affect later reads.
      if (next === "read") expect(mock.viewOf(transcript).transcript.splice(0)).toEqual(rebuild());
      else if ("capacity" in next) ledger.setCapacity(next.capacity);
      else if ("erased" in next) ledger.removeNaras([next.erased]);
      else {
        const { atMs, type, actor, proof } = next;
        const event = newSyncEvent("social", nsOfMs(atMs), { type, actor, target: "zoe" });
        addEvent(ledger, event, proof === "proven" ? { proof } : { proof, voucher: "pim" });
      }
    }
  });
  fc.assert(property, { numRuns: 50 });
});

test("an invalid declaration names its problem", () => {
  const valid = { name: "count", initial: () => 0, apply: () => 1 };
  expect(() => projection({ ...valid, initial: 0 as never })).toThrow(
    '"initial" must be a function',
  );
  expect(() => projection({ ...valid, filter: { types: ["joke" as never] } })).toThrow("tease");
});

test("a replaced heartbeat replays only recent events", () => {
  let calls = 0;
  const ids = projection({
    name: "ids",
    initial: (): string[] => [],
    apply(list, { id }) {
      calls++;
      list.push(id);
      return list;
    },
  });
  const mock = createMockRuntime({ services: [ids], crypto: createNobleCrypto() });
  const { clock } = mock;
  const { ledger } = mock.runtime;
  const tease = { type: "tease", actor: "ann", target: "bob" };
  for (let atMs = 1; atMs <= 100; atMs++)
    addEvent(ledger, newSyncEvent("social", nsOfMs(atMs), tease));
  for (let ageMs = 500_000; ageMs >= 0; ageMs -= 125_000) {
    addEvent(
      ledger,
      newSyncEvent("social", clock.nowNs() - nsOfMs(ageMs), heartbeatPayload("ann")),
    );
    expect(mock.viewOf(ids).ids).toEqual(ledger.since(0n).map(({ id }) => id));
  }
  expect(calls).toBeLessThan(120);
});
