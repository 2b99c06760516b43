import { describe, expect, test, vi } from "vitest";
import { encodeBase64 } from "../../src/nara/codec/base64.ts";
import { fromUtf8, utf8 } from "../../src/nara/codec/utf8.ts";
import { checkpoint } from "../../src/nara/events/checkpoint.ts";
import { encodeSyncEvent, signSyncEvent } from "../../src/nara/events/sync-event.ts";
import { memoryProfile } from "../../src/nara/identity/host.ts";
import { proposal, vote } from "../../src/nara/services/checkpoints/messages.ts";
import { unwrap } from "../../src/nara/testing/unwrap.ts";
import { alice, mallory } from "../attacks/attacked-nara.ts";
import {
  documentedSignatureOf,
  isSignedBy,
  statusTextIn,
} from "../support/documented-signatures.ts";
import { createHostilePlaza } from "../support/hostile-plaza.ts";
import { lossyPlaza } from "../support/lossy-plaza.ts";
import { createNetwork } from "../support/network.ts";
import { createScriptedNara } from "../support/scripted-nara.ts";
import { createFastNetwork, eventOfKind, kinds, teasesOf, tsNs } from "./support.ts";

/** Starts three naras with mesh addresses, and waits until they have exchanged heartbeats. */
async function startTrio() {
  const network = createFastNetwork();
  const ana = network.join("ana", { meshIp: "100.64.0.1" });
  const ben = network.join("ben", { meshIp: "100.64.0.2" });
  const cleo = network.join("cleo", { meshIp: "100.64.0.3" });
  await network.clock.pass({ seconds: 45 });
  return { ...network, ana, ben, cleo };
}

describe("Conceptual Model", () => {
  test("Topics and Best-Effort (differs): messages go to nara/… with QoS 0, but checkpoints with QoS 1", async () => {
    const { clock, broker, ana } = await startTrio();
    void ana.stop();
    await clock.pass({ seconds: 1 });
    expect(Object.fromEntries(broker.traffic.map(({ topic, qos }) => [topic, qos]))).toMatchObject({
      "nara/plaza/hey_there": 0,
      "nara/plaza/chau": 0,
      "nara/plaza/howdy": 0,
      "nara/plaza/heartbeat": 0,
      "nara/newspaper/ana": 0,
      "nara/plaza/stash_refresh": 0,
    });
    expect(broker.traffic.filter(({ topic }) => !topic.startsWith("nara/"))).toEqual([]);
    expect([proposal.plaza, vote.plaza, checkpoint.plaza]).toMatchObject(
      ["propose", "vote", "final"].map((step) => ({ filter: `nara/checkpoint/${step}`, qos: 1 })),
    );
  });

  test("Self-Selection: at most ten howdys respond to one hey_there, however many naras are online", async () => {
    const { clock, join, published } = createFastNetwork();
    for (let n = 0; n < 12; n++) join(`nara-${n}`);
    await clock.pass({ seconds: 20 });
    join("newcomer");
    await clock.pass({ seconds: 10 });
    const howdys = published("nara/plaza/howdy").filter(({ To }) => To === "newcomer");
    expect(howdys.length).toBeGreaterThanOrEqual(3);
    expect(howdys.length).toBeLessThanOrEqual(10);
    expect(howdys.map(({ Seq }) => Seq)).toEqual(howdys.map((_, index) => index + 1));
  });
});

describe("Invariants", () => {
  test("Signed Payloads: every meaningful message is signed with its sender's soul", async () => {
    const { clock, broker, join } = createNetwork();
    const ana = join("ana");
    await clock.pass({ seconds: 10 });
    join("ben");
    await clock.pass({ minutes: 1 });
    void ana.stop();
    await clock.pass({ seconds: 1 });
    const { publicKey } = ana.runtime.me;
    for (const path of [
      "plaza/hey_there",
      "plaza/howdy",
      "plaza/heartbeat",
      "plaza/chau",
      "newspaper/ana",
    ]) {
      const sent = broker.traffic.filter(
        ({ from, topic }) => from === "ana" && topic === `nara/${path}`,
      );
      expect(sent, path).not.toEqual([]);
      for (const { topic, payload } of sent) {
        const signature = documentedSignatureOf(topic, fromUtf8(payload), () => publicKey);
        expect(signature).toMatchObject({ author: "ana", publicKey, isValid: true });
      }
    }
  });

  test("Jittered Connection: naras that connect together send their hey_theres at different times within 5 s", async () => {
    const { clock, join, published } = createFastNetwork();
    for (let n = 0; n < 5; n++) join(`nara-${n}`);
    await clock.pass({ seconds: 5 });
    expect(new Set(published("nara/plaza/hey_there").map(({ ts }) => ts)).size).toBe(5);
  });

  test("Fallback-Safe: while MQTT is down, naras reach each other over the mesh, and nobody goes missing", async () => {
    const { clock, broker, ana, ben } = await startTrio();
    broker.down();
    await clock.pass({ minutes: 6 });
    const teasing = ana.tease("ben", "comeback");
    await clock.pass({ seconds: 1 });
    expect(await unwrap(teasing)).toMatchObject({ route: "direct", isStored: true });
    expect(ben.neighbour("ana")?.life.online).toBe("ONLINE");
    broker.up();
    await clock.pass({ minutes: 1 });
    expect(ben.neighbour("ana")?.life).toMatchObject({ online: "ONLINE", restarts: 0 });
  });
});

