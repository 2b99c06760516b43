/**
 * The whole server, as a list of its parts (docs/explanation/server.md). They start from top to bottom, and
 * stop in the opposite order, also if one of them cannot start.
 */

import type { Server as HttpsServer } from "node:https";
import type { Server } from "node:net";
import { createSystemClock } from "../adapters/clock.ts";
import { createNodeCrypto, createServerCrypto } from "../adapters/crypto/server-crypto.ts";
import { createSystemRandom } from "../adapters/random.ts";
import { accept, type Outcome, refuse } from "../nara/base/outcome.ts";
import type { Log, Plaza, Ports } from "../nara/base/ports.ts";
import type { Identity } from "../nara/identity/identity.ts";
import type { MemoryProfile } from "../nara/identity/memory-mode.ts";
import type { Service } from "../nara/runtime/service.ts";
import type { ServerContext } from "./base/context.ts";
import { limits } from "./base/limits.ts";
import { createWarn } from "./base/log.ts";
import { createMetrics } from "./base/metrics.ts";
import { createMemoryBus } from "./cluster/memory-bus.ts";
import { connectToNats } from "./cluster/nats-bus.ts";
import { watchBlocklist } from "./entry/blocklist.ts";
import { readCertificate, renewCertificate } from "./entry/certificate.ts";
import { hostAndPort, listenOn } from "./entry/listen.ts";
import { createRequestRules } from "./entry/request-rules.ts";
import type { SourceLimits } from "./entry/source.ts";
import { createSources } from "./entry/sources.ts";
import type { Options } from "./options/options.ts";
import { createPlaza } from "./plaza/plaza.ts";
import { createTcpServer } from "./plaza/tcp-server.ts";
import { openUplink } from "./plaza/uplink.ts";
import { createVillages } from "./plaza/villages.ts";
import { openInternetOf } from "./relay/open-internet.ts";
import { createPushEgress } from "./relay/push-egress.ts";
import { createRelay } from "./relay/relay.ts";
import { resolveHost } from "./relay/resolve.ts";
import { prepareResidents } from "./residents/main-residents.ts";
import { openPostOffice } from "./residents/post-office.ts";
import { openPushNotifier } from "./residents/push-notifier.ts";
import { chooseResidents } from "./residents/resident-souls.ts";
import type { Resident } from "./residents/residents.ts";
import { startVillageResidents, villageMemory } from "./residents/village-residents.ts";
import { openStore } from "./store/data-folder.ts";
import { openPatCounter } from "./web/pats.ts";
import { createStaticPages } from "./web/static-pages.ts";
import { startWebApis } from "./web/web-apis.ts";
import { createWebServer } from "./web/web-server.ts";

