/**
 * An attacker with keys of its own, who comes once during the faults, and leaves. It gives naras
 * different keys for one name, and in a village also signs in a name that the server has reserved.
 */
import { fromUtf8, utf8 } from "../../../src/nara/codec/utf8.ts";
import {
  decodeSyncEvent,
  encodeSyncEvent,
  type SyncEvent,
} from "../../../src/nara/events/sync-event.ts";
import type { SimulatedNara } from "../../../src/simulation/simulated-nara.ts";
import { createScriptedNara, type ScriptedNara } from "../../support/scripted-nara.ts";
import { hasMesh } from "../convergence.ts";
import type { World } from "../world.ts";
import { universalReason } from "./socialise.ts";
import type { Testbed } from "./testbed.ts";

/** A full page of a changes feed. */
const floodEvents = 500;

export function scheduleImpostor({ world, reservedName }: Testbed, untilS: number): void {
  const atMs = world.random.fork("impostor").fraction() * untilS * 1000;
  world.clock.after(atMs, () => {
    splitKeys(world);
    if (reservedName !== undefined) impersonate(world, reservedName);
  });
}

/** Claims a name with a newspaper, and waves in that name before the server can correct the key. */
function impersonate({ clock, crypto, naras, publishAs }: World, name: string): void {
  const impostor = createScriptedNara(name, crypto, "impostor");
  publishAs("mallory", `nara/newspaper/${name}`, impostor.newspaper());
  clock.after(250, () => {
    for (const { name: target } of naras) {
      const wave = impostor.social({ type: "observation", target, reason: "wave" }, clock.nowNs());
      publishAs("mallory", "nara/plaza/social", utf8(encodeSyncEvent(wave)));
    }
  });
}

/**
 * Gives the first nara one key for an unused name, and a flood of events under it. The others get
 * another key, and so reject that part of its feed. Then the first nara learns of an honest tease that
 * is too old for zines, so that only its feed can pass it on. The events skip the mesh's transport.
 */
function splitKeys(world: World): void {
  const { clock, crypto, judge } = world;
  const [first, ...others] = world.naras.filter((nara) => hasMesh(nara) && nara.state() === "up");
  if (first === undefined) return;
  const pastNs = clock.nowNs() - 3_600_000_000_000n;
  const send = (to: SimulatedNara, from: ScriptedNara, events: readonly SyncEvent[]) => {
    const greeting = decodeSyncEvent(fromUtf8(from.heyThere(pastNs)));
    if (!greeting.ok) throw new Error(greeting.error);
    const origin = { path: "zine", from: greeting.value.emitter } as const;
    return to.instance().runtime.ingestion.ingest([greeting.value, ...events], origin);
  };

  judge.ignoreEventsOf(["twin"]);
  for (const other of others) void send(other, createScriptedNara("twin", crypto, "other"), []);
  const twin = createScriptedNara("twin", crypto);
  const wave = { type: "observation", target: first.name, reason: "wave" };
  const flood = Array.from({ length: floodEvents }, (_, index) =>
    twin.social(wave, pastNs + BigInt(index)),
  );

  const { name, identity } = world.addNara("passer-by");
  const passerBy = createScriptedNara(name, { keyPair: () => crypto.keyPair(identity.soul.seed) });
  const tease = passerBy.social(
    { type: "tease", target: first.name, reason: universalReason },
    pastNs,
  );
  void send(first, twin, flood).then(() => send(first, passerBy, [tease]));
}
