/** Tests zines in which one attacker introduces hundreds of Sybil identities. */
import { expect, test } from "vitest";
import { fromUtf8 } from "../../src/nara/codec/utf8.ts";
import { decodeSyncEvent, type SyncEvent } from "../../src/nara/events/sync-event.ts";
import { memoryProfile } from "../../src/nara/identity/host.ts";
import type { Nara } from "../../src/nara/nara.ts";
import { trustedReceiverCount } from "../../src/nara/services/gossip/gossip.ts";
import { createSimulatedCrypto } from "../../src/simulation/simulated-crypto.ts";
import { createNetwork } from "../support/network.ts";
import { createScriptedNara, type ScriptedNara } from "../support/scripted-nara.ts";

/**
 * Starts bob and waits out his first ten minutes, during which he trusts every nara that he meets.
 */
async function startBob(maxEvents = 20_000) {
  const crypto = createSimulatedCrypto();
  const network = createNetwork({ crypto });
  const bob = network.join("bob", {
    meshIp: "100.64.0.1",
    memory: { ...memoryProfile("short"), maxEvents },
  });
  network.join("friend");
  await network.clock.pass({ minutes: 11 });
  const createSybils = (count: number, first = 0): readonly ScriptedNara[] =>
    Array.from({ length: count }, (_, index) =>
      createScriptedNara(`invented-${first + index}`, crypto),
    );
  return { ...network, bob, createSybils };
}

const decodeEvent = (text: Uint8Array): SyncEvent => {
  const event = decodeSyncEvent(fromUtf8(text));
  if (!event.ok) throw new Error(event.error);
  return event.value;
};

const ingestZine = (nara: Nara, texts: readonly Uint8Array[], from = "mallory") =>
  nara.runtime.ingestion.ingest(texts.map(decodeEvent), { path: "zine", from });

test("a nara rate-limits its reports when hundreds of Sybil identities join and leave, and prioritises established naras", async () => {
  const { clock, bob, createSybils, join } = await startBob();
  const alice = join("alice");
  await clock.pass({ minutes: 11 });
  const countReports = () =>
    bob.runtime.ledger.events().filter(({ emitter, kind, payload }) => {
      const isReport =
        kind === "observation" || (kind === "social" && payload.type === "observation");
      return emitter === "bob" && isReport;
    }).length;
  const crowd = createSybils(200);
  const before = countReports();
  for (const kind of ["heyThere", "chau", "heyThere", "chau"] as const) {
    await ingestZine(
      bob,
      crowd.map((nara) => nara[kind](clock.nowNs())),
    );
    if (kind === "chau") void alice.stop();
    await clock.pass({ seconds: 15 });
  }
  const aboutAlice = bob.runtime.ledger.targeting("observation", "alice");
  expect(aboutAlice.filter(({ payload }) => payload.online_state === "OFFLINE")).not.toEqual([]);
  expect(countReports() - before).toBeLessThan(crowd.length);
});

test("events of Sybil identities do not evict the events about visitors", async () => {
  const { clock, bob, createSybils, join } = await startBob(400);
  const visitor = join("visitor");
  await clock.pass({ minutes: 15 });
  const guest = join("guest");
  await clock.pass({ minutes: 2 });
  await Promise.all([visitor.stop(), guest.stop(), clock.pass({ seconds: 15 })]);
  const { ledger } = bob.runtime;
  const before = ledger.about("visitor");
  const crowd = createSybils(40);
  await ingestZine(
    bob,
    crowd.map(({ heyThere }) => heyThere(clock.nowNs())),
  );
  for (const [index, { heyThere }] of crowd.entries()) {
    const own = Array.from({ length: 20 }, (_, offset) =>
      heyThere(clock.nowNs() - BigInt(offset + 1)),
    );
    await ingestZine(bob, own, `invented-${index}`);
  }
  expect(ledger.count()).toBe(400);
  expect(ledger.about("visitor")).toEqual(before);
  expect(bob.neighbour("guest")?.life.online).toBe("OFFLINE");
});

test("half of the zines go to trusted naras, however many Sybil identities there are", () => {
  const fractions = [0, 0.25, 0.5, 0.75];
  for (const count of [1, 2, 3, 4, 5]) {
    const trusted = fractions.map((fraction) => trustedReceiverCount(count, fraction));
    const sum = trusted.reduce((total, receivers) => total + receivers, 0);
    expect(sum / fractions.length).toBe(count / 2);
  }
});
