/** Compares gossip events with the Go reference: encoding, ids, signatures and validation. */

import { createHash, createPublicKey, verify } from "node:crypto";
import { base58 } from "@scure/base";
import { expect, test } from "vitest";
import { createNobleCrypto } from "../../src/adapters/crypto/noble-crypto.ts";
import type { KeyPair, SignatureClaim } from "../../src/nara/base/ports.ts";
import type { Result } from "../../src/nara/base/result.ts";
import { decodeBase64 } from "../../src/nara/codec/base64.ts";
import { decodeGo, decodeGoStream, encodeGo, type GoType } from "../../src/nara/codec/go-types.ts";
import type { JsonLimits } from "../../src/nara/codec/json-reader.ts";
import { fromUtf8 } from "../../src/nara/codec/utf8.ts";
import {
  actorOf,
  contentOf,
  decodeSyncEvent,
  encodeSyncEvent,
  eventId,
  fromWire,
  isAlwaysSampled,
  isSigned,
  newSyncEvent,
  priorityOf,
  type SyncEvent,
  signedDigest,
  signSyncEvent,
  targetOf,
  validateEvent,
  type WireEvent,
  wireEvent,
} from "../../src/nara/events/sync-event.ts";
import { createLedger } from "../../src/nara/ledger/ledger.ts";
import { ledgerRequest, ledgerResponse } from "../../src/nara/sync/legacy-ledger.ts";
import { syncRequest } from "../../src/nara/sync/sync-request.ts";
import { addEvent } from "../../src/nara/testing/add-event.ts";
import {
  importRequestType,
  syncResponseType,
  zineType,
} from "../../src/nara/testing/event-lists.ts";
import {
  type KeyLookup,
  proofOf,
  signatureClaim,
  votesOf,
} from "../support/reference-verification.ts";
import { coverSections, testCases, vectors } from "./support.ts";

type OrPanic<Value> = Value | "panic";

interface EventSigner {
  readonly id: string;
  readonly name: string;
  readonly publicKey: string;
  readonly soul: string;
}

interface GossipEventCase {
  readonly name: string;
  readonly json: string;
  readonly signer?: string | null;
  readonly id?: string;
  readonly ts?: string;
  readonly content?: OrPanic<string>;
  readonly idRecomputed?: OrPanic<string>;
  readonly idStillMatches?: boolean;
  readonly digestHex?: OrPanic<string>;
  readonly actor?: OrPanic<string>;
  readonly target?: OrPanic<string>;
  readonly signed?: boolean;
  readonly valid?: OrPanic<boolean>;
  readonly stored?: OrPanic<boolean>;
  readonly verify?: OrPanic<boolean>;
  readonly verifyWithKey?: boolean;
  readonly alwaysIn?: boolean;
  readonly prunePrior?: number;
  readonly votes?: {
    readonly Valid: boolean;
    readonly ValidCount: number;
    readonly KnownCount: number;
    readonly TotalCount: number;
  };
  readonly votesOverContentHash?: number;
  readonly now?: string;
}

interface DecodeCase {
  readonly name: string;
  readonly target: string;
  readonly text?: string;
  readonly hex?: string;
  readonly accepted: boolean;
  readonly acceptedByStream: boolean;
  readonly reencoded?: string;
  readonly valid?: OrPanic<boolean>;
  readonly stored?: OrPanic<boolean>;
  readonly idRecomputed?: OrPanic<string>;
}

const { signers = [] } = vectors<{ signers?: readonly EventSigner[] }>("events.json");
const keysBy = (field: "id" | "name") =>
  new Map(signers.map((signer) => [signer[field], decodeBase64(signer.publicKey)]));
const [byId, byName] = [keysBy("id"), keysBy("name")];
const lookup: KeyLookup = (id, name) => byId.get(id) ?? byName.get(name);

/** Go limits only the nesting depth. This port's other limits have their own tests. */
const goLimits: JsonLimits = {
  size: Number.POSITIVE_INFINITY,
  depth: 10_000,
  entries: Number.POSITIVE_INFINITY,
  stringBytes: Number.POSITIVE_INFINITY,
};

coverSections("events.json", {
  cases: (cases: readonly GossipEventCase[]) => testCases(cases, checkEvent),
  constructed: (cases: readonly GossipEventCase[]) => testCases(cases, checkConstructed),
  negatives: (cases: readonly GossipEventCase[]) => testCases(cases, checkEvent),
  edited: (cases: readonly GossipEventCase[]) => testCases(cases, checkEvent),
  signatures: (cases: readonly GossipEventCase[]) => testCases(cases, checkEvent),
  decode: (cases: readonly DecodeCase[]) => testCases(cases, checkDecode),
  signers: (all: readonly EventSigner[]) => {
    test("each public key is derived from its soul", () => {
      for (const { soul, publicKey } of all) {
        expect(keyPairOf(soul).publicKey).toEqual(decodeBase64(publicKey));
      }
    });
  },
});

function checkEvent(row: GossipEventCase): void {
  const wire = decodeGo(wireEvent, row.json, goLimits);
  if (!wire.ok) throw new Error(wire.error);
  expect(encodeGo(wireEvent, wire.value)).toBe(row.json);
  expectRow(row, { id: wire.value.id, ts: String(wire.value.ts) });

  const result = decodeSyncEvent(row.json, goLimits);
  if (result.ok) checkDecoded(row, result.value);
  else checkUndecodable(row);
}

