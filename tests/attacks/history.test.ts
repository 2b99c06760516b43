/**
 * Tests promise 5 of docs/explanation/threat-model.md: on a server with a built-in broker, Sybil
 * identities cannot change the start time, restarts, uptime or key of the honest visitor alice.
 * Each attack is repeated while she is online, after she has left and after she has crashed.
 */
import { expect, test } from "vitest";
import { nsOfS, secondsOf } from "../../src/nara/base/nanoseconds.ts";
import { encodeBase64 } from "../../src/nara/codec/base64.ts";
import { fromUtf8, utf8 } from "../../src/nara/codec/utf8.ts";
import { attestationText } from "../../src/nara/events/checkpoint.ts";
import {
  decodeSyncEvent,
  encodeSyncEvent,
  newSyncEvent,
  type SyncEvent,
} from "../../src/nara/events/sync-event.ts";
import { memoryProfile } from "../../src/nara/identity/host.ts";
import { maxLives } from "../../src/nara/life/lives.ts";
import { meshUrl } from "../../src/nara/mesh/wire/protocol.ts";
import type { Nara } from "../../src/nara/nara.ts";
import { noLife } from "../../src/nara/neighbours/life-record.ts";
import { maxPins } from "../../src/nara/trust/keyring.ts";
import { lossyPlaza } from "../support/lossy-plaza.ts";
import { createNetwork, seedOf } from "../support/network.ts";
import { createScriptedNara } from "../support/scripted-nara.ts";
import { repeat, withoutSignature } from "./attacked-nara.ts";
import { startSimulatedServer } from "./simulated-server.ts";

type Scene = Awaited<ReturnType<typeof createScene>>;
/** Runs synchronously, but may schedule timers. */
type Attack = (scene: Scene) => void;

const longAgoS = 1_300_000_000;
/**
 * Tolerance for all times. A nara sends its hey_there up to 5 s after it starts, and alice starts
 * three times.
 */
const toleranceS = 20;
/**
 * Range of the extra uptime that is credited after a crash. The last message counts as liveness
 * evidence for 300 s, and is up to 135 s old at the time of the crash.
 */
const afterCrashS = { min: 300 - 135, max: 300 };

async function createScene(residents = 2) {
  const server = await startSimulatedServer({ residents });
  const { clock, broker, crypto, openPage } = server;
  const observers = [...server.residents, openPage("judy")];
  const nowS = () => secondsOf(clock.nowNs());
  const sybils = repeat(5, (index) => ({
    name: `free-${index}`,
    ...createScriptedNara(`free-${index}`, crypto),
  }));
  const publish = (topic: string, bytes: Uint8Array) => broker.inject(`nara/${topic}`, bytes);
  /**
   * Delivers the events to all observers, as if `from` had sent them in zines and sync responses.
   */
  const send = (from: string, events: readonly SyncEvent[]): void => {
    for (const { runtime } of observers)
      for (const path of ["zine", "sync"] as const)
        void runtime.ingestion.ingest(events, { path, from });
  };
  for (const { name, heyThere, newspaper } of sybils) {
    publish("plaza/hey_there", heyThere(clock.nowNs()));
    publish(`newspaper/${name}`, newspaper(`id-of-${name}`));
  }
  await clock.pass({ seconds: 30 });

  const truth = { startS: nowS(), restarts: -1, uptimeS: 0, crashes: 0 };
  let alice: Nara;
  let sinceS: number | undefined;
  const arrive = (): void => {
    alice = openPage("alice");
    truth.restarts += 1;
    sinceS = nowS();
  };
  const uptimeS = () => truth.uptimeS + nowS() - (sinceS ?? nowS());
  const end = (stop: () => unknown): void => {
    [truth.uptimeS, sinceS] = [uptimeS(), undefined];
    void stop();
  };
  arrive();
  const me = alice!.runtime.me;

  return {
    ...server,
    observers,
    sybils,
    nowS,
    publish,
    send,
    arrive,
    me,
    mallory: server.mesh.join("100.64.6.6"),
    leave: () => end(() => alice.stop()),
    crash() {
      truth.crashes += 1;
      end(() => alice.stopWithoutChau());
    },
    /**
     * Advances the clock. Once per minute, the Sybil identities send heartbeats and `attack` runs.
     */
    async pass(minutes: number, attack = () => {}): Promise<void> {
      for (let minute = 0; minute < minutes; minute++) {
        await clock.pass({ seconds: 6 });
        for (const { heartbeat } of sybils) publish("plaza/social", heartbeat(clock.nowNs()));
        attack();
        await clock.pass({ seconds: 54 });
      }
    },
    expectTrueHistory(minAfterCrashS = afterCrashS.min): void {
      for (const { name, runtime } of sinceS === undefined ? observers : [...observers, alice]) {
        const { startTimeS, restarts, totalUptimeS } = runtime.lives.lifeOf("alice");
        const surplusS = totalUptimeS - uptimeS();
        expect([name, runtime.keyring.keyOf("alice"), restarts]).toEqual([
          name,
          me.publicKey,
          truth.restarts,
        ]);
        expect(Math.abs(startTimeS - truth.startS), name).toBeLessThan(toleranceS);
        expect(surplusS, name).toBeGreaterThan(truth.crashes * minAfterCrashS - toleranceS);
        expect(surplusS, name).toBeLessThan(truth.crashes * afterCrashS.max + toleranceS);
      }
    },
  };
}

