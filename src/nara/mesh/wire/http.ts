/**
 * Parses requests and creates responses exactly as Go's HTTP library does
 * (docs/reference/protocol/mesh-runtime-checkpoints.md §1).
 */
import type { MeshHeaders, MeshResponse } from "../../base/ports.ts";
import { goString } from "../../codec/go-format.ts";
import { encodeGo, type GoType } from "../../codec/go-types.ts";
import { fromUtf8, utf8 } from "../../codec/utf8.ts";

/**
 * Identifies the client IP of a request. The relay or the server of the web API sets it, so callers cannot
 * choose it. Its value is a code, so that naras do not learn the addresses of callers.
 */
export const sourceHeader = "x-nara-source";

/** The caller that pays for an answer (work-budget.ts). */
export interface Caller {
  /** "" unless it is proven. */
  readonly name: string;
  /** The value of the header; "" if there is none. */
  readonly source: string;
}

export const unnamedCaller = (headers: MeshHeaders): Caller => ({
  name: "",
  source: headers.get(sourceHeader) ?? "",
});

/**
 * Reads the target of a request like Go's server: the decoded path, which is signed, and the query
 * (docs/reference/protocol/mesh-runtime-checkpoints.md §1).
 */
export interface Target {
  /** As sent, without the query. */
  readonly rawPath: string;
  /** The decoded path. Signatures cover this one. */
  readonly path: string;
  /**
   * The decoded parts between slashes, by which endpoints are found. An escaped slash (`%2F`) does
   * not separate parts.
   */
  readonly parts: readonly string[];
  /** The text after the question mark, as sent; "" for none. */
  readonly rawQuery: string;
}

/**
 * Longest path, as sent. A name of 63 letters has up to 756 characters if every byte is escaped, and
 * the rest of a path is short.
 */
const maxPathLength = 1024;

/** Undefined if the path is too long, or if Go's server would refuse the target. */
export function parseTarget(target: string): Target | undefined {
  const mark = target.indexOf("?");
  const rawPath = mark < 0 ? target : target.slice(0, mark);
  if (rawPath.length > maxPathLength) return undefined;
  const path = unescaped(rawPath);
  if (!rawPath.startsWith("/") || path === undefined) return undefined;
  return {
    rawPath,
    path,
    parts: rawPath
      .slice(1)
      .split("/")
      .map((part) => unescaped(part) ?? part),
    rawQuery: mark < 0 ? "" : target.slice(mark + 1),
  };
}

/** The first value of a key in the query; "" for none. Pairs that Go cannot read are ignored. */
export function queryValue(rawQuery: string, key: string): string {
  for (const pair of rawQuery.split("&")) {
    if (pair.includes(";")) continue;
    const equals = pair.indexOf("=");
    const name = unescaped(plusAsSpace(equals < 0 ? pair : pair.slice(0, equals)));
    if (name !== key) continue;
    const value = unescaped(plusAsSpace(equals < 0 ? "" : pair.slice(equals + 1)));
    if (value !== undefined) return value;
  }
  return "";
}

/** The path without `//`, `.` and `..`. A slash at the end is kept. */
export function cleanPath(rawPath: string): string {
  const kept: string[] = [];
  for (const part of rawPath.split("/")) {
    if (part === "..") kept.pop();
    else if (part !== "" && part !== ".") kept.push(part);
  }
  const clean = `/${kept.join("/")}`;
  return rawPath.endsWith("/") && clean !== "/" ? `${clean}/` : clean;
}

const plusAsSpace = (text: string): string => text.replaceAll("+", " ");

/** Decodes percent escapes; undefined if one is incomplete or invalid. */
function unescaped(text: string): string | undefined {
  if (!text.includes("%")) return text;
  // The decoded bytes are never more than the encoded ones, so they are written into the same array.
  const bytes = utf8(text);
  let length = 0;
  for (let at = 0; at < bytes.length; at++) {
    let byte = bytes[at] ?? 0;
    if (byte === percentSign) {
      byte = 16 * hexDigit(bytes[at + 1]) + hexDigit(bytes[at + 2]);
      if (Number.isNaN(byte)) return undefined;
      at += 2;
    }
    bytes[length++] = byte;
  }
  return fromUtf8(bytes.subarray(0, length));
}

const percentSign = 0x25;

/** The value of an ASCII digit from 0 to f; NaN for any other byte. */
function hexDigit(byte = 0): number {
  if (byte >= 0x30 && byte <= 0x39) return byte - 0x30;
  const lowerCase = byte | 0x20;
  return lowerCase >= 0x61 && lowerCase <= 0x66 ? lowerCase - 0x57 : Number.NaN;
}

/** The content type of most JSON answers. */
export const jsonUtf8 = "application/json; charset=utf-8";

/** Text answers end with a newline. */
export const textAnswer = (status: number, text: string): MeshResponse => ({
  status,
  headers: new Map([
    ["content-type", "text/plain; charset=utf-8"],
    ["x-content-type-options", "nosniff"],
  ]),
  body: utf8(`${text}\n`),
});

/** JSON answers end with a newline, too. */
export const jsonAnswer = <Value>(
  type: GoType<Value>,
  value: Value,
  { status = 200, contentType = jsonUtf8 } = {},
): MeshResponse => jsonText(encodeGo(type, value), { status, contentType });

export const jsonText = (
  json: string,
  { status = 200, contentType = jsonUtf8 } = {},
): MeshResponse => ({
  status,
  headers: new Map([["content-type", contentType]]),
  body: utf8(`${json}\n`),
});

export const emptyAnswer = (status: number, headers: readonly [string, string][] = []) => ({
  status,
  headers: new Map(headers),
  body: new Uint8Array(),
});

/** The answer of `/dm` and `/world/relay`. The keys must have this order. */
export const successAnswer = (from: string, success: boolean): MeshResponse =>
  jsonText(`{"from":${goString(from)},"success":${success}}`);

export const methodNotAllowed = (): MeshResponse => textAnswer(405, "Method not allowed");
export const notFound = (): MeshResponse => textAnswer(404, "404 page not found");
/** The reference has no such limit (docs/reference/differences.md, HTTP between naras). */
export function tooBusy(retryAfterS: number): MeshResponse {
  const answer = textAnswer(429, `Too busy to answer you now. Ask again in ${retryAfterS} s`);
  return { ...answer, headers: new Map([...answer.headers, ["retry-after", `${retryAfterS}`]]) };
}
/** The reference accepts bodies of any size (docs/reference/differences.md, HTTP between naras). */
export const bodyTooLarge = (): MeshResponse => textAnswer(413, "Request body too large");
/** The reference does not check this (docs/reference/differences.md, HTTP between naras). */
export const notTheSender = (): MeshResponse => textAnswer(403, "from is not the sender");
