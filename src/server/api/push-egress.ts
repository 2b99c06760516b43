/** Sends Web Push requests under the relay's rules against server-side request forgery (SSRF). */

import { isIP } from "node:net";
import { err, ok } from "../../nara/base/result.ts";
import type { ClientIps } from "../../relay/admission/client-ips.ts";
import type { RelayContext } from "../../relay/base/context.ts";
import { parseAuthority } from "../../relay/base/network-address.ts";
import { requestOverHttp } from "../../relay/mesh/egress.ts";
import {
  type EgressList,
  isOnList,
  type PublicAddressFilter,
  type Resolve,
} from "../../relay/mesh/egress-policy.ts";
import type { Environment } from "../../relay/options/environment.ts";
import { limits } from "../base/limits.ts";
import type { PushEgress } from "./push.ts";

interface PushEgressDeps extends Pick<RelayContext, "metrics" | "warn"> {
  readonly environment: Environment;
  readonly clientIps: ClientIps;
  readonly allowed: EgressList;
  readonly publicAddressFilter: PublicAddressFilter;
  readonly resolve: Resolve;
}

const proxyVariables = ["HTTPS_PROXY", "https_proxy", "ALL_PROXY", "all_proxy"];
/** The failures of a network that can be left only through a proxy. */
const connectionFailures = ["unknown host", "unreachable", "deadline"];

/**
 * Creates the function that sends a Web Push request to a browser's push service. A nara can supply
 * any URL, so the URL must be on the operator's allowlist, or use HTTPS on port 443 at a public
 * address. No proxy is used, because the connection must go to the address that was checked.
 */
export function createPushEgress(deps: PushEgressDeps): PushEgress {
  const { metrics, warn, clientIps, allowed, publicAddressFilter, resolve } = deps;
  const proxyVariable = proxyVariables.find((name) => deps.environment[name]);
  const reject = (reason: string, { isTransient = false } = {}) => {
    metrics.countRejection(`push: ${reason}`);
    if (proxyVariable !== undefined && connectionFailures.includes(reason))
      warn(
        "push",
        `notifications use no proxy, although ${proxyVariable} is set. They need DNS and direct access to port 443`,
      );
    return err({ reason, isTransient });
  };

  const send: PushEgress = async ({ endpoint, headers, body }) => {
    const url = URL.canParse(endpoint) ? new URL(endpoint) : undefined;
    if (url?.protocol !== "https:" && url?.protocol !== "http:") return reject("invalid address");
    const authority = parseAuthority(url.host, url.protocol);
    if (authority === undefined) return reject("invalid address");
    const { host, port, text } = authority;
    const usesTls = url.protocol === "https:";
    const addresses =
      isIP(host) === 0 ? await resolve(host, allowed.authorities.includes(text)) : [host];
    const [address] = addresses;
    if (address === undefined) return reject("unknown host", { isTransient: true });
    const isPublicAddress = await publicAddressFilter();
    const isAllowed = (candidate: string): boolean =>
      isOnList(allowed, authority, candidate) ||
      (usesTls && port === 443 && isPublicAddress(candidate));
    if (!addresses.every(isAllowed)) return reject("forbidden address");
    const response = await requestOverHttp(clientIps, {
      authority,
      address,
      usesTls,
      body,
      caller: clientIps.residents,
      method: "POST",
      target: url.pathname + url.search,
      fields: [],
      ownHeaders: { ...headers, host: url.host },
      timeoutMs: limits.push.deadlineMs,
      maxResponseBytes: limits.push.responseBytes,
    });
    if (!response.ok) return reject(response.error, { isTransient: true });
    const { status, fields } = response.value.head;
    return ok({ status, retryAfter: new Map(fields).get("retry-after") });
  };

  let inFlight = 0;
  return async (request) => {
    if (inFlight >= limits.push.concurrency)
      return reject("concurrency limit reached", { isTransient: true });
    inFlight += 1;
    return send(request).finally(() => {
      inFlight -= 1;
    });
  };
}