/**
 * Runs the attacks while alice stays, leaves, returns, crashes and returns, and checks her history
 * at each step. New pages open while she is offline.
 */
async function expectToWithstand(...attacks: readonly Attack[]): Promise<void> {
  const scene = await createScene();
  const attack = (): void => {
    for (const run of attacks) run(scene);
  };
  const passAndCheck = async (minutes: number): Promise<void> => {
    await scene.pass(minutes, attack);
    // After a crash, a report that alice is absent ends her uptime as early as her last message.
    const graceS = attacks.includes(forgeReports) ? afterCrashS.max : 0;
    scene.expectTrueHistory(afterCrashS.min - graceS);
  };
  await passAndCheck(11);
  scene.leave();
  scene.observers.push(scene.openPage("kim"));
  await passAndCheck(2);
  scene.arrive();
  await passAndCheck(3);
  scene.crash();
  await scene.pass(2, attack);
  scene.observers.push(scene.openPage("lou"));
  await passAndCheck(10);
  scene.arrive();
  await passAndCheck(2);
}

function decodeEvent(bytes: Uint8Array): SyncEvent {
  const event = decodeSyncEvent(fromUtf8(bytes));
  if (!event.ok) throw new Error(event.error);
  return event.value;
}

const publishedByAlice = ({ broker }: Scene, topicPart: string) =>
  broker.traffic.filter(({ from, topic }) => from === "alice" && topic.includes(topicPart));

const forgeReports: Attack = ({ clock, sybils, nowS, send }) => {
  const start_time = BigInt(longAgoS);
  const lies = [
    { type: "first-seen", start_time },
    { type: "restart", start_time, restart_num: 4000n, last_restart: BigInt(nowS()) },
    { type: "restart", start_time, restart_num: 4001n, is_backfill: true },
    { type: "status-change", online_state: "OFFLINE" },
    { type: "status-change", online_state: "ONLINE" },
  ];
  for (const [index, { name, observation }] of sybils.entries()) {
    const atNs = clock.nowNs() - nsOfS(BigInt(index * 400));
    const by = (observer: string) =>
      lies.map((lie) => observation({ observer, subject: "alice", importance: 3n, ...lie }, atNs));
    send(name, [...by(name), ...by("resident-0").map(withoutSignature)]);
  }
};

const forgeCheckpoint: Attack = ({ clock, crypto, sybils, me, nowS, publish, send }) => {
  const { payload } = newSyncEvent("checkpoint", clock.nowNs(), {});
  const unvoted = {
    ...payload,
    version: 2n,
    round: 1n,
    subject: "alice",
    subject_id: me.id,
    as_of_time: BigInt(nowS() - 60),
    observation: { ...payload.observation, restarts: 9n, start_time: BigInt(longAgoS) },
  };
  const event = newSyncEvent("checkpoint", clock.nowNs(), {
    ...unvoted,
    voter_ids: sybils.map(({ name }) => `id-of-${name}`),
    signatures: sybils.map(({ name }) =>
      encodeBase64(
        crypto.keyPair(seedOf(name)).sign(utf8(attestationText(unvoted, `id-of-${name}`))),
      ),
    ),
  });
  publish("checkpoint/final", utf8(encodeSyncEvent(event)));
  send("free-0", [event]);
};

