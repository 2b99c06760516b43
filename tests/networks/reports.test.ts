/** What naras report about each other is true (docs/explanation/reports.md). */
import { expect, test } from "vitest";
import { nsOfS } from "../../src/nara/base/nanoseconds.ts";
import { fromUtf8 } from "../../src/nara/codec/utf8.ts";
import { decodeSyncEvent, newSyncEvent } from "../../src/nara/events/sync-event.ts";
import type { Nara } from "../../src/nara/nara.ts";
import { addEvent } from "../../src/nara/testing/add-event.ts";
import { createSimulatedCrypto } from "../../src/nara/testing/simulated-crypto.ts";
import { inventedNara } from "../support/invented-nara.ts";
import { createNetwork, type Network } from "../support/network.ts";

const createFastNetwork = (): Network => createNetwork({ crypto: createSimulatedCrypto() });

const nowS = ({ clock }: Network): number => Number(clock.nowNs() / 1_000_000_000n);

const recordOf = (nara: Nara, name: string) =>
  nara.neighbours().find((neighbour) => neighbour.name === name)?.life;

test("nobody is believed to be older than it is, also if it has reported older naras", async () => {
  const network = createFastNetwork();
  const { clock } = network;
  const alice = network.join("alice", { meshIp: "100.64.0.1" });
  const reportedNs = clock.nowNs();
  await clock.pass({ seconds: 30 });
  const bornAtS = nowS(network);
  network.join("bob", { meshIp: "100.64.0.2" });
  const report = { observer: "bob", subject: "alice", type: "status-change", importance: 2n };
  const event = newSyncEvent("observation", reportedNs, { ...report, online_state: "ONLINE" });
  addEvent(alice.runtime.ledger, { ...event, emitter: "bob" });
  await clock.pass({ minutes: 12 });
  expect(recordOf(alice, "bob")?.startTimeS).toBeGreaterThanOrEqual(bornAtS);
  expect(recordOf(alice, "bob")?.startTimeS).toBeLessThan(bornAtS + 10);
});

test("the uptime of a nara that has crashed ends, also if only somebody without standing has reported it", async () => {
  const { clock, broker, mesh, join } = createFastNetwork();
  const bob = join("bob", { meshIp: "100.64.0.1" });
  const { name, publicKey } = bob.runtime.me;
  const alice = join("alice", { meshIp: "100.64.0.2", guides: [{ name, publicKey }] });
  await clock.pass({ minutes: 6 });
  expect(alice.runtime.projections.uptimes.isUp("bob")).toBe(true);
  broker.refuseWith("gone");
  broker.cut("bob");
  mesh.cut("100.64.0.1");
  for (let waitedS = 0; waitedS < 600; waitedS += 10) {
    await clock.pass({ seconds: 10 });
    const report = { observer: "mallory", subject: "bob", type: "status-change", importance: 2n };
    const event = { ...report, online_state: "MISSING" };
    addEvent(alice.runtime.ledger, newSyncEvent("observation", clock.nowNs(), event));
  }
  expect(alice.runtime.projections.uptimes.isUp("bob")).toBe(false);
});

test("what another nara has reported does not count against the limit of reports", async () => {
  const crypto = createSimulatedCrypto();
  const { clock, join } = createNetwork({ crypto });
  const bob = join("bob");
  join("friend");
  await clock.pass({ minutes: 11 });
  const crowd = Array.from({ length: 100 }, (_, at) => `visitor-${at}`);
  const heyTheres = crowd.flatMap((name) => {
    const text = inventedNara(name, crypto).heyThere(clock.nowNs());
    const event = decodeSyncEvent(fromUtf8(text));
    return event.ok ? [event.value] : [];
  });
  await bob.runtime.intake.take(heyTheres, { path: "zine", from: "friend" });
  await clock.pass({ minutes: 4 });
  const alice = join("alice");
  while (recordOf(bob, "visitor-0")?.online !== "MISSING") await clock.pass({ seconds: 1 });
  for (const subject of crowd) {
    const report = { observer: "friend", subject, type: "status-change", importance: 2n };
    const event = newSyncEvent("observation", clock.nowNs(), {
      ...report,
      online_state: "MISSING",
    });
    addEvent(bob.runtime.ledger, { ...event, emitter: "friend" });
  }
  await clock.pass({ seconds: 5 });
  await Promise.all([alice.stop(), clock.pass({ seconds: 1 })]);
  const reportsOfAlice = bob.runtime.ledger
    .about("alice")
    .filter(
      ({ emitter, kind, payload }) =>
        emitter === "bob" && kind === "social" && payload.reason === "offline",
    );
  expect(reportsOfAlice).toHaveLength(1);
});

