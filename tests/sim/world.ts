/**
 * The setting of a scenario: a simulation with a judge that checks all beliefs, an attacker, traffic
 * counts and a trace.
 */

import type { BootstrapPeer, Crypto, Plaza } from "../../src/nara/base/ports.ts";
import { type MemoryMode, memoryProfile } from "../../src/nara/identity/host.ts";
import type { Identity } from "../../src/nara/identity/identity.ts";
import { residentEndpoints } from "../../src/nara/mesh/endpoints/resident-endpoints.ts";
import { createNara, type Nara, type NaraDeps } from "../../src/nara/nara.ts";
import type { Service } from "../../src/nara/runtime/service.ts";
import type { CheckpointSchedule } from "../../src/nara/runtime/settings.ts";
import { labelOfName, privateAddressOf } from "../../src/relay/mesh/addresses.ts";
import type { MeshTraffic } from "../../src/simulation/in-memory-mesh.ts";
import type { PlazaTraffic } from "../../src/simulation/in-memory-plaza.ts";
import type { LinkQuality } from "../../src/simulation/network-conditions.ts";
import { createSimulatedCrypto } from "../../src/simulation/simulated-crypto.ts";
import { createSimulatedNara, type SimulatedNara } from "../../src/simulation/simulated-nara.ts";
import { createSimulation, type Simulation } from "../../src/simulation/simulation.ts";
import { type Duration, toMs } from "../../src/simulation/virtual-clock.ts";
import { createJudge, type Judge } from "./judge.ts";
import { createMallory, type Mallory } from "./mallory.ts";
import { createTrace, type Trace } from "./trace.ts";
import { createTrafficCounter, type TrafficCounter } from "./traffic-counter.ts";
import { createTruth, type Truth } from "./truth.ts";

export interface WorldSettings {
  readonly seed: number | string;
  /** The initial time in Unix nanoseconds. */
  readonly startNs?: bigint;
  readonly linkQuality?: Partial<LinkQuality>;
  /** Replaces the fast simulated signatures, for example with real Ed25519. */
  readonly crypto?: Crypto;
  /** Whether an attacker publishes forgeries, about twice a minute. Default: true. */
  readonly mallory?: boolean;
  /** The capacity of every ledger. By default, each nara's memory mode determines it. */
  readonly maxEvents?: number | undefined;
  /** Returns the custom services of a nara. Default: none. */
  servicesOf?(name: string): readonly Service[];
  /** Called for each mesh request whose response has arrived. */
  onExchanged?(exchange: MeshTraffic): void;
  /** Called for each message on the plaza. */
  onPublished?(sent: PlazaTraffic): void;
  /**
   * Called after each check of the judge (the test oracle), with the time since the simulation
   * began.
   */
  onCheck?(virtualMs: number): void;
}

export interface World extends Simulation {
  readonly judge: Judge;
  readonly truth: Truth;
  readonly traffic: TrafficCounter;
  readonly trace: Trace;
  readonly naras: readonly SimulatedNara[];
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
  /** Returns whether a bootstrap peer has responded to the nara since its last start. */
  hasBootstrapResponse(nara: SimulatedNara): boolean;
  /** Resets the traffic counts, to exclude the higher traffic of naras that have just started. */
  resetCounts(): void;
}

export type CreateInstance = (deps: NaraDeps) => Nara;

export interface SimulatedNaraOptions {
  /** By default, the simulation's seed and the name determine the soul. */
  readonly identity?: Identity | undefined;
  readonly hasMeshAddress?: boolean;
  /** Whether that address is private, so that others must look it up at the relay. */
  readonly isPrivate?: boolean;
  readonly memory?: MemoryMode;
  /**
   * The peers that the nara trusts by configuration, normally the residents of its server. Default:
   * none.
   */
  readonly bootstrapPeers?: readonly BootstrapPeer[];
  readonly checkpointSchedule?: CheckpointSchedule;
  /** Wraps the nara's plaza, so that a test can hold back or change what it publishes. */
  readonly throughPlaza?: (plaza: Plaza) => Plaza;
  /** Creates the instance for each start. Default: a nara that runs only the protocol. */
  readonly create?: CreateInstance;
  /** Whether the nara restores its beliefs when it starts, as a server's residents do. */
  readonly isPersisted?: boolean;
}

/**
 * The virtual time between two checks of the judge. A false MISSING lasts longer, so none is
 * missed.
 */
const judgeIntervalMs = 5000;

const usualLinkQuality: LinkQuality = {
  latencyMs: { least: 10, most: 120 },
  loss: 0.002,
  duplicates: 0.002,
};

