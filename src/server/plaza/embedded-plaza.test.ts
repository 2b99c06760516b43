import { once } from "node:events";
import { Aedes } from "aedes";
import type { Packet } from "mqtt-packet";
import { afterEach, expect, onTestFinished, test, vi } from "vitest";
import { createStreamPlaza } from "../../adapters/plaza/mqtt-node.ts";
import { maxUnfinishedLongMessages, plazaClientLimits } from "../limits.ts";
import { waitUntil } from "../relay/testing.ts";
import {
  connectPacket,
  openJoinedClient,
  openRawClient,
  openTestPlaza,
  packetBytes,
  publishPacket,
  type RawClient,
  subscribePacket,
  unlimitedPublishing,
} from "../testing.ts";

let open: Awaited<ReturnType<typeof openTestPlaza>>[] = [];
const openPlaza: typeof openTestPlaza = async (settings) => {
  const opened = await openTestPlaza(settings);
  open.push(opened);
  return opened;
};
afterEach(async () => {
  await Promise.all(open.map((item) => item.close()));
  open = [];
});

const subscribed = async (port: number, name: string, filter: string): Promise<RawClient> => {
  const client = await openJoinedClient(port, name);
  client.send(subscribePacket(filter));
  await client.waitFor("suback");
  return client;
};
const topicsHeard = (client: RawClient): string[] =>
  client.received.flatMap((packet) => (packet.cmd === "publish" ? [packet.topic] : []));

test("naras get each other's messages, and no message is retained", async () => {
  const { port } = await openPlaza();
  const alice = await subscribed(port, "alice", "nara/#");
  const bob = await openJoinedClient(port, "bob");
  bob.send(publishPacket("nara/plaza/hey_there", "hey", { retain: true }));
  expect(await alice.waitFor("publish")).toMatchObject({
    topic: "nara/plaza/hey_there",
    payload: Buffer.from("hey"),
    retain: false,
  });
  const carol = await subscribed(port, "carol", "nara/#");
  bob.send(publishPacket("nara/plaza/chau"));
  await carol.waitFor("publish");
  expect(topicsHeard(carol)).toEqual(["nara/plaza/chau"]);
});

test("a client that sends too many messages is disconnected, and others are not disturbed", async () => {
  const limits = { ...plazaClientLimits, packetsPerSecond: 0 };
  const { port, lines } = await openPlaza({ limits });
  const alice = await subscribed(port, "alice", "nara/plaza/howdy");
  const bob = await openJoinedClient(port, "bob");
  const flooder = await openJoinedClient(port, "flooder");
  const many = Array.from({ length: plazaClientLimits.packetBurst + 100 }, () =>
    packetBytes(publishPacket("nara/plaza/social")),
  );
  flooder.send(Buffer.concat(many));
  await flooder.closed;
  expect(lines.map((line) => line.text)).toEqual(["cut off flooder: too many messages"]);
  bob.send(publishPacket("nara/plaza/howdy", "still here"));
  expect(await alice.waitFor("publish")).toMatchObject({ payload: Buffer.from("still here") });
});

test("a client that sends too many bytes is disconnected, too", async () => {
  const limits = { ...plazaClientLimits, bytesPerSecond: 0, byteBurst: 300_000 };
  const { port, lines } = await openPlaza({ limits });
  const flooder = await openJoinedClient(port, "flooder");
  flooder.send(publishPacket("nara/plaza/howdy", Buffer.alloc(200_000)));
  flooder.send(publishPacket("nara/plaza/howdy", Buffer.alloc(200_000)));
  await flooder.closed;
  expect(lines.map((line) => line.text)).toEqual(["cut off flooder: too many bytes"]);
});

test("a packet that is too large is refused before it has arrived", async () => {
  const { port, lines } = await openPlaza();
  const client = await openJoinedClient(port, "giant");
  client.send(Buffer.from([0x32, 0xff, 0xff, 0xff, 0x7f]));
  await client.closed;
  expect(lines[0]?.text).toMatch(/^cut off giant: a packet of 268435460 bytes; \d+ are allowed$/);
});

