/**
 * Assembles a nara from an identity, its services (one per feature) and the runtime, which routes
 * their messages. All I/O goes through the ports (clock, cryptography, plaza, mesh) that the
 * calling program provides. The "view" is the nara's state as plain data, for a UI to show.
 *
 * @example
 * const nara = createNara({ identity: createIdentity(soul, "alice"), ports });
 * nara.watch((delta) => show(delta));
 * nara.start();
 */

import { type Cancel, createLogger, type Logger, type Ports } from "./base/ports.ts";
import { encodeBase64 } from "./codec/base64.ts";
import { withKnownId } from "./events/sync-event.ts";
import type { MemoryProfile } from "./identity/host.ts";
import type { Identity } from "./identity/identity.ts";
import { createVault } from "./identity/seal.ts";
import { exportableEvents } from "./ledger/queries.ts";
import type { CreateEndpoint } from "./mesh/endpoints/endpoint.ts";
import type { TransportChoice } from "./mesh/transport-mode.ts";
import { createNaraRequests, type WebApiFactory } from "./nara-requests.ts";
import type { Neighbour } from "./neighbours/neighbour.ts";
import type { NaraStatus } from "./neighbours/status.ts";
import { createRuntime, type Runtime } from "./runtime/runtime.ts";
import type { Service } from "./runtime/service.ts";
import { asMethods, type CommandsOf, joinTables, type ViewsOf } from "./runtime/service-api.ts";
import type { StartResult } from "./runtime/service-host.ts";
import { createSettings, type EarlierLife, type SettingsOptions } from "./runtime/settings.ts";
import { createTimers, type Timers } from "./runtime/timers.ts";
import type { TraceEntry } from "./runtime/trace.ts";
import { createViewFeed, type ViewDelta } from "./runtime/view-feed.ts";
import { presenceService } from "./services/presence/presence.ts";
import { listServices, type ProtocolService } from "./services/service-list.ts";
import type { EventArchive, EventStorage } from "./sync/dump.ts";
import type { WebApi } from "./web-api/web-api.ts";

export type { WebApiFactory } from "./nara-requests.ts";

export interface NaraDeps<Added extends Service = Service> extends SettingsOptions {
  readonly identity: Identity;
  readonly ports: Ports;
  /**
   * Additional mesh endpoints, such as `residentEndpoints`. They are injected, so that the browser
   * bundle omits them.
   */
  readonly extraEndpoints?: readonly CreateEndpoint[];
  /** The services to run in addition to those of the protocol (services/service-list.ts). */
  readonly services?: readonly Added[];
  /** Enables the web API from the start. Default: disabled. */
  readonly webApi?: WebApiFactory;
}

/**
 * A nara. The commands of its services are exposed as methods, for example `tease`.
 *
 * @typeParam Added the union of the services that the host has added
 */
export type Nara<Added extends Service = never> = NaraCore<ViewsOf<ProtocolService | Added>> &
  CommandsOf<ProtocolService | Added>;

