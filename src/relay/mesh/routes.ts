/**
 * Routes mesh requests. A request goes to a nara on this relay, to another relay of the cluster, or
 * over HTTP to an external nara (docs/reference/server.md, The mesh).
 *
 * Requests never cross villages, because gossip would otherwise merge all villages into one. Only
 * the first village exchanges requests with external naras.
 */

import { err, ok } from "../../nara/base/result.ts";
import { clientIpHeader } from "../../nara/mesh/wire/http.ts";
import type { Blocklist } from "../admission/blocklist.ts";
import type { ClientIp } from "../admission/client-ips.ts";
import type { RelayContext } from "../base/context.ts";
import { fromFieldText, type RequestHead } from "../tunnel/frames.ts";
import { firstVillage } from "../tunnel/handshake.ts";
import type { CancelToken, ExchangeResult, SendRequest } from "../tunnel/tunnel.ts";
import type { MeshAddresses } from "./addresses.ts";
import type { ConnectedNaras, NaraInVillage, OtherRelays } from "./connected-naras.ts";
import { type Egress, forwardedFields, isForwarded } from "./forwarding.ts";

export interface Routes {
  /** Returns the number of requests in flight. */
  inFlight(): number;
  /**
   * Routes an external request to the nara with this name. Resolves with undefined if it is not
   * connected.
   */
  fromOutside(
    name: string,
    clientIp: ClientIp,
    ...request: Parameters<SendRequest>
  ): Promise<ExchangeResult | undefined>;
  /** Returns the function through which a nara of this server sends its requests. */
  fromNara(nara: NaraInVillage, clientIp: ClientIp): SendRequest;
}

interface RoutesDeps extends Pick<RelayContext, "clock" | "metrics"> {
  readonly otherRelays?: OtherRelays | undefined;
  readonly blocklist: Blocklist;
  readonly egress: Egress;
  readonly connected: Pick<ConnectedNaras, "byName">;
  addressesIn(village: number): Pick<MeshAddresses, "nameAt" | "canonical">;
}

export function createRoutes(deps: RoutesDeps): Routes {
  const { clock, metrics, otherRelays, blocklist } = deps;
  let inFlight = 0;

  /** Forwards a request within the cluster. Resolves with undefined if no server has the target. */
  const forwardInCluster = (
    village: number,
    name: string | undefined,
    clientIp: ClientIp,
    { method, authority, target, fields }: RequestHead,
    body: Uint8Array,
    token: CancelToken | undefined,
  ): Promise<ExchangeResult | undefined> => {
    // Naras apply rate limits per client IP, identified by this header. Overwrite the header, so
    // that the caller cannot spoof its IP.
    const forwarded = fields.filter(([field]) => isForwarded(field) && field !== clientIpHeader);
    forwarded.push([clientIpHeader, clientIp.code]);
    const head = { method, authority, target, fields: forwarded };
    const here = name === undefined ? undefined : deps.connected.byName.get(name);
    if (here?.village === village) return here.send(head, body, token);
    const address = deps.addressesIn(village).canonical(authority);
    return otherRelays?.forward(village, address, head, body) ?? Promise.resolve(undefined);
  };

  /**
   * Runs a request with the checks that all routes share: the blocklist, metrics and the response
   * header allowlist.
   */
  const runRequest = async <Output extends ExchangeResult | undefined>(
    head: RequestHead,
    send: () => Promise<Output>,
  ): Promise<Output | ExchangeResult> => {
    const caller = head.fields.find(([field]) => field === "x-nara-name")?.[1];
    if (caller !== undefined && blocklist.hasNara(fromFieldText(caller))) return err("forbidden");
    const beganMs = clock.monotonicMs();
    inFlight += 1;
    const result = await send();
    inFlight -= 1;
    if (!result?.ok) return result;
    metrics.observeMs(clock.monotonicMs() - beganMs);
    const { status, fields } = result.value.head;
    return ok({ head: { status, fields: forwardedFields(fields) }, body: result.value.body });
  };

  return {
    inFlight: () => inFlight,
    fromOutside: (
      name: string,
      clientIp: ClientIp,
      ...[head, body, token]: Parameters<SendRequest>
    ) => runRequest(head, () => forwardInCluster(firstVillage, name, clientIp, head, body, token)),
    fromNara:
      ({ village }: NaraInVillage, clientIp: ClientIp): SendRequest =>
      (head, body, token) =>
        runRequest(head, async () => {
          const target = deps.addressesIn(village).nameAt(head.authority.toLowerCase());
          const relayed = await forwardInCluster(village, target, clientIp, head, body, token);
          if (relayed?.ok) metrics.add("internal_requests", 1);
          if (relayed !== undefined) return relayed;
          const isOutside = target === undefined && village === firstVillage;
          return isOutside ? deps.egress(clientIp, head, body, token) : err("unreachable");
        }),
  };
}