test("a client that publishes a message that is too large stays connected", async () => {
  const { port, lines } = await openPlaza();
  const alice = await subscribed(port, "alice", "nara/#");
  const bob = await openJoinedClient(port, "bob");
  for (let count = 0; count < 3; count += 1) {
    bob.send(publishPacket("nara/ledger/zoe/response", Buffer.alloc(300_000)));
  }
  bob.send(publishPacket("nara/plaza/chau"));
  await alice.waitFor("publish");
  expect(topicsHeard(alice)).toEqual(["nara/plaza/chau"]);
  expect(lines.map((line) => line.text)).toEqual(
    Array(3).fill("dropped from bob: a message of 300030 bytes"),
  );
});

test("a client that publishes too large messages without end is disconnected", async () => {
  const bytesPerAddress = { perSecond: 1, burst: 1_000_000 };
  const { port, lines } = await openPlaza({ limits: { ...plazaClientLimits, bytesPerAddress } });
  const giant = await openJoinedClient(port, "giant");
  for (let count = 0; count < 4; count += 1) {
    giant.send(publishPacket("nara/plaza/howdy", Buffer.alloc(300_000)));
  }
  await giant.closed;
  expect(lines.at(-1)?.text).toBe("cut off giant: too many bytes from one source");
});

test("a nara gets only some of the requests for events that one address sends", async () => {
  const { port } = await openPlaza();
  const zoe = await subscribed(port, "zoe", "nara/#");
  const mallory = await openJoinedClient(port, "mallory");
  for (let count = 0; count < 10; count += 1) {
    mallory.send(publishPacket("nara/ledger/zoe/request", `{"From":"ghost-${count}"}`));
  }
  mallory.send(publishPacket("nara/plaza/chau"));
  await waitUntil(() => topicsHeard(zoe).includes("nara/plaza/chau"));
  expect(topicsHeard(zoe)).toEqual([
    ...Array(3).fill("nara/ledger/zoe/request"),
    "nara/plaza/chau",
  ]);
});

test("a client that acknowledges a message leaves nothing behind", async () => {
  const createBroker = vi.spyOn(Aedes, "createBroker");
  const { port } = await openPlaza();
  const broker = await createBroker.mock.results[0]?.value;
  createBroker.mockRestore();
  // This method of the store creates a queue for the client, which nothing deletes.
  const clear = vi.spyOn(Object.getPrototypeOf(broker.persistence), "outgoingClearMessageId");
  onTestFinished(() => clear.mockRestore());
  const client = await openJoinedClient(port, "alice");
  const acknowledged = once(broker, "ack");
  client.send({ cmd: "puback", messageId: 1 });
  await acknowledged;
  expect(clear).not.toHaveBeenCalled();
});

test("a client that subscribes, unsubscribes and subscribes again leaves nothing behind", async () => {
  const createBroker = vi.spyOn(Aedes, "createBroker");
  const { port, plaza } = await openPlaza();
  const broker = await createBroker.mock.results[0]?.value;
  createBroker.mockRestore();
  const leaver = await openJoinedClient(port, "leaver");
  const filter = "nara/plaza/chau";
  const subscribe = (qos: 0 | 1): Packet => ({
    ...{ cmd: "subscribe", messageId: 1, subscriptions: [{ topic: filter, qos }] },
  });
  const unsubscribe: Packet = { cmd: "unsubscribe", messageId: 2, unsubscriptions: [filter] };
  leaver.send(Buffer.concat([subscribe(0), unsubscribe, subscribe(1)].map(packetBytes)));
  leaver.send({ cmd: "disconnect" });
  await leaver.closed;
  await waitUntil(() => plaza.count() === 0);
  const alice = await subscribed(port, "alice", filter);
  const deliver = vi.spyOn(broker, "authorizeForward");
  alice.send(publishPacket(filter));
  await alice.waitFor("publish");
  expect(deliver).toHaveBeenCalledTimes(1);
});

test("only a PUBLISH may be large", async () => {
  const { port, lines } = await openPlaza();
  const alice = await subscribed(port, "alice", "nara/plaza/howdy");
  const bob = await openJoinedClient(port, "bob");
  bob.send(publishPacket("nara/plaza/howdy", Buffer.alloc(200_000)));
  await alice.waitFor("publish");
  // UNSUBSCRIBE with a length of 255 KB, of which nothing else has arrived.
  bob.send(Buffer.from([0xa2, 0x80, 0xf8, 0x0f]));
  await bob.closed;
  expect(lines.map((line) => line.text)).toEqual([
    "cut off bob: a packet of 261124 bytes; 4096 are allowed",
  ]);
});

