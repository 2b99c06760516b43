/** The declaration of a command-line option, and the schemas for common kinds of value. */

import * as v from "valibot";
import type { Result } from "../../nara/base/result.ts";
import { hasCanonicalHost } from "../base/network-address.ts";

export interface OptionRow {
  /** The placeholder for the value in `--help`, such as `FILE`. Undefined for a boolean flag. */
  readonly value?: string;
  readonly defaultValue?: string;
  /**
   * The default if the environment variable `PORT` is set, as in containers and on hosting
   * platforms.
   */
  readonly platformDefault?: string;
  /** The default if another option is given. It outranks `platformDefault`. */
  readonly defaultWith?: { readonly option: string; readonly value: string };
  /** An option that must be given together with this one. */
  readonly requires?: string;
  /** Options that cannot be combined with this one. */
  readonly conflictsWith?: readonly string[];
  /** Whether the option can be repeated. Its values are then joined with commas. */
  readonly isList?: true;
  /** Whether the order of its entries has no meaning. */
  readonly isUnordered?: true;
  /** Whether its entries can be CIDR ranges, for which the log names the network. */
  readonly hasRanges?: true;
  /** What the value names, if it is a path. */
  readonly pathKind?: "file" | "folder";
  /** Whether `off` is valid in place of the path. */
  readonly allowsOff?: true;
  /** Advice for an operator who gives a keyword such as `off` in place of the path. */
  readonly keywordAdvice?: string;
  /** Whether a valid value may contain "@". The errors of its schema must not echo the value. */
  readonly allowsAtSign?: true;
  /** Whether the value must never be printed. */
  readonly isSecret?: true;
  /** Whether an administration command needs this option to reach the server's data. */
  readonly selectsData?: true;
  readonly help: string;
  /** A shorter `help`, for `nara-tab relay --help`. */
  readonly summary?: string;
  /**
   * Parses the value. An error is printed as `--host must be a host name, not "VALUE"`. Errors from
   * `parsedBy` are printed without the value.
   */
  readonly schema: v.GenericSchema<string, unknown>;
}

/** Creates a schema from a parser function. */
export const parsedBy = <Value>(parse: (text: string) => Result<Value>) =>
  v.pipe(
    v.string(),
    v.rawTransform<string, Value>(({ dataset, addIssue, NEVER }) => {
      const result = parse(dataset.value);
      if (result.ok) return result.value;
      addIssue({ message: result.error });
      return NEVER;
    }),
  );

export const wholeNumber = (min: number, max: number, alternative = "") => {
  const message = `must be an integer from ${min} to ${max}${alternative}`;
  return v.pipe(
    v.string(),
    v.regex(/^\d+$/, message),
    v.transform(Number),
    v.minValue(min, message),
    v.maxValue(max, message),
  );
};
export const highestPort = 65_535;
/** Port 0 selects any free port. */
export const portNumber = wholeNumber(0, highestPort);
export const off = v.pipe(
  v.string(),
  v.regex(/^off$/i),
  v.transform(() => undefined),
);

export const anyText = v.string();
/** Whether spaces around a value could be a part of it, as in a password or a path. */
export const isVerbatim = ({ schema, pathKind }: OptionRow): boolean =>
  schema === anyText || pathKind !== undefined;

/**
 * Returns undefined unless the text is a word for on or off. `docker run --env-file` passes quotes
 * and comments on.
 */
export function parseSwitch(text: string): boolean | undefined {
  const [, , word = ""] = /^(["']?)(\w+)\1(\s+#.*)?$/.exec(text.trim()) ?? [];
  if (/^(1|t|true|y|yes|on|enabled?)$/i.test(word)) return true;
  return /^(0|f|false|n|no|off|disabled?)$/i.test(word) ? false : undefined;
}
export const onOrOff = v.pipe(
  v.string(),
  v.transform((text) => parseSwitch(text) ?? text),
  v.boolean("must be true or false, yes or no, on or off, or 1 or 0"),
);

export const listOf = <Item>(
  item: v.GenericSchema<string, Item>,
  separator: string | RegExp = ",",
) =>
  v.pipe(
    v.string(),
    v.transform((text) => text.split(separator).flatMap((entry) => entry.trim() || [])),
    v.array(item),
  );
/** Matches a comma only if a URL scheme follows, because a password in a URL may contain commas. */
export const beforeUrl = /,(?=\s*[a-z]+:\/\/)/i;

export const invalidHostError =
  "each address needs its own scheme, and one host name or complete IP address";

/** A URL without a path, normalised to the form of the `Origin` header. */
const origin = v.pipe(
  v.string(),
  v.check((text) => {
    const url = /^https?:/i.test(text) && URL.canParse(text) ? new URL(text) : undefined;
    return url !== undefined && url.href === `${url.origin}/`;
  }, "must be a URL without a path, such as https://nara.example"),
  v.check(hasCanonicalHost, "must name one host or a complete IP address, without wildcards"),
  v.transform((text) => new URL(text).origin),
);
export const origins = listOf(origin);

/** The options that apply only to the command, and not to a configuration file or `startServer`. */
export const commandOnlyOptions = ["config", "help", "version"] as const;

export type CamelCase<Name> = Name extends `${infer First}-${infer Rest}`
  ? `${First}${Capitalize<CamelCase<Rest> & string>}`
  : Name;
export const camelCase = (name: string): string =>
  name.replace(/-(.)/g, (_, letter) => letter.toUpperCase());

export type OptionTable = Readonly<Record<string, OptionRow>>;

/**
 * The parsed value of each option, by its camelCase name. An option that takes a value and has no
 * default is undefined if it is omitted.
 */
export type OptionValues<Table extends OptionTable> = {
  readonly [Name in keyof Table as CamelCase<Name>]:
    | v.InferOutput<Table[Name]["schema"]>
    | (Table[Name] extends { value: string; defaultValue?: never } ? undefined : never);
};
