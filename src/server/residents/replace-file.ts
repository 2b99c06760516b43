import { createWriteStream } from "node:fs";
import { rename, rm } from "node:fs/promises";
import { Readable } from "node:stream";
import { pipeline } from "node:stream/promises";

/**
 * Writes a file that appears only when it is complete.
 *
 * @throws if it cannot be written. Then the old file stays
 */
export async function replaceFile(file: string, lines: Iterable<string>): Promise<void> {
  const unfinished = `${file}.part`;
  try {
    await pipeline(Readable.from(lines), createWriteStream(unfinished));
    await rename(unfinished, file);
  } catch (error) {
    await rm(unfinished, { force: true }).catch(() => {
      // Ignore this error. The first one is thrown below.
    });
    throw error;
  }
}
