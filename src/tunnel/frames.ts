/**
 * The frames of a tunnel. Each one is sent in one binary WebSocket message (docs/reference/tunnel.md §3):
 *
 * | byte | frame | stream | payload |
 * |---|---|---|---|
 * | 1 | request | new | method, authority, target, headers |
 * | 2 | response | of the request | status, headers |
 * | 3 | body | of the exchange | 1 to 32 768 bytes |
 * | 4 | end | of the exchange | none: the sender's body is complete |
 * | 5 | cancel | of the exchange | the reason, one byte |
 * | 6 | window | of the exchange, or 0 for the tunnel | how many more bytes the other end may send |
 * | 7, 8 | ping, pong | 0 | a number, which the pong repeats |
 * | 9 | goodbye | 0 | the reason, for people |
 *
 * Every frame begins with its type (1 byte) and its stream (4 bytes). Numbers are big-endian. Text
 * in a head is stored as bytes, with one character for each byte (`latin1`), so that it arrives
 * unchanged.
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

export type TunnelFrame =
  | { readonly type: "request"; readonly stream: number; readonly head: RequestHead }
  | { readonly type: "response"; readonly stream: number; readonly head: ResponseHead }
  | { readonly type: "body"; readonly stream: number; readonly bytes: Uint8Array }
  | { readonly type: "end"; readonly stream: number }
  | { readonly type: "cancel"; readonly stream: number; readonly reason: CancelReason }
  | { readonly type: "window"; readonly stream: number; readonly bytes: number }
  | { readonly type: "ping" | "pong"; readonly stream: 0; readonly token: number }
  | { readonly type: "goodbye"; readonly stream: 0; readonly reason: string };

/** Largest size of an encoded head. Node accepts 16 KB of header lines by default, Go 1 MB. */
export const maxHeadBytes = 16 * 1024;
/** A body is sent in pieces, so that frames of other exchanges can be sent between them. */
export const maxBodyChunkBytes = 32 * 1024;
/** A nara's request has about ten headers. */
const maxFields = 64;
/** As in a WebSocket close frame (RFC 6455 §5.5.1), which often contains the same text. */
const maxGoodbyeBytes = 123;
export const maxFrameBytes = 5 + maxBodyChunkBytes;
/** A window above this size could not be counted. */
const maxWindowBytes = 2 ** 31 - 1;

const frameTypes = [
  "request",
  "response",
  "body",
  "end",
  "cancel",
  "window",
  "ping",
  "pong",
  "goodbye",
] as const satisfies readonly TunnelFrame["type"][];

