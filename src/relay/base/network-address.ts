/**
 * Parses and normalises IP addresses, CIDR ranges and `host:port`, so that different notations of
 * the same address compare as equal.
 */
import { isIP } from "node:net";
import type { IPv4, IPv6 } from "ipaddr.js";
import { ipaddr } from "../../adapters/commonjs-parsers.ts";

type IpAddress = IPv4 | IPv6;

/** A CIDR range: its first address, and the prefix length. */
export type IpRange = readonly [address: IpAddress, bits: number];

/**
 * Parses a range like `10.0.0.0/8` or `fd00::/8`, or a single address. Returns undefined if
 * invalid. A range of IPv4-mapped or NAT64 addresses yields the IPv4 range, since only that can
 * match.
 */
export function parseIpRange(text: string): IpRange | undefined {
  const range = parseAsWritten(text);
  if (range === undefined) return undefined;
  const [address, bits] = range;
  const family = address.kind() === "ipv4" ? ipaddr.IPv4 : ipaddr.IPv6;
  return [family.networkAddressFromCIDR(`${address}/${bits}`), bits];
}

/** Keeps the bits beyond the prefix, which `ip addr` prints, as in `172.17.0.1/16`. */
function parseAsWritten(text: string): IpRange | undefined {
  const [, address = "", bits] = /^([0-9a-f.:]+)(?:\/(\d{1,3}))?$/i.exec(text) ?? [];
  const allBits = isIP(address) === 4 ? 32 : 128;
  const length = Number(bits ?? allBits);
  const parsed = parseIp(address);
  if (parsed === undefined || length > allBits) return undefined;
  const ownLength = length - allBits + 8 * parsed.toByteArray().length;
  return ownLength < 0 ? [ipaddr.parse(address), length] : [parsed, ownLength];
}

/** Formats a range, and a single address without its prefix length. */
export const formatIpRange = ([address, bits]: IpRange): string =>
  bits === 8 * address.toByteArray().length ? `${address}` : `${address}/${bits}`;

/**
 * Names the network of a range that has bits beyond its prefix. The operator must see it, because one
 * lost digit, as in `203.0.113.5/2`, covers a quarter of the internet.
 */
export function describeWidening(text: string): string | undefined {
  const [written, range] = [parseAsWritten(text), parseIpRange(text)];
  if (written === undefined || range === undefined || `${written}` === `${range}`) return undefined;
  return `${text} covers all of ${formatIpRange(range)}`;
}

/** Returns an error for a range such as `::ffff:10.0.0.0/8`, whose length may be that of either family. */
export function findRangeError(text: string): string | undefined {
  const [address, bits = 0] = parseAsWritten(text) ?? [];
  const embedded = address?.kind() === "ipv6" ? parseIp(`${address}`) : undefined;
  const widening = embedded?.kind() === "ipv4" && bits <= 32 ? describeWidening(text) : undefined;
  return widening && `${widening}, but may mean ${embedded}/${bits}. Write one of these two`;
}

/** Parses several ranges, and skips invalid ones. */
export const parseIpRanges = (...texts: readonly string[]): readonly IpRange[] =>
  texts.map(parseIpRange).filter((range) => range !== undefined);

export function isInRanges(address: string, ranges: readonly IpRange[]): boolean {
  const parsed = ranges.length === 0 ? undefined : parseIp(address);
  return ranges.some(([base, bits]) => parsed?.kind() === base.kind() && parsed.match(base, bits));
}

/** Skips `isIP`, whose first IPv6 address costs every command several milliseconds. */
const knownRanges = (...texts: readonly string[]): readonly IpRange[] =>
  texts.map((text) => ipaddr.parseCIDR(text));

export const loopbackRanges = knownRanges("127.0.0.0/8", "::1/128");
/**
 * Private, carrier-grade NAT (also used by Tailscale), link-local and unique local ranges (RFC
 * 1918, RFC 6598, RFC 3927, RFC 4193).
 */
export const privateRanges = knownRanges(
  "10.0.0.0/8",
  "172.16.0.0/12",
  "192.168.0.0/16",
  "100.64.0.0/10",
  "169.254.0.0/16",
  "fc00::/7",
);
/** The range from which a tailnet assigns IPv4 addresses. */
export const tailnetRanges = knownRanges("100.64.0.0/10");
export const tailnetIpv6Ranges = knownRanges("fd7a:115c:a1e0::/48");
const globalRanges = knownRanges("0.0.0.0/0", "2000::/3");

