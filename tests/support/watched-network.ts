/**
 * A network in which three residents stay online and observe the lives of visitors: their online
 * state, start, restarts and uptime. Each nara runs on a simulated machine that can freeze and
 * crash.
 */
import { isDeepStrictEqual } from "node:util";
import { expect } from "vitest";
import type { OnlineState } from "../../src/nara/base/appearance.ts";
import { secondsOf } from "../../src/nara/base/nanoseconds.ts";
import type { BootstrapPeer } from "../../src/nara/base/ports.ts";
import { encodeBase64 } from "../../src/nara/codec/base64.ts";
import { createIdentity } from "../../src/nara/identity/identity.ts";
import { bindSoul } from "../../src/nara/identity/soul.ts";
import { createNara, type Nara, type NaraDeps } from "../../src/nara/nara.ts";
import { createMachine, type Machine } from "../../src/simulation/machine.ts";
import { createSimulatedCrypto } from "../../src/simulation/simulated-crypto.ts";
import { lossyPlaza } from "./lossy-plaza.ts";
import { createNetwork, seedOf } from "./network.ts";

export interface Device {
  readonly nara: Nara;
  readonly machine: Machine;
  /** The nara receives no plaza messages on topics that begin with one of these prefixes. */
  readonly lostTopics: Set<string>;
  /** Stops the nara with a chau, and advances the time by one second. */
  close(): Promise<void>;
}

export interface TrueLife {
  readonly online: OnlineState | undefined;
  readonly startS: number;
  readonly restarts: number;
  readonly uptimeS: number;
  /**
   * The tolerance for the uptime. The default is 15 s, because each run counts from its hey_there,
   * which comes up to five seconds after the start.
   */
  readonly toleranceS?: number;
}

interface DeviceOptions extends Pick<NaraDeps, "earlierLife"> {
  readonly hasMesh?: boolean;
}

export type WatchedNetwork = Awaited<ReturnType<typeof startWatchedNetwork>>;

const residentNames = ["ana", "bob", "cleo"] as const;

/** @param hasBootstrapPeers whether all naras use the three residents as bootstrap peers. */
export async function startWatchedNetwork(hasBootstrapPeers: boolean) {
  const crypto = createSimulatedCrypto();
  const network = createNetwork({ crypto, plazaLatencyMs: 20, meshLatencyMs: 20 });
  const { clock, broker, createPorts } = network;
  const identityOf = (name: string) =>
    createIdentity(bindSoul(seedOf(`${name} of the seed`), name), name);
  const bootstrapPeers: readonly BootstrapPeer[] = (hasBootstrapPeers ? residentNames : []).map(
    (name) => ({
      name,
      publicKey: encodeBase64(crypto.keyPair(identityOf(name).soul.seed).publicKey),
    }),
  );
  let devices = 0;

  const open = (name: string, { hasMesh = true, earlierLife }: DeviceOptions = {}): Device => {
    const clientId = `${name} on device ${++devices}`;
    const machine = createMachine({ clock, cutFromPlaza: () => broker.cut(clientId) });
    const lostTopics = new Set<string>();
    const isLost = (topic: string) => [...lostTopics].some((lost) => topic.startsWith(lost));
    const ports = createPorts(clientId, hasMesh ? `100.64.0.${devices}` : undefined);
    const nara = createNara({
      identity: identityOf(name),
      earlierLife,
      ports: machine.attach({
        ...ports,
        plaza: lossyPlaza(ports.plaza, isLost),
        mesh: { ...ports.mesh, bootstrapPeers: () => bootstrapPeers },
      }),
    });
    clock.beforeNext(() => (machine.state() === "running" ? nara.runtime.settled() : undefined));
    nara.start();
    const close = async (): Promise<void> => {
      await Promise.all([nara.stop(), clock.pass({ seconds: 1 })]);
    };
    return { nara, machine, lostTopics, close };
  };

  const residents = [open("ana"), open("bob"), open("cleo")] as const;
  await clock.pass({ minutes: 11 });
  return { ...network, residents, open, nowS: () => secondsOf(clock.nowNs()) };
}

export function expectLife(observers: readonly Device[], name: string, truth: TrueLife): void {
  const { online, restarts, startS, uptimeS, toleranceS = 15 } = truth;
  const errorWithin = (errorS: number, limitS: number) => (Math.abs(errorS) > limitS ? errorS : 0);
  const beliefs = observers.map(({ nara }) => {
    const life = nara.runtime.lives.lifeOf(name);
    return {
      observer: nara.name,
      online: nara.name === name ? life.online : nara.neighbour(name)?.life.online,
      restarts: life.restarts,
      startErrorS: errorWithin(life.startTimeS - startS, 10),
      uptimeErrorS: errorWithin(life.totalUptimeS - uptimeS, toleranceS),
    };
  });
  const right = { online, restarts, startErrorS: 0, uptimeErrorS: 0 };
  const wrong = beliefs.filter(({ observer: _, ...belief }) => !isDeepStrictEqual(belief, right));
  expect(wrong, `wrong beliefs about ${name}: ${JSON.stringify(wrong)}`).toEqual([]);
}
