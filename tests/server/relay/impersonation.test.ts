/** Promise 1 among Go naras, which believe the plaza: no client can speak as a reserved name. */
import { randomUUID } from "node:crypto";
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from "vitest";
import { createSystemClock } from "../../../src/adapters/clock.ts";
import { lastWillTopic } from "../../../src/adapters/plaza/mqtt-plaza.ts";
import { startTestBroker } from "../../../src/adapters/plaza/testing/test-broker.ts";
import { encodeBase64 } from "../../../src/nara/codec/base64.ts";
import { utf8 } from "../../../src/nara/codec/utf8.ts";
import { heartbeatPayload } from "../../../src/nara/events/social.ts";
import {
  encodeSyncEvent,
  newSyncEvent,
  signSyncEvent,
} from "../../../src/nara/events/sync-event.ts";
import { topicPatterns as topics } from "../../../src/relay/plaza/topics.ts";
import { inProcess } from "../support/in-process.ts";
import { chatTopic, joinPlaza, type PlazaClient } from "../support/plaza-client.ts";
import { chauOf, heyThereOf, keyOf, keyPairOf, startRelay, until } from "../support/relay.ts";

type Message = readonly [topic: string, text: string];

const clock = createSystemClock();
const sign = (text: string, signer: string) => encodeBase64(keyPairOf(signer).sign(utf8(text)));
const statusOf = (name: string) => ({
  PublicKey: keyOf(name),
  ID: `id-of-${name}`,
  Observations: {},
});

function newspaper(name: string, changes: object = {}, signer = name): Message {
  const Status = { ...statusOf(name), ...changes };
  const Signature = sign(JSON.stringify(Status), signer);
  return [`nara/newspaper/${name}`, JSON.stringify({ Status, Signature })];
}
function howdy(From: string, changes: object = {}): Message {
  const Signature = sign(`howdy:${From}:bart:1`, From);
  const fields = { From, To: "bart", Seq: 1, Me: statusOf(From), Signature, ...changes };
  return [topics.howdy, JSON.stringify(fields)];
}
function social(payload: ReturnType<typeof heartbeatPayload>, signer?: string): Message {
  const event = newSyncEvent("social", clock.nowNs(), payload);
  return [
    topics.social,
    encodeSyncEvent(signer ? signSyncEvent(event, signer, keyPairOf(signer)) : event),
  ];
}
const heyThere = (name: string, owner = name): Message => [
  topics.heyThere,
  heyThereOf(name, "", owner),
];
const ledgerRequest = (From: string): Message => [
  "nara/ledger/bart/request",
  JSON.stringify({ From }),
];
const edited = ([topic, text]: Message, from: string | RegExp, to: string): Message => {
  expect(text).toMatch(from);
  return [topic, text.replace(from, to)];
};

const setups = ["relay on a broker", "server on a broker", "built-in broker"] as const;

async function start(setup: (typeof setups)[number]) {
  const broker = setup === "built-in broker" ? undefined : await startTestBroker();
  const command = setup === "relay on a broker" ? ({ command: "relay" } as const) : {};
  const relay = await startRelay(broker ? ["--plaza", broker.tcpUrl] : [], {
    ...inProcess,
    ...command,
  });
  const goPorts = { port: 0, mqttPort: broker?.tcpPort ?? relay.server.mqttPort };
  const joinAsGo = (name: string) => joinPlaza(goPorts, name, { at: "tcp", filter: "nara/#" });
  const bart = await joinAsGo("bart");
  const { client: directory } = await relay.join("observer");
  const ownerOf = async (name: string) => (await directory.findOwners?.([name]))?.[0]?.publicKey;
  return {
    relay,
    bart,
    ownerOf,
    joinAsGo,
    visit: () => joinPlaza(relay.server, "visitor"),
    /** Publishes a message, and resolves with whether the Go nara bart receives it. */
    async reachesGo(client: PlazaClient, [topic, text]: Message): Promise<boolean> {
      const [before, marker] = [bart.texts().length, randomUUID()];
      client.publish(topic, text);
      client.publish(chatTopic, marker);
      await bart.waitForMessage(marker);
      return bart.texts().slice(before).includes(text);
    },
    /** Resolves when the relay has processed the earlier messages of a Go nara's connection. */
    async catchUpWith(go: PlazaClient): Promise<void> {
      for (const name of [randomUUID(), randomUUID()]) {
        go.publish(...heyThere(name));
        await until(() => ownerOf(name));
      }
    },
    stop: () => relay.stop().then(broker?.stop),
  };
}

