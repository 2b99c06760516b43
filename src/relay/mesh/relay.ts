/**
 * The relay, a reverse proxy for naras that cannot accept connections, such as those in browsers.
 * It gives each of them a mesh address, and forwards HTTP requests in both directions
 * (docs/reference/server.md, The mesh). This file wires the relay's components together.
 *
 * A tunnel is the WebSocket over which a nara in a browser sends and receives mesh requests.
 * Outside naras are those that are connected to no server of this cluster.
 */

import type { Socket } from "node:net";
import type { BootstrapPeer, ErasedNaras, RelayStatus } from "../../nara/base/ports.ts";
import { isGoAddress } from "../../nara/mesh/wire/protocol.ts";
import { firstVillage, storeFailureReason } from "../../tunnel/handshake.ts";
import type { SendRequest } from "../../tunnel/tunnel.ts";
import type { Blocklist } from "../admission/blocklist.ts";
import type { ClientIp, ClientIps } from "../admission/client-ips.ts";
import { type Connection, closeCode } from "../admission/connection.ts";
import type { RequestRules } from "../admission/host-and-origin.ts";
import { type HttpExchange, type ReservedPort, requirePort } from "../admission/http-server.ts";
import { type RelayContext, waitUntil } from "../base/context.ts";
import { onUnavailable } from "../base/failures.ts";
import { dayMs } from "../base/limits.ts";
import type { QuotaOf } from "../base/name-registry.ts";
import type { ProvisionalNames } from "../base/provisional-names.ts";
import type { AtStop } from "../base/startup.ts";
import type { RelayPlaza } from "../plaza/plaza.ts";
import type { BrokerUplink } from "../plaza/uplink.ts";
import { type RelayEndpoint, warningsAboutEndpoint } from "./addresses.ts";
import {
  type ConnectedNara,
  type ConnectedNaras,
  createConnectedNaras,
  type NaraInVillage,
  nameTakenError,
  type OtherRelays,
} from "./connected-naras.ts";
import { type Directory, directoryFor, watchAnnouncements } from "./directory.ts";
import { createEgress } from "./egress.ts";
import { createEgressHint, type EgressList, publicAddressFilterOf } from "./egress-policy.ts";
import { createMeshServer, forwardExchange, type IngressTarget } from "./ingress.ts";
import { surveyPlaza, watchOutsideMesh } from "./outside-mesh.ts";
import { createRoutes } from "./routes.ts";
import { startSession, type TunnelHooks } from "./tunnel-session.ts";

export interface RelayDeps extends RelayContext {
  /** See `RelayStatus`. */
  readonly isPlazaShared?: boolean;
  readonly clientIps: ClientIps;
  readonly rules: RequestRules;
  readonly blocklist: Blocklist;
  readonly names: ProvisionalNames;
  readonly quotaOf: QuotaOf;
  /** The plaza of the first village, on which outside naras announce their addresses. */
  readonly plaza: RelayPlaza;
  /** The connection of that plaza to an external broker, if it has one. */
  readonly uplink: BrokerUplink | undefined;
  readonly otherRelays?: OtherRelays;
  /** Called when a nara connects to this relay, or to one of `otherRelays`. */
  onArrival(nara: NaraInVillage): void;
}

export interface RelaySettings {
  /** Undefined if the mesh is private. */
  readonly endpoint: RelayEndpoint | undefined;
  /** The local address on which the endpoint listens. */
  readonly meshBindHost: string;
  readonly tailnet: boolean;
  readonly meshHost: string | undefined;
  readonly publicUrl: readonly string[];
  readonly allowEgress: EgressList;
}

/** The mesh relay. Naras connect to it through a tunnel, or from inside this process. */
export interface Relay {
  /**
   * Authenticates a WebSocket on `/tunnel` and serves it, or closes it with a reason.
   * @param host the `host:port` that the nara dialled
   */
  serveTunnel(connection: Connection, host: string, hooks: TunnelHooks): void;
  /** The connected naras. A nara in this process adds itself here. */
  readonly connected: ConnectedNaras;
  /** Returns the function through which a connected nara sends its requests. */
  routeFrom(nara: NaraInVillage, clientIp: ClientIp): SendRequest;
  /** Returns the peers that a connected nara can discover. */
  directoryOf(requester: NaraInVillage, bootstrapPeers: readonly BootstrapPeer[]): Directory;
  /** Serves the port of `requireMeshPort`. */
  listen(port: ReservedPort | undefined): void;
  /** Forwards a request that has arrived on the main port. */
  forwardToNara(exchange: HttpExchange, recipient: IngressTarget): Promise<void>;
  status(): RelayStatus;
  /** Forgets the announced addresses of these naras. */
  forget(erased: ErasedNaras): void;
  /** Returns the current values of the relay's gauges, by metric name. */
  gauges(): Readonly<Record<RelayGauge, number>>;
  /** Drains the requests in flight, and then closes all tunnels. */
  stop(): Promise<void>;
}

type RelayGauge =
  | "tunnels"
  | "residents"
  | "mesh_requests_in_flight"
  | "buffered_bytes"
  | "announcements"
  | "plaza_connected";

const goingAwayText = "the relay is shutting down";
/** How long a shutdown waits for requests in flight. */
const drainMs = 1000;

/** Reserves the mesh port, unless the mesh is private. */
export const requireMeshPort = async (
  { endpoint, meshBindHost: host }: RelaySettings,
  atStop: AtStop,
): Promise<ReservedPort | undefined> =>
  endpoint && requirePort({ host, port: endpoint.port, optionToChange: undefined }, atStop);

