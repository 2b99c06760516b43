/**
 * Compares signed lists of events (zines, sync responses and imports) and legacy ledger requests
 * with the Go reference.
 */

import { createHash } from "node:crypto";
import { expect, test } from "vitest";
import { maxFutureNs } from "../../src/nara/base/limits.ts";
import type { SignatureClaim } from "../../src/nara/base/ports.ts";
import type { Result } from "../../src/nara/base/result.ts";
import { goString } from "../../src/nara/codec/go-format.ts";
import { decodeGo, encodeGo } from "../../src/nara/codec/go-types.ts";
import {
  actorOf,
  contentOf,
  decodeSyncEvent,
  encodeSyncEvent,
  isSigned,
  newSyncEvent,
  type SyncEvent,
  validateEvent,
  validateIncomingEvent,
} from "../../src/nara/events/sync-event.ts";
import { isValidPeerName } from "../../src/nara/identity/names.ts";
import { importClaim, readImportRequest } from "../../src/nara/mesh/endpoints/events-import.ts";
import type { EventList } from "../../src/nara/sync/event-list.ts";
import {
  fromLegacy,
  type LegacyEvent,
  ledgerRequest,
  ledgerResponse,
  legacyEvent,
  legacyId,
  legacyText,
  readLedgerRequest,
  readLedgerResponse,
  toLegacy,
  writeLedgerResponse,
} from "../../src/nara/sync/legacy-ledger.ts";
import {
  readSyncResponse,
  syncResponseClaim,
  writeSyncResponse,
} from "../../src/nara/sync/sync-response.ts";
import { readZine, zineClaim, zineEvents } from "../../src/nara/sync/zine.ts";
import { runAtOnce, writeImportRequest, zineText } from "../../src/nara/testing/event-lists.ts";
import { proofOf, signatureClaim } from "../support/reference-verification.ts";
import { isValidClaim, keyPairOf, publicKeyOf, type Signer, seedOf } from "./signers.ts";
import { signBytes, signText } from "./signing.ts";
import { coverSections, testCases, vectors } from "./support.ts";

interface AlteredCase {
  readonly name: string;
  readonly json: string;
}

interface SignedCase {
  readonly name: string;
  readonly json: string;
  readonly digestHex: string;
  readonly ids: readonly string[];
  readonly signature: string;
  readonly signer: string;
  readonly verify: boolean;
  readonly altered: readonly (AlteredCase & { readonly verify: boolean })[];
}

interface SyncResponseCase extends SignedCase {
  readonly now: string;
}

interface ZineCase extends SignedCase {
  /** Unix seconds. */
  readonly createdAt: number;
}

interface MadeZineCase {
  readonly ledger: readonly string[];
  readonly me: string;
  readonly now: string;
  /** Null if there is nothing to send. */
  readonly json: string | null;
  readonly ids?: readonly string[];
}

interface ImportCase {
  readonly json: string;
  readonly me: string;
  readonly now: string;
  readonly accepted: boolean;
  readonly digestHex: string;
  readonly ids: readonly string[];
  readonly signature: string;
  readonly altered: readonly (AlteredCase & { readonly accepted: boolean })[];
}

interface AdvisoryCase {
  readonly json: string;
  readonly advisory: boolean | "panic";
}

interface LegacyEventCase {
  readonly legacy: string;
  readonly legacyId: string;
  readonly legacySignable: string;
  readonly legacySigner: string;
  readonly legacyVerify: boolean;
  readonly event: string;
  readonly eventId: string;
  readonly content: string;
  readonly back: string;
  readonly valid: boolean;
  readonly merged: number;
}

interface LegacyResponseCase {
  readonly request: string;
  readonly response: string;
  readonly storedThere: readonly string[];
  readonly mergedIntoEmpty: number;
  readonly mergedBackIntoSource: number;
}

interface EnvelopeFile {
  readonly signers: readonly Signer[];
  readonly importRequests: readonly ImportCase[];
  readonly legacyLedger: readonly string[];
}

const shared = vectors<Partial<EnvelopeFile>>("envelopes.json");
const signerOf = (name: string): Signer | undefined =>
  shared.signers?.find((signer) => signer.name === name);

