/**
 * The relay: it gives naras that cannot be called an address on the mesh, and forwards their calls
 * (docs/reference/server.md, The mesh). This file puts its parts together.
 */
import { refuse } from "../../nara/base/outcome.ts";
import type { Cancel, Guide, MeshTransport } from "../../nara/base/ports.ts";
import { meshPort } from "../../nara/mesh/wire/protocol.ts";
import { firstVillage } from "../../tunnel/handshake.ts";
import type { Api } from "../api/api.ts";
import { type ServerContext, waitUntil } from "../base/context.ts";
import type { MetricsSample } from "../base/metrics.ts";
import type { Bus } from "../cluster/bus.ts";
import type { Blocklist } from "../entry/blocklist.ts";
import { type Connection, closeCode } from "../entry/connection.ts";
import type { RequestRules } from "../entry/request-rules.ts";
import type { Sources } from "../entry/sources.ts";
import type { Erasures } from "../erasure/erasures.ts";
import type { Homes, Villages } from "../plaza/villages.ts";
import { type Store, tables } from "../store/store.ts";
import {
  type Addressing,
  createHostAddresses,
  createPortAddresses,
  insideDomain,
  type MeshAddresses,
} from "./addresses.ts";
import { directoryFor, watchAnnouncements } from "./directory.ts";
import { createEgress } from "./egress.ts";
import { createEgressHint, type EgressList, openInternetOf } from "./egress-policy.ts";
import { createIngress } from "./ingress.ts";
import { createNameOwners } from "./names.ts";
import {
  createPresentNaras,
  createRoutes,
  type NaraInVillage,
  type Routes,
} from "./present-naras.ts";
import { createReadPermits, createResidentMesh } from "./resident-mesh.ts";
import { startSession } from "./session.ts";

export interface RelayDeps extends ServerContext {
  readonly sources: Sources;
  readonly rules: RequestRules;
  readonly blocklist: Blocklist;
  readonly erasures: Erasures;
  readonly store: Store;
  readonly bus: Bus;
  readonly villages: Pick<Villages, "first" | "plazaOf">;
  readonly homes: Homes;
  /** The keys of naras that the residents have met. */
  readonly embeddedNaras: {
    lookUp(name: string): Promise<{ readonly publicKey: string } | undefined>;
    provenKeyOf(name: string): Promise<string | undefined>;
  };
}

type GuidesOf = (village: number) => Promise<readonly Guide[]>;

export interface RelaySettings {
  /** The address to listen on. */
  readonly host: string;
  /** The host by which others reach this machine. Undefined: the one on which the server listens. */
  readonly meshHost: string | undefined;
  readonly publicUrl: readonly string[];
  readonly addressing: Addressing;
  readonly allowEgress: EgressList;
  /** Those of the first village. Their names are reserved from the start. */
  readonly residents: readonly Guide[];
}

export type Relay = ReturnType<typeof createRelay>;

const goingAwayText = "the relay is going away";
/** How long open calls may take when the relay stops. */
const drainMs = 1000;

