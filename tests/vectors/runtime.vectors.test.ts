/**
 * Compares runtime messages and the receive pipeline with the reference
 * (docs/reference/protocol/mesh-runtime-checkpoints.md §3).
 */
import { hexToBytes } from "@noble/hashes/utils.js";
import { expect } from "vitest";
import { createNobleCrypto } from "../../src/adapters/crypto/noble-crypto.ts";
import { decodeBase64, encodeBase64 } from "../../src/nara/codec/base64.ts";
import { goFloat } from "../../src/nara/codec/go-format.ts";
import { parseRfc3339, reencodeRfc3339 } from "../../src/nara/codec/go-time.ts";
import {
  decodeGo,
  type GoType,
  raw,
  safeInt,
  struct,
  text,
} from "../../src/nara/codec/go-types.ts";
import { fromUtf8, utf8 } from "../../src/nara/codec/utf8.ts";
import { seal, symmetricKey, unseal } from "../../src/nara/identity/seal.ts";
import { messageId, runtimeMessage } from "../../src/nara/runtime/message-patterns.ts";
import { builtInService } from "../../src/nara/runtime/service.ts";
import { maxOwners } from "../../src/nara/services/stash/confidant.ts";
import {
  type RequestPayload,
  type StorePayload,
  validateRequestPayload,
  validateStorePayload,
} from "../../src/nara/services/stash/messages.ts";
import { createMockRuntime } from "../../src/nara/testing/mock-runtime.ts";
import { lenientRequest, payloads } from "../support/sample-stash.ts";
import { payloadOf } from "./payloads.ts";
import type { SeededSigner } from "./signers.ts";
import { checkStashSequence, type StashSequence } from "./stash-sequences.ts";
import { coverSections, testCases, vectors } from "./support.ts";

const crypto = createNobleCrypto();
const { people } = vectors<{ people: readonly SeededSigner[] }>("runtime.json");
const seedOf = (name: string): Uint8Array =>
  hexToBytes(people.find((signer) => signer.name === name)?.seedHex ?? "");

const peek = struct({
  id: text,
  kind: text,
  version: safeInt,
  from_id: text,
  timestamp: text,
  payload: raw,
});

interface MessageCase {
  readonly computedId: string;
  readonly error: string | null;
  readonly signature: string;
  readonly signer: string;
  readonly signs: string;
  readonly timestampInId: string;
  readonly wire: string;
}

function checkMessage(vector: MessageCase): void {
  if (vector.error !== null) {
    // Go fails to encode values that this port's types cannot hold. NaN, which JSON cannot
    // represent, stands in for them.
    expect(vector.computedId).toBe("");
    expect(() => goFloat(Number.NaN)).toThrow(RangeError);
    return;
  }
  const read = decodeGo(peek, vector.wire);
  if (!read.ok) throw new Error(read.error);
  const { id, kind, version, from_id, timestamp, payload } = read.value;
  expect(reencodeRfc3339(timestamp)).toBe(vector.timestampInId);
  const type = payloadOf(kind);
  const typed = decodeGo(type, payload);
  if (!typed.ok) throw new Error(typed.error);
  expect(messageId(kind, from_id, vector.timestampInId, type.print(typed.value))).toBe(
    vector.computedId,
  );
  const signature = crypto.keyPair(seedOf(vector.signer)).sign(utf8(vector.signs));
  expect(encodeBase64(signature)).toBe(vector.signature);

  const envelope = runtimeMessage(type, version || 1);
  const decoded = envelope.decode(vector.wire, { atNs: 0n });
  const idIsItsOwn =
    id === vector.computedId ||
    id === messageId(kind, "", vector.timestampInId, type.print(typed.value));
  expect(decoded.ok).toBe(idIsItsOwn);
  if (!decoded.ok) {
    expect(decoded.error).toBe("id_mismatch");
    return;
  }
  expect(fromUtf8(decoded.value.signedBytes)).toBe(vector.signs);
  // This port writes times in UTC without trailing zeros, so only such times re-encode unchanged.
  if (timestamp === vector.timestampInId && parseRfc3339(timestamp)?.offsetMinutes === 0) {
    expect(envelope.encode(decoded.value.message)).toBe(vector.wire);
  }
}

interface ReceiveCase {
  readonly name: string;
  readonly drop: string | null;
  readonly error: string | null;
  readonly handled: boolean;
  readonly me: string;
  readonly wire: string;
}

/**
 * Expects the reference's result, except where this port is stricter: it recomputes every id, and
 * drops duplicate messages (docs/reference/differences.md).
 */