test("a short absence costs no more uptime than the absence took", async () => {
  const { clock, join } = createFastNetwork();
  const alice = join("alice");
  const first = join("bob");
  await clock.pass({ minutes: 6 });
  const { uptimes } = alice.runtime.projections;
  const secondsNow = (): number => Number(clock.nowNs() / 1_000_000_000n);
  const lostS = (): number => secondsNow() - uptimes.uptimeOf("bob", secondsNow());
  const lostBeforeS = lostS();
  const leftNs = clock.nowNs();
  await Promise.all([first.stop(), clock.pass({ seconds: 1 })]);
  join("bob");
  await clock.pass({ minutes: 5 });
  // Another report of the same absence arrives late.
  const report = { observer: "alice", subject: "bob", type: "status-change", importance: 2n };
  const event = newSyncEvent("observation", leftNs, { ...report, online_state: "OFFLINE" });
  addEvent(alice.runtime.ledger, { ...event, emitter: "alice" });
  await clock.pass({ minutes: 1 });
  expect(uptimes.isUp("bob")).toBe(true);
  expect(lostS() - lostBeforeS).toBeLessThan(10);
});

test("a nara corrects the number of its own restarts when later reports arrive", async () => {
  const { clock, join } = createFastNetwork();
  const alice = join("alice");
  join("bob");
  const start_time = clock.nowNs() / 1_000_000_000n;
  for (const restart_num of [1n, 2n]) {
    await clock.pass({ minutes: 6 });
    for (const observer of ["bob", "alice"]) {
      await clock.pass({ seconds: 1 });
      const report = { observer, subject: "alice", type: "restart", importance: 3n };
      const event = newSyncEvent("observation", clock.nowNs(), {
        ...report,
        start_time,
        restart_num,
      });
      addEvent(alice.runtime.ledger, { ...event, emitter: observer });
    }
  }
  await clock.pass({ minutes: 6 });
  expect(alice.me().restarts).toBe(2);
});

test("the uptime of a nara that returns often includes its first visits", async () => {
  const network = createFastNetwork();
  const { clock } = network;
  const alice = network.join("alice");
  await clock.pass({ minutes: 4 });
  let trueS = 0;
  for (let visit = 0; visit < 24; visit++) {
    const minutes = visit === 0 ? 20 : 2;
    const visitor = network.join("visitor");
    await clock.pass({ minutes });
    trueS += minutes * 60;
    await Promise.all([visitor.stop(), clock.pass({ minutes: 2 })]);
    const believedS = alice.runtime.projections.uptimes.uptimeOf("visitor", nowS(network));
    expect(Math.abs(believedS - trueS)).toBeLessThan(trueS / 20);
  }
  expect(alice.runtime.ledger.forgotten().observation.compaction).toBeGreaterThan(0);
});

test("a nara without a mesh invents no start time for a stranger that did not arrive with a hey_there", async () => {
  const crypto = createSimulatedCrypto();
  const { clock, broker, join } = createNetwork({ crypto });
  const alice = join("alice");
  await clock.pass({ minutes: 4 });
  join("young");
  for (let minute = 0; minute < 8; minute++) {
    broker.inject("nara/newspaper/old", inventedNara("old", crypto).newspaper("", 60 * minute));
    await clock.pass({ minutes: 1 });
  }
  expect(recordOf(alice, "old")).toMatchObject({ online: "ONLINE", startTimeS: 0 });
  expect(recordOf(alice, "young")?.startTimeS).toBeGreaterThan(0);
});

test("a nara does not count a restart from before its own start, which others have counted already", async () => {
  const crypto = createSimulatedCrypto();
  const { clock, join } = createNetwork({ crypto });
  const bob = inventedNara("bob", crypto);
  const texts = [bob.heyThere, bob.chau, bob.heyThere].map((say, at) =>
    say(clock.nowNs() - BigInt(10 - at) * 1_000_000_000n),
  );
  const alice = join("alice");
  join("carol");
  await clock.pass({ seconds: 20 });
  for (const text of texts) {
    const event = decodeSyncEvent(fromUtf8(text));
    if (event.ok) await alice.runtime.intake.take([event.value], { path: "zine", from: "carol" });
  }
  expect(recordOf(alice, "bob")).toMatchObject({ online: "ONLINE", restarts: 0 });
});

/**
 * Alice joins a plaza where a nara of the reference has been for an hour, about which nobody has reported anything.
 *
 * @param heyThereAgesS how old its hey_theres are when Alice recovers them
 * @param aloneMinutes how long Alice has run when she first hears of it
 * @returns the uptime that Alice believes ten minutes later
 */
async function uptimeOfEarlierNara(
  heyThereAgesS: readonly number[],
  aloneMinutes = 0,
): Promise<number> {
  const crypto = createSimulatedCrypto();
  const network = createNetwork({ crypto });
  const { clock, broker } = network;
  const old = inventedNara("old", crypto);
  const recovered = heyThereAgesS.flatMap((ageS) => {
    const event = decodeSyncEvent(fromUtf8(old.heyThere(clock.nowNs() - nsOfS(BigInt(ageS)))));
    return event.ok ? [event.value] : [];
  });
  const alice = network.join("alice", { meshIp: "100.64.0.1" });
  await clock.pass({ minutes: aloneMinutes });
  await Promise.all([alice.remember(recovered), clock.pass({ ms: 10 })]);
  for (let minute = 0; minute < 10; minute++) {
    broker.inject("nara/newspaper/old", old.newspaper("", 3600 + 60 * minute));
    broker.inject("nara/plaza/social", old.signOfLife(clock.nowNs()));
    await clock.pass({ minutes: 1 });
  }
  return alice.runtime.projections.uptimes.uptimeOf("old", nowS(network));
}

