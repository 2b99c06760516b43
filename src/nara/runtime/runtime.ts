/**
 * The runtime connects the services with the plaza and the mesh. It decodes, verifies and signs
 * messages, and starts and stops the services. It does not decide what the nara sends.
 */
import { createBoundedMap, createBoundedSet } from "../base/bounded-map.ts";
import { createDropCounters, type DropCounters, type DropReason } from "../base/drops.ts";
import { maxFrameBytes } from "../base/limits.ts";
import { createListeners } from "../base/listeners.ts";
import { accept, type Outcome } from "../base/outcome.ts";
import {
  type Cancel,
  type DeviceStore,
  type KeyPair,
  noSharing,
  type PlazaFrame,
  type Ports,
} from "../base/ports.ts";
import { alwaysEnglish, type CurrentTexts } from "../base/texts.ts";
import type { TierOf } from "../base/tiers.ts";
import { createRateLimit } from "../base/token-bucket.ts";
import { fromUtf8, utf8 } from "../codec/utf8.ts";
import { type EventKindName, eventKinds, namesIn, type SyncEvent } from "../events/sync-event.ts";
import type { Identity } from "../identity/identity.ts";
import type { Vault } from "../identity/seal.ts";
import { createLedger, type Ledger } from "../ledger/ledger.ts";
import { provenOnlineMs } from "../life/fold.ts";
import { createListening, type Listening } from "../life/listening.ts";
import { createLives, type Lives } from "../life/lives.ts";
import { createMesh, type Mesh } from "../mesh/mesh.ts";
import { createProjections, type Projections } from "../projections/projections.ts";
import { createEventGate, type IntakeSource } from "../trust/gate.ts";
import {
  createIgnoredTeases,
  createIntake,
  type IgnoredTeases,
  type Intake,
} from "../trust/intake.ts";
import { createKeyring, type KeyConflict, type Keyring } from "../trust/keyring.ts";
import { createTrust, type Trust } from "../trust/trust.ts";
import { createUserData, type UserData } from "../user-data/user-data.ts";
import { createAirmail } from "./airmail.ts";
import { type Arrival, type Message, proceed, type Self, type StageTools } from "./behaviour.ts";
import { createClockSkew } from "./clock-skew.ts";
import { createEchoes } from "./echo.ts";
import { callId, createCalls, createEmitter } from "./emitter.ts";
import { createEventReader } from "./event-reader.ts";
import { createHandlers } from "./handlers.ts";
import { createInbox } from "./inbox.ts";
import { createLogger } from "./log.ts";
import { createMessageReader } from "./message-reader.ts";
import type { Verdict } from "./pipelines.ts";
import { createPlazaConnection, type PlazaView, peerTopic } from "./plaza-connection.ts";
import { type AnyBehaviour, createRegistry } from "./registry.ts";
import type { EventArrival, Preview, Service, Surroundings } from "./service.ts";
import { type CheckedCommand, checkedCommands, type ServiceApi } from "./service-api.ts";
import { createServiceHost, type ServiceHost } from "./service-host.ts";
import type { NaraSettings } from "./settings.ts";
import { createVerifier } from "./verifier.ts";

/** Verified ids that are remembered to detect repeated messages, besides those in the ledger. */
const maxVerifiedIds = 50_000;
/**
 * Ids of events that were not received from their author. Zines contain the events of five minutes
 * (events-and-ledger §7), and this is more.
 */
const maxSecondHand = 20_000;
/** The page can show how each of the latest events has arrived: at least half this many. */
const maxArrivals = 10_000;
/** Length of the part that a `Preview` gets. It contains two names of 252 bytes each. */
const previewBytes = 1024;
/**
 * Pauses before a refused message is sent again. In this time, a nara that has just started receives
 * the howdys and newspapers that contain the keys of others.
 */
const retryDelaysMs = [2500, 8000, 30_000];
/** Authors whose rate is limited at the same time. */
const maxRateKeys = 5000;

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
  /** How an event has arrived; undefined if that is forgotten, or if it is an event of this nara. */
  arrivalOf(id: string): IntakeSource | undefined;
  readonly ignoredTeases: Pick<IgnoredTeases, "get" | "all">;
  /** The topic filters of all events and messages. */
  readonly plazaFilters: readonly string[];
  readonly drops: DropCounters;
  /** What each service offers to the owner. */
  readonly apis: ReadonlyMap<Service, ServiceApi>;
  readonly apiOf: ServiceHost["apiOf"];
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
  /** See `ClockSkew`. */
  clockSkewMs(): number | null;
  /** Handles a runtime message that was received over the mesh. */
  receiveFromPeer(text: string): Promise<Verdict>;
  /** Resolves when no message is waiting. For tests. */
  settled(): Promise<void>;
}

