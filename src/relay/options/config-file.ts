/** Reads the JSON object of a configuration file, with the line of each key. */

import type { Node, ParseError } from "jsonc-parser";
import { requireJsonParser } from "../../adapters/commonjs-parsers.ts";
import { err, ok, type Result } from "../../nara/base/result.ts";
import { formatCodePoint, linesOf, readTextFile } from "../base/text-file.ts";

export interface ConfigEntry {
  readonly key: string;
  readonly value: unknown;
  /** The value as it is written in the file. */
  readonly source: string;
  readonly line: number;
}

/**
 * Returns the entries in the file's order, including those with a repeated key. An error follows the
 * file's name, and never quotes the file, which may contain a password.
 */
export function readConfigEntries(file: string): Result<readonly ConfigEntry[]> {
  const read = readTextFile(file);
  if (!read.ok) return read;
  const text = read.value;
  const lineAt = ({ offset }: Pick<Node, "offset">): number =>
    linesOf(text.slice(0, offset)).length;
  const { parseTree, getNodeValue, printParseErrorCode } = requireJsonParser();
  const errors: ParseError[] = [];
  const root = parseTree(text, errors, { disallowComments: true });
  const [first] = errors;
  if (first !== undefined) {
    const code = printParseErrorCode(first.error);
    const token = text.slice(first.offset, first.offset + first.length);
    const [invisible] = (code === "InvalidSymbol" && /[\p{C}\p{Z}]/u.exec(token)) || [];
    const cause =
      invisible === undefined
        ? (causes[code] ?? code.replace(/\B[A-Z]/g, " $&").toLowerCase())
        : `unexpected character ${formatCodePoint(invisible)}. Remove it, or save the file as UTF-8`;
    return err(`is not valid JSON (line ${lineAt(first)}): ${cause}`);
  }
  if (root?.type !== "object") return err('must contain an object like {"port": 8080}');
  return ok(
    (root.children ?? []).flatMap(({ children: [key, value] = [] }) => {
      if (key === undefined || value === undefined) return [];
      const source = text.slice(value.offset, value.offset + value.length);
      return { key: String(key.value), value: getNodeValue(value), source, line: lineAt(key) };
    }),
  );
}

/** Replaces those of the parser's error codes that do not explain themselves. */
const causes: Readonly<Record<string, string>> = {
  InvalidSymbol: 'unexpected text. Keys and strings need straight double quotes, as in "port"',
  InvalidCommentToken: "JSON has no comments",
  PropertyNameExpected: "a key is expected. The last entry takes no comma",
  InvalidEscapeCharacter: "invalid escape. Write a backslash as \\\\",
  InvalidUnicode: "invalid escape. Write a backslash as \\\\",
};
