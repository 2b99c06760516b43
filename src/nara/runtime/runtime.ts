/**
 * Assembles the runtime, which connects the services with the plaza and the mesh, and starts and stops
 * it. Messages do not pass through this file: receiver.ts reads them, and emitter.ts sends them.
 * The runtime knows no single service and no view. They subscribe to its events.
 */

import { createListeners, isolated } from "../base/listeners.ts";
import type { Outcome } from "../base/outcome.ts";
import {
  type Cancel,
  createLogger,
  type DeviceStore,
  type KeyPair,
  type Ports,
} from "../base/ports.ts";
import { noServer } from "../base/server-api.ts";
import { alwaysEnglish, type CurrentTexts } from "../base/texts.ts";
import { utf8 } from "../codec/utf8.ts";
import { eventKinds } from "../events/sync-event.ts";
import type { Identity } from "../identity/identity.ts";
import type { Vault } from "../identity/seal.ts";
import { createMesh } from "../mesh/mesh.ts";
import { createUserData } from "../user-data/user-data.ts";
import { createAirmail } from "./airmail.ts";
import { createRegistry, type Self } from "./behaviour.ts";
import { createCalls, createEmitter } from "./emitter.ts";
import { createMemory } from "./memory.ts";
import { createPlazaConnection, peerTopic } from "./plaza-connection.ts";
import { createReceiver } from "./receiver.ts";
import type { Service, TimelineNote } from "./service.ts";
import { checkedCommands, scopeCommands } from "./service-api.ts";
import { createServiceHost, type ViewChange } from "./service-host.ts";
import type { NaraSettings } from "./settings.ts";

export interface RuntimeDeps {
  readonly me: Self;
  readonly identity: Identity;
  readonly keyPair: KeyPair;
  readonly vault: Vault;
  readonly ports: Ports;
  readonly device?: DeviceStore | undefined;
  readonly texts?: CurrentTexts;
  readonly settings: NaraSettings;
  readonly services: readonly Service[];
  /** See `ServiceHostDeps`. */
  readonly stubs?: ReadonlyMap<Service, object>;
}

export type Runtime = ReturnType<typeof createRuntime>;

