/**
 * Decides which addresses naras may call without the operator's list: public ones, but neither this
 * server's own addresses nor others in its networks. (docs/reference/server.md, Which addresses naras may call)
 */
import { isIP, isIPv4 } from "node:net";
import { interfaceAddresses } from "../entry/own-hosts.ts";
import type { Addressing } from "./addressing.ts";
import { parseAuthority } from "./authority.ts";
import { createIsPublic, createRanges, type IpRange, readIpRange } from "./ip-ranges.ts";
import { ownNetworksReadEveryMs } from "./limits.ts";
import type { Resolve } from "./resolve.ts";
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

export function createOpenInternet(parts: OpenInternetParts): OpenInternet {
  const { nowMs, publicHosts, resolve, interfaceNetworks = readInterfaceNetworks } = parts;
  const isPublic = createIsPublic();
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
    const isOwn = createRanges([
      ...interfaceNetworks().flatMap(rangesOf),
      ...meshRangesOf(parts.addressing),
      ...ownAddresses.map((address) => ({ address, bits: isIPv4(address) ? 32 : 128 })),
    ]);
    return (address) => isPublic(address) && !isOwn(address);
  };
  return () => {
    if (current === undefined || nowMs() - readAtMs >= ownNetworksReadEveryMs) {
      readAtMs = nowMs();
      current = readRule();
    }
    return current;
  };
}

/** The names that lead to this server from outside. In host mode, every name in the domain does. */
export function publicHostsOf({
  meshHost = "",
  publicUrls = [],
  addressing,
}: {
  readonly meshHost: string | undefined;
  readonly publicUrls?: readonly string[] | undefined;
  readonly addressing: Addressing;
}): readonly string[] {
  const authority = parseAuthority(meshHost);
  return [
    ...(authority === undefined ? [] : [authority.host]),
    ...publicUrls.map((url) => new URL(url).hostname.replace(/^\[(.*)\]$/, "$1")),
    ...(addressing.mode === "hosts" ? [addressing.domain, `nara.${addressing.domain}`] : []),
  ];
}

const meshRangesOf = (addressing: Addressing | undefined): readonly IpRange[] => {
  if (addressing?.mode !== "prefix") return [];
  const { first, count } = addressing.prefix;
  return [{ address: ipv4Text(first), bits: 32 - Math.log2(count) }];
};

const rangesOf = (text: string): readonly IpRange[] => {
  const read = readIpRange(text);
  return read.ok ? [read.value] : [];
};

const readInterfaceNetworks = (): readonly string[] =>
  interfaceAddresses().flatMap(({ cidr }) => (cidr === null ? [] : [cidr]));
