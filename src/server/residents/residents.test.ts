import { expect, test } from "vitest";
import { createNetwork } from "../../../tests/support/network.ts";
import { createNara } from "../../nara/nara.ts";
import { createSeededRandom } from "../../simulation/seeded-random.ts";
import { createSimulatedCrypto } from "../../simulation/simulated-crypto.ts";
import { limits } from "../base/limits.ts";
import { mintWebsiteResidents, startResidents } from "./residents.ts";
import { mintResidents } from "./souls.ts";

test("the log calls a resident what the page calls it, and adds its real name", async () => {
  const { clock, broker, crypto } = createNetwork({ crypto: createSimulatedCrypto() });
  const random = createSeededRandom(1);
  const identities = mintResidents(1, random, []);
  const services: string[] = [];
  startResidents({
    clock,
    random,
    crypto,
    plaza: broker.plaza,
    bootstrapPeers: [],
    identities,
    playsCharacters: true,
    log: ({ service }) => services.push(service),
    create() {
      throw new Error("a broken plugin");
    },
  });
  await clock.pass({ seconds: 1 });
  expect(services).toEqual([`Pim (${identities[0]?.name}) nara`]);
});

test("a chau that arrives just before a shutdown is in the residents' final state", async () => {
  const { clock, broker, crypto, join } = createNetwork({ crypto: createSimulatedCrypto() });
  const random = createSeededRandom(1);
  const residents = startResidents({
    clock,
    random,
    crypto: {
      ...crypto,
      verify: (claims) =>
        new Promise((resolve) => clock.after(100, () => resolve(crypto.verify(claims)))),
    },
    plaza: broker.plaza,
    bootstrapPeers: [],
    identities: mintResidents(1, random, []),
    log: () => {},
    create: (identity, ports) => createNara({ identity, ports }),
  });
  const carol = join("carol");
  await clock.pass({ seconds: 30 });

  void carol.stop();
  await clock.pass({ ms: 1 });
  const finalState = residents
    .stop()
    .then(() => residents.joined()[0]?.neighbour("carol")?.life.online);
  await clock.pass({ seconds: 2 });
  expect(await finalState).toBe("OFFLINE");
});

test("the residents of a website have different names, even if their words are drawn twice", () => {
  const random = createSeededRandom(1);
  const first = random.bytes(32);
  const repeated = [first, first];
  const residents = mintWebsiteResidents({
    ...random,
    bytes: (length) => repeated.pop() ?? random.bytes(length),
  });
  expect(new Set(residents.map(({ name }) => name)).size).toBe(limits.website.residents);
});