/** Compares every result that the row records for a decoded event. */
function checkDecoded(row: GossipEventCase, event: SyncEvent): void {
  const known = row.signer == null ? undefined : lookup("", row.signer);
  const isStranger = row.signer != null && known === undefined;
  expectRow(row, {
    content: contentOf(event),
    idRecomputed: eventId(event),
    idStillMatches: event.id === eventId(event),
    digestHex: Buffer.from(signedDigest(event)).toString("hex"),
    actor: actorOf(event),
    target: targetOf(event),
    signed: isSigned(event),
    valid: validateEvent(event) === undefined,
    alwaysIn: isAlwaysSampled(event),
    prunePrior: priorityOf(event),
    verify: isProven(event),
    // The vectors do not have the keys of unknown signers, so these signatures cannot be checked.
    ...(isStranger ? {} : { verifyWithKey: isValid(signatureClaim(event, known)) }),
  });
  if (row.stored !== undefined) checkStored(row.stored, event);
  if (row.votes !== undefined) checkVotes(row, event);
}

/**
 * The reference stores an event with any id. This port accepts only the right one, which the tests
 * in src/nara/trust cover, so the id is recomputed here.
 */
function checkStored(stored: OrPanic<boolean>, event: SyncEvent): void {
  const id = eventId(event);
  expect(addEvent(createLedger({ capacity: 100 }), { ...event, id }).ok).toBe(stored);
}

function checkVotes(row: GossipEventCase, event: SyncEvent): void {
  if (event.kind !== "checkpoint") throw new Error("only checkpoints have votes");
  const votes = votesOf(event.payload, lookup);
  const validCount = votes.filter(({ claim }) => isValid(claim)).length;
  expect({
    Valid: validCount >= 2,
    ValidCount: validCount,
    KnownCount: votes.filter(({ known }) => known).length,
    TotalCount: event.payload.voter_ids?.length ?? 0,
  }).toEqual(row.votes);
  if (row.votesOverContentHash === undefined) return;
  const message = createHash("sha256").update(contentOf(event)).digest();
  const overHash = votes.filter(({ claim }) => claim && isValid({ ...claim, message }));
  expect(overHash).toHaveLength(row.votesOverContentHash);
}

/** If this port cannot decode an event, the reference must panic on it or reject it. */
function checkUndecodable(row: GossipEventCase): void {
  expect(row.valid === false || row.valid === "panic").toBe(true);
  expect(row.stored !== true && row.verify !== true).toBe(true);
}

function checkConstructed(row: GossipEventCase): void {
  checkEvent(row);
  const wanted = decodeSyncEvent(row.json, goLimits);
  if (!wanted.ok) throw new Error(wanted.error);
  const { kind, payload, emitter } = wanted.value;
  const event = newSyncEvent(kind, BigInt(row.now ?? ""), payload);
  const signer = signers.find(({ name }) => name === emitter);
  const finished =
    signer === undefined ? event : signSyncEvent(event, emitter, keyPairOf(signer.soul));
  expect(encodeSyncEvent(finished)).toBe(row.json);
}

const targets: { readonly [target: string]: GoType<unknown> } = {
  event: wireEvent,
  zine: zineType,
  syncResponse: syncResponseType,
  importRequest: importRequestType,
  syncRequest,
  ledgerRequest,
  ledgerResponse,
};

function checkDecode(row: DecodeCase): void {
  const source = row.text ?? fromUtf8(Buffer.from(row.hex ?? "", "hex"));
  const type = targets[row.target];
  if (type === undefined) throw new Error(`unknown target: ${row.target}`);
  const whole = decodeGo(type, source, goLimits);
  const stream = decodeGoStream(type, source, goLimits);
  expect(whole.ok).toBe(row.accepted);
  expect(stream.ok).toBe(row.acceptedByStream);
  if (!stream.ok) return;
  expect(encodeGo(type, stream.value)).toBe(row.reencoded);
  if (row.target === "event") checkDecodedEvent(row, fromWire(stream.value as WireEvent));
}

function checkDecodedEvent(row: DecodeCase, result: Result<SyncEvent, string>): void {
  if (!result.ok) {
    expect(row.valid === false || row.valid === "panic").toBe(true);
    return;
  }
  const event = result.value;
  expectRow(row, { idRecomputed: eventId(event), valid: validateEvent(event) === undefined });
  if (row.stored !== undefined) checkStored(row.stored, event);
}

/** Compares `actual` with the row, ignoring the keys that the row does not have. */
function expectRow(row: object, actual: { readonly [key: string]: unknown }): void {
  const recordedKeys = Object.keys(actual).filter((key) => key in row);
  const pick = (from: object) =>
    Object.fromEntries(recordedKeys.map((key) => [key, (from as Record<string, unknown>)[key]]));
  expect(pick(actual)).toEqual(pick(row));
}

function keyPairOf(soul: string): KeyPair {
  const seed = base58.decode(soul).subarray(0, 32);
  return createNobleCrypto().keyPair(seed);
}

function isProven(event: SyncEvent): boolean {
  const { claims, needed } = proofOf(event, lookup);
  return claims.filter(isValid).length >= needed;
}

function isValid(claim: SignatureClaim | undefined): boolean {
  if (claim?.publicKey.length !== 32 || claim.signature.length !== 64) return false;
  const key = createPublicKey({
    key: Buffer.concat([Buffer.from("302a300506032b6570032100", "hex"), claim.publicKey]),
    format: "der",
    type: "spki",
  });
  return verify(null, claim.message, key, claim.signature);
}
