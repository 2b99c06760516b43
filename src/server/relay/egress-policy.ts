/**
 * Decides which addresses the server may call for a nara: those on the operator's list, and public ones that
 * are neither its own nor in its networks (docs/reference/server.md, Which addresses naras may call).
 */

import { lookup, Resolver } from "node:dns/promises";
import { isIP } from "node:net";
import { accept, type Outcome, refuse } from "../../nara/base/outcome.ts";
import type { Clock, Log } from "../../nara/base/ports.ts";
import {
  type Authority,
  type IpRange,
  ipRangesOf,
  isInRanges,
  isPublic,
  loopbackRanges,
  parseAuthority,
  privateRanges,
  readIpRange,
} from "../base/network-address.ts";
import { interfaceAddresses } from "../entry/request-rules.ts";
import type { Addressing } from "./addresses.ts";

export interface EgressList {
  /** `host:port`, as `parseAuthority` writes them. */
  readonly authorities: readonly string[];
  readonly ranges: readonly IpRange[];
}

/** @param address one of the IP addresses of the target */
export const isOnList = (list: EgressList, target: Authority, address: string): boolean =>
  list.authorities.includes(target.text) || isInRanges(address, list.ranges);

/**
 * Reads `--allow-egress`: `host:port` texts and ranges of addresses, separated by commas. A refusal names the
 * entry that is neither. A single address is read as a range.
 */
export function readEgressList(text: string): Outcome<EgressList> {
  const authorities: string[] = [];
  const ranges: IpRange[] = [];
  for (const entry of text.split(",").map((part) => part.trim())) {
    if (entry === "") continue;
    const range = readIpRange(entry);
    if (range !== undefined) {
      ranges.push(range);
      continue;
    }
    const authority = /:\d{1,5}$/.test(entry) ? parseAuthority(entry.toLowerCase()) : undefined;
    if (authority === undefined) {
      return refuse(`${JSON.stringify(entry.slice(0, 80))} is neither HOST:PORT nor a CIDR`);
    }
    authorities.push(authority.text);
  }
  return accept({ authorities, ranges });
}

/**
 * The addresses of a host. Empty when there are none or the lookup takes too long. Never rejects.
 *
 * @param trusted whether to use this machine's own rules, which include its hosts file. Otherwise
 *   only DNS is used.
 */
export type Resolve = (host: string, trusted: boolean) => Promise<readonly string[]>;

/** Time for one attempt. The reference gives up a whole request after 5 s. */
const timeoutMs = 2_000;

export const resolveHost: Resolve = async (host, trusted) => {
  if (trusted) {
    // `lookup` blocks a thread that other work needs, too, so it is only used for the operator's
    // list.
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

/** Resolves with a function that tells whether an address is allowed now. Never rejects. */
export type OpenInternet = () => Promise<(address: string) => boolean>;

export interface OpenInternetDeps {
  readonly nowMs: () => number;
  /**
   * Names and addresses by which others reach this server. Behind a NAT, no network interface has
   * its public address, so only these names lead to it.
   */
  readonly publicHosts: readonly string[];
  readonly resolve: Resolve;
  /** Networks of this machine's interfaces, like `192.0.2.7/24`. Tests replace it. */
  readonly interfaceNetworks?: () => readonly string[];
}

/** They rarely change, and a DNS lookup can take 2 s. */
const ownNetworksReadEveryMs = 60_000;

export function createOpenInternet(deps: OpenInternetDeps): OpenInternet {
  const { nowMs, publicHosts, resolve, interfaceNetworks = readInterfaceNetworks } = deps;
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
    const own = ipRangesOf(...interfaceNetworks(), ...ownAddresses);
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

const readInterfaceNetworks = (): readonly string[] =>
  interfaceAddresses().flatMap(({ cidr }) => (cidr === null ? [] : [cidr]));

/** Called for each target that naras may not call. Host names get no hint, because strangers choose where they lead. */
export type EgressHint = (target: Authority) => void;

/**
 * Tells the operator once that naras at loopback and private addresses need `--allow-egress`.
 *
 * @param addressing how naras of this server get their addresses.
 */
export function createEgressHint(log: Log, addressing: Addressing): EgressHint {
  const mayBeOurs = ({ port }: Authority): boolean =>
    addressing.mode === "ports" && addressing.range.first <= port && port <= addressing.range.last;
  let isGiven = false;
  return (target) => {
    const { host, text } = target;
    const isHere = isInRanges(host, loopbackRanges);
    // Link-local addresses lead to the metadata of clouds, not to naras.
    const isNear = isInRanges(host, privateRanges) && !host.startsWith("169.254.");
    // A nara of this server that has left does not need the option.
    if (isGiven || !(isHere || isNear) || mayBeOurs(target)) return;
    isGiven = true;
    log({
      level: "warn",
      service: "mesh",
      text:
        `the nara at ${text} cannot be called, because its address is ` +
        `${isHere ? "on this machine" : "in a private network"}. ` +
        `To allow it, use --allow-egress ${isHere ? "127.0.0.0/8" : text}`,
    });
  };
}
