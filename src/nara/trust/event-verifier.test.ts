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
import { createEventVerifier } from "./event-verifier.ts";
import { createKeyring } from "./keyring.ts";

const nowNs = 1_800_000_000_000_000_000n;
const crypto = createNobleCrypto();
const bob = crypto.keyPair(new Uint8Array(32).fill(7));
const key = encodeBase64(bob.publicKey);

function setUp() {
  const keyring = createKeyring({ name: "alice", id: "alice-id", publicKey: "" }, () => 0);
  const batchSizes: number[] = [];
  const verifier = createEventVerifier({
    clock: { nowNs: () => nowNs },
    crypto: {
      verify(claims) {
        batchSizes.push(claims.length);
        return crypto.verify(claims);
      },
    },
    keyring,
    tierOf: () => "new",
    me: "alice",
  });
  return { verifier, keyring, batchSizes };
}

const signed = (event: SyncEvent): SyncEvent => signSyncEvent(event, "bob", bob);
const social = (target: string, tsNs = nowNs): SyncEvent =>
  signed(newSyncEvent("social", tsNs, { type: "tease", actor: "bob", target }) as SyncEvent);
const hello = signed(
  newSyncEvent("hey-there", nowNs, { From: "bob", PublicKey: key }) as SyncEvent,
);

test("results are in the order of the events", async () => {
  const { verifier, keyring } = setUp();
  keyring.pin("bob", undefined, key);
  const results = await verifier.verify([social("carol"), hello, social("a b"), social("dave")], {
    path: "zine",
    from: "carol",
  });
  expect(results.map((result) => ("reason" in result ? result.reason : result.event.kind))).toEqual(
    ["social", "hey-there", "bad_name", "social"],
  );
});

test("a forged signature is rejected between genuine ones", async () => {
  const { verifier, keyring } = setUp();
  keyring.pin("bob", undefined, key);
  const forged = signSyncEvent(social("dave"), "bob", crypto.keyPair(new Uint8Array(32).fill(8)));
  const results = await verifier.verify([social("carol"), forged, hello], { path: "direct" });
  expect(results).toMatchObject([
    { event: { kind: "social" } },
    { reason: "invalid_signature" },
    { event: { kind: "hey-there" } },
  ]);
});

test("all signatures are verified together, and none without a known key", async () => {
  const { verifier, keyring, batchSizes } = setUp();
  const events = Array.from({ length: 20 }, (_, index) => social(`nara-${index}`));
  await verifier.verify(events, { path: "direct" });
  expect(batchSizes).toEqual([]);
  keyring.pin("bob", undefined, key);
  await verifier.verify(events, { path: "direct" });
  expect(batchSizes).toEqual([20]);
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
        const signedFields = covered?.(event.payload, nowNs) ?? event.payload;
        expect(eventId({ ...event, payload: signedFields } as SyncEvent)).toBe(event.id);
      },
    ),
  );
});

test("the verifier never throws, whatever an event contains", async () => {
  const { verifier, keyring } = setUp();
  keyring.pin("bob", undefined, key);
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
        const results = await verifier.verify([{ ...event, emitter, sig, id: String(odd) }], {
          path: "sync",
          from: "bob",
        });
        expect(results).toHaveLength(1);
      },
    ),
  );
});

test("wrong ids, empty ids and malformed events are rejected", async () => {
  const events = [
    { ...social("carol"), id: social("dave").id },
    { ...social("carol"), id: "" },
    social("carol", 0n),
    social(""),
  ];
  expect(await setUp().verifier.verify(events, { path: "direct" })).toEqual(
    ["id_mismatch", "id_mismatch", "invalid", "invalid"].map((reason) => ({ reason })),
  );
});
