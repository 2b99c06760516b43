/** The residents of a website village welcome guests who have little company. */
import { expect, test } from "vitest";
import type { AppNara } from "../../../src/app/app-nara.ts";
import { nameFromSeed } from "../../../src/nara/identity/names.ts";
import { createNara } from "../../../src/nara/nara.ts";
import { startWebsiteResidents } from "../../../src/server/residents/residents.ts";
import { createSeededRandom } from "../../../src/simulation/seeded-random.ts";
import { createSimulatedCrypto } from "../../../src/simulation/simulated-crypto.ts";
import { createAppNetwork } from "../../support/app-network.ts";
import { seedOf } from "../../support/network.ts";

function createVillage({ isQuiet = false } = {}) {
  const { clock, crypto, broker, join } = createAppNetwork({ crypto: createSimulatedCrypto() });
  return {
    clock,
    arrive: (seed: string) => join(nameFromSeed(seedOf(seed))),
    open: () =>
      startWebsiteResidents(
        {
          clock,
          crypto,
          random: createSeededRandom(1),
          log: () => {},
          create: (identity, ports) => createNara({ identity, ports }),
          isQuiet: () => isQuiet,
          rememberGuests: async () => {},
        },
        broker.plaza,
      ),
  };
}

/** Returns the waves and teases that the guest's page shows as aimed at it. */
const gesturesAt = (guest: AppNara): readonly string[] =>
  guest
    .view()
    .activities.filter(
      ({ type, target }) => target === guest.name && ["wave", "tease"].includes(type),
    )
    .map(({ type }) => type);

test.each(["ana", "ben"])(
  "guest %s, who arrives before the residents, gets a wave and then a tease",
  async (seed) => {
    const { clock, arrive, open } = createVillage();
    const guest = arrive(seed);
    await clock.pass({ seconds: 1 });
    open();
    await clock.pass({ seconds: 12 });
    expect(gesturesAt(guest)).toEqual(["wave"]);
    await clock.pass({ seconds: 60 });
    expect(gesturesAt(guest)).toEqual(["wave", "tease"]);
  },
);

test.each(["stop", "stopWithoutChau"] as const)(
  "after %s, a guest is welcomed on the next page",
  async (leave) => {
    const { clock, arrive, open } = createVillage();
    open();
    const onFirstPage = arrive("ana");
    await clock.pass({ seconds: 61 });
    void onFirstPage[leave]();
    await clock.pass({ ms: 500 });
    const onNextPage = arrive("ana");
    await clock.pass({ seconds: 10 });
    expect(gesturesAt(onNextPage)).toEqual(["wave"]);
  },
);

test("a guest is welcomed although the previous one has vanished without a chau", async () => {
  const { clock, arrive, open } = createVillage();
  open();
  const ana = arrive("ana");
  await clock.pass({ seconds: 20 });
  void ana.stopWithoutChau();
  const ben = arrive("ben");
  await clock.pass({ seconds: 10 });
  expect(gesturesAt(ben)).toEqual(["wave"]);
});

test("residents leave a crowd alone, and turn to the guest who stays behind", async () => {
  const { clock, arrive, open } = createVillage();
  open();
  await clock.pass({ seconds: 1 });
  const [ana, others] = [arrive("ana"), ["ben", "cleo", "dan"].map(arrive)];
  await clock.pass({ seconds: 30 });
  expect([ana, ...others].flatMap(gesturesAt)).toEqual([]);
  for (const other of others) void other.stop();
  await clock.pass({ seconds: 10 });
  expect(gesturesAt(ana)).toEqual(["wave"]);
});

test("residents welcome nobody during their quiet hours", async () => {
  const { clock, arrive, open } = createVillage({ isQuiet: true });
  open();
  const ana = arrive("ana");
  await clock.pass({ seconds: 30 });
  expect(gesturesAt(ana)).toEqual([]);
});