export interface ServerParts {
  readonly options: Options;
  readonly log: Log;
  /** The built page. */
  readonly pageFolder: string;
  /** Benchmarks replace `limits.source`. */
  readonly sourceLimits?: SourceLimits;
  createResident(
    identity: Identity,
    ports: Ports,
    memory: MemoryProfile,
    services: readonly Service[],
  ): Resident;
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
export async function startServer(parts: ServerParts): Promise<Outcome<RunningServer>> {
  const stops: (() => unknown)[] = [];
  const stop = async (): Promise<void> => {
    for (const stopPart of stops.splice(0).reverse()) await stopPart();
  };
  try {
    return accept({ ...(await startParts(parts, (one) => void stops.push(one))), stop });
  } catch (error) {
    await stop();
    if (error instanceof StartRefused) return refuse(error.message);
    throw error;
  }
}

async function startParts(
  { options, log, pageFolder, sourceLimits, createResident }: ServerParts,
  atStop: (stop: () => unknown) => void,
): Promise<Omit<RunningServer, "stop">> {
  const { host, publicUrl, embedOn, certificateFiles, mesh } = options;
  const context = createContext(log);
  const pages = must(createStaticPages(pageFolder, publicUrl[0], embedOn));
  const certificate = certificateFiles && must(readCertificate(certificateFiles));

  // What the server keeps, and how it reaches other servers.
  const store = must(await openStore(context, options.dataDir, options.isDataDirNamed));
  atStop(store.close);
  const souls = must(
    await chooseResidents({ ...context, options, defaultFile: options.soulsFile }),
  );
  atStop(souls.release);
  const urls = options.bus;
  const bus = urls.length === 0 ? createMemoryBus() : must(await connectToNats({ urls, log }));
  atStop(bus.close);

  // Who may come in, and how much.
  const blocklist = watchBlocklist(options.blocklist, log);
  atStop(blocklist.stop);
  const trustedProxies = options.trustProxy;
  const sources = createSources({ ...context, blocklist, trustedProxies, sourceLimits });
  atStop(sources.waitForClosing);
  const rules = createRequestRules({ ...options, ...context, usesTls: certificate !== undefined });
  const shared = { ...context, store, bus, blocklist, sources, rules };

  // Where naras meet.
  const sendPush =
    mesh &&
    createPushEgress({
      ...shared,
      allowed: options.allowEgress,
      openInternet: openInternetOf(context.clock, { ...options, addressing: mesh }),
      resolve: resolveHost,
    });
  const notifier = sendPush && (await openPushNotifier({ ...shared, publicUrl, send: sendPush }));
  const pats = openPatCounter(shared);
  const postOffice = openPostOffice({ store, notifier, takePats: ({ key }) => pats.take(key) });
  const create =
    (memory: MemoryProfile, ...services: readonly (() => Service)[]) =>
    (identity: Identity, ports: Ports) =>
      createResident(
        identity,
        ports,
        memory,
        services.map((one) => one()),
      );
  const residents = must(
    await prepareResidents({
      ...shared,
      options,
      souls,
      create: create(options.memoryMode, postOffice),
    }),
  );
  const remote = { urls: options.plaza, insecure: options.plazaInsecure };
  const uplink = remote.urls.length === 0 ? undefined : must(await openUplink(context, remote));
  const plaza = createPlaza(shared, { ...limits.plaza, village: "", uplink });
  atStop(plaza.stop);
  const villages = createVillages({
    ...shared,
    names: embedOn.map((website) => new URL(website).hostname),
    startResidents: (village: Plaza) =>
      startVillageResidents({ ...context, create: create(villageMemory) }, village),
  });
  atStop(villages.stop);
  const relay =
    mesh &&
    createRelay({ ...shared, plaza }, { ...options, addressing: mesh, residents: residents.keys });
  atStop(() => relay?.stop());

  // The ports.
  const web = createWebServer({
    ...shared,
    pages,
    pats,
    tls: certificate?.secureContext,
    admitToPlaza: (village, client) =>
      village ? villages.admit(village, client) : plaza.admit(client),
    admitTunnel: relay?.admit,
    findNara: (name) => (blocklist.hasNara(name) ? undefined : residents.findNara(name)),
    troubles: () => troublesOf({ plaza: plaza.trouble(), bus: bus.trouble() }),
    metricsText: options.metrics
      ? async () => context.metrics.text((await relay?.gauges()) ?? {})
      : undefined,
  });
  const listen = async (server: Server, port: number, optionToChange: string) => {
    atStop(() => server.close());
    return must(await listenOn(server, { host, port, optionToChange }));
  };
  const port = await listen(web, options.port, "--port");
  if (certificate !== undefined) renewCertificate(web as HttpsServer, certificate, log);
  const tcp = createTcpServer(sources, (client) => plaza.admit(client, residents.recentMessagesOn));
  const tcpPort =
    options.plazaTcp === undefined
      ? undefined
      : await listen(tcp, options.plazaTcp, "--plaza-tcp PORT, or --plaza-tcp off");
  const apis = options.api === undefined ? [] : residents.webApis();
  const webApis = must(await startWebApis({ ...shared, host, port: options.api ?? 0, apis }));
  atStop(webApis.stop);

  // The residents come last and leave first, after they have heard the chaus that still wait.
  const stopResidents = await residents.start(plaza, relay);
  atStop(() => stopResidents().then(residents.dump));
  atStop(plaza.flush);

  const secure = certificate === undefined ? "" : "s";
  const shown = (port: number): string => hostAndPort(options.lanAddresses[0] ?? host, port);
  const otherAddresses = uplink?.addresses ?? (tcpPort ? [`mqtt://${shown(tcpPort)}`] : []);
  return {
    url: `http${secure}://${hostAndPort(host, port)}/`,
    plazaAddresses: [`ws${secure}://${shown(port)}/mqtt`, ...otherAddresses],
    residents: residents.keys.map(({ name }) => name),
    webApis: webApis.urls,
    dump: residents.dump,
  };
}

function createContext(log: Log): ServerContext {
  const clock = createSystemClock();
  return {
    clock,
    random: createSystemRandom(),
    crypto: createServerCrypto(createNodeCrypto(clock)),
    log,
    warn: createWarn(log, clock.monotonicMs),
    metrics: createMetrics(),
  };
}

const troublesOf = (parts: Readonly<Record<string, string>>): readonly string[] =>
  Object.entries(parts).flatMap(([part, why]) => (why === "" ? [] : `the ${part} is lost`));

class StartRefused extends Error {}

function must<Part>(started: Outcome<Part>): Part {
  if (!started.ok) throw new StartRefused(started.refusal);
  return started.value;
}
