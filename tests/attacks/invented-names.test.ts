/** Attacks with zines in which one free key tells about hundreds of invented naras. */
import { expect, test } from "vitest";
import { fromUtf8 } from "../../src/nara/codec/utf8.ts";
import { decodeSyncEvent, type SyncEvent } from "../../src/nara/events/sync-event.ts";
import { memoryProfile } from "../../src/nara/identity/host.ts";
import type { Nara } from "../../src/nara/nara.ts";
import { trustedReceiverCount } from "../../src/nara/services/gossip/gossip.ts";
import { createSimulatedCrypto } from "../../src/nara/testing/simulated-crypto.ts";
import { type InventedNara, inventedNara } from "../support/invented-nara.ts";
import { createNetwork } from "../support/network.ts";

/** Bob has trusted everybody whom he met in his first ten minutes. This time is over now. */
async function startBob(maxEvents = 20_000) {
  const crypto = createSimulatedCrypto();
  const network = createNetwork({ crypto });
  const bob = network.join("bob", {
    meshIp: "100.64.0.1",
    memory: { ...memoryProfile("short"), maxEvents },
  });
  network.join("friend");
  await network.clock.pass({ minutes: 11 });
  const invent = (count: number, first = 0): readonly InventedNara[] =>
    Array.from({ length: count }, (_, index) => inventedNara(`invented-${first + index}`, crypto));
  return { ...network, bob, invent };
}

const read = (text: Uint8Array): SyncEvent => {
  const event = decodeSyncEvent(fromUtf8(text));
  if (!event.ok) throw new Error(event.refusal);
  return event.value;
};

const takeZine = (nara: Nara, texts: readonly Uint8Array[], from = "mallory") =>
  nara.runtime.intake.take(texts.map(read), { path: "zine", from });

test("a nara signs few reports if hundreds of invented naras come and leave, and reports friends first", async () => {
  const { clock, bob, invent, join } = await startBob();
  const alice = join("alice");
  await clock.pass({ minutes: 11 });
  const countReports = () =>
    bob.runtime.ledger.events().filter(({ emitter, kind, payload }) => {
      const isReport =
        kind === "observation" || (kind === "social" && payload.type === "observation");
      return emitter === "bob" && isReport;
    }).length;
  const crowd = invent(200);
  const before = countReports();
  for (const say of ["heyThere", "chau", "heyThere", "chau"] as const) {
    await takeZine(
      bob,
      crowd.map((nara) => nara[say](clock.nowNs())),
    );
    if (say === "chau") void alice.stop();
    await clock.pass({ seconds: 15 });
  }
  const aboutAlice = bob.runtime.ledger.targeting("observation", "alice");
  expect(aboutAlice.filter(({ payload }) => payload.online_state === "OFFLINE")).not.toEqual([]);
  expect(countReports() - before).toBeLessThan(crowd.length);
});

test("invented naras with events of their own do not push out what a nara remembers about visitors", async () => {
  const { clock, bob, invent, join } = await startBob(400);
  const visitor = join("visitor");
  await clock.pass({ minutes: 15 });
  const guest = join("guest");
  await clock.pass({ minutes: 2 });
  await Promise.all([visitor.stop(), guest.stop(), clock.pass({ seconds: 15 })]);
  const { ledger } = bob.runtime;
  const before = ledger.about("visitor");
  const crowd = invent(40);
  await takeZine(
    bob,
    crowd.map(({ heyThere }) => heyThere(clock.nowNs())),
  );
  for (const [index, { heyThere }] of crowd.entries()) {
    const own = Array.from({ length: 20 }, (_, at) => heyThere(clock.nowNs() - BigInt(at + 1)));
    await takeZine(bob, own, `invented-${index}`);
  }
  expect(ledger.count()).toBe(400);
  expect(ledger.about("visitor")).toEqual(before);
  expect(bob.neighbour("guest")?.life.online).toBe("OFFLINE");
});

test("half of the zines go to trusted naras, however many naras were invented", () => {
  const fractions = [0, 0.25, 0.5, 0.75];
  for (const count of [1, 2, 3, 4, 5]) {
    const trusted = fractions.map((fraction) => trustedReceiverCount(count, fraction));
    const sum = trusted.reduce((total, one) => total + one, 0);
    expect(sum / fractions.length).toBe(count / 2);
  }
});
