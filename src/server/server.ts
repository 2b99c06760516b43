/** The whole server: the page, the plaza or a proxy to one, the relay and the residents. */
import type { Server as HttpsServer } from "node:https";
import { createServer, type Server, type Socket } from "node:net";
import type { Hono } from "hono";
import { createSystemClock } from "../adapters/clock.ts";
import { createNodeCrypto, createServerCrypto } from "../adapters/crypto/server-crypto.ts";
import { noMesh } from "../adapters/no-mesh.ts";
import { createStreamPlaza } from "../adapters/plaza/mqtt-node.ts";
import type { PlazaUrl } from "../adapters/plaza/plaza-url.ts";
import { createSystemRandom } from "../adapters/random.ts";
import type { Guide } from "../nara/base/mesh-transport.ts";
import { maxGuides } from "../nara/base/mesh-transport.ts";
import { accept, type Outcome, refuse } from "../nara/base/outcome.ts";
import type { Clock, Log, Plaza, Ports, Random } from "../nara/base/ports.ts";
import { encodeBase64 } from "../nara/codec/base64.ts";
import type { Identity } from "../nara/identity/identity.ts";
import { isQuiet } from "../nara/identity/manners.ts";
import type { MemoryProfile } from "../nara/identity/memory-mode.ts";
import { createBrokerBus } from "./bus/broker-bus.ts";
import type { Bus } from "./bus/bus.ts";
import { connectNats } from "./bus/nats-broker.ts";
import { type Certificate, readCertificate, renewCertificate } from "./entry/certificate.ts";
import { type ConnectionTotals, connectionTotals, quarterPerSource } from "./entry/connections.ts";
import { createEntryRules, type EntryRules } from "./entry/entry-rules.ts";
import { hostAndPort, listenOn, stopListening } from "./entry/listen.ts";
import {
  type ClientCountLimits,
  newConnections,
  type PlazaClientLimits,
  plazaClientLimits,
  readAheadOfPausedBytes,
  stateFilesFirstWrittenMs,
  stateFilesWrittenEveryMs,
} from "./limits.ts";
import type { Options } from "./options.ts";
import { type ClientConnection, tcpClient } from "./plaza/client-connection.ts";
import { startEmbeddedPlaza } from "./plaza/embedded-plaza.ts";
import { createPlazaProxy } from "./plaza/plaza-proxy.ts";
import { createSharedLimits, type SharedLimits } from "./plaza/shared-limits.ts";
import { villageMemory } from "./plaza/village-residents.ts";
import { createVillages } from "./plaza/villages.ts";
import { createAnnouncements } from "./relay/announcements.ts";
import type { MeshLimits } from "./relay/limits.ts";
import { egressLimits, meshLimits } from "./relay/limits.ts";
import { createMetrics } from "./relay/metrics.ts";
import { createRelayMesh } from "./relay/relay-mesh.ts";
import { watchForSleep } from "./residents/after-sleep.ts";
import { startDailyLife } from "./residents/daily-life.ts";
import { createEmbeddedNaras } from "./residents/embedded-naras.ts";
import { createHeapGuard, watchHeap } from "./residents/heap-guard.ts";
import { createLineFile } from "./residents/line-file.ts";
import { createMemories } from "./residents/memories.ts";
import { minuteOfDay } from "./residents/node-host.ts";
import { sendReportsOfEarlierNaras } from "./residents/old-reports.ts";
import { withOutageLog } from "./residents/outage-log.ts";
import { recentHeyTheres } from "./residents/recent-hey-theres.ts";
import { type ChosenResidents, chooseResidents } from "./residents/resident-souls.ts";
import { createResidentUptimes } from "./residents/resident-uptimes.ts";
import { type Resident, type Residents, startResidents } from "./residents/residents.ts";
import { createVisitorUptimes } from "./residents/visitor-uptimes.ts";
import { createVisitors } from "./residents/visitors.ts";
import { startWebApiServers, type WebApiServers } from "./residents/web-api-servers.ts";
import { createWelcome } from "./residents/welcome.ts";
import { createStaticPages } from "./web/static-pages.ts";
import { createWebServer } from "./web/web-server.ts";

