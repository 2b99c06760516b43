/** The scenarios that go-outages.test.ts leaves out, and the fault of the reference that our naras cannot prevent. */
import { expect, test } from "vitest";
import { createSimulatedCrypto } from "../../src/nara/testing/simulated-crypto.ts";
import { type GoNara, startGoNara } from "../support/go-nara/go-nara.ts";
import { outageCases } from "../support/go-outages.ts";
import { goNames } from "../support/mixed-network.ts";
import { createNetwork } from "../support/network.ts";

for (const { title, isSlow, run } of outageCases) if (isSlow) test(title, () => run());

/** @returns the restarts that the other Go naras count for one that is killed and never returns */
async function countRestartsOfKilledNara(seed: string): Promise<number[]> {
  const crypto = createSimulatedCrypto();
  const network = createNetwork({ crypto, plazaLatencyMs: 20, meshLatencyMs: 20 });
  const goNaras: GoNara[] = [];
  for (const [index, name] of [...goNames, "guest", "guide", "gull", "guru"].entries()) {
    const meshIp = `100.64.0.${index + 1}${goNames.includes(name) ? "" : ":8080"}`;
    goNaras.push(startGoNara(network, { name, meshIp, seed }));
    await network.clock.pass({ seconds: 40 });
  }
  await network.clock.pass({ minutes: 10 });
  goNaras[0]?.kill();
  await network.clock.pass({ minutes: 6 });
  return goNaras.slice(1).map((go) => go.neighbour("gala")?.restarts ?? 0);
}

// A Go nara that lacks the victim's last events calls it MISSING early, and counts a restart when a zine brings them.
// Neighbours that cannot be pinged make this likely, because they take the pings that would supply fresh evidence.
// It does not happen with every seed.
test("Go naras invent restarts of a killed one without any of our naras", async () => {
  expect(Math.max(...(await countRestartsOfKilledNara("4")))).toBeGreaterThan(0);
});
