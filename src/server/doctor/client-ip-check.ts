/**
 * Checks that the server can tell clients apart, and that they cannot choose their address. It
 * compares an ordinary request with one that has a forged `X-Forwarded-For`.
 */

import type { ForwardingReport } from "../../relay/admission/forwarding-report.ts";
import { isInRanges, isPublic, parseIpRanges, scopeOf } from "../../relay/base/network-address.ts";
import { type Deployment, readFreshDiagnostics } from "./deployment.ts";
import { readGateways } from "./gateways.ts";
import { fail, pass, skip, type Verdict, warn } from "./verdict.ts";

/** Reserved for documentation (RFC 5737). The server uses the first only if it trusts the second. */
export const forgedAddresses = ["198.51.100.231", "203.0.113.231"] as const;
/** Tells the doctor apart from a proxy on the same machine. Not all systems can bind to it. */
const otherLoopbackAddress = "127.0.0.77";

interface ClientIpEvidence {
  readonly plain: ForwardingReport;
  readonly forged: ForwardingReport;
  /** The two ends of the doctor's connection. */
  readonly localAddress: string;
  readonly remoteAddress: string;
  /** The default gateways of the doctor's machine or container. */
  readonly gateways: readonly string[];
}

export async function checkClientIp({ settings, remoteAddress }: Deployment): Promise<Verdict> {
  const distinct = { ...settings, localAddress: otherLoopbackAddress };
  const canBind = remoteAddress.startsWith("127.") && (await readFreshDiagnostics(distinct)).ok;
  const source = canBind ? distinct : settings;
  const plain = await readFreshDiagnostics(source);
  if (!plain.ok) return plain.error;
  const headers = { "x-forwarded-for": forgedAddresses.join(", ") };
  const forged = await readFreshDiagnostics(source, { headers });
  if (!forged.ok) return forged.error;
  return judgeClientIp({
    plain: plain.value.diagnostics.forwarding,
    forged: forged.value.diagnostics.forwarding,
    localAddress: plain.value.response.localAddress,
    remoteAddress,
    gateways: readGateways(),
  });
}

const shared = "so all users share one rate limit";
const headerRemedy =
  "Make it append the client's address (nginx: proxy_set_header X-Forwarded-For $proxy_add_x_forwarded_for).";
const chainRemedy =
  "List every proxy and CDN range in --trust-proxy, and make each proxy append to X-Forwarded-For (Caddy: trusted_proxies).";

export function judgeClientIp(evidence: ClientIpEvidence): Verdict {
  const { plain, forged, localAddress, remoteAddress, gateways } = evidence;
  const { route, scope, address } = plain;
  const sees = `The server sees you as ${address ?? `a ${scope} address`}`;
  const [isForged, trustsEverybody] = [
    forgedAddresses.some((value) => value === forged.address),
    forged.address === forgedAddresses[0],
  ];

  if (route === "no-header")
    return fail(
      `The proxy sends no X-Forwarded-For, ${shared}${isForged ? ", and can forge their address" : ""}. ${headerRemedy}`,
    );
  if (route === "untrusted-proxy")
    return fail(
      `The server ignores the proxy's X-Forwarded-For, ${shared}. Add ${address ?? `the proxy's ${scope} address`} to --trust-proxy.`,
    );
  if (route === "untrusted-hop")
    return fail(`${sees}, which is another proxy's, ${shared}. ${chainRemedy}`);
  if (trustsEverybody || (isForged && scope === "public"))
    return fail(
      "Clients can forge their address with X-Forwarded-For. List only your proxies in --trust-proxy, and make them append the real address.",
    );
  if (isForged && route === "forwarded" && forged.entries <= forgedAddresses.length)
    return fail(`The proxy lets clients forge their address with X-Forwarded-For. ${headerRemedy}`);

  // A request from a container to a published port of its own host returns with the address of the
  // gateway (hairpin NAT). That says nothing about the addresses of other clients.
  if (scope === "private" && isInRanges(address ?? "", parseIpRanges(...gateways)))
    return skip(
      `${sees}, your own gateway, as is usual inside a container. To check that it tells visitors apart, run this on another machine, outside a container.`,
    );
  // Otherwise, only NAT on the way to the internet explains a different address.
  const isExplainedByNat = scope === "public" && isPublic(remoteAddress) && !isPublic(localAddress);
  if (address !== localAddress && !isExplainedByNat)
    return scope === "loopback"
      ? fail(`${sees} instead of ${localAddress}, ${shared}. ${chainRemedy}`)
      : warn(
          `${sees} instead of ${localAddress}. If other machines get the same result, a proxy or port forward hides all clients. ${chainRemedy}`,
        );
  if (isForged)
    return (scopeOf(localAddress) === "loopback" ? skip : warn)(
      `${sees}. --trust-proxy covers that address, so you can forge X-Forwarded-For. To check that others cannot, narrow the option or run this from another network.`,
    );
  const hint = address === localAddress ? "" : ", which should be your public address";
  return pass(`${sees}${hint}, and ignores a forged one.`);
}
