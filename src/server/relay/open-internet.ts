/**
 * Decides which addresses naras may call without the operator's list: public ones, but neither this
 * server's own addresses nor others in its networks. (docs/reference/server.md, Which addresses naras may call)
 */
import { isIP } from "node:net";
import type { Clock } from "../../nara/base/ports.ts";
import { parseAuthority } from "../base/authority.ts";
import { type IpRange, ipRangesOf, isInRanges, isPublic } from "../base/ip-ranges.ts";
import { interfaceAddresses } from "../entry/own-hosts.ts";
import type { Addressing } from "./addresses.ts";
import { type Resolve, resolveHost } from "./resolve.ts";
import { ipv4Text } from "./slots.ts";

/** Resolves with a function that tells whether an address is allowed now. Never rejects. */
export type OpenInternet = () => Promise<(address: string) => boolean>;

export interface OpenInternetParts {
  readonly nowMs: () => number;
  /**
   * Names and addresses by which others reach this server. Behind a NAT, no network interface has
   * its public address, so only these names lead to it.
   */
  readonly publicHosts: readonly string[];
  /** With `--mesh-cidr`, a whole range leads to this machine, although no network interface has it. */
  readonly addressing?: Addressing;
  readonly resolve: Resolve;
  /** Networks of this machine's interfaces, like `192.0.2.7/24`. Tests replace it. */
  readonly interfaceNetworks?: () => readonly string[];
}

/** They rarely change, and a DNS lookup can take 2 s. */
const ownNetworksReadEveryMs = 60_000;

export function createOpenInternet(parts: OpenInternetParts): OpenInternet {
  const { nowMs, publicHosts, resolve, interfaceNetworks = readInterfaceNetworks } = parts;
  /** The last known addresses of each public host. They are kept while DNS does not answer. */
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
  const readRule = async (): Promise<(address: string) => boolean> => {
    await resolveHosts();
    const ownAddresses = [...addressesOfHosts.values()].flat();
    const own = [
      ...ipRangesOf(...interfaceNetworks(), ...ownAddresses),
      ...meshRangesOf(parts.addressing),
    ];
    return (address) => isPublic(address) && !isInRanges(address, own);
  };
  return () => {
    if (current === undefined || nowMs() - readAtMs >= ownNetworksReadEveryMs) {
      readAtMs = nowMs();
      current = readRule();
    }
    return current;
  };
}

/** For a server with these settings, and the real DNS. */
export const openInternetOf = (
  clock: Clock,
  settings: Parameters<typeof publicHostsOf>[0],
): OpenInternet =>
  createOpenInternet({
    nowMs: clock.monotonicMs,
    resolve: resolveHost,
    publicHosts: publicHostsOf(settings),
    addressing: settings.addressing,
  });

/** The names that lead to this server from outside. In host mode, every name in the domain does. */
export function publicHostsOf({
  meshHost = "",
  publicUrl = [],
  addressing,
}: {
  readonly meshHost: string | undefined;
  readonly publicUrl?: readonly string[] | undefined;
  readonly addressing: Addressing;
}): readonly string[] {
  const authority = parseAuthority(meshHost);
  return [
    ...(authority === undefined ? [] : [authority.host]),
    ...publicUrl.map((url) => new URL(url).hostname.replace(/^\[(.*)\]$/, "$1")),
    ...(addressing.mode === "hosts" ? [addressing.domain, `nara.${addressing.domain}`] : []),
  ];
}

/** The range of `--mesh-cidr`. */
export const meshRangesOf = (addressing: Addressing | undefined): readonly IpRange[] => {
  if (addressing?.mode !== "prefix") return [];
  const { first, count } = addressing.prefix;
  return ipRangesOf(`${ipv4Text(first)}/${32 - Math.log2(count)}`);
};

const readInterfaceNetworks = (): readonly string[] =>
  interfaceAddresses().flatMap(({ cidr }) => (cidr === null ? [] : [cidr]));
