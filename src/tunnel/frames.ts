/**
 * Encodes and decodes the frames of a tunnel, which carries HTTP over a WebSocket
 * (docs/reference/tunnel.md §3). Each frame is one binary WebSocket message. It starts with its
 * type (1 byte) and the id of its exchange (4 bytes), where an exchange is one request and its
 * response. Numbers are big-endian.
 *
 * | type | frame | payload (sizes in bytes) |
 * |---|---|---|
 * | 1, 2 | request, response | length of the body that follows in chunks (4), head length (2), head, inline body |
 * | 3 | chunk | the next bytes of a large body |
 * | 4 | cancel | reason (1) |
 * | 5 | ping | none |
 * | 6 | ack | none; acknowledges one chunk or ping |
 *
 * A head holds the HTTP start line and headers as a list of lines. It is encoded as latin1, one
 * byte per character, so that signed headers arrive unchanged. The lines are the method, authority
 * and target, or the status, and then each header's name and value.
 */

import { err, ok, type Result } from "../nara/base/result.ts";
import { fromUtf8, utf8 } from "../nara/codec/utf8.ts";

/**
 * HTTP headers. Names are in lower case, and values are latin1 strings with one character per byte.
 */
export type HeadFields = readonly (readonly [name: string, value: string])[];

export interface RequestHead {
  readonly method: string;
  /** The receiver's `host:port` or `label@host:port`. May be empty. */
  readonly authority: string;
  /** Path and query, as in the request line of HTTP. */
  readonly target: string;
  readonly fields: HeadFields;
}

export interface ResponseHead {
  readonly status: number;
  readonly fields: HeadFields;
}

/** The reasons for cancelling an exchange. The index in this list is the code on the wire. */
export const cancelReasons = [
  "gone",
  "deadline",
  "busy",
  "too large",
  "failed",
  "forbidden",
  "unreachable",
] as const;
export type CancelReason = (typeof cancelReasons)[number];

export type MessageFrame = (
  | { readonly type: "request"; readonly head: RequestHead }
  | { readonly type: "response"; readonly head: ResponseHead }
) & {
  readonly id: number;
  readonly body: Uint8Array;
  /** The number of body bytes that follow in chunk frames. */
  readonly chunkedBytes: number;
};

export type TunnelFrame =
  | MessageFrame
  | { readonly type: "chunk"; readonly id: number; readonly body: Uint8Array }
  | { readonly type: "cancel"; readonly id: number; readonly reason: CancelReason }
  | { readonly type: "ping" | "ack"; readonly id: number };

const frameTypes = ["request", "response", "chunk", "cancel", "ping", "ack"] as const;
const payloadOffset = 5;
const headOffset = payloadOffset + 6;

/** The same as Node's default limit for HTTP headers. Go allows 1 MB. */
export const maxHeadBytes = 16 * 1024;
export const maxChunkBytes = 32 * 1024;
export const maxFrameBytes = payloadOffset + maxChunkBytes;
/** A nara's request has about ten headers. */
const maxFields = 64;

