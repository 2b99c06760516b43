/** Types and helpers that the routes of the main HTTP port share. */
import type { Hono, MiddlewareHandler } from "hono";
import type { HttpExchange } from "../admission/http-server.ts";

/** A Hono app whose handlers get the client IP and the request body in `env`. */
export type WebRoutes = Hono<{ Bindings: HttpExchange }>;

/**
 * Middleware for private data that only the page's scripts may fetch. It rejects navigations,
 * because anybody can upload such data, and a link would offer it as a download from the operator's
 * domain.
 */
export const scriptsOnly: MiddlewareHandler = async ({ req, header, body }, next) => {
  header("content-type", "application/octet-stream");
  header("cache-control", "no-store");
  header("x-content-type-options", "nosniff");
  header("cross-origin-resource-policy", "same-origin");
  return req.header("accept")?.includes("text/html") ? body(null, 406) : next();
};

/** The maximum size of a TLS record (RFC 8446 §5.1). */
const chunkBytes = 16 * 1024;

/**
 * Returns a response body that streams a shared buffer in chunks, with backpressure. Writing it all
 * at once would cost memory per client, because TLS buffers an encrypted copy.
 */
export function streamInChunks(
  bytes: Uint8Array<ArrayBuffer>,
): Uint8Array<ArrayBuffer> | ReadableStream {
  if (bytes.length <= chunkBytes) return bytes;
  let offset = 0;
  return new ReadableStream({
    pull(stream) {
      stream.enqueue(bytes.subarray(offset, offset + chunkBytes));
      offset += chunkBytes;
      if (offset >= bytes.length) stream.close();
    },
  });
}
