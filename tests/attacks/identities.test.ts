/**
 * Tests impersonation: events in the name of other naras, and attempts to take over names, keys and
 * ids (docs/reference/protocol/events-and-ledger.md §3, §4, Traps).
 */
import { expect, test } from "vitest";
import { decodeBase64 } from "../../src/nara/codec/base64.ts";
import { newSyncEvent, type SyncEvent, signSyncEvent } from "../../src/nara/events/sync-event.ts";
import {
  alice,
  allOrigins,
  bob,
  createAttackedNara,
  mallory,
  missingPayload,
  nowNs,
  nowS,
  restartPayload,
  signingNara,
  teasePayload,
  unknownNara,
  withoutSignature,
} from "./attacked-nara.ts";

const fromBob = bob.signEvent("social", { ...teasePayload, actor: "bob" });

test("unsigned events other than observations are dropped on every path", async () => {
  const kinds: readonly SyncEvent[] = [
    fromBob,
    bob.signEvent("ping", { observer: "bob", target: "carol", rtt: 10 }),
    bob.signEvent("seen", { observer: "bob", subject: "carol", via: "zine" }),
    bob.signEvent("hey-there", { From: "bob", PublicKey: bob.publicKey }),
    bob.signEvent("chau", { From: "bob", PublicKey: bob.publicKey }),
  ];
  for (const origin of allOrigins) {
    const nara = createAttackedNara();
    const stripped = kinds.map(withoutSignature);
    expect(await nara.ingest(stripped, origin)).toEqual({ added: 0, dropped: { unsigned: 5 } });
    const half = kinds.flatMap((event) => [
      { ...event, sig: "" },
      { ...event, emitter: "" },
    ]);
    expect(await nara.ingest(half, origin)).toEqual({ added: 0, dropped: { unsigned: 10 } });
  }
});

test("an unsigned observation is hearsay in a signed list, and is dropped elsewhere", async () => {
  const hearsay = withoutSignature(
    bob.signEvent("observation", { ...missingPayload, observer: "bob" }),
  );
  for (const origin of allOrigins) {
    const nara = createAttackedNara();
    const { added, dropped } = await nara.ingest([hearsay], origin);
    if ("from" in origin) {
      expect([origin.path, added, dropped]).toEqual([origin.path, 1, {}]);
      expect(nara.ledger.trustOf(hearsay.id)).toEqual({
        proof: "vouched",
        vouchers: ["mallory"],
      });
      expect(nara.ledger.get(hearsay.id)).toMatchObject({ emitter: "", sig: "" });
    } else {
      expect([origin.path, added, dropped]).toEqual([origin.path, 0, { unsigned: 1 }]);
    }
  }
});

test("a nara drops hearsay that names it as the observer", async () => {
  const nara = createAttackedNara();
  const mine = withoutSignature(
    alice.signEvent("observation", { ...missingPayload, observer: "alice" }),
  );
  expect((await nara.ingest([mine], { path: "zine", from: "mallory" })).dropped).toEqual({
    not_its_author: 1,
  });
});

test("a signature by another key is invalid, whatever the key hint says", async () => {
  const event = newSyncEvent("social", nowNs, { ...teasePayload, actor: "bob" });
  const forged = signSyncEvent(event, "bob", mallory.keyPair);
  for (const origin of allOrigins) {
    const nara = createAttackedNara();
    const hinted = { ...forged, emitterId: mallory.id };
    expect((await nara.ingest([forged, hinted], origin)).dropped).toEqual({ invalid_signature: 2 });
  }
});

test("the signer of an event must be its actor", async () => {
  const nara = createAttackedNara();
  const inBobsName = mallory.signEvent("social", { ...teasePayload, actor: "bob" });
  const carolSaw = mallory.signEvent("observation", { ...missingPayload, observer: "carol" });
  expect((await nara.ingest([inBobsName, carolSaw])).dropped).toEqual({ not_its_author: 2 });
});

test("a tampered event no longer matches its id, and a recomputed id no longer matches the signature", async () => {
  const nara = createAttackedNara();
  if (fromBob.kind !== "social") throw new Error("not social");
  const edited = { ...fromBob, payload: { ...fromBob.payload, reason: "random" } };
  const renumbered = { ...edited, id: newSyncEvent("social", nowNs, edited.payload).id };
  expect((await nara.ingest([edited, renumbered])).dropped).toEqual({
    id_mismatch: 1,
    invalid_signature: 1,
  });
});

test("invalid events that squat the id of a valid event do not block it", async () => {
  const nara = createAttackedNara();
  const squatters = [
    { ...mallory.signEvent("social", { ...teasePayload, actor: "mallory" }), id: fromBob.id },
    {
      ...mallory.signEvent("social", { ...teasePayload, actor: "mallory", target: "dave" }),
      id: fromBob.id,
    },
    withoutSignature(fromBob),
    { ...fromBob, sig: mallory.signEvent("social", { ...teasePayload, actor: "mallory" }).sig },
  ];
  expect((await nara.ingest(squatters)).dropped).toEqual({
    id_mismatch: 2,
    unsigned: 1,
    invalid_signature: 1,
  });
  expect(await nara.ingest([fromBob])).toEqual({ added: 1, dropped: {} });
  expect(nara.ledger.get(fromBob.id)).toEqual(fromBob);
});

test("a signed event replaces an earlier hearsay copy", async () => {
  const nara = createAttackedNara();
  const original = bob.signEvent("observation", { ...missingPayload, observer: "bob" });
  const origin = { path: "zine", from: "mallory" } as const;
  await nara.ingest([withoutSignature(original)], origin);
  expect(await nara.ingest([original], origin)).toEqual({ added: 1, dropped: {} });
  expect(nara.ledger.trustOf(original.id)).toEqual({ proof: "proven", vouchers: [] });
  expect(await nara.ingest([withoutSignature(original)], origin)).toEqual({
    added: 0,
    dropped: { duplicate: 1 },
  });
  expect(nara.ledger.get(original.id)).toEqual(original);
});

