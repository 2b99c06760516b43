/**
 * The JSON format of a runtime message. The fields have the order in which they are printed.
 * (docs/reference/protocol/mesh-runtime-checkpoints.md §3 "Message")
 */
import type { DropReason } from "../../base/drops.ts";
import { maxStringBytes } from "../../base/limits.ts";
import { type Outcome, refuse } from "../../base/outcome.ts";
import { bytes } from "../../codec/go-bytes.ts";
import {
  decodeGo,
  type GoType,
  omitEmpty,
  raw,
  safeInt,
  struct,
  text,
  type ValueOf,
} from "../../codec/go-types.ts";
import { plazaLimits, readRaw, refuseJson } from "../../codec/json-reader.ts";
import { reencodeRfc3339 } from "../../codec/rfc3339.ts";
import { utf8Length } from "../../codec/utf8.ts";

/** What Go prints for a time that was not set. */
const zeroTime = "0001-01-01T00:00:00Z";

/** A time, in the form in which Go prints it again. Go does not decode escapes in times. */
const time: GoType<string> = {
  zero: () => zeroTime,
  read: (reader) => {
    const source = readRaw(reader);
    const read = source.startsWith('"') ? reencodeRfc3339(source.slice(1, -1)) : undefined;
    if (read === undefined) refuseJson(reader, "malformed");
    return read ?? zeroTime;
  },
  isEmpty: () => false,
  print: (value) => `"${value}"`,
};

export const wireMessage = struct({
  id: text,
  content_key: omitEmpty(text),
  kind: text,
  version: safeInt,
  from: omitEmpty(text),
  from_id: text,
  to: omitEmpty(text),
  to_id: omitEmpty(text),
  timestamp: time,
  payload: raw,
  signature: omitEmpty(bytes),
  in_reply_to: omitEmpty(text),
});

/** The payload may contain longer texts than the other fields. Its own kind defines the limits. */
export function readWireMessage(source: string): Outcome<ValueOf<typeof wireMessage>, DropReason> {
  const read = decodeGo(wireMessage, source, { ...plazaLimits, stringBytes: plazaLimits.size });
  if (!read.ok) return read;
  const { payload: _, signature, ...texts } = read.value;
  const isLong = Object.values(texts).some((text) => utf8Length(String(text)) > maxStringBytes);
  return isLong || (signature?.length ?? 0) > maxStringBytes ? refuse("too_long") : read;
}