export interface ServerParts {
  readonly options: Options;
  readonly log: Log;
  /** The built page. */
  readonly pageFolder: string;
  readonly limits?: PlazaClientLimits | undefined;
  readonly clientCounts?: ClientCountLimits | undefined;
  readonly meshLimits?: MeshLimits | undefined;
  /** Limits of connections. Without them, they follow from what the system allows. */
  readonly connections?: ConnectionTotals | undefined;
  /** The souls of the residents if the options name no file. Undefined in tests. */
  readonly defaultSoulsFile?: string | undefined;
  /** @param memory how much it remembers. By default, the options say it. */
  createResident(identity: Identity, ports: Ports, memory?: MemoryProfile): Resident;
}

export interface RunningServer {
  /** The URL to open in a browser. */
  readonly url: string;
  /** The plaza's addresses for others. */
  readonly plazaAddresses: readonly string[];
  /** Names of the residents. */
  readonly residents: readonly string[];
  /**
   * URLs of the residents' web APIs, in the order of the residents. Empty while the web APIs are
   * off.
   */
  readonly webApis: readonly string[];
  /**
   * Handles an error that no code caught. Returns true if it came from the plaza's broker, which
   * was then restarted.
   */
  recover(error: unknown): boolean;
  /** Writes the residents' memories into the file that the options name, and logs the result. */
  dump(): Promise<void>;
  /**
   * Residents say chau, all connections are closed, and memories are written if the options say so.
   */
  stop(): Promise<void>;
}

/** The server's own plaza, or a proxy to a remote one. */
interface ServerPlaza {
  /** The plaza for residents. */
  readonly plaza: Plaza;
  readonly addresses: readonly string[];
  admit(client: ClientConnection): void;
  /** The sender names in the messages of the proxy's clients. Only a remote plaza has this function. */
  senderNames?(): readonly string[];
  /** Replaces the broker. Returns false if it runs elsewhere, or broke too often. */
  restart(reason: string): boolean;
  stop(): Promise<void>;
}

/** A refusal is one line for people. It says what prevents the start. */
export async function startServer(parts: ServerParts): Promise<Outcome<RunningServer>> {
  const pages = createStaticPages(
    parts.pageFolder,
    parts.options.publicUrls[0],
    parts.options.embedOn,
  );
  if (!pages.ok) return pages;
  const residents = await chooseResidents({
    options: parts.options,
    defaultFile: parts.defaultSoulsFile,
    random: createSystemRandom(),
    log: parts.log,
  });
  if (!residents.ok) return residents;
  const { release } = residents.value;
  const server = await startWith(parts, pages.value, residents.value);
  if (!server.ok) {
    release();
    return server;
  }
  const { stop } = server.value;
  return accept({ ...server.value, stop: () => stop().finally(release) });
}