test("the key of a known name cannot be replaced, and the attempt is counted", async () => {
  const payload = { From: "bob", PublicKey: mallory.publicKey, MeshIP: "10.0.0.66", ID: bob.id };
  const takeover = signSyncEvent(
    newSyncEvent("hey-there", nowNs, payload) as SyncEvent,
    "bob",
    mallory.keyPair,
  );
  const forgedChau = signSyncEvent(
    newSyncEvent("chau", nowNs, { From: "bob", PublicKey: mallory.publicKey }) as SyncEvent,
    "bob",
    mallory.keyPair,
  );
  for (const origin of allOrigins) {
    const nara = createAttackedNara();
    const { dropped } = await nara.ingest([takeover, forgedChau, fromBob], origin);
    expect(dropped).toEqual({ key_conflict: 2 });
    expect(nara.keyring.keyOf("bob")).toBe(bob.publicKey);
    expect(nara.keyring.conflictsOf("bob")).toBe(2);
    expect(nara.ledger.has(fromBob.id)).toBe(true);
  }
});

test("a hey-there that is not signed by the key it announces is dropped", async () => {
  const nara = createAttackedNara();
  const forged = signSyncEvent(
    newSyncEvent("hey-there", nowNs, {
      From: "stranger",
      PublicKey: unknownNara.publicKey,
    }) as SyncEvent,
    "stranger",
    mallory.keyPair,
  );
  expect((await nara.ingest([forged])).dropped).toEqual({ invalid_signature: 1 });
  expect(nara.keyring.keyOf("stranger")).toBeUndefined();
});

test("a hey-there cannot claim the id of another nara", async () => {
  const nara = createAttackedNara();
  const event = unknownNara.signEvent("hey-there", {
    From: "stranger",
    PublicKey: unknownNara.publicKey,
    ID: bob.id,
    Signature: "anything",
  });
  expect((await nara.ingest([event])).added).toBe(1);
  expect(nara.keyring.keyOfId(bob.id)).toBe(bob.publicKey);
  expect(nara.keyring.idOf("stranger")).toBeUndefined();
  expect(nara.ledger.get(event.id)).toMatchObject({ payload: { ID: "", Signature: "" } });
});

test("a key in non-canonical base64 is dropped", async () => {
  const nara = createAttackedNara();
  const nonCanonical = `${unknownNara.publicKey.slice(0, 4)}\n${unknownNara.publicKey.slice(4)}`;
  expect(decodeBase64(nonCanonical)).toEqual(decodeBase64(unknownNara.publicKey));
  const event = unknownNara.signEvent("hey-there", { From: "stranger", PublicKey: nonCanonical });
  expect((await nara.ingest([event])).dropped).toEqual({ invalid_signature: 1 });
});

test("events of an unknown nara are dropped, unless its hey-there is in the same zine", async () => {
  const zine = { path: "zine", from: "mallory" } as const;
  const event = unknownNara.signEvent("social", { ...teasePayload, actor: "stranger" });
  const nara = createAttackedNara();
  expect((await nara.ingest([event], zine)).dropped).toEqual({ unknown_sender: 1 });
  expect(nara.unknown).toEqual(["stranger"]);
  const hello = unknownNara.signEvent("hey-there", {
    From: "stranger",
    PublicKey: unknownNara.publicKey,
  });
  expect(await nara.ingest([event, hello], zine)).toEqual({ added: 2, dropped: {} });
});

test("tampered unsigned fields are stripped", async () => {
  const nara = createAttackedNara();
  const original = bob.signEvent("observation", { ...restartPayload, observer: "bob" });
  if (original.kind !== "observation") throw new Error("not an observation");
  const altered = {
    ...original,
    emitterId: mallory.id,
    payload: {
      ...original.payload,
      importance: 1n,
      is_backfill: true,
      last_restart: 1n,
      online_state: "MISSING",
      observer_id: mallory.id,
      subject_id: mallory.id,
      cluster_name: "elsewhere",
      observer_uptime: nowS,
    },
  };
  expect(await nara.ingest([altered], { path: "zine", from: "mallory" })).toEqual({
    added: 1,
    dropped: {},
  });
  expect(nara.ledger.get(original.id)).toEqual(original);
  const tagged = bob.signEvent("social", { ...teasePayload, actor: "bob", actor_id: mallory.id });
  await nara.ingest([tagged]);
  expect(nara.ledger.get(tagged.id)).toMatchObject({ payload: { actor_id: "" } });
});

test("fields with colons, which would make the signed content ambiguous, are dropped", async () => {
  const nara = createAttackedNara();
  const colons = [
    mallory.signEvent("social", { type: "tease", actor: "mallory", target: "carol:x", reason: "" }),
    mallory.signEvent("social", { ...teasePayload, actor: "mallory", reason: "a:b" }),
    signingNara("mal:lory").signEvent("social", { ...teasePayload, actor: "mal:lory" }),
    mallory.signEvent("seen", { observer: "mallory", subject: "carol", via: "a:b" }),
  ];
  expect((await nara.ingest(colons)).dropped).toEqual({ bad_name: 2, invalid: 2 });
});

test("an event that is already in the ledger is not verified again", async () => {
  const nara = createAttackedNara();
  await nara.ingest([fromBob]);
  const copies = Array.from({ length: 50 }, () => ({ ...fromBob, sig: "not even base64" }));
  expect((await nara.ingest(copies)).dropped).toEqual({ duplicate: 50 });
  expect(nara.ledger.get(fromBob.id)).toEqual(fromBob);
});