describe.each(setups)("%s", (setup) => {
  let network: Awaited<ReturnType<typeof start>>;
  let greeting: Message;
  beforeAll(async () => {
    network = await start(setup);
    const lisa = await network.joinAsGo("lisa");
    greeting = heyThere("lisa");
    for (const message of [greeting, newspaper("lisa")]) lisa.publish(...message);
    await network.catchUpWith(lisa);
  });
  afterAll(() => network.stop());

  const tease = { type: "tease", actor: "lisa", target: "bart", reason: "random" };
  const evesKey = { PublicKey: keyOf("eve") };
  const forgeries: Record<string, () => Message> = {
    "a hey_there with another key": () => heyThere("lisa", "eve"),
    "the same in other spelling": () =>
      edited(heyThere("lisa", "eve"), '"From":"lisa"', '"from":"x","FROM":"\\u006cisa"'),
    "an unsigned hey_there": () => edited(heyThere("lisa"), /"sig":"[^"]+"/, '"sig":""'),
    "her hey_there with another id": () => edited(heyThere("lisa"), '"ID":""', '"ID":"other"'),
    "her hey_there again": () => greeting,
    "a chau with another key": () => [topics.chau, chauOf("lisa", "eve")],
    "a newspaper with another key": () => newspaper("lisa", evesKey, "eve"),
    "a newspaper with another signature": () => newspaper("lisa", {}, "eve"),
    "a newspaper that blanks her Status": () => ["nara/newspaper/lisa", '{"Status":null}'],
    "her howdy with another address": () =>
      howdy("lisa", { Me: { ...statusOf("lisa"), MeshIP: "192.0.2.6" } }),
    "her id under another name": () =>
      howdy("eve", { Me: { ...statusOf("eve"), ID: "id-of-lisa" } }),
    "an introduction at the end of a long list": () =>
      howdy("eve", { Neighbors: [...Array(30).fill({ Name: "x" }), { Name: "lisa", ...evesKey }] }),
    "an unsigned tease": () => social(tease),
    "a tease that somebody else has signed": () => social(tease, "eve"),
    "an unsigned heartbeat": () => social(heartbeatPayload("lisa")),
    "a ledger request": () => ledgerRequest("lisa"),
    "a postcard notice": () => [
      topics.postcardNotice,
      '{"journey_id":"12345678","reported_by":"lisa"}',
    ],
    "a vote": () => [topics.checkpointVote, '{"attester":"lisa"}'],
  };
  test.each(Object.entries(forgeries))(
    "a visitor cannot pose as lisa with %s",
    async (_, forge) => {
      expect(await network.reachesGo(await network.visit(), forge())).toBe(false);
    },
  );

  const MeshIP = "127.0.0.1:9/admin/reboot?x=";
  test.each<[string, (name: string) => Message]>([
    ["a hey_there", (name) => [topics.heyThere, heyThereOf(name, "192.0.2.6")]],
    [
      "a malformed hey_there",
      (From) => [
        topics.heyThere,
        JSON.stringify({ id: From, hey_there: { From, meship: MeshIP } }),
      ],
    ],
    ["a social event", (name) => [topics.social, heyThereOf(name, MeshIP)]],
    ["a checkpoint", (name) => [topics.checkpoint, heyThereOf(name, MeshIP)]],
    ["a newspaper", (name) => newspaper(name, { MeshIP, PublicKey: "" })],
    ["a newspaper without an address", (name) => newspaper(name, { MeshEnabled: true })],
    ["a howdy", (name) => howdy(name, { Me: { ...statusOf(name), MeshIP } })],
  ])("a visitor cannot put itself on the mesh with %s", async (_, state) => {
    expect(await network.reachesGo(await network.visit(), state(randomUUID()))).toBe(false);
  });

  test.each([
    evesKey,
    { ID: "other" },
    { MeshIP: "192.0.2.6" },
    { Name: "x" },
    { Name: "x", ID: "", MeshIP },
  ])("a howdy arrives without an introduction of lisa with %j", async (changes) => {
    const [honest, wrong] = [
      { Name: randomUUID() },
      { Name: "lisa", ...statusOf("lisa"), ...changes },
    ];
    (await network.visit()).publish(...howdy("eve", { Neighbors: [wrong, honest] }));
    const { text } = await network.bart.waitForMessage(honest.Name);
    expect(text).toBe(howdy("eve", { Neighbors: [honest] })[1]);
  });

  test("an honest nara is heard, also when it reconnects before its old connection has closed", async () => {
    const [first, second] = [await network.visit(), await network.visit()];
    const heartbeat = heartbeatPayload("alice");
    const messages = [
      ledgerRequest("alice"),
      social(heartbeat),
      newspaper("alice"),
      howdy("alice", { Neighbors: [{ Name: "lisa", ...statusOf("lisa") }] }),
    ];
    for (const message of [heyThere("alice"), ...messages])
      expect(await network.reachesGo(first, message), message[1]).toBe(true);
    for (const message of [social(heartbeat, "alice"), ...messages])
      expect(await network.reachesGo(second, message), message[1]).toBe(true);
  });

  test("a name that only a tunnel has reserved needs its signature too", async () => {
    const eve = await network.visit();
    for (const message of [newspaper("observer", {}, "eve"), ledgerRequest("observer")])
      expect(await network.reachesGo(eve, message)).toBe(false);
  });
});