export interface RuntimeParts {
  readonly ports: Ports;
  readonly keyPair: KeyPair;
  readonly vault: Vault;
  readonly device?: DeviceStore | undefined;
  readonly me: Self;
  readonly texts?: CurrentTexts;
  /** The soul and personality of this nara. They decide its opinions and which events it keeps. */
  readonly identity: Identity;
  readonly settings: NaraSettings;
  /** See `ServiceHostParts`. */
  readonly stubs?: ReadonlyMap<Service, object>;
  /** Largest number of events in the ledger. */
  readonly capacity: number;
  readonly services: readonly Service[];
  /** Without them, the nara has no neighbours and no timeline. */
  readonly surroundings?: Partial<Surroundings>;
  /** A service will send to this nara. @returns the id that the nara claims, if it is known */
  onContact?(name: string): string | undefined;
  onViewChange?(service: Service): void;
  /** In read-only mode, the nara only sends answers. */
  isReadOnly?(): boolean;
  onPlaza?(state: PlazaView): void;
  onDrop?(reason: DropReason): void;
  /** This nara has teased or was teased, and its personality ignores it. */
  onIgnoredTease?(tease: SyncEvent): void;
  onConflict?(conflict: KeyConflict): void;
  /** The longest silence of a nara that still counts as online. Default: five minutes. */
  patienceMsFor?(name: string): number;
  /** A message was received whose author's key is unknown. */
  onMissingKey?(name: string): void;
}