test("a client is disconnected for foreign topics, QoS 2 and unexpected packets", async () => {
  const { port, lines } = await openPlaza();
  const alice = await subscribed(port, "alice", "nara/#");
  const invalidPackets = [
    publishPacket("other/topic"),
    publishPacket("nara/newspaper/a/b"),
    publishPacket("$SYS/broker"),
    publishPacket("nara/plaza/howdy", "x", { qos: 2 }),
    connectPacket({ clientId: "again" }),
  ];
  for (const [index, packet] of invalidPackets.entries()) {
    const client = await openJoinedClient(port, `rude-${index}`);
    client.send(packet);
    await client.closed;
  }
  expect(lines.map((line) => line.text.replace(/^cut off /, ""))).toEqual([
    "rude-0: published to a topic that is not nara's",
    "rude-1: published to a topic that is not nara's",
    "rude-2: published to a topic that is not nara's",
    "rude-3: nothing is published at QoS 2 here",
    "rude-4: a packet type that clients may not send",
  ]);
  expect(topicsHeard(alice)).toEqual([]);
});

test("subscriptions outside nara/# are refused, and the client stays connected", async () => {
  const { port } = await openPlaza();
  const alice = await openJoinedClient(port, "alice");
  alice.send(subscribePacket("#"));
  expect(await alice.waitFor("suback")).toMatchObject({ messageId: 7, granted: [0x80] });
  alice.send(publishPacket("nara/plaza/chau"));
  alice.send({ cmd: "pingreq" });
  await alice.waitFor("pingresp");
  expect(topicsHeard(alice)).toEqual([]);
});

test("an invalid name is refused, and a client without a name gets one", async () => {
  const { port } = await openPlaza();
  const stranger = await openRawClient(port);
  stranger.send(connectPacket({ clientId: "not a name!" }));
  expect(await stranger.waitFor("connack")).toMatchObject({ returnCode: 2 });
  await stranger.closed;
  const nameless = await openRawClient(port);
  nameless.send(connectPacket({ clientId: "" }));
  expect(await nameless.waitFor("connack")).toMatchObject({ returnCode: 0 });
});

test("MQTT 5 is refused, and a client that does not speak MQTT gets no answer", async () => {
  const { port } = await openPlaza();
  const modern = await openRawClient(port);
  modern.send(connectPacket({ protocolVersion: 5 }));
  expect(await modern.waitFor("connack")).toMatchObject({ returnCode: 1 });
  await modern.closed;
  const browser = await openRawClient(port);
  browser.send(Buffer.from("GET / HTTP/1.1\r\nHost: localhost\r\n\r\n"));
  await browser.closed;
  expect(browser.received).toEqual([]);
});

test("a client that sends no first packet is disconnected", async () => {
  const limits = { ...plazaClientLimits, firstPacketTimeoutMs: 20 };
  const { port, lines } = await openPlaza({ limits });
  await (await openRawClient(port)).closed;
  expect(lines.map((line) => line.text)).toEqual(["cut off 127.0.0.1: no CONNECT came"]);
});

test("a client whose first packet is too large is disconnected", async () => {
  const { port, lines } = await openPlaza();
  const verbose = await openRawClient(port);
  verbose.send(connectPacket({ username: "x".repeat(5000) }));
  await verbose.closed;
  expect(lines.map((line) => line.text)).toEqual([
    expect.stringMatching(/^cut off 127.0.0.1: a packet of 50\d\d bytes; 4096 are allowed$/),
  ]);
});

test("nobody can disconnect a nara by coming with its name", async () => {
  const { plaza, port, lines } = await openPlaza();
  const alice = await subscribed(port, "alice", "nara/plaza/howdy");
  for (let count = 0; count < 5; count += 1) await openJoinedClient(port, "alice");
  const again = await openJoinedClient(port, "alice");
  again.send(publishPacket("nara/plaza/howdy", "still here?"));
  expect(await alice.waitFor("publish")).toMatchObject({ payload: Buffer.from("still here?") });
  expect(plaza.count()).toBe(7);
  expect(lines).toEqual([]);
});