coverSections("envelopes.json", {
  zines: (cases: readonly ZineCase[]) => testCases(cases, checkZine),
  syncResponses: (cases: readonly SyncResponseCase[]) => testCases(cases, checkSyncResponse),
  madeZines: (cases: readonly MadeZineCase[]) => testCases(cases, checkMadeZine),
  importRequests: (cases: readonly ImportCase[]) => testCases(cases, checkImport),
  advisory: (cases: readonly AdvisoryCase[]) => testCases(cases, checkAdvisory),
  legacyEvents: (cases: readonly LegacyEventCase[]) => testCases(cases, checkLegacyEvent),
  legacyAnswers: (cases: readonly LegacyResponseCase[]) => testCases(cases, checkLegacyResponse),
  legacyLedger: (events: readonly string[]) => {
    test("its events are decoded and encoded without changes", () => {
      expect(events.map((text) => encodeSyncEvent(eventOf(text)))).toEqual(events);
    });
  },
});

function checkZine(row: ZineCase): void {
  const zine = read(zineIn, row.json);
  expect(zine).toMatchObject({ from: row.signer, signature: row.signature, ids: row.ids });
  expect(zine.createdAtS).toBe(BigInt(row.createdAt));
  checkSigned(row, zineIn, zineClaim);
  const signer = signerOf(row.signer);
  if (signer === undefined || isNull(row)) return;
  const author = { name: row.signer, keyPair: keyPairOf(signer) };
  expect(zineText(zine.events, author, zine.createdAtS * 1_000_000_000n)).toBe(row.json);
}

function checkSyncResponse(row: SyncResponseCase): void {
  const response = read(syncResponseIn, row.json);
  expect(response.ids).toEqual(row.ids);
  checkSigned(row, syncResponseIn, syncResponseClaim);
  const signer = signerOf(row.signer);
  const isOfNow = response.atS === BigInt(row.now) / 1_000_000_000n;
  // The reference encodes an empty list as null and this port does not, so those encodings are not
  // compared.
  if (signer === undefined || !row.verify || !isOfNow || (row.ids.length === 0 && !isNull(row))) {
    return;
  }
  const page = { events: response.events, nextCursor: response.nextCursor };
  const author = { name: row.signer, keyPair: keyPairOf(signer) };
  expect(writeSyncResponse(page, author, BigInt(row.now)).json).toBe(row.json);
}

/** Expects the signature to be valid for the same lists and alterations as in the reference. */
function checkSigned<Whole extends EventList>(
  row: SignedCase,
  reader: (source: string) => Result<Whole>,
  claimOf: (whole: Whole, publicKey: Uint8Array) => SignatureClaim | undefined,
): void {
  const publicKey = publicKeyOf(signerOf(row.signer));
  const claim = claimOf(read(reader, row.json), publicKey);
  if (claim !== undefined) expect(hex(claim.message)).toBe(row.digestHex);
  expect(isValidClaim(claim)).toBe(row.verify);
  for (const { name, json, verify } of row.altered) {
    const key = keyFor(name, row);
    expect(isValidClaim(claimOf(read(reader, json), key)), name).toBe(verify);
  }
}

/**
 * Returns the key to verify an alteration with: the signer's key, unless the alteration's name says
 * otherwise.
 */
function keyFor(change: string, row: SignedCase): Uint8Array {
  if (change === "no key") return new Uint8Array();
  if (change !== "another's key") return publicKeyOf(signerOf(row.signer));
  return publicKeyOf(shared.signers?.find(({ name }) => name !== row.signer));
}

/**
 * Checks a generated zine. This port omits events more than 60 s in the future, because receivers
 * would drop them.
 */