describe.each(setups.slice(0, 2))("%s, among naras that were online before it", (setup) => {
  const startForTest = async () => {
    const network = await start(setup);
    onTestFinished(network.stop);
    return network;
  };

  test("howdys and newspapers reserve a name and its id, but echoes and hearsay do not", async () => {
    const { relay, bart, visit, reachesGo, catchUpWith, ownerOf } = await startForTest();
    const eve = await visit();
    for (const message of [newspaper("echo"), howdy("echo")])
      expect(await reachesGo(eve, message)).toBe(true);
    const missedGreeting = heyThere("lisa");
    const idTheft = newspaper("eve", { ID: "id-of-lisa" });
    for (const message of [heyThere("eve"), idTheft]) await reachesGo(eve, message);
    bart.publish(...newspaper("lisa"));
    bart.publish(...howdy("maggie", { Neighbors: [{ Name: "hearsay", ...statusOf("hearsay") }] }));
    bart.publish(...newspaper("unproven", {}, "eve"));
    await catchUpWith(bart);
    for (const name of ["lisa", "maggie"])
      expect((await relay.handshake(name, { keyOwner: "eve" })).outcome).toContain("another key");
    for (const name of ["echo", "hearsay", "unproven"]) expect(await ownerOf(name)).toBeUndefined();
    for (const message of [idTheft, missedGreeting])
      expect(await reachesGo(eve, message)).toBe(false);

    eve.publish("nara/ledger/bart/response", '{"events":[{"Actor":"lisa"},{"Actor":"eve"}]}');
    expect((await bart.waitForMessage("Actor")).text).toBe('{"events":[{"Actor":"eve"}]}');
  });

  test("a thief who was faster loses the name, the tunnel and the last will", async () => {
    const { relay, bart, visit, reachesGo, catchUpWith, ownerOf } = await startForTest();
    const tunnel = await relay.openRawTunnel("lisa", { keyOwner: "eve" });
    const [eve, alice] = [await visit(), await visit()];
    await reachesGo(eve, heyThere("lisa", "eve"));
    bart.publish(...newspaper("lisa"));
    expect(await tunnel.closed).toContain("another key");
    await catchUpWith(bart);
    expect(await ownerOf("lisa")).toBe(keyOf("lisa"));
    expect(await reachesGo(eve, heyThere("lisa", "eve"))).toBe(false);

    const [forged, honest] = [chauOf("lisa", "eve"), chauOf("alice")];
    for (const [client, will] of [
      [eve, forged],
      [alice, honest],
    ] as const) {
      client.publish(lastWillTopic, will);
      await client.ping();
      client.terminate();
    }
    await catchUpWith(bart);
    // A shutdown publishes the pending last wills.
    await relay.stop();
    await bart.waitForMessage(honest);
    expect(bart.texts()).not.toContain(forged);
  });
});