export function createRelay(deps: RelayDeps, settings: RelaySettings): Relay {
  const { clock, metrics, blocklist, clientIps, plaza, names } = deps;
  const { endpoint } = settings;
  const announced = watchAnnouncements(deps, plaza, plaza.lastWills.cancel);
  let isSigningOff: true | undefined;
  const status = (): RelayStatus => ({
    ...outside.status(),
    broker: deps.uplink?.health(),
    isSigningOff,
    isPlazaShared: deps.isPlazaShared || undefined,
  });
  const connected = createConnectedNaras({ ...deps, endpoint, status });
  const tunnelledNaras = () =>
    [...connected.byName.values()].filter(({ clientIp }) => clientIp !== clientIps.residents);
  const egress = createEgress({
    ...deps,
    endpoint,
    tailnet: settings.tailnet,
    announced,
    allowed: settings.allowEgress,
    hint: createEgressHint(deps.log),
    publicAddressFilter: publicAddressFilterOf(deps, settings),
    onResponse: (address) => isGoAddress(address) && outside.recordTraffic("outbound"),
  });
  const routes = createRoutes({ ...deps, egress, connected, endpoint });
  const outside = watchOutsideMesh({
    ...deps,
    ...surveyPlaza(deps, announced, connected, endpoint),
    endpoint,
    ping(authority) {
      const head = { method: "GET", authority, target: "/ping", fields: [] };
      deps.boundaryAt("mesh").contain(() => egress(clientIps.residents, head, new Uint8Array()));
    },
  });
  outside.onChange(connected.updateAll);
  deps.uplink?.onHealthChange(connected.updateAll);
  const closeSignals = new WeakMap<Socket, AbortSignal>();
  const ingress = { ...deps, forward: routes.fromOutside, closeSignals };
  const meshServer = createMeshServer(ingress, () => outside.recordTraffic("inbound"));
  const directoryOf: Relay["directoryOf"] = (requester, bootstrapPeers) =>
    directoryFor({ ...deps, connected, announced, bootstrapPeers }, requester);
  let isStopping = false;
  /** Publishes the last wills of the first village, after giving its naras time to redate them. */
  const signOffVisitors = async (): Promise<void> => {
    const visitors = () => tunnelledNaras().filter(({ village }) => village === firstVillage);
    isSigningOff = true;
    connected.updateAll();
    await waitUntil(clock, drainMs, () => visitors().length + routes.inFlight() === 0);
    await Promise.all(visitors().map(({ signOff }) => signOff?.()));
  };

  blocklist.onChange(() => {
    for (const { name, publicKey, dismiss } of tunnelledNaras())
      if (blocklist.hasNara(name, publicKey)) dismiss(closeCode.policy, blocklist.reason);
  });
  names.onTransfer((name) => connected.byName.get(name)?.dismiss(...nameTakenError(name)));
  const renewName = async (nara: ConnectedNara): Promise<void> => {
    const payer = nara.clientIp === clientIps.residents ? "server" : deps.quotaOf(nara.clientIp);
    if ((await names.claim(nara, payer)) === "taken") nara.dismiss(...nameTakenError(nara.name));
  };
  // Renew periodically, because a nara may stay connected for longer than a reservation lasts.
  const renewal = setInterval(() => {
    for (const nara of connected.byName.values()) void renewName(nara);
  }, dayMs / 2);

  return {
    serveTunnel(connection, host, hooks) {
      // Use a fixed label, because the close reason may contain a name or other client input.
      connection.onClose(
        (reason) => reason !== undefined && metrics.countRejection("tunnel closed by the server"),
      );
      if (isStopping) return connection.close(closeCode.goingAway, goingAwayText);
      const sessionDeps = { ...deps, hooks, connected, routes, directoryOf };
      const closeForNow = onUnavailable(({ message }) => {
        deps.warn("mesh", `a handshake failed: ${message}`);
        connection.close(closeCode.tryLater, storeFailureReason);
      });
      connection.clientIp.chargeUntil(
        connection.contain(() => startSession(sessionDeps, connection, host).catch(closeForNow)),
      );
    },
    connected,
    routeFrom: routes.fromNara,
    directoryOf,
    listen(port) {
      if (endpoint === undefined) return;
      for (const text of warningsAboutEndpoint(endpoint))
        deps.log({ level: "warn", service: "mesh", text });
      port?.serve(meshServer);
    },
    forwardToNara: (exchange, recipient) => forwardExchange(ingress, exchange, recipient),
    status,
    forget: announced.forget,
    gauges: () => ({
      tunnels: tunnelledNaras().length,
      residents: connected.byName.size - tunnelledNaras().length,
      mesh_requests_in_flight: routes.inFlight(),
      buffered_bytes: clientIps.heldBytes(),
      announcements: announced.count(),
      plaza_connected: announced.isConnected() ? 1 : 0,
    }),
    async stop() {
      isStopping = true;
      clearInterval(renewal);
      // The relay may never return, and Go naras would send their postcards here for minutes.
      const hasGoNaras = announced.online().some(({ meshIp }) => isGoAddress(meshIp));
      if (hasGoNaras) await signOffVisitors();
      meshServer.close();
      if (!hasGoNaras) await waitUntil(clock, drainMs, () => routes.inFlight() === 0);
      for (const { dismiss } of tunnelledNaras()) dismiss(closeCode.goingAway, goingAwayText);
      await announced.stop();
    },
  };
}
