/**
 * Texts that know where their names are, so that the page can emphasise the names and exclude them
 * from the browser's translation (docs/how-to/translating.md).
 */
import type { ShownName } from "../shared/display-name.ts";

/** A text with names in it. `String(phrase)` returns the bare text. */
export class Phrase {
  /** Words at even indices, and names at odd ones. The length is odd. */
  readonly parts: readonly string[];

  constructor(parts: readonly string[]) {
    this.parts = parts;
  }

  toString(): string {
    return this.parts.join("");
  }
}

/** Any text for the user. */
export type ShownText = string | Phrase;

/** Lets `phrase` take a text that is not a name. */
export const plain = (text: ShownText): Phrase =>
  typeof text === "string" ? new Phrase([text]) : text;

/**
 * A template tag that takes each string value for a name. The compiler therefore rejects a real
 * name, and any other string unless it is wrapped in {@link plain}.
 */
export function phrase(
  words: readonly string[],
  ...values: readonly (ShownName | Phrase | number)[]
): Phrase {
  const parts = [words[0] ?? ""];
  values.forEach((value, index) => {
    const [first, ...rest] =
      typeof value === "string"
        ? ["", value, ""]
        : value instanceof Phrase
          ? value.parts
          : [`${value}`];
    parts.push(`${parts.pop()}${first}`, ...rest);
    parts.push(`${parts.pop()}${words[index + 1] ?? ""}`);
  });
  return new Phrase(parts);
}

/** Puts a name in place of the `{}` in a template, if it has one. */
export function withName(template: string, name: ShownName): Phrase {
  const words = template.split("{}");
  return phrase(words, ...words.slice(1).map(() => name));
}

/** Like `Array.join`. */
export const joined = (items: readonly (ShownName | Phrase)[], separator: string): Phrase =>
  phrase(["", ...items.slice(1).map(() => separator)], ...items);

/** Joins items as a language does: "a, b and c". */
export function listOf(locale: string, items: readonly (ShownName | Phrase)[]): Phrase {
  const parts = new Intl.ListFormat(locale).formatToParts(items.map(String));
  const separators = parts.filter(({ type }) => type === "literal").map(({ value }) => value);
  return phrase(["", ...separators], ...items);
}
