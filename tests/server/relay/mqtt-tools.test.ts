/** Tests the built-in broker with general-purpose MQTT clients, and how it logs their errors. */
import { once } from "node:events";
import mqtt from "mqtt";
import mqttPacket, {
  type IConnectPacket,
  type IPublishPacket,
  type ISubscribePacket,
  type Packet,
} from "mqtt-packet";
import { expect, onTestFinished, test } from "vitest";
import { eventually, serverForFile, serverForTest } from "../support/fixtures.ts";
import { chatTopic, joinPlaza, openPlaza } from "../support/plaza-client.ts";

const server = await serverForFile("--residents 0");

const encode = (packet: Packet): Buffer => mqttPacket.generate(packet, { protocolVersion: 5 });
const connect = (overrides: Partial<IConnectPacket> = {}) =>
  encode({ cmd: "connect", protocolVersion: 5, clientId: "", clean: true, ...overrides });
const publish = (overrides: Partial<IPublishPacket> = {}) =>
  encode({
    cmd: "publish",
    topic: chatTopic,
    payload: "hello",
    qos: 0,
    retain: false,
    dup: false,
    messageId: 1,
    ...overrides,
  });
const subscribe = (filters: readonly string[], overrides: Partial<ISubscribePacket> = {}) =>
  encode({
    cmd: "subscribe",
    messageId: 1,
    subscriptions: filters.map((topic) => ({ topic, qos: 1 })),
    ...overrides,
  });
const unsubscribe = (...unsubscriptions: string[]) =>
  encode({ cmd: "unsubscribe", messageId: 1, unsubscriptions });

async function joinWithMqtt5(overrides: Partial<IConnectPacket> = {}, target = server) {
  const client = await openPlaza(target, { at: "tcp" }, 5);
  onTestFinished(client.terminate);
  return { ...client, connack: await client.exchange(connect(overrides), "connack") };
}

test.for([
  ["mqtt", 5],
  ["ws", 5],
  ["mqtt", 4],
  ["mqtt", 3],
] as const)(
  "MQTT.js over %s with protocol version %i exchanges messages with a page",
  async ([scheme, protocolVersion]) => {
    const url =
      scheme === "ws"
        ? `ws://127.0.0.1:${server.port}/mqtt`
        : `mqtt://127.0.0.1:${server.mqttPort}`;
    const protocolId = protocolVersion === 3 ? "MQIsdp" : "MQTT";
    const tool = await mqtt.connectAsync(url, {
      protocolVersion,
      protocolId,
      clientId: "tool/1|a",
    });
    onTestFinished(() => tool.endAsync());
    const page = await joinPlaza(server, "page", { filter: chatTopic });
    await tool.subscribeAsync("#");
    const received = once(tool as unknown as NodeJS.EventEmitter, "message");
    page.publish(chatTopic, "from the page");
    expect((await received).slice(0, 2).map(String)).toEqual([chatTopic, "from the page"]);
    await tool.publishAsync(chatTopic, "from the tool", { qos: 1 });
    await page.waitForMessage("from the tool");
  },
);

test("the CONNACK of MQTT 5 declares what is not supported", async () => {
  const { connack } = await joinWithMqtt5({ properties: { sessionExpiryInterval: 60 } });
  expect(connack).toMatchObject({
    reasonCode: 0,
    sessionPresent: false,
    properties: {
      maximumQoS: 1,
      maximumPacketSize: 257 * 1024,
      retainAvailable: false,
      sharedSubscriptionAvailable: false,
      subscriptionIdentifiersAvailable: false,
      sessionExpiryInterval: 0,
      assignedClientIdentifier: expect.stringMatching(/./),
    },
  });
});

test.for([
  ["enhanced authentication", { properties: { authenticationMethod: "SCRAM-SHA-1" } }, 0x8c],
  ["a retained will", { will: { topic: chatTopic, payload: "bye", retain: true } }, 0x9a],
] as const)(
  "a CONNECT with %s is rejected with its reason code",
  async ([, overrides, reasonCode]) => {
    expect((await joinWithMqtt5(overrides)).connack).toMatchObject({ reasonCode });
  },
);

