import { expect, test } from "vitest";
import { createNobleCrypto } from "../../../adapters/crypto/noble-crypto.ts";
import { newSyncEvent } from "../../events/sync-event.ts";
import { runAtOnce, writeImportRequest } from "../../testing/event-lists.ts";
import {
  importBatchSize,
  importClaim,
  quickImportClaim,
  readImportRequest,
} from "./events-import.ts";

const nowNs = 1_790_000_000_000_000_000n;
const crypto = createNobleCrypto();
const keyPair = crypto.keyPair(new Uint8Array(32).fill(3));
const tease = (index: number) =>
  newSyncEvent("social", BigInt(index + 1), { type: "tease", actor: "a", target: "b" });

function read(text: string) {
  const request = runAtOnce(readImportRequest(text));
  if (!request.ok) throw new Error(request.error);
  return request.value;
}

test("a request survives a round trip, and its signature is valid", async () => {
  const request = read(writeImportRequest([tease(0), tease(1)], keyPair, nowNs));
  expect(request.events).toEqual([tease(0), tease(1)]);
  const claim = importClaim(request, keyPair.publicKey, nowNs);
  expect(claim && (await crypto.verify([claim]))).toEqual([true]);
});

test("a request is valid for five minutes before and after its time", () => {
  const request = read(writeImportRequest([tease(0)], keyPair, nowNs));
  const isValidAt = (ageNs: bigint) =>
    importClaim(request, keyPair.publicKey, nowNs + ageNs) !== undefined;
  expect([300_000_000_000n, -300_000_000_000n].map(isValidAt)).toEqual([true, true]);
  expect([300_000_000_001n, -300_000_000_001n].map(isValidAt)).toEqual([false, false]);
});

test("the fast path extracts the signature without parsing the events, but only from a backup tool's exact format", () => {
  const heyThere = { From: "a", PublicKey: "K", MeshIP: "", ID: "an id", Signature: "" };
  const events = [tease(0), newSyncEvent("hey-there", 1n, heyThere), tease(1)];
  const text = writeImportRequest(events, keyPair, nowNs);
  const quick = (source: string) => quickImportClaim(source, keyPair.publicKey, nowNs);
  expect(quick(text)).toEqual(importClaim(read(text), keyPair.publicKey, nowNs));
  expect(quick(text.replace('],"ts"', '], "ts"'))).toBeUndefined();
  const tooMany = Array.from({ length: importBatchSize + 1 }, (_, index) => tease(index));
  expect(quick(writeImportRequest(tooMany, keyPair, nowNs))).toBeUndefined();
});
