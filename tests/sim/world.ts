/**
 * A deterministic simulation of a network of naras in one process. Time is virtual, and one seed
 * determines all randomness. All naras share one plaza and one mesh.
 */

import type { BootstrapPeer, Crypto, Plaza } from "../../src/nara/base/ports.ts";
import { encodeBase64 } from "../../src/nara/codec/base64.ts";
import { type MemoryMode, memoryProfile } from "../../src/nara/identity/host.ts";
import { createIdentity } from "../../src/nara/identity/identity.ts";
import { bindSoul } from "../../src/nara/identity/soul.ts";
import type { CheckpointSchedule } from "../../src/nara/runtime/settings.ts";
import { createAwaitedCrypto } from "../../src/simulation/awaited-crypto.ts";
import { createInMemoryMesh, type InMemoryMesh } from "../../src/simulation/in-memory-mesh.ts";
import { createInMemoryPlaza } from "../../src/simulation/in-memory-plaza.ts";
import {
  createNetworkConditions,
  type LinkQuality,
  type NetworkConditions,
} from "../../src/simulation/network-conditions.ts";
import { createSeededRandom, type SeededRandom } from "../../src/simulation/seeded-random.ts";
import { createSimulatedCrypto } from "../../src/simulation/simulated-crypto.ts";
import {
  createVirtualClock,
  type Duration,
  toMs,
  type VirtualClock,
} from "../../src/simulation/virtual-clock.ts";
import { createJudge, type Judge } from "./judge.ts";
import { createMallory } from "./mallory.ts";
import { createSimulatedNara, type SimulatedNara } from "./simulated-nara.ts";
import { createTrace, type Trace } from "./trace.ts";
import { createTrafficCounter, type TrafficCounter } from "./traffic-counter.ts";

export interface WorldSettings {
  readonly seed: number | string;
  readonly linkQuality?: Partial<LinkQuality>;
  /** Replaces the fast simulated signatures, for example with real Ed25519. */
  readonly crypto?: Crypto;
  /** Whether an attacker publishes forgeries, about twice a minute. Default: true. */
  readonly mallory?: boolean;
  /** The capacity of every ledger. By default, each nara's memory mode determines it. */
  readonly maxEvents?: number | undefined;
  /**
   * Called after each check of the judge (the test oracle), with the time since the simulation
   * began.
   */
  onCheck?(virtualMs: number): void;
}

export interface World {
  readonly clock: VirtualClock;
  readonly random: SeededRandom;
  readonly network: NetworkConditions;
  readonly crypto: Crypto;
  readonly mesh: InMemoryMesh;
  readonly judge: Judge;
  readonly traffic: TrafficCounter;
  readonly trace: Trace;
  readonly naras: readonly SimulatedNara[];
  /** All errors that naras logged. */
  readonly errors: readonly string[];
  naraNamed(name: string): SimulatedNara;
  /**
   * Adds naras without starting them. Unless the options say otherwise, one in five has no mesh
   * address, like a page without a relay.
   */
  addNaras(count: number, options?: SimulatedNaraOptions): readonly SimulatedNara[];
  addNara(name: string, options?: SimulatedNaraOptions): SimulatedNara;
  /** Starts the naras at random times within `span`. */
  startNaras(naras: readonly SimulatedNara[], span: Duration): Promise<void>;
  /** Advances the virtual time, while the judge checks all beliefs at regular intervals. */
  pass(span: Duration): Promise<void>;
  /** Publishes on the plaza as the client `from`. */
  publishAs(from: string, topic: string, payload: Uint8Array): void;
  /** Simulates a broker outage: closes all connections, and rejects new ones until `plazaUp`. */
  plazaDown(): void;
  plazaUp(): void;
  /** Resets the traffic counts, to exclude the higher traffic of naras that have just started. */
  resetCounts(): void;
}

export interface SimulatedNaraOptions {
  readonly hasMeshAddress?: boolean;
  readonly memory?: MemoryMode;
  /**
   * The peers that the nara trusts by configuration, normally the residents of its server. Default:
   * none.
   */
  readonly bootstrapPeers?: readonly BootstrapPeer[];
  readonly checkpointSchedule?: CheckpointSchedule;
  /** Wraps the nara's plaza, so that a test can hold back or change what it publishes. */
  readonly throughPlaza?: (plaza: Plaza) => Plaza;
}

/**
 * The virtual time between two checks of the judge. A false MISSING lasts longer, so none is
 * missed.
 */
const judgeIntervalMs = 5000;

export const usualLinkQuality: LinkQuality = {
  latencyMs: { least: 10, most: 120 },
  loss: 0.002,
  duplicates: 0.002,
};

