/**
 * The one simulator behind the lab, `npm run sim`, `nara-tab/testing` and the network tests. Naras
 * share a virtual clock, a plaza and a mesh, and one seed determines all randomness. The simulator
 * only provides ports, and the caller decides what runs on them.
 */
import { type Crypto, noMesh, type Ports } from "../nara/base/ports.ts";
import { createAwaitedCrypto } from "./awaited-crypto.ts";
import { createInMemoryMesh, type InMemoryMesh, type MeshTraffic } from "./in-memory-mesh.ts";
import { createInMemoryPlaza, type InMemoryPlaza, type PlazaTraffic } from "./in-memory-plaza.ts";
import {
  createNetworkConditions,
  type LinkQuality,
  type NetworkConditions,
} from "./network-conditions.ts";
import { createSeededRandom, type SeededRandom } from "./seeded-random.ts";
import { createVirtualClock, type VirtualClock } from "./virtual-clock.ts";

export interface SimulationSettings {
  /** Without it, the name of each node is its seed. */
  readonly seed?: number | string;
  readonly crypto: Crypto;
  /** The initial time in Unix nanoseconds. */
  readonly startNs?: bigint;
  /** The initial `conditions`. Default: perfect links. */
  readonly linkQuality?: Partial<LinkQuality>;
  /** Replaces `conditions` with reliable links, on which a broadcast reaches all naras at once. */
  readonly fixedLatencyMs?: { readonly plaza: number; readonly mesh: number };
  /** Called for each message that the plaza receives. */
  onPublished?(sent: PlazaTraffic): void;
  /** Called before the plaza delivers a message to a node. */
  onDelivered?(to: string, sent: PlazaTraffic): void;
  /** Called for each mesh request whose response has arrived. */
  onExchanged?(exchange: MeshTraffic): void;
}

export interface Simulation {
  readonly clock: VirtualClock;
  readonly random: SeededRandom;
  /** Virtual time does not advance while a signature check is pending. */
  readonly crypto: Crypto;
  readonly conditions: NetworkConditions;
  readonly plaza: InMemoryPlaza;
  readonly mesh: InMemoryMesh;
  /**
   * Creates the ports of one node. Their log discards all lines.
   *
   * @param node identifies the node on the plaza and in `conditions`, and seeds its random numbers
   * @param meshIp without it, the node has no mesh
   */
  createPorts(node: string, meshIp?: string): Ports;
}

export function createSimulation(settings: SimulationSettings): Simulation {
  const { seed, fixedLatencyMs } = settings;
  const clock = createVirtualClock(settings);
  const random = createSeededRandom(seed ?? 0);
  const crypto = createAwaitedCrypto(settings.crypto, clock);
  const conditions = createNetworkConditions(random.fork("weather"), settings.linkQuality);
  const { deliveryDelaysMs } = conditions;
  const nodeAt = new Map<string, string>();
  const plaza = createInMemoryPlaza({
    clock,
    ...(fixedLatencyMs ? { latencyMs: fixedLatencyMs.plaza } : { deliveryDelaysMs }),
    onTraffic: (sent) => settings.onPublished?.(sent),
    onDelivery: (to, sent) => settings.onDelivered?.(to, sent),
  });
  const mesh = createInMemoryMesh({
    clock,
    deliveryDelaysMs: fixedLatencyMs
      ? () => [fixedLatencyMs.mesh]
      : (from, to) => deliveryDelaysMs(nodeAt.get(from) ?? "", nodeAt.get(to) ?? ""),
    onTraffic: (exchange) => settings.onExchanged?.(exchange),
  });

  const createPorts: Simulation["createPorts"] = (node, meshIp) => {
    if (meshIp !== undefined) nodeAt.set(meshIp, node);
    return {
      clock,
      crypto,
      random: seed === undefined ? createSeededRandom(node) : random.fork(node),
      plaza: {
        ...plaza.plaza,
        connect: (attempt) => plaza.plaza.connect({ ...attempt, clientId: node }, attempt.clientId),
      },
      mesh: meshIp === undefined ? noMesh : mesh.join(meshIp),
      log: () => {},
    };
  };

  return { clock, random, crypto, conditions, plaza, mesh, createPorts };
}
