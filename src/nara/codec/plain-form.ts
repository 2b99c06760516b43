/**
 * A fast path for decoding JSON that is formatted exactly as Go encodes it. Each type has a "plain
 * form": a regular expression that is about ten times faster than the general parser in
 * json-reader.ts.
 *
 * A plain form matches only canonical input: fields in declaration order, exact keys, and no
 * whitespace, escapes or exponents. For such input it yields the same value as the general parser.
 * All other input falls back to the general parser.
 */
import { goString } from "./go-format.ts";
import { copyText, type JsonReader } from "./json-reader.ts";

export interface PlainForm<Value> {
  /** Source of a regular expression. */
  readonly source: string;
  /** Number of capturing groups in `source`. */
  readonly groups: number;
  /**
   * Converts a match to a value. Returns undefined to fall back to the general parser.
   *
   * @param index the index of this form's first capturing group
   * @param stringUnits the maximum length of a string, in UTF-16 code units
   */
  value(match: RegExpExecArray, index: number, stringUnits: number): Value | undefined;
}

/** Upper bounds on the nesting depth and the entry count of any plain form. */
const plainDepth = 4;
const plainEntries = 64;
/** Maximum number of UTF-8 bytes per UTF-16 code unit. */
const bytesPerUnit = 3;

const scalar = <Value>(
  source: string,
  value: (written: string, stringUnits: number) => Value | undefined,
): PlainForm<Value> => ({
  source,
  groups: 1,
  value: (match, index, stringUnits) => value(match[index] ?? "", stringUnits),
});

export const plainText: PlainForm<string> = scalar(
  '"([^"\\\\\\u0000-\\u001f\\ud800-\\udfff]*)"',
  (written, stringUnits) => (written.length > stringUnits ? undefined : copyText(written)),
);

/** Returns a form that matches only `word`, and always yields the same interned string. */
export const plainWord = (word: string): PlainForm<string> => scalar(`"(${word})"`, () => word);

export const plainBool: PlainForm<boolean> = scalar(
  "(true|false)",
  (written) => written === "true",
);

export const plainFloat: PlainForm<number> = scalar(
  "(-?(?:0|[1-9]\\d*)(?:\\.\\d+)?)",
  (written) => {
    const value = Number(written);
    return Number.isFinite(value) ? value : undefined;
  },
);

/** Returns the form of an integer type. `fits` checks that a value is within the type's range. */
export const plainInteger = (
  fits: (value: bigint, written: string) => boolean,
): PlainForm<bigint> =>
  scalar("(-?(?:0|[1-9]\\d{0,19}))", (written) => {
    const value = BigInt(written);
    return fits(value, written) ? value : undefined;
  });

/** The subset of `GoType` that {@link plainStruct} needs. */
interface PlainField {
  readonly plain?: PlainForm<unknown> | undefined;
  readonly omitEmpty?: boolean;
  zero(): unknown;
}

/**
 * Returns the plain form of a struct, or undefined if any member lacks one. The form requires the
 * first member to be present; later members may be missing if they are `omitempty`.
 *
 * @param defaults additional fields to include in every decoded value
 */
export function plainStruct<Value>(
  members: Readonly<Record<string, PlainField>>,
  defaults: object = {},
): PlainForm<Value> | undefined {
  let source = "";
  let groups = 0;
  const fields: { name: string; form: PlainForm<unknown>; firstGroup: number }[] = [];
  // Copying a complete object is much faster than adding the fields one by one.
  const zeros: Record<string, unknown> = { ...defaults };
  for (const [name, { plain: form, omitEmpty, zero }] of Object.entries(members)) {
    if (form === undefined) return undefined;
    const entry = `${source === "" ? "" : ","}${goString(name)}:${form.source}`;
    source += source !== "" && omitEmpty ? `(?:${entry})?` : entry;
    fields.push({ name, form, firstGroup: groups });
    zeros[name] = zero();
    groups += form.groups;
  }
  return {
    source: `\\{${source}\\}`,
    groups,
    value(match, start, stringUnits) {
      const value = { ...zeros };
      for (const { name, form, firstGroup } of fields) {
        if (match[start + firstGroup] === undefined) continue;
        const inner = form.value(match, start + firstGroup, stringUnits);
        if (inner === undefined) return undefined;
        value[name] = inner;
      }
      return value as Value;
    },
  };
}

/**
 * Reads one value and advances the reader. If the input does not match the plain form, returns
 * undefined and leaves the reader unchanged.
 */
export type PlainReader<Value> = (reader: JsonReader) => Value | undefined;

export function plainReader<Value>(form: PlainForm<Value>): PlainReader<Value> {
  const pattern = new RegExp(form.source, "y");
  return (reader) => {
    const { limits } = reader;
    if (reader.depth + plainDepth > limits.depth || limits.entries < plainEntries) return undefined;
    pattern.lastIndex = reader.position;
    const match = pattern.exec(reader.text);
    if (match === null) return undefined;
    const value = form.value(match, 1, Math.floor(limits.stringBytes / bytesPerUnit));
    if (value !== undefined) reader.position = pattern.lastIndex;
    return value;
  };
}
