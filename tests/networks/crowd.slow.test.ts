/** Many naras that join within seconds. (docs/explanation/scale.md) */
import { expect, test } from "vitest";
import type { Plaza } from "../../src/nara/base/ports.ts";
import { maxHowdyBytes } from "../../src/nara/services/presence/howdy.ts";
import { createSimulatedCrypto } from "../../src/nara/testing/simulated-crypto.ts";
import { createNetwork, type Network, onlineStates } from "../support/network.ts";

const crowdSize = 40;
/** Each nara verifies so slowly that messages wait in its inbox. */
const verifyMs = 1_500;

/** The number of howdys to each nara. */
function countAnswers(network: Network): ReadonlyMap<unknown, number> {
  const answers = new Map<unknown, number>();
  for (const { To: to } of network.published("nara/plaza/howdy")) {
    answers.set(to, (answers.get(to) ?? 0) + 1);
  }
  return answers;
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

test("at most twelve naras answer each hey_there of a crowd, even if messages wait in their inboxes", {
  timeout: 120_000,
}, async () => {
  const network = createNetwork({ verifyMs, crypto: createSimulatedCrypto() });
  const naras = [];
  for (let index = 0; index < crowdSize; index++) {
    naras.push(network.join(`nara-${index}`));
    await network.clock.pass({ seconds: 10 / crowdSize });
  }
  await network.clock.pass({ seconds: 25 });

  const answers = countAnswers(network);
  // The first nara finds an empty plaza.
  expect(answers.size).toBeGreaterThanOrEqual(crowdSize - 1);
  expect(Math.max(...answers.values())).toBeLessThanOrEqual(12);
  // The last newcomer gets howdys like the first one.
  expect(answers.get(`nara-${crowdSize - 1}`)).toBeGreaterThanOrEqual(3);
  const howdys = network.broker.traffic.filter(({ topic }) => topic === "nara/plaza/howdy");
  expect(Math.max(...howdys.map(({ payload }) => payload.length))).toBeLessThanOrEqual(
    maxHowdyBytes,
  );
  await network.clock.pass({ seconds: 60 });
  for (const nara of naras) expect(Object.keys(onlineStates(nara)).length).toBe(crowdSize - 1);
  expect(network.errors).toEqual([]);
});

test("at most twelve naras answer each hey_there if a crowd gets its messages much later than others", {
  timeout: 120_000,
}, async () => {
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
  const answers = countAnswers(network);
  expect(Math.max(...answers.values())).toBeLessThanOrEqual(12);
  expect(answers.get("nara-23")).toBeGreaterThanOrEqual(3);
});

test("at most twelve naras answer a hey_there if their machine stands still until all their turns have come", {
  timeout: 120_000,
}, async () => {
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
  const answers = countAnswers(network).get("alice");
  expect(answers).toBeLessThanOrEqual(12);
  expect(answers).toBeGreaterThanOrEqual(3);
});
