/**
 * The notation of what an operator blocks: a nara's name, a public key or a network. Almost any word
 * is a valid name, so only a plain one can be written without the prefix `name:`. A stored name may
 * lack the prefix, unless it would then be an address.
 */

import * as v from "valibot";
import { err, ok, type Result } from "../../nara/base/result.ts";
import { keySchema } from "../../nara/base/schemas.ts";
import { isValidPeerName } from "../../nara/identity/names.ts";
import { findRangeError, parseIpRange } from "../../relay/base/network-address.ts";
import { formatCodePoint } from "../../relay/base/text-file.ts";
import { quoted } from "../../relay/options/given-options.ts";

const namePrefix = "name:";

export const withoutNamePrefix = (text: string): string =>
  text.startsWith(namePrefix) ? text.slice(namePrefix.length) : text;

const isPlainName = (name: string): boolean =>
  /^[a-z][a-z0-9-]*$/.test(name) && name !== "localhost";

/** Formats a name as an operator must type it, which is also how it is stored. */
export const formatName = (name: string): string => (isPlainName(name) ? name : namePrefix + name);

/** Formats a stored target as an operator must type it. */
export const formatTarget = (target: string): string =>
  classifyTarget(target) === "name" ? formatName(withoutNamePrefix(target)) : target;

/** Returns the type of a stored or parsed target. */
export function classifyTarget(target: string): "address" | "key" | "name" {
  if (parseIpRange(target) !== undefined) return "address";
  return v.is(keySchema, target) ? "key" : "name";
}

/** Parses a typed target into its stored form, which is the same for every notation. */
export function parseTarget(text: string): Result<string> {
  const rangeError = findRangeError(text);
  if (rangeError !== undefined) return err(rangeError);
  const [address, bits] = parseIpRange(text) ?? [];
  if (address !== undefined)
    return ok(bits === 8 * address.toByteArray().length ? `${address}` : `${address}/${bits}`);
  if (v.is(keySchema, text)) return ok(text);
  const name = withoutNamePrefix(text);
  const isName = isValidPeerName(name);
  if (isName && (name !== text || isPlainName(name))) return ok(formatName(name));
  // The text is not quoted, because it may be a soul.
  if (isNearKey(text))
    return err(
      `this is not a public key, which has 44 characters of base64 and ends with "=". If it is a name, put ${namePrefix} before it`,
    );
  if (!isName)
    return err(
      `${quoted(text)} is not a name, a public key, an IP address or a CIDR range${hintFor(text)}`,
    );
  return err(
    `${quoted(text)} ${describeResemblance(name)}. For a nara of this very name, write ${formatName(name)}`,
  );
}

const isNearKey = (text: string): boolean => /^[\w+/-]{32,}=*$/.test(text) && /[A-Z]/.test(text);

/** Returns why a name is not plain, as the part of a sentence that follows it. */
function describeResemblance(name: string): string {
  if (/^[\d.]+\.\d+-[\d.]+$/.test(name))
    return "looks like a range of addresses, which must be in CIDR notation, such as 203.0.113.0/28";
  if (/^(\d+([._-]+\d+){3,}|\d{8,10}|0x[\da-f]{8})$|\d\.|\.\d/i.test(name))
    return "looks like an IP address, but is not a valid one";
  if (name.includes(".") || name === "localhost")
    return "looks like a host name, but only IP addresses can be blocked";
  return 'is not a plain name, which begins with a letter and has only a–z, 0–9 and "-". Names are compared exactly';
}

function hintFor(text: string): string {
  if (/[\s,;]/.test(text)) return ". Give one entry, without spaces or separators";
  const [character] = /[^!-~\p{L}\p{Nd}]/u.exec(text) ?? [];
  return character === undefined ? "" : `. It contains the character ${formatCodePoint(character)}`;
}