test("a client that does not read is disconnected and does not delay others", async () => {
  const limits = {
    ...plazaClientLimits,
    maxQueuedBytes: 100_000,
    byteBurst: 64 * 1024 * 1024,
    publishing: unlimitedPublishing,
  };
  const { port, lines } = await openPlaza({ limits });
  const slowReader = await subscribed(port, "sleeper", "nara/#");
  slowReader.socket.pause();
  const alice = await subscribed(port, "alice", "nara/plaza/chau");
  const writer = await openJoinedClient(port, "writer");
  // The kernel's buffers on both sides of a loopback connection take some megabytes first.
  for (let count = 0; count < 100; count += 1) {
    writer.send(publishPacket("nara/plaza/howdy", Buffer.alloc(200_000)));
  }
  writer.send(publishPacket("nara/plaza/chau"));
  await alice.waitFor("publish");
  expect(lines.map((line) => line.text)).toEqual(["cut off sleeper: too slow a reader"]);
});

test("a slow reader misses the messages of a flood, and gets all others", async () => {
  const publishing = {
    ...unlimitedPublishing,
    alwaysPerAddress: plazaClientLimits.publishing.alwaysPerAddress,
  };
  const limits = { ...plazaClientLimits, byteBurst: 64 * 1024 * 1024, publishing };
  let clients = 0;
  const addressOfNextClient = (): string => `192.0.2.${++clients}`;
  const { port, lines } = await openPlaza({ limits, addressOfNextClient });
  const slowReader = await subscribed(port, "slow", "nara/#");
  slowReader.socket.pause();
  const alice = await subscribed(port, "alice", "nara/plaza/howdy");
  const flooder = await openJoinedClient(port, "flooder");
  // The kernel's buffers on both sides of a loopback connection take some megabytes first.
  for (let count = 1; count <= 100; count += 1) {
    flooder.send(publishPacket("nara/plaza/howdy", Buffer.alloc(200_000)));
    await waitUntil(() => topicsHeard(alice).length === count);
  }
  alice.send(publishPacket("nara/plaza/chau"));
  alice.send(publishPacket("nara/plaza/howdy"));
  await waitUntil(() => topicsHeard(alice).length > 100);
  expect(lines).toMatchObject([{ text: expect.stringMatching(/^slow.* misses the messages/) }]);
  slowReader.socket.resume();
  await waitUntil(() => topicsHeard(slowReader).includes("nara/plaza/chau"));
  expect(topicsHeard(slowReader).length).toBeLessThan(100);
});

test("pings through many connections of one address are limited together", async () => {
  const packetsPerAddress = { perSecond: 1, burst: 1_000 };
  const { port, lines } = await openPlaza({ limits: { ...plazaClientLimits, packetsPerAddress } });
  const pings = Buffer.concat(Array(300).fill(packetBytes({ cmd: "pingreq" })));
  const clients: RawClient[] = [];
  for (let count = 0; count < 4; count += 1) {
    const client = await openJoinedClient(port, `pinger-${count}`);
    client.send(pings);
    clients.push(client);
  }
  await clients.at(-1)?.closed;
  expect(lines.map((line) => line.text)).toEqual([
    "cut off pinger-3: too many messages from one source",
  ]);
});

test("the bytes of all connections of one address are limited together", async () => {
  const bytesPerAddress = { perSecond: 1, burst: 500_000 };
  const { port, lines } = await openPlaza({ limits: { ...plazaClientLimits, bytesPerAddress } });
  const clients: RawClient[] = [];
  for (let count = 0; count < 3; count += 1) {
    const client = await openJoinedClient(port, `writer-${count}`);
    client.send(publishPacket("nara/plaza/howdy", Buffer.alloc(200_000)));
    client.send({ cmd: "pingreq" });
    if (count < 2) await client.waitFor("pingresp");
    clients.push(client);
  }
  await clients.at(-1)?.closed;
  expect(lines.map((line) => line.text)).toEqual([
    "cut off writer-2: too many bytes from one source",
  ]);
});

