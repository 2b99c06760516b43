/**
 * The relay, a reverse proxy for naras that cannot accept connections, such as those in browsers.
 * It gives each of them a mesh address, and forwards HTTP requests in both directions
 * (docs/reference/server.md, The mesh). This file wires the relay's components together.
 *
 * A tunnel is the WebSocket over which a nara in a browser sends and receives mesh requests.
 * External naras are those that are connected to no server of this cluster.
 */

import type { BootstrapPeer, ErasedNaras } from "../../nara/base/ports.ts";
import { err, type Result } from "../../nara/base/result.ts";
import { meshPort, privateDomain } from "../../nara/mesh/wire/protocol.ts";
import type { Blocklist } from "../admission/blocklist.ts";
import type { ClientIp, ClientIps } from "../admission/client-ips.ts";
import { type Connection, closeCode } from "../admission/connection.ts";
import type { RequestRules } from "../admission/request-rules.ts";
import { type RelayContext, waitUntil } from "../base/context.ts";
import { onUnavailable } from "../base/failures.ts";
import { dayMs } from "../base/limits.ts";
import type { NameRegistry, QuotaOf } from "../base/name-registry.ts";
import type { RelayPlaza } from "../plaza/plaza.ts";
import { firstVillage, storeFailureReason } from "../tunnel/handshake.ts";
import type { SendRequest } from "../tunnel/tunnel.ts";
import {
  type Addressing,
  createHostAddresses,
  createPortAddresses,
  insideDomain,
  type MeshAddresses,
} from "./addresses.ts";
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
import { createIngress } from "./ingress.ts";
import { createProbeAddress, withProbeResponse } from "./probe-address.ts";
import { createRoutes, type Routes } from "./routes.ts";
import { startSession, type TunnelHooks } from "./session.ts";

export interface RelayDeps extends RelayContext {
  readonly clientIps: ClientIps;
  readonly rules: RequestRules;
  readonly blocklist: Blocklist;
  readonly names: NameRegistry;
  readonly quotaOf: QuotaOf;
  /** The plaza of the first village, on which external naras announce their addresses. */
  readonly plaza: RelayPlaza;
  readonly otherRelays?: OtherRelays;
  /** Called when a nara connects to this relay, or to one of `otherRelays`. */
  onArrival(nara: NaraInVillage): void;
}

export interface RelaySettings {
  /** The bind address. */
  readonly host: string;
  /** The public host name of this machine. Defaults to the bind address. */
  readonly meshHost: string | undefined;
  readonly publicUrl: readonly string[];
  readonly addressing: Addressing;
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
  /** Briefly opens a mesh address at which the relay responds to `meshProbe`. */
  openProbeAddress(): Promise<Result<string>>;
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
  | "addresses"
  | "announcements"
  | "plaza_connected";

const goingAwayText = "the relay is shutting down";
/** How long a shutdown waits for requests in flight. */
const drainMs = 1000;

export function createRelay(deps: RelayDeps, settings: RelaySettings): Relay {
  const { clock, metrics, blocklist, clientIps, plaza, names } = deps;
  const { addressing } = settings;
  const announced = watchAnnouncements(deps, plaza, plaza.lastWills.cancel);
  const addresses = createAddresses(
    deps,
    settings,
    withProbeResponse((...request) => routes.fromOutside(...request)),
  );
  // External naras can only be in the first village, so the naras of other villages need no public
  // address.
  const inside = createHostAddresses(insideDomain, meshPort);
  const addressesIn = (village: number) => (village === firstVillage ? addresses : inside);
  const connected = createConnectedNaras({ ...deps, addressesIn });
  const tunnelledNaras = () =>
    [...connected.byName.values()].filter(({ clientIp }) => clientIp !== clientIps.residents);
  const egress = createEgress({
    ...deps,
    announced,
    allowed: settings.allowEgress,
    hint: createEgressHint(deps.log, addressing),
    publicAddressFilter: publicAddressFilterOf(clock, settings),
  });
  const routes = createRoutes({ ...deps, egress, connected, addressesIn });
  const directoryOf: Relay["directoryOf"] = (requester, bootstrapPeers) =>
    directoryFor({ ...deps, connected, announced, bootstrapPeers }, requester);
  let isStopping = false;

  blocklist.onChange(() => {
    for (const { name, publicKey, dismiss } of tunnelledNaras())
      if (blocklist.hasNara(name, publicKey)) dismiss(closeCode.policy, blocklist.reason);
  });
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
        startSession(sessionDeps, connection, host).catch(closeForNow),
      );
    },
    connected,
    routeFrom: routes.fromNara,
    directoryOf,
    openProbeAddress: createProbeAddress(addresses, clientIps.residents),
    forget: announced.forget,
    gauges: () => ({
      tunnels: tunnelledNaras().length,
      residents: connected.byName.size - tunnelledNaras().length,
      mesh_requests_in_flight: routes.inFlight(),
      buffered_bytes: clientIps.heldBytes(),
      addresses: addresses.count(),
      announcements: announced.count(),
      plaza_connected: announced.isConnected() ? 1 : 0,
    }),
    async stop() {
      isStopping = true;
      clearInterval(renewal);
      addresses.stop();
      await waitUntil(clock, drainMs, () => routes.inFlight() === 0);
      for (const { dismiss } of tunnelledNaras()) dismiss(closeCode.goingAway, goingAwayText);
      await announced.stop();
    },
  };
}

function createAddresses(
  { clock, clientIps, metrics, rules }: RelayDeps,
  { addressing, host, meshHost }: RelaySettings,
  forward: Routes["fromOutside"],
): MeshAddresses {
  if (addressing.mode === "inside") return createHostAddresses(insideDomain, meshPort);
  if (addressing.mode === "private") return createHostAddresses(privateDomain, meshPort);
  if (addressing.mode === "hosts") {
    const server = createIngress({
      clientIps,
      metrics,
      // Skip the usual host allowlist, because in this mode the `Host` header selects the nara.
      validateHeaders: rules.validateCrossSite,
      async forward(clientIp, head, ...rest) {
        const name = addresses.nameAt(head.authority.toLowerCase());
        return name === undefined ? undefined : forward(name, clientIp, head, ...rest);
      },
    });
    const addresses = createHostAddresses(addressing.domain, addressing.port, { host, server });
    return addresses;
  }
  return createPortAddresses({
    range: addressing.range,
    host,
    announcedHost: meshHost ?? hostOfBindAddress(host),
    clock,
    createServer: (name) =>
      createIngress({
        clientIps,
        metrics,
        validateHeaders: rules.validate,
        forward: async (...request) => (await forward(name, ...request)) ?? err("unreachable"),
      }),
  });
}

function hostOfBindAddress(host: string): string {
  if (host === "0.0.0.0" || host === "::") return "localhost";
  return host.includes(":") ? `[${host}]` : host;
}