test("the uptime of a nara that was here first begins with its latest hey_there", async () => {
  expect(await uptimeOfEarlierNara([3600])).toBe(3600 + 600);
  // It may have been away before its second hey_there.
  expect(await uptimeOfEarlierNara([86_400, 3600])).toBe(3600 + 600);
});

test("a new key gets no uptime by dating its hey_there back", async () => {
  const uptimeS = await uptimeOfEarlierNara([86_400], 6);
  expect(uptimeS).toBeGreaterThan(0);
  expect(uptimeS).toBeLessThanOrEqual(600);
});

test("a newcomer that is away when its first-seen is due is reported after its return", async () => {
  const network = createFastNetwork();
  const { clock, broker, crypto } = network;
  const alice = network.join("alice");
  await clock.pass({ minutes: 12 });
  const reportedStartS = () =>
    alice.runtime.projections.opinions.opinionOf("frozen", nowS(network)).startTimeS;
  const frozen = inventedNara("frozen", crypto);
  const bornAtS = nowS(network);
  broker.inject("nara/plaza/hey_there", frozen.heyThere(clock.nowNs()));
  await clock.pass({ minutes: 2 });
  // The relay says chau for a page that is frozen. The page returns without a hey_there.
  broker.inject("nara/plaza/chau", frozen.chau(clock.nowNs()));
  await clock.pass({ minutes: 5 });
  expect(reportedStartS()).toBe(0);
  broker.inject("nara/plaza/social", frozen.signOfLife(clock.nowNs()));
  await clock.pass({ minutes: 1 });
  expect(reportedStartS()).toBe(bornAtS);
});

test("the author of a chau that is fetched later was last seen when it left", async () => {
  const network = createFastNetwork();
  const { clock, broker, crypto } = network;
  const alice = network.join("alice");
  await clock.pass({ minutes: 1 });
  const visitor = inventedNara("visitor", crypto);
  broker.inject("nara/plaza/hey_there", visitor.heyThere(clock.nowNs()));
  await clock.pass({ minutes: 1 });
  const leftAtS = nowS(network);
  const chau = decodeSyncEvent(fromUtf8(visitor.chau(clock.nowNs())));
  if (!chau.ok) throw new Error("the chau cannot be read");
  await clock.pass({ minutes: 1 });
  await alice.runtime.intake.take([chau.value], { path: "sync", from: "bob" });
  await clock.pass({ seconds: 15 });
  expect(recordOf(alice, "visitor")).toMatchObject({ online: "OFFLINE", lastSeenS: leftAtS });
});

test("a hey_there counts although a server that stopped has published a chau that is dated later", async () => {
  const network = createFastNetwork();
  const { clock, broker, crypto } = network;
  const alice = network.join("alice");
  await clock.pass({ minutes: 3 });
  const page = inventedNara("page", crypto);
  broker.inject("nara/plaza/hey_there", page.heyThere(clock.nowNs()));
  await clock.pass({ minutes: 1 });
  broker.inject("nara/plaza/chau", page.chau(clock.nowNs() + nsOfS(20n)));
  await clock.pass({ seconds: 10 });
  broker.inject("nara/plaza/hey_there", page.heyThere(clock.nowNs()));
  await clock.pass({ seconds: 1 });
  expect(recordOf(alice, "page")).toMatchObject({ online: "ONLINE", restarts: 1 });
  await clock.pass({ minutes: 1 });
  expect(recordOf(alice, "page")).toMatchObject({ online: "ONLINE", restarts: 1 });
});

test("a newcomer that arrives after hundreds of others is reported when there is room again", async () => {
  const network = createFastNetwork();
  const { clock, broker, crypto } = network;
  const alice = network.join("alice");
  await clock.pass({ minutes: 12 });
  for (let at = 0; at < 505; at++) {
    const invented = inventedNara(`free-${at}`, crypto);
    broker.inject("nara/plaza/hey_there", invented.heyThere(clock.nowNs()));
    await clock.pass({ ms: 25 });
    broker.inject("nara/plaza/chau", invented.chau(clock.nowNs()));
    await clock.pass({ ms: 25 });
  }
  const bornAtS = nowS(network);
  network.join("bob");
  await clock.pass({ minutes: 9 });
  const { startTimeS } = alice.runtime.projections.opinions.opinionOf("bob", nowS(network));
  expect(Math.abs(startTimeS - bornAtS)).toBeLessThan(10);
});
