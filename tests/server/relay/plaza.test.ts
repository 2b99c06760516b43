/**
 * Tests the plaza on the built-in broker, on an external broker and in website villages. All three
 * must filter messages that harm Go naras (promise 7 of docs/explanation/threat-model.md).
 */
import { afterAll, describe, expect, test } from "vitest";
import { startTestBroker } from "../../../src/adapters/plaza/testing/test-broker.ts";
import {
  eventually,
  residentsOf,
  serverForFile,
  serverForTest,
  startupErrorOf,
} from "../support/fixtures.ts";
import { inProcess } from "../support/in-process.ts";
import {
  chatTopic,
  connectBytes,
  joinPlaza,
  openPlaza,
  publishBytes,
  subscribeBytes,
} from "../support/plaza-client.ts";

const login = { user: "operator", password: "very-secret" };
const broker = await startTestBroker(login);
const builtIn = await serverForFile();
const external = await serverForFile(`--plaza ${broker.tcpUrl} --plaza-user operator --verbose`, {
  env: { NARA_TAB_PLAZA_PASS: login.password },
});
afterAll(() => broker.stop());

const howdy = "nara/plaza/howdy";
const newspaper = "nara/newspaper/alice";
const withStatus = (fields: string) =>
  [
    [howdy, `{"Me":{"Observations":{},${fields}}}`],
    [newspaper, `{"Status":{${fields}}}`],
  ] as const;
const withId = (id: string) =>
  [
    ...["plaza/hey_there", "plaza/chau", "plaza/social", "checkpoint/final"].map(
      (topic) => [`nara/${topic}`, `{"id":"${id}"}`] as const,
    ),
    ["nara/plaza/journey_complete", `{"journey_id":"${id}"}`],
  ] as const;
const toBob = (neighbours: string) =>
  [howdy, `{"To":"bob",${neighbours},"Me":{"Observations":{}}}`] as const;
const requestFrom = (name: string) => ["nara/ledger/bob/request", `{"From":"${name}"}`] as const;

/** Messages that crash, block or mislead Go naras. */
const harmful = [
  [howdy, "{}"],
  [howdy, '{"Me":null}'],
  [howdy, '{"Me":{"Observations":null}}'],
  [howdy, '{"Me":{"Observations":{},"Observations":null}}'],
  [howdy, '{"Me":{"Observations":{}},"me":{"ob\\u0073ervations":null}}'],
  [howdy, '{"Me":{"Observations":{},"Ob\u017fervation\u017f":null}}'],
  [howdy, `{"X":${"[".repeat(20)}${"]".repeat(20)}}`],
  ...withStatus('"coordinates":{"x":1e200,"y":0,"height":0,"error":1}'),
  ...withStatus('"coordinates":{"x":0,"y":0,"height":200000,"error":1}'),
  ...withStatus('"coordinates":{"x":0,"y":0,"error":3}'),
  ...withStatus('"Buzz":-150000000000'),
  ...withStatus('"Buzz":183'),
  [newspaper, '{"Status":5,"Status":{"Buzz":-1}}'],
  toBob('"Neighbors":[{"Name":"alice"},{"Name":"bob"}]'),
  toBob('"Neighbors":[{"Name":"alice"},{"Name":"bob"}],"Neighbors":[{}],"Neighbors":[{},{}]'),
  ...withId(""),
  ...withId("1234567"),
  ...["b/ob", "+", "#", ""].map(requestFrom),
] as const;

const harmless = [
  ...withStatus('"coordinates":{"x":12.5,"y":0,"height":0,"error":2},"Buzz":182'),
  toBob('"Neighbors":[{"Name":"alice"}]'),
  ...withId("12345678"),
  requestFrom("alice"),
] as const;

