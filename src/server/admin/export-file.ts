/**
 * Encodes and decodes the file of `nara-tab export`.
 *
 * The file is gzip-compressed JSON Lines. The CRC-32 of gzip detects corruption. Browsers and
 * archive tools unzip files, so plain text is read too. Its last line still reveals a truncation.
 *
 * | line | content |
 * |---|---|
 * | first | `{"type":"nara-tab export","format":5,"createdAt":"2026-05-17T12:00:00.000Z"}` |
 * | each entry | `{"type":"entry","table":"naras","key":"alice","writtenMs":…,"value":"BASE64"}` |
 * | last | `{"type":"end","entries":2}` |
 *
 * If a key appears more than once, its last entry wins.
 */

import type { FileHandle } from "node:fs/promises";
import { pipeline, Readable } from "node:stream";
import { constants, createGunzip, createGzip } from "node:zlib";
import * as v from "valibot";
import { parseJsonAs } from "../../nara/base/schemas.ts";
import { errorCode, linesOf } from "../../relay/base/text-file.ts";
import { currentFormat, validateFormat } from "../store/format.ts";
import { maxKeyBytes, type StoredEntry } from "../store/store.ts";

export interface ExportedEntry extends StoredEntry {
  /** The `name` of one of the `tables`. */
  readonly table: string;
}

const count = v.pipe(v.number(), v.integer(), v.minValue(0));
/**
 * Future formats must preserve these fields, so that this release can reject them with a clear
 * error.
 */
const headerSchema = v.object({ type: v.literal("nara-tab export"), format: count });
const lineSchema = v.variant("type", [
  v.object({
    type: v.literal("entry"),
    table: v.string(),
    key: v.pipe(v.string(), v.maxBytes(maxKeyBytes)),
    writtenMs: v.number(),
    value: v.string(),
  }),
  v.object({ type: v.literal("end"), entries: count }),
]);

/** Each chunk that is compressed or decompressed costs a round trip to another thread. */
const chunkBytes = 65_536;

/**
 * Encodes an export file. If `entries` throws, the error propagates, and the output has no end
 * line.
 */
export async function* encodeExport(
  entries: AsyncIterable<ExportedEntry>,
  createdAt: Date,
): AsyncIterable<Uint8Array> {
  const toLine = (value: object): string => `${JSON.stringify(value)}\n`;
  async function* text() {
    let chunk = toLine({ type: "nara-tab export", format: currentFormat, createdAt });
    let written = 0;
    for await (const { value, ...entry } of entries) {
      chunk += toLine({ type: "entry", ...entry, value: Buffer.from(value).toString("base64") });
      written += 1;
      if (chunk.length < chunkBytes) continue;
      yield chunk;
      chunk = "";
    }
    yield chunk + toLine({ type: "end", entries: written });
  }
  yield* pipeline(
    Readable.from(text()),
    createGzip({ level: constants.Z_BEST_SPEED, chunkSize: chunkBytes }),
    () => {},
  );
}

/**
 * Decodes an export file, and passes each entry to `handle`. The file is only known to be intact
 * once the promise has resolved, with its format.
 *
 * @throws if the file is corrupt, truncated or in another format
 */
export async function decodeExport(
  file: FileHandle,
  handle: (entry: ExportedEntry) => Promise<void> | undefined,
): Promise<number> {
  let format: number | undefined;
  let read = 0;
  let isComplete = false;
  try {
    for await (const lines of splitLines(await readUnzipped(file)))
      for (const line of lines) {
        if (format === undefined) {
          format = parseHeader(line);
          continue;
        }
        const parsed = parseJsonAs(lineSchema, line);
        if (parsed === undefined || isComplete) throw new Error(corruptMessage);
        if (parsed.type === "end") isComplete = parsed.entries === read;
        else await handle({ ...parsed, value: decodeValue(parsed.value) });
        read += 1;
      }
  } catch (error) {
    if (!/^(Z_|ERR_ENCODING_)/.test(errorCode(error) ?? "")) throw error;
    throw new Error(format ? corruptMessage : foreignMessage);
  }
  if (!isComplete || format === undefined) throw new Error(corruptMessage);
  return format;
}

export const corruptMessage = "the file is damaged or truncated";
const foreignMessage = "the file is damaged, or is not an export of nara-tab in UTF-8";

/** `Buffer.from` skips invalid characters, and an unzipped file has no checksum to reveal them. */
function decodeValue(base64: string): Uint8Array {
  const value = Buffer.from(base64, "base64");
  if (value.toString("base64") !== base64) throw new Error(corruptMessage);
  return value;
}

/** @throws unless the line is the header of an export in a usable format */
function parseHeader(line: string): number {
  const header = parseJsonAs(headerSchema, line);
  if (header === undefined) throw new Error(foreignMessage);
  const error = validateFormat(header.format, "the file");
  if (error !== undefined) throw new Error(error);
  return header.format;
}

/**
 * Yields the non-blank lines that each chunk completes, with backpressure. `readline` would buffer a
 * thousand lines of up to 1.4 MB each.
 */
async function* splitLines(input: AsyncIterable<Uint8Array>): AsyncIterable<readonly string[]> {
  const decoder = new TextDecoder("utf-8", { fatal: true });
  const hasText = (line: string): boolean => /\S/.test(line);
  let rest = "";
  for await (const chunk of input) {
    const [first = "", ...others] = linesOf(decoder.decode(chunk, { stream: true }));
    const lines = [rest + first, ...others];
    rest = lines.pop() ?? "";
    yield lines.filter(hasText);
  }
  yield [rest + decoder.decode()].filter(hasText);
}

/** The first bytes of a gzip file (RFC 1952 §2.3.1). */
const gzipMagic = Buffer.of(0x1f, 0x8b);

async function readUnzipped(file: FileHandle): Promise<AsyncIterable<Uint8Array>> {
  const { buffer } = await file.read({ buffer: Buffer.alloc(gzipMagic.length), position: 0 });
  const bytes = readFromStart(file);
  if (!buffer.equals(gzipMagic)) return bytes;
  return pipeline(Readable.from(bytes), createGunzip({ chunkSize: chunkBytes }), () => {});
}

/**
 * Reads a file from its start. Unlike a read stream, it leaves the handle open if the consumer
 * stops early.
 */
async function* readFromStart(file: FileHandle): AsyncIterable<Uint8Array> {
  for (let position = 0; ; ) {
    const { buffer, bytesRead } = await file.read({ buffer: Buffer.alloc(chunkBytes), position });
    if (bytesRead === 0) return;
    position += bytesRead;
    yield buffer.subarray(0, bytesRead);
  }
}