function checkMadeZine(row: MadeZineCase): void {
  const now = BigInt(row.now);
  const signer = signerOf(row.me);
  if (signer === undefined) throw new Error(`${row.me} is no signer`);
  const chosen = zineEvents(row.ledger.map(eventOf), now);
  const texts = row.json === null ? [] : eventsIn(row.json);
  const expected = texts.filter((text) => eventOf(text).tsNs <= now + maxFutureNs);
  expect(chosen.map(encodeSyncEvent)).toEqual(expected);
  if (row.json === null) return;

  const createdAtS = now / 1_000_000_000n;
  const ids = chosen.map(({ id }) => id);
  const digest = sha256(`${row.me}:${createdAtS}:${ids.join("")}`);
  const signature = signBytes(seedOf(signer), digest);
  const written = zineText(chosen, { name: row.me, keyPair: keyPairOf(signer) }, now);
  expect(written).toBe(
    `{"from":${goString(row.me)},"created_at":${createdAtS},` +
      `"events":[${expected.join(",")}],"signature":"${signature}"}`,
  );
  if (expected.length === texts.length) expect(written).toBe(row.json);
}

function checkImport(row: ImportCase): void {
  const me = signerOf(row.me);
  const publicKey = publicKeyOf(me);
  const now = BigInt(row.now);
  const request = read(importRequestIn, row.json);
  expect(request.ids).toEqual(row.ids);
  expect(request.signature).toBe(row.signature);
  const claim = importClaim(request, publicKey, now);
  if (claim !== undefined) expect(hex(claim.message)).toBe(row.digestHex);
  expect(isValidClaim(claim)).toBe(row.accepted);
  for (const { name, json, accepted } of row.altered) {
    expect(isValidClaim(importClaim(read(importRequestIn, json), publicKey, now)), name).toBe(
      accepted,
    );
  }
  if (me === undefined || !row.accepted || isNull(row)) return;
  const atNs = request.atS * 1_000_000_000n;
  expect(writeImportRequest(request.events, keyPairOf(me), atNs)).toBe(row.json);
}

/**
 * The reference only counts failed checks, and merges all events. This port merges only events that
 * have the right id and their actor's signature. No event may cause an exception.
 */
function checkAdvisory(row: AdvisoryCase): void {
  const event = eventOf(row.json);
  const me = signerOf(shared.importRequests?.[0]?.me ?? "");
  const lookup = (_: string, name: string) => (name === me?.name ? publicKeyOf(me) : undefined);
  const { claims, needed } = proofOf(event, lookup);
  const isProven = claims.filter(isValidClaim).length >= needed;
  expect(isProven).toBe(row.advisory === true && isSigned(event));
  if (isSigned(event) && event.emitter !== actorOf(event)) {
    expect(validateIncomingEvent(event, event.tsNs)).toBeDefined();
  }
}

function checkLegacyEvent(row: LegacyEventCase): void {
  const legacy = legacyOf(row.legacy);
  expect(encodeGo(legacyEvent, legacy)).toBe(row.legacy);
  expect(legacyText(legacy)).toBe(row.legacySignable);
  expect(legacyId(legacy)).toBe(row.legacyId);
  checkOldSignature(row, legacy);

  const event = unsignedEventOf(legacy);
  expect(encodeSyncEvent(event)).toBe(row.event);
  expect(event.id).toBe(row.eventId);
  expect(contentOf(event)).toBe(row.content);
  expect(validateEvent(event) === undefined).toBe(row.valid);
  expect(encodeGo(legacyEvent, toLegacy(event))).toBe(row.back);

  const response = { From: "x", Events: [legacy] };
  const decoded = read(readLedgerResponse, encodeGo(ledgerResponse, response));
  expect(decoded.events).toHaveLength(row.merged);
  expect(decoded.events).toEqual(row.valid ? [withSignature(event, legacy)] : []);
}

/**
 * Checks a legacy signature. It covers a different text, so it is never valid for the converted
 * event.
 */
function checkOldSignature(row: LegacyEventCase, legacy: LegacyEvent): void {
  const signer = signerOf(row.legacySigner);
  const isSignersOwn =
    signer !== undefined && legacy.Signature === signText(seedOf(signer), legacyText(legacy));
  expect(isSignersOwn).toBe(row.legacyVerify);
  const event = fromLegacy(legacy);
  if (event.ok) {
    expect(isValidClaim(signatureClaim(event.value, publicKeyOf(signer)))).toBe(false);
  }
}

