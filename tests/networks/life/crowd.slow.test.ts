/**
 * Tests that howdys are limited when many naras join within seconds.
 */
import { expect, test } from "vitest";
import type { Plaza } from "../../../src/nara/base/ports.ts";
import { maxHowdyBytes } from "../../../src/nara/services/presence/howdy.ts";
import { createSimulatedCrypto } from "../../../src/simulation/simulated-crypto.ts";
import { createNetwork, type Network, onlineStates } from "../../support/network.ts";

const crowdSize = 40;
/** Simulated verification time, long enough that messages queue up in each inbox. */
const verifyMs = 1_500;

/** Counts the published howdys by recipient. */
function countHowdys(network: Network): ReadonlyMap<unknown, number> {
  const howdyCounts = new Map<unknown, number>();
  for (const { To: to } of network.published("nara/plaza/howdy")) {
    howdyCounts.set(to, (howdyCounts.get(to) ?? 0) + 1);
  }
  return howdyCounts;
}

async function joinOneByOne(
  network: Network,
  prefix: string,
  count: number,
  plaza = network.broker.plaza,
): Promise<void> {
  for (let index = 0; index < count; index++) {
    network.join(`${prefix}-${index}`, { plaza });
    await network.clock.pass({ ms: 250 });
  }
}

test("at most twelve naras respond to each hey_there of a crowd, even if their inboxes are backlogged", async () => {
  const network = createNetwork({ verifyMs, crypto: createSimulatedCrypto() });
  const naras = [];
  for (let index = 0; index < crowdSize; index++) {
    naras.push(network.join(`nara-${index}`));
    await network.clock.pass({ seconds: 10 / crowdSize });
  }
  await network.clock.pass({ seconds: 25 });

  const howdyCounts = countHowdys(network);
  // The first nara gets no howdy, because the plaza is still empty.
  expect(howdyCounts.size).toBeGreaterThanOrEqual(crowdSize - 1);
  expect(Math.max(...howdyCounts.values())).toBeLessThanOrEqual(12);
  // The last newcomer must still get howdys.
  expect(howdyCounts.get(`nara-${crowdSize - 1}`)).toBeGreaterThanOrEqual(3);
  const howdys = network.broker.traffic.filter(({ topic }) => topic === "nara/plaza/howdy");
  expect(Math.max(...howdys.map(({ payload }) => payload.length))).toBeLessThanOrEqual(
    maxHowdyBytes,
  );
  await network.clock.pass({ seconds: 60 });
  for (const nara of naras) expect(Object.keys(onlineStates(nara)).length).toBe(crowdSize - 1);
  expect(network.errors).toEqual([]);
});

test("at most twelve naras respond to each hey_there, even if a crowd receives its messages with a long delay", async () => {
  const network = createNetwork({ plazaLatencyMs: 200, crypto: createSimulatedCrypto() });
  const { broker, clock } = network;
  const latePlaza: Plaza = {
    ...broker.plaza,
    connect: (attempt) =>
      broker.plaza.connect({
        ...attempt,
        onFrame: (frame) => void clock.after(6_000, () => attempt.onFrame(frame)),
      }),
  };
  await joinOneByOne(network, "resident", 7);
  await clock.pass({ seconds: 4 });
  await joinOneByOne(network, "nara", 24, latePlaza);
  await clock.pass({ seconds: 30 });
  const howdyCounts = countHowdys(network);
  expect(Math.max(...howdyCounts.values())).toBeLessThanOrEqual(12);
  expect(howdyCounts.get("nara-23")).toBeGreaterThanOrEqual(3);
});

test("at most twelve naras respond to a hey_there, even if a suspend makes all their howdy timers fire at once", async () => {
  const network = createNetwork({ plazaLatencyMs: 20, crypto: createSimulatedCrypto() });
  const { clock } = network;
  await joinOneByOne(network, "nara", 24);
  await clock.pass({ seconds: 7 });
  network.join("alice");
  while (network.published("nara/plaza/hey_there", "alice").length === 0)
    await clock.pass({ ms: 50 });
  await clock.pass({ ms: 50 });
  await clock.sleep({ seconds: 6 });
  await clock.pass({ seconds: 20 });
  const howdyCounts = countHowdys(network).get("alice");
  expect(howdyCounts).toBeLessThanOrEqual(12);
  expect(howdyCounts).toBeGreaterThanOrEqual(3);
});
