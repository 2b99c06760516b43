/** Parses IP addresses, ranges and `host:port` in any notation, so that equal ones compare as equal. */
import { isIP } from "node:net";
import ipaddr from "ipaddr.js";
import { meshUrl } from "../../nara/mesh/wire/protocol.ts";

type IpAddress = ipaddr.IPv4 | ipaddr.IPv6;

/** A range of IPv4 or IPv6 addresses: one of them, and the length of the prefix. */
export type IpRange = readonly [address: IpAddress, bits: number];

/** Reads a range like `10.0.0.0/8` or `fd00::/8`, or a single address. Undefined for other texts. */
export function readIpRange(text: string): IpRange | undefined {
  const [, address = "", bits] = /^([0-9a-f.:]+)(?:\/(\d{1,3}))?$/i.exec(text) ?? [];
  const allBits = isIP(address) === 4 ? 32 : 128;
  const length = Number(bits ?? allBits);
  return isIP(address) === 0 || length > allBits ? undefined : [ipaddr.parse(address), length];
}

/** Leaves out texts that are no ranges. */
export const ipRangesOf = (...texts: readonly string[]): readonly IpRange[] =>
  texts.map(readIpRange).filter((range) => range !== undefined);

export function isInRanges(address: string, ranges: readonly IpRange[]): boolean {
  const parsed = ranges.length === 0 ? undefined : parseIp(address);
  return ranges.some(([base, bits]) => parsed?.kind() === base.kind() && parsed.match(base, bits));
}

export const loopbackRanges = ipRangesOf("127.0.0.0/8", "::1");
/** Networks at home, of platforms, and tailnets (RFC 1918, RFC 6598, RFC 3927, RFC 4193). */
export const privateRanges = ipRangesOf(
  ...["10.0.0.0/8", "172.16.0.0/12", "192.168.0.0/16"],
  ...["100.64.0.0/10", "169.254.0.0/16", "fc00::/7"],
);
const globalRanges = ipRangesOf("0.0.0.0/0", "2000::/3");

/** Whether an address is in the open internet: in none of IANA's ranges for special purposes. */
export const isPublic = (address: string): boolean =>
  parseIp(address)?.range() === "unicast" && isInRanges(address, globalRanges);

/** The address in one way of writing. Undefined if it is none. */
export const plainAddress = (address: string): string | undefined => parseIp(address)?.toString();

/** An IPv4 address, or the /56 of an IPv6 address, which providers give to one customer (RFC 6177). */
export function networkOf(address: string): string {
  const parsed = parseIp(address);
  if (parsed?.kind() !== "ipv6") return parsed?.toString() ?? address;
  return `${ipaddr.IPv6.networkAddressFromCIDR(`${parsed}/56`)}/56`;
}

/** An IPv6 address that leads to an IPv4 address becomes that one: mapped, or translated by NAT64. */
function parseIp(text: string): IpAddress | undefined {
  if (isIP(text) === 0 || text.includes("%")) return undefined;
  const address = ipaddr.process(text);
  const isTranslated = address.toNormalizedString().startsWith("64:ff9b:0:0:0:0:");
  return isTranslated ? ipaddr.fromByteArray(address.toByteArray().slice(12)) : address;
}

export interface Authority {
  /** A name, or an IP address without brackets. */
  readonly host: string;
  readonly port: number;
  /** `host:port`. */
  readonly text: string;
}

/**
 * Undefined for a text that is not a valid authority.
 *
 * @param scheme decides the port when none is given.
 */
export function parseAuthority(
  text: string,
  scheme: "http:" | "https:" = "http:",
): Authority | undefined {
  if (!/^[A-Za-z0-9._:[\]-]{1,255}$/.test(text)) return undefined;
  // The URL parser understands other spellings of IP addresses, such as 0x7f.1 and 017700000001
  // (WHATWG URL §3.5).
  if (!URL.canParse(`${scheme}//${text}/`)) return undefined;
  const url = new URL(`${scheme}//${text}/`);
  const port = url.port === "" ? (scheme === "https:" ? 443 : 80) : Number(url.port);
  if (port === 0) return undefined;
  return { host: hostOfUrl(url), port, text: `${url.hostname}:${port}` };
}

/** The authority that a `MeshIP` stands for. */
export const authorityOfMeshIp = (meshIp: string): Authority | undefined =>
  parseAuthority(meshUrl(meshIp).replace(/^http:\/\//, ""));

/** The host name of a URL as sockets need it: an IPv6 address loses its brackets. */
export const hostOfUrl = ({ hostname }: URL): string => hostname.replace(/^\[(.*)\]$/, "$1");
