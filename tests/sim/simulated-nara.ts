/**
 * A simulated nara together with its machine. The nara can leave, restart, crash, freeze and thaw.
 * A restart keeps its soul and loses all other state.
 */
import {
  type BootstrapPeer,
  type Clock,
  type Crypto,
  type LogLine,
  noMesh,
  type Plaza,
} from "../../src/nara/base/ports.ts";
import type { MemoryProfile } from "../../src/nara/identity/host.ts";
import type { Identity } from "../../src/nara/identity/identity.ts";
import { residentEndpoints } from "../../src/nara/mesh/endpoints/resident-endpoints.ts";
import { createNara, type Nara } from "../../src/nara/nara.ts";
import type { CheckpointSchedule } from "../../src/nara/runtime/settings.ts";
import type { InMemoryMesh } from "../../src/simulation/in-memory-mesh.ts";
import type { InMemoryPlaza } from "../../src/simulation/in-memory-plaza.ts";
import { createMachine, type Machine } from "../../src/simulation/machine.ts";
import type { SeededRandom } from "../../src/simulation/seeded-random.ts";

export interface SimulatedNara {
  readonly name: string;
  readonly identity: Identity;
  /** Base64. */
  readonly publicKey: string;
  /** Whether the nara has a mesh address, at which others can send it requests. */
  readonly hasMeshAddress: boolean;
  /** Returns the instance that is running, or that ran last. */
  instance(): Nara;
  state(): "up" | "frozen" | "down";
  /** Returns how often the nara has been started. */
  starts(): number;
  /**
   * Returns since when the nara has been connected to the plaza, in virtual ms, or undefined while
   * it is disconnected.
   */
  presentSinceMs(): number | undefined;
  hasBootstrapResponse(): boolean;
  start(): void;
  /** Says chau and stops. */
  leave(): Promise<void>;
  crash(): void;
  freeze(): void;
  thaw(): void;
  /** Skews the nara's wall clock by `byMs`. The skew persists across restarts. */
  skew(byMs: number): void;
}

export interface SimulatedNaraDeps {
  readonly identity: Identity;
  readonly publicKey: string;
  readonly clock: Clock;
  readonly crypto: Crypto;
  readonly plaza: InMemoryPlaza;
  /** Wraps the nara's plaza, so that a test can hold back or change what it publishes. */
  throughPlaza(plaza: Plaza): Plaza;
  readonly mesh: InMemoryMesh;
  /** Empty for a nara without a mesh address. */
  readonly meshIp: string;
  readonly bootstrapPeers: readonly BootstrapPeer[];
  readonly checkpointSchedule: CheckpointSchedule;
  readonly memory: MemoryProfile;
  readonly random: SeededRandom;
  onLog(line: LogLine): void;
  note(what: string): void;
}

interface Incarnation {
  readonly nara: Nara;
  readonly machine: Machine;
}

export function createSimulatedNara(deps: SimulatedNaraDeps): SimulatedNara {
  const { identity, clock, plaza, mesh, meshIp, note } = deps;
  const { name } = identity;
  let incarnation: Incarnation | undefined;
  let starts = 0;
  let bootstrapResponses = 0;
  let skewMs = 0;
  let presentSinceMs: number | undefined;

  const isRunning = (): boolean =>
    incarnation !== undefined && incarnation.machine.state() !== "dead";

  /** Wraps a plaza to update `presentSinceMs` when the connection opens and closes. */
  const trackingPresence = (inner: Plaza): Plaza => ({
    address: inner.address,
    connect: (attempt) =>
      inner.connect({
        ...attempt,
        onOpen() {
          presentSinceMs = clock.monotonicMs();
          attempt.onOpen();
        },
        onClosed(closed) {
          presentSinceMs = undefined;
          attempt.onClosed(closed);
        },
      }),
  });

  const startIncarnation = (): Incarnation => {
    const machine = createMachine({ clock, cutFromPlaza: () => plaza.cut(name) });
    machine.skew(skewMs);
    const transport = machine.mesh(meshIp === "" ? noMesh : mesh.join(meshIp));
    bootstrapResponses = 0;
    const nara = createNara({
      identity,
      memory: deps.memory,
      checkpointSchedule: deps.checkpointSchedule,
      // Every simulated nara serves the endpoints of a resident, because any of them may be a
      // bootstrap peer.
      extraEndpoints: residentEndpoints,
      ports: {
        clock: machine.clock,
        crypto: deps.crypto,
        plaza: machine.plaza(trackingPresence(deps.throughPlaza(plaza.plaza))),
        mesh: {
          ...transport,
          async send(...request) {
            const response = await transport.send(...request);
            if (
              response.ok &&
              response.value.status === 200 &&
              request[1].target.startsWith("/acquaintances")
            )
              bootstrapResponses += 1;
            return response;
          },
          bootstrapPeers: () => deps.bootstrapPeers,
        },
        random: deps.random.fork(`life ${starts}`),
        log: deps.onLog,
      },
    });
    return { nara, machine };
  };

  const lastIncarnation = (): Incarnation => {
    if (incarnation === undefined) throw new Error(`${name} has never been started`);
    return incarnation;
  };

  return {
    name,
    identity,
    publicKey: deps.publicKey,
    hasMeshAddress: meshIp !== "",
    instance: () => lastIncarnation().nara,
    state() {
      if (!isRunning()) return "down";
      return lastIncarnation().machine.state() === "frozen" ? "frozen" : "up";
    },
    starts: () => starts,
    presentSinceMs: () => (isRunning() ? presentSinceMs : undefined),
    hasBootstrapResponse: () => bootstrapResponses > 0,
    start() {
      if (isRunning()) return;
      starts += 1;
      note(`${name} starts`);
      incarnation = startIncarnation();
      incarnation.nara.start();
    },
    async leave() {
      if (!isRunning()) return;
      note(`${name} leaves`);
      const { nara, machine } = lastIncarnation();
      await nara.stop();
      machine.die();
      presentSinceMs = undefined;
    },
    crash() {
      if (!isRunning()) return;
      note(`${name} crashes`);
      lastIncarnation().machine.die();
      presentSinceMs = undefined;
    },
    freeze() {
      if (!isRunning()) return;
      note(`${name} freezes`);
      lastIncarnation().machine.freeze();
      presentSinceMs = undefined;
    },
    thaw() {
      if (!isRunning()) return;
      note(`${name} thaws`);
      // If the broker closed the connection during the freeze, the nara is present only after it
      // has reconnected.
      presentSinceMs = plaza.clients().includes(name) ? clock.monotonicMs() : undefined;
      lastIncarnation().machine.thaw();
    },
    skew(byMs) {
      skewMs = byMs;
      if (isRunning()) lastIncarnation().machine.skew(byMs);
    },
  };
}
