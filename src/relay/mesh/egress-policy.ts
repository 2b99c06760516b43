/**
 * The SSRF policy for requests that the server sends on behalf of naras. An IP address is allowed
 * if it is on the operator's allowlist (`--allow-egress`), or if it is public and belongs neither
 * to this server nor to its networks (docs/reference/server.md, Which addresses naras may call).
 */

import { lookup, Resolver } from "node:dns/promises";
import { isIP } from "node:net";
import type { Log } from "../../nara/base/ports.ts";
import { err, ok, type Result } from "../../nara/base/result.ts";
import { interfaceAddresses } from "../admission/host-and-origin.ts";
import type { RelayContext } from "../base/context.ts";
import {
  type Authority,
  findRangeError,
  hasCanonicalHost,
  type IpRange,
  isInRanges,
  isPublic,
  loopbackRanges,
  parseAuthority,
  parseIpRange,
  parseIpRanges,
  privateRanges,
} from "../base/network-address.ts";

export interface EgressList {
  /** `host:port` entries, normalised by `parseAuthority`. */
  readonly authorities: readonly string[];
  readonly ranges: readonly IpRange[];
}

/**
 * Returns whether the allowlist covers a target.
 * @param address one of the target's IP addresses
 */
export const isOnList = (list: EgressList, target: Authority, address: string): boolean =>
  list.authorities.includes(target.text) || isInRanges(address, list.ranges);

/**
 * Parses the value of `--allow-egress`: a comma-separated list of `host:port` entries, CIDR ranges
 * and single IP addresses. The error names the first invalid entry.
 */
export function parseEgressList(text: string): Result<EgressList> {
  const authorities: string[] = [];
  const ranges: IpRange[] = [];
  for (const entry of text.split(",").map((part) => part.trim())) {
    if (entry === "") continue;
    const error = findRangeError(entry);
    if (error !== undefined) return err(error);
    const range = parseIpRange(entry);
    if (range !== undefined) {
      ranges.push(range);
      continue;
    }
    const authority = /:\d{1,5}$/.test(entry) ? parseAuthority(entry.toLowerCase()) : undefined;
    if (authority === undefined || !hasCanonicalHost(`http://${entry}`)) {
      return err(`${JSON.stringify(entry.slice(0, 80))} is neither HOST:PORT nor a CIDR range`);
    }
    authorities.push(authority.text);
  }
  return ok({ authorities, ranges });
}

/**
 * Resolves a host name to its IP addresses. Returns an empty list if the lookup fails or times out,
 * and never rejects.
 *
 * @param trusted true to use the system resolver, which includes the hosts file; false to use only
 *   DNS
 */
export type Resolve = (host: string, trusted: boolean) => Promise<readonly string[]>;

/**
 * The timeout of a DNS query. It is well below the 5 s after which the reference implementation
 * abandons a request.
 */
const timeoutMs = 2_000;

export const resolveHost: Resolve = async (host, trusted) => {
  if (trusted) {
    // `lookup` blocks a thread of libuv's shared pool, so it is used only for allowlisted hosts.
    const found = await lookup(host, { all: true }).catch(() => []);
    return found.map(({ address }) => address);
  }
  const resolver = new Resolver({ timeout: timeoutMs, tries: 1 });
  const [v4, v6] = await Promise.allSettled([resolver.resolve4(host), resolver.resolve6(host)]);
  return [
    ...(v4.status === "fulfilled" ? v4.value : []),
    ...(v6.status === "fulfilled" ? v6.value : []),
  ];
};

/**
 * Resolves with a predicate for whether an IP address is public and outside this server's own
 * networks. Never rejects.
 */
export type PublicAddressFilter = () => Promise<(address: string) => boolean>;

export interface PublicAddressFilterDeps extends Pick<RelayContext, "warn"> {
  readonly nowMs: () => number;
  /**
   * The public host names and addresses of this server. Behind a NAT, no network interface has the
   * public address, so it can only be found by resolving these names.
   */
  readonly publicHosts: readonly string[];
  readonly resolve: Resolve;
  /** Returns the networks of this machine's interfaces, such as `192.0.2.7/24`. For tests. */
  readonly interfaceNetworks?: () => readonly string[] | undefined;
}

