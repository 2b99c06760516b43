/**
 * The addresses, paths and JSON bodies of the mesh protocol, which naras and the relay share
 * (docs/reference/protocol/mesh-runtime-checkpoints.md §1).
 */

import type { DropReason } from "../../base/drops.ts";
import { maxPostcardHops, maxStringBytes } from "../../base/limits.ts";
import { type Outcome, refuse } from "../../base/outcome.ts";
import { reencodeRfc3339 } from "../../codec/go-time.ts";
import {
  bytes,
  decodeGo,
  type GoType,
  int64,
  list,
  omitEmpty,
  raw,
  safeInt,
  struct,
  text,
  type ValueOf,
} from "../../codec/go-types.ts";
import { plazaLimits, readRaw, refuseJson } from "../../codec/json-reader.ts";
import { utf8Length } from "../../codec/utf8.ts";

/** §1. */
export const meshPort = 7433;

/**
 * The base URL of a `MeshIP`; "" if there is none. An address with a colon is read as `host:port`.
 * So a bare IPv6 address gives an invalid URL, as in the reference (§1).
 */
export function meshUrl(meshIp: string): string {
  if (meshIp === "") return "";
  return meshIp.includes(":") ? `http://${meshIp}` : `http://${meshIp}:${meshPort}`;
}

/**
 * All paths of the mesh protocol, and the method with which naras request them. Endpoints and
 * requests use the paths in this table, so the compiler reports a missing one. A relay only
 * forwards these requests. (docs/reference/protocol/mesh-runtime-checkpoints.md §1, Endpoints)
 */
export const meshRequests = {
  "/ping": "GET",
  "/coordinates": "GET",
  "/peer/query": "GET",
  "/api/checkpoints/all": "GET",
  /** Only for naras of this program (docs/explanation/trust-and-life.md). */
  "/acquaintances": "GET",
  /** Only for naras of this program (docs/explanation/layout.md, Clout). */
  "/clout": "GET",
  "/events/sync": "POST",
  "/gossip/zine": "POST",
  "/dm": "POST",
  "/world/relay": "POST",
  "/mesh/message": "POST",
  /** Only the tools of a nara's owner send this. */
  "/api/events/import": undefined,
} as const;

export type MeshPath = keyof typeof meshRequests;
/** The paths that naras request with this method. */
export type PathOf<Method extends "GET" | "POST"> = {
  [Path in MeshPath]: (typeof meshRequests)[Path] extends Method ? Path : never;
}[MeshPath];

/**
 * The longest query is `/peer/query`'s. It names 11 naras (resolve-key.ts), each with at most 63
 * letters (names.ts) of at most 12 characters in percent-encoding.
 */
const maxQueryLength = 11 * 63 * 12 + "target=&asked=,,,,,,,,,".length;

/**
 * Whether this is a request that naras send to each other.
 *
 * @param target path and query, as sent
 */
export function isMeshRequest(method: string, target: string): boolean {
  const [path = ""] = target.split("?", 1);
  const isSent = Object.hasOwn(meshRequests, path) && meshRequests[path as MeshPath] === method;
  return isSent && target.length - path.length - 1 <= maxQueryLength;
}

export const postcardHop = struct({
  nara: text,
  /** Unix seconds. */
  timestamp: int64,
  /** Base64. */
  signature: text,
  stamp: text,
});

/** The JSON format of a postcard (docs/reference/protocol/mesh-runtime-checkpoints.md §2 "WorldMessage"). */
export const postcard = struct({
  id: text,
  message: text,
  originator: text,
  hops: list(postcardHop, maxPostcardHops),
});

export type Postcard = ValueOf<typeof postcard>;

/** What Go prints for a time that was not set. */
const zeroTime = "0001-01-01T00:00:00Z";

/** A time, in the form in which Go prints it again. Go does not decode escapes in times. */
const time: GoType<string> = {
  zero: () => zeroTime,
  read: (reader) => {
    const source = readRaw(reader);
    const read = source.startsWith('"') ? reencodeRfc3339(source.slice(1, -1)) : undefined;
    if (read === undefined) refuseJson(reader, "malformed");
    return read ?? zeroTime;
  },
  isEmpty: () => false,
  print: (value) => `"${value}"`,
};

/**
 * The JSON format of a runtime message. The fields have the order in which they are printed.
 * (docs/reference/protocol/mesh-runtime-checkpoints.md §3 "Message")
 */
export const wireMessage = struct({
  id: text,
  content_key: omitEmpty(text),
  kind: text,
  version: safeInt,
  from: omitEmpty(text),
  from_id: text,
  to: omitEmpty(text),
  to_id: omitEmpty(text),
  timestamp: time,
  payload: raw,
  signature: omitEmpty(bytes),
  in_reply_to: omitEmpty(text),
});

/** The payload may contain longer texts than the other fields. Its own kind defines the limits. */
export function readWireMessage(source: string): Outcome<ValueOf<typeof wireMessage>, DropReason> {
  const read = decodeGo(wireMessage, source, { ...plazaLimits, stringBytes: plazaLimits.size });
  if (!read.ok) return read;
  const { payload: _, signature, ...texts } = read.value;
  const isLong = Object.values(texts).some((text) => utf8Length(String(text)) > maxStringBytes);
  return isLong || (signature?.length ?? 0) > maxStringBytes ? refuse("too_long") : read;
}
