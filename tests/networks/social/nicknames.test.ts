/** Tests that a nickname reaches other naras within ten seconds, without flooding the plaza. */
import { expect, test } from "vitest";
import type { AppNara } from "../../../src/app/app-nara.ts";
import { defaultPreferences } from "../../../src/nara/identity/preferences.ts";
import { createSimulatedCrypto } from "../../../src/simulation/simulated-crypto.ts";
import { createAppNetwork } from "../../support/app-network.ts";

async function startAnaAndBob() {
  const network = createAppNetwork({ plazaLatencyMs: 50, crypto: createSimulatedCrypto() });
  const [ana, bob] = [network.join("ana"), network.join("bob")];
  await network.clock.pass({ minutes: 5 });
  const renameAna = (nickname: string) => ana.setPreferences({ ...defaultPreferences, nickname });
  const newspapers = () => network.published("nara/newspaper/ana").length;
  return { ...network, bob, renameAna, newspapers };
}

const anasNicknameAt = (nara: AppNara) =>
  nara.view().neighbours.find(({ name }) => name === "ana")?.nickname;

test("a neighbour sees a nickname being set and removed", async () => {
  const { clock, bob, renameAna } = await startAnaAndBob();
  for (const nickname of ["Mochi", "", "Mochi"]) {
    renameAna(nickname);
    await clock.pass({ seconds: 7 });
    expect(anasNicknameAt(bob)).toBe(nickname);
  }
});

test("rapid changes are throttled to a few newspapers, and the last change arrives", async () => {
  const { clock, bob, renameAna, newspapers } = await startAnaAndBob();
  const before = newspapers();
  for (let change = 1; change <= 240; change++) {
    renameAna(`Mochi ${change}`);
    await clock.pass({ ms: 500 });
  }
  await clock.pass({ seconds: 7 });
  expect(anasNicknameAt(bob)).toBe("Mochi 240");
  expect(newspapers() - before).toBeLessThan(30);
});

test("a nara that arrives later learns the nickname", async () => {
  const { clock, join, renameAna } = await startAnaAndBob();
  renameAna("Mochi");
  await clock.pass({ seconds: 10 });
  const cleo = join("cleo");
  await clock.pass({ seconds: 10 });
  expect(anasNicknameAt(cleo)).toBe("Mochi");
});

test("a flood of arrivals causes few newspapers", async () => {
  const { clock, join, renameAna, newspapers } = await startAnaAndBob();
  renameAna("Mochi");
  const before = newspapers();
  for (let arrival = 0; arrival < 15; arrival++) {
    join(`guest-${arrival}`);
    await clock.pass({ seconds: 1 });
  }
  expect(newspapers() - before).toBeLessThan(5);
});
