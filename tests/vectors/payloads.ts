/** Payload types of the runtime messages in the vectors, by kind. */
import { type GoType, raw } from "../../src/nara/codec/go-types.ts";
import { type GoJsonValue, goJson, type JsonValue, parseJson } from "../support/any-json.ts";
import { payloads } from "../support/sample-stash.ts";

const typesByKind = new Map<string, GoType<unknown>>(
  Object.entries(payloads as Record<string, GoType<unknown>>),
);

/** Returns the declared payload type of a kind, or a fallback type that accepts any payload. */
export const payloadOf = (kind: string): GoType<unknown> =>
  typesByKind.get(kind) ?? (anything as GoType<unknown>);

/** Encodes an undeclared payload as Go does: as maps with sorted keys. */
const anything: GoType<string> = {
  ...raw,
  print: (source) => {
    const parsed = parseJson(source);
    return parsed.ok ? goJson(asGoValue(parsed.value)) : source;
  },
};

function asGoValue(value: JsonValue): GoJsonValue {
  if (Array.isArray(value)) return value.map(asGoValue);
  if (typeof value !== "object" || value === null) return value;
  return new Map(Object.entries(value).map(([key, inner]) => [key, asGoValue(inner)]));
}
