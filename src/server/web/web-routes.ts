/** What the routes of the page's port share. */
import type { Hono, MiddlewareHandler } from "hono";
import type { HttpCall } from "../entry/http-server.ts";

/** Each handler finds the source and the body of its request in `env`. */
export type WebRoutes = Hono<{ Bindings: HttpCall }>;

/**
 * For private data that only the page's scripts may fetch. Anybody can upload it, so navigations are
 * rejected: a link would offer it as a download from the operator's host name.
 */
export const scriptsOnly: MiddlewareHandler = async ({ req, header, body }, next) => {
  header("content-type", "application/octet-stream");
  header("cache-control", "no-store");
  header("x-content-type-options", "nosniff");
  header("cross-origin-resource-policy", "same-origin");
  return req.header("accept")?.includes("text/html") ? body(null, 406) : next();
};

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
