/** Tests the clout of promise 5 in a village whose regulars have come every day for a week. */
import { expect, test } from "vitest";
import { postcardsService } from "../../src/nara/services/postcards/postcards.ts";
import { withHop } from "../../src/nara/services/postcards/signature-chain.ts";
import { unwrap } from "../../src/nara/testing/unwrap.ts";
import { storesPostcards } from "../../src/nara/trust/personality-filter.ts";
import { openSleepyVillage } from "../support/sleepy-village.ts";
import {
  expectBelowMedian,
  openAttentivePage,
  openOldVillage,
  residentsOf,
  testNewKeys,
} from "./clout-scenario.ts";

test("a newcomer who does all that it can for ten minutes stays below the median regular", async () => {
  const village = await openOldVillage(1);
  const page = await openAttentivePage(village);
  const seen = [page.view().clout?.points];
  for (let round = 0; round < 60; round++) {
    await village.during(unwrap(page.sendPostcard("a")), 5);
    if (round === 0) seen.push(page.view().clout?.points);
    const teases = page.neighbours().map(({ name }) => page.tease(name));
    await village.during(Promise.all(teases), 5);
    if (round === 0) seen.push(page.view().clout?.points);
  }
  // Its first postcard and its first teases have moved the figure within seconds.
  expect(new Set(seen).size).toBe(3);
  expect(page.view().postcards.home).toHaveLength(60);

  await village.during(unwrap(page.listClout()));
  for (const giver of [page, ...residentsOf(village)]) expectBelowMedian(giver, village, page.name);
});

testNewKeys(1);

test("a replayed postcard earns its author nothing, and does not take the place of the next", async () => {
  const village = await openSleepyVillage(1, 7);
  const ana = village.addPerson("ana");
  const page = await village.open(ana);
  const { id } = await village.during(unwrap(page.runtime.apiOf(postcardsService).send("a")));
  await village.close(ana);
  await village.restartServer(5);
  const carrier = residentsOf(village).find((nara) => storesPostcards(nara.status().personality))!;
  const countEvents = () =>
    carrier.runtime.ledger
      .targeting("social", "ana")
      .filter(({ payload }) => payload.reason === "journey-pass").length;
  const before = countEvents();

  const mallory = village.addPerson("mallory");
  const { runtime } = await village.open(mallory);
  const card = { id, message: "a", originator: "ana", hops: [] };
  const replayed = withHop(
    card,
    "mallory",
    village.world.crypto.keyPair(mallory.identity.soul.seed),
    1n,
  );
  await village.during(runtime.mesh.client.relayPostcard(carrier.name, replayed));
  expect(carrier.runtime.apiOf(postcardsService).views.postcards().carriedCards).toContainEqual(
    expect.objectContaining({ id }),
  );
  expect(countEvents()).toBe(before);
  await village.close(mallory);

  await village.during(unwrap((await village.open(ana)).sendPostcard("b")));
  expect(countEvents()).toBe(2 * before);
});
