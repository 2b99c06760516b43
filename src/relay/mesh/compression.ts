/**
 * The relay's side of the tunnel's content coding (src/tunnel/content-coding.ts). It calls zlib
 * synchronously, in the scheduled tasks of the requester's client IP, which is charged for the work.
 */
import { gunzipSync, gzipSync } from "node:zlib";
import { err, ok } from "../../nara/base/result.ts";
import {
  acceptEncodingGzip,
  contentEncodingGzip,
  excessBytes,
  gzipLimits,
  hasField,
  withField,
} from "../../tunnel/content-coding.ts";
import type { ExchangeResult, SendRequest, TunnelResponse } from "../../tunnel/tunnel.ts";
import type { ClientIp } from "../admission/client-ips.ts";
import { limits } from "../base/limits.ts";

/** Higher levels save little on events, and take five times as long for the worst input. */
const level = 4;

/** Decompresses the requests for `route`, and compresses its responses if the nara accepts that. */
export function withCompression(route: SendRequest, clientIp: ClientIp): SendRequest {
  const routeGzipped: SendRequest = async (head, gzipped, options) => {
    const body = decompress(gzipped);
    if (body === undefined) return err("failed");
    // The tunnel has charged only the compressed size.
    const cost = (limits.cost.expandedKilobyte * excessBytes(gzipped, body)) / 1024;
    if (!clientIp.mayRequest(cost)) return err("busy");
    const hold = clientIp.hold();
    try {
      const fits = hold(body.buffer.byteLength) && clientIp.hasSpareMemory();
      return fits ? await route(head, body, options) : err("busy");
    } finally {
      hold(0);
    }
  };
  /** Peers can make many responses arrive at once, so each is compressed in a task of its own. */
  const scheduleCompression = async (plain: TunnelResponse): Promise<TunnelResponse> => {
    const { body } = plain;
    if (body.length < gzipLimits.minBytes || body.length > gzipLimits.responseBytes) return plain;
    const hold = clientIp.hold();
    try {
      const fits = hold(body.buffer.byteLength) && clientIp.hasSpareMemory();
      return fits ? await clientIp.run(async () => compress(plain)) : plain;
    } finally {
      hold(0);
    }
  };
  return async (head, body, options): Promise<ExchangeResult> => {
    const send = hasField(head, contentEncodingGzip) ? routeGzipped : route;
    const result = await send(head, body, options);
    if (!result.ok || !hasField(head, acceptEncodingGzip)) return result;
    return ok(await scheduleCompression(result.value));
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

function compress(plain: TunnelResponse): TunnelResponse {
  const gzipped = gzipSync(plain.body, { level });
  // Copy the output, because it may be a view that pins zlib's larger buffer.
  return gzipped.length < plain.body.length
    ? { head: withField(plain.head, contentEncodingGzip), body: new Uint8Array(gzipped) }
    : plain;
}