describe.each([
  { kind: "the built-in broker over WebSocket", server: builtIn, at: "/mqtt", from: "127.1.0.1" },
  { kind: "the built-in broker over TCP", server: builtIn, at: "tcp", from: "127.1.0.2" },
  { kind: "an external broker", server: external, at: "/mqtt", from: "127.1.0.3" },
  { kind: "a website village", server: builtIn, at: "/mqtt/blog.example", from: "127.1.0.4" },
])("at $kind", ({ server, at, from }) => {
  const join = (name: string, filter?: string) =>
    joinPlaza(server, name, { at, from, ...(filter !== undefined && { filter }) });

  test("a message reaches every client with a matching filter, including its sender", async () => {
    const [alice, bob] = [await join("alice", "nara/#"), await join("bob", "nara/newspaper/+")];
    alice.publish(chatTopic, "not for bob");
    await alice.exchange(publishBytes(newspaper, "for both", { qos: 1 }), "puback");
    expect(await bob.waitForMessage("for both")).toMatchObject({ topic: newspaper });
    await alice.waitForMessage("not for bob");
    expect(bob.texts()).not.toContain("not for bob");
  });

  test("a client receives nothing more after it has unsubscribed", async () => {
    const alice = await join("alice", chatTopic);
    await alice.subscribe(newspaper);
    const topic = Buffer.from(chatTopic);
    const head = Buffer.from([0xa2, topic.length + 4, 0, 9, 0, topic.length]);
    await alice.exchange(Buffer.concat([head, topic]), "unsuback");
    alice.publish(chatTopic, "unwanted");
    alice.publish(newspaper, "wanted");
    await alice.waitForMessage("wanted");
    expect(alice.texts()).not.toContain("unwanted");
  });

  test("packets may be split and coalesced in any way", async () => {
    const alice = await openPlaza(server, { at, from });
    for (const byte of connectBytes("alice").subarray(0, -1)) alice.send(Buffer.from([byte]));
    await alice.exchange(connectBytes("alice").subarray(-1), "connack");
    await alice.subscribe(chatTopic);
    const both = Buffer.concat(["one", "two"].map((text) => publishBytes(chatTopic, text)));
    alice.send(both.subarray(0, -2));
    alice.send(both.subarray(-2));
    await Promise.all([alice.waitForMessage("one"), alice.waitForMessage("two")]);
  });

  test("nothing is retained, and no will is published", async () => {
    const bob = await join("bob", chatTopic);
    const alice = await openPlaza(server, { at, from });
    const will = { topic: chatTopic, payload: Buffer.from("my will") };
    await alice.exchange(connectBytes("alice", { will, clean: false }), "connack");
    alice.publish(chatTopic, "keep this", { retain: true });
    expect(await bob.waitForMessage("keep this")).toMatchObject({ retain: false });
    alice.terminate();
    const carol = await join("carol", chatTopic);
    carol.publish(chatTopic, "the end");
    await Promise.all([bob.waitForMessage("the end"), carol.waitForMessage("the end")]);
    expect(carol.texts()).not.toContain("keep this");
    expect(bob.texts()).not.toContain("my will");
  });

  test("a client cannot disconnect another by using its client id", async () => {
    const clients = [await join("alice"), await join("alice"), await join("")];
    await Promise.all(clients.map((client) => client.ping()));
  });

  test.each(["#", "+/#", "+/plaza/#", "+/+/social"])(
    "the filter %s receives nara topics, but no last will",
    async (filter) => {
      const [alice, bob] = [await join("alice"), await join("bob", filter)];
      alice.publish("chau", "a last will");
      alice.publish(chatTopic, "the end");
      await bob.waitForMessage("the end");
      expect(bob.texts()).not.toContain("a last will");
    },
  );

  test.each(["chau", "$SYS/#", "#/plaza", "other/topic"])(
    "the filter %s is rejected",
    async (filter) => {
      expect(await (await join("alice")).subscribe(filter)).toMatchObject({ granted: [0x80] });
    },
  );

  test.each([
    ["a topic outside nara/", publishBytes("home/door", "forbidden")],
    ["an unknown topic under nara/", publishBytes("nara/invented", "forbidden")],
    ["a wildcard as topic", publishBytes("nara/newspaper/#", "forbidden")],
    ["QoS 2", publishBytes(chatTopic, "forbidden", { qos: 2 })],
    ["a second CONNECT", connectBytes("mallory")],
    ["the start of a packet of 256 MB", Buffer.from([0x32, 0xff, 0xff, 0xff, 0x7f, 0, 1])],
    ["an unterminated length field", Buffer.alloc(8, 0xff)],
  ])("a client that sends %s is disconnected, and no other client is", async (_, bytes) => {
    const [bob, mallory] = [await join("bob", "nara/#"), await join("mallory")];
    mallory.send(bytes);
    const closing = await mallory.closed;
    if (at !== "tcp") expect(closing).toEqual({ code: 1008, reason: expect.stringMatching(/\w/) });
    bob.publish(chatTopic, "the end");
    await bob.waitForMessage("the end");
    expect(bob.texts()).not.toContain("forbidden");
    bob.terminate();
  });

  test("a client that does not begin with CONNECT is not admitted", async () => {
    const client = await openPlaza(server, { at, from });
    client.send(subscribeBytes("nara/#"));
    await client.closed;
    expect(client.received).toEqual([]);
  });

  test("messages that harm Go naras are dropped, and similar ones are forwarded", async () => {
    const [alice, bob] = [await join("alice"), await join("bob", "nara/#")];
    const sent = [...harmful, ...harmless];
    for (const [topic, text] of sent) alice.publish(topic, text);
    await alice.exchange(publishBytes(howdy, "{}", { qos: 1 }), "puback");
    alice.publish(chatTopic, "the end");
    await bob.waitForMessage("the end");
    const received = bob.messages().map(({ topic, text }) => `${topic} ${text}`);
    expect(sent.filter((message) => received.includes(message.join(" ")))).toEqual(harmless);
  });
});