test("when too many bytes wait for all clients together, those with most are disconnected", async () => {
  const limits = {
    ...plazaClientLimits,
    maxQueuedBytes: Number.POSITIVE_INFINITY,
    maxQueuedBytesOfAll: 4_000_000,
    byteBurst: 64 * 1024 * 1024,
    publishing: unlimitedPublishing,
  };
  const { port, lines } = await openPlaza({ limits });
  for (const name of ["sleeper-1", "sleeper-2", "sleeper-3", "sleeper-4"]) {
    const slowReader = await subscribed(port, name, "nara/#");
    slowReader.socket.pause();
  }
  const alice = await subscribed(port, "alice", "nara/plaza/chau");
  // The kernel's buffers on both sides of a loopback connection take some megabytes first.
  for (let count = 0; count < 100; count += 1) {
    alice.send(publishPacket("nara/plaza/howdy", Buffer.alloc(200_000)));
  }
  alice.send(publishPacket("nara/plaza/chau"));
  await alice.waitFor("publish");
  expect(lines.map(({ text }) => text).sort()).toEqual(
    [1, 2, 3, 4].map((at) => `cut off sleeper-${at}: too slow a reader`),
  );
});

test("a client that stops in the middle of a packet, or stops reading, is disconnected", async () => {
  const limits = {
    ...plazaClientLimits,
    progressTimeoutMs: 100,
    maxQueuedBytes: Number.POSITIVE_INFINITY,
    byteBurst: 64 * 1024 * 1024,
    publishing: unlimitedPublishing,
  };
  const { port, lines } = await openPlaza({ limits });
  const idle = await openJoinedClient(port, "idle");
  const half = await openJoinedClient(port, "half");
  half.send(packetBytes(publishPacket("nara/plaza/howdy", "x".repeat(100))).subarray(0, 50));
  await half.closed;
  const slowReader = await subscribed(port, "sleeper", "nara/#");
  slowReader.socket.pause();
  // The kernel's buffers on both sides of a loopback connection take some megabytes first.
  for (let count = 0; count < 100; count += 1) {
    idle.send(publishPacket("nara/plaza/howdy", Buffer.alloc(200_000)));
  }
  await waitUntil(() => lines.length === 2);
  expect(lines.map(({ text }) => text)).toEqual([
    "cut off half: too slow a packet",
    "cut off sleeper: too slow a reader",
  ]);
  expect(idle.socket.destroyed).toBe(false);
});

test("the number of unfinished long packets is limited", async () => {
  const { port, lines } = await openPlaza();
  const half = packetBytes(publishPacket("nara/plaza/howdy", Buffer.alloc(100_000)));
  const clients: RawClient[] = [];
  for (let count = 0; count <= maxUnfinishedLongMessages; count += 1) {
    const client = await openJoinedClient(port, `half-${count}`);
    client.send(half.subarray(0, 70_000));
    clients.push(client);
  }
  await Promise.race(clients.map(({ closed }) => closed));
  expect(lines.map(({ text }) => text)).toEqual([
    expect.stringMatching(/^cut off half-\d+: too many unfinished messages$/),
  ]);
});

test("a client that closes its end and reads nothing is disconnected", async () => {
  const limits = {
    ...plazaClientLimits,
    maxQueuedBytes: Number.POSITIVE_INFINITY,
    byteBurst: 64 * 1024 * 1024,
    publishing: unlimitedPublishing,
  };
  const { port, plaza } = await openPlaza({ limits });
  const alice = await subscribed(port, "alice", "nara/plaza/chau");
  const slowReader = await subscribed(port, "sleeper", "nara/#");
  slowReader.socket.pause();
  // The kernel's buffers on both sides of a loopback connection take some megabytes first.
  for (let count = 0; count < 100; count += 1) {
    alice.send(publishPacket("nara/plaza/howdy", Buffer.alloc(200_000)));
  }
  alice.send(publishPacket("nara/plaza/chau"));
  await alice.waitFor("publish");
  slowReader.socket.end();
  await waitUntil(() => plaza.count() === 1);
});