test.for([
  ["QoS 2", publish({ qos: 2 }), 0x9b],
  ["a retained message", publish({ retain: true }), 0x9a],
  ["a topic alias", publish({ properties: { topicAlias: 1 } }), 0x94],
  ["a foreign topic", publish({ topic: "home/door" }), 0x87],
  ["a large packet", publish({ qos: 1, payload: "x".repeat(300_000) }).subarray(0, 9), 0x95],
  [
    "a subscription identifier",
    subscribe(["#"], { properties: { subscriptionIdentifier: 1 } }),
    0xa1,
  ],
  ["a second CONNECT", connect(), 0x82],
  ["a truncated property", Buffer.from([0x30, 6, 0, 1, 0x61, 2, 0x02, 0]), 0x81],
] as const)("after %s, a DISCONNECT gives the reason", async ([, bytes, reasonCode]) => {
  const client = await joinWithMqtt5();
  expect(await client.exchange(bytes, "disconnect")).toMatchObject({
    reasonCode,
    properties: { reasonString: expect.stringMatching(/\w/) },
  });
  await client.closed;
});

test("acknowledgements have a reason code for each message and filter", async () => {
  const { exchange } = await joinWithMqtt5();
  const foreign = publish({ qos: 1, topic: "home/door" });
  const harmful = publish({ qos: 1, topic: "nara/plaza/howdy", payload: "{}" });
  expect(await exchange(foreign, "puback")).toMatchObject({ reasonCode: 0x87 });
  expect(await exchange(harmful, "puback")).toMatchObject({ reasonCode: 0x99 });
  expect(await exchange(subscribe(["#", "$SYS/#", "$share/a/#"]), "suback")).toMatchObject({
    granted: [0, 0x87, 0x9e],
  });
  expect(await exchange(unsubscribe("#", "#"), "unsuback")).toMatchObject({ granted: [0, 0x11] });
});

test("# and nara/# are separate subscriptions, but a message that matches both is delivered once", async () => {
  const client = await joinWithMqtt5();
  await client.exchange(subscribe(["#", "nara/#"]), "suback");
  client.send(publish({ payload: "both" }));
  await client.waitForMessage("both");
  await client.exchange(unsubscribe("nara/#"), "unsuback");
  client.send(publish({ payload: "one left" }));
  await client.waitForMessage("one left");
  expect(client.texts()).toEqual(["both", "one left"]);
});

test("a client is not sent packets above its maximum size", async () => {
  const client = await joinWithMqtt5({ properties: { maximumPacketSize: 100 } });
  await client.exchange(subscribe(["#"]), "suback");
  client.send(
    Buffer.concat([publish({ payload: "x".repeat(100) }), publish({ payload: "small" })]),
  );
  await client.waitForMessage("small");
  expect(client.texts()).toEqual(["small"]);
});

test("rejections are logged with their reasons at a limited rate, and a shutdown is announced", async () => {
  const own = await serverForTest("--residents 0");
  const page = await joinPlaza(own, "alice");
  await page.subscribe("home/#");
  page.publish("home/door", "open");
  await page.closed;
  await joinWithMqtt5({ properties: { authenticationMethod: "SCRAM-SHA-1" } }, own);
  await expect(openPlaza(own, { at: "/" })).rejects.toThrow();
  const tool = await joinWithMqtt5({}, own);
  await tool.exchange(subscribe(Array.from({ length: 200 }, (_, index) => `a/${index}`)), "suback");
  await own.stop();
  await eventually(() =>
    expect(tool.received.at(-1)).toMatchObject({ cmd: "disconnect", reasonCode: 0x8b }),
  );
  const lines = own.stderr().split("\n");
  expect(lines.slice(0, 4)).toEqual([
    expect.stringMatching(/subscription to "home\/#" from alice at 127.0.0.1: .* matches no topic/),
    expect.stringContaining('topic not allowed: "home/door"'),
    expect.stringContaining("enhanced authentication is not supported"),
    expect.stringContaining("the path of the plaza is /mqtt"),
  ]);
  expect(lines.length).toBeLessThan(50);
});
