/** Finds the gateways of this machine or container in the routing tables, which only Linux has. */

import { ipaddr } from "../../adapters/commonjs-parsers.ts";
import { readTextFile } from "../../relay/base/text-file.ts";

export function readGateways(): readonly string[] {
  const read = (table: string): string => {
    const text = readTextFile(`/proc/net/${table}`);
    return text.ok ? text.value : "";
  };
  return parseGateways(read("route"), read("ipv6_route"));
}

/** Returns the next hops of the default routes. The IPv4 table is little-endian on x86 and ARM. */
export function parseGateways(ipv4Routes: string, ipv6Routes: string): readonly string[] {
  const hopsIn = (routes: string, pattern: RegExp): number[][] =>
    [...routes.matchAll(pattern)].map(([, hex = ""]) => [...Buffer.from(hex, "hex")]);
  return [
    ...hopsIn(ipv4Routes, /^\S+\t0{8}\t(\w{8})\t/gm).map((bytes) => bytes.toReversed()),
    ...hopsIn(ipv6Routes, /^0{32} 00 0{32} 00 (\w{32}) /gm),
  ]
    .filter((bytes) => bytes.some((byte) => byte !== 0))
    .map((bytes) => ipaddr.fromByteArray(bytes).toString());
}
