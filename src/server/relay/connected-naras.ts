/**
 * Tracks the naras that are connected to this relay, and routes their mesh requests. A connected
 * nara is either a resident, which runs in this process, or a client with a tunnel. Each has a
 * unique name, a village, a mesh address, and subscriptions on the cluster's message bus.
 *
 * If the same nara connects again, to this server or to another one, the newer connection replaces
 * the older one.
 *
 * The relay is the server's reverse proxy for naras in browsers, and a tunnel is a nara's WebSocket
 * connection to the relay.
 */
import { randomUUID } from "node:crypto";
import { LRUCache } from "lru-cache";
import type { Clock, ErasedNaras, MeshHint } from "../../nara/base/ports.ts";
import { err, ok } from "../../nara/base/result.ts";
import { waitAtMost } from "../../nara/base/retry.ts";
import { fromUtf8, utf8 } from "../../nara/codec/utf8.ts";
import { clientIpHeader } from "../../nara/mesh/wire/http.ts";
import { fromFieldText, type RequestHead } from "../../tunnel/frames.ts";
import { displacedReason, firstVillage, nameRefusalReason } from "../../tunnel/handshake.ts";
import type { CancelToken, ExchangeResult, SendRequest } from "../../tunnel/tunnel.ts";
import type { ServerContext } from "../base/context.ts";
import { limits } from "../base/limits.ts";
import type { Bus } from "../cluster/bus.ts";
import type { Blocklist } from "../entry/blocklist.ts";
import type { ClientIp, ClientIps } from "../entry/client-ips.ts";
import { closeCode } from "../entry/connection.ts";
import type { NaraKey } from "../plaza/last-wills.ts";
import type { MeshAddresses, TunnelError } from "./addresses.ts";
import {
  type Egress,
  forwardedFields,
  isForwarded,
  requestOnBus,
  serveOnBus,
} from "./forwarding.ts";

export interface NaraInVillage extends NaraKey {
  readonly village: number;
}

export interface ConnectingNara extends NaraInVillage {
  readonly clientIp: ClientIp;
  /**
   * Tells the nara its mesh address.
   *
   * @param leave must be called when the nara disconnects
   * @returns a function that sends a request to the nara, or undefined if it has already
   *   disconnected
   */
  welcome(address: string, leave: () => void): SendRequest | undefined;
  /** Disconnects the nara with a close code and a reason. */
  dismiss(...error: TunnelError): void;
}

export interface ConnectedNara
  extends MeshHint,
    Pick<ConnectingNara, "village" | "clientIp" | "dismiss"> {
  readonly send: SendRequest;
}

export type ConnectedNaras = ReturnType<typeof createConnectedNaras>;

interface ConnectedNarasDeps {
  readonly clock: Pick<Clock, "after">;
  readonly bus: Bus;
  readonly clientIps: Pick<ClientIps, "forCode">;
  addressesIn(village: number): MeshAddresses;
  /** Called when a nara connects to any server of the cluster. */
  onArrival(nara: NaraKey, village: number): void;
}

/** The bus subject on which servers announce new connections, as `RELAY VILLAGE KEY NAME`. */
const arrivalSubject = "arrivals";
/** Returns the bus subject for looking up a nara by name. The response is `KEY ADDRESS`. */
const lookUpSubject = (village: number, name: string): string => `nara in ${village} named ${name}`;
/** The timeout for bus operations that a nara waits for. */
const busTimeoutMs = 1000;