const forgeHowdys: Attack = ({ clock, sybils, observers, publish }) => {
  const life = { ...noLife, online: "ONLINE", startTimeS: longAgoS, restarts: 4000 } as const;
  const lie = { name: "alice", publicKey: "", meshIp: "100.64.6.6", id: "", life };
  // Send the howdys right after a hey_there, because they are only accepted for a few seconds.
  for (const seconds of [0, 54 + 5]) {
    clock.after(seconds * 1000, () => {
      for (const { howdyTo } of sybils)
        for (const { name } of observers) publish("plaza/howdy", howdyTo(name, [lie]));
    });
  }
};

const impersonate: Attack = ({ clock, crypto, me, publish, send }) => {
  const { heyThere, chau, newspaper, howdyTo } = createScriptedNara("alice", crypto, "impostor");
  // The second attempt reaches a page that has just opened, before its bootstrap peers have
  // responded.
  for (const ms of [0, 54_500]) {
    clock.after(ms, () => {
      publish("newspaper/alice", newspaper(me.id));
      publish("plaza/howdy", howdyTo("judy"));
      publish("plaza/chau", chau(clock.nowNs()));
      publish("plaza/hey_there", heyThere(clock.nowNs()));
      send("free-0", [decodeEvent(heyThere(clock.nowNs() - nsOfS(86_400n)))]);
    });
  }
};

const replayEvents: Attack = (scene) => {
  const copies = ["chau", "hey_there", "social", "heartbeat"].flatMap((kind) =>
    publishedByAlice(scene, kind),
  );
  // Remove her events, as a full ledger would, so that the replays are not dropped as duplicates.
  for (const { runtime } of scene.observers) runtime.ledger.removeNaras(["alice"]);
  for (const { topic, payload } of copies) scene.broker.inject(topic, payload);
  scene.send(
    "free-0",
    copies.map(({ payload }) => decodeEvent(payload)),
  );
};

const replayHowdys: Attack = (scene) => {
  const { clock, sybils, publish } = scene;
  publish("plaza/hey_there", sybils[0]!.heyThere(clock.nowNs()));
  clock.after(50, () => {
    for (const { payload } of publishedByAlice(scene, "howdy")) publish("plaza/howdy", payload);
  });
};

const replayRequests: Attack = ({ mallory, mesh, observers }) => {
  const limits = { deadlineMs: 1000, maxBodyBytes: 1_000_000 };
  const copies = mesh.traffic.filter(
    ({ request }) =>
      request.headers.get("x-nara-name") === "alice" && request.target === "/gossip/zine",
  );
  for (const { request } of copies.slice(0, 2))
    for (const { runtime } of observers)
      void mallory.send(meshUrl(runtime.mesh.address() ?? ""), request, limits);
};

test("Sybil identities cannot change alice's history with reports, hearsay, checkpoints, howdys or impersonation", () =>
  expectToWithstand(forgeReports, forgeCheckpoint, forgeHowdys, impersonate));

test("Sybil identities cannot change alice's history by replaying her events, howdys and zines", () =>
  expectToWithstand(replayEvents, replayHowdys, replayRequests));

test("newspapers replayed at their original pace neither keep a crashed visitor online nor hide her restart", async () => {
  const scene = await createScene();
  const recorded: { readonly afterMs: number; readonly payload: Uint8Array }[] = [];
  const startMs = scene.clock.monotonicMs();
  await scene.onPublished("nara/newspaper/alice", () => {
    const { payload } = publishedByAlice(scene, "newspaper").at(-1)!;
    recorded.push({ afterMs: scene.clock.monotonicMs() - startMs, payload });
  });
  await scene.pass(15);
  scene.crash();
  // This page has never received the newspapers, so it cannot drop the replays as duplicates.
  scene.observers.push(scene.openPage("kim"));
  for (const { afterMs, payload } of recorded)
    scene.clock.after(afterMs, () => scene.publish("newspaper/alice", payload));
  await scene.pass(15);
  scene.expectTrueHistory();
  scene.arrive();
  await scene.pass(1);
  scene.expectTrueHistory();
});

