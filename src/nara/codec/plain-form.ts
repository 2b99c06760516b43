/**
 * A fast way to read values that are written exactly as Go prints them: one regular expression per
 * type needs a tenth of the time of the reader. It matches only texts without special cases: fields
 * in their order, exact keys, no white space, no escapes, no exponents in integers. For these it
 * gives the same value as the reader. The reader handles all other texts
 * (docs/explanation/many-events.md).
 */
import { goString } from "./go-format.ts";
import { copyText, type JsonReader } from "./json-reader.ts";

export interface PlainForm<Value> {
  /** Source of a regular expression. */
  readonly source: string;
  /** Number of capturing groups in `source`. */
  readonly groups: number;
  /**
   * The value of a match; undefined if the reader must decide.
   *
   * @param index index of the first group
   * @param stringUnits UTF-16 units that a string may have
   */
  value(match: RegExpExecArray, index: number, stringUnits: number): Value | undefined;
}

/** No plain value is nested deeper or has more entries. */
const plainDepth = 4;
const plainEntries = 64;
/** Most UTF-8 bytes of one UTF-16 unit. */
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

/** Matches only this word. All matches share the same text in memory. */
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

/** @param fits whether the type can hold the value */
export const plainInteger = (
  fits: (value: bigint, written: string) => boolean,
): PlainForm<bigint> =>
  scalar("(-?(?:0|[1-9]\\d{0,19}))", (written) => {
    const value = BigInt(written);
    return fits(value, written) ? value : undefined;
  });

/** What `plainStruct` needs of a `GoType`. */
interface PlainField {
  readonly plain?: PlainForm<unknown> | undefined;
  readonly omitEmpty?: boolean;
  zero(): unknown;
}

/**
 * The plain form of a struct; undefined if a member has none. The first member must be present.
 * Later ones may be missing if Go leaves them out when empty.
 *
 * @param defaults further fields that every value gets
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
 * Reads one value and moves the reader after it. If the text is not plain, it returns undefined and
 * does not move the reader.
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