describe("External Behavior", () => {
  test("Discovery: neighbours respond to a hey_there with a howdy", async () => {
    const { clock, join, published } = createFastNetwork();
    join("ana");
    await clock.pass({ seconds: 10 });
    const ben = join("ben");
    await clock.pass({ seconds: 10 });
    expect(published("nara/plaza/howdy", "ana")).toMatchObject([{ From: "ana", To: "ben" }]);
    expect(ben.neighbour("ana")).toMatchObject({ greetedMe: true, life: { online: "ONLINE" } });
  });

  test("Heartbeats: a nara publishes its status every 10 to 300 s", async () => {
    const { clock, join, onPublished } = createFastNetwork();
    const timesS: number[] = [];
    await onPublished("nara/newspaper/ana", () => timesS.push(clock.monotonicMs() / 1000));
    join("ana");
    await clock.pass({ minutes: 20 });
    const intervalsS = timesS.slice(1).map((timeS, index) => timeS - timesS[index]!);
    expect(intervalsS.length).toBeGreaterThanOrEqual(4);
    expect(Math.min(...intervalsS)).toBeGreaterThanOrEqual(10);
    expect(Math.max(...intervalsS)).toBeLessThanOrEqual(300);
  });

  test("Social Real-time (differs): a tease is published only if the mesh cannot deliver it", async () => {
    const { clock, join, published, ana } = await startTrio();
    const dave = join("dave");
    await clock.pass({ seconds: 20 });
    const teasing = Promise.all([ana.tease("ben", "comeback"), ana.tease("dave", "comeback")]);
    await clock.pass({ seconds: 1 });
    expect(await teasing).toMatchObject([
      { value: { route: "direct" } },
      { value: { route: "plaza" } },
    ]);
    const teases = published("nara/plaza/social").filter(({ id }) =>
      teasesOf(ana, "ana").includes(String(id)),
    );
    expect(teases).toMatchObject([{ social: { target: "dave" } }]);
    expect(teasesOf(dave, "ana")).toContain(teases[0]?.id);
  });
});

describe("Failure Modes", () => {
  test("Broker Downtime: naras continue to exchange events in zines", async () => {
    const { clock, broker, ana, cleo } = await startTrio();
    // In the smallest memory mode, a round of gossip may reach only one of the two peers.
    ana.setMemory(memoryProfile("medium"));
    broker.down();
    await clock.pass({ minutes: 6 });
    void ana.tease("ben", "comeback");
    await clock.pass({ minutes: 5 });
    expect(teasesOf(cleo, "ana")).toContain(teasesOf(ana, "ana").at(-1));
  });

  test("Topic Spoofing: verification is mandatory, so nobody can publish in another nara's name", async () => {
    const { clock, broker, crypto, ben } = await startTrio();
    const before = ben.neighbour("ana");
    const dropsBefore = ben.runtime.drops.total;
    const impostor = createScriptedNara("ana", crypto, "mallory");
    broker.inject("nara/plaza/hey_there", impostor.heyThere(clock.nowNs()));
    broker.inject("nara/newspaper/ana", impostor.newspaper());
    broker.inject("nara/plaza/howdy", impostor.howdyTo("ben"));
    broker.inject("nara/plaza/social", impostor.heartbeat(clock.nowNs()));
    broker.inject("nara/plaza/chau", impostor.chau(clock.nowNs()));
    await clock.advance(1);
    expect(ben.runtime.drops.total - dropsBefore).toBe(5);
    expect(ben.neighbour("ana")).toEqual(before);
  });

  test("Missed Messages: a nara that misses a hey_there and a chau derives the same state", async () => {
    const { clock, broker, join } = createFastNetwork();
    const plaza = lossyPlaza(broker.plaza, (topic) => /hey_there|chau/.test(topic));
    const ana = join("ana", { meshIp: "100.64.0.1" });
    await clock.pass({ seconds: 10 });
    const ben = join("ben", { meshIp: "100.64.0.2", plaza });
    await clock.pass({ minutes: 1 });
    const cleo = join("cleo");
    const opinions = () => [ana, ben].map((nara) => nara.neighbour("cleo")?.life.online);
    await clock.pass({ minutes: 2 });
    expect(opinions()).toEqual(["ONLINE", "ONLINE"]);
    void cleo.stop();
    await clock.advance(1);
    expect(opinions()).toEqual(["OFFLINE", "ONLINE"]);
    await clock.pass({ minutes: 5 });
    expect(opinions()).toEqual(["OFFLINE", "OFFLINE"]);
  });
});

