/**
 * The relay's side of the tunnel's content coding (src/tunnel/content-coding.ts). It calls zlib
 * synchronously, so that the scheduler charges the work to the requester's client IP.
 */
import { gunzipSync, gzipSync } from "node:zlib";
import { err, ok } from "../../nara/base/result.ts";
import {
  acceptsGzip,
  gzipLimits,
  hasField,
  isGzipped,
  withField,
} from "../../tunnel/content-coding.ts";
import type { ExchangeResult, SendRequest, TunnelResponse } from "../../tunnel/tunnel.ts";
import type { ClientIp } from "../admission/client-ips.ts";

/** Decompresses the requests for `route`, and compresses its responses if the nara accepts that. */
export function withCompression(route: SendRequest, clientIp: ClientIp): SendRequest {
  const routeGzipped: SendRequest = async (head, gzipped, options) => {
    const body = decompress(gzipped);
    if (body === undefined) return err("failed");
    // The tunnel has charged only the compressed size.
    const hold = clientIp.hold();
    try {
      const fits = hold(body.buffer.byteLength) && clientIp.hasSpareMemory();
      return fits ? await route(head, body, options) : err("busy");
    } finally {
      hold(0);
    }
  };
  return async (head, body, options): Promise<ExchangeResult> => {
    const result = await (hasField(head, isGzipped) ? routeGzipped : route)(head, body, options);
    return result.ok && hasField(head, acceptsGzip) ? ok(compress(result.value)) : result;
  };
}

/** Returns undefined if the data is malformed, or as soon as its output exceeds the limit. */
function decompress(gzipped: Uint8Array): Uint8Array | undefined {
  if (gzipped.length > gzipLimits.requestBytes) return undefined;
  try {
    return gunzipSync(gzipped, { maxOutputLength: gzipLimits.requestBytes });
  } catch {
    return undefined;
  }
}

function compress({ head, body }: TunnelResponse): TunnelResponse {
  // RFC 7694: this header tells the nara that it may compress its requests.
  const plain = { head: withField(head, acceptsGzip), body };
  if (body.length < gzipLimits.minBytes || body.length > gzipLimits.responseBytes) return plain;
  const gzipped = gzipSync(body);
  // Copy the output, because it may be a view that pins zlib's larger buffer.
  return gzipped.length < body.length
    ? { head: withField(plain.head, isGzipped), body: new Uint8Array(gzipped) }
    : plain;
}