test("replayed hey_theres and chaus from alice's sessions on another server have no effect after ten minutes", async () => {
  const scene = await createScene();
  const elsewhere = createNetwork({
    crypto: scene.crypto,
    startNs: scene.clock.nowNs() - nsOfS(600n),
  });
  for (let session = 0; session < 3; session++) {
    const alice = elsewhere.join("alice");
    await elsewhere.clock.pass({ minutes: 2 });
    await Promise.all([alice.stop(), elsewhere.clock.pass({ minutes: 1 })]);
  }
  await scene.pass(10);
  scene.observers.push(scene.openPage("kim"));
  const withheld = elsewhere.broker.traffic.filter(({ topic }) => /hey_there|chau/.test(topic));
  await scene.pass(2, () => {
    for (const { topic, payload } of withheld) scene.broker.inject(topic, payload);
  });
  expect(scene.residents[0]?.runtime.ledger.targeting("chau", "alice")).toHaveLength(3);
  scene.expectTrueHistory();
});

test("a page that gets alice's hey_theres and chaus only from an attacker, late and reversed, agrees with its bootstrap peers", async () => {
  const scene = await createScene();
  const plaza = lossyPlaza(scene.broker.plaza, (topic) => /hey_there|chau/.test(topic));
  scene.observers.push(scene.openPage("kim", { plaza }));
  await scene.pass(11);
  for (let session = 0; session < 2; session++) {
    scene.leave();
    await scene.pass(1);
    scene.arrive();
    await scene.pass(1);
  }
  const withheld = [...publishedByAlice(scene, "hey_there"), ...publishedByAlice(scene, "chau")];
  for (const { payload } of withheld.reverse()) scene.send("free-0", [decodeEvent(payload)]);
  await scene.pass(11);
  scene.expectTrueHistory();
});

test("a ledger that Sybil identities keep full does not hide alice's restart", async () => {
  const scene = await createScene();
  const { clock, sybils, observers, send } = scene;
  const maxEvents = 100;
  for (const nara of observers) nara.setMemory({ ...memoryProfile("short"), maxEvents });
  const fill = (): void => {
    for (const { name, heyThere } of sybils)
      send(
        name,
        repeat(20, (index) => decodeEvent(heyThere(clock.nowNs() - BigInt(index)))),
      );
  };
  await scene.pass(11, fill);
  scene.leave();
  await scene.pass(2, fill);
  scene.arrive();
  await scene.pass(2, fill);
  expect(scene.residents[0]?.runtime.ledger.count()).toBeGreaterThan(0.9 * maxEvents);
  scene.expectTrueHistory();
});

test("a flood of names beyond a nara's capacity evicts neither alice's history nor her key, even if many stay online", async () => {
  const scene = await createScene(1);
  const { clock, crypto, observers, publish, send } = scene;
  const createSybils = (prefix: string, count: number) =>
    repeat(count, (index) => createScriptedNara(`${prefix}-${index}`, crypto));
  const flood = async (messages: readonly Uint8Array[]): Promise<void> => {
    for (let offset = 0; offset < messages.length; offset += 500) {
      send(`free-${offset}`, messages.slice(offset, offset + 500).map(decodeEvent));
      await clock.pass({ seconds: 1 });
    }
  };
  await scene.pass(13);
  scene.leave();
  const longLived = createSybils("patient", 0.9 * maxLives);
  await flood(longLived.map(({ heyThere }) => heyThere(clock.nowNs() - nsOfS(250n))));
  await scene.pass(2);
  await flood(longLived.map(({ heartbeat }) => heartbeat(clock.nowNs())));
  await scene.pass(4);
  await flood(longLived.map(({ heartbeat }) => heartbeat(clock.nowNs())));
  const { lives, trust } = observers[0]!.runtime;
  const stayed = lives.names().filter((name) => trust.tierOf(name) === "stayed");
  expect(stayed.length).toBeGreaterThan(0.75 * maxLives);
  await flood(createSybils("hasty", maxPins).map(({ heyThere }) => heyThere(clock.nowNs())));
  observers.push(scene.openPage("kim"));
  await clock.pass({ seconds: 20 });
  publish(
    "plaza/hey_there",
    createScriptedNara("alice", crypto, "impostor").heyThere(clock.nowNs()),
  );
  await clock.pass({ seconds: 1 });
  scene.expectTrueHistory();
  for (const { runtime, neighbours } of observers) {
    expect(runtime.keyring.size).toBeLessThanOrEqual(maxPins);
    expect(runtime.lives.names().length).toBeLessThanOrEqual(maxLives);
    expect(neighbours().length).toBeLessThanOrEqual(maxLives);
  }
});
