/**
 * The composition root of the server (docs/explanation/server.md). Components start in the order in
 * which they appear here, and stop in reverse order. If one fails to start, those before it are
 * stopped.
 */
import type { Server as HttpsServer } from "node:https";
import type { Server } from "node:net";
import type { Log, Ports } from "../nara/base/ports.ts";
import { err, ok, type Result } from "../nara/base/result.ts";
import type { MemoryProfile } from "../nara/identity/host.ts";
import type { Identity } from "../nara/identity/identity.ts";
import type { Nara } from "../nara/nara.ts";
import { firstVillage } from "../tunnel/handshake.ts";
import { serveStatus } from "./admin/status.ts";
import { createApi } from "./api/api.ts";
import { openPushNotifier } from "./api/push.ts";
import { createClosableClock, createContext } from "./base/context.ts";
import type { MetricsSample } from "./base/metrics.ts";
import { type Cluster, openCluster } from "./cluster/cluster.ts";
import { createOccupancy } from "./cluster/occupancy.ts";
import { openBlocklist } from "./entry/blocklist.ts";
import { type ClientIpLimits, createClientIps } from "./entry/client-ips.ts";
import { hostAndPort, listenOn, readCertificate, renewCertificate } from "./entry/http-server.ts";
import { createRequestRules } from "./entry/request-rules.ts";
import { openErasures } from "./erasure/erasures.ts";
import { capabilitiesOf } from "./options/capabilities.ts";
import type { Options } from "./options/options.ts";
import { createTcpServer, labelOf } from "./plaza/plaza.ts";
import { openBridge, openUplink } from "./plaza/uplink.ts";
import { createVillageAssignments, createVillages } from "./plaza/villages.ts";
import { createPushEgress } from "./relay/egress.ts";
import { publicAddressFilterOf, resolveHost } from "./relay/egress-policy.ts";
import { createRelay } from "./relay/relay.ts";
import { createEmbeddedNaras } from "./residents/embedded-naras.ts";
import { createHeapGuard, watchHeap } from "./residents/heap-guard.ts";
import { chooseResidents } from "./residents/souls.ts";
import { bootstrapPeerOf, prepareResidents } from "./residents/village-residents.ts";
import { watchCapacity } from "./store/capacity.ts";
import { ensureFormat } from "./store/format.ts";
import { StoreError } from "./store/store.ts";
import { createStoredNames } from "./store/stored-names.ts";
import { tables } from "./store/tables.ts";
import { findDomains } from "./web/domains.ts";
import { openPatCounter } from "./web/embed-routes.ts";
import { createStaticPages } from "./web/static-pages.ts";
import { startWebApis } from "./web/web-apis.ts";
import { createWebServer } from "./web/web-server.ts";

export interface ServerDeps {
  readonly options: Options;
  readonly log: Log;
  /** The folder with the built web app. */
  readonly pageFolder: string;
  /** Overrides the limits per client IP. For benchmarks. */
  readonly clientIpLimits?: ClientIpLimits;
  /** Replaces the store, the bus and the leases that the options select. For fault injection. */
  readonly cluster?: Cluster | undefined;
  createResident(identity: Identity, ports: Ports, memory: MemoryProfile): Nara;
}

export interface RunningServer {
  /** The URL to open in a browser. */
  readonly url: string;
  /** The MQTT URLs at which other clients can reach the plaza. */
  readonly plazaAddresses: readonly string[];
  /** The names of the first village's residents, the naras that the server runs itself. */
  readonly residents: readonly string[];
  /** The URLs of the residents' web APIs, in the same order. Empty if web APIs are disabled. */
  readonly webApis: readonly string[];
  /** Writes the residents' events to the file of `--export-events`, and logs the result. */
  exportEvents(): Promise<void>;
  /**
   * Shuts down gracefully: the residents say chau, their state is written, and all connections are
   * closed.
   */
  stop(): Promise<void>;
}

/**
 * Starts the server. An error is a one-line message for the operator that says why startup failed.
 */