async function startWith(
  parts: ServerParts,
  pages: Hono,
  { identities, file: soulsFile, storeNewSouls }: ChosenResidents,
): Promise<Outcome<RunningServer>> {
  const { options } = parts;
  const memories = createMemories({
    options,
    log: parts.log,
    expected: identities.length,
    soulsFile,
  });
  const usable = await memories.checkFiles();
  if (!usable.ok) return usable;
  const certificate = openCertificate(options);
  if (!certificate.ok) return certificate;
  const metrics = createMetrics();
  const entries = createEntryRules({
    ownHosts: [
      options.host,
      ...(options.meshHost === undefined ? [] : [options.meshHost]),
      ...(options.mesh?.mode === "hosts" ? [options.mesh.domain] : []),
    ],
    isAddressUnknown: options.isAddressUnknown,
    usesTls: certificate.value !== undefined,
    publicUrls: options.publicUrls,
    origins: options.origins,
    trustedProxies: options.trustedProxies,
    log: parts.log,
    count: metrics.refuse,
  });
  const connections = parts.connections ?? connectionTotals();
  const sharedLimits = createSharedLimits(parts.limits ?? plazaClientLimits, parts.log);
  /** The plaza opens before the residents start. */
  let joinedResidents: Residents["joined"] = () => [];
  const clock = createSystemClock();
  const recentMessagesOn = (topic: string) =>
    recentHeyTheres(topic, joinedResidents(), clock.nowNs());
  const openedPlaza =
    options.plaza === undefined
      ? await openOwnPlaza(parts, sharedLimits, entries, {
          maxConnections: connections.plazaTcp,
          recentMessagesOn,
        })
      : await openRemotePlaza(parts, sharedLimits, options.plaza);
  if (!openedPlaza.ok) return openedPlaza;
  const plaza = openedPlaza.value;

  const random = createSystemRandom();
  const crypto = createServerCrypto(createNodeCrypto(clock));
  const villages = createVillages({
    clock,
    random,
    crypto,
    log: parts.log,
    sharedLimits,
    createResident: (identity, ports) => parts.createResident(identity, ports, villageMemory),
    names: options.embedOn.map((website) => new URL(website).hostname),
  });
  const bus = await openBus(parts, clock, random);
  if (!bus.ok) {
    await plaza.stop();
    return bus;
  }
  const guides: readonly Guide[] = identities.slice(0, maxGuides).map(({ name, soul }) => ({
    name,
    publicKey: encodeBase64(crypto.keyPair(soul.seed).publicKey),
  }));
  const announcements =
    options.mesh === undefined
      ? undefined
      : createAnnouncements({ plaza: plaza.plaza, clock, crypto, random });
  const mesh =
    options.mesh === undefined
      ? undefined
      : createRelayMesh({
          announcements,
          bus: bus.value,
          allowEgress: options.allowEgress,
          clock,
          random,
          crypto,
          log: parts.log,
          metrics,
          entries,
          host: options.host,
          meshHost: options.meshHost,
          publicUrls: options.publicUrls,
          addressing: options.mesh,
          guides,
          limits: { ...(parts.meshLimits ?? meshLimits), maxCallersOfAll: connections.mesh },
          egressLimits: { ...egressLimits, maxOpenOfAll: connections.egress },
        });
  const embeddedNaras = createEmbeddedNaras(
    soulsFile === undefined ? undefined : createLineFile(`${soulsFile}.embedded`, parts.log),
  );
  const web = createWebServer({
    admitTunnel: mesh?.admit,
    metrics: options.metrics ? mesh?.metrics : undefined,
    pages,
    findNara: embeddedNaras.find,
    entries,
    certificate: certificate.value,
    admit: (client, village) =>
      village === "" ? plaza.admit(client) : villages.admit(village, client),
  });
  entries.limitConnections(
    { ...quarterPerSource(connections.web), newPerAddress: newConnections },
    "too many connections to the page",
  )(web);
  const port = await listenOn(web, {
    host: options.host,
    port: options.port,
    optionToChange: "--port",
  });
  const closeAll = async (): Promise<void> => {
    await mesh?.stop();
    await announcements?.stop();
    await bus.value?.stop();
    await plaza.stop();
  };
  if (!port.ok) {
    await closeAll();
    return port;
  }
  if (certificate.value !== undefined) {
    renewCertificate(web as HttpsServer, certificate.value, parts.log);
  }
  const webApis = await openWebApis(options, identities, entries, connections.webApi);
  if (!webApis.ok) {
    await stopListening(web);
    await closeAll();
    return webApis;
  }

  await storeNewSouls();
  const hasOwnPlaza = options.plaza === undefined;
  const fileParts = {
    startedNs: clock.nowNs(),
    clock,
    crypto,
    log: parts.log,
    residents: identities,
    hasOwnPlaza,
  };
  const uptimes = createResidentUptimes({
    ...fileParts,
    // A page depends on this server only if it uses both its tunnel and its plaza proxy. Only the tunnel
    // proves the name.
    dependentNames: () => {
      const onPlaza = new Set(plaza.senderNames?.());
      return (mesh?.visitorNames() ?? []).filter((name) => onPlaza.has(name));
    },
    file: soulsFile === undefined ? undefined : `${soulsFile}.uptimes`,
  });
  const historyFiles =
    soulsFile === undefined
      ? [uptimes]
      : [
          createVisitors({ ...fileParts, file: `${soulsFile}.visitors` }),
          uptimes,
          createVisitorUptimes({ ...fileParts, file: `${soulsFile}.visits` }),
        ];
  const areResidentsQuiet = (): boolean => isQuiet(options.residentSettings.manners, minuteOfDay());
  const welcome = createWelcome({ clock, random, isQuiet: areResidentsQuiet });
  const residents = startResidents({
    identities,
    clock,
    random,
    crypto,
    plaza: plaza.plaza,
    log: parts.log,
    // A remote plaza is older than the residents, so they must learn from the naras there.
    guides: hasOwnPlaza ? guides : [],
    create: parts.createResident,
    meshOf: ({ name, soul }) =>
      mesh?.connectResident({ name, publicKey: crypto.keyPair(soul.seed).publicKey }) ?? noMesh,
    prepare: async (resident) => {
      for (const file of historyFiles) await file.introduceTo(resident);
    },
    onJoined: (name, resident) => {
      embeddedNaras.add(resident);
      // On a remote plaza, other servers would welcome the same naras.
      if (hasOwnPlaza) welcome.add(resident);
      webApis.value?.connectApi(name, resident.webApi);
      void memories.bringBack(name, resident);
    },
  });
  joinedResidents = residents.joined;
  const stopDailyLife =
    hasOwnPlaza && !options.calmResidents
      ? startDailyLife({
          clock,
          random,
          residents: residents.joined,
          isQuiet: areResidentsQuiet,
          arrivedAtMs: welcome.arrivedAtMs,
          nextTopic: welcome.nextTopic,
        })
      : undefined;
  const stopHeapGuard = watchHeap(
    createHeapGuard({
      clock,
      log: parts.log,
      memory: options.residentSettings.memory,
      residents: residents.joined,
    }),
  );
  const sleepWatch = watchForSleep({
    clock,
    hasOwnPlaza,
    residents: residents.joined,
    reportSleep: () => uptimes.reportSleep(residents.joined()),
  });
  const stopReportsOfEarlierNaras = hasOwnPlaza
    ? undefined
    : sendReportsOfEarlierNaras({ ...fileParts, joined: residents.joined });
  const writeStateFiles = async (): Promise<void> => {
    await sleepWatch.check();
    await Promise.all(
      [...historyFiles, embeddedNaras].map((file) => file.write(residents.joined())),
    );
  };
  const firstWriteTimer = setTimeout(writeStateFiles, stateFilesFirstWrittenMs);
  const stateFilesTimer = setInterval(writeStateFiles, stateFilesWrittenEveryMs);
  const hostText = hostAndPort(options.host, port.value);
  const isTls = certificate.value !== undefined;
  return accept({
    url: `${isTls ? "https" : "http"}://${hostText}/`,
    plazaAddresses: [
      `${isTls ? "wss" : "ws"}://${shownHost(options, port.value)}/mqtt`,
      ...plaza.addresses,
    ],
    residents: residents.names,
    webApis: webApis.value?.urls ?? [],
    recover: (error) =>
      isBrokerError(error) &&
      [plaza, villages].map(({ restart }) => restart(String(error))).includes(true),
    dump: () => memories.write(residents.joined()),
    stop: async () => {
      sleepWatch.stop();
      stopReportsOfEarlierNaras?.();
      clearTimeout(firstWriteTimer);
      clearInterval(stateFilesTimer);
      await sleepWatch.check();
      stopHeapGuard();
      welcome.stop();
      stopDailyLife?.();
      await mesh?.publishWaitingChaus();
      await residents.stop();
      await writeStateFiles();
      await webApis.value?.stop();
      const webStopped = stopListening(web);
      await mesh?.stop();
      await bus.value?.stop();
      await announcements?.stop();
      await villages.stop();
      await plaza.stop();
      web.closeAllConnections();
      await webStopped;
      await memories.write(residents.joined());
    },
  });
}