export function createRuntime(parts: RuntimeParts): Runtime {
  const { ports, me, keyPair, texts = alwaysEnglish } = parts;
  const { clock, random, sharing = noSharing, erasures } = ports;
  const guides = ports.mesh.guides ?? (() => []);
  const tierOf: TierOf = (name) => trust.tierOf(name);
  const keyring = createKeyring(me, clock.monotonicMs, {
    onConflict: parts.onConflict,
    tierOf,
    erasures,
  });
  const ledger = createLedger({
    capacity: parts.capacity,
    isKnown: (name) => keyring.keyOf(name) !== undefined,
    tierOf,
  });
  // A nara that has left the plaza on purpose hears of others in zines.
  const listening = createListening(
    clock,
    () => hasStarted && (!isPlazaEnabled || connection.state().state === "open"),
  );
  const lives = createLives({
    me: me.name,
    clock,
    ledger,
    listening,
    tierOf,
    hasGuides: () => guides().length > 0,
    canAskOthers: () => ports.mesh.address() !== "",
    patienceMsFor: parts.patienceMsFor ?? (() => provenOnlineMs),
  });
  const trust = createTrust({ ...lives, me: me.name, clock, keyring, guides });
  // A new owner of a name inherits neither the life nor the reports of the earlier one.
  keyring.onKeyForgotten(lives.forget);
  keyring.onKeyPinned(({ name, publicKey }) => ledger.forgetOnNewKey(name, publicKey));
  const projections = createProjections(ledger, parts.identity);
  const drops = createDropCounters(parts.onDrop);
  const log = createLogger(ports.log, "runtime");
  const calls = createCalls(clock);
  const clockSkew = createClockSkew();
  const mesh = createMesh({
    transport: ports.mesh,
    me: { name: me.name, keyPair },
    keyring,
    tierOf,
    clock,
    crypto: ports.crypto,
    isReadOnly: () => parts.isReadOnly?.() === true,
    countDrop: drops.count,
    noteSkew: clockSkew.note,
  });
  keyring.onKeyForgotten(mesh.peers.forget);
  const verifier = createVerifier(ports.crypto);
  const gate = createEventGate({
    clock,
    crypto: verifier,
    keyring,
    tierOf,
    me: me.name,
    onUnknown: (name) => parts.onMissingKey?.(name),
    noteSkew: clockSkew.note,
  });
  const eventHandlers = createHandlers<[SyncEvent, EventArrival]>(ports.log);
  const secondHand = createBoundedSet(maxSecondHand);
  const arrivals = createBoundedMap<IntakeSource>(maxArrivals);
  const noteArrival = ({ id }: SyncEvent, source: IntakeSource): void => arrivals.set(id, source);
  const whyFalse = new Map<
    EventKindName,
    (event: never, source: IntakeSource) => DropReason | undefined
  >();
  const ignoredTeases = createIgnoredTeases(me.name, parts.onIgnoredTease);
  const intake = createIntake({
    gate,
    ledger,
    sharing,
    erasures,
    me: me.name,
    keyring,
    tierOf,
    clock,
    personality: parts.identity.personality,
    ignoredTeases,
    countDrop: drops.count,
    // Each rule is called with events of its own kind only.
    whyFalse: (event, source) => whyFalse.get(event.kind)?.(event as never, source),
    onIgnored: noteArrival,
    // The own events that come back are from an earlier run, about which others are the witnesses.
    onProven: (event) => event.emitter !== me.name && lives.takeEvent(event),
    onTaken({ event, source, claimedId }) {
      if ("from" in source && source.from !== event.emitter) secondHand.add(event.id);
      noteArrival(event, source);
      eventHandlers.deliver(event.kind, event, { source, claimedId });
    },
  });
  const messageHandlers = createHandlers<[Message]>(ports.log);
  const previews = new Map<string, Preview>();
  const registry = createRegistry(Object.values(eventKinds));
  const openListeners: (() => void)[] = [];
  const erasureListeners = createListeners<string>();
  let hasStarted = false;
  let hasStopped = false;
  let isPlazaEnabled = true;

  const verifiedIds = createBoundedSet(maxVerifiedIds);
  const countMessage = createRateLimit(clock, maxRateKeys);
  const isWithinRate: StageTools["isWithinRate"] = (key, perMinute, sentNs = clock.nowNs()) => {
    const isOld = clock.nowNs() - sentNs > 60_000_000_000n;
    return countMessage(isOld ? `old ${key}` : key, perMinute);
  };
  const tools: StageTools = {
    me,
    keyPair,
    clock,
    keyring,
    clockSkew,
    verifiedIds,
    isWithinRate,
    verify: async (claim) => (await verifier.verify([claim]))[0] ?? false,
    publish: (topic, text, qos) => connection.publish(topic, utf8(text), qos),
    sendToPeer(message, { envelope, onError, alsoOverPlaza }) {
      const text = envelope.encode(message);
      const hasNoAddress = alsoOverPlaza && mesh.peers.addressesOf(message.to).length === 0;
      if (hasNoAddress && tools.publish(peerTopic(message.to), text, 0)) return;
      const send = async (delaysMs: readonly number[]): Promise<void> => {
        const why = await mesh.client.sendMessage(message.toId, text, message.to);
        if (why === undefined) return;
        const [delayMs, ...later] = delaysMs;
        if (delayMs !== undefined) {
          clock.after(delayMs, () => void send(later));
          return;
        }
        if (onError !== "drop") log.warn(`${message.kind} did not reach ${message.to}: ${why}`);
        calls.cancel(callId(message.id, message.to), { type: "not-sent", why });
      };
      void send(onError === "retry" ? retryDelaysMs : []);
    },
    deliver(message) {
      messageHandlers.deliver(message.kind, message);
      return proceed;
    },
  };

  const emitter = createEmitter({
    clock,
    tools,
    registry,
    ledger,
    calls,
    drops,
    log,
    personality: parts.identity.personality,
    ignoredTeases,
    isReadOnly: () => parts.isReadOnly?.() === true,
    isStopping: () => hasStopped,
    onEmitted: lives.takeEvent,
    publish: (topic, payload, qos) => connection.publish(topic, payload, qos),
  });

  /** Guides judge under any load. Else a flood on their own plaza could hide a crash and its restart from them. */
  const noteLoss = (): void => {
    if (tierOf(me.name) !== "guide") listening.noteLoss();
  };

  const onVerdict = (verdict: Verdict): void => {
    if (verdict.type === "dropped" && verdict.reason === "inbox_full") noteLoss();
    if (verdict.type === "dropped") drops.count(verdict.reason);
    if (verdict.type === "failed") log.error(`${verdict.kind}: ${verdict.error}`);
  };

  const readEvent = createEventReader({ intake, me: me.name, verifiedIds, isWithinRate, sharing });
  const readMessage = createMessageReader({
    clock,
    tools,
    calls,
    handlers: messageHandlers,
    sharing,
  });
  const inbox = createInbox({
    clock,
    keyring,
    myName: me.name,
    isNeedless: ({ kind }, text) => previews.get(kind)?.isNeedless(text) === true,
    open: (behaviour, text, arrival) =>
      behaviour.type === "event"
        ? readEvent(behaviour, text, arrival)
        : readMessage(behaviour, text, arrival),
    onVerdict,
  });

  /** Checks only the beginning of a message, before the whole message is converted to text. */
  const isNeedlessByBeginning = ({ kind }: AnyBehaviour, payload: Uint8Array): boolean => {
    const preview = previews.get(kind);
    if (preview === undefined) return false;
    const beginning = fromUtf8(payload.subarray(0, previewBytes));
    preview.onArrival(beginning);
    return preview.isNeedless(beginning);
  };

  const echoes = createEchoes({
    clock,
    publish: (text) => parts.isReadOnly?.() !== true && tools.publish(peerTopic(me.name), text, 0),
    inboxHandled: inbox.handled,
    onLost: noteLoss,
  });

  const receivePeerMessage = (text: string, arrival: Arrival): void => {
    if (!echoes.receive(text)) void inbox.receive(registry.ofPlazaMessage(text), text, arrival);
  };

  const onFrame = ({ topic, payload, retained }: PlazaFrame): void => {
    // The same object for all naras that get these bytes. So the readers can share what they decode.
    const arrival = sharing.once<Arrival>("arrival", payload, () => ({
      path: "plaza",
      topic,
      retained,
    }));
    const behaviour = registry.ofTopic(topic);
    if (payload.length > maxFrameBytes) void inbox.receive("too_large", "", arrival);
    else if (topic === peerTopic(me.name)) receivePeerMessage(fromUtf8(payload), arrival);
    else if (behaviour === undefined) void inbox.receive("wrong_topic", "", arrival);
    else if (isNeedlessByBeginning(behaviour, payload)) void inbox.receive("needless", "", arrival);
    else void inbox.receive(behaviour, fromUtf8(payload), arrival);
  };

  const userData = createUserData({
    device: parts.device,
    publicKey: me.publicKey,
    clock,
    texts,
    warn: log.warn,
  });

  const forgetErased = (): void => {
    const known = new Set([...keyring.names(), ...ledger.events().flatMap(namesIn)]);
    const names = [...known].filter((name) => erasures?.has(name, keyring.keyOf(name)));
    ledger.removeNaras(names);
    for (const name of names) {
      keyring.forget(name);
      ignoredTeases.forget(name);
      erasureListeners.notify(name);
    }
  };
  let stopForgetting: Cancel | undefined;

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
      airmail: createAirmail(keyPair, parts.vault, verifier),
      userData,
      take(events, source) {
        const taken = intake.take(events, source);
        ports.mesh.keepMemoryUntil?.(taken);
        return taken;
      },
      isSecondHand: secondHand.has,
      refuseFalse: ({ kind }, rule) => void whyFalse.set(kind, rule),
      preview: ({ kind }, preview) => void previews.set(kind, preview),
      register(behaviour) {
        registry.add(behaviour);
        return behaviour;
      },
      inboxHandled: inbox.handled,
      sendEcho: echoes.send,
      onPlazaOpen: (listener) => void openListeners.push(listener),
      onErased: (listener) => void erasureListeners.add(listener),
      plazaIsOpen: () => connection.state().state === "open",
      countDrop: drops.count,
    },
  });

  // The services have registered their messages by now.
  const plazaFilters = [...registry.filters, peerTopic(me.name)];
  const connection = createPlazaConnection({
    plaza: ports.plaza,
    clock,
    random,
    clientId: me.name,
    filters: plazaFilters,
    onFrame,
    onOpen() {
      for (const listener of openListeners) listener();
    },
    onState: (state) => parts.onPlaza?.(state),
    onSubscribeRefused: (filter) => log.warn(`The plaza refuses the subscription to ${filter}.`),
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
    arrivalOf: arrivals.get,
    ignoredTeases,
    plazaFilters,
    drops,
    apis: services.apis,
    apiOf: services.apiOf,
    commands: checkedCommands(
      [...services.apis.values()],
      texts,
      () => parts.isReadOnly?.() === true,
    ),
    async start() {
      // The backup that it has restored may be older than an erasure.
      if (erasures !== undefined) forgetErased();
      stopForgetting = erasures?.onChange(forgetErased);
      const outcome = await services.start();
      hasStarted = outcome.ok;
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
      if (!isWanted) connection.leave(() => texts().unreachable.offPlaza);
      else if (hasStarted && !hasStopped) connection.start();
    },
    clockSkewMs: clockSkew.medianMs,
    receiveFromPeer: (text) => inbox.receive(registry.ofMessage(text), text, { path: "mesh" }),
    settled: inbox.settled,
  };
}
