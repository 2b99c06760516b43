/** Decides which HTTP headers pass through the relay, in both directions. (docs/reference/tunnel.md §3) */
import type { HeadFields } from "../../tunnel/frames.ts";

const forwardedNames = new Set([
  "content-type",
  "content-length",
  "accept",
  "user-agent",
  "location",
  "retry-after",
  "cache-control",
  "date",
]);
const isForwarded = (name: string): boolean =>
  forwardedNames.has(name) || name.startsWith("x-nara-");

export const forwardedFields = (fields: HeadFields): HeadFields =>
  fields.filter(([name]) => isForwarded(name));

/**
 * The headers that are sent to other servers: only those that naras send each other. Attackers
 * cannot send any other header. The relay adds the length itself.
 */
export const requestFields = (fields: HeadFields): HeadFields =>
  fields.filter(([name]) => name === "content-type" || name.startsWith("x-nara-"));

/** @param raw names and values alternately, as Node provides them. */
export function fieldsFromRaw(raw: readonly string[]): HeadFields {
  const fields: [string, string][] = [];
  for (let at = 0; at + 1 < raw.length; at += 2) {
    fields.push([(raw[at] ?? "").toLowerCase(), raw[at + 1] ?? ""]);
  }
  return forwardedFields(fields);
}

/** How often a header occurs, in any case. */
export const occurrences = (raw: readonly string[], name: string): number =>
  raw.filter((word, at) => at % 2 === 0 && word.toLowerCase() === name).length;

/**
 * The body length in `content-length`. Undefined without this header, NaN when it is not a number.
 */
export function promisedLength(fields: HeadFields): number | undefined {
  const value = fields.find(([name]) => name === "content-length")?.[1];
  if (value === undefined) return undefined;
  return /^\d{1,15}$/.test(value) ? Number(value) : Number.NaN;
}
