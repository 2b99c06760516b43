/**
 * Assembles, starts and stops the runtime, which connects a nara's services (one per feature) to
 * the plaza and the mesh.
 *
 * This module contains only wiring: receiver.ts handles incoming messages, and emitter.ts sends
 * outgoing messages. The runtime does not depend on any particular service or on the view (the
 * state that the UI shows). Services and the view subscribe to the runtime instead.
 */

import { createListeners, detach, isolated } from "../base/listeners.ts";
import { type Cancel, createLogger, type KeyPair, type Ports } from "../base/ports.ts";
import { utf8 } from "../codec/utf8.ts";
import { eventKinds } from "../events/sync-event.ts";
import type { Identity } from "../identity/identity.ts";
import type { Vault } from "../identity/seal.ts";
import { createMesh, type Mesh } from "../mesh/mesh.ts";
import { findSupport } from "../neighbours/extensions.ts";
import type { Ingestion } from "../trust/ingestion.ts";
import { createRegistry, type Self } from "./behaviour.ts";
import { createEmitter, createPendingRequests } from "./emitter.ts";
import { createEventReader, type EventReader } from "./event-queries.ts";
import type { ReceiveResult } from "./inbox.ts";
import { createNetworkState, type NetworkState } from "./network-state.ts";
import { createPlazaConnection, type PlazaView, peerTopic } from "./plaza-connection.ts";
import { createReceiver } from "./receiver.ts";
import type { Service, ServiceContext } from "./service.ts";
import {
  type CheckedCommand,
  checkedCommands,
  type ServiceApi,
  scopeCommands,
} from "./service-api.ts";
import { createServiceHost, type StartResult, type ViewChange } from "./service-host.ts";
import type { NaraSettings } from "./settings.ts";
import { isExtension } from "./stages.ts";

export interface RuntimeDeps {
  readonly me: Self;
  readonly identity: Identity;
  readonly keyPair: KeyPair;
  readonly vault: Vault;
  readonly ports: Ports;
  readonly settings: NaraSettings;
  readonly services: readonly Service[];
}

/** The parts of the network state that a host may read. */
type ExposedNetworkState = Pick<
  NetworkState,
  | "directory"
  | "keyring"
  | "neighbourStore"
  | "trust"
  | "lives"
  | "offlineTracker"
  | "hazyPast"
  | "ledger"
  | "serviceKinds"
  | "eventGate"
  | "projections"
  | "ignoredEvents"
  | "drops"
  | "tracer"
  | "dropEvent"
  | "isBlocked"
>;

/** The services of one nara, their connections, and what the nara knows about the network. */
export interface Runtime extends ExposedNetworkState, EventReader, Pick<ServiceContext, "emit"> {
  readonly me: Self;
  /** Sends requests to single peers. */
  readonly mesh: Mesh;
  /** Verifies events from other naras, and adds them to the ledger. */
  readonly ingestion: Ingestion;
  /** The topic filters of all events and messages. */
  readonly plazaFilters: readonly string[];
  /** The API of each service, as returned by its `setup`. */
  readonly apis: ReadonlyMap<Service, ServiceApi>;
  /**
   * Returns the API that the `setup` of a service has returned.
   * @throws if the nara does not have the service
   */
  apiOf<Api extends object>(service: Service<Api>): Api;
  /** The commands of all services, by name. */
  readonly commands: ReadonlyMap<string, CheckedCommand>;
  /**
   * Starts the services in order, and then connects to the plaza. If a service fails to start, the
   * services that have already started are stopped.
   */
  start(): Promise<StartResult>;
  /**
   * Stops the services in reverse order, and then disconnects from the plaza. The last service
   * publishes the chau. Its `stop` is called synchronously, so that the chau is published before
   * this function returns.
   */
  stop(): Promise<void>;
  /** Returns the state of the connection to the plaza. */
  plaza(): PlazaView;
  /** Calls a listener when that state changes. */
  onPlazaChange(listener: (state: PlazaView) => void): Cancel;
  /** Skips the backoff before the next attempt to connect. */
  reconnectPlazaNow(): void;
  /** Connects to the plaza, or disconnects until the plaza is enabled again. */
  setPlazaEnabled(isEnabled: boolean): void;
  /** Handles the JSON of a service message that has arrived over the mesh. */
  receiveFromPeer(text: string): Promise<ReceiveResult>;
  /** Resolves when the inbox is empty. */
  settled(): Promise<void>;
  /** Calls a listener when a service reports a change of its `views`. */
  onViewChange(listener: (change: ViewChange) => void): Cancel;
}

