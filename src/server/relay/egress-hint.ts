/** Tells the operator once that naras at loopback and private addresses need `--allow-egress`. */
import type { Log } from "../../nara/base/ports.ts";
import type { Authority } from "../base/authority.ts";
import { isInRanges, loopbackRanges, privateRanges } from "../base/ip-ranges.ts";
import type { Addressing } from "./addresses.ts";
import { meshRangesOf } from "./open-internet.ts";

/** Called for each target that naras may not call. Host names get no hint, because strangers choose where they lead. */
export type EgressHint = (target: Authority) => void;

/** @param addressing how naras of this server get their addresses. */
export function createEgressHint(log: Log, addressing: Addressing): EgressHint {
  const mayBeOurs = ({ host, port }: Authority): boolean =>
    addressing.mode === "ports"
      ? addressing.range.first <= port && port <= addressing.range.last
      : isInRanges(host, meshRangesOf(addressing));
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
