/**
 * The frames of a tunnel. Each one is one binary WebSocket message (docs/reference/tunnel.md §3), and begins
 * with its type (1 byte) and the id of its exchange (4 bytes). Numbers are big-endian.
 *
 * | type | frame | payload |
 * |---|---|---|
 * | 1, 2 | request, response | body bytes that follow in chunks (4), length of the head (2), head, body |
 * | 3 | chunk | the next bytes of a large body |
 * | 4 | cancel | the reason (1) |
 * | 5 | ping | none |
 * | 6 | ack | none: a chunk or a ping has arrived |
 *
 * A head is a list of lines. Each of its characters stands for one byte (`latin1`), so that signed headers
 * arrive unchanged.
 */

import { accept, type Outcome, refuse } from "../nara/base/outcome.ts";
import { fromUtf8, utf8 } from "../nara/codec/utf8.ts";

/** Header names in lower case. Values hold one character for each byte. */
export type HeadFields = readonly (readonly [name: string, value: string])[];

export interface RequestHead {
  readonly method: string;
  /** The `host:port` of the receiver, as in HTTP/2's `:authority`. May be empty. */
  readonly authority: string;
  /** Path and query, as in the request line of HTTP. */
  readonly target: string;
  readonly fields: HeadFields;
}

export interface ResponseHead {
  readonly status: number;
  readonly fields: HeadFields;
}

/** Why an exchange was cancelled. */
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
  /** How many more bytes of the body follow in chunks. */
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

/** Node accepts 16 KB of header lines by default, Go 1 MB. */
export const maxHeadBytes = 16 * 1024;
export const maxChunkBytes = 32 * 1024;
export const maxFrameBytes = payloadOffset + maxChunkBytes;
/** A nara's request has about ten headers. */
const maxFields = 64;

/** RFC 9110 §5.6.2. */
const methodForm = /^[!#$%&'*+.^_`|~0-9A-Za-z-]{1,20}$/;
const fieldNameForm = /^[!#$%&'*+.^_`|~0-9a-z-]{1,255}$/;
/**
 * Visible bytes, spaces, tabs, and bytes above ASCII. Spaces and tabs are not allowed at the edges,
 * because HTTP removes them there.
 */
const fieldValueForm =
  /^(?:[\x21-\x7e\x80-\xff](?:[\t\x20-\x7e\x80-\xff]*[\x21-\x7e\x80-\xff])?)?$/;
const targetForm = /^\/[\x21-\x7e\x80-\xff]*$/;
const authorityForm = /^[A-Za-z0-9._:[\]-]{0,255}$/;

/** Returns why a head is invalid, or undefined. No part of a valid head contains a line break. */
export function validateHead(head: RequestHead | ResponseHead): string | undefined {
  if ("status" in head) {
    const { status } = head;
    if (!Number.isInteger(status) || status < 200 || status > 599) return "not a final status";
  } else {
    if (!methodForm.test(head.method)) return "not a method";
    if (!targetForm.test(head.target)) return "not a path";
    if (!authorityForm.test(head.authority)) return "not an authority";
  }
  if (head.fields.length > maxFields) return "too many headers";
  const seen = new Set<string>();
  for (const [name, value] of head.fields) {
    if (!fieldNameForm.test(name)) return "not a header name";
    if (!fieldValueForm.test(value)) return "not a header value";
    if (seen.has(name)) return "the same header twice";
    seen.add(name);
  }
  return headLength(head) > maxHeadBytes ? "a head that is too large" : undefined;
}

/** The number of bytes that a head takes in a frame. */
export function headLength(head: RequestHead | ResponseHead): number {
  let length = formatStartLines(head).length;
  for (const [name, value] of head.fields) length += name.length + value.length + 2;
  return length;
}

/** A head must have passed {@link validateHead}. */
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

/** Never throws. A body is a view into `bytes`. */
export function decodeFrame(bytes: Uint8Array): Outcome<TunnelFrame> {
  const type = frameTypes[readUint(bytes, 0, 1) - 1];
  if (bytes.length < payloadOffset || type === undefined) return refuse("not a frame");
  const id = readUint(bytes, 1, 4);
  switch (type) {
    case "request":
    case "response":
      return decodeMessage(type, id, bytes);
    case "chunk":
      return accept({ type, id, body: bytes.subarray(payloadOffset) });
    case "cancel": {
      const reason = cancelReasons[bytes[payloadOffset] ?? cancelReasons.length];
      return reason ? accept({ type, id, reason }) : refuse("a cancel without a reason");
    }
    default:
      return accept({ type, id });
  }
}

function decodeMessage(
  type: MessageFrame["type"],
  id: number,
  bytes: Uint8Array,
): Outcome<MessageFrame> {
  const chunkedBytes = readUint(bytes, payloadOffset, 4);
  const headBytes = readUint(bytes, payloadOffset + 4, 2);
  const bodyOffset = headOffset + headBytes;
  if (headBytes > maxHeadBytes || bodyOffset > bytes.length) return refuse("not a head");
  const lines = readLatin1(bytes.subarray(headOffset, bodyOffset)).split("\n");
  const body = bytes.subarray(bodyOffset);
  const frame: MessageFrame =
    type === "request"
      ? { type, id, head: parseRequestHead(lines), body, chunkedBytes }
      : { type, id, head: parseResponseHead(lines), body, chunkedBytes };
  const error = validateHead(frame.head);
  return error === undefined ? accept(frame) : refuse(error);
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

/** @param list alternating names and values, from index `start` on */
function pairFields(list: readonly string[], start: number): HeadFields {
  const fields: [string, string][] = [];
  for (let at = start; at < list.length; at += 2) fields.push([list[at] ?? "", list[at + 1] ?? ""]);
  return fields;
}

function allocateFrame({ type, id }: TunnelFrame, length: number): Uint8Array {
  const bytes = new Uint8Array(length);
  bytes[0] = frameTypes.indexOf(type) + 1;
  writeUint(bytes, 1, 4, id);
  return bytes;
}

function writeUint(bytes: Uint8Array, offset: number, size: number, value: number): void {
  for (let at = 0; at < size; at++) bytes[offset + at] = value >>> (8 * (size - 1 - at));
}

/** Missing bytes count as 0. */
function readUint(bytes: Uint8Array, offset: number, size: number): number {
  let value = 0;
  for (let at = 0; at < size; at++) value = value * 256 + (bytes[offset + at] ?? 0);
  return value;
}

function writeLatin1(bytes: Uint8Array, offset: number, text: string): Uint8Array {
  for (let at = 0; at < text.length; at++) bytes[offset + at] = text.charCodeAt(at);
  return bytes;
}

function readLatin1(bytes: Uint8Array): string {
  let text = "";
  // A call can only have a limited number of arguments, and spreading the bytes would take ten times as long.
  for (let at = 0; at < bytes.length; at += 4096)
    text += Reflect.apply(String.fromCharCode, undefined, bytes.subarray(at, at + 4096));
  return text;
}

const isAscii = (text: string): boolean => !/[\u0080-\uffff]/.test(text);

/** Writes each UTF-8 byte of a text as one character, as Go does in headers. */
export const toFieldText = (text: string): string =>
  isAscii(text) ? text : readLatin1(utf8(text));

/** Reads a text from characters that each stand for one UTF-8 byte. */
export const fromFieldText = (text: string): string =>
  isAscii(text) ? text : fromUtf8(writeLatin1(new Uint8Array(text.length), 0, text));
