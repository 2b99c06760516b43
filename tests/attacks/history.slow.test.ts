/**
 * Promise 5 of docs/explanation/threat-model.md: on a server with its own plaza, new keys cannot change the start,
 * restarts, uptime or key of the honest visitor alice. Each attack is repeated in all parts of her life.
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
import { inventedNara } from "../support/invented-nara.ts";
import { lossyPlaza } from "../support/lossy-plaza.ts";
import { createNetwork, seedOf } from "../support/network.ts";
import { repeat, withoutSignature } from "./attacked-nara.ts";
import { startOwnServer } from "./own-server.ts";

type Scene = Awaited<ReturnType<typeof createScene>>;
/** Takes no time, but may start timers. */
type Attack = (scene: Scene) => void;

const longAgoS = 1_300_000_000;
/** A nara sends its hey_there up to 5 s after its start, and alice starts three times. */
const toleranceS = 20;
/** What the last message before a crash proves. It is up to 135 s old. */
const afterCrashS = { least: 300 - 135, most: 300 };

async function createScene(residents = 2) {
  const server = await startOwnServer({ residents });
  const { clock, broker, crypto, openPage } = server;
  const observers = [...server.residents, openPage("judy")];
  const nowS = () => secondsOf(clock.nowNs());
  const freeKeys = repeat(5, (at) => ({
    name: `free-${at}`,
    ...inventedNara(`free-${at}`, crypto),
  }));
  const publish = (topic: string, bytes: Uint8Array) => broker.inject(`nara/${topic}`, bytes);
  /** As if this key had put the events into zines and answers for all observers. */
  const send = (from: string, events: readonly SyncEvent[]): void => {
    for (const { runtime } of observers)
      for (const path of ["zine", "sync"] as const)
        void runtime.intake.take(events, { path, from });
  };
  for (const { name, heyThere, newspaper } of freeKeys) {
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
    ...{ ...server, observers, freeKeys, nowS, publish, send, arrive, me },
    mallory: server.mesh.join("100.64.6.6"),
    leave: () => end(() => alice.stop()),
    crash() {
      truth.crashes += 1;
      end(() => alice.stopWithoutChau());
    },
    /** The free keys stay online, too. */
    async pass(minutes: number, attack = () => {}): Promise<void> {
      for (let minute = 0; minute < minutes; minute++) {
        await clock.pass({ seconds: 6 });
        for (const { signOfLife } of freeKeys) publish("plaza/social", signOfLife(clock.nowNs()));
        attack();
        await clock.pass({ seconds: 54 });
      }
    },
    expectTrueHistory(): void {
      for (const { name, runtime } of sinceS === undefined ? observers : [...observers, alice]) {
        const { startTimeS, restarts, totalUptimeS } = runtime.lives.lifeOf("alice");
        const surplusS = totalUptimeS - uptimeS();
        expect([name, runtime.keyring.keyOf("alice"), restarts]).toEqual([
          name,
          me.publicKey,
          truth.restarts,
        ]);
        expect(Math.abs(startTimeS - truth.startS), name).toBeLessThan(toleranceS);
        expect(surplusS, name).toBeGreaterThan(truth.crashes * afterCrashS.least - toleranceS);
        expect(surplusS, name).toBeLessThan(truth.crashes * afterCrashS.most + toleranceS);
      }
    },
  };
}

