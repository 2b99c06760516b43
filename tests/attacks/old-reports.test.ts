/** Free keys against the reports about naras that were on a remote plaza before the residents. */
import { expect, test } from "vitest";
import { nsOfS, secondsOf } from "../../src/nara/base/nanoseconds.ts";
import { encodeBase64 } from "../../src/nara/codec/base64.ts";
import { utf8 } from "../../src/nara/codec/utf8.ts";
import {
  encodeSyncEvent,
  newSyncEvent,
  type SyncEvent,
  signSyncEvent,
} from "../../src/nara/events/sync-event.ts";
import { createIdentity } from "../../src/nara/identity/identity.ts";
import { bindSoul } from "../../src/nara/identity/soul.ts";
import type { Nara } from "../../src/nara/nara.ts";
import { createSimulatedCrypto } from "../../src/nara/testing/simulated-crypto.ts";
import {
  sendOldReports,
  sendReportsOfEarlierNaras,
} from "../../src/server/residents/old-reports.ts";
import { mostTrustedFirst, outsidersOf } from "../../src/server/residents/outsiders.ts";
import { createNetwork, seedOf } from "../support/network.ts";

function createScene({ isGopherLate = false } = {}) {
  const crypto = createSimulatedCrypto();
  const { clock, broker, mesh, join } = createNetwork({ crypto });
  const startedNs = clock.nowNs();
  const alice = join("alice", { meshIp: "100.64.0.1" });
  const gopher = join("gopher", { meshIp: "100.64.1.1", startsLater: isGopherLate });
  const keysOf = (name: string) => crypto.keyPair(seedOf(`${name} of the seed`));
  const publicKeyOf = (name: string) => encodeBase64(keysOf(name).publicKey);

  /** @param ageS seconds before the start of the server */
  const presence = (name: string, kind: "hey-there" | "chau", ageS: bigint, MeshIP = "") => {
    const payload = { From: name, PublicKey: publicKeyOf(name), MeshIP };
    return signSyncEvent(newSyncEvent(kind, startedNs - nsOfS(ageS), payload), name, keysOf(name));
  };
  /** @param agesS of its hey_theres and chaus in turns */
  const runs = (name: string, agesS: readonly bigint[]) =>
    agesS.map((ageS, at) => presence(name, at % 2 === 0 ? "hey-there" : "chau", ageS));
  const firstSeenByAlice = (subject: string, ageS: bigint) => {
    const fields = { observer: "alice", subject, type: "first-seen", importance: 3n };
    const atNs = startedNs - nsOfS(ageS);
    const event = newSyncEvent("observation", atNs, {
      ...fields,
      start_time: BigInt(secondsOf(atNs)),
    });
    return signSyncEvent(event, "alice", keysOf("alice"));
  };
  const give = (nara: Nara, events: readonly SyncEvent[]) =>
    Promise.all([nara.remember(events), clock.pass({ seconds: 1 })]);
  let silentCount = 0;
  /** Free keys greet now, and never answer at their addresses. */
  const addSilentKeys = (names: readonly string[]) => {
    for (const name of names) {
      const meshIp = `100.64.2.${++silentCount}`;
      mesh.join(meshIp).serve(() => new Promise(() => {}));
      const greeting = presence(name, "hey-there", (startedNs - clock.nowNs()) / nsOfS(1n), meshIp);
      broker.inject("nara/plaza/hey_there", utf8(encodeSyncEvent(greeting)));
    }
    return clock.pass({ seconds: 1 });
  };
  const startReports = () =>
    sendReportsOfEarlierNaras({
      clock,
      crypto,
      startedNs,
      residents: [createIdentity(bindSoul(seedOf("alice of the seed"), "alice"), "alice")],
      joined: () => [alice],
    });
  const sendNow = (reports: readonly SyncEvent[]) => {
    const ids = new Set(reports.map(({ id }) => id));
    const sending = sendOldReports([alice], ({ id }) => ids.has(id));
    return Promise.all([sending, clock.pass({ minutes: 3 })]);
  };
  /** The status changes that alice has reported from before the start, as state and age in seconds. */
  const earlierChangesOf = (name: string) =>
    alice.runtime.ledger
      .targeting("observation", name)
      .filter(({ tsNs, payload }) => tsNs < startedNs && payload.type === "status-change")
      .map(({ tsNs, payload }) => `${payload.online_state} ${(startedNs - tsNs) / nsOfS(1n)}`)
      .sort();
  const scene = { clock, alice, gopher, addSilentKeys, presence, runs, firstSeenByAlice, give };
  return { ...scene, publicKeyOf, startReports, sendNow, earlierChangesOf };
}

const freeNames = (count: number) => Array.from({ length: count }, (_, at) => `free-${at}`);
const twoRunsAgesS = [9000n, 8900n, 1100n, 1000n];
const changesOfTwoRuns = ["OFFLINE 1000", "OFFLINE 8900", "ONLINE 1100", "ONLINE 9000"];

