/**
 * Assembles a nara's in-memory state about the network: keys, addresses, events, and what is
 * derived from them. That includes each nara's trust tier (its level of trust) and life (its online
 * state, restarts and uptime). The receiver and the emitter write this state. Services and the UI's
 * views read it.
 */

import { createDropCounters, type DropCounters, type DropReason } from "../base/drops.ts";
import { createListeners, type ErrorLog, type Listeners } from "../base/listeners.ts";
import { msOf } from "../base/nanoseconds.ts";
import type { Cancel, Ports } from "../base/ports.ts";
import { postTtlMs } from "../base/post-limits.ts";
import type { TierOf } from "../base/tiers.ts";
import { villageRulesOf } from "../base/village-kinds.ts";
import { isPostKind } from "../events/service-event.ts";
import { namesIn, type SyncEvent } from "../events/sync-event.ts";
import { createLedger, type Ledger, trimInSteps } from "../ledger/ledger.ts";
import { heartbeatPeriodMs, livenessTtlMs } from "../life/evidence.ts";
import { createLives, type Lives } from "../life/lives.ts";
import { createOfflineTracker, type OfflineTracker } from "../life/own-offline-intervals.ts";
import { createPeerRegistry, type PeerRegistry } from "../mesh/peers.ts";
import { canReach, type Neighbour } from "../neighbours/neighbour.ts";
import type { CloutGiver } from "../projections/clout.ts";
import { createProjections, type Projections } from "../projections/projections.ts";
import { createDirectory, type Directory } from "../trust/directory.ts";
import { createIgnoredEvents, type IgnoredEvents } from "../trust/ignored-events.ts";
import { createKeyring, type Keyring } from "../trust/keyring.ts";
import { createKindEvidence } from "../trust/kind-evidence.ts";
import { createTrust, type Trust } from "../trust/trust.ts";
import type { Self } from "./behaviour.ts";
import type { EventGate } from "./event-queries.ts";
import { createHazyPast, type HazyPast } from "./hazy-past.ts";
import type { NaraSettings } from "./settings.ts";
import { createServiceKinds, type ServiceKinds } from "./stored-event.ts";
import { createTrace, type Trace, type TracedOrigin } from "./trace.ts";

export interface NetworkStateDeps {
  readonly me: Self;
  readonly ports: Pick<Ports, "clock" | "mesh" | "erasures" | "isBlocked">;
  /**
   * The soul and personality of this nara, which determine the clout that it assigns and the events
   * that it stores.
   */
  readonly identity: CloutGiver;
  readonly settings: Pick<NaraSettings, "memory" | "onMemoryChange" | "transport">;
}

/** How long a peer may be silent before it is considered MISSING. */
const silenceTimeoutMs = {
  /** For a peer with a mesh address. A Go nara may publish nothing for five minutes. */
  reachable: livenessTtlMs + 30_000,
  /**
   * For a peer that cannot be pinged. Such a peer publishes a periodic heartbeat event on the
   * plaza, and this timeout tolerates the loss of two in a row.
   */
  unreachable: livenessTtlMs + 60_000 + heartbeatPeriodMs,
  /**
   * Applies if this nara or the peer is in gossip mode, which does not use the plaza. The peer's
   * events then arrive only in zines, with a long delay (presence-and-life.md §5, Threshold).
   */
  gossipOnly: 3_600_000,
};

/** Everything that a nara knows about the network. It is held only in memory. */
export interface NetworkState {
  readonly directory: Directory;
  /** The directory, for code that only reads keys. */
  readonly keyring: Keyring & Pick<Directory, "forget">;
  readonly peers: PeerRegistry;
  readonly neighbourStore: NeighbourStore;
  readonly ledger: Ledger;
  readonly serviceKinds: ServiceKinds;
  readonly eventGate: EventGate;
  readonly offlineTracker: OfflineTracker;
  readonly lives: Lives;
  readonly trust: Trust;
  readonly ignoredEvents: IgnoredEvents;
  readonly hazyPast: HazyPast;
  readonly eventListeners: Listeners<SyncEvent>;
  readonly projections: Projections;
  readonly drops: DropCounters;
  readonly tracer: Trace;
  /** Returns whether the operator has blocked a nara. Only residents know that. */
  isBlocked(name: string): boolean;
  /** Counts and traces a dropped event. */
  dropEvent(reason: DropReason, event: SyncEvent, origin: TracedOrigin): void;
  /**
   * Sets whether this nara can currently receive messages. While it cannot, the silence of a peer
   * does not count towards a timeout.
   */
  setConnected(canReceive: boolean): void;
  /**
   * Deletes all data about the naras that the server's operator has erased, now and after each
   * later erasure.
   */
  followErasures(): Cancel | undefined;
}

