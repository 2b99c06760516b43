/**
 * A nara: an identity, its services, and a runtime that uses the ports of a host.
 *
 * @example
 * const nara = createNara({ identity: createIdentity(soul, "alice"), ports });
 * nara.watch((delta) => show(delta));
 * nara.start();
 */
import { type Cancel, createLogger, type DeviceStore, type Ports } from "./base/ports.ts";
import { alwaysEnglish, type CurrentTexts } from "./base/texts.ts";
import { encodeBase64 } from "./codec/base64.ts";
import { withKnownId } from "./events/sync-event.ts";
import type { MemoryProfile } from "./identity/host.ts";
import type { Identity } from "./identity/identity.ts";
import { createVault } from "./identity/seal.ts";
import { exportableEvents } from "./ledger/queries.ts";
import type { CreateEndpoint } from "./mesh/endpoints/endpoint.ts";
import { createNaraRequests, type WebApiFactory } from "./nara-requests.ts";
import type { Neighbour } from "./neighbours/neighbour.ts";
import { createRuntime, type Runtime } from "./runtime/runtime.ts";
import type { ApiOf, Service } from "./runtime/service.ts";
import { asMethods, joinTables } from "./runtime/service-api.ts";
import { createSettings, type EarlierLife, type SettingsOptions } from "./runtime/settings.ts";
import { scopeClock } from "./runtime/timers.ts";
import { connectivityService } from "./services/connectivity.ts";
import { historyService } from "./services/history/history.ts";
import { ownCloutService } from "./services/own-clout/own-clout.ts";
import { presenceService } from "./services/presence/presence.ts";
import { listServices, type ServiceCommands } from "./services/service-list.ts";
import type { MemoryOwner } from "./sync/dump.ts";
import { liveViewsService } from "./view/live-views.ts";
import { timelineService } from "./view/timeline.ts";
import type { MeView, TransportChoice } from "./view/view.ts";
import { createViewFeed } from "./view/view-feed.ts";
import type { NaraView, NaraViewDelta } from "./view/view-parts.ts";
import type { WebApi } from "./web-api/web-api.ts";

export type { WebApiFactory } from "./nara-requests.ts";

export interface NaraDeps extends SettingsOptions {
  readonly identity: Identity;
  readonly ports: Ports;
  /** The language of the view and of refusals. The default is English. */
  readonly texts?: CurrentTexts;
  /** Mesh endpoints that not every nara has, such as `residentEndpoints`. Pages do not load their code. */
  readonly extraEndpoints?: readonly CreateEndpoint[];
  /** Services besides those of services/service-list.ts, with their views and commands. */
  readonly extraServices?: readonly Service[];
  /** Persists the user data. Without it, the data is only in memory and in the synced copy. */
  readonly device?: DeviceStore | undefined;
  /** Turns the web API on from the start. It is off by default. */
  readonly webApi?: WebApiFactory;
}

/** The commands of its services are methods too, for example `tease` and `play`. */
export interface Nara extends MemoryOwner, ServiceCommands {
  readonly name: string;
  readonly runtime: Runtime;
  /**
   * Changes how much the nara remembers. Events that no longer fit are forgotten in several steps.
   */
  setMemory(memory: MemoryProfile): void;
  /**
   * Changes the transport mode. The nara joins or leaves the plaza, and starts or stops sending
   * zines.
   */
  setTransport(choice: TransportChoice): void;
  /** Turns the web API on, or off with undefined. It answers at the mesh address. */
  setWebApi(create: WebApiFactory | undefined): void;
  /**
   * Connects to the plaza, and runs until `stop`. If the connection is lost, it is opened again.
   */
  start(): void;
  /** Undefined while it is off. */
  readonly webApi: WebApi | undefined;
  /** What it knows about another nara. */
  neighbour(name: string): Neighbour | undefined;
  /** All known naras, in the order in which they became known. */
  neighbours(): readonly Neighbour[];
  /**
   * Says chau before it returns, and then leaves the plaza. Afterwards no timer remains,
   * and commands are refused unless they only read. Those that are still running are refused too.
   */
  stop(): Promise<void>;
  /** For a nara that goes on elsewhere, or immediately again. Others notice nothing. */
  stopWithoutChau(): Promise<void>;
  /** Fetches the most important events since a time. @param sinceNs Unix nanoseconds */
  catchUp(sinceNs: bigint): void;
  /** Keeps the part `clout` of the view up to date. See services/own-clout/own-clout.ts. */
  readonly followClout: ApiOf<typeof ownCloutService>["follow"];
  /** When it was born, its restarts and its uptime. */
  life(): EarlierLife;
  view(): NaraView;
  /** Only this part of the view, which takes less time. */
  me(): MeView;
  /** Calls `listener` with each change of the view. Call `view()` at the same moment. Exceptions are logged. */
  watch(listener: (delta: NaraViewDelta) => void): Cancel;
  /** Sends throttled changes of the view to the listeners now. */
  flushView(): void;
}

