/**
 * Assembles the runtime, which connects the services with the plaza and the mesh, and starts and stops
 * it. Messages do not pass through this file: receiver.ts reads them, and emitter.ts sends them.
 */
import type { DropCounters } from "../base/drops.ts";
import { createListeners, isolated } from "../base/listeners.ts";
import { accept, type Outcome } from "../base/outcome.ts";
import type { Cancel, DeviceStore, KeyPair, Ports } from "../base/ports.ts";
import { alwaysEnglish, type CurrentTexts } from "../base/texts.ts";
import { utf8 } from "../codec/utf8.ts";
import { eventKinds, type SyncEvent } from "../events/sync-event.ts";
import type { Identity } from "../identity/identity.ts";
import type { Vault } from "../identity/seal.ts";
import type { Ledger } from "../ledger/ledger.ts";
import type { Listening } from "../life/listening.ts";
import type { Lives } from "../life/lives.ts";
import { createMesh, type Mesh } from "../mesh/mesh.ts";
import type { Projections } from "../projections/projections.ts";
import type { IgnoredTeases, Intake } from "../trust/intake.ts";
import type { Keyring } from "../trust/keyring.ts";
import type { Trust } from "../trust/trust.ts";
import { createUserData, type UserData } from "../user-data/user-data.ts";
import { createAirmail } from "./airmail.ts";
import { createRegistry, type Message, type Self } from "./behaviour.ts";
import { createCalls, createEmitter } from "./emitter.ts";
import { createHandlers } from "./handlers.ts";
import type { Verdict } from "./inbox.ts";
import { createLogger } from "./log.ts";
import { createMemory, type MemoryOptions } from "./memory.ts";
import { createPlazaConnection, type PlazaView, peerTopic } from "./plaza-connection.ts";
import { createReceiver } from "./receiver.ts";
import type { EventArrival, Service, Surroundings, TimelineNote } from "./service.ts";
import { type CheckedCommand, checkedCommands, type ServiceApi } from "./service-api.ts";
import { createServiceHost, type ServiceHost } from "./service-host.ts";
import type { NaraSettings } from "./settings.ts";

export interface Runtime {
  readonly me: Self;
  readonly keyring: Keyring;
  readonly trust: Trust;
  readonly lives: Lives;
  readonly listening: Listening;
  readonly ledger: Ledger;
  readonly projections: Projections;
  readonly mesh: Mesh;
  readonly intake: Intake;
  readonly ignoredTeases: Pick<IgnoredTeases, "get" | "all">;
  /** The topic filters of all events and messages. */
  readonly plazaFilters: readonly string[];
  readonly drops: DropCounters;
  /** What each service offers to the owner. */
  readonly apis: ReadonlyMap<Service, ServiceApi>;
  readonly apiOf: ServiceHost["apiOf"];
  readonly onViewChange: ServiceHost["onViewChange"];
  readonly commands: ReadonlyMap<string, CheckedCommand>;
  /**
   * Starts the services in order, and then connects to the plaza. If one service cannot start,
   * those before it are stopped.
   */
  start(): Promise<Outcome<void>>;
  /**
   * Stops the services in reverse order, and then leaves the plaza. The last service has stopped
   * when this function returns its promise.
   */
  stop(): Promise<void>;
  plaza(): PlazaView;
  readonly userData: UserData;
  /** Connects to the plaza, or stays away from it. */
  setPlazaEnabled(isWanted: boolean): void;
  /** Skips the delay before the next attempt to connect. */
  reconnectPlazaNow(): void;
  /** Handles a runtime message that was received over the mesh. */
  receiveFromPeer(text: string): Promise<Verdict>;
  /** Resolves when no message is waiting. For tests. */
  settled(): Promise<void>;
}

export interface RuntimeParts extends MemoryOptions {
  readonly ports: Ports;
  readonly keyPair: KeyPair;
  readonly vault: Vault;
  readonly device?: DeviceStore | undefined;
  readonly texts?: CurrentTexts;
  readonly identity: Identity;
  readonly settings: NaraSettings;
  /** See `ServiceHostParts`. */
  readonly stubs?: ReadonlyMap<Service, object>;
  readonly services: readonly Service[];
  /** Without them, the nara has no neighbours. */
  readonly surroundings?: Partial<Surroundings>;
  /** A service will send to this nara. @returns the id that the nara claims, if it is known */
  onContact?(name: string): string | undefined;
  /** In read-only mode, the nara only sends answers. */
  isReadOnly?(): boolean;
}

