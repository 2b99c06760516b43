/** A nara's aura drifts with its uptime, but its owner and its neighbours see the same colours. */
import { expect, test } from "vitest";
import { createSimulatedCrypto } from "../../../src/simulation/simulated-crypto.ts";
import { createAppNetwork } from "../../support/app-network.ts";

test("the own aura is the one that the neighbours show, also during and after an outage", async () => {
  const { join, clock, broker } = createAppNetwork({ crypto: createSimulatedCrypto() });
  const bob = join("bob");
  await clock.pass({ seconds: 10 });
  const naras = ["ana", "cleo", "dan"].map((name) => join(name));
  await clock.pass({ seconds: 10 });
  const seen = new Set<string>();
  const watch = async (seconds: number): Promise<void> => {
    for (let passed = 0; passed < seconds; passed += 5) {
      await clock.pass({ seconds: 5 });
      for (const { name, aura } of naras.map((nara) => nara.view().me)) {
        expect(bob.view().neighbours.find((nara) => nara.name === name)?.aura).toEqual(aura);
        seen.add(JSON.stringify(aura));
      }
    }
  };
  for (const [index, nara] of naras.entries()) {
    await watch(60);
    const unblock = broker.block(nara.view().me.name);
    await watch(100 * 2 ** index);
    unblock();
  }
  await watch(300);
  expect(seen.size).toBeGreaterThan(2 * naras.length);
});