/** `host:port` for other naras and tools. */
const shownHost = ({ lanAddresses, host }: Options, port: number): string =>
  hostAndPort(lanAddresses[0] ?? host, port);

const openCertificate = ({ certificateFiles }: Options): Outcome<Certificate | undefined> =>
  certificateFiles === undefined ? accept(undefined) : readCertificate(certificateFiles);

async function openWebApis(
  { host, api }: Options,
  identities: readonly Identity[],
  entries: EntryRules,
  maxConnections: number,
): Promise<Outcome<WebApiServers | undefined>> {
  if (api === undefined) return accept(undefined);
  const names = identities.map(({ name }) => name);
  return startWebApiServers({ host, port: api, names, entries, maxConnections });
}

async function openBus(
  { options, log }: ServerParts,
  clock: Clock,
  random: Random,
): Promise<Outcome<Bus | undefined>> {
  if (options.bus === undefined) return accept(undefined);
  const broker = await connectNats({ url: options.bus, log });
  return broker.ok ? accept(createBrokerBus({ broker: broker.value, clock, random })) : broker;
}

async function openOwnPlaza(
  parts: ServerParts,
  sharedLimits: SharedLimits,
  entries: EntryRules,
  overTcp: { readonly maxConnections: number; recentMessagesOn(topic: string): readonly string[] },
): Promise<Outcome<ServerPlaza>> {
  const { options } = parts;
  const embedded = startEmbeddedPlaza({
    sharedLimits,
    limits: parts.limits,
    clientCounts: parts.clientCounts,
  });
  const addresses: string[] = [];
  let tcp: Server | undefined;
  if (options.plazaTcp !== undefined) {
    tcp = createServer({ highWaterMark: readAheadOfPausedBytes }, (socket: Socket) => {
      // MQTT has no headers, so a trusted proxy names no client.
      const source = entries.sourceOf({ socket, headers: {} });
      embedded.admit({ ...tcpClient(socket, source), recentMessagesOn: overTcp.recentMessagesOn });
      // If a turn continues a client that the plaza has paused, the plaza pauses it again after one piece.
      entries.takeTurns(socket, source);
    });
    entries.limitConnections(
      { ...quarterPerSource(overTcp.maxConnections), newPerAddress: newConnections },
      "too many connections to the plaza over TCP",
    )(tcp);
    const port = await listenOn(tcp, {
      host: options.host,
      port: options.plazaTcp,
      optionToChange: "--plaza-tcp PORT, or --plaza-tcp off",
    });
    if (!port.ok) {
      await embedded.stop();
      return port;
    }
    addresses.push(`mqtt://${shownHost(options, port.value)}`);
  }
  return accept({
    plaza: createStreamPlaza({ address: "this server's own plaza", open: embedded.openStream }),
    addresses,
    admit: embedded.admit,
    restart: embedded.restart,
    stop: async () => {
      const tcpStopped = tcp === undefined ? undefined : stopListening(tcp);
      await embedded.stop();
      await tcpStopped;
    },
  });
}

