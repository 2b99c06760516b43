/**
 * A nara of a simulation, with the machine on which it runs. It can leave, come back, crash, freeze
 * and thaw. It keeps its soul and loses its memory.
 */
import {
  type Clock,
  type Crypto,
  type Guide,
  type LogLine,
  noMesh,
  type Plaza,
} from "../../src/nara/base/ports.ts";
import type { MemoryProfile } from "../../src/nara/identity/host.ts";
import type { Identity } from "../../src/nara/identity/identity.ts";
import { residentEndpoints } from "../../src/nara/mesh/endpoints/resident-endpoints.ts";
import { createNara, type Nara } from "../../src/nara/nara.ts";
import type { CheckpointSchedule } from "../../src/nara/runtime/settings.ts";
import type { InMemoryMesh } from "../../src/nara/testing/in-memory-mesh.ts";
import type { InMemoryPlaza } from "../../src/nara/testing/in-memory-plaza.ts";
import { createMachine, type Machine } from "../../src/nara/testing/machine.ts";
import type { SeededRandom } from "../../src/nara/testing/seeded-random.ts";

export interface SimulatedNara {
  readonly name: string;
  readonly identity: Identity;
  /** Base64. */
  readonly publicKey: string;
  /** Whether it has an address on the mesh. */
  readonly canBeCalled: boolean;
  /** The nara that runs now, or ran last. */
  instance(): Nara;
  state(): "up" | "frozen" | "down";
  /** How often it was started. */
  starts(): number;
  /** Since when it is connected to the plaza, virtual ms. Undefined while it is not connected. */
  presentSinceMs(): number | undefined;
  hasAnswerFromGuide(): boolean;
  start(): void;
  /** Says chau and stops. */
  leave(): Promise<void>;
  crash(): void;
  freeze(): void;
  thaw(): void;
  /** Makes its wall clock wrong by `byMs`, also after a restart. */
  skew(byMs: number): void;
}

export interface SimulatedNaraParts {
  readonly identity: Identity;
  readonly publicKey: string;
  readonly clock: Clock;
  readonly crypto: Crypto;
  readonly plaza: InMemoryPlaza;
  /** Wraps the nara's plaza, so that a test can hold back or change what it publishes. */
  throughPlaza(plaza: Plaza): Plaza;
  readonly mesh: InMemoryMesh;
  /** Empty for a nara that others cannot call. */
  readonly meshIp: string;
  readonly guides: readonly Guide[];
  readonly checkpointSchedule: CheckpointSchedule;
  readonly memory: MemoryProfile;
  readonly random: SeededRandom;
  onLog(line: LogLine): void;
  note(what: string): void;
}

interface Life {
  readonly nara: Nara;
  readonly machine: Machine;
}

export function createSimulatedNara(parts: SimulatedNaraParts): SimulatedNara {
  const { identity, clock, plaza, mesh, meshIp, note } = parts;
  const { name } = identity;
  let life: Life | undefined;
  let starts = 0;
  let guideAnswers = 0;
  let skewMs = 0;
  let presentSinceMs: number | undefined;

  const isRunning = (): boolean => life !== undefined && life.machine.state() !== "dead";

  /** Keeps `presentSinceMs` up to date while the connection to the plaza opens and closes. */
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

  const startLife = (): Life => {
    const machine = createMachine({ clock, cutFromPlaza: () => plaza.cut(name) });
    machine.skew(skewMs);
    const transport = machine.mesh(meshIp === "" ? noMesh : mesh.join(meshIp));
    guideAnswers = 0;
    const nara = createNara({
      identity,
      memory: parts.memory,
      checkpointSchedule: parts.checkpointSchedule,
      // Any nara of a simulation may be a guide.
      extraEndpoints: residentEndpoints,
      ports: {
        clock: machine.clock,
        crypto: parts.crypto,
        plaza: machine.plaza(trackingPresence(parts.throughPlaza(plaza.plaza))),
        mesh: {
          ...transport,
          async send(...request) {
            const answer = await transport.send(...request);
            if (
              answer.ok &&
              answer.value.status === 200 &&
              request[1].target.startsWith("/acquaintances")
            )
              guideAnswers += 1;
            return answer;
          },
          guides: () => parts.guides,
        },
        random: parts.random.fork(`life ${starts}`),
        log: parts.onLog,
      },
    });
    return { nara, machine };
  };

  const lastLife = (): Life => {
    if (life === undefined) throw new Error(`${name} has never been started`);
    return life;
  };

  return {
    name,
    identity,
    publicKey: parts.publicKey,
    canBeCalled: meshIp !== "",
    instance: () => lastLife().nara,
    state() {
      if (!isRunning()) return "down";
      return lastLife().machine.state() === "frozen" ? "frozen" : "up";
    },
    starts: () => starts,
    presentSinceMs: () => (isRunning() ? presentSinceMs : undefined),
    hasAnswerFromGuide: () => guideAnswers > 0,
    start() {
      if (isRunning()) return;
      starts += 1;
      note(`${name} starts`);
      life = startLife();
      life.nara.start();
    },
    async leave() {
      if (!isRunning()) return;
      note(`${name} leaves`);
      const { nara, machine } = lastLife();
      await nara.stop();
      machine.die();
      presentSinceMs = undefined;
    },
    crash() {
      if (!isRunning()) return;
      note(`${name} crashes`);
      lastLife().machine.die();
      presentSinceMs = undefined;
    },
    freeze() {
      if (!isRunning()) return;
      note(`${name} freezes`);
      lastLife().machine.freeze();
      presentSinceMs = undefined;
    },
    thaw() {
      if (!isRunning()) return;
      note(`${name} thaws`);
      // If the plaza closed its connection meanwhile, it is present only after it has reconnected.
      presentSinceMs = plaza.clients().includes(name) ? clock.monotonicMs() : undefined;
      lastLife().machine.thaw();
    },
    skew(byMs) {
      skewMs = byMs;
      if (isRunning()) lastLife().machine.skew(byMs);
    },
  };
}