export function createRuntime(parts: RuntimeParts): Runtime {
  const { ports, me, keyPair, texts = alwaysEnglish, isReadOnly = () => false } = parts;
  const { clock, random } = ports;
  const { personality } = parts.identity;
  const log = createLogger(ports.log, "runtime");
  const memory = createMemory(parts, log);
  const { keyring, ledger, projections, trust, lives, listening, drops, clockSkew } = memory;
  const mesh = createMesh({
    transport: ports.mesh,
    neighbours: () => parts.surroundings?.neighbours?.() ?? [],
    me: { name: me.name, keyPair },
    keyring,
    tierOf: trust.tierOf,
    clock,
    crypto: ports.crypto,
    isReadOnly,
    countDrop: drops.count,
    noteSkew: clockSkew.note,
  });
  keyring.onKeyForgotten(mesh.peers.forget);
  const registry = createRegistry(Object.values(eventKinds));
  /** Complete when the services have registered their messages. */
  const plazaFilters = () => [...registry.filters, peerTopic(me.name)];
  const calls = createCalls(clock);
  const eventHandlers = createHandlers<[SyncEvent, EventArrival]>(ports.log);
  const messageHandlers = createHandlers<[Message]>(ports.log);
  const openListeners = createListeners<void>(log);
  const plazaListeners = createListeners<PlazaView>(log);
  const noteListeners = createListeners<TimelineNote>(log);
  let hasStarted = false;
  let hasStopped = false;
  let isPlazaEnabled = true;
  let stopForgetting: Cancel | undefined;

  const pathDeps = { me, personality, memory, registry, calls, messageHandlers, log };
  const receiver = createReceiver({
    ...pathDeps,
    ports,
    eventHandlers,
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
    onOpen: openListeners.notify,
    onState: isolated((state: PlazaView) => {
      updateListening();
      plazaListeners.notify(state);
    }, log),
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
  const plazaIsOpen = (): boolean => connection.state().state === "open";
  /** A nara that has left the plaza on purpose hears of others in zines. */
  const updateListening = (): void =>
    memory.setListening(hasStarted && (!isPlazaEnabled || plazaIsOpen()));
  const publishEcho = (text: string): boolean =>
    !isReadOnly() && connection.publish(peerTopic(me.name), utf8(text), 0);

  const userData = createUserData({
    device: parts.device,
    publicKey: me.publicKey,
    clock,
    texts,
    warn: log.warn,
  });

  const services = createServiceHost({
    ...parts,
    eventHandlers,
    messageHandlers,
    shared: {
      ...emitter,
      ledger,
      projections,
      keyring,
      trust,
      lives,
      listening,
      mesh,
      texts,
      airmail: createAirmail(keyPair, parts.vault, receiver.verifier),
      userData,
      take(events, source) {
        const taken = intake.take(events, source);
        ports.mesh.keepMemoryUntil?.(taken);
        return taken;
      },
      isSecondHand: intake.isSecondHand,
      arrivalOf: intake.arrivalOf,
      ignoredTeases: memory.ignoredTeases,
      refuseFalse: intake.refuseFalse,
      preview: receiver.preview,
      register(behaviour) {
        registry.add(behaviour);
        return behaviour;
      },
      inboxHandled: receiver.handled,
      sendEcho: () => receiver.sendEcho(publishEcho),
      onPlazaOpen: openListeners.add,
      onErased: memory.onErased,
      plazaIsOpen,
      plaza: connection.state,
      onPlazaChange: plazaListeners.add,
      onEvent: memory.eventListeners.add,
      addNote: noteListeners.notify,
      onNote: noteListeners.add,
      clockSkewMs: clockSkew.medianMs,
      drops,
      countDrop: drops.count,
    },
  });

  return {
    me,
    keyring,
    trust,
    lives,
    listening,
    ledger,
    projections,
    mesh,
    intake,
    userData,
    ignoredTeases: memory.ignoredTeases,
    plazaFilters: plazaFilters(),
    drops,
    apis: services.apis,
    apiOf: services.apiOf,
    onViewChange: services.onViewChange,
    commands: checkedCommands([...services.apis.values()], texts, isReadOnly),
    async start() {
      stopForgetting = memory.followErasures();
      const outcome = await services.start();
      hasStarted = outcome.ok;
      updateListening();
      if (outcome.ok && !hasStopped) {
        if (isPlazaEnabled) connection.start();
      } else if (outcome.ok) await services.stop();
      return outcome.ok ? accept(undefined) : outcome;
    },
    async stop() {
      hasStopped = true;
      stopForgetting?.();
      await services.stop();
      calls.cancelAll();
      await connection.stop();
    },
    plaza: () => connection.state(),
    reconnectPlazaNow: connection.reconnectNow,
    setPlazaEnabled(isWanted) {
      isPlazaEnabled = isWanted;
      updateListening();
      if (!isWanted) connection.leave(() => texts().unreachable.offPlaza);
      else if (hasStarted && !hasStopped) connection.start();
    },
    receiveFromPeer: receiver.receiveFromPeer,
    settled: receiver.settled,
  };
}
