/**
 * The network from which a connection or a request comes. All limits per source use it. One person
 * may have many IPv6 addresses (RFC 4291 §2.5.4), and providers assign networks from /64 to /48
 * (RFC 6177). So each of these networks has a limit of its own.
 */
import { createHmac, randomBytes } from "node:crypto";
import type { IncomingHttpHeaders } from "node:http";
import { isIP, isIPv4 } from "node:net";
import { rememberResults } from "../../nara/base/bounded-map.ts";
import { accept, type Outcome, refuse } from "../../nara/base/outcome.ts";
import { copyText } from "../../nara/codec/json-reader.ts";
import {
  createRanges,
  groupsOf,
  type IpRange,
  plainAddress,
  readIpRange,
} from "../relay/ip-ranges.ts";

export interface NetworkSource {
  /** IP address, for the log. */
  readonly address: string;
  /**
   * The keys by which limits are counted: an IPv4 address, or the /64, the /56 and the /48 of an
   * IPv6 address. The key at index n may have `limitFactors[n]` times the limit of one address.
   * Empty for a connection of a trusted proxy, because many people use it.
   */
  readonly keys: readonly string[];
}

/** For residents and other relays, which have no limits per source. */
export const unlimitedSource: NetworkSource = { address: "", keys: [] };

/**
 * For a /64, a /56 and a /48. A /48 contains 65 536 networks of the size /64, but gets only four
 * times the limit of one.
 */
export const limitFactors = [1, 2, 4] as const;

/** The key of the largest network to which a source belongs. One person may have all of its addresses. */
export const widestNetworkOf = ({ keys, address }: NetworkSource): string => keys.at(-1) ?? address;

/** The parts of a request that `sourceOf` reads. */
export interface IncomingConnection {
  readonly socket: { readonly remoteAddress?: string | undefined };
  readonly headers?: IncomingHttpHeaders;
}
export type SourceOf = (connection: IncomingConnection) => NetworkSource;

/** Proxies behind each other. More entries of `X-Forwarded-For` are not read, because that takes time. */
const maxProxies = 20;

/**
 * @param trustedProxies networks whose `X-Forwarded-For` is believed. The client is the right-most
 *   address in it that is not a trusted proxy. The client itself can write anything further left.
 *   Requests for which the proxy names no client count as one source, so that they have limits, too.
 */
export function createSourceOf(trustedProxies: readonly IpRange[]): SourceOf {
  const isTrusted = createRanges(trustedProxies);
  /** The source of each connection is read once, because every request needs it several times. */
  const peers = new WeakMap<IncomingConnection["socket"], NetworkSource>();
  const peerOf = (socket: IncomingConnection["socket"]): NetworkSource => {
    const known = peers.get(socket);
    if (known !== undefined) return known;
    const address = plainAddress(withoutZone(socket.remoteAddress ?? "")) ?? "";
    const peer = isTrusted(address) ? { address, keys: [] } : sourceOfAddress(address);
    peers.set(socket, peer);
    return peer;
  };
  return ({ socket, headers }) => {
    const peer = peerOf(socket);
    const isProxy = peer.keys.length === 0;
    if (!isProxy || headers === undefined) return peer;
    const forwardedFor = String(headers["x-forwarded-for"] ?? "")
      .split(",")
      .slice(-maxProxies);
    let { address } = peer;
    while (isTrusted(address)) {
      const next = readForwardedAddress(forwardedFor.pop() ?? "");
      if (next === undefined) break;
      address = next;
    }
    return sourceOfAddress(address);
  };
}

/** The network source of an IP address. Also used for addresses that requests go to. */
export const sourceOfAddress = (address: string): NetworkSource => ({
  address,
  keys: keysOf(address),
});

/** The codes of this many sources are remembered, because every request needs one. */
const recentSources = 256;

/**
 * Creates codes with which a nara can tell sources apart, but cannot find out their addresses. The
 * networks of an IPv6 /48 have the same code, because one person may have them all.
 */
export function createSourceCodes(): (source: NetworkSource) => string {
  const secret = randomBytes(16);
  const codeOf = rememberResults(recentSources, (network: string) =>
    createHmac("sha256", secret).update(network).digest("base64url"),
  );
  return (source) => codeOf(widestNetworkOf(source));
}

const namedNetworks: ReadonlyMap<string, readonly string[]> = new Map([
  ["loopback", ["127.0.0.0/8", "::1/128"]],
  // RFC 1918, RFC 6598, RFC 3927 and RFC 4193. The proxies of platforms have such addresses.
  [
    "private",
    [
      "10.0.0.0/8",
      "172.16.0.0/12",
      "192.168.0.0/16",
      "100.64.0.0/10",
      "169.254.0.0/16",
      "fc00::/7",
    ],
  ],
]);

/** Reads `--trust-proxy`: addresses, networks and the words `loopback` and `private`, separated by commas. */
export function readProxyList(text: string): Outcome<readonly IpRange[]> {
  const ranges: IpRange[] = [];
  for (const entry of text.split(",").map((part) => part.trim())) {
    if (entry === "") continue;
    const networks = namedNetworks.get(entry) ?? [entry];
    for (const network of networks) {
      const bits = isIPv4(network) ? 32 : 128;
      const read = readIpRange(isIP(network) === 0 ? network : `${network}/${bits}`);
      if (!read.ok) {
        return refuse(
          `${JSON.stringify(entry.slice(0, 80))} is no address, no CIDR, not loopback or private`,
        );
      }
      ranges.push(read.value);
    }
  }
  return accept(ranges);
}

function keysOf(address: string): readonly string[] {
  const groups = groupsOf(address);
  if (groups === undefined) return [address];
  const [first = 0, second = 0, third = 0, fourth = 0] = groups;
  const network = (last: number, bits: number): string =>
    `${[first, second, third, last].map((group) => group.toString(16)).join(":")}::/${bits}`;
  return [network(fourth, 64), network(fourth & 0xff00, 56), network(0, 48)];
}

/**
 * Reads one entry of `X-Forwarded-For`. Some proxies add the port. Undefined when it is not an
 * address.
 */
function readForwardedAddress(entry: string): string | undefined {
  const text = entry.trim();
  const [, inBrackets] = /^\[([^\]]+)\](?::\d{1,5})?$/.exec(text) ?? [];
  const [, beforePort] = /^([\d.]+):\d{1,5}$/.exec(text) ?? [];
  const address = plainAddress(withoutZone(inBrackets ?? beforePort ?? text));
  return address && copyText(address);
}

/** Removes the interface from addresses like `fe80::1%eth0`. */
const withoutZone = (address: string): string => address.replace(/%.*$/, "");
