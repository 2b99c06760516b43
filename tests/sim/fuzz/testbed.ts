/** What a kind of network offers to a schedule, and the simplest kind: equal peers. */

import type { Schedule } from "../../../src/lab/faults/schedule.ts";
import type { Cancel } from "../../../src/nara/base/ports.ts";
import { memoryProfile } from "../../../src/nara/identity/host.ts";
import type { SimulatedNara } from "../../../src/simulation/simulated-nara.ts";
import { createWorld, type World } from "../world.ts";
import { pollServicesIn } from "./poll.ts";

/** A process that faults can end: a nara or a server. It is down at first. */
export interface Process {
  state(): "up" | "frozen" | "down";
  start(): void;
  /** Shuts down gracefully. Resolves only if the clock advances. */
  leave(): Promise<void>;
  crash(): void;
}

/** A nara of the schedule. The optional members are missing from the model of a Go nara. */
export interface Member extends Process, Partial<Pick<SimulatedNara, "freeze" | "thaw" | "skew">> {
  /** Limits the ledger of the running instance. Undefined restores the usual capacity. */
  limitLedger?(events: number | undefined): void;
  proposeCheckpoint(): void;
}

export interface Testbed {
  readonly world: World;
  readonly members: ReadonlyMap<string, Member>;
  readonly server?: Process;
  /** A name that the server has reserved for a nara that never comes. */
  readonly reservedName?: string;
  /** Makes the plaza unreachable for one nara, or else for all, until it is cancelled. */
  blockPlaza(name: string | undefined): Cancel;
  /** Does what the users do in a minute. */
  act?(): void;
  /** Lets the calm pass, and has the judge check what this kind of network promises. */
  check(): Promise<void>;
}

/** Links are reliable unless a fault impairs them, because no single delivery is promised. */
export const linkQuality = { latencyMs: { least: 10, most: 120 }, loss: 0, duplicates: 0.002 };

export function memberOf(nara: SimulatedNara, { truth }: World): Member {
  const memory = memoryProfile("medium");
  return {
    ...nara,
    skew(byMs) {
      truth.recordSkew(nara.name, byMs);
      nara.skew(byMs);
    },
    limitLedger(events) {
      if (events !== undefined) truth.recordSmallLedger(nara.name);
      const maxEvents = events ?? memory.maxEvents;
      if (nara.instance().runtime.ledger.capacity !== maxEvents)
        nara.instance().setMemory({ ...memory, maxEvents });
    },
    proposeCheckpoint: () => void nara.instance().proposeCheckpoint(),
  };
}

/** Returns a function that cancels all of these. */
export const cancelAll =
  (cancels: readonly Cancel[]): Cancel =>
  () => {
    for (const cancel of cancels) cancel();
  };

/** Naras without residents or bootstrap peers, on a plain broker: the specification's network. */
export function createPeers(schedule: Schedule): Testbed {
  const { seed, naras } = schedule;
  const world = createWorld({ seed, linkQuality, servicesOf: pollServicesIn(schedule) });
  for (const { name, kind } of naras)
    world.addNara(name, { hasMeshAddress: kind !== "no-mesh", memory: "medium" });
  const haveWritten = new Set<SimulatedNara>();
  return {
    world,
    members: new Map(world.naras.map((nara) => [nara.name, memberOf(nara, world)])),
    blockPlaza: (name) =>
      cancelAll((name ? [name] : naras.map((nara) => nara.name)).map(world.plaza.block)),
    act() {
      for (const nara of world.naras) {
        if (nara.state() !== "up" || haveWritten.has(nara)) continue;
        haveWritten.add(nara);
        void nara.instance().writeNote(`The note of ${nara.name}`);
      }
    },
    check: () => world.judge.checkConvergence().then(world.judge.findForgeries),
  };
}
