/**
 * Runs the outage scenarios that common-go-outages.slow.test.ts omits, and demonstrates a bug in the
 * reference (Go) implementation that our naras cannot prevent.
 */
import { expect, test } from "vitest";
import { createSimulatedCrypto } from "../../src/simulation/simulated-crypto.ts";
import { type GoNara, startGoNara } from "../support/go-nara/go-nara.ts";
import type { Tailnet } from "../support/go-nara/process.ts";
import { outageCases } from "../support/go-outages.ts";
import { goNames } from "../support/mixed-network.ts";
import { createNetwork } from "../support/network.ts";

for (const { title, isSlow, run } of outageCases) if (isSlow) test(title, () => run());

/**
 * Kills one Go nara permanently, and returns the restart counts that the others then have for it.
 */
async function countRestartsOfKilledNara(seed: string): Promise<number[]> {
  const crypto = createSimulatedCrypto();
  const network = createNetwork({ crypto, plazaLatencyMs: 20, meshLatencyMs: 20 });
  const tailnet: Tailnet = new Map();
  const goNaras: GoNara[] = [];
  for (const [index, name] of [...goNames, "guest", "guide", "gull", "guru"].entries()) {
    const meshIp = `100.64.0.${index + 1}${goNames.includes(name) ? "" : ":8080"}`;
    goNaras.push(startGoNara(network, { name, meshIp, seed, tailnet }));
    await network.clock.pass({ seconds: 40 });
  }
  await network.clock.pass({ minutes: 10 });
  goNaras[0]?.kill();
  await network.clock.pass({ minutes: 6 });
  return goNaras.slice(1).map((go) => go.neighbour("gala")?.restarts ?? 0);
}

// A Go nara that lacks the killed nara's last events marks it as MISSING early, and then counts a
// restart when a zine delivers those events. Neighbours that cannot be pinged make this likely,
// because they use up the pings that would provide fresh evidence. The bug does not occur with
// every seed.
test("Go naras count false restarts of a killed peer even without any of our naras", async () => {
  let restarts = 0;
  for (let seed = 0; seed < 30 && restarts === 0; seed++)
    restarts = Math.max(...(await countRestartsOfKilledNara(`${seed}`)));
  expect(restarts).toBeGreaterThan(0);
});
