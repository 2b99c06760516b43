/** Compresses and decompresses bytes with the platform's streams, up to a size limit. */
import { concatBytes } from "@noble/hashes/utils.js";
import { err, ok, type Result } from "../nara/base/result.ts";

/** A browser inflates each chunk at once, to as much as a thousand times its size. */
const chunkBytes = 1024;

/** Passes bytes through a stream, and stops feeding it when its output exceeds `maxBytes`. */
export async function transformBytes(
  bytes: Uint8Array,
  stream: CompressionStream | DecompressionStream,
  maxBytes: number,
): Promise<Result<Uint8Array, "too large" | "failed">> {
  let offset = 0;
  const input = new ReadableStream<BufferSource>({
    pull(controller) {
      if (offset < bytes.length) controller.enqueue(bytes.slice(offset, offset + chunkBytes));
      else controller.close();
      offset += chunkBytes;
    },
  });
  const reader = input.pipeThrough(stream).getReader();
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
