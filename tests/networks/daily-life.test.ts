/** What residents do while visitors are online (docs/decisions/living-scene.md). */
import { expect, test } from "vitest";
import { socialAction } from "../../src/nara/events/social.ts";
import { openManners } from "../../src/nara/identity/manners.ts";
import type { Nara } from "../../src/nara/nara.ts";
import { createSeededRandom } from "../../src/nara/testing/seeded-random.ts";
import { createSimulatedCrypto } from "../../src/nara/testing/simulated-crypto.ts";
import { startDailyLife } from "../../src/server/residents/daily-life.ts";
import { createNetwork } from "../support/network.ts";

function openServer() {
  const network = createNetwork({ meshLatencyMs: 5, crypto: createSimulatedCrypto() });
  const { clock } = network;
  let joined = 0;
  const join = (name: string): Nara => network.join(name, { meshIp: `100.64.0.${++joined}` });
  const residents = ["ana", "bob", "cleo"].map(join);
  const done: string[] = [];
  const noting =
    <Rest extends unknown[], Result extends { ok: boolean }>(
      deed: string,
      act: (first: string, ...rest: Rest) => Promise<Result>,
    ) =>
    async (first: string, ...rest: Rest): Promise<Result> => {
      const result = await act(first, ...rest);
      if (result.ok) done.push(`${deed} ${first}`);
      return result;
    };
  const watched = residents.map((nara) => ({
    ...nara,
    wave: noting("wave", nara.wave),
    tease: noting("tease", nara.tease),
    play: noting("play", nara.play),
    sendPostcard: noting("postcard", nara.sendPostcard),
  }));
  const stop = startDailyLife({ clock, random: createSeededRandom(1), residents: () => watched });
  return { clock, errors: network.errors, join, residents, done, stop };
}

test("residents do nothing without a visitor, during its welcome, and after it has left", async () => {
  const { clock, join, done } = openServer();
  await clock.pass({ minutes: 5 });
  const visitor = join("vera");
  await clock.advance(89_000);
  void visitor.stop();
  await clock.pass({ minutes: 5 });
  expect(done).toEqual([]);
});

test("residents wave, tease, play and write, about every third time with the visitor", async () => {
  const { clock, join, done, errors } = openServer();
  join("vera");
  await clock.advance(90_000 + 400_000);
  expect(done.length).toBeGreaterThanOrEqual(400 / 40);
  const deeds = new Set(done.map((line) => line.split(" ")[0]));
  expect(deeds).toEqual(new Set(["wave", "tease", "play", "postcard"]));
  expect(done.filter((line) => line.endsWith(" vera")).length).toBe(Math.floor(done.length / 3));
  expect(errors).toEqual([]);
});

test("a visitor learns at once that a resident has waved at another one", async () => {
  const { clock, join, done } = openServer();
  const visitor = join("vera");
  await clock.advance(89_000);
  for (let second = 0; second < 45 && done.length === 0; second++) await clock.advance(1000);
  await clock.advance(100);
  const waves = visitor.runtime.ledger
    .events()
    .flatMap(({ kind, payload }) =>
      kind === "social" && socialAction(payload) === "wave" ? `wave ${payload.target}` : [],
    );
  expect(waves).toHaveLength(1);
  expect(waves).toEqual(done);
});

test("many visitors cause no more deeds than one", async () => {
  const { clock, join, done } = openServer();
  for (let visitor = 0; visitor < 4; visitor++) join(`visitor-${visitor}`);
  await clock.advance(90_000 + 200_000);
  expect(done.length).toBeGreaterThan(0);
  expect(done.length).toBeLessThanOrEqual(1 + 200 / 25);
});

test("residents in read-only mode do nothing", async () => {
  const { clock, join, residents, done } = openServer();
  join("vera");
  await clock.advance(30_000);
  for (const resident of residents) resident.setManners({ ...openManners, readOnly: true });
  await clock.pass({ minutes: 8 });
  expect(done).toEqual([]);
});

test("a stopped server does nothing", async () => {
  const { clock, join, done, stop } = openServer();
  join("vera");
  stop();
  await clock.pass({ minutes: 5 });
  expect(done).toEqual([]);
});
