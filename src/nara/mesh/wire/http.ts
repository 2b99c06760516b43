/**
 * Parses request targets and builds responses exactly as Go's `net/http` does, for compatibility
 * with the reference (docs/reference/protocol/mesh-runtime-checkpoints.md §1).
 */
import type { MeshHeaders, MeshResponse } from "../../base/ports.ts";
import { goString } from "../../codec/go-format.ts";
import { encodeGo, type GoType } from "../../codec/go-types.ts";
import { fromUtf8, utf8 } from "../../codec/utf8.ts";

/**
 * The header that identifies the client IP of a request. The server sets the header when it proxies
 * the request to a nara, so callers cannot spoof it. The value is an opaque token, so that naras do
 * not learn the callers' IP addresses.
 */
export const clientIpHeader = "x-nara-source";

/** The identity under which a request is rate limited (work-budget.ts). */
export interface Caller {
  /** The authenticated name; absent for an anonymous caller. */
  readonly name?: string | undefined;
  /** The opaque token for the client IP; undefined if the header is missing. */
  readonly clientIp: string | undefined;
}

export const anonymousCaller = (headers: MeshHeaders): Caller => ({
  clientIp: headers.get(clientIpHeader),
});

/** The parsed request target: the path and the query. */
export interface Target {
  /** The path as sent, without the query. */
  readonly rawPath: string;
  /** The percent-decoded path, which request signatures cover. */
  readonly path: string;
  /**
   * The decoded path segments, which are used for routing. An escaped slash (`%2F`) does not
   * separate segments.
   */
  readonly segments: readonly string[];
  /** The query as sent, without the `?`; "" if there is none. */
  readonly rawQuery: string;
}

/**
 * The maximum length of the raw path. The longest part of any path is a nara's name: up to 63
 * letters, each of which takes up to 12 characters when percent-encoded.
 */
const maxPathLength = 1024;

/**
 * Parses a request target. Returns undefined if the path is too long, or if Go's server would
 * reject the target.
 */
export function parseTarget(target: string): Target | undefined {
  const mark = target.indexOf("?");
  const rawPath = mark < 0 ? target : target.slice(0, mark);
  if (rawPath.length > maxPathLength) return undefined;
  const path = percentDecode(rawPath);
  if (!rawPath.startsWith("/") || path === undefined) return undefined;
  return {
    rawPath,
    path,
    segments: rawPath
      .slice(1)
      .split("/")
      .map((part) => percentDecode(part) ?? part),
    rawQuery: mark < 0 ? "" : target.slice(mark + 1),
  };
}

/**
 * Returns the first value of a query parameter; "" if it is absent. Pairs that Go cannot parse are
 * ignored.
 */
export function queryValue(rawQuery: string, key: string): string {
  for (const pair of rawQuery.split("&")) {
    if (pair.includes(";")) continue;
    const equals = pair.indexOf("=");
    const name = percentDecode(plusAsSpace(equals < 0 ? pair : pair.slice(0, equals)));
    if (name !== key) continue;
    const value = percentDecode(plusAsSpace(equals < 0 ? "" : pair.slice(equals + 1)));
    if (value !== undefined) return value;
  }
  return "";
}

/** Normalises a path by resolving `//`, `.` and `..`. A trailing slash is preserved. */
export function cleanPath(rawPath: string): string {
  const segments: string[] = [];
  for (const part of rawPath.split("/")) {
    if (part === "..") segments.pop();
    else if (part !== "" && part !== ".") segments.push(part);
  }
  const clean = `/${segments.join("/")}`;
  return rawPath.endsWith("/") && clean !== "/" ? `${clean}/` : clean;
}

const plusAsSpace = (text: string): string => text.replaceAll("+", " ");

/** Decodes percent escapes. Returns undefined if an escape is incomplete or invalid. */
function percentDecode(text: string): string | undefined {
  if (!text.includes("%")) return text;
  // Decode in place, because the output is never longer than the input.
  const bytes = utf8(text);
  let length = 0;
  for (let index = 0; index < bytes.length; index++) {
    let byte = bytes[index] ?? 0;
    if (byte === percentSign) {
      byte = 16 * hexDigit(bytes[index + 1]) + hexDigit(bytes[index + 2]);
      if (Number.isNaN(byte)) return undefined;
      index += 2;
    }
    bytes[length++] = byte;
  }
  return fromUtf8(bytes.subarray(0, length));
}

const percentSign = 0x25;

/** Returns the value of an ASCII hex digit, or NaN for any other byte. */
function hexDigit(byte = 0): number {
  if (byte >= 0x30 && byte <= 0x39) return byte - 0x30;
  const lowerCase = byte | 0x20;
  return lowerCase >= 0x61 && lowerCase <= 0x66 ? lowerCase - 0x57 : Number.NaN;
}

/** The default content type of JSON responses. */
export const jsonUtf8 = "application/json; charset=utf-8";

/** Returns a plain-text response. A newline is appended, as in Go's `http.Error`. */
export const textResponse = (status: number, text: string): MeshResponse => ({
  status,
  headers: new Map([
    ["content-type", "text/plain; charset=utf-8"],
    ["x-content-type-options", "nosniff"],
  ]),
  body: utf8(`${text}\n`),
});

/** Returns a JSON response. A newline is appended, as by Go's `json.Encoder`. */
export const goJsonResponse = <Value>(
  type: GoType<Value>,
  value: Value,
  { status = 200, contentType = jsonUtf8 } = {},
): MeshResponse => rawJsonResponse(encodeGo(type, value), { status, contentType });

export const rawJsonResponse = (
  json: string,
  { status = 200, contentType = jsonUtf8 } = {},
): MeshResponse => ({
  status,
  headers: new Map([["content-type", contentType]]),
  body: utf8(`${json}\n`),
});

export const emptyResponse = (status: number, headers: readonly [string, string][] = []) => ({
  status,
  headers: new Map(headers),
  body: new Uint8Array(),
});

/**
 * Returns the response of `/dm` and `/world/relay`, with its keys in the same order as in the
 * reference.
 */
export const successResponse = (from: string, success: boolean): MeshResponse =>
  rawJsonResponse(`{"from":${goString(from)},"success":${success}}`);

export const methodNotAllowed = (): MeshResponse => textResponse(405, "Method not allowed");
export const notFound = (): MeshResponse => textResponse(404, "404 page not found");
/**
 * Returns a 429 response with `Retry-After`. The reference has no rate limit
 * (docs/reference/differences.md, HTTP between naras).
 */
export function tooManyRequests(retryAfterS: number): MeshResponse {
  const response = textResponse(429, `Too busy to answer you now. Ask again in ${retryAfterS} s`);
  return {
    ...response,
    headers: new Map([...response.headers, ["retry-after", `${retryAfterS}`]]),
  };
}

/** The status with which `/dm` refuses an event of a kind that no service has declared. */
export const unknownKindStatus = 422;

/**
 * Returns a 413 response. The reference accepts bodies of any size (docs/reference/differences.md,
 * HTTP between naras).
 */
export const bodyTooLarge = (): MeshResponse => textResponse(413, "Request body too large");
/**
 * Returns the 403 response for a body whose author is not the authenticated sender. The reference
 * does not check this (docs/reference/differences.md, HTTP between naras).
 */
export const notTheSender = (): MeshResponse => textResponse(403, "from is not the sender");
