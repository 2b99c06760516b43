/**
 * Reads the target of a request like Go's server: the decoded path, which is signed, and the query
 * (docs/reference/protocol/mesh-runtime-checkpoints.md §1).
 */
import { fromUtf8, utf8 } from "../../codec/utf8.ts";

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
