/** Residents that join a remote plaza, where other naras have been for long. */
import { expect, test } from "vitest";
import { nsOfS, secondsOf } from "../../src/nara/base/nanoseconds.ts";
import { fromUtf8 } from "../../src/nara/codec/utf8.ts";
import { decodeSyncEvent, newSyncEvent, signSyncEvent } from "../../src/nara/events/sync-event.ts";
import { createIdentity } from "../../src/nara/identity/identity.ts";
import { bindSoul } from "../../src/nara/identity/soul.ts";
import { createSimulatedCrypto } from "../../src/nara/testing/simulated-crypto.ts";
import { sendReportsOfEarlierNaras } from "../../src/server/residents/old-reports.ts";
import { inventedNara } from "../support/invented-nara.ts";
import { createNetwork, seedOf } from "../support/network.ts";

const identityOf = (name: string) =>
  createIdentity(bindSoul(seedOf(`${name} of the seed`), name), name);

test("naras outside of the server learn since when earlier naras are online, but nothing of ended visits", async () => {
  const crypto = createSimulatedCrypto();
  const { clock, join } = createNetwork({ crypto });
  const alice = join("alice", { meshIp: "100.64.0.1" });
  const outsider = join("gopher", { meshIp: "100.64.1.1" });
  const keys = crypto.keyPair(seedOf("alice of the seed"));
  const report = (subject: string, online_state: string, ageS: bigint) => {
    const fields = { observer: "alice", subject, type: "status-change", importance: 2n };
    const atNs = clock.nowNs() - nsOfS(ageS);
    const event = newSyncEvent("observation", atNs, { ...fields, online_state });
    return signSyncEvent(event, "alice", keys);
  };
  const reports = [
    report("stayed", "ONLINE", 3600n),
    report("left", "ONLINE", 3600n),
    report("left", "OFFLINE", 1800n),
  ];
  sendReportsOfEarlierNaras({
    clock,
    crypto,
    startedNs: clock.nowNs(),
    residents: [identityOf("alice")],
    joined: () => [alice],
  });
  // The outsider has fetched its memories by then.
  await clock.pass({ minutes: 5 });
  await Promise.all([alice.remember(reports), clock.pass({ minutes: 1 })]);
  const received = () => reports.map(({ id }) => outsider.runtime.ledger.has(id));
  expect(received()).toEqual([false, false, false]);
  await clock.pass({ minutes: 1 });
  expect(received()).toEqual([true, false, false]);
});

/**
 * Three residents join a nara that ran for 200 s, was away for 100 s, and came back 300 s before them.
 *
 * @param reported what another nara had reported about it
 * @returns what they and a later outsider believe about it after twenty minutes
 */
async function beliefsAboutRestartedNara(reported?: { readonly restart_num: bigint }) {
  const crypto = createSimulatedCrypto();
  const { clock, broker, join } = createNetwork({ crypto });
  const startedNs = clock.nowNs();
  const agoNs = (ageS: bigint): bigint => startedNs - nsOfS(ageS);
  const old = inventedNara("old", crypto);
  const texts = [old.heyThere(agoNs(600n)), old.chau(agoNs(400n)), old.heyThere(agoNs(300n))];
  const recovered = texts.flatMap((text) => {
    const event = decodeSyncEvent(fromUtf8(text));
    return event.ok ? [event.value] : [];
  });
  const names = ["alice", "bob", "carol"];
  const residents = names.map((name, at) => join(name, { meshIp: `100.64.0.${at + 1}` }));
  const outsider = join("gopher", { meshIp: "100.64.1.1" });
  if (reported !== undefined) {
    const fields = { observer: "gopher", subject: "old", type: "restart", importance: 3n };
    const event = newSyncEvent("observation", agoNs(300n), {
      ...fields,
      ...reported,
      start_time: 1_700_000_000n,
    });
    recovered.push(signSyncEvent(event, "gopher", crypto.keyPair(seedOf("gopher of the seed"))));
  }
  sendReportsOfEarlierNaras({
    clock,
    crypto,
    startedNs,
    residents: names.map(identityOf),
    joined: () => residents,
  });
  const naras = [...residents, outsider];
  await clock.pass({ seconds: 30 });
  await Promise.all([
    ...naras.map((nara) => nara.remember(recovered)),
    clock.pass({ seconds: 30 }),
  ]);
  for (let minute = 1; minute < 20; minute++) {
    broker.inject("nara/newspaper/old", old.newspaper("", 300 + 60 * minute));
    broker.inject("nara/plaza/social", old.signOfLife(clock.nowNs()));
    await clock.pass({ minutes: 1 });
  }
  return naras.map((nara) => {
    const { projections } = nara.runtime;
    const { restarts, totalUptimeS } = projections.opinions.opinionOf(
      "old",
      secondsOf(clock.nowNs()),
    );
    return { restarts, shownRestarts: nara.neighbour("old")?.life.restarts, totalUptimeS };
  });
}

test("a run that ended before the residents joined counts as uptime and as a restart", async () => {
  const truth = { restarts: 1, shownRestarts: 1, totalUptimeS: 200 + 300 + 1200 };
  expect(await beliefsAboutRestartedNara()).toEqual(Array(4).fill(truth));
});

test("the residents report no restarts if others have counted them", async () => {
  for (const belief of await beliefsAboutRestartedNara({ restart_num: 47n })) {
    expect(belief).toMatchObject({ restarts: 47, totalUptimeS: 200 + 300 + 1200 });
  }
});
