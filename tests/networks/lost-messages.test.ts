/** One nara does not receive a message that all others receive. It does not know that it has missed it. */
import { expect, test } from "vitest";
import { createSimulatedCrypto } from "../../src/nara/testing/simulated-crypto.ts";
import { inventedNara } from "../support/invented-nara.ts";
import { lossyPlaza } from "../support/lossy-plaza.ts";
import { createNetwork } from "../support/network.ts";

async function startNaras() {
  const crypto = createSimulatedCrypto();
  const { clock, broker, join } = createNetwork({ crypto, plazaLatencyMs: 20 });
  const lostTopics = new Set<string>();
  const plaza = lossyPlaza(broker.plaza, (topic) => lostTopics.delete(topic));
  const ana = join("ana", { meshIp: "100.64.0.1", plaza });
  const [bob] = ["bob", "cleo", "dan"].map((name, at) =>
    join(name, { meshIp: `100.64.1.${at + 1}` }),
  );
  await clock.pass({ minutes: 12 });
  const alice = inventedNara("alice", crypto);
  const visit = async (minutesAway: number): Promise<void> => {
    broker.inject("nara/plaza/hey_there", alice.heyThere(clock.nowNs()));
    await clock.pass({ seconds: 20 });
    broker.inject("nara/plaza/chau", alice.chau(clock.nowNs()));
    await clock.pass({ minutes: minutesAway });
  };
  return {
    clock,
    ana,
    bob: bob!,
    visit,
    loseNext: (topic: string) => lostTopics.add(`nara/plaza/${topic}`),
  };
}

test("a nara without guides that has missed a hey_there catches up with the restarts that others count", async () => {
  const { ana, visit, loseNext } = await startNaras();
  for (let restarts = 0; restarts <= 8; restarts++) {
    if (restarts === 3 || restarts === 5) loseNext("hey_there");
    await visit(8);
  }
  expect(ana.neighbour("alice")?.life.restarts).toBe(8);
});

test("a nara that has missed a chau fetches it when it gets a report of the departure", async () => {
  const { clock, ana, bob, visit, loseNext } = await startNaras();
  loseNext("chau");
  await visit(0.2);
  expect(ana.neighbour("alice")?.life.online).toBe("ONLINE");
  const reports = bob.runtime.ledger.targeting("observation", "alice");
  void ana.runtime.intake.take(reports, { path: "zine", from: "bob" });
  await clock.pass({ seconds: 1 });
  expect(ana.neighbour("alice")?.life.online).toBe("OFFLINE");
});
