/**
 * The file of `export` and `import`: JSON lines, compressed with gzip, whose CRC-32 detects damage.
 *
 * | line | content |
 * |---|---|
 * | first | `{"type":"nara-tab export","format":1,"createdAt":"2026-05-17T12:00:00.000Z"}` |
 * | each entry | `{"type":"entry","table":"names","key":"alice","writtenMs":…,"value":"BASE64"}` |
 * | last | `{"type":"end","entries":2}` |
 *
 * A key may appear several times. Its last entry counts.
 */
import { pipeline, Readable } from "node:stream";
import { constants, createGunzip, createGzip } from "node:zlib";
import * as v from "valibot";
import { parseJsonAs } from "../../nara/base/schemas.ts";
import { errorCode } from "../base/error-code.ts";
import { validateFormat } from "../store/format.ts";
import type { StoredEntry } from "../store/store.ts";

export interface ExportedEntry extends StoredEntry {
  /** The name of a table in the catalogue. */
  readonly table: string;
}

const count = v.pipe(v.number(), v.integer(), v.minValue(0));
/** Later formats must keep these fields, so that this version can refuse them with a clear message. */
const headerSchema = v.object({ type: v.literal("nara-tab export"), format: count });
const lineSchema = v.variant("type", [
  v.object({
    type: v.literal("entry"),
    table: v.string(),
    key: v.string(),
    writtenMs: v.number(),
    value: v.string(),
  }),
  v.object({ type: v.literal("end"), entries: count }),
]);

/** An error of `entries` is passed on, and the file gets no valid end. */
export async function* encodeExport(
  entries: AsyncIterable<ExportedEntry>,
  format: number,
  createdAt: Date,
): AsyncIterable<Uint8Array> {
  async function* lines() {
    yield { type: "nara-tab export", format, createdAt };
    let written = 0;
    for await (const { value, ...entry } of entries) {
      yield { type: "entry", ...entry, value: Buffer.from(value).toString("base64") };
      written += 1;
    }
    yield { type: "end", entries: written };
  }
  async function* text() {
    for await (const line of lines()) yield `${JSON.stringify(line)}\n`;
  }
  yield* pipeline(Readable.from(text()), createGzip({ level: constants.Z_BEST_SPEED }), () => {});
}

/**
 * Passes each entry to `handle`, and resolves with the format version. Only then is the file known to be intact.
 *
 * @throws if the file is damaged, truncated or too new
 */
export async function decodeExport(
  input: AsyncIterable<Uint8Array>,
  handle: (entry: ExportedEntry) => Promise<void> | undefined,
): Promise<number> {
  const text = pipeline(Readable.from(input), createGunzip(), () => {});
  let format: number | undefined;
  let read = 0;
  let isComplete = false;
  try {
    for await (const line of splitLines(text)) {
      if (format === undefined) {
        format = parseFormat(line);
        continue;
      }
      const parsed = parseJsonAs(lineSchema, line);
      if (parsed === undefined || isComplete) throw new Error(damaged);
      if (parsed.type === "end") isComplete = parsed.entries === read;
      else await handle({ ...parsed, value: Buffer.from(parsed.value, "base64") });
      read += 1;
    }
  } catch (error) {
    if (!errorCode(error)?.startsWith("Z_")) throw error;
    throw new Error(format === undefined ? "the file is damaged, or is not an export" : damaged);
  }
  if (format === undefined || !isComplete) throw new Error(damaged);
  return format;
}

const damaged = "the file is damaged or truncated";

function parseFormat(line: string): number {
  const header = parseJsonAs(headerSchema, line);
  if (header === undefined) throw new Error("the file is not an export of nara-tab");
  const error = validateFormat(header.format, "the file");
  if (error !== undefined) throw new Error(error);
  return header.format;
}

/** Unlike `readline`, which queues a thousand lines of up to 1.4 MB, this applies backpressure at once. */
async function* splitLines(input: Readable): AsyncIterable<string> {
  let rest = "";
  for await (const chunk of input.setEncoding("utf8")) {
    const [first = "", ...others] = String(chunk).split("\n");
    const lines = [rest + first, ...others];
    rest = lines.pop() ?? "";
    yield* lines;
  }
}
