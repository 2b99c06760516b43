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

interface EarlierLife {
  /** The ages of its hey_theres and chaus in turns, when the residents start. */
  readonly agesS: readonly bigint[];
  /** When it says hey_there again, if it was away. */
  readonly returnsInMinute?: number;
  /** When the others first hear of it. */
  readonly metInMinute?: number;
  /** Whether the nara outside has reported 47 restarts of it. */
  readonly isReported?: boolean;
}

/** @returns what three residents and a nara outside believe about a nara, twenty minutes after their start */
async function beliefsAbout({
  agesS,
  metInMinute = 1,
  returnsInMinute,
  isReported = false,
}: EarlierLife) {
  const crypto = createSimulatedCrypto();
  const { clock, broker, join } = createNetwork({ crypto });
  const startedNs = clock.nowNs();
  const old = inventedNara("old", crypto);
  const eventsOf = (text: Uint8Array) => {
    const event = decodeSyncEvent(fromUtf8(text));
    return event.ok ? [event.value] : [];
  };
  const recovered = agesS.flatMap((ageS, at) =>
    eventsOf((at % 2 === 0 ? old.heyThere : old.chau)(startedNs - nsOfS(ageS))),
  );
  const names = ["alice", "bob", "carol"];
  const residents = names.map((name, at) => join(name, { meshIp: `100.64.0.${at + 1}` }));
  const naras = [...residents, join("gopher", { meshIp: "100.64.1.1" })];
  if (isReported) {
    const fields = {
      subject: "old",
      type: "restart",
      importance: 3n,
      restart_num: 47n,
      start_time: 1_700_000_000n,
    };
    const event = newSyncEvent("observation", startedNs - nsOfS(300n), {
      ...fields,
      observer: "gopher",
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
  await clock.pass({ minutes: metInMinute });
  const remembering = naras.map((nara) => nara.remember(recovered));
  for (let minute = metInMinute; minute < 20; minute++) {
    if (minute === returnsInMinute)
      broker.inject("nara/plaza/hey_there", old.heyThere(clock.nowNs()));
    if (minute >= (returnsInMinute ?? 0)) {
      broker.inject("nara/newspaper/old", old.newspaper("", 300 + 60 * minute));
      broker.inject("nara/plaza/social", old.signOfLife(clock.nowNs()));
    }
    await Promise.all([...remembering, clock.pass({ minutes: 1 })]);
  }
  const nowS = secondsOf(clock.nowNs());
  return naras.map((nara) => {
    const { restarts, totalUptimeS } = nara.runtime.projections.opinions.opinionOf("old", nowS);
    return { restarts, shownRestarts: nara.neighbour("old")?.life.restarts, totalUptimeS };
  });
}

test("a run that ended before the residents joined counts as uptime and as a restart", async () => {
  const truth = { restarts: 1, shownRestarts: 1, totalUptimeS: 200 + 300 + 1200 };
  expect(await beliefsAbout({ agesS: [600n, 400n, 300n] })).toEqual(Array(4).fill(truth));
});

test("of several short runs, all count as restarts and the last two as uptime", async () => {
  const beliefs = await beliefsAbout({ agesS: [190n, 180n, 170n, 160n, 150n, 140n, 100n] });
  const expected = { restarts: 3, shownRestarts: 3, totalUptimeS: 10 + 10 + 100 + 1200 };
  expect(beliefs).toEqual(Array(4).fill(expected));
});

test("the residents report no restarts if a nara with standing has counted them", async () => {
  for (const belief of await beliefsAbout({ agesS: [600n, 400n, 300n], isReported: true })) {
    expect(belief).toMatchObject({ restarts: 47, totalUptimeS: 200 + 300 + 1200 });
  }
});

test("a key that comes late gets no earlier runs", async () => {
  const beliefs = await beliefsAbout({ agesS: [30_000_000n, 200n, 60n], metInMinute: 7 });
  for (const { restarts, totalUptimeS } of beliefs) {
    expect(restarts).toBe(0);
    expect(totalUptimeS).toBeGreaterThan(0);
    expect(totalUptimeS).toBeLessThanOrEqual(60 + 1200);
  }
});

test("a nara that is away when the residents join keeps its earlier run, and its return is a restart", async () => {
  const truth = { restarts: 1, shownRestarts: 1, totalUptimeS: 200 + 1200 - 180 };
  const beliefs = await beliefsAbout({ agesS: [300n, 100n], returnsInMinute: 3 });
  expect(beliefs).toEqual(Array(4).fill(truth));
});