/** @throws if a service uses a name that is taken, or if its `setup` throws */
export function createRuntime(deps: RuntimeDeps): Runtime {
  const { me, identity, keyPair, vault, ports, settings } = deps;
  const { clock, random, crypto } = ports;
  const { personality } = identity;
  const isReadOnly = (): boolean => settings.preferences.readOnly;
  const log = createLogger(ports.log, "runtime");
  const networkState = createNetworkState(deps, log);
  const { directory, keyring, neighbourStore, drops, tracer } = networkState;
  const mesh = createMesh({
    transport: ports.mesh,
    peers: networkState.peers,
    neighbours: neighbourStore.all,
    me: { name: me.name, keyPair },
    directory,
    clock,
    crypto,
    log,
    isReadOnly,
    countDrop: drops.count,
    tracer,
  });
  const registry = createRegistry(Object.values(eventKinds));
  /**
   * Returns the topic filters. Evaluated lazily, because services register their messages later.
   */
  const plazaFilters = () => [...registry.filters, peerTopic(me.name)];
  const requests = createPendingRequests(clock);
  const contacts = createListeners<string>(log);
  const viewChanges = createListeners<ViewChange>(log);
  const extensions = new Set<string>();
  const lifetime = new AbortController();
  let hasStarted = false;
  let hasStopped = false;
  let isPlazaEnabled = true;
  let stopForgetting: Cancel | undefined;

  const pathDeps = { me, personality, networkState, registry, requests, log };
  const receiver = createReceiver({
    ...pathDeps,
    ports,
    onMissingKey: (name) => detach(mesh.resolveKey(name), log),
  });
  const { ingestion } = receiver;
  const connection = createPlazaConnection({
    plaza: ports.plaza,
    clock,
    random,
    clientId: me.name,
    get filters() {
      return plazaFilters();
    },
    onFrame: isolated(receiver.receiveFrame, log, "Routing a message"),
    log,
    onSubscribeRejected: (filter) => log.warn(`The broker rejected the subscription to ${filter}.`),
  });
  const emitter = createEmitter({
    ...pathDeps,
    keyPair,
    clock,
    connection,
    mesh,
    isReadOnly,
    dispatch: receiver.dispatchLocal,
    isStopping: () => hasStopped,
  });
  /**
   * Records whether this nara can receive messages. A nara that has left the plaza deliberately
   * counts as connected, because it still receives zines.
   */
  const updateConnected = (): void =>
    networkState.setConnected(hasStarted && (!isPlazaEnabled || connection.isOpen()));
  connection.onChange(updateConnected);
  const publishEcho = (text: string): boolean =>
    !isReadOnly() && connection.publish(peerTopic(me.name), utf8(text), 0);

  /** The members that are exposed both to the services and to the caller of `createRuntime`. */
  const state = {
    me,
    directory,
    keyring,
    neighbourStore,
    trust: networkState.trust,
    isBlocked: networkState.isBlocked,
    lives: networkState.lives,
    offlineTracker: networkState.offlineTracker,
    hazyPast: networkState.hazyPast,
    ledger: networkState.ledger,
    serviceKinds: networkState.serviceKinds,
    eventGate: networkState.eventGate,
    projections: networkState.projections,
    ignoredEvents: networkState.ignoredEvents,
    drops,
    mesh,
    ...createEventReader(networkState, lifetime.signal),
  };

  const services = createServiceHost({
    services: deps.services,
    ports,
    addHandler(behaviour, handler) {
      if (behaviour.type === "message" && isExtension(behaviour)) extensions.add(behaviour.kind);
      receiver.on(behaviour, handler);
    },
    onViewChange: viewChanges.notify,
    shared: {
      ...state,
      ...emitter,
      identity,
      personality,
      keyPair,
      settings,
      clock,
      random,
      crypto,
      seal: vault.seal,
      open: vault.open,
      neighbours: neighbourStore.all,
      isQuiet: settings.isQuiet,
      contact(name) {
        contacts.notify(name);
        // Until the neighbour has signed an id, fall back to the unverified id from its howdy or
        // newspaper.
        const id = keyring.idOf(name) ?? neighbourStore.get(name)?.status.id;
        return id && id !== me.id ? { name, id } : undefined;
      },
      supportOf: (name, { kind }) => findSupport(state, name, kind),
      onContact: contacts.add,
      heyThereNeeded: createListeners<void>(log),
      ingestion: {
        ...ingestion,
        ingest(events, source) {
          const ingested = ingestion.ingest(events, source);
          ports.mesh.holdReadPermitUntil?.(ingested);
          return ingested;
        },
      },
      plaza: connection,
      drop: receiver.dropDispatched,
      preview: receiver.preview,
      register(behaviour) {
        registry.add(behaviour);
        return behaviour;
      },
      inboxHandled: receiver.handled,
      sendEcho: () => receiver.sendEcho(publishEcho),
      onEvent: networkState.eventListeners.add,
      extensions: () => [...extensions, ...networkState.serviceKinds.labels()],
    },
  });

  const commands = scopeCommands(
    checkedCommands([...services.apis.values()], isReadOnly),
    () => hasStopped,
  );

  return {
    ...state,
    emit: emitter.emit,
    tracer,
    dropEvent: networkState.dropEvent,
    ingestion,
    plazaFilters: plazaFilters(),
    apis: services.apis,
    apiOf: services.apiOf,
    commands: commands.all,
    async start(): Promise<StartResult> {
      stopForgetting = networkState.followErasures();
      const result = await services.start();
      hasStarted = result.ok;
      updateConnected();
      if (hasStopped) await services.stop();
      else if (hasStarted && isPlazaEnabled) connection.start();
      return result;
    },
    async stop(): Promise<void> {
      hasStopped = true;
      stopForgetting?.();
      await services.stop();
      commands.cancelAll();
      requests.cancelAll();
      lifetime.abort();
      await connection.stop();
    },
    plaza: connection.state,
    onPlazaChange: connection.onChange,
    reconnectPlazaNow: connection.reconnectNow,
    setPlazaEnabled(isEnabled: boolean): void {
      isPlazaEnabled = isEnabled;
      updateConnected();
      if (!isEnabled) connection.leave();
      else if (hasStarted && !hasStopped) connection.start();
    },
    receiveFromPeer: receiver.receiveFromPeer,
    settled: receiver.settled,
    onViewChange: viewChanges.add,
  };
}