test("free keys that were seen last do not displace the receivers of old reports", async () => {
  const { clock, alice, gopher, addSilentKeys, firstSeenByAlice, give, sendNow } = createScene();
  await clock.pass({ seconds: 380 });
  const report = firstSeenByAlice("old", 3600n);
  await give(alice, [report]);
  await addSilentKeys(freeNames(120));
  expect(outsidersOf(alice, [alice])).toHaveLength(121);
  await sendNow([report]);
  expect(gopher.runtime.ledger.has(report.id)).toBe(true);
});

test("reports about free keys do not displace those about naras that were known before", async () => {
  const { clock, alice, gopher, presence, firstSeenByAlice, give, sendNow } = createScene();
  await clock.pass({ minutes: 1 });
  await give(alice, [presence("old", "hey-there", 3600n)]);
  await clock.pass({ minutes: 5 });
  const report = firstSeenByAlice("old", 3600n);
  const reports = [report, ...freeNames(1000).map((name) => firstSeenByAlice(name, 1000n))];
  await give(alice, reports);
  await sendNow(reports);
  expect(gopher.runtime.ledger.has(report.id)).toBe(true);
});

test("free keys with invented runs do not displace the runs of a nara that was known before", async () => {
  const { clock, alice, publicKeyOf, runs, give, startReports, earlierChangesOf } = createScene();
  startReports();
  await clock.pass({ minutes: 1 });
  // The resident learns only its key now, and its runs after those of the free keys.
  alice.runtime.keyring.pin("old", "", publicKeyOf("old"));
  await clock.pass({ minutes: 1 });
  await give(
    alice,
    freeNames(120).flatMap((name) => runs(name, [9000n, 8000n])),
  );
  await give(alice, runs("old", [600n, 400n]));
  await clock.pass({ minutes: 5 });
  expect(earlierChangesOf("old")).toEqual(["OFFLINE 400", "ONLINE 600"]);
});

test("an old hey_there and a much later chau do not turn the absence between them into uptime", async () => {
  const { clock, alice, gopher, runs, give, startReports, earlierChangesOf } = createScene();
  startReports();
  await clock.pass({ minutes: 4 });
  await give(gopher, runs("old", twoRunsAgesS));
  await give(alice, runs("old", [9000n, 1000n]));
  await clock.pass({ minutes: 3 });
  expect(earlierChangesOf("old")).toEqual(changesOfTwoRuns);
});

test("free keys that never answer do not delay the reports about an earlier nara", async () => {
  const { clock, alice, addSilentKeys, runs, give, startReports, earlierChangesOf } = createScene();
  startReports();
  await clock.pass({ minutes: 3 });
  await give(alice, runs("old", [600n, 400n]));
  await give(
    alice,
    freeNames(90).flatMap((name) => runs(name, [20n, 10n])),
  );
  await addSilentKeys(freeNames(90));
  await clock.pass({ seconds: 260 });
  expect(earlierChangesOf("old")).toEqual(["OFFLINE 400", "ONLINE 600"]);
});

/** The changes that alice reports. Only gopher remembers both runs, and silent keys have greeted before it. */
async function changesBehindSilentKeys(silentCount: number, subject: string) {
  const scene = createScene({ isGopherLate: true });
  const { clock, alice, gopher, addSilentKeys, runs, give, startReports } = scene;
  startReports();
  await clock.pass({ seconds: 5 });
  await addSilentKeys(freeNames(silentCount));
  gopher.start();
  await clock.pass({ minutes: 4 });
  await addSilentKeys(freeNames(silentCount));
  await give(gopher, runs(subject, twoRunsAgesS));
  await give(alice, runs(subject, [9000n, 1000n]));
  await clock.pass({ minutes: 4 });
  return scene.earlierChangesOf(subject);
}

test("three silent keys that greet first do not hide what an honest nara remembers", async () => {
  expect(await changesBehindSilentKeys(3, "old")).toEqual(changesOfTwoRuns);
});

test("five silent keys that greet first do not hide what an earlier nara remembers of itself", async () => {
  expect(await changesBehindSilentKeys(5, "gopher")).toEqual(changesOfTwoRuns);
});

test("a nara with standing comes before free keys that greeted earlier", async () => {
  const { clock, alice, gopher, addSilentKeys, publicKeyOf } = createScene({ isGopherLate: true });
  await clock.pass({ seconds: 5 });
  await addSilentKeys(freeNames(3));
  gopher.start();
  await clock.pass({ minutes: 1 });
  const names = [...freeNames(3), "gopher"];
  expect(mostTrustedFirst(alice, names)).toEqual(names);
  // From now on only gopher has standing.
  alice.runtime.standing.setGuides([publicKeyOf("gopher")]);
  expect(mostTrustedFirst(alice, names)).toEqual(["gopher", ...freeNames(3)]);
});