/** An HTTP token (RFC 9110 §5.6.2). */
const methodPattern = /^[!#$%&'*+.^_`|~0-9A-Za-z-]{1,20}$/;
const fieldNamePattern = /^[!#$%&'*+.^_`|~0-9a-z-]{1,255}$/;
/**
 * A header value may contain visible ASCII, bytes above 0x7f, spaces and tabs. It must not start or
 * end with whitespace, because HTTP would strip that.
 */
const fieldValuePattern =
  /^(?:[\x21-\x7e\x80-\xff](?:[\t\x20-\x7e\x80-\xff]*[\x21-\x7e\x80-\xff])?)?$/;
const targetPattern = /^\/[\x21-\x7e\x80-\xff]*$/;
const authorityPattern = /^[A-Za-z0-9._:@[\]-]{0,255}$/;

/**
 * Returns an error message if a head is invalid, otherwise undefined. A valid head contains no line
 * breaks, which prevents header injection.
 */
export function validateHead(head: RequestHead | ResponseHead): string | undefined {
  if ("status" in head) {
    const { status } = head;
    if (!Number.isInteger(status) || status < 200 || status > 599) return "invalid status code";
  } else {
    if (!methodPattern.test(head.method)) return "invalid method";
    if (!targetPattern.test(head.target)) return "invalid request target";
    if (!authorityPattern.test(head.authority)) return "invalid authority";
  }
  if (head.fields.length > maxFields) return "too many headers";
  const seen = new Set<string>();
  for (const [name, value] of head.fields) {
    if (!fieldNamePattern.test(name)) return "invalid header name";
    if (!fieldValuePattern.test(value)) return "invalid header value";
    if (seen.has(name)) return "duplicate header";
    seen.add(name);
  }
  return headLength(head) > maxHeadBytes ? "headers too large" : undefined;
}

/** Returns the encoded size of a head in bytes. */
export function headLength(head: RequestHead | ResponseHead): number {
  let length = formatStartLines(head).length;
  for (const [name, value] of head.fields) length += name.length + value.length + 2;
  return length;
}

/** Returns the size of a frame that holds a whole message. */
export const messageLength = (head: RequestHead | ResponseHead, body: Uint8Array): number =>
  headOffset + headLength(head) + body.length;

/** Encodes a frame. The head of a request or response must have passed {@link validateHead}. */
export function encodeFrame(frame: TunnelFrame): Uint8Array {
  switch (frame.type) {
    case "request":
    case "response": {
      const head = formatHead(frame.head);
      const bytes = allocateFrame(frame, headOffset + head.length + frame.body.length);
      writeUint(bytes, payloadOffset, 4, frame.chunkedBytes);
      writeUint(bytes, payloadOffset + 4, 2, head.length);
      writeLatin1(bytes, headOffset, head);
      bytes.set(frame.body, headOffset + head.length);
      return bytes;
    }
    case "chunk": {
      const bytes = allocateFrame(frame, payloadOffset + frame.body.length);
      bytes.set(frame.body, payloadOffset);
      return bytes;
    }
    case "cancel":
      return allocateFrame(frame, payloadOffset + 1).fill(
        cancelReasons.indexOf(frame.reason),
        payloadOffset,
      );
    default:
      return allocateFrame(frame, payloadOffset);
  }
}

/**
 * Decodes and validates a frame. Never throws. The returned body is a view into `bytes`, not a
 * copy.
 */
export function decodeFrame(bytes: Uint8Array): Result<TunnelFrame> {
  const type = frameTypes[readUint(bytes, 0, 1) - 1];
  if (bytes.length < payloadOffset || type === undefined) return err("malformed frame");
  const id = readUint(bytes, 1, 4);
  switch (type) {
    case "request":
    case "response":
      return decodeMessage(type, id, bytes);
    case "chunk":
      return ok({ type, id, body: bytes.subarray(payloadOffset) });
    case "cancel": {
      const reason = cancelReasons[bytes[payloadOffset] ?? cancelReasons.length];
      return reason ? ok({ type, id, reason }) : err("invalid cancel reason");
    }
    default:
      return ok({ type, id });
  }
}

function decodeMessage(
  type: MessageFrame["type"],
  id: number,
  bytes: Uint8Array,
): Result<MessageFrame> {
  const chunkedBytes = readUint(bytes, payloadOffset, 4);
  const headBytes = readUint(bytes, payloadOffset + 4, 2);
  const bodyOffset = headOffset + headBytes;
  if (headBytes > maxHeadBytes || bodyOffset > bytes.length) return err("invalid header length");
  const lines = readLatin1(bytes.subarray(headOffset, bodyOffset)).split("\n");
  const body = bytes.subarray(bodyOffset);
  const frame: MessageFrame =
    type === "request"
      ? { type, id, head: parseRequestHead(lines), body, chunkedBytes }
      : { type, id, head: parseResponseHead(lines), body, chunkedBytes };
  const error = validateHead(frame.head);
  return error === undefined ? ok(frame) : err(error);
}

const formatStartLines = (head: RequestHead | ResponseHead): string =>
  "status" in head ? String(head.status) : `${head.method}\n${head.authority}\n${head.target}`;

function formatHead(head: RequestHead | ResponseHead): string {
  let text = formatStartLines(head);
  for (const [name, value] of head.fields) text += `\n${name}\n${value}`;
  return text;
}

function parseRequestHead(lines: readonly string[]): RequestHead {
  const [method = "", authority = "", target = ""] = lines;
  return { method, authority, target, fields: pairFields(lines, 3) };
}

const parseResponseHead = (lines: readonly string[]): ResponseHead => ({
  status: Number(lines[0]),
  fields: pairFields(lines, 1),
});

/** Groups alternating names and values into pairs, beginning at index `start`. */
function pairFields(list: readonly string[], start: number): HeadFields {
  const fields: [string, string][] = [];
  for (let index = start; index < list.length; index += 2)
    fields.push([list[index] ?? "", list[index + 1] ?? ""]);
  return fields;
}

function allocateFrame({ type, id }: TunnelFrame, length: number): Uint8Array {
  const bytes = new Uint8Array(length);
  bytes[0] = frameTypes.indexOf(type) + 1;
  writeUint(bytes, 1, 4, id);
  return bytes;
}

function writeUint(bytes: Uint8Array, offset: number, size: number, value: number): void {
  for (let index = 0; index < size; index++)
    bytes[offset + index] = value >>> (8 * (size - 1 - index));
}

/** Reads a big-endian unsigned integer of `size` bytes. Bytes past the end count as 0. */
function readUint(bytes: Uint8Array, offset: number, size: number): number {
  let value = 0;
  for (let index = 0; index < size; index++) value = value * 256 + (bytes[offset + index] ?? 0);
  return value;
}

function writeLatin1(bytes: Uint8Array, offset: number, text: string): Uint8Array {
  for (let index = 0; index < text.length; index++) bytes[offset + index] = text.charCodeAt(index);
  return bytes;
}

function readLatin1(bytes: Uint8Array): string {
  let text = "";
  // Convert in batches, because the number of arguments of a call is limited. `Reflect.apply` is
  // ten times faster here than spread syntax.
  for (let offset = 0; offset < bytes.length; offset += 4096)
    text += Reflect.apply(String.fromCharCode, undefined, bytes.subarray(offset, offset + 4096));
  return text;
}

const isAscii = (text: string): boolean => !/[\u0080-\uffff]/.test(text);

/** Encodes text as a header value with one character per UTF-8 byte, which is what Go sends. */
export const toFieldText = (text: string): string =>
  isAscii(text) ? text : readLatin1(utf8(text));

/** Decodes a header value with one character per UTF-8 byte. It is the inverse of `toFieldText`. */
export const fromFieldText = (text: string): string =>
  isAscii(text) ? text : fromUtf8(writeLatin1(new Uint8Array(text.length), 0, text));
