/** Many naras that join within seconds. (docs/decisions/open-internet.md, 9) */
import { expect, test } from "vitest";
import { maxHowdyBytes } from "../../src/nara/services/presence/howdy.ts";
import { createSimulatedCrypto } from "../../src/nara/testing/simulated-crypto.ts";
import { createNetwork, onlineStates } from "../support/network.ts";

const crowdSize = 40;
/** Each nara verifies so slowly that messages wait in its inbox. */
const verifyMs = 1_500;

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

  const answers = new Map<unknown, number>();
  for (const { To: to } of network.published("nara/plaza/howdy")) {
    answers.set(to, (answers.get(to) ?? 0) + 1);
  }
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
