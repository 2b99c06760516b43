/** A nara in a tab that can be frozen, as browsers do with hidden tabs. */
import { noMesh } from "../../src/nara/base/ports.ts";
import { createIdentity } from "../../src/nara/identity/identity.ts";
import { bindSoul } from "../../src/nara/identity/soul.ts";
import { createNara, type Nara } from "../../src/nara/nara.ts";
import { createMachine, type Machine } from "../../src/nara/testing/machine.ts";
import { createSeededRandom } from "../../src/nara/testing/seeded-random.ts";
import { type Network, seedOf } from "./network.ts";

/** @param meshIp empty for a nara without a mesh address. */
export function openTab(
  { clock, broker, mesh, crypto }: Network,
  name: string,
  meshIp = "",
): { readonly nara: Nara; readonly machine: Machine } {
  const machine = createMachine({ clock, cutFromPlaza: () => broker.cut(name) });
  const nara = createNara({
    identity: createIdentity(bindSoul(seedOf(`${name} of the seed`), name), name),
    ports: {
      clock: machine.clock,
      crypto,
      plaza: machine.plaza(broker.plaza),
      mesh: machine.mesh(meshIp === "" ? noMesh : mesh.join(meshIp)),
      random: createSeededRandom(name),
      log: () => {},
    },
  });
  clock.beforeNext(() => nara.runtime.settled());
  nara.start();
  return { nara, machine };
}
