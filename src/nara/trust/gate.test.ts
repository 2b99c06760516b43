import fc from "fast-check";
import { expect, test } from "vitest";
import { createNobleCrypto } from "../../adapters/crypto/noble-crypto.ts";
import { encodeBase64 } from "../codec/base64.ts";
import {
  type EventKindName,
  eventId,
  eventKinds,
  newSyncEvent,
  type SyncEvent,
  signSyncEvent,
} from "../events/sync-event.ts";
import { createEventGate } from "./gate.ts";
import { createKeyring } from "./keyring.ts";

const nowNs = 1_800_000_000_000_000_000n;
const crypto = createNobleCrypto();
const bob = crypto.keyPair(new Uint8Array(32).fill(7));
const key = encodeBase64(bob.publicKey);

function gateOf() {
  const keyring = createKeyring({ name: "alice", id: "alice-id", publicKey: "" }, () => 0);
  const asked: number[] = [];
  const gate = createEventGate({
    clock: { nowNs: () => nowNs },
    crypto: {
      verify(claims) {
        asked.push(claims.length);
        return crypto.verify(claims);
      },
    },
    keyring,
    tierOf: () => "new",
    me: "alice",
  });
  return { gate, keyring, asked };
}

const signed = (event: SyncEvent): SyncEvent => signSyncEvent(event, "bob", bob);
const social = (target: string, tsNs = nowNs): SyncEvent =>
  signed(newSyncEvent("social", tsNs, { type: "tease", actor: "bob", target }) as SyncEvent);
const hello = signed(
  newSyncEvent("hey-there", nowNs, { From: "bob", PublicKey: key }) as SyncEvent,
);

test("judgements are in the order of the events", async () => {
  const { gate, keyring } = gateOf();
  keyring.pin("bob", "", key);
  const judged = await gate.judge([social("carol"), hello, social("a b"), social("dave")], {
    path: "zine",
    from: "carol",
  });
  expect(
    judged.map((judgement) => ("reason" in judgement ? judgement.reason : judgement.event.kind)),
  ).toEqual(["social", "hey-there", "bad_name", "social"]);
});

test("all signatures are verified together, and none without a known key", async () => {
  const { gate, keyring, asked } = gateOf();
  const events = Array.from({ length: 20 }, (_, index) => social(`nara-${index}`));
  await gate.judge(events, { path: "direct" });
  expect(asked).toEqual([]);
  keyring.pin("bob", "", key);
  await gate.judge(events, { path: "direct" });
  expect(asked).toEqual([20]);
});

test("removing unsigned fields does not change the id", () => {
  fc.assert(
    fc.property(
      fc.constantFrom(...(Object.keys(eventKinds) as EventKindName[])),
      fc.object({ maxDepth: 0 }),
      fc.bigInt({ min: 1n, max: 2n ** 40n }),
      fc.string(),
      (kind, noise, number, word) => {
        const zero = eventKinds[kind].payload.zero();
        const payload = Object.fromEntries(
          Object.entries(zero).map(([field, value]) => [
            field,
            typeof value === "string" ? word : typeof value === "bigint" ? number : value,
          ]),
        );
        const event = newSyncEvent(kind, nowNs, { ...payload, ...noise }) as SyncEvent;
        const covered =
          (eventKinds[kind].withoutUnsignedFields as (p: unknown, s: bigint) => unknown) ??
          undefined;
        const kept = covered?.(event.payload, nowNs);
        expect(eventId({ ...event, payload: kept } as SyncEvent)).toBe(event.id);
      },
    ),
  );
});

test("the gate never throws, whatever an event contains", async () => {
  const { gate, keyring } = gateOf();
  keyring.pin("bob", "", key);
  const value = fc.oneof(fc.string(), fc.bigInt(), fc.double(), fc.constant(undefined));
  await fc.assert(
    fc.asyncProperty(
      fc.constantFrom(...(Object.keys(eventKinds) as EventKindName[])),
      fc.dictionary(fc.string(), fc.string()),
      fc.bigInt({ min: -(2n ** 63n), max: 2n ** 63n - 1n }),
      fc.string(),
      fc.string(),
      value,
      async (kind, strings, tsNs, emitter, sig, odd) => {
        const event = newSyncEvent(kind, tsNs, { ...strings }) as SyncEvent;
        const judged = await gate.judge([{ ...event, emitter, sig, id: String(odd) }], {
          path: "sync",
          from: "bob",
        });
        expect(judged).toHaveLength(1);
      },
    ),
  );
});

test("wrong ids, empty ids and malformed events are refused", async () => {
  const events = [
    { ...social("carol"), id: social("dave").id },
    { ...social("carol"), id: "" },
    social("carol", 0n),
    social(""),
  ];
  expect(await gateOf().gate.judge(events, { path: "direct" })).toEqual(
    ["id_mismatch", "id_mismatch", "invalid", "invalid"].map((reason) => ({ reason })),
  );
});
