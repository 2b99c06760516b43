/**
 * The notation of what an operator blocks: a nara's name, a public key or a network. Almost any word
 * is a valid name, so one that could also be a mistyped address or key needs the prefix `name:`. A
 * stored name may have or lack the prefix, unless it would then be an address.
 */

import * as v from "valibot";
import { err, ok, type Result } from "../../nara/base/result.ts";
import { keySchema } from "../../nara/base/schemas.ts";
import { isValidPeerName } from "../../nara/identity/names.ts";
import { findRangeError, formatIpRange, parseIpRange } from "../../relay/base/network-address.ts";
import { formatCodePoint } from "../../relay/base/text-file.ts";
import { quoted } from "../../relay/options/given-options.ts";

const namePrefix = "name:";

export const withoutNamePrefix = (text: string): string =>
  text.startsWith(namePrefix) ? text.slice(namePrefix.length) : text;

/** Formats a name as an operator must type it on the command line, which is also how it is stored. */
export const formatName = (name: string): string =>
  name.startsWith("-") || isNearKey(name) || findResemblance(name) ? namePrefix + name : name;

/** Returns the keys under which the block of a name may be stored. */
export const storedFormsOf = (name: string): readonly string[] =>
  [name, namePrefix + name].filter((target) => classifyTarget(target) === "name");

/** Formats a stored target as `parseTarget` would return it. */
export function formatTarget(target: string): string {
  const range = parseIpRange(target);
  if (range !== undefined) return formatIpRange(range);
  return classifyTarget(target) === "name" ? formatName(withoutNamePrefix(target)) : target;
}

/** Returns the type of a stored or parsed target. */
export function classifyTarget(target: string): "address" | "key" | "name" {
  if (parseIpRange(target) !== undefined) return "address";
  return v.is(keySchema, target) ? "key" : "name";
}

/** Parses a typed target into its stored form, which is the same for every notation. */
export function parseTarget(text: string): Result<string> {
  const rangeError = findRangeError(text);
  if (rangeError !== undefined) return err(rangeError);
  if (classifyTarget(text) !== "name") return ok(formatTarget(text));
  // Names are in NFC, but some systems type an accent as a character of its own.
  const name = withoutNamePrefix(text).normalize("NFC");
  const isName = isValidPeerName(name);
  if (isName && text.startsWith(namePrefix)) return ok(formatName(name));
  // The text is not quoted, because it may be a soul.
  if (isNearKey(text))
    return err(
      `this is not a public key, which has 44 characters of base64 and ends with "=". If it is a name, put ${namePrefix} before it`,
    );
  if (!isName)
    return err(
      `${quoted(text)} is not a name, a public key, an IP address or a CIDR range${hintFor(text)}`,
    );
  const resemblance = findResemblance(name);
  if (resemblance === undefined) return ok(formatName(name));
  return err(
    `${quoted(text)} ${resemblance}. For a nara of this very name, write ${formatName(name)}`,
  );
}

/**
 * Matches a long run of base64, and text of about a key's length with a few other characters. Letters
 * that are too few for a key are a name, also with a number after them.
 */
const isNearKey = (text: string): boolean =>
  /[A-Z]/.test(text) &&
  !/^(?=.{1,41}$)[A-Za-z]+\d*$/.test(text) &&
  /^([A-Za-z\d+/]{32,}=*|[\w+/-]{32,}=+|(?=.{42,45}$)[\w+/.-]*[A-Za-z\d+/]{16}[\w+/.-]*)$/.test(
    text,
  );

/** Each pattern is tried on a valid name. Its cause is the part of a sentence that follows the name. */
const resemblances: readonly (readonly [form: RegExp, cause: string])[] = [
  [
    /^[\d.]+\.\d+-[\d.]+$/,
    "looks like a range of addresses, which must be in CIDR notation, such as 203.0.113.0/28",
  ],
  [
    // An address that is cut short, has other separators, is hexadecimal, or has a wrong character.
    /^(\d+\.[\d._-]*|\d+([._-]+\d+){3,}|0x[\da-f]{8}|\d+\..*\..*|.*\.\d+\.(.*\.)?\d+(\..*)?)$/i,
    "looks like an IP address, but is not a valid one",
  ],
  [
    /^(localhost|([\p{L}\d-]+\.)+(\p{L}{2,}|xn--[a-z\d-]+)\.?)$/iu,
    "looks like a host name, but only IP addresses can be blocked",
  ],
];

/** Digits of any script, such as full-width ones, count as digits. */
const findResemblance = (name: string): string | undefined =>
  resemblances.find(([form]) => form.test(name.replace(/(?!\d)\p{Nd}/gu, "0")))?.[1];

function hintFor(text: string): string {
  if (/[\s,;]/.test(text)) return ". Give one entry, without spaces or separators";
  const [character] = /[^!-~\p{L}\p{Nd}]/u.exec(text) ?? [];
  return character === undefined ? "" : `. It contains the character ${formatCodePoint(character)}`;
}
