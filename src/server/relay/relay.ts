/**
 * The relay, a reverse proxy for naras that cannot accept connections, such as those in browsers.
 * It gives each of them a mesh address, and forwards HTTP requests in both directions
 * (docs/reference/server.md, The mesh). This file wires the relay's components together.
 *
 * A tunnel is the WebSocket over which a nara in a browser sends and receives mesh requests.
 * External naras are those that are connected to no server of this cluster.
 */

import type { BootstrapPeer, Cancel, MeshTransport } from "../../nara/base/ports.ts";
import { err } from "../../nara/base/result.ts";
import { meshPort, privateDomain } from "../../nara/mesh/wire/protocol.ts";
import { firstVillage, storeFailureReason } from "../../tunnel/handshake.ts";
import type { Api } from "../api/api.ts";
import { type ServerContext, waitUntil } from "../base/context.ts";
import type { MetricsSample } from "../base/metrics.ts";
import type { NameRegistry } from "../base/name-registry.ts";
import type { Bus } from "../cluster/bus.ts";
import type { Blocklist } from "../entry/blocklist.ts";
import type { ClientIps } from "../entry/client-ips.ts";
import { type Connection, closeCode } from "../entry/connection.ts";
import type { RequestRules } from "../entry/request-rules.ts";
import type { Erasures } from "../erasure/erasures.ts";
import type { VillageAssignments, Villages } from "../plaza/villages.ts";
import { onStoreError } from "../store/failures.ts";
import type { Store } from "../store/store.ts";
import { tables } from "../store/tables.ts";
import {
  type Addressing,
  createHostAddresses,
  createPortAddresses,
  insideDomain,
  type MeshAddresses,
} from "./addresses.ts";
import {
  type ConnectedNara,
  createConnectedNaras,
  createRoutes,
  type NaraInVillage,
  nameTakenError,
  type Routes,
} from "./connected-naras.ts";
import { directoryFor, watchAnnouncements } from "./directory.ts";
import { createEgress } from "./egress.ts";
import { createEgressHint, type EgressList, publicAddressFilterOf } from "./egress-policy.ts";
import { createIngress } from "./ingress.ts";
import { createReadPermits, createResidentMesh } from "./resident-mesh.ts";
import { startSession } from "./session.ts";

export interface RelayDeps extends ServerContext {
  readonly clientIps: ClientIps;
  readonly rules: RequestRules;
  readonly blocklist: Blocklist;
  readonly erasures: Erasures;
  readonly store: Store;
  readonly bus: Bus;
  readonly villages: Pick<Villages, "first" | "plazaOf">;
  readonly assignments: VillageAssignments;
  readonly names: NameRegistry;
}

/**
 * Returns the bootstrap peers of a village: the residents that its naras trust by configuration.
 */
type BootstrapPeersOf = (village: number) => Promise<readonly BootstrapPeer[]>;

export interface RelaySettings {
  /** The bind address. */
  readonly host: string;
  /** The public host name of this machine. Defaults to the bind address. */
  readonly meshHost: string | undefined;
  readonly publicUrl: readonly string[];
  readonly addressing: Addressing;
  readonly allowEgress: EgressList;
  /** The residents of the first village. */
  readonly residents: readonly BootstrapPeer[];
}

export type Relay = ReturnType<typeof createRelay>;

const goingAwayText = "the relay is shutting down";
/** How long a shutdown waits for requests in flight. */
const drainMs = 1000;

