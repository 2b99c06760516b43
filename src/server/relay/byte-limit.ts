/** Limits the bytes of complete bodies that are in memory at the same time. Nobody waits for room. */
import { type Release, releaseOnce } from "./semaphore.ts";

export interface ByteLimit {
  /**
   * Undefined if there is too little room. A source gets at most half of the room that others leave, so
   * large bodies are refused first.
   *
   * @param source without it, the body counts as the only one of its source
   */
  take(bytes: number, source?: string): Release | undefined;
  takenBytes(): number;
}

/**
 * Such bodies are neither refused nor counted, so that pings and short questions are answered during a
 * flood. The limits for running requests and open questions apply to them.
 */
const tinyBodyBytes = 4 * 1024;

export function createByteLimit(maxBytes: number): ByteLimit {
  const bytesOfSources = new Map<string | undefined, number>();
  let takenBytes = 0;
  const bytesOf = (source: string | undefined): number => bytesOfSources.get(source) ?? 0;
  const add = (bytes: number, source: string | undefined): void => {
    takenBytes += bytes;
    if (source === undefined) return;
    bytesOfSources.set(source, bytesOf(source) + bytes);
    if (bytesOf(source) === 0) bytesOfSources.delete(source);
  };
  return {
    takenBytes: () => takenBytes,
    take(bytes, source) {
      if (bytes <= tinyBodyBytes) return () => {};
      const leftByOthers = maxBytes - (takenBytes - bytesOf(source));
      if (bytesOf(source) + bytes > leftByOthers / 2) return undefined;
      add(bytes, source);
      return releaseOnce(() => add(-bytes, source));
    },
  };
}
