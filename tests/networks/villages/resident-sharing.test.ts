/** Tests the memoisation and event interning that the residents of one server share. */

import { expect, test } from "vitest";
import { newSyncEvent } from "../../../src/nara/events/sync-event.ts";
import { createNara } from "../../../src/nara/nara.ts";
import { createResidentSharing, startResidents } from "../../../src/server/residents/residents.ts";
import { mintResidents } from "../../../src/server/residents/souls.ts";
import { createAwaitedCrypto } from "../../../src/simulation/awaited-crypto.ts";
import { createSeededRandom } from "../../../src/simulation/seeded-random.ts";
import { createNetwork } from "../../support/network.ts";

test("a result is memoised per purpose and key", () => {
  const { once } = createResidentSharing(() => []);
  const [first, second] = [{}, {}];
  let count = 0;
  const next = () => ++count;

  const results = [
    once("a", first, next),
    once("a", first, next),
    once("b", first, next),
    once("a", second, next),
  ];

  expect(results).toEqual([1, 1, 2, 3]);
});

test("an event is interned if an equal one exists, but not if only its id matches", () => {
  const stored = newSyncEvent("ping", 1n, { observer: "alice", target: "bob", rtt: 1 });
  const { internEvent } = createResidentSharing(() => [
    { get: () => undefined },
    { get: () => stored },
  ]);
  const signedByCarol = { ...stored, emitter: "carol" };

  expect(internEvent(structuredClone(stored))).toBe(stored);
  expect(internEvent(signedByCarol)).toBe(signedByCarol);
});

test("residents share one object for an event that they all know", async () => {
  const network = createNetwork();
  const { clock, crypto, broker } = network;
  const random = createSeededRandom("residents");
  const residents = startResidents({
    clock,
    random,
    crypto: createAwaitedCrypto(crypto, clock),
    plaza: broker.plaza,
    bootstrapPeers: [],
    identities: mintResidents(2, random, []),
    log: () => {},
    create: (identity, ports) => createNara({ identity, ports }),
  });
  await clock.pass({ seconds: 2 });
  network.join("carol");
  await clock.pass({ seconds: 10 });

  const [first, second] = residents
    .joined()
    .map(({ runtime }) => runtime.ledger.targeting("hey-there", "carol")[0]);
  expect(first).toBeDefined();
  expect(first).toBe(second);
});