export function createRuntime(deps: RuntimeDeps) {
  const { me, identity, keyPair, vault, ports, settings, texts = alwaysEnglish } = deps;
  const { clock, random, crypto } = ports;
  const { personality } = identity;
  const isReadOnly = (): boolean => settings.manners.readOnly;
  const log = createLogger(ports.log, "runtime");
  const memory = createMemory(deps, log);
  const { keyring, neighbourStore, drops, clockSkew } = memory;
  const mesh = createMesh({
    transport: ports.mesh,
    peers: memory.peers,
    neighbours: neighbourStore.all,
    me: { name: me.name, keyPair },
    keyring,
    clock,
    crypto,
    log,
    isReadOnly,
    countDrop: drops.count,
    noteSkew: clockSkew.note,
  });
  const registry = createRegistry(Object.values(eventKinds));
  /** Complete when the services have registered their messages. */
  const plazaFilters = () => [...registry.filters, peerTopic(me.name)];
  const calls = createCalls(clock);
  const contacts = createListeners<string>(log);
  const viewChanges = createListeners<ViewChange>(log);
  const notes = createListeners<TimelineNote>(log);
  let hasStarted = false;
  let hasStopped = false;
  let isPlazaEnabled = true;
  let stopForgetting: Cancel | undefined;

  const pathDeps = { me, personality, memory, registry, calls, log };
  const receiver = createReceiver({
    ...pathDeps,
    ports,
    onMissingKey: (name) => void mesh.resolveKey(name),
  });
  const { intake } = receiver;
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
    onSubscribeRefused: (filter) => log.warn(`The plaza refuses the subscription to ${filter}.`),
  });
  const emitter = createEmitter({
    ...pathDeps,
    keyPair,
    clock,
    connection,
    mesh,
    isReadOnly,
    isStopping: () => hasStopped,
  });
  /** A nara that has left the plaza on purpose hears of others in zines. */
  const updateListening = (): void =>
    memory.setListening(hasStarted && (!isPlazaEnabled || connection.isOpen()));
  connection.onChange(updateListening);
  const publishEcho = (text: string): boolean =>
    !isReadOnly() && connection.publish(peerTopic(me.name), utf8(text), 0);

  const userData = createUserData({
    device: deps.device,
    publicKey: me.publicKey,
    clock,
    texts,
    warn: log.warn,
  });

  /** What both the services and the owner of the runtime use. */
  const state = {
    me,
    keyring,
    neighbourStore,
    trust: memory.trust,
    lives: memory.lives,
    listening: memory.listening,
    ledger: memory.ledger,
    projections: memory.projections,
    ignoredTeases: memory.ignoredTeases,
    drops,
    mesh,
    userData,
  };

  const services = createServiceHost({
    services: deps.services,
    stubs: deps.stubs,
    ports,
    addHandler: receiver.on,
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
      texts,
      server: ports.server ?? noServer,
      seal: vault.seal,
      open: vault.open,
      airmail: createAirmail(keyPair, vault, receiver.verifier),
      neighbours: neighbourStore.all,
      isQuiet: settings.isQuiet,
      contact(name) {
        contacts.notify(name);
        // The claimed id is used until the neighbour has signed one.
        const id = keyring.idOf(name) || neighbourStore.get(name)?.status.id;
        return id && id !== me.id ? { name, id } : undefined;
      },
      onContact: contacts.add,
      intake: {
        ...intake,
        take(events, source) {
          const taken = intake.take(events, source);
          ports.mesh.keepMemoryUntil?.(taken);
          return taken;
        },
      },
      plaza: connection,
      preview: receiver.preview,
      register(behaviour) {
        registry.add(behaviour);
        return behaviour;
      },
      inboxHandled: receiver.handled,
      sendEcho: () => receiver.sendEcho(publishEcho),
      onErased: memory.onErased,
      onEvent: memory.eventListeners.add,
      addNote: notes.notify,
      onNote: notes.add,
      clockSkewMs: clockSkew.medianMs,
    },
  });

  const commands = scopeCommands(
    checkedCommands([...services.apis.values()], texts, isReadOnly),
    texts,
    () => hasStopped,
  );

  return {
    ...state,
    intake,
    /** The topic filters of all events and messages. */
    plazaFilters: plazaFilters(),
    /** What each service offers to the owner. */
    apis: services.apis,
    apiOf: services.apiOf,
    commands: commands.all,
    /**
     * Starts the services in order, and then connects to the plaza. If one service cannot start,
     * those before it are stopped.
     */
    async start(): Promise<Outcome<void>> {
      stopForgetting = memory.followErasures();
      const outcome = await services.start();
      hasStarted = outcome.ok;
      updateListening();
      if (hasStopped) await services.stop();
      else if (hasStarted && isPlazaEnabled) connection.start();
      return outcome;
    },
    /**
     * Stops the services in reverse order, and then leaves the plaza. The last service has stopped
     * when this function returns its promise.
     */
    async stop(): Promise<void> {
      hasStopped = true;
      stopForgetting?.();
      await services.stop();
      commands.cancelAll();
      calls.cancelAll();
      await connection.stop();
    },
    plaza: connection.state,
    reconnectPlazaNow: connection.reconnectNow,
    /** Connects to the plaza, or stays away from it. */
    setPlazaEnabled(isWanted: boolean): void {
      isPlazaEnabled = isWanted;
      updateListening();
      if (!isWanted) connection.leave(() => texts().unreachable.offPlaza);
      else if (hasStarted && !hasStopped) connection.start();
    },
    receiveFromPeer: receiver.receiveFromPeer,
    /** Resolves when no message is waiting. For tests. */
    settled: receiver.settled,
    /** One of the `views` of this service has changed. */
    onViewChange: viewChanges.add,
  };
}