/** Returns whether an address is globally routable: in none of IANA's special-purpose ranges. */
export const isPublic = (address: string): boolean =>
  parseIp(address)?.range() === "unicast" && isInRanges(address, globalRanges);

export const addressScopes = ["loopback", "private", "public", "reserved"] as const;

export function scopeOf(address: string): (typeof addressScopes)[number] {
  if (isInRanges(address, loopbackRanges)) return "loopback";
  if (isInRanges(address, privateRanges)) return "private";
  return isPublic(address) ? "public" : "reserved";
}

/** Returns the canonical notation of an IP address, or undefined if the text is not one. */
export const normaliseIp = (address: string): string | undefined => parseIp(address)?.toString();

/**
 * Returns the network that counts as one client: an IPv4 address itself, or the /56 of an IPv6
 * address, which is the prefix that providers assign to one customer (RFC 6177).
 */
export function networkOf(address: string): string {
  const parsed = parseIp(address);
  if (parsed?.kind() !== "ipv6") return parsed?.toString() ?? address;
  return `${ipaddr.IPv6.networkAddressFromCIDR(`${parsed}/56`)}/56`;
}

/** Parses an IP address. IPv4-mapped and NAT64 addresses yield the embedded IPv4 address. */
function parseIp(text: string): IpAddress | undefined {
  if (isIP(text) === 0 || text.includes("%")) return undefined;
  const address = ipaddr.process(text);
  const isTranslated = address.toNormalizedString().startsWith("64:ff9b:0:0:0:0:");
  return isTranslated ? ipaddr.fromByteArray(address.toByteArray().slice(12)) : address;
}

export interface Authority {
  /** A host name, or an IP address without brackets. */
  readonly host: string;
  readonly port: number;
  /** The normalised `host:port`. */
  readonly text: string;
}

/**
 * Parses `host` or `host:port`. Returns undefined if the text is not a valid authority.
 * @param scheme determines the default port
 */
export function parseAuthority(
  text: string,
  scheme: "http:" | "https:" = "http:",
): Authority | undefined {
  if (!/^[A-Za-z0-9._:[\]-]{1,255}$/.test(text)) return undefined;
  // The URL parser normalises unusual IP notations, such as 0x7f.1 and 017700000001 (WHATWG URL
  // §3.5).
  if (!URL.canParse(`${scheme}//${text}/`)) return undefined;
  const url = new URL(`${scheme}//${text}/`);
  const port = url.port === "" ? (scheme === "https:" ? 443 : 80) : Number(url.port);
  if (port === 0) return undefined;
  const host = normaliseIp(hostOfUrl(url)) ?? url.hostname;
  return { host, port, text: isIP(host) === 6 ? `[${host}]:${port}` : `${host}:${port}` };
}

/**
 * Returns the host name of a URL in the form that sockets need: IPv6 addresses without brackets.
 */
export const hostOfUrl = ({ hostname }: URL): string => hostname.replace(/^\[(.*)\]$/, "$1");

/**
 * Returns whether the text is an IP address in standard notation, or a host name. Resolvers and the
 * URL parser read a name that ends in a number as some address: 192.168.1 as 192.168.0.1.
 */
export const isHost = (text: string): boolean =>
  parseIp(text) !== undefined ||
  (/^([\p{L}\p{N}_][\p{L}\p{M}\p{N}_-]*(\.|$))+$/u.test(text) &&
    !/(^|\.)(\d+|0x[\da-f]*)\.?$|^(\d+\.){3}(?![a-z]{2,}$)[^.]*$/i.test(text));

/** Returns whether a valid URL has a host that passes {@link isHost} as it is written. */
export function hasCanonicalHost(url: string): boolean {
  const host = hostOfUrl(new URL(url));
  return isHost(host) && (isIP(host) !== 4 || url.split(/[/:@?#\s]/).includes(host));
}

export const isLoopbackHost = (host: string): boolean =>
  /(^|\.)localhost$/.test(host) || scopeOf(host) === "loopback";

/** Matches single-label names, and top-level domains that public DNS does not resolve. */
const privateName = /^[^.]+$|\.(localhost|local|lan|home|home\.arpa|internal|onion)$/;

/** Returns whether an origin is on the internet, and not on a machine or in a private network. */
export function isPublicOrigin(origin: string): boolean {
  const host = hostOfUrl(new URL(origin));
  return isIP(host) === 0 ? !privateName.test(host) : isPublic(host);
}