export function createRelay(deps: RelayDeps, settings: RelaySettings) {
  const { clock, metrics, bus, blocklist, clientIps, villages, names } = deps;
  const { addressing, residents } = settings;
  const residentNames = new Set(residents.map(({ name }) => name));
  const announced = watchAnnouncements(deps, villages.first, villages.first.lastWills.cancel);
  const addresses = createAddresses(deps, settings, (...request) => routes.fromOutside(...request));
  // External naras can only be in the first village, so the naras of other villages need no public
  // address.
  const inside = createHostAddresses(insideDomain, meshPort);
  const addressesIn = (village: number) => (village === firstVillage ? addresses : inside);
  const connected = createConnectedNaras({
    clock,
    bus,
    clientIps,
    addressesIn,
    onArrival: (nara, village) => villages.plazaOf(village)?.lastWills.cancel(nara),
  });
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
  const directoryOf = (bootstrapPeersOf: BootstrapPeersOf) => (requester: NaraInVillage) =>
    directoryFor({ ...deps, connected, announced, bootstrapPeersOf }, requester);
  const activeUsers = deps.store.table(tables.activeUsers);
  const markActive = (name: string): void => void activeUsers.put(name, new Uint8Array());
  const sessionDeps = { ...deps, connected, routes, markActive };
  const newPermit = createReadPermits();
  let isStopping = false;

  blocklist.onChange(() => {
    for (const { name, publicKey, dismiss } of tunnelledNaras())
      if (blocklist.hasNara(name, publicKey)) dismiss(closeCode.policy, blocklist.reason);
  });
  deps.erasures.onChange(() => {
    announced.forget(deps.erasures);
    connected.forget(deps.erasures);
  });
  const renewName = async (nara: ConnectedNara): Promise<void> => {
    const payer = nara.clientIp === clientIps.residents ? "server" : nara.clientIp.quota;
    if ((await names.claim(nara, payer)) === "taken") nara.dismiss(...nameTakenError(nara.name));
  };
  // Renew periodically, because a nara may stay connected for longer than the TTL of these entries.
  const renewal = setInterval(() => {
    for (const nara of connected.byName.values()) void renewName(nara);
    for (const { name } of tunnelledNaras()) markActive(name);
  }, tables.activeUsers.ttlMs / 2);

  return {
    /**
     * Returns the WebSocket handler for `/tunnel`. Its `host` is the `host:port` that the nara
     * dialled.
     */
    serveTunnels:
      (api: Api, bootstrapPeersOf: BootstrapPeersOf) => (connection: Connection, host: string) => {
        // Use a fixed label, because the close reason may contain a name or other client input.
        connection.onClose(
          (reason) => reason !== undefined && metrics.countRejection("tunnel closed by the server"),
        );
        if (isStopping) connection.close(closeCode.goingAway, goingAwayText);
        else
          connection.clientIp.chargeUntil(
            startSession(
              {
                ...sessionDeps,
                api,
                bootstrapPeersOf,
                directoryFor: directoryOf(bootstrapPeersOf),
              },
              connection,
              host,
            ).catch(
              onStoreError(({ message }) => {
                deps.warn("mesh", `a handshake failed: ${message}`);
                connection.close(closeCode.tryLater, storeFailureReason);
              }),
            ),
          );
      },
    /**
     * Connects a resident to the mesh. Its address is assigned asynchronously, and reported through
     * `onChange`.
     */
    connectResident(
      resident: NaraInVillage,
      bootstrapPeersOf: BootstrapPeersOf,
    ): MeshTransport & { leave(): void } {
      const clientIp = clientIps.residents;
      const route = routes.fromNara(resident, clientIp);
      const directory = directoryOf(bootstrapPeersOf)(resident);
      const mesh = createResidentMesh({ clock, clientIp, newPermit, route, directory });
      let disconnect: Cancel = () => {};
      const arrived = connected.add({
        ...resident,
        clientIp,
        dismiss: (_code, reason) => mesh.setStatus({ unreachableReason: reason }),
        welcome(address, leave) {
          disconnect = leave;
          mesh.setStatus({ address });
          return mesh.handleRequest;
        },
      });
      return { ...mesh.transport, leave: () => void arrived.then(() => disconnect()) };
    },
    /**
     * Returns whether a nara has a tunnel to this server, or has opened one to another server of
     * the cluster.
     */
    hasVisitor: (name: string) =>
      (connected.byName.has(name) || connected.hasConnectedElsewhere(name)) &&
      !residentNames.has(name),
    /** Returns the current values of the relay's metrics. */
    gauges: (): MetricsSample["gauges"] => ({
      tunnels: tunnelledNaras().length,
      residents: connected.byName.size - tunnelledNaras().length,
      mesh_requests_in_flight: routes.inFlight.total,
      buffered_bytes: clientIps.heldBytes(),
      addresses: addresses.count(),
      announcements: announced.count(),
      plaza_connected: announced.isConnected() ? 1 : 0,
      bus_requests_in_flight: routes.inFlight.onBus,
    }),
    /** Drains the requests in flight, and then closes all tunnels. */
    async stop() {
      isStopping = true;
      clearInterval(renewal);
      addresses.stop();
      await waitUntil(clock, drainMs, () => routes.inFlight.total === 0);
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
