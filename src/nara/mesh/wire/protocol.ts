/**
 * The addresses, paths and JSON bodies of the mesh protocol
 * (docs/reference/protocol/mesh-runtime-checkpoints.md §1). They are shared by naras and by the
 * server's relay, which forwards mesh requests to and from browsers.
 */

import type { DropReason } from "../../base/drops.ts";
import { maxPostcardHops, maxStringBytes, meshPort } from "../../base/limits.ts";
import { err, type Result } from "../../base/result.ts";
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
import { failJson, plazaLimits, readRaw } from "../../codec/json-reader.ts";
import { utf8Length } from "../../codec/utf8.ts";

/**
 * The host of the addresses in a private mesh, which are never announced (../private-mesh.ts). The
 * TLD `.invalid` never resolves (RFC 6761 §6.4).
 */
export const privateHost = "private-mesh.invalid";

export const isPrivateAddress = (meshIp: string | undefined): boolean =>
  meshIp?.endsWith(`@${privateHost}`) ?? false;

/** A Go nara has a host of its own, whereas ours share their relay's, as `LABEL@HOST`. */
export const isGoAddress = (meshIp: string): boolean => meshIp !== "" && !meshIp.includes("@");

/**
 * Returns the base URL for a mesh address (`MeshIP`), or "" for an empty address. An address with a
 * colon is read as `host:port`, so a bare IPv6 address yields an invalid URL, as in the reference
 * (§1).
 */
export function meshUrl(meshIp: string): string {
  if (meshIp === "") return "";
  return meshIp.includes(":") ? `http://${meshIp}` : `http://${meshIp}:${meshPort}`;
}

/**
 * All paths of the mesh protocol, each with the method that naras use for it. The relay forwards
 * only these requests (docs/reference/protocol/mesh-runtime-checkpoints.md §1, Endpoints).
 */
export const meshRequests = {
  "/ping": "GET",
  "/coordinates": "GET",
  "/peer/query": "GET",
  "/api/checkpoints/all": "GET",
  /** An extension that the reference does not have (docs/explanation/trust-and-life.md). */
  "/acquaintances": "GET",
  /** An extension that the reference does not have (docs/explanation/events.md, Clout). */
  "/clout": "GET",
  /** An extension that the reference does not have (appearances.ts). */
  "/appearances": "POST",
  /** Two extensions that the reference does not have (sync/changes.ts). */
  "/events/feed": "POST",
  "/events/lookup": "POST",
  "/events/sync": "POST",
  "/gossip/zine": "POST",
  "/dm": "POST",
  "/world/relay": "POST",
  "/mesh/message": "POST",
  /** Has no method, because only backup tools request it, never naras. */
  "/api/events/import": undefined,
} as const;

export type MeshPath = keyof typeof meshRequests;
/** The paths that naras request with this method. */
export type PathOf<Method extends "GET" | "POST"> = {
  [Path in MeshPath]: (typeof meshRequests)[Path] extends Method ? Path : never;
}[MeshPath];

/**
 * The length of the longest legitimate query, which is that of `/peer/query`: 11 names
 * (resolve-key.ts) of up to 63 letters (names.ts), with up to 12 characters per percent-encoded
 * letter.
 */
const maxQueryLength = 11 * 63 * 12 + "target=&asked=,,,,,,,,,".length;

/**
 * Returns whether the method and the target are part of the mesh protocol.
 *
 * @param target the path and query, as sent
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

/** The JSON encoding of Go's zero `time.Time`. */
const zeroTime = "0001-01-01T00:00:00Z";

/**
 * An RFC 3339 timestamp, normalised to the form in which Go would re-encode it. As in Go, JSON
 * escapes inside a timestamp are not decoded.
 */
const time: GoType<string> = {
  zero: () => zeroTime,
  read: (reader) => {
    const source = readRaw(reader);
    const read = source.startsWith('"') ? reencodeRfc3339(source.slice(1, -1)) : undefined;
    if (read === undefined) failJson(reader, "malformed");
    return read ?? zeroTime;
  },
  isEmpty: () => false,
  print: (value) => `"${value}"`,
};

/**
 * The JSON format of a runtime message, which is the generic envelope for messages between
 * services. Fields are listed in serialisation order
 * (docs/reference/protocol/mesh-runtime-checkpoints.md §3 "Message").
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

/**
 * Parses a runtime message, leaving its payload as raw JSON. The usual limit on string length
 * applies to all fields except the payload, whose limits depend on the message kind.
 */
export function readWireMessage(source: string): Result<ValueOf<typeof wireMessage>, DropReason> {
  const read = decodeGo(wireMessage, source, { ...plazaLimits, stringBytes: plazaLimits.size });
  if (!read.ok) return read;
  const { payload: _, signature, ...texts } = read.value;
  const isLong = Object.values(texts).some((text) => utf8Length(String(text)) > maxStringBytes);
  return isLong || (signature?.length ?? 0) > maxStringBytes ? err("too_long") : read;
}
