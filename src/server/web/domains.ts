/** Determines which `--public-url` values are secondary domains (docs/how-to/hosting.md). */
import { isIP } from "node:net";
import { hostOfUrl, isPublic } from "../../relay/base/network-address.ts";
import type { Domains } from "../../shared/server-contract.ts";

/** Matches single-label names, and top-level domains that public DNS does not resolve. */
const privateName = /^[^.]+$|\.(localhost|local|lan|home|home\.arpa|internal|onion)$/;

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

export function isPublicOrigin(origin: string): boolean {
  const host = hostOfUrl(new URL(origin));
  return isIP(host) === 0 ? !privateName.test(host) : isPublic(host);
}