export function createWorld(settings: WorldSettings): World {
  const simulation = createSimulation({
    seed: settings.seed,
    ...(settings.startNs && { startNs: settings.startNs }),
    crypto: settings.crypto ?? createSimulatedCrypto(),
    linkQuality: settings.linkQuality ?? usualLinkQuality,
    onPublished(sent) {
      note(`${sent.from} says ${sent.topic}`, sent.payload);
      traffic.countPublished(sent);
      truth.recordPublished(sent);
      settings.onPublished?.(sent);
      if (sent.from !== "mallory") mallory?.overhear(sent);
    },
    onDelivered(to, sent) {
      note(`${to} hears ${sent.topic} of ${sent.from}`);
      traffic.countDelivered(sent);
      truth.recordDelivered(to, sent);
    },
    onExchanged(exchange) {
      const { from, baseUrl, request, response } = exchange;
      note(`${from} asks ${baseUrl}${request.target}: ${response.status}`, response.body);
      traffic.countRequest(exchange);
      settings.onExchanged?.(exchange);
      if (response.status === 200 && request.target.startsWith("/acquaintances"))
        bootstrapped.add(from);
    },
  });
  const { clock, random, crypto, plaza, conditions: network } = simulation;
  const trace = createTrace();
  const byName = new Map<string, SimulatedNara>();
  /** The mesh addresses to which a bootstrap peer has responded. */
  const bootstrapped = new Set<string | undefined>();
  const truth = createTruth(simulation);
  const traffic = createTrafficCounter();
  const nowMs = (): number => clock.monotonicMs();
  const note = (what: string, payload?: Uint8Array): void => trace.note(nowMs(), what, payload);
  const mallory =
    settings.mallory === false
      ? undefined
      : createMallory(random.fork("mallory"), (topic, payload) =>
          publishAs("mallory", topic, payload),
        );

  const publishAs = (from: string, topic: string, payload: Uint8Array): void => {
    plaza.inject(topic, payload, { from });
  };
  const judge = createJudge({
    naras: () => [...byName.values()],
    truth,
    network,
    clock,
    crypto,
    // The calm is without the attacker, because convergence is promised among honest naras.
    pass: (span) => advance(span, undefined),
  });

  const addNara = (name: string, options: SimulatedNaraOptions = {}): SimulatedNara => {
    const { hasMeshAddress = true, bootstrapPeers = [], create = createNara } = options;
    const address = options.isPrivate
      ? privateAddressOf(labelOfName(name))
      : `100.64.${byName.size >> 8}.${byName.size & 255}`;
    const meshIp = hasMeshAddress ? address : undefined;
    const memory = memoryProfile(options.memory ?? (hasMeshAddress ? "medium" : "short"));
    const services = settings.servicesOf?.(name) ?? [];
    const nara = createSimulatedNara(simulation, {
      name,
      ...(options.identity && { identity: options.identity }),
      meshIp,
      onChange(change) {
        note(`${name} ${change}`);
        truth.recordChange(name, change);
        if (change === "starts") bootstrapped.delete(meshIp);
      },
      create(ports, identity) {
        plaza.routeGreetings(bootstrapPeers.map((peer) => peer.name));
        const instance = create({
          identity,
          services,
          memory: { ...memory, maxEvents: settings.maxEvents ?? memory.maxEvents },
          checkpointSchedule: options.checkpointSchedule ?? "daily",
          // Every nara serves the endpoints of a resident, because any may be a bootstrap peer.
          extraEndpoints: residentEndpoints,
          ports: {
            ...ports,
            plaza: options.throughPlaza?.(ports.plaza) ?? ports.plaza,
            mesh: { ...ports.mesh, bootstrapPeers: () => bootstrapPeers },
            log({ level, service, text }) {
              if (level === "error") judge.report("error", `${name} logged: ${service}: ${text}`);
            },
          },
        });
        judge.watch(instance);
        return instance;
      },
    });
    if (options.isPrivate && meshIp !== undefined)
      simulation.mesh.list({ name, meshIp, publicKey: nara.publicKey });
    byName.set(name, nara);
    const storesServiceEvents = services.length > 0;
    truth.add(nara, {
      isPersisted: options.isPersisted === true,
      bootstrapPeers,
      storesServiceEvents,
    });
    return nara;
  };

  const advance = async (span: Duration, attacker: Mallory | undefined): Promise<void> => {
    const untilMs = nowMs() + toMs(span);
    while (nowMs() < untilMs) {
      const stepMs = Math.min(judgeIntervalMs, untilMs - nowMs());
      traffic.countUptime(
        [...byName.values()].filter((nara) => nara.state() === "up").length,
        stepMs,
      );
      await clock.advance(stepMs);
      judge.checkBeliefs();
      attacker?.act(stepMs);
      settings.onCheck?.(nowMs());
    }
  };
  const pass = (span: Duration): Promise<void> => advance(span, mallory);

  return {
    ...simulation,
    judge,
    truth,
    traffic,
    trace,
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
    hasBootstrapResponse: ({ meshIp }) => bootstrapped.has(meshIp),
    resetCounts: () => traffic.reset(),
  };
}
