/** Explains how the server has found the client IP of a request, for `nara-tab doctor`. */

import type { IncomingHttpHeaders } from "node:http";
import * as v from "valibot";
import { addressScopes, type IpRange, isInRanges, scopeOf } from "../base/network-address.ts";
import { findForwardedClient, parseForwardedEntry } from "./client-ips.ts";

/** A token for the `Connection` header. That header is hop-by-hop, so HTTP proxies replace it. */
export const directToken = "nara-direct";

/** A nonce that every response repeats. A response without it is a cache's or a proxy's. */
export const nonceHeader = "nara-nonce";

/** Headers in which CDNs name the client. They survive a proxy that resets `X-Forwarded-For`. */
const cdnHeaders = ["cf-connecting-ip", "true-client-ip", "fastly-client-ip", "fly-client-ip"];

export const forwardingReportSchema = v.object({
  /**
   * | route | meaning |
   * |---|---|
   * | direct | There is no sign of an HTTP proxy |
   * | forwarded | Trusted proxies have named the client |
   * | no-header | A proxy has sent no valid `X-Forwarded-For` |
   * | untrusted-proxy | The nearest proxy is not in `--trust-proxy` |
   * | untrusted-hop | The headers name another client behind the address that the server uses |
   */
  route: v.picklist(["direct", "forwarded", "no-header", "untrusted-proxy", "untrusted-hop"]),
  /** The address that is rate-limited. Withheld if it would reveal where a proxy is. */
  address: v.optional(v.string()),
  scope: v.picklist(addressScopes),
  /** The number of entries in `X-Forwarded-For`. */
  entries: v.number(),
});
export type ForwardingReport = v.InferOutput<typeof forwardingReportSchema>;

export function reportForwarding(
  peer: string,
  headers: IncomingHttpHeaders,
  trustedProxies: readonly IpRange[],
): ForwardingReport {
  const forwardedFor = String(headers["x-forwarded-for"] ?? "");
  const entries = parseAddresses(forwardedFor);
  const isTrusted = isInRanges(peer, trustedProxies);
  const address = isTrusted ? findForwardedClient(peer, forwardedFor, trustedProxies) : peer;

  const findRoute = (): ForwardingReport["route"] => {
    if (entries.length === 0)
      return headers.connection?.includes(directToken) ? "direct" : "no-header";
    if (!isTrusted) return "untrusted-proxy";
    const fromCdn = cdnHeaders.flatMap((name) => parseAddresses(String(headers[name])));
    return (fromCdn[0] ?? entries[0]) === address ? "forwarded" : "untrusted-hop";
  };
  const [route, scope] = [findRoute(), scopeOf(address)];
  const mayRevealAddress =
    route === "direct" || route === "forwarded" || scope === "loopback" || scope === "reserved";
  return { route, scope, entries: entries.length, ...(mayRevealAddress && { address }) };
}

const parseAddresses = (list: string): readonly string[] =>
  list.split(",").flatMap((entry) => parseForwardedEntry(entry) ?? []);