export function createNetworkState(
  { me, ports, identity, settings }: NetworkStateDeps,
  log: ErrorLog,
): NetworkState {
  const { clock, erasures } = ports;
  const bootstrapPeers = ports.mesh.bootstrapPeers ?? (() => []);
  // Late-bound to break a cycle: `trust` derives tiers from `keyring` and `lives`, which in turn
  // use tiers to decide what to evict.
  const tierOf: TierOf = (name) => trust.tierOf(name);
  // Events may outlive their author's pin.
  const storedKeyOf = (name: string) => ledger.authorKeyOf(name);
  const keyring = createKeyring(me, clock.monotonicMs, { tierOf, erasures, storedKeyOf, log });
  const isBlocked = (name: string): boolean =>
    ports.isBlocked?.(name, keyring.keyOf(name) ?? storedKeyOf(name) ?? name) ?? false;
  const isExpiredPost = ({ kind, payload, tsNs }: SyncEvent): boolean =>
    kind === "service" && isPostKind(payload.kind) && msOf(clock.nowNs() - tsNs) >= postTtlMs;
  const ledger: Ledger = createLedger({
    isBlocked: ports.isBlocked && isBlocked,
    capacity: settings.memory.maxEvents,
    keyOf: keyring.keyOf,
    isKnown: (name) => keyring.keyOf(name) !== undefined,
    tierOf,
    hasLimitedClout: (name) => name !== me.name && !trust.isBelievedInFull(name),
    daysKnownOf: (name) => lives.daysKnownOf(name),
    remainsOf: (event) => (isExpiredPost(event) ? undefined : hazyPast.remainsOf(event)),
    log,
  });
  settings.onMemoryChange(({ maxEvents }) => {
    ledger.setCapacity(maxEvents);
    trimInSteps(ledger, clock);
  });
  const peers = createPeerRegistry(tierOf, ports.mesh.address);
  const neighbourStore = createNeighbourStore();

  const timeoutMsFor = (name: string): number => {
    if (ports.mesh.address() === undefined) return silenceTimeoutMs.unreachable;
    const neighbour = neighbourStore.get(name);
    const modes = [settings.transport.mode(), neighbour?.status.transportMode];
    if (modes.includes("gossip")) return silenceTimeoutMs.gossipOnly;
    // After a restart, some residents learn a peer's address before its first message, and others
    // after it. They must all judge the silence before that message alike.
    const isUnheard = neighbour !== undefined && neighbour.life.online === undefined;
    return isUnheard || canReach({ keyring, mesh: { peers } }, name)
      ? silenceTimeoutMs.reachable
      : silenceTimeoutMs.unreachable;
  };

  let isConnected = false;
  const offlineTracker = createOfflineTracker(clock, () => isConnected);
  const lives: Lives = createLives({
    me: me.name,
    clock,
    ledger,
    offlineTracker,
    tierOf,
    reconstructsLives: () => trust.policy().reconstructsLives,
    canFetchReports: () => ports.mesh.address() !== undefined,
    timeoutMsFor,
  });
  const trust: Trust = createTrust({
    ...lives,
    me: me.name,
    clock,
    keyring,
    bootstrapPeers,
    mayBeVisitor: ports.mesh.mayBeVisitor,
    isPlazaShared: () => ports.mesh.relayStatus?.()?.isPlazaShared === true,
    isIsolated: () => !villageRulesOf(ports.mesh).mayHaveGoNaras,
  });
  const eventListeners = createListeners<SyncEvent>(log);
  const ignoredEvents = createIgnoredEvents(me.name, eventListeners.notify, lives.onlineMinutesOf);
  const evidence = createKindEvidence(ports.mesh, lives, trust);
  const { hasOwnPlaza } = evidence;
  const directory = createDirectory(keyring, evidence, log);
  const hazyPast = createHazyPast({ clock, hasOwnPlaza, ledger, ignoredEvents, directory, lives });
  // When a name passes to another key, the new owner must inherit nothing of the previous one. Whatever
  // is held by name goes with the key. Only the ledger waits for the next key, which may be the same.
  keyring.onKeyForgotten(lives.forget);
  keyring.onKeyForgotten(peers.forget);
  keyring.onKeyPinned(({ name, publicKey }) => ledger.purgeOnNewKey(name, publicKey));

  const drops = createDropCounters(log);
  const tracer = createTrace(clock, log);
  ledger.onRemove(({ event, reason, proof }) => {
    if (reason !== "exchanged")
      tracer.record?.({ type: "forgotten", reason, event, isProven: proof === "proven" });
  });

  keyring.onKeyForgotten((name) => {
    for (const event of ignoredEvents.forget(name))
      tracer.record?.({ type: "forgotten", reason: "removed", event, isProven: true });
  });

  const forgetErased = (): void => {
    const known = new Set([...keyring.names(), ...ledger.events().flatMap(namesIn)]);
    const names = [...known].filter((name) =>
      erasures?.has(name, keyring.keyOf(name) ?? storedKeyOf(name)),
    );
    ledger.removeNaras(names);
    names.forEach(keyring.forget);
  };

  return {
    directory,
    keyring,
    peers,
    neighbourStore,
    ledger,
    serviceKinds: createServiceKinds(),
    eventGate: {
      open: () => ({ admitEvent: (event) => event, admitServiceEvent: (event) => event }),
      isBlocked,
      changes: createListeners(log),
    },
    offlineTracker,
    lives,
    trust,
    ignoredEvents,
    hazyPast,
    eventListeners,
    projections: createProjections(ledger, identity, trust, hazyPast.forgetting),
    drops,
    tracer,
    isBlocked,
    dropEvent(reason, event, origin) {
      drops.count(reason);
      // Most events are dropped before they are verified, but not those in `ignoredEvents`.
      const held = reason === "filtered" ? ignoredEvents.get(event.id) : undefined;
      const isProven = origin.path === "own" || held !== undefined;
      tracer.record?.({ type: "dropped", reason, event: held ?? event, origin, isProven });
    },
    setConnected(canReceive) {
      // The tracker samples the connection whenever it is read. Sampling on both sides of the change
      // makes the interval exact, and independent of when a page has last read a belief.
      offlineTracker.sample();
      isConnected = canReceive;
      offlineTracker.sample();
    },
    followErasures() {
      // Apply past erasures too, because the state may come from a backup that predates them.
      if (erasures !== undefined) forgetErased();
      return erasures?.onChange(forgetErased);
    },
  };
}

/** The record of each neighbour. Only the presence service writes to it. */
export interface NeighbourStore {
  get(name: string): Neighbour | undefined;
  /** Returns all neighbours, in the order in which they became known. */
  all(): readonly Neighbour[];
  size(): number;
  /** Stores a record, or deletes it if `neighbour` is undefined. */
  set(name: string, neighbour: Neighbour | undefined): void;
}

function createNeighbourStore(): NeighbourStore {
  const byName = new Map<string, Neighbour>();
  /** Caches the result of `all()`, which is read more often than a neighbour changes. */
  let all: readonly Neighbour[] | undefined;
  return {
    get: (name) => byName.get(name),
    all() {
      all ??= [...byName.values()];
      return all;
    },
    size: () => byName.size,
    set(name, neighbour) {
      if (neighbour === undefined) byName.delete(name);
      else byName.set(name, neighbour);
      all = undefined;
    },
  };
}