test("messages above the limit are forwarded later, even after their client has left", async () => {
  const none = { perSecond: 1, burst: 0 };
  const publishing = {
    ...plazaClientLimits.publishing,
    alwaysPerAddress: none,
    perAddress: { perSecond: 100_000, burst: 1 },
  };
  const { port, plaza } = await openPlaza({ limits: { ...plazaClientLimits, publishing } });
  const alice = await subscribed(port, "alice", "nara/#");
  const bob = await openJoinedClient(port, "bob");
  const said = Array.from({ length: 10 }, (_, at) => `${at}`.padEnd(1_000));
  for (const text of said) bob.send(publishPacket("nara/plaza/howdy", text));
  bob.send(publishPacket("nara/plaza/chau", "bye"));
  bob.send({ cmd: "disconnect" });
  bob.socket.end();
  await waitUntil(() => topicsHeard(alice).includes("nara/plaza/chau"));
  const heard = alice.received.flatMap((item) =>
    item.cmd === "publish" ? [String(item.payload)] : [],
  );
  expect(heard).toEqual([...said, "bye"]);
  await waitUntil(() => plaza.count() === 1);
});

test("a client is disconnected while the server reads its messages, if they need too much memory", async () => {
  const none = { perSecond: 1, burst: 0 };
  const { publishing } = plazaClientLimits;
  const { port, plaza } = await openPlaza({
    limits: {
      ...plazaClientLimits,
      publishing: {
        ...publishing,
        alwaysPerAddress: none,
        perAddress: none,
        maxWaitingBytesOfAll: 50 * publishing.bytesPerMessage,
      },
    },
  });
  const client = await openJoinedClient(port, "alice");
  const message = packetBytes(publishPacket("nara/plaza/howdy"));
  client.send(Buffer.concat(Array.from({ length: 100 }, () => message)));
  await client.closed;
  await waitUntil(() => plaza.count() === 0);
});

test("the waiting messages of a disconnected client are removed", async () => {
  const none = { perSecond: 1, burst: 0 };
  const publishing = { ...plazaClientLimits.publishing, alwaysPerAddress: none, perAddress: none };
  const { port, plaza } = await openPlaza({ limits: { ...plazaClientLimits, publishing } });
  const invalidPackets = await openRawClient(port);
  const packets = [connectPacket({}), publishPacket("nara/plaza/howdy"), publishPacket("other")];
  invalidPackets.send(Buffer.concat(packets.map(packetBytes)));
  await invalidPackets.closed;
  await waitUntil(() => plaza.count() === 0);
});

test("a client that greets with too many names is disconnected", async () => {
  const { port, lines } = await openPlaza();
  const minter = await openJoinedClient(port, "minter");
  for (let count = 0; count < 10; count += 1) {
    const greeting = `{"id":"greeting-${count}","svc":"hey-there","hey_there":{"From":"free-${count}"}}`;
    minter.send(publishPacket("nara/plaza/hey_there", greeting));
  }
  await minter.closed;
  expect(lines.map((line) => line.text)).toEqual(["cut off minter: spoke in too many names"]);
});

test("the relay can publish the chaus of any number of naras", async () => {
  const { plaza, port, lines } = await openPlaza();
  const alice = await subscribed(port, "alice", "nara/plaza/chau");
  const relay = plaza.openStream();
  relay.write(packetBytes(connectPacket({ clientId: "nara-relay" })));
  await once(relay, "data");
  for (let count = 0; count < 300; count += 1) {
    const chau = `{"id":"chau-of-${count}","svc":"chau","chau":{"From":"gone-${count}"}}`;
    relay.write(packetBytes(publishPacket("nara/plaza/chau", chau)));
  }
  await waitUntil(() => topicsHeard(alice).length === 300 || lines.length > 0);
  expect(lines).toEqual([]);
});

test("clients that are refused again and again do not fill the log", async () => {
  const { port, lines } = await openPlaza();
  for (let count = 0; count < 100; count += 1) {
    const browser = await openRawClient(port);
    browser.send(Buffer.from("GET / HTTP/1.1\r\n\r\n"));
    await browser.closed;
  }
  expect(lines.length).toBeGreaterThan(0);
  expect(lines.length).toBeLessThan(30);
});

test("the number of clients is limited, in total and for each address", async () => {
  const { port, plaza } = await openPlaza({
    clientCounts: { maxClients: 10, maxClientsPerAddress: 2 },
  });
  const alice = await openJoinedClient(port, "alice");
  await openJoinedClient(port, "bob");
  const carol = await openRawClient(port);
  await carol.closed;
  expect(plaza.count()).toBe(2);
  alice.socket.destroy();
  await waitUntil(() => plaza.count() === 1);
  await openJoinedClient(port, "dave");
});