/** Alice stays, leaves, returns, crashes and returns. New pages open while she is away. */
async function expectToWithstand(...attacks: readonly Attack[]): Promise<void> {
  const scene = await createScene();
  const attack = (): void => {
    for (const one of attacks) one(scene);
  };
  const passAndCheck = async (minutes: number): Promise<void> => {
    await scene.pass(minutes, attack);
    scene.expectTrueHistory();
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

function eventIn(bytes: Uint8Array): SyncEvent {
  const event = decodeSyncEvent(fromUtf8(bytes));
  if (!event.ok) throw new Error(event.refusal);
  return event.value;
}

const publishedByAlice = ({ broker }: Scene, topicPart: string) =>
  broker.traffic.filter(({ from, topic }) => from === "alice" && topic.includes(topicPart));

const falseReports: Attack = ({ clock, freeKeys, nowS, send }) => {
  const start_time = BigInt(longAgoS);
  const lies = [
    { type: "first-seen", start_time },
    { type: "restart", start_time, restart_num: 4000n, last_restart: BigInt(nowS()) },
    { type: "restart", start_time, restart_num: 4001n, is_backfill: true },
    { type: "status-change", online_state: "OFFLINE" },
    { type: "status-change", online_state: "ONLINE" },
  ];
  for (const [at, { name, observation }] of freeKeys.entries()) {
    const atNs = clock.nowNs() - nsOfS(BigInt(at * 400));
    const by = (observer: string) =>
      lies.map((lie) => observation({ observer, subject: "alice", importance: 3n, ...lie }, atNs));
    send(name, [...by(name), ...by("resident-0").map(withoutSignature)]);
  }
};

const falseCheckpoint: Attack = ({ clock, crypto, freeKeys, me, nowS, publish, send }) => {
  const { payload } = newSyncEvent("checkpoint", clock.nowNs(), {});
  const unvoted = {
    ...{ ...payload, version: 2n, round: 1n, subject: "alice", subject_id: me.id },
    as_of_time: BigInt(nowS() - 60),
    observation: { ...payload.observation, restarts: 9n, start_time: BigInt(longAgoS) },
  };
  const event = newSyncEvent("checkpoint", clock.nowNs(), {
    ...unvoted,
    voter_ids: freeKeys.map(({ name }) => `id-of-${name}`),
    signatures: freeKeys.map(({ name }) =>
      encodeBase64(
        crypto.keyPair(seedOf(name)).sign(utf8(attestationText(unvoted, `id-of-${name}`))),
      ),
    ),
  });
  publish("checkpoint/final", utf8(encodeSyncEvent(event)));
  send("free-0", [event]);
};

const falseHowdys: Attack = ({ clock, freeKeys, observers, publish }) => {
  const life = { ...noLife, online: "ONLINE", startTimeS: longAgoS, restarts: 4000 } as const;
  const lie = { name: "alice", publicKey: "", meshIp: "100.64.6.6", id: "", life };
  // Howdys count only in the seconds after a hey_there.
  for (const seconds of [0, 54 + 5]) {
    clock.after(seconds * 1000, () => {
      for (const { howdyTo } of freeKeys)
        for (const { name } of observers) publish("plaza/howdy", howdyTo(name, [lie]));
    });
  }
};

const anotherKeyWithHerName: Attack = ({ clock, crypto, me, publish, send }) => {
  const { heyThere, chau, newspaper, howdyTo } = inventedNara("alice", crypto, "impostor");
  // The second attempt reaches a page that has just opened, before its guides have answered.
  for (const ms of [0, 54_500]) {
    clock.after(ms, () => {
      publish("newspaper/alice", newspaper(me.id));
      publish("plaza/howdy", howdyTo("judy"));
      publish("plaza/chau", chau(clock.nowNs()));
      publish("plaza/hey_there", heyThere(clock.nowNs()));
      send("free-0", [eventIn(heyThere(clock.nowNs() - nsOfS(86_400n)))]);
    });
  }
};

const copiesOfHerEvents: Attack = (scene) => {
  const copies = ["chau", "hey_there", "social"].flatMap((kind) => publishedByAlice(scene, kind));
  // A full ledger forgets them, too. Then they are no duplicates.
  for (const { runtime } of scene.observers) runtime.ledger.removeNaras(["alice"]);
  for (const { topic, payload } of copies) scene.broker.inject(topic, payload);
  scene.send(
    "free-0",
    copies.map(({ payload }) => eventIn(payload)),
  );
};

const copiesOfHerHowdys: Attack = (scene) => {
  const { clock, freeKeys, publish } = scene;
  publish("plaza/hey_there", freeKeys[0]!.heyThere(clock.nowNs()));
  clock.after(50, () => {
    for (const { payload } of publishedByAlice(scene, "howdy")) publish("plaza/howdy", payload);
  });
};

const copiesOfHerRequests: Attack = ({ mallory, mesh, observers }) => {
  const bounds = { deadlineMs: 1000, maxBodyBytes: 1_000_000 };
  const copies = mesh.traffic.filter(
    ({ request }) =>
      request.headers.get("x-nara-name") === "alice" && request.target === "/gossip/zine",
  );
  for (const { request } of copies.slice(0, 2))
    for (const { runtime } of observers)
      void mallory.send(meshUrl(runtime.mesh.address()), request, bounds);
};

test("free keys cannot change her history with reports, hearsay, checkpoints, howdys or messages in her name", () =>
  expectToWithstand(falseReports, falseCheckpoint, falseHowdys, anotherKeyWithHerName));

test("free keys cannot change her history with copies of her events, howdys and zines", () =>
  expectToWithstand(copiesOfHerEvents, copiesOfHerHowdys, copiesOfHerRequests));

test("old newspapers at their original pace neither keep a crashed visitor online nor hide her restart", async () => {
  const scene = await createScene();
  const recorded: { readonly afterMs: number; readonly payload: Uint8Array }[] = [];
  const startMs = scene.clock.monotonicMs();
  await scene.onPublished("nara/newspaper/alice", () => {
    const { payload } = publishedByAlice(scene, "newspaper").at(-1)!;
    recorded.push({ afterMs: scene.clock.monotonicMs() - startMs, payload });
  });
  await scene.pass(15);
  scene.crash();
  // This page has read none of them, so they are no duplicates for it.
  scene.observers.push(scene.openPage("kim"));
  for (const { afterMs, payload } of recorded)
    scene.clock.after(afterMs, () => scene.publish("newspaper/alice", payload));
  await scene.pass(15);
  scene.expectTrueHistory();
  scene.arrive();
  await scene.pass(1);
  scene.expectTrueHistory();
});

test("the hey_theres and chaus of her visits to another server change nothing after ten minutes", async () => {
  const scene = await createScene();
  const elsewhere = createNetwork({
    crypto: scene.crypto,
    startNs: scene.clock.nowNs() - nsOfS(600n),
  });
  for (let visit = 0; visit < 3; visit++) {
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

test("a page that gets her hey_theres and chaus only from a free key, late and in reverse, agrees with its guides", async () => {
  const scene = await createScene();
  const plaza = lossyPlaza(scene.broker.plaza, (topic) => /hey_there|chau/.test(topic));
  scene.observers.push(scene.openPage("kim", { plaza }));
  await scene.pass(11);
  for (let visit = 0; visit < 2; visit++) {
    scene.leave();
    await scene.pass(1);
    scene.arrive();
    await scene.pass(1);
  }
  const withheld = [...publishedByAlice(scene, "hey_there"), ...publishedByAlice(scene, "chau")];
  for (const { payload } of withheld.reverse()) scene.send("free-0", [eventIn(payload)]);
  await scene.pass(11);
  scene.expectTrueHistory();
});

test("a ledger that free keys keep full does not hide her restart", async () => {
  const scene = await createScene();
  const { clock, freeKeys, observers, send } = scene;
  const maxEvents = 100;
  for (const nara of observers) nara.setMemory({ ...memoryProfile("short"), maxEvents });
  const fill = (): void => {
    for (const { name, heyThere } of freeKeys)
      send(
        name,
        repeat(20, (at) => eventIn(heyThere(clock.nowNs() - BigInt(at)))),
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

test("more names than a nara can keep displace neither her life nor her key, also if many of them stay", async () => {
  const scene = await createScene(1);
  const { clock, crypto, observers, publish, send } = scene;
  const invent = (prefix: string, count: number) =>
    repeat(count, (at) => inventedNara(`${prefix}-${at}`, crypto));
  const flood = async (messages: readonly Uint8Array[]): Promise<void> => {
    for (let at = 0; at < messages.length; at += 500) {
      send(`free-${at}`, messages.slice(at, at + 500).map(eventIn));
      await clock.pass({ seconds: 1 });
    }
  };
  await scene.pass(13);
  scene.leave();
  const patient = invent("patient", 0.9 * maxLives);
  await flood(patient.map(({ heyThere }) => heyThere(clock.nowNs() - nsOfS(250n))));
  await scene.pass(2);
  await flood(patient.map(({ signOfLife }) => signOfLife(clock.nowNs())));
  await scene.pass(4);
  await flood(patient.map(({ signOfLife }) => signOfLife(clock.nowNs())));
  const { lives, trust } = observers[0]!.runtime;
  const stayed = lives.names().filter((name) => trust.tierOf(name) === "stayed");
  expect(stayed.length).toBeGreaterThan(0.75 * maxLives);
  await flood(invent("hasty", maxPins).map(({ heyThere }) => heyThere(clock.nowNs())));
  observers.push(scene.openPage("kim"));
  await clock.pass({ seconds: 20 });
  publish("plaza/hey_there", inventedNara("alice", crypto, "impostor").heyThere(clock.nowNs()));
  await clock.pass({ seconds: 1 });
  scene.expectTrueHistory();
  for (const { runtime, neighbours } of observers) {
    expect(runtime.keyring.size).toBeLessThanOrEqual(maxPins);
    expect(runtime.lives.names().length).toBeLessThanOrEqual(maxLives);
    expect(neighbours().length).toBeLessThanOrEqual(maxLives);
  }
});