describe("Security", () => {
  test("Application Security: a message from an unknown nara is ignored", async () => {
    const { clock, broker, crypto, join } = createFastNetwork();
    const ana = join("ana");
    await clock.pass({ seconds: 10 });
    broker.inject("nara/plaza/social", createScriptedNara("ben", crypto).heartbeat(clock.nowNs()));
    await clock.pass({ seconds: 10 });
    expect(ana.runtime.ledger.about("ben")).toEqual([]);
    expect(ana.neighbours()).toEqual([]);
  });

  test("Anonymity: identity is tied to the soul, and not to an address or a connection", async () => {
    const { clock, join, ana, ben } = await startTrio();
    void ana.stop();
    await clock.pass({ seconds: 10 });
    join("ana", { device: "another machine", meshIp: "100.64.0.9" });
    await clock.pass({ seconds: 10 });
    expect(ben.neighbour("ana")).toMatchObject({
      status: { id: ana.runtime.me.id, meshIp: "100.64.0.9" },
      life: { online: "ONLINE", restarts: 1 },
    });
  });
});

describe("Test Oracle", () => {
  test("TestMQTT_ConnectJitter: the first message is published at a random time within 5 s after connecting", async () => {
    const delaysMs: number[] = [];
    for (let n = 0; n < 40; n++) {
      const { clock, join, published } = createFastNetwork();
      const nara = join(`nara-${n}`);
      await clock.pass({ seconds: 6 });
      const plaza = nara.runtime.plaza();
      const [first] = published("nara/");
      if (plaza.state !== "open") throw new Error(`the plaza is ${plaza.state}`);
      expect(first).toMatchObject({ svc: "hey-there", emitter: `nara-${n}` });
      delaysMs.push(Number(first?.ts) / 1e6 - plaza.sinceMs);
    }
    expect(Math.min(...delaysMs)).toBeGreaterThanOrEqual(-1);
    expect(Math.max(...delaysMs)).toBeLessThan(5001);
    for (let second = 0; second < 5; second++) {
      const delaysInSecond = delaysMs.filter((delay) => Math.floor(delay / 1000) === second);
      expect(delaysInSecond.length).toBeGreaterThanOrEqual(2);
    }
  });

  describe("TestMQTT_SignedSyncEvents: receivers verify events from the plaza", () => {
    test("all events that naras publish are signed and accepted", async () => {
      const { clock, join, published, errors } = createNetwork();
      const bob = join("bob");
      const ana = join("ana");
      await clock.pass({ minutes: 3 });
      void ana.stop();
      await clock.pass({ seconds: 1 });
      for (const topic of ["nara/plaza/hey_there", "nara/plaza/heartbeat", "nara/plaza/chau"]) {
        const events = published(topic, "ana");
        expect(events.length).toBeGreaterThan(0);
        for (const { id, emitter, sig } of events) {
          expect({ emitter, bytes: Buffer.from(String(sig), "base64").length }).toEqual({
            emitter: "ana",
            bytes: 64,
          });
          expect(bob.runtime.ledger.get(String(id))).toMatchObject({ sig });
        }
      }
      expect(bob.neighbour("ana")?.life.online).toBe("OFFLINE");
      expect(bob.runtime.drops.all()).toMatchObject([{ reason: "own_echo" }]);
      expect(errors).toEqual([]);
    });

    test("unsigned, altered and forged events are dropped and not stored", async () => {
      const network = createNetwork({ startNs: tsNs });
      const host = createHostilePlaza();
      const bob = network.join("bob", { plaza: host.plaza });
      await network.clock.advance(10);
      const receive = async (topic: string, text: string): Promise<string> => {
        const before = new Map(bob.runtime.drops.all().map(({ reason, count }) => [reason, count]));
        host.deliver(topic, utf8(text));
        await network.clock.settle();
        const counted = bob.runtime.drops
          .all()
          .find(({ reason, count }) => count !== (before.get(reason) ?? 0));
        return counted?.reason ?? "accepted";
      };
      const wireNames = { "hey-there": "hey_there", chau: "chau", social: "social" } as const;
      for (const kind of ["hey-there", "chau", "social"] as const) {
        const topic = `nara/plaza/${wireNames[kind]}`;
        const event = signSyncEvent(eventOfKind(kind), "alice", alice.keyPair);
        const text = encodeSyncEvent(event);
        const parsed = JSON.parse(text);
        const payload = parsed[wireNames[kind]];
        const without = (field: string): string =>
          text.replace(new RegExp(`"${field}":"[^"]*",?`), "").replace(",}", "}");
        expect(await receive(topic, without("sig"))).toBe("unsigned");
        expect(await receive(topic, without("emitter"))).toBe("unsigned");
        expect(await receive(topic, text.replace(/"ts":\d+/, `"ts":${tsNs - 1n}`))).toBe(
          "id_mismatch",
        );
        expect(await receive(topic, text.replace(`"emitter":"alice"`, `"emitter":"mallory"`))).toBe(
          "not_its_author",
        );
        for (const field of kinds[kind].signedFields as readonly string[]) {
          const altered = text.replace(
            `"${field}":${JSON.stringify(payload[field])}`,
            `"${field}":"gossip"`,
          );
          expect(altered).not.toBe(text);
          expect(await receive(topic, altered)).not.toBe("accepted");
        }
        const forged = encodeSyncEvent(signSyncEvent(event, "alice", mallory.keyPair));
        expect(await receive(topic, forged)).toBe("invalid_signature");
        expect(await receive(topic, text)).toBe("accepted");
        expect(await receive(topic, text)).toBe("duplicate");
        expect(bob.runtime.ledger.ofKind(kind)).toHaveLength(1);
      }
    });
  });

  describe("TestMQTT_NewspaperSignature: the signature covers the exact bytes of the Status", () => {
    const createScene = async () => {
      const network = createNetwork();
      const host = createHostilePlaza();
      const bob = network.join("bob", { plaza: host.plaza });
      network.join("ana");
      await network.clock.pass({ minutes: 2 });
      const [first, second] = network.broker.traffic
        .filter(({ topic }) => topic === "nara/newspaper/ana")
        .map(({ payload }) => fromUtf8(payload));
      if (first === undefined || second === undefined)
        throw new Error("ana published no newspapers");
      const receive = async (text: string): Promise<string> => {
        const before = bob.runtime.drops.total;
        host.deliver("nara/newspaper/ana", utf8(text));
        await network.clock.settle();
        if (bob.runtime.drops.total === before) return "accepted";
        return bob.runtime.drops.of("invalid_signature") > 0 ? "rejected" : "rejected otherwise";
      };
      return {
        first,
        second,
        receive,
        ana: () => bob.neighbour("ana"),
      };
    };

    test("a newspaper's signature is valid for the raw bytes, and the newspaper is accepted", async () => {
      const { first, receive, ana } = await createScene();
      const { Status, Signature } = JSON.parse(first);
      expect(isSignedBy(Status.PublicKey, utf8(statusTextIn(first)), Signature)).toBe(true);
      expect(await receive(first)).toBe("accepted");
      expect(ana()).toMatchObject({
        status: { id: Status.ID, flair: Status.Flair },
        life: { online: "ONLINE" },
      });
    });

    test("any change, addition, reordering or whitespace inside the Status is rejected", async () => {
      const { first, second, receive, ana } = await createScene();
      expect(await receive(first)).toBe("accepted");
      const before = ana();
      const status = statusTextIn(second);
      const { Status } = JSON.parse(second);
      const withStatus = (text: string): string => second.replace(status, () => text);
      const { LicensePlate, ...rest } = Status;
      for (const altered of [
        status.replace(/"Buzz":\d+/, '"Buzz":182'),
        status.replace('"Flair":"', '"Flair":"x'),
        status.replace("{", '{"New":1,'),
        status.replace("{", "{ "),
        status.replace(/}$/, ',"Buzz":1}'),
        status.replace('"Trend":""', '"Trend":"\\u0000"'),
        JSON.stringify({ ...rest, LicensePlate }),
        JSON.stringify(Status, null, 1),
      ]) {
        expect(altered).not.toBe(status);
        expect(await receive(withStatus(altered))).toBe("rejected");
      }
      expect(ana()).toEqual(before);
      expect(await receive(second)).toBe("accepted");
    });

    test("a change of a single byte in the Status is rejected", async () => {
      const { first, receive } = await createScene();
      const start = first.indexOf(statusTextIn(first));
      const length = statusTextIn(first).length;
      for (let index = start; index < start + length; index += 17) {
        const other = first[index] === "7" ? "8" : "7";
        expect(await receive(first.slice(0, index) + other + first.slice(index + 1))).not.toBe(
          "accepted",
        );
      }
      expect(await receive(first)).toBe("accepted");
    });

    test("unknown fields are signed too and are accepted", async () => {
      const network = createNetwork();
      const host = createHostilePlaza();
      const bob = network.join("bob", { plaza: host.plaza });
      await network.clock.advance(10);
      const receive = async (statusText: string, signature: string): Promise<boolean> => {
        const text = `{"From":"alice","Status":${statusText},"Signature":"${signature}"}`;
        const before = bob.runtime.drops.total;
        host.deliver("nara/newspaper/alice", utf8(text));
        await network.clock.settle();
        return bob.runtime.drops.total === before;
      };
      const statusText = `{ "Mood":{"deep":[1,2.50]}, "Flair":"🦊", "PublicKey":"${alice.publicKey}","ID":"id-of-alice" }`;
      const signature = encodeBase64(alice.keyPair.sign(utf8(statusText)));
      expect(await receive(statusText.replace("2.50", "2.5"), signature)).toBe(false);
      expect(await receive(statusText.replace(alice.publicKey, mallory.publicKey), signature)).toBe(
        false,
      );
      expect(await receive(statusText, signature)).toBe(true);
      expect(bob.neighbour("alice")?.status.flair).toBe("🦊");
    });
  });

  test("TestMQTT_ReconnectLoop: a nara reconnects after 5 to 34 whole seconds and publishes a new hey_there", async () => {
    const { clock, broker, join, published } = createFastNetwork();
    const ana = join("ana");
    await clock.pass({ seconds: 10 });
    const delaysS = new Set<number>();
    for (let round = 0; round < 60; round++) {
      broker.cut("ana", "connection lost");
      const plaza = ana.runtime.plaza();
      if (plaza.state !== "offline") throw new Error(`expected offline, not ${plaza.state}`);
      expect(plaza.error).toEqual({ code: "closed", detail: "connection lost" });
      const delayS = (Number(plaza.nextTryAtMs) - plaza.sinceMs) / 1000;
      delaysS.add(delayS);
      await clock.advance(delayS * 1000 - 1);
      expect(broker.clients()).toEqual([]);
      await clock.advance(2);
      expect(broker.clients()).toEqual(["ana"]);
      expect(ana.runtime.plaza().state).toBe("open");
    }
    expect(Math.min(...delaysS)).toBeGreaterThanOrEqual(5);
    expect(Math.max(...delaysS)).toBeLessThanOrEqual(34);
    expect([...delaysS].every(Number.isInteger)).toBe(true);
    expect(delaysS.size).toBeGreaterThan(15);
    const heyTheres = published("nara/plaza/hey_there", "ana").length;
    await clock.pass({ seconds: 6 });
    expect(published("nara/plaza/hey_there", "ana")).toHaveLength(heyTheres + 1);
    join("bob");
    await clock.pass({ seconds: 10 });
    expect(ana.neighbour("bob")?.life.online).toBe("ONLINE");
  });

  test("TestMQTT_ReconnectLoop: a nara keeps retrying while the broker is down", async () => {
    const { clock, broker, join } = createFastNetwork();
    broker.down("stopped");
    const connect = vi.fn(broker.plaza.connect);
    const ana = join("ana", { plaza: { ...broker.plaza, connect } });
    await clock.pass({ minutes: 20 });
    expect(ana.runtime.plaza().state).not.toBe("open");
    expect(connect.mock.calls.length).toBeGreaterThan(1200 / 36);
    expect(connect.mock.calls.length).toBeLessThan(1200 / 5 + 1);
    broker.up();
    await clock.pass({ seconds: 40 });
    expect(ana.runtime.plaza().state).toBe("open");
  });
});