test("WebSocket and TCP clients share the plaza, which forwards a large message but not an oversized one", async () => {
  const page = await joinPlaza(builtIn, "page", { filter: newspaper });
  const tool = await joinPlaza(builtIn, "tool", { at: "tcp" });
  const large = "large".repeat(40_000);
  tool.publish(newspaper, large);
  expect((await page.waitForMessage("large")).text).toBe(large);
  tool.publish(newspaper, "huge".repeat(500_000));
  await tool.ping().catch(() => "A plaza may disconnect the sender.");
  page.publish(newspaper, "the end");
  await page.waitForMessage("the end");
  expect(page.texts()).toHaveLength(2);
});

test("a client of MQTT 3.1 is admitted", async () => {
  const client = await openPlaza(builtIn, { at: "tcp" });
  const connect = connectBytes("old", { protocolId: "MQIsdp", protocolVersion: 3 });
  expect(await client.exchange(connect, "connack")).toMatchObject({ returnCode: 0 });
});

test("pages exchange messages with the clients of an external broker, and get no credentials", async () => {
  const page = await joinPlaza(external, "page", { filter: "nara/newspaper/gopher" });
  const gopher = await openPlaza({ port: 0, mqttPort: broker.tcpPort }, { at: "tcp" });
  const credentials = { username: login.user, password: Buffer.from(login.password) };
  await gopher.exchange(connectBytes("gopher", credentials), "connack");
  await gopher.subscribe(chatTopic);
  page.publish(chatTopic, "from the page");
  await gopher.waitForMessage("from the page");
  gopher.publish("nara/newspaper/gopher", "from Go");
  await page.waitForMessage("from Go");
  expect(broker.seen().filter(({ topic, retain }) => retain || topic === "home/door")).toEqual([]);
  const shown = external.stdout() + external.stderr() + JSON.stringify(page.received);
  expect(shown).not.toContain(login.password);
});

test("residents connect to an external broker over WebSocket with the credentials in its URL", async () => {
  const url = broker.webSocketUrl.replace("//", `//${login.user}:${login.password}@`);
  const server = await serverForTest(`--plaza ${url} --residents 1`, inProcess);
  const published = () => broker.seen().map(({ payload }) => Buffer.from(payload).toString());
  await eventually(() =>
    expect(published().join()).toContain(`"emitter":"${residentsOf(server)}"`),
  );
  expect(server.stdout() + server.stderr()).not.toContain(login.password);
});

test("a wrong broker password fails the startup, and is not logged", async () => {
  const line = await startupErrorOf(
    `--plaza ${broker.tcpUrl} --plaza-user operator --plaza-pass guess`,
    inProcess,
  );
  expect(line).toContain("password");
  expect(line).not.toContain("guess");
});

test("no message leaves its website village", async () => {
  const endpoints = ["/mqtt", "/mqtt/one.example", "/mqtt/two.example"];
  const clients = await Promise.all(
    endpoints.map((at) => joinPlaza(builtIn, "alice", { at, filter: newspaper })),
  );
  for (const round of ["first", "second"]) {
    for (const [index, client] of clients.entries()) client.publish(newspaper, `${round} ${index}`);
    await Promise.all(clients.map((client, index) => client.waitForMessage(`${round} ${index}`)));
  }
  expect(clients.map((client) => client.texts())).toEqual(
    endpoints.map((_, index) => [`first ${index}`, `second ${index}`]),
  );
});

test("each website village has its own residents", async () => {
  const residentOf = async (at: string): Promise<string> => {
    const guest = await joinPlaza(builtIn, "reader", { at, filter: "nara/plaza/hey_there" });
    return JSON.parse((await guest.waitForMessage("hey-there")).text).emitter;
  };
  const [first, second] = await Promise.all(["/mqtt/a.example", "/mqtt/b.example"].map(residentOf));
  expect(first).toMatch(/^[a-z]+-[a-z]+$/);
  expect(first).not.toBe(second);
});