export function createNara(options: NaraDeps): Nara {
  const { identity, texts = alwaysEnglish } = options;
  const log = createLogger(options.ports.log, "nara");
  const clock = scopeClock(options.ports.clock, log);
  const ports: Ports = { ...options.ports, clock };
  const settings = createSettings(options, identity, ports);
  const { transport } = settings;
  const keyPair = ports.crypto.keyPair(identity.soul.seed);

  const runtime = createRuntime({
    settings,
    vault: createVault(identity.soul.seed, ports.random),
    device: options.device,
    ports,
    keyPair,
    identity,
    me: { name: identity.name, id: identity.id, publicKey: encodeBase64(keyPair.publicKey) },
    texts,
    services: listServices([timelineService, liveViewsService, ...(options.extraServices ?? [])]),
  });
  const presence = runtime.apiOf(presenceService);
  const connectivity = runtime.apiOf(connectivityService);
  const feed = createViewFeed(runtime, clock, log);

  const requests = createNaraRequests(
    { ports, keyPair, runtime, settings },
    options.extraEndpoints,
  );
  const setWebApi: Nara["setWebApi"] = (create) => {
    requests.setWebApi(create);
    connectivity.showWebApi(create !== undefined);
  };
  setWebApi(options.webApi);

  let stopAnswering: Cancel = () => {};
  let stopping: Promise<void> | undefined;
  const stop = (): Promise<void> => {
    stopping ??= runtime.stop().finally(stopAnswering).finally(clock.close);
    return stopping;
  };

  const joinOrLeavePlaza = (): void => runtime.setPlazaEnabled(transport.mode() !== "gossip");
  joinOrLeavePlaza();
  transport.onChange(joinOrLeavePlaza);

  const nara: Omit<Nara, keyof ServiceCommands> = {
    name: identity.name,
    runtime,
    setMemory: settings.setMemory,
    setTransport: connectivity.chooseTransport,
    setWebApi,
    start() {
      stopAnswering = ports.mesh.serve(requests.handle);
      void runtime.start().then((started) => {
        if (!started.ok) log.error(started.refusal);
      });
    },
    stop,
    stopWithoutChau() {
      presence.omitChau();
      return stop();
    },
    catchUp: runtime.apiOf(historyService).catchUp,
    followClout: runtime.apiOf(ownCloutService).follow,
    life() {
      const { startTimeS, restarts, lastRestartS, totalUptimeS } = presence.own.life();
      return { startTimeS, restarts, lastRestartS, totalUptimeS };
    },
    get webApi() {
      return requests.webApi();
    },
    neighbour: presence.neighbour,
    neighbours: presence.neighbours,
    view: feed.view,
    me: runtime.apiOf(liveViewsService).views.me,
    watch: feed.watch,
    flushView: feed.flush,
    memories: () =>
      exportableEvents(runtime.ledger).map((event) => withKnownId(event, runtime.keyring.idOf)),
    remember: (events) => runtime.intake.take(events, { path: "import", from: identity.name }),
  };
  return joinTables([asMethods(runtime.commands)], nara) as Nara;
}