/** The members of a nara other than its commands. */
export interface NaraCore<View, Delta = ViewDelta<View>> extends EventArchive {
  readonly name: string;
  readonly personality: Identity["personality"];
  readonly runtime: Runtime;
  /**
   * Changes the memory profile, which sets the capacity of the ledger. Excess events are evicted
   * incrementally.
   */
  setMemory(memory: MemoryProfile): void;
  /**
   * Changes the transport mode. The nara joins or leaves the plaza, and starts or stops sending
   * zines.
   */
  setTransport(choice: TransportChoice): void;
  /** From now on, the nara confirms an event to a peer only after `storage` has written it. */
  useEventStorage(storage: EventStorage): void;
  /** Enables the web API at the nara's mesh address. Pass undefined to disable it. */
  setWebApi(create: WebApiFactory | undefined): void;
  /**
   * Starts the services and connects to the plaza. The nara reconnects automatically until `stop`
   * is called. Resolves when the services have started, before the connection is open. An error is
   * also logged.
   */
  start(): Promise<StartResult>;
  /** Undefined while the web API is disabled. */
  readonly webApi: WebApi | undefined;
  /** Returns the record of another nara; undefined if that nara is unknown. */
  neighbour(name: string): Neighbour | undefined;
  /** Returns all known naras, in the order in which they became known. */
  neighbours(): readonly Neighbour[];
  /**
   * Publishes a chau synchronously, and then disconnects from the plaza. Once the promise resolves,
   * all timers are cancelled. Pending and new commands then fail, unless they only read data.
   */
  stop(): Promise<void>;
  /**
   * Stops without publishing a chau, so that peers see no interruption. Use it if the same nara
   * restarts at once or continues on another device.
   */
  stopWithoutChau(): Promise<void>;
  /** Returns this nara's first start time, restarts and total uptime. */
  life(): EarlierLife;
  /** Returns the status that this nara publishes in its newspapers. */
  status(): NaraStatus;
  /** Returns the current views of all services. */
  view(): View;
  /**
   * Calls `listener` with a delta for each change of the view. To get the matching snapshot, call
   * `view()` in the same tick. Exceptions in the listener are logged.
   *
   * @param onFailure called instead if the changed views of a service cannot be read
   */
  watch(listener: (delta: Delta) => void, onFailure?: (service: Service) => void): Cancel;
  /** Sends pending view changes to the listeners immediately, bypassing the throttle. */
  flushView(): void;
  /**
   * Calls `listener` for everything that the nara sends, receives, drops, stores and forgets from
   * now on. It is called in the middle of that work, so it must not run commands.
   */
  trace(listener: (entry: TraceEntry) => void): Cancel;
}

/** @throws if a service uses a name that is taken, or if its `setup` throws */
export function createNara<Added extends Service = never>(options: NaraDeps<Added>): Nara<Added> {
  const log = createLogger(options.ports.log, "nara");
  const timers = createTimers(options.ports.clock, log);
  try {
    const core = assembleNara(options, timers, log);
    return joinTables<object>([asMethods(core.runtime.commands)], core) as Nara<Added>;
  } catch (error) {
    // Cancel the timers of the services that have already been set up.
    timers.close();
    throw error;
  }
}

function assembleNara(options: NaraDeps, timers: Timers, log: Logger): NaraCore<object> {
  const { identity } = options;
  const clock = { ...options.ports.clock, after: timers.after };
  const ports: Ports = { ...options.ports, clock };
  const settings = createSettings(options, identity, ports);
  const { transport } = settings;
  const keyPair = ports.crypto.keyPair(identity.soul.seed);

  const runtime = createRuntime({
    settings,
    vault: createVault(identity.soul.seed, ports.random),
    ports,
    keyPair,
    identity,
    me: { name: identity.name, id: identity.id, publicKey: encodeBase64(keyPair.publicKey) },
    services: listServices(options.services ?? []),
  });
  const presence = runtime.apiOf(presenceService);
  const feed = createViewFeed(runtime, clock, log);

  const requests = createNaraRequests(
    { ports, keyPair, runtime, settings },
    options.extraEndpoints,
  );
  requests.setWebApi(options.webApi);

  let stopServing: Cancel = () => {};
  let stopping: Promise<void> | undefined;
  const stop = (): Promise<void> => {
    stopping ??= runtime.stop().finally(stopServing).finally(timers.close);
    return stopping;
  };

  const joinOrLeavePlaza = (): void => runtime.setPlazaEnabled(transport.mode() !== "gossip");
  joinOrLeavePlaza();
  transport.onChange(joinOrLeavePlaza);

  return {
    name: identity.name,
    personality: identity.personality,
    runtime,
    setMemory: settings.setMemory,
    setTransport: transport.choose,
    setWebApi: requests.setWebApi,
    async start() {
      stopServing = ports.mesh.serve(requests.handle);
      const started = await runtime.start();
      if (!started.ok) log.error(started.error, started.cause);
      return started;
    },
    stop,
    stopWithoutChau() {
      presence.omitChau();
      return stop();
    },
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
    status: () => presence.own.status(),
    watch: feed.watch,
    flushView: feed.flush,
    trace: runtime.tracer.listen,
    dumpEvents: () =>
      exportableEvents(runtime.ledger).map((event) => withKnownId(event, runtime.keyring.idOf)),
    restoreEvents: (events) =>
      runtime.ingestion.ingest(events, { path: "import", from: identity.name }),
    whileRestoring: requests.whileRestoring,
    useEventStorage: requests.useEventStorage,
  };
}
