/**
 * Signs and verifies mesh requests and responses with Ed25519, using three headers
 * (docs/reference/protocol/mesh-runtime-checkpoints.md §1 "Auth").
 *
 * | header | request | response |
 * |---|---|---|
 * | `X-Nara-Name` | name of the sender | name of the responder |
 * | `X-Nara-Timestamp` | Unix milliseconds, decimal | Unix milliseconds, decimal |
 * | `X-Nara-Signature` | base64 of the signature of name ‖ ts ‖ METHOD ‖ path | base64 of the signature of name ‖ ts ‖ base64(SHA-256(body)) |
 *
 * The path is signed in its percent-decoded form. The query, the request body and the response
 * status are not signed.
 */
import { sha256 } from "#sha256";
import type { DropReason } from "../../base/drops.ts";
import type { Crypto, MeshHeaders } from "../../base/ports.ts";
import { err, ok, type Result } from "../../base/result.ts";
import { decodeBase64, encodeBase64 } from "../../codec/base64.ts";
import { goDuration } from "../../codec/go-time.ts";
import { utf8 } from "../../codec/utf8.ts";
import type { Author } from "../../sync/event-list.ts";

export const nameHeader = "x-nara-name";
export const timestampHeader = "x-nara-timestamp";
export const signatureHeader = "x-nara-signature";

/**
 * The maximum difference between a signature's timestamp and the local clock, in either direction,
 * inclusive (§1).
 */
export const maxAgeNs = 30_000_000_000n;

/** Returns the base64 public key for a name; undefined if the name is unknown. */
export type KeyOf = (name: string) => string | undefined;

export interface SignedBy {
  readonly name: string;
  /** Unix milliseconds. */
  readonly atMs: bigint;
  readonly signature: string;
}

/**
 * An authentication failure. `type` determines the drop reason. `text` is sent to the peer, and
 * matches the reference's error message.
 */
export interface AuthError {
  readonly type: "missing" | "malformed" | "stale" | "future" | "unknown" | "invalid";
  readonly text: string;
}

/**
 * Returns the text that a request signature covers.
 * @param path the percent-decoded path
 */
export const requestText = (name: string, atMs: bigint, method: string, path: string): string =>
  `${name}${atMs}${method}${path}`;

export const responseText = (name: string, atMs: bigint, body: Uint8Array): string =>
  `${name}${atMs}${encodeBase64(sha256(body))}`;

/** Maps each type of authentication failure to the drop reason under which it is counted. */
export const dropReasons: Readonly<Record<AuthError["type"], DropReason>> = {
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

export interface AuthDeps {
  readonly keyOf: KeyOf;
  readonly crypto: Pick<Crypto, "verify">;
}

/**
 * Verifies the timestamp and signature of a request, with the checks in the same order as in the
 * reference (§1). `path` must be percent-decoded.
 */
export async function verifyRequest(
  { headers, method, path }: { headers: MeshHeaders; method: string; path: string },
  nowNs: bigint,
  { keyOf, crypto }: AuthDeps,
): Promise<Result<SignedBy, AuthError>> {
  const signedBy = readHeaders(headers);
  if (signedBy === "missing") return authError("missing", "missing auth headers");
  if (signedBy === "malformed") return authError("malformed", "invalid timestamp");
  const ageNs = nowNs - signedBy.atMs * 1_000_000n;
  if (!isFresh(signedBy, nowNs)) {
    const text = `timestamp too old or in future: ${goDuration(ageNs)}`;
    return authError(ageNs > 0n ? "stale" : "future", text);
  }
  const key = keyOf(signedBy.name);
  if (key === undefined) return authError("unknown", `unknown sender: ${signedBy.name}`);
  const signature = decodeBase64(signedBy.signature);
  if (signature === undefined) return authError("invalid", "invalid signature encoding");
  const message = utf8(requestText(signedBy.name, signedBy.atMs, method, path));
  if (!(await isValidSignature(crypto, key, message, signature))) {
    return authError("invalid", "signature verification failed");
  }
  return ok(signedBy);
}

/** Verifies the signature of a response. The caller must check its age with {@link isFresh}. */
export async function verifyResponse(
  { headers, body }: { headers: MeshHeaders; body: Uint8Array },
  { keyOf, crypto }: AuthDeps,
): Promise<Result<SignedBy, AuthError>> {
  const signedBy = readHeaders(headers);
  if (signedBy === "missing") return authError("missing", "missing auth headers in response");
  if (signedBy === "malformed") return authError("malformed", "invalid timestamp in response");
  const key = keyOf(signedBy.name);
  if (key === undefined) return authError("unknown", `unknown responder: ${signedBy.name}`);
  const signature = decodeBase64(signedBy.signature);
  if (signature === undefined)
    return authError("invalid", "invalid signature encoding in response");
  const message = utf8(responseText(signedBy.name, signedBy.atMs, body));
  if (!(await isValidSignature(crypto, key, message, signature))) {
    return authError("invalid", "response signature verification failed");
  }
  return ok(signedBy);
}

/** Returns whether the signature's timestamp is within 30 s of `nowNs`. */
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

/** Allows enough digits for any int64, plus some leading zeros. */
const timestampForm = /^[+-]?\d{1,40}$/;

/**
 * Parses an int64 as Go does, allowing a sign and leading zeros. The signature covers the canonical
 * form of the number, not the header's text.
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

const authError = (type: AuthError["type"], text: string) => err({ type, text });