test("idle clients from a few addresses cannot keep others out", async () => {
  const addresses = ["203.0.113.1", "203.0.113.1", "203.0.113.2", "203.0.113.2"];
  const { port, plaza } = await openPlaza({
    clientCounts: { maxClients: 4, maxClientsPerAddress: 2 },
    addressOfNextClient: () => addresses.shift() ?? "198.51.100.1",
  });
  const idle: RawClient[] = [];
  for (let count = 0; count < 4; count += 1)
    idle.push(await openJoinedClient(port, `idle-${count}`));
  const alice = await subscribed(port, "alice", "nara/#");
  await idle[1]?.closed;
  alice.send(publishPacket("nara/plaza/howdy"));
  await alice.waitFor("publish");
  expect(plaza.count()).toBe(4);
});

test("what a resident publishes waits like the messages of other clients", async () => {
  const none = { perSecond: 1, burst: 0 };
  const publishing = {
    ...plazaClientLimits.publishing,
    alwaysPerAddress: { perSecond: 1, burst: 4_000 },
    perAddress: none,
  };
  const { plaza, port } = await openPlaza({ limits: { ...plazaClientLimits, publishing } });
  const alice = await subscribed(port, "alice", "nara/#");
  const resident = plaza.openStream();
  resident.write(packetBytes(connectPacket({ clientId: "resident" })));
  await once(resident, "data");
  for (let count = 0; count < 3; count += 1) {
    resident.write(packetBytes(publishPacket("nara/ledger/zoe/response", Buffer.alloc(2_000))));
  }
  resident.write(packetBytes({ cmd: "pingreq" }));
  await once(resident, "data");
  const bob = await openJoinedClient(port, "bob");
  bob.send(publishPacket("nara/plaza/chau"));
  await waitUntil(() => topicsHeard(alice).includes("nara/plaza/chau"));
  expect(topicsHeard(alice)).toEqual(["nara/ledger/zoe/response", "nara/plaza/chau"]);
});

test("a subscriber that vanishes during a flood does not break the broker", async () => {
  const unlimited = { packetBurst: 1e9, publishing: unlimitedPublishing };
  const { plaza, port } = await openPlaza({ limits: { ...plazaClientLimits, ...unlimited } });
  const alice = await subscribed(port, "alice", "nara/plaza/chau");
  const flood = plaza.openStream();
  flood.on("data", () => {});
  flood.write(packetBytes(connectPacket({ clientId: "flood" })));
  const leaver = await subscribed(port, "leaver", "nara/plaza/social");
  flood.write(Buffer.concat(Array(10_000).fill(packetBytes(publishPacket("nara/plaza/social")))));
  leaver.socket.destroy();
  flood.write(packetBytes(publishPacket("nara/plaza/chau")));
  await alice.waitFor("publish");
});

test("a broken broker is replaced, and clients can reconnect", async () => {
  const { plaza, port, lines } = await openPlaza();
  const alice = await openJoinedClient(port, "alice");
  expect(plaza.restart("stack overflow")).toBe(true);
  await alice.closed;
  const again = await subscribed(port, "alice", "nara/#");
  again.send(publishPacket("nara/plaza/howdy"));
  await again.waitFor("publish");
  expect(lines.map((line) => line.text)).toEqual(["the plaza broke and restarts: stack overflow"]);
  const attempts = Array.from({ length: 6 }, () => plaza.restart("again"));
  expect(attempts).toEqual([true, true, true, true, false, false]);
});

test("a nara in the same process connects without a socket", async () => {
  const { plaza, port } = await openPlaza();
  const watcher = await subscribed(port, "watcher", "nara/#");
  const inside = createStreamPlaza({ address: "here", open: plaza.openStream });
  const closed = await new Promise<string>((resolve) => {
    const link = inside.connect({
      clientId: "resident",
      onOpen: () => {
        link.publish("nara/plaza/chau", new Uint8Array([1, 2, 3]), 0);
        void link.close();
      },
      onFrame: () => {},
      onClosed: ({ reason }) => resolve(reason),
    });
  });
  expect(closed).toBe("left the plaza");
  expect(await watcher.waitFor("publish")).toMatchObject({ payload: Buffer.from([1, 2, 3]) });
});