/** RFC 9110 §5.6.2. */
const token = /^[!#$%&'*+.^_`|~0-9A-Za-z-]+$/;
const fieldName = /^[!#$%&'*+.^_`|~0-9a-z-]+$/;
/**
 * Visible bytes, spaces, tabs, and bytes above ASCII. Spaces and tabs are not allowed at the edges,
 * because HTTP removes them there.
 */
const fieldValue = /^(?:[\x21-\x7e\x80-\xff](?:[\t\x20-\x7e\x80-\xff]*[\x21-\x7e\x80-\xff])?)?$/;
const targetForm = /^\/[\x21-\x7e\x80-\xff]*$/;
const authorityForm = /^[A-Za-z0-9._:[\]-]{0,255}$/;

/**
 * Why a head is invalid. Undefined when it is valid. Both ends check it when they send and when
 * they receive.
 */
export function faultOfHead(head: RequestHead | ResponseHead): string | undefined {
  if ("status" in head) {
    const { status } = head;
    if (!Number.isInteger(status) || status < 200 || status > 599) return "a status below 200";
  } else {
    if (head.method.length > 20 || !token.test(head.method)) return "not a method";
    if (!targetForm.test(head.target)) return "not a path";
    if (!authorityForm.test(head.authority)) return "not an authority";
  }
  if (head.fields.length > maxFields) return "too many headers";
  const seen = new Set<string>();
  for (const [name, value] of head.fields) {
    if (!fieldName.test(name) || name.length > 255) return "not a header name";
    if (!fieldValue.test(value)) return "not a header value";
    if (seen.has(name)) return "the same header twice";
    seen.add(name);
  }
  return lengthOfHead(head) > maxHeadBytes ? "a head that is too large" : undefined;
}

/** @returns undefined for an invalid frame, which the other end would refuse. */
export function encodeFrame(frame: TunnelFrame): Uint8Array | undefined {
  switch (frame.type) {
    case "request":
    case "response":
      return faultOfHead(frame.head) === undefined ? encodeHead(frame) : undefined;
    case "body": {
      const { length } = frame.bytes;
      if (length === 0 || length > maxBodyChunkBytes) return undefined;
      const bytes = newFrame(frame, length);
      bytes.set(frame.bytes, 5);
      return bytes;
    }
    case "end":
      return newFrame(frame, 0);
    case "cancel": {
      const bytes = newFrame(frame, 1);
      bytes[5] = cancelReasons.indexOf(frame.reason);
      return bytes;
    }
    case "window":
      return newNumberFrame(frame, frame.bytes);
    case "ping":
    case "pong":
      return newNumberFrame(frame, frame.token);
    case "goodbye": {
      const reason = utf8(frame.reason).subarray(0, maxGoodbyeBytes);
      const bytes = newFrame(frame, reason.length);
      bytes.set(reason, 5);
      return bytes;
    }
  }
}

/** Never throws. The bytes of a body are a view into `bytes`. */
export function decodeFrame(bytes: Uint8Array): Outcome<TunnelFrame> {
  const type = frameTypes[(bytes[0] ?? 0) - 1];
  if (bytes.length < 5 || type === undefined) return refuse("not a frame");
  if (bytes.length > maxFrameBytes) return refuse("a frame that is too large");
  const stream = numberAt(bytes, 1);
  const payload = bytes.subarray(5);
  const ofTunnel = type === "ping" || type === "pong" || type === "goodbye";
  if (ofTunnel ? stream !== 0 : stream === 0 && type !== "window") {
    return refuse("a frame of the wrong stream");
  }
  switch (type) {
    case "request":
    case "response":
      return decodeHead(type, stream, payload);
    case "body":
      return payload.length === 0
        ? refuse("an empty body")
        : accept({ type, stream, bytes: payload });
    case "end":
      return payload.length === 0 ? accept({ type, stream }) : refuse("an end with a payload");
    case "cancel": {
      const reason = cancelReasons[payload[0] ?? cancelReasons.length];
      return payload.length === 1 && reason !== undefined
        ? accept({ type, stream, reason })
        : refuse("a cancel without a reason");
    }
    case "window": {
      const granted = numberAt(payload, 0);
      return payload.length === 4 && granted > 0 && granted <= maxWindowBytes
        ? accept({ type, stream, bytes: granted })
        : refuse("not a window");
    }
    case "ping":
    case "pong":
      return payload.length === 4
        ? accept({ type, stream: 0, token: numberAt(payload, 0) })
        : refuse(`not a ${type}`);
    case "goodbye":
      return payload.length <= maxGoodbyeBytes
        ? accept({ type, stream: 0, reason: fromUtf8(payload) })
        : refuse("a goodbye that is too long");
  }
}

function decodeHead(
  type: "request" | "response",
  stream: number,
  payload: Uint8Array,
): Outcome<TunnelFrame> {
  if (payload.length > maxHeadBytes) return refuse("a head that is too large");
  const reader = createReader(payload);
  if (type === "request") {
    const method = reader.text(1);
    const authority = reader.text(1);
    const target = reader.text(2);
    const head = { method, authority, target, fields: readFields(reader) };
    const fault = reader.isAtEnd() ? faultOfHead(head) : "a head that lies about its lengths";
    return fault === undefined ? accept({ type, stream, head }) : refuse(fault);
  }
  const status = reader.number(2);
  const head = { status, fields: readFields(reader) };
  const fault = reader.isAtEnd() ? faultOfHead(head) : "a head that lies about its lengths";
  return fault === undefined ? accept({ type, stream, head }) : refuse(fault);
}

function readFields(reader: FieldReader): HeadFields {
  const count = reader.number(1);
  const fields: [string, string][] = [];
  for (let at = 0; at < count && reader.isInBounds(); at++) {
    fields.push([reader.text(1), reader.text(2)]);
  }
  return fields;
}

interface FieldReader {
  /** Reads a big-endian number. Missing bytes count as 0. */
  number(bytes: 1 | 2): number;
  /**
   * Reads a length of one or two bytes, then a text of this length. Empty if the text is not
   * complete.
   */
  text(lengthBytes: 1 | 2): string;
  /** Whether all that was read was inside the payload. */
  isInBounds(): boolean;
  /** Whether exactly the whole payload was read. */
  isAtEnd(): boolean;
}

function createReader(bytes: Uint8Array): FieldReader {
  let at = 0;
  const number = (length: 1 | 2): number => {
    let value = 0;
    for (let taken = 0; taken < length; taken++) value = value * 256 + (bytes[at++] ?? 0);
    return value;
  };
  return {
    number,
    text: (lengthBytes) => {
      const start = at + lengthBytes;
      const length = number(lengthBytes);
      at = start + length;
      return at <= bytes.length ? fromLatin1(bytes.subarray(start, at)) : "";
    },
    isInBounds: () => at <= bytes.length,
    isAtEnd: () => at === bytes.length,
  };
}

function encodeHead(
  frame: Extract<TunnelFrame, { readonly type: "request" | "response" }>,
): Uint8Array {
  const bytes = newFrame(frame, lengthOfHead(frame.head));
  let at = 5;
  const number = (value: number, length: 1 | 2): void => {
    if (length === 2) bytes[at++] = value >>> 8;
    bytes[at++] = value;
  };
  const text = (value: string, lengthBytes: 1 | 2): void => {
    number(value.length, lengthBytes);
    for (let index = 0; index < value.length; index++) bytes[at++] = value.charCodeAt(index);
  };
  if (frame.type === "request") {
    text(frame.head.method, 1);
    text(frame.head.authority, 1);
    text(frame.head.target, 2);
  } else {
    number(frame.head.status, 2);
  }
  number(frame.head.fields.length, 1);
  for (const [name, value] of frame.head.fields) {
    text(name, 1);
    text(value, 2);
  }
  return bytes;
}

/** Bytes of the head in a frame. */
function lengthOfHead(head: RequestHead | ResponseHead): number {
  const start =
    "status" in head ? 2 : 4 + head.method.length + head.authority.length + head.target.length;
  return head.fields.reduce(
    (sum, [name, value]) => sum + 3 + name.length + value.length,
    start + 1,
  );
}

function newFrame({ type, stream }: TunnelFrame, payloadLength: number): Uint8Array {
  const bytes = new Uint8Array(5 + payloadLength);
  bytes[0] = frameTypes.indexOf(type) + 1;
  putNumber(bytes, 1, stream);
  return bytes;
}

function newNumberFrame(frame: TunnelFrame, value: number): Uint8Array {
  const bytes = newFrame(frame, 4);
  putNumber(bytes, 5, value);
  return bytes;
}

function putNumber(bytes: Uint8Array, at: number, value: number): void {
  for (let index = 0; index < 4; index++) bytes[at + index] = value >>> (24 - 8 * index);
}

function numberAt(bytes: Uint8Array, at: number): number {
  let value = 0;
  for (let index = 0; index < 4; index++) value = value * 256 + (bytes[at + index] ?? 0);
  return value;
}

/** Writes one character for each byte. */
function fromLatin1(bytes: Uint8Array): string {
  let text = "";
  // A call can only have a limited number of arguments. Heads have at most 16 KB.
  for (let at = 0; at < bytes.length; at += 4096) {
    // Spreading the bytes would take ten times as long.
    text += Reflect.apply(String.fromCharCode, undefined, bytes.subarray(at, at + 4096));
  }
  return text;
}

/** Writes each UTF-8 byte of a text as one character, as Go does in headers. */
export const toFieldText = (text: string): string => fromLatin1(utf8(text));

/** Reads a text from characters that each stand for one UTF-8 byte. */
export function fromFieldText(characters: string): string {
  const bytes = new Uint8Array(characters.length);
  for (let at = 0; at < bytes.length; at++) bytes[at] = characters.charCodeAt(at);
  return fromUtf8(bytes);
}
