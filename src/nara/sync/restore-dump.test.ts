import { expect, test } from "vitest";
import { chooseCrypto } from "../../adapters/crypto/web-crypto.ts";
import { createSimulation } from "../../simulation/simulation.ts";
import { utf8 } from "../codec/utf8.ts";
import { newSyncEvent } from "../events/sync-event.ts";
import { createIdentity } from "../identity/identity.ts";
import { bindSoul } from "../identity/soul.ts";
import { createNara, type Nara } from "../nara.ts";
import { dumpLines, type RestoreStats, restoreDump } from "./dump.ts";

const realCrypto = await chooseCrypto(globalThis.crypto.subtle);

/**
 * Runs a network for 15 minutes, in which alice, bob and carol meet and bob leaves. Returns a dump
 * of alice's ledger.
 */
async function runNetwork() {
  const { clock, createPorts } = createSimulation({ crypto: realCrypto });
  const createNamedNara = (name: string): Nara =>
    createNara({
      identity: createIdentity(bindSoul(utf8(name.padEnd(32, ".")), name), name),
      ports: createPorts(name),
    });
  const [alice, bob, carol] = [
    createNamedNara("alice"),
    createNamedNara("bob"),
    createNamedNara("carol"),
  ];
  for (const nara of [alice, bob, carol]) clock.beforeNext(() => nara.runtime.settled());
  for (const nara of [alice, bob, carol]) {
    nara.start();
    await clock.pass({ minutes: 3 });
  }
  void bob.stop();
  await clock.pass({ minutes: 6 });
  return { nowNs: clock.nowNs(), dump: [...dumpLines(alice.dumpEvents())], createNamedNara };
}

const restore = (nara: Nara, lines: readonly string[]): Promise<RestoreStats> =>
  restoreDump(async function* () {
    yield* lines;
  }, nara.restoreEvents);

const idOf = (line: string): string => JSON.parse(line).id;

test("a nara with an empty ledger restores all events as proven", async () => {
  const { dump, createNamedNara } = await runNetwork();
  const alice = createNamedNara("alice");
  const report = await restore(alice, dump.toReversed());
  expect(report).toMatchObject({ lines: dump.length, stored: dump.length, dropped: {} });
  expect(
    alice
      .dumpEvents()
      .map(({ id }) => id)
      .sort(),
  ).toEqual(dump.map(idOf).sort());
  expect(alice.runtime.ledger.vouchedCount()).toBe(0);
  expect(await restore(alice, dump)).toMatchObject({
    stored: 0,
    dropped: { duplicate: dump.length },
  });
});

test("from a manipulated dump only the unchanged events are restored", async () => {
  const { dump, createNamedNara } = await runNetwork();
  const isChau = (line: string) => line.includes('"chau"');
  const manipulated = dump.map((line) => (isChau(line) ? line.replace('"ts":1', '"ts":10') : line));
  const count = dump.filter(isChau).length;
  expect(count).toBeGreaterThan(0);
  expect(await restore(createNamedNara("alice"), manipulated)).toMatchObject({
    stored: dump.length - count,
    bad: {},
  });
});

test("unsigned observations are restored as hearsay, and other unsigned events are dropped", async () => {
  const { nowNs, createNamedNara } = await runNetwork();
  const observation = newSyncEvent("observation", nowNs, {
    observer: "bob",
    subject: "carol",
    type: "restart",
    importance: 3n,
    start_time: 1_700_000_000n,
    restart_num: 4n,
  });
  const tease = newSyncEvent("social", nowNs, { type: "tease", actor: "bob", target: "carol" });
  const alice = createNamedNara("alice");
  expect(await restore(alice, [...dumpLines([observation, tease])])).toMatchObject({
    stored: 1,
    dropped: { unsigned: 1 },
  });
  expect(alice.runtime.ledger.trustOf(observation.id)).toEqual({
    proof: "vouched",
    vouchers: ["alice"],
  });
});
