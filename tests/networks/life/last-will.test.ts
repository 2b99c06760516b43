/**
 * Tests the last will: a pre-signed chau that the relay publishes when a nara disappears without
 * sending one (docs/explanation/browser.md).
 */
import { expect, test } from "vitest";
import { isPersonalityKnown } from "../../../src/app/view/absent-neighbour.ts";
import { pageNeighboursService } from "../../../src/app/view/page-neighbours.ts";
import { utf8 } from "../../../src/nara/codec/utf8.ts";
import { chauTopic, mayBeLastWill } from "../../../src/nara/events/presence.ts";
import { decodeSyncEvent, mentionsOf, oldestFirst } from "../../../src/nara/events/sync-event.ts";
import { presenceService } from "../../../src/nara/services/presence/presence.ts";
import { createSimulatedCrypto } from "../../../src/simulation/simulated-crypto.ts";
import { createAppNetwork } from "../../support/app-network.ts";
import { onlineStates } from "../../support/network.ts";

const secondsOf = ({ tsNs }: { readonly tsNs: bigint }): number => Number(tsNs) / 1e9;

async function startNaras() {
  const network = createAppNetwork({ crypto: createSimulatedCrypto() });
  const wills: (string | undefined)[] = [];
  const setLastWill = (event: string | undefined): void => void wills.push(event);
  const alice = network.join("alice", { meshIp: "100.64.0.1", setLastWill });
  const bob = network.join("bob", { meshIp: "100.64.0.2" });
  await network.clock.pass({ minutes: 4 });
  const publish = async (event: string | undefined): Promise<void> => {
    network.broker.inject(chauTopic, utf8(event ?? ""));
    await network.clock.pass({ seconds: 2 });
  };
  return { ...network, alice, bob, wills, publish };
}

test("the last will is always dated later than every event that other naras have about its author", async () => {
  const { clock, alice, bob, wills } = await startNaras();
  for (let second = 0; second < 200; second += 7) {
    await clock.pass({ seconds: 7 });
    const chau = decodeSyncEvent(wills.at(-1) ?? "");
    if (!chau.ok) throw new Error(chau.error);
    const knownUntilS = bob.runtime.ledger
      .events()
      .filter((event) => mentionsOf(event).includes("alice"))
      .map(secondsOf);
    expect(secondsOf(chau.value)).toBeGreaterThanOrEqual(Math.max(...knownUntilS) + 10);
    // The relay publishes the last will after 30 s, so it must be dated less than 30 s ahead.
    expect(secondsOf(chau.value)).toBeLessThan(secondsOf({ tsNs: clock.nowNs() }) + 30);
  }
  await Promise.all([alice.stop(), clock.pass({ seconds: 5 })]);
  expect(wills.slice(-1)).toEqual([undefined]);
});

test("observers can tell a chau that is said in person from a last will", async () => {
  const { clock, alice, bob, wills, publish } = await startNaras();
  const will = wills.at(-1);
  await Promise.all([alice.stop(), clock.pass({ seconds: 5 })]);
  await publish(will);
  const chaus = oldestFirst(bob.runtime.ledger.ofKind("chau"));
  expect(chaus.map(({ tsNs }) => mayBeLastWill(tsNs))).toEqual([false, true]);
});

test("a published last will marks a nara as offline until it reconnects", async () => {
  const { clock, broker, bob, wills, publish } = await startNaras();
  broker.cut("alice");
  await publish(wills.at(-1));
  expect(onlineStates(bob)).toEqual({ alice: "OFFLINE" });
  await clock.pass({ minutes: 1 });
  expect(onlineStates(bob)).toEqual({ alice: "ONLINE" });
});

test("an online nara contradicts its own published last will, unless the will is old", async () => {
  const { clock, alice, bob, wills, publish } = await startNaras();
  const contradicted = (): number => alice.runtime.drops.of("false_about_me");
  await publish(wills[0]);
  expect(onlineStates(bob)).toEqual({ alice: "ONLINE" });
  expect(contradicted()).toBe(0);
  await clock.pass({ seconds: 30 });
  await publish(wills.at(-1));
  expect(onlineStates(bob)).toEqual({ alice: "ONLINE" });
  expect(contradicted()).toBe(1);
});

test.for([
  { hasLastWill: true, online: "OFFLINE" },
  { hasLastWill: false, online: "MISSING" },
])(
  "a neighbour that is killed before its first newspaper is listed as $online, even after a reload",
  async ({ hasLastWill, online }) => {
    const { clock, broker, join } = createAppNetwork({ crypto: createSimulatedCrypto() });
    const bob = join("bob", { services: [pageNeighboursService] });
    await clock.pass({ minutes: 1 });
    const listedOnNewPage = () => bob.view().neighbours;
    const lastWills: (string | undefined)[] = [];
    const alice = join("alice", { setLastWill: (event) => void lastWills.push(event) });
    while (bob.view().neighbours.length === 0) await clock.pass({ ms: 100 });
    expect(listedOnNewPage().map(isPersonalityKnown)).toEqual([false]);

    const lastWill = lastWills.at(-1) ?? "";
    alice.runtime.apiOf(presenceService).omitChau();
    await Promise.all([alice.stop(), clock.pass({ seconds: 30 })]);
    if (hasLastWill) broker.inject(chauTopic, utf8(lastWill));
    await clock.pass({ minutes: 10 });
    expect(listedOnNewPage()).toMatchObject([{ name: "alice", online }]);
    expect(listedOnNewPage().map(isPersonalityKnown)).toEqual([false]);
  },
);

test("the last will of a nara whose hey_there was missed makes it known as offline", async () => {
  const { clock, alice, wills, join, publish } = await startNaras();
  const lastWill = wills.at(-1);
  alice.runtime.apiOf(presenceService).omitChau();
  await Promise.all([alice.stop(), clock.pass({ seconds: 20 })]);
  const carol = join("carol");
  await clock.pass({ seconds: 10 });
  await publish(lastWill);
  await clock.pass({ minutes: 15 });
  expect(onlineStates(carol).alice).toBe("OFFLINE");
});