async function openRemotePlaza(
  parts: ServerParts,
  sharedLimits: SharedLimits,
  url: PlazaUrl,
): Promise<Outcome<ServerPlaza>> {
  const { options, log } = parts;
  const proxy = createPlazaProxy({
    url,
    credentials: { user: options.plazaUser, password: options.plazaPassword },
    insecure: options.plazaInsecure,
    sharedLimits,
    limits: parts.limits,
    clientCounts: parts.clientCounts,
  });
  if (!proxy.ok) return proxy;
  const probed = await proxy.value.testConnection();
  if (!probed.ok) return refuse(`the plaza ${url.address} cannot be joined: ${probed.refusal}`);
  return accept({
    plaza: withOutageLog(proxy.value.plaza, log),
    addresses: [url.address],
    admit: proxy.value.admit,
    senderNames: proxy.value.senderNames,
    restart: () => false,
    stop: async () => proxy.value.stop(),
  });
}

/**
 * The broker can overflow the stack. Any other error is the broker's if its stack trace contains
 * the broker's files.
 */
function isBrokerError(error: unknown): boolean {
  if (!(error instanceof Error)) return false;
  const fromBroker = /[\\/]node_modules[\\/](aedes|mqemitter|qlobber|fastparallel)/;
  return error instanceof RangeError || fromBroker.test(error.stack ?? "");
}
