/**
 * Signs and verifies requests and answers. The signature is in three headers
 * (docs/reference/protocol/mesh-runtime-checkpoints.md §1 "Auth").
 *
 * | header | request | response |
 * |---|---|---|
 * | `X-Nara-Name` | name of the sender | name of the nara that answers |
 * | `X-Nara-Timestamp` | Unix milliseconds, decimal | the same |
 * | `X-Nara-Signature` | base64 of the signature of name ‖ ts ‖ METHOD ‖ path | base64 of the signature of name ‖ ts ‖ base64(SHA-256(body)) |
 *
 * The path is the decoded one. The signature does not cover the query, the status and the body of a
 * request.
 */
import { sha256 } from "#sha256";
import type { DropReason } from "../../base/drops.ts";
import { accept, type Outcome, refuse } from "../../base/outcome.ts";
import type { Crypto, MeshHeaders } from "../../base/ports.ts";
import { decodeBase64, encodeBase64 } from "../../codec/base64.ts";
import { goDuration } from "../../codec/go-time.ts";
import { utf8 } from "../../codec/utf8.ts";
import type { Author } from "../../sync/event-list.ts";

export const nameHeader = "x-nara-name";
export const timestampHeader = "x-nara-timestamp";
export const signatureHeader = "x-nara-signature";

/** Largest difference in both directions, inclusive (§1). */
export const maxAgeNs = 30_000_000_000n;

/** Finds the base64 key for a name; undefined if it is unknown. */
export type KeyOf = (name: string) => string | undefined;

export interface SignedBy {
  readonly name: string;
  /** Unix milliseconds. */
  readonly atMs: bigint;
  readonly signature: string;
}

/** `type` selects the drop reason. `text` is sent to the peer, in the reference's words. */
export interface AuthRefusal {
  readonly type: "missing" | "malformed" | "stale" | "future" | "unknown" | "invalid";
  readonly text: string;
}

/** @param path the decoded path */
export const requestText = (name: string, atMs: bigint, method: string, path: string): string =>
  `${name}${atMs}${method}${path}`;

export const responseText = (name: string, atMs: bigint, body: Uint8Array): string =>
  `${name}${atMs}${encodeBase64(sha256(body))}`;

/** The drop reason for each type of refusal. */
export const dropReasons: Readonly<Record<AuthRefusal["type"], DropReason>> = {
  missing: "unsigned",
  malformed: "malformed",
  stale: "stale",
  future: "future",
  unknown: "unknown_sender",
  invalid: "invalid_signature",
};

export function signRequest(
  author: Author,
  nowNs: bigint,
  { method, path }: { readonly method: string; readonly path: string },
): readonly (readonly [string, string])[] {
  const atMs = nowNs / 1_000_000n;
  return signedHeaders(author, atMs, requestText(author.name, atMs, method, path));
}

export function signResponse(
  author: Author,
  nowNs: bigint,
  body: Uint8Array,
): readonly (readonly [string, string])[] {
  const atMs = nowNs / 1_000_000n;
  return signedHeaders(author, atMs, responseText(author.name, atMs, body));
}

export interface AuthTools {
  readonly keyOf: KeyOf;
  readonly crypto: Pick<Crypto, "verify">;
}

/** The checks have the same order as in the reference (§1). @param path the decoded path */
export async function verifyRequest(
  { headers, method, path }: { headers: MeshHeaders; method: string; path: string },
  nowNs: bigint,
  { keyOf, crypto }: AuthTools,
): Promise<Outcome<SignedBy, AuthRefusal>> {
  const signedBy = readHeaders(headers);
  if (signedBy === "missing") return refused("missing", "missing auth headers");
  if (signedBy === "malformed") return refused("malformed", "invalid timestamp");
  const ageNs = nowNs - signedBy.atMs * 1_000_000n;
  if (!isFresh(signedBy, nowNs)) {
    const text = `timestamp too old or in future: ${goDuration(ageNs)}`;
    return refused(ageNs > 0n ? "stale" : "future", text);
  }
  const key = keyOf(signedBy.name);
  if (key === undefined) return refused("unknown", `unknown sender: ${signedBy.name}`);
  const signature = decodeBase64(signedBy.signature);
  if (signature === undefined) return refused("invalid", "invalid signature encoding");
  const message = utf8(requestText(signedBy.name, signedBy.atMs, method, path));
  if (!(await isValidSignature(crypto, key, message, signature))) {
    return refused("invalid", "signature verification failed");
  }
  return accept(signedBy);
}

/** Does not check the age, see {@link isFresh}. */
export async function verifyResponse(
  { headers, body }: { headers: MeshHeaders; body: Uint8Array },
  { keyOf, crypto }: AuthTools,
): Promise<Outcome<SignedBy, AuthRefusal>> {
  const signedBy = readHeaders(headers);
  if (signedBy === "missing") return refused("missing", "missing auth headers in response");
  if (signedBy === "malformed") return refused("malformed", "invalid timestamp in response");
  const key = keyOf(signedBy.name);
  if (key === undefined) return refused("unknown", `unknown responder: ${signedBy.name}`);
  const signature = decodeBase64(signedBy.signature);
  if (signature === undefined) return refused("invalid", "invalid signature encoding in response");
  const message = utf8(responseText(signedBy.name, signedBy.atMs, body));
  if (!(await isValidSignature(crypto, key, message, signature))) {
    return refused("invalid", "response signature verification failed");
  }
  return accept(signedBy);
}

/** Whether it was signed within 30 s before or after this time. */
export function isFresh({ atMs }: Pick<SignedBy, "atMs">, nowNs: bigint): boolean {
  const ageNs = nowNs - atMs * 1_000_000n;
  return ageNs <= maxAgeNs && ageNs >= -maxAgeNs;
}

function signedHeaders(
  { name, keyPair }: Author,
  atMs: bigint,
  text: string,
): readonly (readonly [string, string])[] {
  return [
    [nameHeader, name],
    [timestampHeader, String(atMs)],
    [signatureHeader, encodeBase64(keyPair.sign(utf8(text)))],
  ];
}

function readHeaders(headers: MeshHeaders): SignedBy | "missing" | "malformed" {
  const name = headers.get(nameHeader) ?? "";
  const timestamp = headers.get(timestampHeader) ?? "";
  const signature = headers.get(signatureHeader) ?? "";
  if (name === "" || timestamp === "" || signature === "") return "missing";
  const atMs = readTimestamp(timestamp);
  return atMs === undefined ? "malformed" : { name, atMs, signature };
}

/** Enough digits for all int64 numbers with some leading zeros. */
const timestampForm = /^[+-]?\d{1,40}$/;

/**
 * Reads an int64 like Go. A sign and leading zeros are allowed, but the signature covers the plain
 * number.
 */
function readTimestamp(text: string): bigint | undefined {
  if (!timestampForm.test(text)) return undefined;
  const value = BigInt(text.replace(/^\+/, ""));
  return BigInt.asIntN(64, value) === value ? value : undefined;
}

async function isValidSignature(
  crypto: Pick<Crypto, "verify">,
  key: string,
  message: Uint8Array,
  signature: Uint8Array,
): Promise<boolean> {
  const publicKey = decodeBase64(key);
  if (publicKey === undefined) return false;
  return (await crypto.verify([{ publicKey, message, signature }]))[0] === true;
}

const refused = (type: AuthRefusal["type"], text: string) => refuse({ type, text });