export async function startServer(deps: ServerDeps): Promise<Result<RunningServer>> {
  const stops: (() => unknown)[] = [];
  const stopComponents = async (): Promise<void> => {
    for (const stopComponent of stops.toReversed()) await stopComponent();
  };
  let stopping: Promise<void> | undefined;
  const stop = (): Promise<void> => {
    stopping ??= stopComponents();
    return stopping;
  };
  try {
    return ok({ ...(await startComponents(deps, (step) => void stops.push(step))), stop });
  } catch (error) {
    await stop();
    if (error instanceof StartupError) return err(error.message);
    if (error instanceof StoreError) return err(`the store cannot be used: ${error.message}`);
    throw error;
  }
}

async function startComponents(
  deps: ServerDeps,
  atStop: (stop: () => unknown) => void,
): Promise<Omit<RunningServer, "stop">> {
  const { options, log, pageFolder, clientIpLimits, createResident } = deps;
  const { host, publicUrl, embedOn, certificateFiles, mesh } = options;
  const clock = createClosableClock();
  atStop(clock.close);
  const context = createContext(log, clock);
  const pages = unwrapOrThrow(createStaticPages(pageFolder, publicUrl[0], embedOn));
  const certificate = certificateFiles && unwrapOrThrow(readCertificate(certificateFiles));

  // Storage and clustering.
  const cluster = deps.cluster ?? unwrapOrThrow(await openCluster(context, options));
  atStop(cluster.close);
  unwrapOrThrow(await ensureFormat(cluster.store));
  // Entries expire only in open tables, so also open those that the options leave unused.
  for (const spec of Object.values(tables)) cluster.store.table(spec);
  const erasures = await openErasures({ ...context, ...cluster });
  atStop(erasures.stop);
  const { bus, leases } = cluster;
  const { store } = erasures;
  const isInCluster = options.nats.length > 0;
  const occupancy = createOccupancy(context.clock, bus);
  atStop(occupancy.stop);
  atStop(serveStatus(bus, occupancy, options.maxUsers));
  const first = unwrapOrThrow(await chooseResidents({ ...context, store }, options));
  atStop(() => first.release?.());
  const { identities } = first;
  const capabilities = capabilitiesOf(options, store, identities.length);
  const bootstrapPeers = identities.map((identity) => bootstrapPeerOf(context.crypto, identity));
  const names = createStoredNames({ store, clock, residents: bootstrapPeers });

  // Access control and rate limits.
  const blocklist = await openBlocklist({ store, bus, log }, options);
  atStop(blocklist.stop);
  const trustedProxies = options.trustProxy;
  const clientIps = createClientIps({
    ...context,
    storeSize: { maxTableBytes: store.maxTableBytes, maxUsers: options.maxUsers },
    blocklist,
    trustedProxies,
    clientIpLimits,
  });
  atStop(clientIps.closeAll);
  const rules = createRequestRules({ ...options, ...context, usesTls: certificate !== undefined });
  const shared = { ...context, store, bus, blocklist, erasures, names, clientIps, rules };

  // Villages, each with its own plaza.
  const externalBroker = { urls: options.plaza, insecure: options.plazaInsecure };
  const uplink =
    externalBroker.urls.length === 0
      ? undefined
      : unwrapOrThrow(await openUplink(context, externalBroker));
  const villages = createVillages({
    ...shared,
    leases,
    occupancy,
    websites: embedOn.map((website) => new URL(website).hostname),
    uplinkOf: (village) =>
      (village === firstVillage ? uplink : undefined) ??
      (isInCluster ? openBridge(bus, labelOf(village)) : undefined),
  });
  atStop(villages.stop);
  const assignments = createVillageAssignments({
    store,
    villages,
    villageSize: options.villageSize,
  });

  // Services for clients: push notifications, embeds, the relay and the server API.
  const sendPush = createPushEgress({
    ...shared,
    allowed: options.allowEgress,
    publicAddressFilter: publicAddressFilterOf(context.clock, { ...options, addressing: mesh }),
    resolve: resolveHost,
  });
  const notifier = capabilities.has("push")
    ? await openPushNotifier({ ...shared, publicUrl, send: sendPush })
    : undefined;
  atStop(() => notifier?.stop());
  const pats = openPatCounter(shared);
  const embeddedNaras = createEmbeddedNaras({ store, bus, assignments });
  const relay = createRelay(
    { ...shared, villages, assignments },
    { ...options, addressing: mesh, residents: bootstrapPeers },
  );
  atStop(relay.stop);
  const api = createApi({
    ...shared,
    capabilities,
    rejectsFriendRequests: options.strangers === "hidden",
    ownerOf: names.ownerOf,
    villageOf: assignments.assignedVillageOf,
    lookUp: embeddedNaras.lookUp,
    takePats: pats.take,
    notify: notifier?.notify,
    pushHandlers: notifier?.handlers,
  });
  atStop(api.stop);

  // The residents.
  const residents = unwrapOrThrow(
    await prepareResidents({
      ...shared,
      options,
      identities,
      assignments,
      embeddedNaras,
      relay,
      createResident,
    }),
  );

  // Monitoring.
  const outages = () =>
    describeOutages({
      plaza: villages.first.outageReason(),
      bus: bus.outage(),
      store: store.outage(),
    });
  const sample = async (): Promise<MetricsSample> => {
    const usage = await store.usage();
    const gauges = {
      ...relay.gauges(),
      ...villages.gauges(),
      ...occupancy.gauges(),
      ready: outages().length === 0 ? 1 : 0,
      daily_active_users: usage.get(tables.activeUsers.name)?.entries,
      pending_mail: usage.get(tables.mail.name)?.entries,
    };
    return { gauges, tables: usage };
  };
  if (options.metrics) context.metrics.watchProcess();
  atStop(watchCapacity(context, store));

  // Listeners.
  const web = createWebServer({
    ...shared,
    pages,
    pats,
    capabilities,
    strangers: options.strangers,
    operator: {
      contact: options.contact,
      termsUrl: options.termsUrl,
      domains: findDomains(publicUrl),
    },
    tls: certificate?.secureContext,
    admitToPlaza: villages.admit,
    admitTunnel: relay.serveTunnels(api, residents.bootstrapPeersOf),
    findNara: async (name) => (blocklist.hasNara(name) ? undefined : embeddedNaras.find(name)),
    outages,
    metricsText: options.metrics ? async () => context.metrics.text(await sample()) : undefined,
  });
  const listen = async (server: Server, port: number, optionToChange: string) => {
    atStop(() => server.close());
    return unwrapOrThrow(await listenOn(server, { host, port, optionToChange }));
  };
  const port = await listen(web, options.port, "--port");
  if (certificate !== undefined) renewCertificate(web as HttpsServer, certificate, log);
  const tcp = createTcpServer(clientIps, (client) =>
    villages.first.admit(client, residents.recentMessagesOn),
  );
  const tcpPort =
    options.plazaTcp === undefined
      ? undefined
      : await listen(tcp, options.plazaTcp, "--plaza-tcp PORT, or --plaza-tcp off");
  const apis = options.api === undefined ? [] : residents.webApis();
  const webApis = unwrapOrThrow(
    await startWebApis({ ...shared, host, port: options.api ?? 0, apis }),
  );
  atStop(webApis.stop);

  // The residents start last and stop first.
  await first.save?.();
  villages.startHosting(residents.start);
  atStop(() => villages.stopHosting().then(residents.exportEvents));
  const guarded = { villages, memory: options.memoryMode, residents: residents.running };
  atStop(watchHeap(createHeapGuard({ ...context, ...guarded })));

  const secure = certificate === undefined ? "" : "s";
  const shown = (port: number): string => hostAndPort(options.lanAddresses[0] ?? host, port);
  const otherAddresses = uplink?.addresses ?? (tcpPort ? [`mqtt://${shown(tcpPort)}`] : []);
  return {
    url: `http${secure}://${hostAndPort(host, port)}/`,
    plazaAddresses: [`ws${secure}://${shown(port)}/mqtt`, ...otherAddresses],
    residents: identities.map(({ name }) => name),
    webApis: webApis.urls,
    exportEvents: residents.exportEvents,
  };
}

const describeOutages = (
  reasons: Readonly<Record<string, string | undefined>>,
): readonly string[] =>
  Object.entries(reasons).flatMap(([component, reason]) =>
    reason === undefined ? [] : `the ${component} is unavailable`,
  );

class StartupError extends Error {}

function unwrapOrThrow<Component>(started: Result<Component>): Component {
  if (!started.ok) throw new StartupError(started.error);
  return started.value;
}
