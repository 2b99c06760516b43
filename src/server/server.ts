/**
 * The whole server, as a list of its parts (docs/explanation/server.md). They start from top to bottom, and
 * stop in the opposite order, also if one of them cannot start.
 */
import type { Server as HttpsServer } from "node:https";
import type { Server } from "node:net";
import { accept, type Outcome, refuse } from "../nara/base/outcome.ts";
import type { Log, Ports } from "../nara/base/ports.ts";
import type { MemoryProfile } from "../nara/identity/host.ts";
import type { Identity } from "../nara/identity/identity.ts";
import type { Nara } from "../nara/nara.ts";
import { firstVillage } from "../tunnel/handshake.ts";
import { serveStatus } from "./admin/status.ts";
import { createApi } from "./api/api.ts";
import { openPushNotifier } from "./api/push.ts";
import { createContext } from "./base/context.ts";
import type { MetricsSample } from "./base/metrics.ts";
import { createCensus } from "./cluster/census.ts";
import { openCluster } from "./cluster/cluster.ts";
import { openBlocklist } from "./entry/blocklist.ts";
import { hostAndPort, listenOn, readCertificate, renewCertificate } from "./entry/http-server.ts";
import { createRequestRules } from "./entry/request-rules.ts";
import { createSources, type SourceLimits } from "./entry/sources.ts";
import { openErasures } from "./erasure/erasures.ts";
import type { Options } from "./options/options.ts";
import { createTcpServer, labelOf } from "./plaza/plaza.ts";
import { openBridge, openUplink } from "./plaza/uplink.ts";
import { createHomes, createVillages } from "./plaza/villages.ts";
import { createPushEgress } from "./relay/egress.ts";
import { openInternetOf, resolveHost } from "./relay/egress-policy.ts";
import { createRelay } from "./relay/relay.ts";
import { createEmbeddedNaras } from "./residents/embedded-naras.ts";
import { createHeapGuard, watchHeap } from "./residents/heap-guard.ts";
import { guideOf, prepareResidents } from "./residents/own-residents.ts";
import { chooseResidents } from "./residents/souls.ts";
import { watchCapacity } from "./store/capacity.ts";
import { upgradeFormat } from "./store/format.ts";
import { tables } from "./store/store.ts";
import { findDomainChange } from "./web/domain-change.ts";
import { openPatCounter } from "./web/embed-routes.ts";
import { createStaticPages } from "./web/static-pages.ts";
import { startWebApis } from "./web/web-apis.ts";
import { createWebServer } from "./web/web-server.ts";

export interface ServerDeps {
  readonly options: Options;
  readonly log: Log;
  /** The built page. */
  readonly pageFolder: string;
  /** Benchmarks replace `limits.source`. */
  readonly sourceLimits?: SourceLimits;
  createResident(identity: Identity, ports: Ports, memory: MemoryProfile): Nara;
}

export interface RunningServer {
  /** The URL to open in a browser. */
  readonly url: string;
  /** The plaza's addresses for others. */
  readonly plazaAddresses: readonly string[];
  /** Names of the residents. */
  readonly residents: readonly string[];
  /** URLs of the residents' web APIs, in the order of the residents. Empty while they are off. */
  readonly webApis: readonly string[];
  /** Writes the residents' memories into the file that the options name, and logs the result. */
  dump(): Promise<void>;
  /** Residents say chau, all connections are closed, and memories are written if the options say so. */
  stop(): Promise<void>;
}

/** A refusal is one line for people. It says what prevents the start. */
export async function startServer(deps: ServerDeps): Promise<Outcome<RunningServer>> {
  const stops: (() => unknown)[] = [];
  const stop = async (): Promise<void> => {
    for (const stopPart of stops.splice(0).reverse()) await stopPart();
  };
  try {
    return accept({ ...(await startComponents(deps, (step) => void stops.push(step))), stop });
  } catch (error) {
    await stop();
    if (error instanceof StartRefused) return refuse(error.message);
    throw error;
  }
}

