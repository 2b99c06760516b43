import { expect, test } from "vitest";
import { signatureClaim } from "../../../tests/support/reference-verification.ts";
import { createNobleCrypto } from "../../adapters/crypto/noble-crypto.ts";
import { utf8Length } from "../codec/utf8.ts";
import { newSyncEvent, type SyncEvent, signSyncEvent } from "../events/sync-event.ts";
import { createLedger } from "../ledger/ledger.ts";
import { addEvent } from "../testing/add-event.ts";
import {
  fromLegacy,
  legacyId,
  maxResponseBytes,
  readLedgerRequest,
  readLedgerResponse,
  toLegacy,
  writeLedgerRequest,
  writeLedgerResponse,
} from "./legacy-ledger.ts";

const crypto = createNobleCrypto();
const keyPair = crypto.keyPair(new Uint8Array(32).fill(4));
const tease = (tsNs: bigint, target = "bob") =>
  newSyncEvent("social", tsNs, { type: "tease", actor: "alice", target, reason: "random" });
const signed = (event: ReturnType<typeof tease>) => signSyncEvent(event, "alice", keyPair);
const about = (...subjects: readonly string[]) => ({ from: "carol", subjects });

function eventsIn(text: string): readonly SyncEvent[] {
  const response = readLedgerResponse(text);
  if (!response.ok) throw new Error(response.error);
  return response.value.events;
}

test("a request survives a round trip, and without subjects no event matches", () => {
  const request = about("alice", "bob");
  expect(readLedgerRequest(writeLedgerRequest(request))).toEqual({ ok: true, value: request });
  expect(readLedgerRequest('{"From":"carol","Subjects":null}')).toMatchObject({
    value: { subjects: [] },
  });
  expect(eventsIn(writeLedgerResponse(about(), [tease(1n)], "me"))).toEqual([]);
});

test("a request is rejected if the name cannot be part of a topic", () => {
  for (const from of ["", "a/b", "#", "+", "a b"]) {
    expect(readLedgerRequest(writeLedgerRequest({ from, subjects: [] }))).toEqual({
      ok: false,
      error: "bad_name",
    });
  }
});

test("the signature of the actor is sent and still valid", async () => {
  const event = signed(tease(5n));
  const [received] = eventsIn(writeLedgerResponse(about("bob"), [event], "me"));
  expect(received).toEqual(event);
  const claim = received && signatureClaim(received, keyPair.publicKey);
  expect(await crypto.verify(claim ? [claim] : [])).toEqual([true]);
});

test("the signature of another nara is not sent", () => {
  const event = signSyncEvent(tease(5n), "mallory", keyPair);
  expect(toLegacy(event).Signature).toBe("");
});

test("an unsigned copy does not prevent the signed original from being added", () => {
  const original = signed(tease(5n));
  const [copy] = eventsIn(writeLedgerResponse(about("bob"), [tease(5n)], "me"));
  expect(copy).toEqual(tease(5n));
  const ledger = createLedger({ capacity: 9 });
  if (copy !== undefined) addEvent(ledger, copy, { proof: "vouched", voucher: "me" });
  expect(addEvent(ledger, original).ok).toBe(true);
  expect(ledger.get(original.id)).toEqual(original);
});

test("an event must have its correct id, in the current or the legacy format", () => {
  const sent = toLegacy(tease(5n));
  expect(fromLegacy({ ...sent, ID: legacyId(sent) }).ok).toBe(true);
  for (const ID of ["", "00", tease(6n).id]) {
    expect(fromLegacy({ ...sent, ID })).toEqual({ ok: false, error: "id_mismatch" });
  }
  expect(fromLegacy({ ...sent, Type: "roast" })).toEqual({ ok: false, error: "invalid" });
});

test("invalid events are counted and do not affect the others", () => {
  const [first, second, third] = [toLegacy(tease(1n)), toLegacy(tease(2n)), toLegacy(tease(3n))];
  const sent = { From: "x", Events: [{ ...first, ID: "?" }, { ...second, Actor: "" }, third] };
  const response = readLedgerResponse(
    JSON.stringify(sent, (_, value) => (typeof value === "bigint" ? Number(value) : value)),
  );
  expect(response).toMatchObject({ ok: true, value: { from: "x", events: [tease(3n)] } });
  expect(response.ok && [...response.value.drops]).toEqual([
    ["id_mismatch", 1],
    ["invalid", 1],
  ]);
});

test("a response has at most 16 KB, and contains the last events", () => {
  const events = Array.from({ length: 2000 }, (_, index) => tease(BigInt(index + 1), "日本語"));
  const response = writeLedgerResponse(about("日本語"), events, "me");
  expect(utf8Length(response)).toBeLessThanOrEqual(maxResponseBytes);
  expect(utf8Length(response)).toBeGreaterThan(maxResponseBytes - 300);
  const received = eventsIn(response);
  expect(received).toEqual(events.slice(-received.length));
});
