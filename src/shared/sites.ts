/** Reads the name of a website, for the list of sites on which a nara's owner shows it. */

import type { Result } from "../nara/base/result.ts";

export interface Site {
  /** The host name in ASCII and lower case, without `www.`. Equal sites have the same one. */
  readonly site: string;
  /** The same name in the letters in which it was written, if it is an international one. */
  readonly spelling?: string | undefined;
}

export type SiteError =
  | "empty"
  | "not-web"
  | "email"
  | "several"
  | "wildcard"
  | "no-dot"
  | "invalid";

const hostName = /^(?=.{1,253}$)(?:[\w-]{1,63}\.)*[\w-]{1,63}$|^\[[\da-f:]+\]$/;

/** Accepts a host name or a web address, as people type or paste them. */
export function parseSite(text: string): Result<Site, SiteError> {
  const trimmed = text.replace(/^[\s\p{Cf}]+|[\s\p{Cf}]+$/gu, "");
  if (trimmed === "") return refuse("empty");
  const [, scheme, address = "", rest = ""] =
    /^(?:([a-z][a-z\d+.-]*):\/\/|\/\/)?([^/\\?#]*)(.*)$/is.exec(trimmed) ?? [];
  if (scheme !== undefined && !/^https?$/i.test(scheme)) return refuse("not-web");
  if (/[\s,;]/.test(address) || /\s\w+:\/\//.test(rest)) return refuse("several");
  if (scheme === undefined && address.includes("@")) return refuse("email");
  if (address.includes("*")) return refuse("wildcard");
  const authority = /^[\da-f]*:[\da-f]*:[\da-f:.]*$/i.test(address) ? `[${address}]` : address;
  const site = hostOf(authority);
  if (site === undefined || !hostName.test(site)) return refuse("invalid");
  // The URL parser would read "2027" as an IP address.
  if (/^[\d.]+$/.test(site) && !address.includes(site)) return refuse("invalid");
  if (!/[.:]|^localhost$/.test(site)) return refuse("no-dot");
  const spelling = bare(
    authority
      .replace(/^.*@|:\d*$/g, "")
      .toLowerCase()
      .normalize(),
  );
  const isInternational = site.includes("xn--") && /^[\p{L}\p{M}\d.-]{1,253}$/u.test(spelling);
  return { ok: true, value: isInternational && spelling !== site ? { site, spelling } : { site } };
}

const refuse = (error: SiteError) => ({ ok: false, error }) as const;

function hostOf(authority: string): string | undefined {
  try {
    return bare(new URL(`http://${authority}`).hostname);
  } catch {
    return undefined;
  }
}

const bare = (host: string): string =>
  host.replace(/\.$/, "").replace(/^(?:www\.)+(?=.+\.|localhost$)/, "");
