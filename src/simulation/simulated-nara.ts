/**
 * A simulated nara together with its machine. The nara can leave, restart, crash, freeze and thaw.
 * A restart keeps its soul and loses all other state.
 */
import type { Plaza, Ports } from "../nara/base/ports.ts";
import { encodeBase64 } from "../nara/codec/base64.ts";
import { createIdentity, type Identity } from "../nara/identity/identity.ts";
import { bindSoul } from "../nara/identity/soul.ts";
import type { Nara } from "../nara/nara.ts";
import { createMachine, type Machine } from "./machine.ts";
import type { Simulation } from "./simulation.ts";

export interface SimulatedNara<Instance = Nara> {
  readonly name: string;
  readonly identity: Identity;
  /** Base64. */
  readonly publicKey: string;
  /** The address at which others can send it requests, if it has one. */
  readonly meshIp: string | undefined;
  /** Returns the instance that is running, or that ran last. */
  instance(): Instance;
  state(): "up" | "frozen" | "down";
  /** Returns how often the nara has been started. */
  starts(): number;
  /**
   * Returns since when the nara has been connected to the plaza, in virtual ms, or undefined while
   * it is disconnected.
   */
  presentSinceMs(): number | undefined;
  start(): void;
  /** Says chau and stops. Resolves only if the clock advances. */
  leave(): Promise<void>;
  crash(): void;
  freeze(): void;
  thaw(): void;
  /** Skews the nara's wall clock by `byMs`. The skew persists across restarts. */
  skew(byMs: number): void;
}

export type NaraChange = "starts" | "leaves" | "crashes" | "freezes" | "thaws";

export interface SimulatedNaraDeps<Instance> {
  readonly name: string;
  /** By default, the simulation's seed and the name determine the soul. */
  readonly identity?: Identity;
  /** Without it, the nara has no mesh. */
  readonly meshIp?: string | undefined;
  /** Creates a new instance for each start, without starting it. */
  create(ports: Ports, identity: Identity): Instance;
  onChange?(change: NaraChange): void;
}

interface Incarnation<Instance> {
  readonly nara: Instance;
  readonly machine: Machine;
}

/** Creates a nara that is down. */
export function createSimulatedNara<Instance extends Pick<Nara, "start" | "stop">>(
  simulation: Simulation,
  { name, meshIp, create, onChange, ...deps }: SimulatedNaraDeps<Instance>,
): SimulatedNara<Instance> {
  const { clock, crypto, plaza } = simulation;
  const random = simulation.random.fork(`nara ${name}`);
  const identity =
    deps.identity ?? createIdentity(bindSoul(random.fork("soul").bytes(32), name), name);
  const nodePorts = simulation.createPorts(name, meshIp);
  let incarnation: Incarnation<Instance> | undefined;
  let starts = 0;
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

  const startIncarnation = (): Incarnation<Instance> => {
    const machine = createMachine({ clock, cutFromPlaza: () => plaza.cut(name) });
    machine.skew(skewMs);
    const ports = machine.attach({
      ...nodePorts,
      plaza: trackingPresence(nodePorts.plaza),
      random: random.fork(`life ${starts}`),
    });
    return { nara: create(ports, identity), machine };
  };

  const lastIncarnation = (): Incarnation<Instance> => {
    if (incarnation === undefined) throw new Error(`${name} has never been started`);
    return incarnation;
  };

  return {
    name,
    identity,
    publicKey: encodeBase64(crypto.keyPair(identity.soul.seed).publicKey),
    meshIp,
    instance: () => lastIncarnation().nara,
    state() {
      if (!isRunning()) return "down";
      return lastIncarnation().machine.state() === "frozen" ? "frozen" : "up";
    },
    starts: () => starts,
    presentSinceMs: () => (isRunning() ? presentSinceMs : undefined),
    start() {
      if (isRunning()) return;
      starts += 1;
      onChange?.("starts");
      incarnation = startIncarnation();
      incarnation.nara.start();
    },
    async leave() {
      if (!isRunning()) return;
      onChange?.("leaves");
      const { nara, machine } = lastIncarnation();
      await nara.stop();
      machine.die();
      presentSinceMs = undefined;
    },
    crash() {
      if (!isRunning()) return;
      onChange?.("crashes");
      lastIncarnation().machine.die();
      presentSinceMs = undefined;
    },
    freeze() {
      if (!isRunning()) return;
      onChange?.("freezes");
      lastIncarnation().machine.freeze();
      presentSinceMs = undefined;
    },
    thaw() {
      if (!isRunning()) return;
      onChange?.("thaws");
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
