/**
 * Decides to which targets naras may send requests. (docs/reference/server.md, Which addresses naras may call)
 *
 * 1. The request must be one that naras send each other (src/nara/mesh/wire/requests.ts).
 * 2. The target must be in a verified hey_there or on the operator's list.
 * 3. Its IP address must be in the open internet or on the operator's list.
 * 4. A nara must answer `/ping` at that address (nara-checks.ts).
 */
import { isIP } from "node:net";
import type { MeshHint } from "../../nara/base/mesh-transport.ts";
import { accept, type Outcome, refuse } from "../../nara/base/outcome.ts";
import { isMeshRequest } from "../../nara/mesh/wire/requests.ts";
import type { CancelReason, RequestHead } from "../../tunnel/frames.ts";
import type { NetworkSource } from "../entry/sources.ts";
import type { AnnouncedNaras } from "./announced-naras.ts";
import { type Authority, parseAuthority } from "./authority.ts";
import { createAddressBudgets } from "./budgets.ts";
import type { EgressHint } from "./egress-hint.ts";
import type { EgressList } from "./egress-list.ts";
import { createRanges } from "./ip-ranges.ts";
import type { EgressLimits } from "./limits.ts";
import { createNaraChecks, type NaraKey } from "./nara-checks.ts";
import type { OpenInternet } from "./open-internet.ts";
import type { Resolve } from "./resolve.ts";

export interface EgressRulesParts {
  readonly nowMs: () => number;
  readonly limits: EgressLimits;
  readonly allowed: EgressList;
  /** Naras from verified hey_theres. Many may have announced the same address. */
  readonly announced: Pick<AnnouncedNaras, "has" | "isAt" | "confirm">;
  readonly openInternet: OpenInternet;
  readonly resolve: Resolve;
  readonly hint: EgressHint;
}

export interface EgressRefusal {
  /** The reason in `/metrics`. */
  readonly counted: string;
  readonly reason: CancelReason;
}

/** Where a request must be sent. */
export interface Destination {
  readonly address: string;
  /** The nara's answer to `/ping`, JSON, if the relay has just asked for it. */
  readonly pingAnswer: Uint8Array | undefined;
}

export interface EgressRules {
  /** Makes the checks that need no network. */
  targetOf(head: RequestHead): Outcome<Authority, EgressRefusal>;
  /** Makes the other checks. The request must go to the returned address. Never rejects. */
  findDestination(
    target: Authority,
    source: NetworkSource,
  ): Promise<Outcome<Destination, EgressRefusal>>;
  /**
   * Whether the nara with this name and key answers at its address. False if the relay may not send
   * requests there. Never rejects.
   */
  answers(nara: MeshHint, source: NetworkSource): Promise<boolean>;
}

export const tooManyToTarget: EgressRefusal = {
  counted: "egress: too many requests to one target",
  reason: "busy",
};

export function createEgressRules(parts: EgressRulesParts): EgressRules {
  const { nowMs, limits, allowed, announced } = parts;
  const listedAuthorities = new Set(allowed.authorities);
  const isInListedRange = createRanges(allowed.ranges);
  const requestsToAddress = createAddressBudgets(limits.toAddress, nowMs);
  const checks = createNaraChecks({ nowMs, pingsToAddress: limits.pingsToAddress });

  const isListed = ({ text }: Authority, address: string): boolean =>
    listedAuthorities.has(text) || isInListedRange(address);
  const addressOf = async (target: Authority): Promise<Outcome<string, EgressRefusal>> => {
    const { host, text } = target;
    // Host names on the operator's list are resolved by this machine's own rules, which include its
    // hosts file.
    const isTrusted = listedAuthorities.has(text);
    const addresses = isIP(host) === 0 ? await parts.resolve(host, isTrusted) : [host];
    const [first] = addresses;
    if (first === undefined) {
      return refuse({ counted: "egress: unknown host", reason: "unreachable" });
    }
    const unlisted = addresses.filter((address) => !isListed(target, address));
    if (unlisted.length === 0) return accept(first);
    const isOpen = await parts.openInternet();
    // A host name with one forbidden address is not a mistake but an attack, so all of its
    // addresses are refused.
    if (announced.has(text) && unlisted.every(isOpen)) return accept(first);
    // Strangers could announce a host name that leads to any address.
    if (isIP(host) !== 0) parts.hint(target);
    return refuse({ counted: "egress: a forbidden range", reason: "forbidden" });
  };

  const targetOf: EgressRules["targetOf"] = ({ method, target, authority: text }) => {
    if (!isMeshRequest(method, target)) {
      return refuse({ counted: "egress: not a request of the mesh", reason: "forbidden" });
    }
    const authority = parseAuthority(text);
    if (authority === undefined) {
      return refuse({ counted: "egress: no address", reason: "unreachable" });
    }
    const { host, port } = authority;
    if (isListed(authority, host)) return accept(authority);
    if (!announced.has(authority.text)) {
      // The nara there may have sent its hey_there before this server started.
      if (isIP(host) !== 0) parts.hint(authority);
      return refuse({ counted: "egress: announced by nobody", reason: "forbidden" });
    }
    return isSystemPort(port)
      ? refuse({ counted: "egress: a port of no nara", reason: "forbidden" })
      : accept(authority);
  };
  const find = async (
    target: Authority,
    source: NetworkSource,
    isExpected: (nara: NaraKey, address: string) => boolean,
  ): Promise<Outcome<Destination, EgressRefusal>> => {
    const destination = await addressOf(target);
    if (!destination.ok) return destination;
    const address = destination.value;
    if (!requestsToAddress.take(address, source)) return refuse(tooManyToTarget);
    const result = await checks.check({
      authority: target,
      address,
      source,
      isExpected: (nara) => isExpected(nara, address),
    });
    if (result === "busy") return refuse(tooManyToTarget);
    if (result === "no nara") {
      return refuse({ counted: "egress: no nara answers there", reason: "unreachable" });
    }
    if (result === "known") return accept({ address, pingAnswer: undefined });
    announced.confirm(target.text, result);
    return accept({ address, pingAnswer: result.body });
  };

  return {
    targetOf,
    findDestination: (target, source) =>
      // A target on the operator's list needs no hey_there, because naras that only gossip send
      // none.
      find(target, source, (nara, address) => {
        return isListed(target, address) || announced.isAt(target.text, nara);
      }),
    answers: async ({ name, publicKey, meshIp }, source) => {
      const target = targetOf({ method: "GET", target: "/ping", authority: meshIp, fields: [] });
      if (!target.ok) return false;
      const isThisOne = (nara: NaraKey) => nara.name === name && nara.publicKey === publicKey;
      return (await find(target.value, source, isThisOne)).ok;
    },
  };
}

/**
 * Ports of mail, shells and similar services (RFC 6335 §6). Strangers could announce them to make
 * the relay send requests there.
 */
const isSystemPort = (port: number): boolean => port < 1024 && port !== 80 && port !== 443;
