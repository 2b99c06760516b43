/**
 * HTTP's gzip content coding (RFC 9110 §8.4) for the mesh bodies between a nara and its relay
 * (docs/reference/tunnel.md §4). The relay forwards neither header, so peers see plain bodies.
 *
 * Each body is compressed alone. Unlike WebSocket compression, that needs no state per connection,
 * and never puts the data of two senders into one compression context.
 */
import type { HeadFields } from "./frames.ts";

export const acceptEncodingGzip = ["accept-encoding", "gzip"] as const;
export const contentEncodingGzip = ["content-encoding", "gzip"] as const;

/** The sizes of plain bodies that are compressed. The maxima bound the relay's work for one body. */
export const gzipLimits = {
  minBytes: 1024,
  requestBytes: 64 * 1024,
  responseBytes: 1024 * 1024,
} as const;

/** Events are mostly ids and signatures, and shrink less than this. */
const freeExpansion = 8;

/**
 * Returns by how much a request expands beyond the usual ratio. The relay charges these bytes to
 * the sender's rate limit, because a slow link would not otherwise limit what it sends to peers.
 */
export const excessBytes = (gzipped: Uint8Array, plain: Uint8Array): number =>
  Math.max(0, plain.length - freeExpansion * gzipped.length);

type Field = HeadFields[number];
interface Head {
  readonly fields: HeadFields;
}

export const hasField = ({ fields }: Head, [name, value]: Field): boolean =>
  fields.some((field) => field[0] === name && field[1] === value);

export const withField = <Given extends Head>(head: Given, field: Field): Given => ({
  ...head,
  fields: [...head.fields.filter(([name]) => name !== field[0]), field],
});