/**
 * The server's own networks are cached, because they rarely change and a DNS lookup can take 2 s.
 */
const ownNetworksTtlMs = 60_000;

const unknownNetworksWarning =
  "the system refuses to list the network interfaces, so push notifications and mesh requests go " +
  "only to the targets of --allow-egress. Under systemd, RestrictAddressFamilies must include AF_NETLINK";

export function createPublicAddressFilter(deps: PublicAddressFilterDeps): PublicAddressFilter {
  const { nowMs, publicHosts, resolve, warn, interfaceNetworks = readInterfaceNetworks } = deps;
  /** The last known addresses of each public host. They stay in effect if a DNS lookup fails. */
  const addressesOfHosts = new Map<string, readonly string[]>();
  let readAtMs = 0;
  let current: Promise<(address: string) => boolean> | undefined;

  const resolveHosts = async (): Promise<void> => {
    await Promise.all(
      publicHosts.map(async (host) => {
        const found = isIP(host) === 0 ? await resolve(host, false) : [host];
        if (found.length > 0) addressesOfHosts.set(host, found);
      }),
    );
  };
  const loadPredicate = async (): Promise<(address: string) => boolean> => {
    const networks = interfaceNetworks();
    // Without the list, any public address may be this machine's or a neighbour's.
    if (networks === undefined) {
      warn("egress", unknownNetworksWarning);
      return () => false;
    }
    await resolveHosts();
    const ownAddresses = [...addressesOfHosts.values()].flat();
    const own = parseIpRanges(...networks, ...ownAddresses);
    return (address) => isPublic(address) && !isInRanges(address, own);
  };
  return () => {
    if (current === undefined || nowMs() - readAtMs >= ownNetworksTtlMs) {
      readAtMs = nowMs();
      current = loadPredicate();
    }
    return current;
  };
}

/** Creates the public-address filter for a server with these settings, using real DNS. */
export const publicAddressFilterOf = (
  { clock, warn }: Pick<RelayContext, "clock" | "warn">,
  settings: Parameters<typeof publicHostsOf>[0],
): PublicAddressFilter =>
  createPublicAddressFilter({
    nowMs: clock.monotonicMs,
    warn,
    resolve: resolveHost,
    publicHosts: publicHostsOf(settings),
  });

/** Returns the host names under which this server is reachable from outside. */
export function publicHostsOf({
  meshHost,
  publicUrl = [],
}: {
  readonly meshHost: string | undefined;
  readonly publicUrl?: readonly string[] | undefined;
}): readonly string[] {
  const authority = meshHost === undefined ? undefined : parseAuthority(meshHost);
  return [
    ...(authority === undefined ? [] : [authority.host]),
    ...publicUrl.map((url) => new URL(url).hostname.replace(/^\[(.*)\]$/, "$1")),
  ];
}

const readInterfaceNetworks = (): readonly string[] | undefined =>
  interfaceAddresses()?.flatMap(({ cidr }) => (cidr === null ? [] : [cidr]));

/**
 * Called for each denied target. It may log a hint to allow the target, but only if the target is
 * an IP address, because an attacker controls what a host name resolves to.
 */
export type EgressHint = (target: Authority) => void;

/**
 * Creates a callback that logs, once, that naras at loopback and private addresses need
 * `--allow-egress`.
 */
export function createEgressHint(log: Log): EgressHint {
  let isLogged = false;
  return ({ host, text }) => {
    const isLoopback = isInRanges(host, loopbackRanges);
    // Never suggest a link-local address, because that is where cloud metadata services listen.
    const isPrivate = isInRanges(host, privateRanges) && !host.startsWith("169.254.");
    if (isLogged || !(isLoopback || isPrivate)) return;
    isLogged = true;
    log({
      level: "warn",
      service: "mesh",
      text:
        `blocked a request to the nara at ${text}, because its address is ` +
        `${isLoopback ? "on this machine" : "in a private network"}. ` +
        `To allow it, use \`--allow-egress ${isLoopback ? "127.0.0.0/8" : text}\``,
    });
  };
}