async function checkReceive(vector: ReceiveCase): Promise<void> {
  const handled: string[] = [];
  const behaviours = Object.entries(payloads).map(([kind, type]) =>
    kind === "stash-refresh"
      ? { ...lenientRequest(kind, type as GoType<unknown>), receive: [] }
      : lenientRequest(kind, type as GoType<unknown>),
  );
  const listener = builtInService({
    name: "listener",
    messages: behaviours,
    setup(nara) {
      for (const behaviour of behaviours) {
        nara.on(behaviour, ({ id }) => void handled.push(id));
      }
      return {};
    },
  });
  const me = people.find(({ name }) => name === vector.me);
  const mock = createMockRuntime({
    services: [listener],
    crypto,
    ...(me === undefined ? {} : { me, keyPair: crypto.keyPair(hexToBytes(me.seedHex)) }),
  });
  for (const { name, id, publicKey } of people) {
    // The receiver knows the ids and keys of all other recorded naras.
    if (name !== vector.me) mock.runtime.directory.pin(name, id, publicKey);
  }
  const result = await mock.runtime.receiveFromPeer(vector.wire);
  const stricter = !hasMatchingId(vector.wire);
  const reason = result.type === "dropped" ? result.reason : result.type;
  expect(handled.length, reason).toBe(vector.handled && !stricter ? 1 : 0);
  if (vector.handled && !stricter) {
    expect(result.type).toBe("accepted");
    return;
  }
  expect(result.type).toBe("dropped");
  if (result.type !== "dropped" || vector.drop === null || stricter) return;
  // The reference reports a missing signature like an invalid one, and checks for an unknown sender
  // first.
  const reasons =
    result.reason === "unsigned" ? ["unknown_sender", "invalid_signature"] : [result.reason];
  expect(reasons).toContain(vector.drop);
}

/** Returns whether the id of an encoded message matches its content. */
function hasMatchingId(source: string): boolean {
  const read = decodeGo(peek, source);
  if (!read.ok) return true;
  const { id, kind, from_id, timestamp, payload } = read.value;
  const type = payloadOf(kind);
  const typed = decodeGo(type, payload === "" ? "null" : payload);
  const time = timestamp === "" ? "0001-01-01T00:00:00Z" : reencodeRfc3339(timestamp);
  if (!typed.ok || time === undefined) return true;
  const printed = type.print(typed.value);
  return [from_id, ""].some((from) => messageId(kind, from, time, printed) === id);
}

interface SealCase {
  readonly seedHex: string;
  readonly keyHex: string;
  readonly nonceHex: string;
  readonly plaintext: string;
  readonly ciphertextHex: string;
  readonly ciphertextBase64: string;
}

function checkSeal(vector: SealCase): void {
  const key = symmetricKey(hexToBytes(vector.seedHex));
  expect(key).toEqual(hexToBytes(vector.keyHex));
  const sealed = seal(key, hexToBytes(vector.nonceHex), utf8(vector.plaintext));
  expect(sealed).toEqual(hexToBytes(vector.ciphertextHex));
  expect(encodeBase64(sealed)).toBe(vector.ciphertextBase64);
  expect(decodeBase64(vector.ciphertextBase64)).toEqual(sealed);
}

interface OpenCase {
  readonly keyHex: string;
  readonly nonceHex: string;
  readonly ciphertextHex: string;
  readonly plaintext: string;
  readonly error: string | null;
}

function checkOpen(vector: OpenCase): void {
  const [key, nonce, sealed] = [vector.keyHex, vector.nonceHex, vector.ciphertextHex].map(
    hexToBytes,
  );
  const opened = unseal(key!, nonce!, sealed!);
  if (vector.error === null) {
    expect(opened.ok && fromUtf8(opened.value)).toBe(vector.plaintext);
  } else {
    expect(opened).toEqual({ ok: false, error: vector.error });
  }
}

interface LimitCase {
  readonly mode: string;
  readonly owners: number;
}

interface PayloadCase {
  readonly name: string;
  readonly json: string;
  /** Missing if the reference does not validate the message. */
  readonly invalid?: string | null;
}

function checkPayload({ name, json, invalid }: PayloadCase): void {
  const type = payloadOf(name);
  const read = decodeGo(type, json);
  if (!read.ok) throw new Error(read.error);
  expect(type.print(read.value)).toBe(json);
  if (invalid === undefined) return;
  const error =
    name === "stash:store"
      ? validateStorePayload(read.value as StorePayload)
      : validateRequestPayload(read.value as RequestPayload);
  expect(error ?? null).toBe(invalid);
}

coverSections("runtime.json", {
  limits: (cases: LimitCase[]) =>
    testCases(cases, ({ mode, owners }) => expect(maxOwners(mode)).toBe(owners)),
  payloads: (cases: PayloadCase[]) => testCases(cases, checkPayload),
  sequences: (cases: StashSequence[]) =>
    testCases(cases, (sequence) => checkStashSequence(sequence, people)),
  messages: (cases: MessageCase[]) => testCases(cases, checkMessage),
  receive: (cases: ReceiveCase[]) => testCases(cases, checkReceive),
  seal: (cases: SealCase[]) => testCases(cases, checkSeal),
  open: (cases: OpenCase[]) => testCases(cases, checkOpen),
});
