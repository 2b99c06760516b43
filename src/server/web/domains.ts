/**
 * Determines which domains belong together: the secondary domains of `--public-url`, and the two
 * spellings of an embedding website.
 */
import { isPublicOrigin } from "../../relay/base/network-address.ts";
import type { Domains } from "../../shared/server-contract.ts";

/**
 * Returns the main and the secondary origins, or undefined if none is secondary. An origin is not
 * secondary if its users might be unable to reach the main one, or would lose HTTPS there.
 */
export function findDomains([main, ...others]: readonly string[]): Domains | undefined {
  if (main === undefined || !isPublicOrigin(main)) return undefined;
  const secondary = others.filter(
    (origin) => origin !== main && isPublicOrigin(origin) && (isHttps(main) || !isHttps(origin)),
  );
  return secondary.length === 0 ? undefined : { main, secondary };
}

const isHttps = (origin: string): boolean => origin.startsWith("https:");

/** Returns a host name without `www.`, because both spellings are the same website. */
export const withoutWww = (hostname: string): string => hostname.replace(/^www\.(?=.)/, "");

/** Returns each origin with and without `www.`. Its scheme and port stay the same. */
export function withBothSpellings(origins: readonly string[]): readonly string[] {
  const spellings = origins.flatMap((origin) => {
    const other = new URL(origin);
    const bare = withoutWww(other.hostname);
    // The setter ignores an invalid host name, such as `www.` before an IP address.
    other.hostname = bare === other.hostname ? `www.${bare}` : bare;
    return [origin, other.origin];
  });
  return [...new Set(spellings)];
}