/**
 * Checks a legacy ledger response. This port adds the actors' signatures
 * (docs/reference/differences.md, "Lists of events").
 */
function checkLegacyResponse(row: LegacyResponseCase): void {
  const ledger = (shared.legacyLedger ?? []).map(eventOf);
  const me = decodedAs(ledgerResponse, row.response).From;
  const request = readLedgerRequest(row.request);
  const requester = decodedAs(ledgerRequest, row.request).From;
  if (!isValidPeerName(requester)) {
    // The requester's name becomes part of a topic, so this port drops requests from names that are
    // invalid in a topic.
    expect(request).toEqual({ ok: false, error: "bad_name" });
    return;
  }
  if (!request.ok) throw new Error(request.error);
  expect(request.value.from).toBe(requester);

  const response = writeLedgerResponse(request.value, ledger, me);
  const legacyEvents = decodedAs(ledgerResponse, row.response).Events;
  const signed = legacyEvents?.map((legacy) => ({
    ...legacy,
    Signature: actorsSignature(ledger, legacy.ID),
  }));
  expect(response).toBe(encodeGo(ledgerResponse, { From: me, Events: signed ?? null }));

  const fromReference = read(readLedgerResponse, row.response);
  expect(fromReference.events.map(encodeSyncEvent)).toEqual(row.storedThere);
  expect(fromReference.events).toHaveLength(row.mergedIntoEmpty);
  const known = new Set(ledger.map(({ id }) => id));
  const back = fromReference.events.filter(({ id }) => !known.has(id));
  expect(back).toHaveLength(row.mergedBackIntoSource);

  const fromUs = read(readLedgerResponse, response);
  expect(fromUs.events).toEqual(
    fromReference.events.map((event) => ({
      ...event,
      sig: actorsSignature(ledger, event.id),
      emitter: actorsSignature(ledger, event.id) === "" ? "" : event.payload.actor,
    })),
  );
}

function actorsSignature(ledger: readonly SyncEvent[], id: string): string {
  const event = ledger.find((event) => event.id === id);
  return event?.kind === "social" && event.emitter === event.payload.actor ? event.sig : "";
}

const unsignedEventOf = (legacy: LegacyEvent) =>
  newSyncEvent("social", legacy.Timestamp, {
    type: legacy.Type,
    actor: legacy.Actor,
    target: legacy.Target,
    reason: legacy.Reason,
    witness: legacy.Witness,
  });

const withSignature = (event: SyncEvent, { Actor, Signature }: LegacyEvent): SyncEvent =>
  Signature === "" ? event : { ...event, emitter: Actor, sig: Signature };

const legacyOf = (text: string): LegacyEvent => decodedAs(legacyEvent, text);

function decodedAs<Value>(type: Parameters<typeof decodeGo<Value>>[0], text: string): Value {
  const decoded = decodeGo(type, text);
  if (!decoded.ok) throw new Error(decoded.error);
  return decoded.value;
}

/** Returns the encoded events of a zine. */
function eventsIn(json: string): readonly string[] {
  return read(zineIn, json).events.map(encodeSyncEvent);
}

const isNull = ({ json }: { readonly json: string }): boolean =>
  /^\{(?:"from":"(?:[^"\\]|\\.)*",)?(?:"created_at":-?\d+,)?"events":null/.test(json);

const zineIn = (json: string) => runAtOnce(readZine(json));
const syncResponseIn = (json: string) => runAtOnce(readSyncResponse(json));
const importRequestIn = (json: string) => runAtOnce(readImportRequest(json));

function read<Whole>(reader: (source: string) => Result<Whole>, json: string): Whole {
  const result = reader(json);
  if (!result.ok) throw new Error(result.error);
  return result.value;
}

function eventOf(text: string): SyncEvent {
  const decoded = decodeSyncEvent(text);
  if (!decoded.ok) throw new Error(decoded.error);
  return decoded.value;
}

const hex = (bytes: Uint8Array): string => Buffer.from(bytes).toString("hex");

const sha256 = (text: string): Buffer => createHash("sha256").update(text).digest();