export function createRelay(deps: RelayDeps, settings: RelaySettings) {
  const { clock, metrics, bus, blocklist, sources, villages } = deps;
  const { addressing, residents } = settings;
  const residentKeys = new Map(residents.map(({ name, publicKey }) => [name, publicKey]));
  const announced = watchAnnouncements(deps, villages.first, villages.first.chaus.cancel);
  const addresses = createAddresses(deps, settings, (...call) => routes.fromOutside(...call));
  // No nara from outside is in the other villages, so their naras need no port.
  const inside = createHostAddresses(insideDomain, meshPort);
  const addressesIn = (village: number) => (village === firstVillage ? addresses : inside);
  const present = createPresentNaras({
    clock,
    bus,
    sources,
    addressesIn,
    onArrival: (nara, village) => villages.plazaOf(village)?.chaus.cancel(nara),
  });
  const visitors = () =>
    [...present.byName.values()].filter(({ source }) => source !== sources.residents);
  const names = createNameOwners({
    ...deps,
    presentKeyOf: (name) => residentKeys.get(name) ?? present.byName.get(name)?.publicKey,
    metKeyOf: async (name) =>
      (await deps.embeddedNaras.provenKeyOf(name)) ?? announced.firstNamed(name)?.publicKey,
    unprovenKeyOf: async (name) => (await deps.embeddedNaras.lookUp(name))?.publicKey,
  });
  const egress = createEgress({
    ...deps,
    announced,
    allowed: settings.allowEgress,
    hint: createEgressHint(deps.log, addressing),
    openInternet: openInternetOf(clock, settings),
  });
  const routes = createRoutes({ ...deps, egress, present, addressesIn });
  const directoryOf = (guidesOf: GuidesOf) => (asker: NaraInVillage) =>
    directoryFor({ ...deps, present, announced, names, guidesOf }, asker);
  const activeUsers = deps.store.table(tables.activeUsers);
  const markActive = (name: string): void => void activeUsers.put(name, new Uint8Array());
  const sessionDeps = { ...deps, names, present, routes, markActive };
  const newPermit = createReadPermits();
  let isStopping = false;

  blocklist.onChange(() => {
    for (const { name, publicKey, dismiss } of visitors())
      if (blocklist.hasNara(name, publicKey)) dismiss(closeCode.policy, blocklist.reason);
  });
  deps.erasures.onChange(() => {
    announced.forget(deps.erasures);
    present.forget(deps.erasures);
  });
  // A nara may stay connected for longer than these entries last.
  const renewal = setInterval(() => {
    for (const nara of present.byName.values()) names.renew(nara, nara.source.quota);
    for (const { name } of visitors()) markActive(name);
  }, tables.activeUsers.keptMs / 2);

  return {
    /** Returns the handler of WebSockets at `/tunnel`, whose `host` is the `host:port` that the nara has called. */
    serveTunnels: (api: Api, guidesOf: GuidesOf) => (connection: Connection, host: string) => {
      // The reason may be a name, or a text of the nara, so it cannot be a label.
      connection.onClose((reason) => reason !== "" && metrics.refuse("a tunnel that was closed"));
      if (isStopping) connection.close(closeCode.goingAway, goingAwayText);
      else
        void startSession(
          { ...sessionDeps, api, guidesOf, directoryFor: directoryOf(guidesOf) },
          connection,
          host,
        );
    },
    names,
    /** The resident gets its address soon (`onChange`), and has it until it leaves. */
    connectResident(
      resident: NaraInVillage,
      guidesOf: GuidesOf,
    ): MeshTransport & { leave(): void } {
      const source = sources.residents;
      const route = routes.fromNara(resident, source);
      const directory = directoryOf(guidesOf)(resident);
      const mesh = createResidentMesh({ clock, source, newPermit, route, directory });
      let leavePresent: Cancel = () => {};
      const arrived = present.add({
        ...resident,
        source,
        dismiss: (_code, reason) => mesh.setAddress("", reason),
        welcome(address, leave) {
          leavePresent = leave;
          mesh.setAddress(address, "");
          return mesh.call;
        },
      });
      return { ...mesh.transport, leave: () => void arrived.then(() => leavePresent()) };
    },
    /** Whether this nara has a tunnel to this server now, or has opened one to another server of the cluster. */
    hasVisitor: (name: string) =>
      (present.byName.has(name) || present.hasComeElsewhere(name)) && !residentKeys.has(name),
    /** For `/metrics`. */
    gauges: (): MetricsSample["gauges"] => ({
      tunnels: visitors().length,
      residents: present.byName.size - visitors().length,
      streams: routes.open.calls,
      held_bytes: sources.heldBytes(),
      addresses: addresses.count(),
      announcements: announced.count(),
      plaza_heard: announced.isConnected() ? 1 : 0,
      bus_exchanges: routes.open.onBus,
    }),
    /** Waits a moment for open calls, and then closes all tunnels. */
    async stop() {
      isStopping = true;
      clearInterval(renewal);
      addresses.stop();
      await waitUntil(clock, drainMs, () => routes.open.calls === 0);
      for (const { dismiss } of visitors()) dismiss(closeCode.goingAway, goingAwayText);
      await announced.stop();
    },
  };
}

function createAddresses(
  { clock, sources, metrics, rules }: RelayDeps,
  { addressing, host, meshHost }: RelaySettings,
  call: Routes["fromOutside"],
): MeshAddresses {
  if (addressing.mode === "inside") return createHostAddresses(insideDomain, meshPort);
  if (addressing.mode === "hosts") {
    const server = createIngress({
      sources,
      metrics,
      // `Host` must name a nara.
      refusalOf: rules.refusalOfWebsite,
      async call(source, head, ...rest) {
        const name = addresses.nameAt(head.authority.toLowerCase());
        return name === undefined ? undefined : call(name, source, head, ...rest);
      },
    });
    const addresses = createHostAddresses(addressing.domain, addressing.port, { host, server });
    return addresses;
  }
  return createPortAddresses({
    range: addressing.range,
    host,
    announcedHost: meshHost ?? hostOfListening(host),
    clock,
    createServer: (name) =>
      createIngress({
        sources,
        metrics,
        refusalOf: rules.refusalOf,
        call: async (...all) => (await call(name, ...all)) ?? refuse("unreachable"),
      }),
  });
}

function hostOfListening(host: string): string {
  if (host === "0.0.0.0" || host === "::") return "localhost";
  return host.includes(":") ? `[${host}]` : host;
}