async function startComponents(
  { options, log, pageFolder, sourceLimits, createResident }: ServerDeps,
  atStop: (stop: () => unknown) => void,
): Promise<Omit<RunningServer, "stop">> {
  const { host, publicUrl, embedOn, certificateFiles, mesh } = options;
  const context = createContext(log);
  const domainChange = findDomainChange(options);
  const pages = must(createStaticPages(pageFolder, publicUrl[0], embedOn, domainChange));
  const certificate = certificateFiles && must(readCertificate(certificateFiles));

  // What the server keeps, and how it reaches other servers.
  const cluster = must(await openCluster(context, options));
  atStop(cluster.close);
  must(await upgradeFormat(cluster.store, options.soulsFile));
  const erasures = await openErasures({ ...context, ...cluster });
  atStop(erasures.stop);
  const { bus, leases } = cluster;
  const { store } = erasures;
  const isInCluster = options.nats.length > 0;
  const census = createCensus(context.clock, bus);
  atStop(census.stop);
  atStop(serveStatus(bus, census));
  const first = must(await chooseResidents({ ...context, store }, options));
  atStop(() => first.release?.());
  const { identities } = first;

  // Who may come in, and how much.
  const blocklist = await openBlocklist({ store, bus, log }, options);
  atStop(blocklist.stop);
  const trustedProxies = options.trustProxy;
  const { maxTableBytes } = store;
  const sources = createSources({
    ...context,
    maxTableBytes,
    blocklist,
    trustedProxies,
    sourceLimits,
  });
  atStop(sources.waitForClosing);
  const rules = createRequestRules({ ...options, ...context, usesTls: certificate !== undefined });
  const shared = { ...context, store, bus, blocklist, erasures, sources, rules };

  // Where naras meet.
  const remote = { urls: options.plaza, insecure: options.plazaInsecure };
  const uplink = remote.urls.length === 0 ? undefined : must(await openUplink(context, remote));
  const villages = createVillages({
    ...shared,
    leases,
    census,
    websites: embedOn.map((website) => new URL(website).hostname),
    uplinkOf: (village) =>
      (village === firstVillage ? uplink : undefined) ??
      (isInCluster ? openBridge(bus, labelOf(village)) : undefined),
  });
  atStop(villages.stop);
  const homes = createHomes({ store, villages, villageSize: options.villageSize });

  // What the server does for its visitors.
  const sendPush =
    mesh &&
    createPushEgress({
      ...shared,
      allowed: options.allowEgress,
      openInternet: openInternetOf(context.clock, { ...options, addressing: mesh }),
      resolve: resolveHost,
    });
  const notifier = sendPush && (await openPushNotifier({ ...shared, publicUrl, send: sendPush }));
  atStop(() => notifier?.stop());
  const pats = openPatCounter(shared);
  const embeddedNaras = createEmbeddedNaras({ store, bus, homes });
  const guides = identities.map((identity) => guideOf(context.crypto, identity));
  const relay =
    mesh &&
    createRelay(
      { ...shared, villages, homes, embeddedNaras },
      { ...options, addressing: mesh, residents: guides },
    );
  atStop(() => relay?.stop());
  const api = createApi({
    ...shared,
    isSyncEnabled: options.sync,
    refusesFriendRequests: options.strangers === "hidden",
    ownerOf: async (name) => relay?.names.ownerOf(name),
    villageOf: homes.homeOf,
    lookUp: embeddedNaras.lookUp,
    takePats: pats.take,
    notify: notifier?.notify,
    pushHandlers: notifier?.handlers,
  });
  atStop(api.stop);

  // The residents.
  const residents = must(
    await prepareResidents({
      ...shared,
      options,
      identities,
      homes,
      embeddedNaras,
      relay,
      createResident,
    }),
  );

  // Monitoring.
  const troubles = () =>
    troublesOf({ plaza: villages.first.trouble(), bus: bus.trouble(), store: store.trouble() });
  const sample = async (): Promise<MetricsSample> => {
    const usage = await store.usage();
    const gauges = {
      ...relay?.gauges(),
      ...villages.gauges(),
      ...census.gauges(),
      ready: troubles().length === 0 ? 1 : 0,
      daily_active_users: usage.get(tables.activeUsers.name)?.entries,
      waiting_mail: usage.get(tables.mail.name)?.entries,
    };
    return { gauges, tables: usage };
  };
  if (options.metrics) context.metrics.watchProcess();
  atStop(watchCapacity(context, store));

  // The ports.
  const web = createWebServer({
    ...shared,
    pages,
    domainChange,
    pats,
    strangers: options.strangers,
    operator: { contact: options.contact, termsUrl: options.termsUrl },
    tls: certificate?.secureContext,
    admitToPlaza: villages.admit,
    admitTunnel: relay?.serveTunnels(api, residents.guidesOf),
    findNara: async (name) => (blocklist.hasNara(name) ? undefined : embeddedNaras.find(name)),
    troubles,
    metricsText: options.metrics ? async () => context.metrics.text(await sample()) : undefined,
  });
  const listen = async (server: Server, port: number, optionToChange: string) => {
    atStop(() => server.close());
    return must(await listenOn(server, { host, port, optionToChange }));
  };
  const port = await listen(web, options.port, "--port");
  if (certificate !== undefined) renewCertificate(web as HttpsServer, certificate, log);
  const tcp = createTcpServer(sources, (client) =>
    villages.first.admit(client, residents.recentMessagesOn),
  );
  const tcpPort =
    options.plazaTcp === undefined
      ? undefined
      : await listen(tcp, options.plazaTcp, "--plaza-tcp PORT, or --plaza-tcp off");
  const apis = options.api === undefined ? [] : residents.webApis();
  const webApis = must(await startWebApis({ ...shared, host, port: options.api ?? 0, apis }));
  atStop(webApis.stop);

  // The residents come last and leave first.
  await first.save?.();
  villages.startHosting(residents.start);
  atStop(() => villages.stopHosting().then(residents.dump));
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
    dump: residents.dump,
  };
}

const troublesOf = (parts: Readonly<Record<string, string>>): readonly string[] =>
  Object.entries(parts).flatMap(([part, why]) => (why === "" ? [] : `the ${part} is lost`));

class StartRefused extends Error {}

function must<Part>(started: Outcome<Part>): Part {
  if (!started.ok) throw new StartRefused(started.refusal);
  return started.value;
}
