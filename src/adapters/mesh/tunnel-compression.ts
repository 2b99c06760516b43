/** The nara's side of the tunnel's content coding (src/tunnel/content-coding.ts). */
import { ok } from "../../nara/base/result.ts";
import {
  acceptEncodingGzip,
  contentEncodingGzip,
  excessBytes,
  gzipLimits,
  hasField,
  withField,
} from "../../tunnel/content-coding.ts";
import type { Tunnel } from "../../tunnel/tunnel.ts";
import { transformBytes } from "../transform-bytes.ts";

/** Wraps the requests of one connection, so that callers see only plain bodies. */
export function withCompression(request: Tunnel["request"]): Tunnel["request"] {
  return async (plainHead, plainBody, options) => {
    const { length } = plainBody;
    const gzipped =
      length >= gzipLimits.minBytes && length <= gzipLimits.requestBytes
        ? await transformBytes(plainBody, new CompressionStream("gzip"), length)
        : undefined;
    const accepting = withField(plainHead, acceptEncodingGzip);
    const response = await (gzipped?.ok && excessBytes(gzipped.value, plainBody) === 0
      ? request(withField(accepting, contentEncodingGzip), gzipped.value, options)
      : request(accepting, plainBody, options));
    if (!response.ok) return response;
    const { head, body } = response.value;
    const plain = hasField(head, contentEncodingGzip)
      ? await transformBytes(body, new DecompressionStream("gzip"), options.maxResponseBytes)
      : ok(body);
    const fields = head.fields.filter(([name]) => name !== contentEncodingGzip[0]);
    return plain.ok ? ok({ head: { ...head, fields }, body: plain.value }) : plain;
  };
}
