/** Reads `--allow-egress`: `host:port` texts and ranges of addresses, separated by commas. */
import { accept, type Outcome, refuse } from "../../nara/base/outcome.ts";
import { type Authority, parseAuthority } from "../base/authority.ts";
import { type IpRange, isInRanges, readIpRange } from "../base/ip-ranges.ts";

export interface EgressList {
  /** `host:port`, as `parseAuthority` writes them. */
  readonly authorities: readonly string[];
  readonly ranges: readonly IpRange[];
}

/** @param address one of the IP addresses of the target */
export const isOnList = (list: EgressList, target: Authority, address: string): boolean =>
  list.authorities.includes(target.text) || isInRanges(address, list.ranges);

/** A refusal names the entry that is neither. A single address is read as a range. */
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
