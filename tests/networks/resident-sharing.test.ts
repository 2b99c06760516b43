import { expect, test } from "vitest";
import { newSyncEvent } from "../../src/nara/events/sync-event.ts";
import { createNara } from "../../src/nara/nara.ts";
import { createAwaitedCrypto } from "../../src/nara/testing/awaited-crypto.ts";
import { createSeededRandom } from "../../src/nara/testing/seeded-random.ts";
import { createResidentSharing, startResidents } from "../../src/server/residents/residents.ts";
import { mintResidents } from "../../src/server/residents/souls.ts";
import { createNetwork } from "../support/network.ts";

test("a result is computed once for each purpose and key", () => {
  const { once } = createResidentSharing(() => []);
  const [one, other] = [{}, {}];
  let count = 0;
  const next = () => ++count;

  const results = [
    once("a", one, next),
    once("a", one, next),
    once("b", one, next),
    once("a", other, next),
  ];

  expect(results).toEqual([1, 1, 2, 3]);
});

test("an event is replaced by an equal one, but not by another one with the same id", () => {
  const kept = newSyncEvent("ping", 1n, { observer: "alice", target: "bob", rtt: 1 });
  const { keptCopyOf } = createResidentSharing(() => [
    { get: () => undefined },
    { get: () => kept },
  ]);
  const signedByCarol = { ...kept, emitter: "carol" };

  expect(keptCopyOf(structuredClone(kept))).toBe(kept);
  expect(keptCopyOf(signedByCarol)).toBe(signedByCarol);
});

test("residents keep one object for an event that they all know", async () => {
  const network = createNetwork();
  const { clock, crypto, broker } = network;
  const random = createSeededRandom("residents");
  const residents = startResidents({
    ...{
      clock,
      random,
      crypto: createAwaitedCrypto(crypto, clock),
      plaza: broker.plaza,
      guides: [],
    },
    identities: mintResidents(2, random, []),
    log: () => {},
    create: (identity, ports) => createNara({ identity, ports }),
  });
  await clock.pass({ seconds: 2 });
  network.join("carol");
  await clock.pass({ seconds: 10 });

  const [one, other] = residents
    .joined()
    .map(({ runtime }) => runtime.ledger.targeting("hey-there", "carol")[0]);
  expect(one).toBeDefined();
  expect(one).toBe(other);
});
