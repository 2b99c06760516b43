/**
 * What a nara knows about others: their keys, addresses and events, and what it derives from them. The receiver
 * and the emitter write to it. Services and the view read it.
 */
import { BoundedMap } from "../base/bounded-map.ts";
import { createDropCounters } from "../base/drops.ts";
import { createListeners, type ErrorLog } from "../base/listeners.ts";
import type { Cancel, Ports } from "../base/ports.ts";
import type { TierOf } from "../base/tiers.ts";
import { namesIn, type SyncEvent } from "../events/sync-event.ts";
import { createLedger, trimInSteps } from "../ledger/ledger.ts";
import { evidencePeriodMs, provenOnlineMs } from "../life/fold.ts";
import { createListening } from "../life/listening.ts";
import { createLives } from "../life/lives.ts";
import { createPeerRegistry } from "../mesh/peers.ts";
import { canCall, type Neighbour } from "../neighbours/neighbour.ts";
import type { CloutGiver } from "../projections/clout.ts";
import { createProjections } from "../projections/projections.ts";
import { createIgnoredTeases } from "../trust/intake.ts";
import { createKeyring } from "../trust/keyring.ts";
import { createTrust, type Trust } from "../trust/trust.ts";
import type { Self } from "./behaviour.ts";
import type { NaraSettings } from "./settings.ts";

export interface MemoryDeps {
  readonly me: Self;
  readonly ports: Pick<Ports, "clock" | "mesh" | "erasures">;
  /** The soul and personality of this nara. They decide its opinions and which events it keeps. */
  readonly identity: CloutGiver;
  readonly settings: Pick<NaraSettings, "memory" | "onMemoryChange" | "transport">;
}

/** The longest silence that still counts as online. */
const patienceMs = {
  /** Go naras may publish nothing for five minutes, and their addresses may be out of reach. */
  callable: provenOnlineMs + 30_000,
  /** Two pieces of evidence in a row may be lost. */
  uncallable: provenOnlineMs + 60_000 + evidencePeriodMs,
  /** Zines arrive late (§5, Threshold). */
  gossipOnly: 3_600_000,
};

export type Memory = ReturnType<typeof createMemory>;

export function createMemory({ me, ports, identity, settings }: MemoryDeps, log: ErrorLog) {
  const { clock, erasures } = ports;
  const guides = ports.mesh.guides ?? (() => []);
  // Tiers follow from keys and lives, which in turn use tiers to decide what they evict.
  const tierOf: TierOf = (name) => trust.tierOf(name);
  const keyring = createKeyring(me, clock.monotonicMs, { tierOf, erasures, log });
  const ledger = createLedger({
    capacity: settings.memory.maxEvents,
    isKnown: (name) => keyring.keyOf(name) !== undefined,
    tierOf,
    log,
  });
  settings.onMemoryChange(({ maxEvents }) => {
    ledger.setCapacity(maxEvents);
    trimInSteps(ledger, clock);
  });
  const peers = createPeerRegistry(tierOf);
  const neighbourStore = createNeighbourStore();

  const patienceMsFor = (name: string): number => {
    if (ports.mesh.address() === "") return patienceMs.uncallable;
    const modes = [settings.transport.mode(), neighbourStore.get(name)?.status.transportMode];
    if (modes.includes("gossip")) return patienceMs.gossipOnly;
    return canCall({ keyring, mesh: { peers } }, name)
      ? patienceMs.callable
      : patienceMs.uncallable;
  };

  let isListening = false;
  const listening = createListening(clock, () => isListening);
  const lives = createLives({
    me: me.name,
    clock,
    ledger,
    listening,
    tierOf,
    reconstructsLives: () => trust.policy().reconstructsLives,
    canAskOthers: () => ports.mesh.address() !== "",
    patienceMsFor,
  });
  const trust: Trust = createTrust({ ...lives, me: me.name, clock, keyring, guides });
  const eventListeners = createListeners<SyncEvent>(log);
  const ignoredTeases = createIgnoredTeases(me.name, eventListeners.notify);
  const erasureListeners = createListeners<string>(log);
  // A new owner of a name inherits neither the life nor the reports of the earlier one.
  keyring.onKeyForgotten(lives.forget);
  keyring.onKeyForgotten(peers.forget);
  keyring.onKeyPinned(({ name, publicKey }) => ledger.forgetOnNewKey(name, publicKey));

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

  return {
    keyring,
    peers,
    neighbourStore,
    ledger,
    listening,
    lives,
    trust,
    ignoredTeases,
    eventListeners,
    projections: createProjections(ledger, identity),
    drops: createDropCounters(log),
    clockSkew: createClockSkew(),
    /** Whether the nara would hear of others now. Otherwise their silence proves nothing. */
    setListening(canHear: boolean): void {
      isListening = canHear;
    },
    /** Forgets the naras that were erased, and from now on each one when it is erased. */
    followErasures(): Cancel | undefined {
      // A restored backup may be older than an erasure.
      if (erasures !== undefined) forgetErased();
      return erasures?.onChange(forgetErased);
    },
    onErased: erasureListeners.add,
  };
}

export type NeighbourStore = ReturnType<typeof createNeighbourStore>;

/** The records of the neighbours. Only the presence service writes them. */
function createNeighbourStore() {
  const byName = new Map<string, Neighbour>();
  /** Caches the result of `all`, which is read more often than a neighbour changes. */
  let all: readonly Neighbour[] | undefined;
  return {
    get: (name: string) => byName.get(name),
    /** In the order in which they became known. */
    all(): readonly Neighbour[] {
      all ??= [...byName.values()];
      return all;
    },
    size: () => byName.size,
    /** @param neighbour undefined deletes the record */
    set(name: string, neighbour: Neighbour | undefined): void {
      if (neighbour === undefined) byName.delete(name);
      else byName.set(name, neighbour);
      all = undefined;
    },
  };
}

/** Authors whose last message is remembered. */
const maxSkewAuthors = 50;

/**
 * Estimates how far the clock of this nara differs from the clocks of its neighbours. It is the
 * median of what verified messages show. Only the last message of each author counts, so that no
 * single clock decides.
 */
export function createClockSkew() {
  const aheadMsByAuthor = new BoundedMap<string, number>(maxSkewAuthors);
  return {
    /** @param aheadMs time of arrival by this clock, minus the time at which the author sent it */
    note: (author: string, aheadMs: number): void => void aheadMsByAuthor.set(author, aheadMs),
    /** How far this clock is ahead, including the latency; null if nothing was received. */
    medianMs(): number | null {
      const sorted = [...aheadMsByAuthor.values()].sort((a, b) => a - b);
      return sorted[Math.floor(sorted.length / 2)] ?? null;
    },
  };
}
