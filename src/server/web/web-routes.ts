/** What the routes of the page's port share. */
import type { Hono } from "hono";
import type { HttpCall } from "../entry/http-server.ts";

/** Each handler finds the source and the body of its request in `env`. */
export type WebRoutes = Hono<{ Bindings: HttpCall }>;

/** The size of a TLS record (RFC 8446 §5.1). */
const pieceBytes = 16 * 1024;

/**
 * A body that many readers share. It sends the next piece when the system has taken the last one, because
 * TLS keeps an encrypted copy of what it has been given.
 */
export function inPieces(bytes: Uint8Array<ArrayBuffer>): Uint8Array<ArrayBuffer> | ReadableStream {
  if (bytes.length <= pieceBytes) return bytes;
  let at = 0;
  return new ReadableStream({
    pull(stream) {
      stream.enqueue(bytes.subarray(at, at + pieceBytes));
      at += pieceBytes;
      if (at >= bytes.length) stream.close();
    },
  });
}
