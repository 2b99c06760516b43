/** Nicknames reach others within ten seconds. */
import { expect, test } from "vitest";
import { openManners } from "../../src/nara/identity/manners.ts";
import type { Nara } from "../../src/nara/nara.ts";
import { createSimulatedCrypto } from "../../src/nara/testing/simulated-crypto.ts";
import { createNetwork } from "../support/network.ts";

async function anaAndBob() {
  const network = createNetwork({ plazaLatencyMs: 50, crypto: createSimulatedCrypto() });
  const [ana, bob] = [network.join("ana"), network.join("bob")];
  await network.clock.pass({ minutes: 5 });
  const callAna = (nickname: string) => ana.setPreferences({ ...openManners, nickname });
  const newspapers = () => network.published("nara/newspaper/ana").length;
  return { ...network, bob, callAna, newspapers };
}

const anaFor = (nara: Nara) => nara.view().neighbours.find(({ name }) => name === "ana")?.nickname;

test("a neighbour sees a new nickname, and that it was removed", async () => {
  const { clock, bob, callAna } = await anaAndBob();
  for (const nickname of ["Mochi", "", "Mochi"]) {
    callAna(nickname);
    await clock.pass({ seconds: 7 });
    expect(anaFor(bob)).toBe(nickname);
  }
});

test("many quick changes cause few newspapers, and the last one arrives", async () => {
  const { clock, bob, callAna, newspapers } = await anaAndBob();
  const before = newspapers();
  for (let change = 1; change <= 240; change++) {
    callAna(`Mochi ${change}`);
    await clock.pass({ ms: 500 });
  }
  await clock.pass({ seconds: 7 });
  expect(anaFor(bob)).toBe("Mochi 240");
  expect(newspapers() - before).toBeLessThan(30);
});

test("a nara that arrives later learns the nickname", async () => {
  const { clock, join, callAna } = await anaAndBob();
  callAna("Mochi");
  await clock.pass({ seconds: 10 });
  const cleo = join("cleo");
  await clock.pass({ seconds: 10 });
  expect(anaFor(cleo)).toBe("Mochi");
});

test("a flood of arrivals causes few newspapers", async () => {
  const { clock, join, callAna, newspapers } = await anaAndBob();
  callAna("Mochi");
  const before = newspapers();
  for (let arrival = 0; arrival < 15; arrival++) {
    join(`guest-${arrival}`);
    await clock.pass({ seconds: 1 });
  }
  expect(newspapers() - before).toBeLessThan(5);
});
