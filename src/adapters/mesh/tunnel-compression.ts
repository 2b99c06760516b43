/** The nara's side of the tunnel's content coding (src/tunnel/content-coding.ts). */
import { concatBytes } from "@noble/hashes/utils.js";
import { err, ok, type Result } from "../../nara/base/result.ts";
import {
  acceptEncodingGzip,
  contentEncodingGzip,
  gzipLimits,
  hasField,
  withField,
} from "../../tunnel/content-coding.ts";
import type { CancelReason } from "../../tunnel/frames.ts";
import type { Tunnel } from "../../tunnel/tunnel.ts";

/** Wraps the requests of one connection, so that callers see only plain bodies. */
export function withCompression(request: Tunnel["request"]): Tunnel["request"] {
  // Safari has the compression streams only from version 16.4.
  if (typeof DecompressionStream === "undefined") return request;
  let relayAcceptsGzip = false;
  return async (plainHead, plainBody, options) => {
    const { length } = plainBody;
    const gzipped =
      relayAcceptsGzip && length >= gzipLimits.minBytes && length <= gzipLimits.requestBytes
        ? await transform(plainBody, new CompressionStream("gzip"), length)
        : undefined;
    const accepting = withField(plainHead, acceptEncodingGzip);
    const response = await (gzipped?.ok
      ? request(withField(accepting, contentEncodingGzip), gzipped.value, options)
      : request(accepting, plainBody, options));
    if (!response.ok) return response;
    const { head, body } = response.value;
    relayAcceptsGzip ||= hasField(head, acceptEncodingGzip);
    const plain = hasField(head, contentEncodingGzip)
      ? await transform(body, new DecompressionStream("gzip"), options.maxResponseBytes)
      : ok(body);
    const fields = head.fields.filter(
      ([name]) => name !== acceptEncodingGzip[0] && name !== contentEncodingGzip[0],
    );
    return plain.ok ? ok({ head: { ...head, fields }, body: plain.value }) : plain;
  };
}

/** Passes bytes through a stream, and stops reading when its output exceeds `maxBytes`. */
async function transform(
  bytes: Uint8Array,
  { readable, writable }: CompressionStream | DecompressionStream,
  maxBytes: number,
): Promise<Result<Uint8Array, CancelReason>> {
  const [writer, reader] = [writable.getWriter(), readable.getReader()];
  // The reader reports the same errors.
  Promise.all([writer.write(bytes as Uint8Array<ArrayBuffer>), writer.close()]).catch(() => {});
  const chunks: Uint8Array[] = [];
  let length = 0;
  try {
    for (let chunk = await reader.read(); !chunk.done; chunk = await reader.read()) {
      length += chunk.value.length;
      if (length > maxBytes) return await reader.cancel().then(() => err("too large" as const));
      chunks.push(chunk.value);
    }
    return ok(concatBytes(...chunks));
  } catch {
    return err("failed");
  }
}
