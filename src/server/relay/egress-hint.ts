/** Tells the operator once that naras at loopback and private addresses need `--allow-egress`. */
import type { Log } from "../../nara/base/ports.ts";
import type { Addressing } from "./addressing.ts";
import type { Authority } from "./authority.ts";
import { createRanges } from "./ip-ranges.ts";
import { ipv4Text } from "./slots.ts";

const isLoopback = createRanges([
  { address: "127.0.0.0", bits: 8 },
  { address: "::1", bits: 128 },
]);
/** Networks at home, and tailnets (RFC 1918, RFC 4193, RFC 6598). */
const isPrivate = createRanges([
  { address: "10.0.0.0", bits: 8 },
  { address: "172.16.0.0", bits: 12 },
  { address: "192.168.0.0", bits: 16 },
  { address: "100.64.0.0", bits: 10 },
  { address: "fc00::", bits: 7 },
]);

/** Called for each IP address that naras may not call. */
export type EgressHint = (target: Authority) => void;

/** @param addressing how naras of this server get their addresses. */
export function createEgressHint(log: Log, addressing: Addressing): EgressHint {
  const mayBeOurs = addressTest(addressing);
  let isGiven = false;
  return (target) => {
    const { host, text } = target;
    const isHere = isLoopback(host);
    // A nara of this server that has left does not need the option.
    if (isGiven || !(isHere || isPrivate(host)) || mayBeOurs(target)) return;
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

function addressTest(addressing: Addressing): (target: Authority) => boolean {
  if (addressing.mode === "hosts" || addressing.mode === "inside") return () => false;
  if (addressing.mode === "ports") {
    const { first, last } = addressing.range;
    return ({ port }) => first <= port && port <= last;
  }
  const { first, count } = addressing.prefix;
  const isInPrefix = createRanges([{ address: ipv4Text(first), bits: 32 - Math.log2(count) }]);
  return ({ host }) => isInPrefix(host);
}
