/** The reader of a website village does not wait for the random delays before the greetings. */
import { expect, test } from "vitest";
import { arrivalService } from "../../../src/app/device/arrival.ts";
import { nameFromSeed } from "../../../src/nara/identity/names.ts";
import { isOnline } from "../../../src/nara/neighbours/neighbour.ts";
import { createResidentNara } from "../../../src/server/residents/node-host.ts";
import { startWebsiteResidents } from "../../../src/server/residents/residents.ts";
import { createSeededRandom } from "../../../src/simulation/seeded-random.ts";
import { createSimulatedCrypto } from "../../../src/simulation/simulated-crypto.ts";
import { createNetwork, seedOf } from "../../support/network.ts";

test.for([
  ["has opened for it", 100],
  ["has been open for a while", 120_000],
] as const)("a guest soon has a neighbour in a village that %s", async ([, openForMs]) => {
  const { clock, crypto, broker, join } = createNetwork({ crypto: createSimulatedCrypto() });
  startWebsiteResidents(
    {
      clock,
      crypto,
      random: createSeededRandom(0),
      log: () => {},
      create: (identity, ports) => createResidentNara({ identity, ports }),
      isQuiet: () => false,
      rememberGuests: async () => {},
    },
    broker.plaza,
  );
  await clock.pass({ ms: openForMs });
  const guest = join(nameFromSeed(seedOf("guest")), {
    wrapMesh: (mesh) => ({ ...mesh, villageKind: "website" }),
    services: [arrivalService],
  });
  await clock.pass({ ms: 510 });
  expect(guest.neighbours().some(isOnline)).toBe(true);
});