export function createWorld(settings: WorldSettings): World {
  const clock = createVirtualClock();
  const random = createSeededRandom(settings.seed);
  const crypto = createAwaitedCrypto(settings.crypto ?? createSimulatedCrypto(), clock);
  const trace = createTrace();
  const network = createNetworkConditions(
    random.fork("weather"),
    settings.linkQuality ?? usualLinkQuality,
  );
  const byName = new Map<string, SimulatedNara>();
  const nameAt = new Map<string, string>();
  const errors: string[] = [];
  const traffic = createTrafficCounter();
  const nowMs = (): number => clock.monotonicMs();
  const note = (what: string, payload?: Uint8Array): void => trace.note(nowMs(), what, payload);
  const mallory =
    settings.mallory === false
      ? undefined
      : createMallory(random.fork("mallory"), (topic, payload) =>
          publishAs("mallory", topic, payload),
        );

  const plaza = createInMemoryPlaza({
    clock,
    deliveryDelaysMs: network.deliveryDelaysMs,
    onTraffic(sent) {
      note(`${sent.from} says ${sent.topic}`, sent.payload);
      traffic.countPublished(sent);
      if (sent.from !== "mallory") mallory?.overhear(sent);
    },
    onDelivery(to, sent) {
      note(`${to} hears ${sent.topic} of ${sent.from}`);
      traffic.countDelivered(sent);
    },
  });
  const mesh = createInMemoryMesh({
    clock,
    deliveryDelaysMs: (from, to) =>
      network.deliveryDelaysMs(nameAt.get(from) ?? "", nameAt.get(to) ?? ""),
    onTraffic(exchange) {
      const { from, baseUrl, request, response } = exchange;
      note(`${from} asks ${baseUrl}${request.target}: ${response.status}`, response.body);
      traffic.countRequest(exchange);
    },
  });
  const publishAs = (from: string, topic: string, payload: Uint8Array): void => {
    plaza.inject(topic, payload, { from });
  };
  const judge = createJudge({ naras: () => [...byName.values()], network, clock, crypto });

  const addNara = (name: string, options: SimulatedNaraOptions = {}): SimulatedNara => {
    const ownRandom = random.fork(`nara ${name}`);
    const identity = createIdentity(bindSoul(ownRandom.fork("soul").bytes(32), name), name);
    const index = byName.size;
    const meshIp = options.hasMeshAddress === false ? "" : `100.64.${index >> 8}.${index & 255}`;
    if (meshIp !== "") nameAt.set(meshIp, name);
    const memory = memoryProfile(options.memory ?? (meshIp === "" ? "short" : "medium"));
    const nara = createSimulatedNara({
      identity,
      publicKey: encodeBase64(crypto.keyPair(identity.soul.seed).publicKey),
      clock,
      crypto,
      plaza,
      throughPlaza: options.throughPlaza ?? ((plaza) => plaza),
      mesh,
      meshIp,
      bootstrapPeers: options.bootstrapPeers ?? [],
      checkpointSchedule: options.checkpointSchedule ?? "daily",
      memory: { ...memory, maxEvents: settings.maxEvents ?? memory.maxEvents },
      random: ownRandom,
      onLog({ level, service, text }) {
        if (level === "error") errors.push(`${name}, ${service}: ${text}`);
      },
      note,
    });
    byName.set(name, nara);
    return nara;
  };

  const pass = async (span: Duration): Promise<void> => {
    const untilMs = nowMs() + toMs(span);
    while (nowMs() < untilMs) {
      const stepMs = Math.min(judgeIntervalMs, untilMs - nowMs());
      traffic.countUptime(
        [...byName.values()].filter((nara) => nara.state() === "up").length,
        stepMs,
      );
      await clock.advance(stepMs);
      judge.checkBeliefs();
      mallory?.act(stepMs);
      settings.onCheck?.(nowMs());
    }
  };

  return {
    clock,
    random,
    network,
    crypto,
    mesh,
    judge,
    traffic,
    trace,
    errors,
    pass,
    publishAs,
    addNara,
    get naras() {
      return [...byName.values()];
    },
    naraNamed(name) {
      const found = byName.get(name);
      if (found === undefined) throw new Error(`there is no nara ${name} in this simulation`);
      return found;
    },
    addNaras: (count, options) =>
      Array.from({ length: count }, () => {
        const n = byName.size;
        return addNara(`nara-${n}`, { hasMeshAddress: n % 5 !== 4, ...options });
      }),
    async startNaras(naras, span) {
      const chance = random.fork(`waking ${nowMs()}`);
      const moments = naras
        .map((nara) => ({ nara, atMs: chance.fraction() * toMs(span) }))
        .sort((a, b) => a.atMs - b.atMs);
      const startMs = nowMs();
      for (const { nara, atMs } of moments) {
        await pass({ ms: startMs + atMs - nowMs() });
        nara.start();
      }
      await pass({ ms: startMs + toMs(span) - nowMs() });
    },
    plazaDown: () => plaza.down(),
    plazaUp: () => plaza.up(),
    resetCounts: () => traffic.reset(),
  };
}
