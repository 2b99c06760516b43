/** A nara in a tab that can be frozen, as browsers do with hidden tabs. */

import { type AppNara, createAppNara } from "../../src/app/app-nara.ts";
import { hpke } from "../../src/app/base/hpke.ts";
import { createIdentity } from "../../src/nara/identity/identity.ts";
import { bindSoul } from "../../src/nara/identity/soul.ts";
import { createMachine, type Machine } from "../../src/simulation/machine.ts";
import type { AppNetwork } from "./app-network.ts";
import { seedOf } from "./network.ts";

/** @param meshIp empty for a nara without a mesh address. */
export function openTab(
  { clock, broker, createPorts }: AppNetwork,
  name: string,
  meshIp = "",
): { readonly nara: AppNara; readonly machine: Machine } {
  const machine = createMachine({ clock, cutFromPlaza: () => broker.cut(name) });
  const nara = createAppNara({
    hpke,
    identity: createIdentity(bindSoul(seedOf(`${name} of the seed`), name), name),
    ports: machine.attach(createPorts(name, meshIp || undefined)),
  });
  clock.beforeNext(() => nara.runtime.settled());
  nara.start();
  return { nara, machine };
}
