/**
 * Routes mesh requests. A request goes to a nara on this relay, to another relay of the cluster, or
 * over HTTP to an external nara (docs/reference/server.md, The mesh).
 *
 * Requests never cross villages, because gossip would otherwise merge all villages into one. Only
 * the first village exchanges requests with external naras.
 */

import { err, ok } from "../../nara/base/result.ts";
import { clientIpHeader } from "../../nara/mesh/wire/http.ts";
import { fromFieldText, type RequestHead } from "../../tunnel/frames.ts";
import { firstVillage } from "../../tunnel/handshake.ts";
import type { ExchangeOptions, ExchangeResult, SendRequest } from "../../tunnel/tunnel.ts";
import type { Blocklist } from "../admission/blocklist.ts";
import type { ClientIp } from "../admission/client-ips.ts";
import type { RelayContext } from "../base/context.ts";
import {
  isOwnAddress,
  parseMeshAddress,
  privateAddressOf,
  type RelayEndpoint,
} from "./addresses.ts";
import type { ConnectedNaras, NaraInVillage, OtherRelays } from "./connected-naras.ts";
import { type Egress, forwardedFields, isForwarded } from "./forwarded-request.ts";

export interface Routes {
  /** Returns the number of requests in flight. */
  inFlight(): number;
  /** Routes an HTTP client's request to the nara of the first village that has this label. */
  fromOutside(
    label: string,
    clientIp: ClientIp,
    ...request: Parameters<SendRequest>
  ): Promise<ExchangeResult>;
  /** Returns the function through which a nara of this server sends its requests. */
  fromNara(nara: NaraInVillage, clientIp: ClientIp): SendRequest;
}

interface RoutesDeps extends Pick<RelayContext, "clock" | "metrics"> {
  readonly otherRelays?: OtherRelays | undefined;
  readonly blocklist: Blocklist;
  readonly egress: Egress;
  readonly connected: Pick<ConnectedNaras, "byLabel">;
  readonly endpoint: RelayEndpoint | undefined;
}

export function createRoutes(deps: RoutesDeps): Routes {
  const { clock, metrics, otherRelays, blocklist } = deps;
  let inFlight = 0;

  /**
   * Forwards a request within the cluster. Resolves with undefined if no server has the target.
   *
   * @param label the target's label, or undefined if its address has the host of another server
   */
  const forwardInCluster = (
    village: number,
    label: string | undefined,
    clientIp: ClientIp,
    { method, authority, target, fields }: RequestHead,
    body: Uint8Array,
    options: ExchangeOptions | undefined,
  ): Promise<ExchangeResult | undefined> => {
    // Naras apply rate limits per client IP, identified by this header. Overwrite the header, so
    // that the caller cannot spoof its IP.
    const forwarded = fields.filter(([field]) => isForwarded(field) && field !== clientIpHeader);
    forwarded.push([clientIpHeader, clientIp.code]);
    const head = { method, authority, target, fields: forwarded };
    const here = label === undefined ? undefined : deps.connected.byLabel.get(label);
    if (here?.village === village) return here.send(head, body, options);
    const address = label === undefined ? authority : privateAddressOf(label);
    return otherRelays?.forward(village, address, head, body) ?? Promise.resolve(undefined);
  };

  /**
   * Runs a request with the checks that all routes share: the blocklist, metrics and the response
   * header allowlist.
   */
  const runRequest = async (
    head: RequestHead,
    send: () => Promise<ExchangeResult | undefined>,
  ): Promise<ExchangeResult> => {
    const caller = head.fields.find(([field]) => field === "x-nara-name")?.[1];
    if (caller !== undefined && blocklist.hasNara(fromFieldText(caller))) return err("forbidden");
    const beganMs = clock.monotonicMs();
    inFlight += 1;
    const result = (await send()) ?? err("unreachable");
    inFlight -= 1;
    if (!result.ok) return result;
    metrics.observeMs(clock.monotonicMs() - beganMs);
    const { status, fields } = result.value.head;
    return ok({ head: { status, fields: forwardedFields(fields) }, body: result.value.body });
  };

  return {
    inFlight: () => inFlight,
    fromOutside: (label, clientIp, head, body, options) =>
      runRequest(head, () => forwardInCluster(firstVillage, label, clientIp, head, body, options)),
    fromNara:
      ({ village }: NaraInVillage, clientIp: ClientIp): SendRequest =>
      (head, body, options) =>
        runRequest(head, async () => {
          const target = parseMeshAddress(head.authority);
          const isOwn = target !== undefined && isOwnAddress(target, deps.endpoint);
          const label = isOwn ? target.label : undefined;
          const relayed = await forwardInCluster(village, label, clientIp, head, body, options);
          if (relayed?.ok) metrics.add("internal_requests", 1);
          if (relayed !== undefined) return relayed;
          const isOutside = !isOwn && village === firstVillage;
          return isOutside ? deps.egress(clientIp, head, body, options) : err("unreachable");
        }),
  };
}