export function createConnectedNaras(deps: ConnectedNarasDeps) {
  const { clock, bus } = deps;
  const relayId = randomUUID();
  const byName = new Map<string, ConnectedNara>();
  const elsewhere = new LRUCache<string, true>({ max: limits.server.cacheEntries });
  /** A mutex per name, which serialises concurrent connections under the same name. */
  const arrivals = new Map<string, Promise<unknown>>();

  const dismissEarlier = ({ name, publicKey }: NaraKey, village: number): void => {
    const earlier = byName.get(name);
    if (earlier?.publicKey === publicKey) earlier.dismiss(closeCode.policy, displacedReason);
    deps.onArrival({ name, publicKey }, village);
  };
  bus.subscribe(arrivalSubject, (message) => {
    const [relay, village, publicKey = "", name = ""] = fromUtf8(message).split(" ");
    if (relay === relayId) return undefined;
    elsewhere.set(name, true);
    dismissEarlier({ name, publicKey }, Number(village));
    return undefined;
  });

  const arrive = async (nara: ConnectingNara): Promise<void> => {
    const { name, publicKey, village, clientIp, dismiss } = nara;
    const addresses = deps.addressesIn(village);
    dismissEarlier(nara, village);
    if (byName.has(name)) return dismiss(...nameTakenError(name));
    bus.publish(arrivalSubject, utf8(`${relayId} ${village} ${publicKey} ${name}`));
    const address = await addresses.take(name, clientIp);
    if (!address.ok) return dismiss(...address.error);
    const meshIp = address.value;
    let hasLeft = false;
    let sendToNara: SendRequest | undefined;
    const send: SendRequest = async (...request) => sendToNara?.(...request) ?? err("unreachable");
    const onBus = serveOnBus(deps, { village, meshIp: addresses.onBus(meshIp) }, send);
    const lookUps = bus.subscribe(lookUpSubject(village, name), async () =>
      utf8(`${publicKey} ${meshIp}`),
    );
    const leave = (): void => {
      if (hasLeft) return;
      hasLeft = true;
      byName.delete(name);
      onBus.cancel();
      lookUps.cancel();
      addresses.release(name);
    };
    await waitAtMost(clock, busTimeoutMs, onBus.ready);
    sendToNara = nara.welcome(meshIp, leave);
    if (sendToNara === undefined) return leave();
    const dismissAndLeave: ConnectedNara["dismiss"] = (...error) => {
      dismiss(...error);
      leave();
    };
    byName.set(name, {
      name,
      publicKey,
      meshIp,
      village,
      clientIp,
      send: sendToNara,
      dismiss: dismissAndLeave,
    });
  };

  return {
    byName: byName as ReadonlyMap<string, ConnectedNara>,
    /**
     * Returns whether the nara has connected to another server at any time since this server
     * started, even if it is no longer connected.
     */
    hasConnectedElsewhere: (name: string) => elsewhere.has(name),
    forget(erased: ErasedNaras): void {
      for (const name of [...elsewhere.keys()]) if (erased.has(name)) elsewhere.delete(name);
    },
    /** Looks up a connected nara in a village, on any server of the cluster. */
    async find(village: number, name: string): Promise<MeshHint | undefined> {
      const here = byName.get(name);
      if (here?.village === village) return here;
      const response = await bus.request(
        lookUpSubject(village, name),
        new Uint8Array(),
        busTimeoutMs,
      );
      const [publicKey = "", meshIp] = response.ok ? fromUtf8(response.value).split(" ") : [];
      return meshIp === undefined ? undefined : { name, publicKey, meshIp };
    },
    /**
     * Assigns an address and calls `nara.welcome`, or calls `nara.dismiss` on failure. The caller
     * must already have reserved the nara's name (`NameRegistry`).
     */
    async add(nara: ConnectingNara): Promise<void> {
      const arrived = Promise.resolve(arrivals.get(nara.name)).then(() => arrive(nara));
      arrivals.set(nara.name, arrived);
      await arrived;
      if (arrivals.get(nara.name) === arrived) arrivals.delete(nara.name);
    },
  };
}

export const nameTakenError = (name: string): TunnelError => [
  closeCode.policy,
  nameRefusalReason("taken", name),
];

export type Routes = ReturnType<typeof createRoutes>;

interface RoutesDeps extends Pick<ServerContext, "clock" | "metrics"> {
  readonly bus: Bus;
  readonly blocklist: Blocklist;
  readonly egress: Egress;
  readonly connected: Pick<ConnectedNaras, "byName">;
  addressesIn(village: number): Pick<MeshAddresses, "nameAt" | "onBus">;
}

/**
 * Creates the router for mesh requests. A request goes to a nara on this server, over the bus to
 * another server of the cluster, or over HTTP to an external nara (docs/reference/server.md, The
 * mesh).
 *
 * Requests never cross villages, because gossip would otherwise merge all villages into one. Only
 * the first village exchanges requests with external naras.
 */
export function createRoutes(deps: RoutesDeps) {
  const { clock, metrics, bus, blocklist } = deps;
  const inFlight = { total: 0, onBus: 0 };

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
    const meshIp = deps.addressesIn(village).onBus(authority);
    inFlight.onBus += 1;
    return requestOnBus(bus, { village, meshIp }, head, body).finally(() => {
      inFlight.onBus -= 1;
    });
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
    inFlight.total += 1;
    const result = await send();
    inFlight.total -= 1;
    if (!result?.ok) return result;
    metrics.observeMs(clock.monotonicMs() - beganMs);
    const { status, fields } = result.value.head;
    return ok({ head: { status, fields: forwardedFields(fields) }, body: result.value.body });
  };

  return {
    /** The number of requests in flight, in total and on the bus. */
    inFlight,
    /**
     * Routes an external request to the nara with this name. Resolves with undefined if it is not
     * connected.
     */
    fromOutside: (
      name: string,
      clientIp: ClientIp,
      ...[head, body, token]: Parameters<SendRequest>
    ) => runRequest(head, () => forwardInCluster(firstVillage, name, clientIp, head, body, token)),
    /** Returns the function through which a nara of this server sends its requests. */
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
