import mqttPacket from "mqtt-packet";
import { expect, test } from "vitest";
import { createVirtualClock } from "../../nara/testing/virtual-clock.ts";
import { sourceOfAddress } from "../entry/sources.ts";
import { plazaClientLimits } from "../limits.ts";
import { createPublishThrottle } from "./publish-throttle.ts";

const { publishing } = plazaClientLimits;

function createTestThrottle() {
  const clock = createVirtualClock();
  let clients = 0;
  const throttle = createPublishThrottle(publishing, clock).addPlaza(
    publishing.ofAll,
    () => clients,
  );
  const connect = (address: string) => {
    clients += 1;
    const forwarded: Buffer[] = [];
    let isConnected = true;
    const publisher = throttle.addClient(
      sourceOfAddress(address),
      (packet) => forwarded.push(packet),
      () => {
        isConnected = false;
      },
    );
    return {
      isConnected: () => isConnected,
      forwarded,
      leave: publisher.leave,
      hasTooMuchWaiting: publisher.hasTooMuchWaiting,
      countDropped: publisher.countDropped,
      publish: (packet: Buffer) => {
        if (publisher.mayForward(packet)) forwarded.push(packet);
      },
    };
  };
  return { clock, connect };
}
const bytesOf = (packets: readonly Buffer[]): number =>
  packets.reduce((sum, { length }) => sum + length, 0);

test("connections of one address cannot together publish more than a page can read", async () => {
  const { clock, connect: join } = createTestThrottle();
  const flooders = [join("203.0.113.9"), join("203.0.113.9"), join("203.0.113.9")];
  const said = Array.from({ length: 450 }, (_, at) => Buffer.alloc(20_000, at));
  for (const packet of said) {
    for (const flooder of flooders) flooder.publish(packet);
    await clock.pass({ ms: 22 });
  }
  const heardBytes = bytesOf(flooders.flatMap(({ forwarded: heard }) => heard));
  expect(heardBytes).toBeGreaterThan(1_000_000);
  // A page that reads 1 MB a second can read this in 10 s. 27 MB were published.
  expect(heardBytes).toBeLessThan(3_000_000);
  await clock.pass({ minutes: 5 });
  const numbersOf = (packets: readonly Buffer[]) => packets.map(([number]) => number);
  for (const { forwarded: heard } of flooders) expect(numbersOf(heard)).toEqual(numbersOf(said));
});

test("messages with thousands of tiny values use up the budget of their source sooner, but not that of others", async () => {
  const { clock, connect } = createTestThrottle();
  const [flooder, honest] = [connect("203.0.113.9"), connect("198.51.100.7")];
  const publishList = (values: readonly string[]): Buffer =>
    mqttPacket.generate({
      cmd: "publish",
      topic: "nara/plaza/howdy",
      payload: `[${values}]`,
      qos: 0,
      dup: false,
      retain: false,
    });
  const dense = publishList(Array(5000).fill("{}"));
  const usual = publishList(Array(115).fill(`{"Name":"${"a".repeat(120)}"}`));
  for (let count = 0; count < 30; count++) flooder.publish(dense);
  for (let count = 0; count < 30; count++) honest.publish(usual);
  await clock.pass({ seconds: 1 });
  expect(honest.forwarded).toHaveLength(30);
  expect(flooder.forwarded).toHaveLength(3);
});

test("dropped messages use up the budget of their source, and reading from it stops", async () => {
  const { clock, connect: join } = createTestThrottle();
  const flooder = join("203.0.113.9");
  for (let count = 0; count < 30; count++) flooder.countDropped(Buffer.alloc(250_000));
  expect(flooder.hasTooMuchWaiting()).toBe(true);
  flooder.publish(Buffer.alloc(10));
  expect(bytesOf(flooder.forwarded)).toBe(0);
  await clock.pass({ minutes: 2 });
  expect([flooder.hasTooMuchWaiting(), bytesOf(flooder.forwarded)]).toEqual([false, 10]);
});

test("a nara's messages are not delayed while many other addresses flood the plaza", async () => {
  const { clock, connect: join } = createTestThrottle();
  for (let at = 0; at < 50; at += 1) {
    const flooder = join(`203.0.113.${at}`);
    for (let count = 0; count < 20; count += 1) flooder.publish(Buffer.alloc(20_000));
  }
  // The bursts that the flood may send at the same time delay others for some rounds.
  await clock.pass({ seconds: 1 });
  const alice = join("198.51.100.1");
  for (let minute = 0; minute < 3; minute += 1) {
    for (let count = 1; count <= 15; count += 1) {
      alice.publish(Buffer.alloc(3_000));
      expect(alice.forwarded).toHaveLength(minute * 15 + count);
      await clock.pass({ seconds: 4 });
    }
  }
});

test("tiny messages to many clients are delayed before their copies keep the server busy", async () => {
  const { clock, connect: join } = createTestThrottle();
  const naras = Array.from({ length: 1_000 }, (_, at) => join(`198.51.${at >> 8}.${at & 255}`));
  const flooders = naras.slice(0, 100);
  const forwarded = () => flooders.reduce((sum, { forwarded: heard }) => sum + heard.length, 0);
  const alice = naras.at(-1);
  for (let tick = 1; tick <= 400; tick += 1) {
    const before = forwarded();
    for (const flooder of flooders) flooder.publish(Buffer.alloc(34));
    if (tick % 100 === 0) alice?.publish(Buffer.alloc(3_000));
    await clock.pass({ ms: 50 });
    // Each tick sees up to three rounds, with one message each.
    expect(forwarded() - before).toBeLessThanOrEqual(3);
  }
  const copiesPerSecond = (forwarded() * naras.length) / 20;
  expect(copiesPerSecond).toBeGreaterThan(40_000);
  expect(copiesPerSecond).toBeLessThan(52_000);
  await clock.pass({ seconds: 5 });
  expect(alice?.forwarded).toHaveLength(4);
});

test("a server that is busy with copies makes no more of them, however long it takes", () => {
  let nowMs = 0;
  const rounds: (() => void)[] = [];
  const clock = {
    monotonicMs: () => nowMs,
    after: (_ms: number, startRound: () => void) => {
      rounds.push(startRound);
      return () => {};
    },
  };
  const throttle = createPublishThrottle(publishing, clock).addPlaza(publishing.ofAll, () => 1_000);
  let forwarded = 0;
  const flooder = throttle.addClient(
    sourceOfAddress("203.0.113.9"),
    () => {
      forwarded += 1;
    },
    () => {},
  );
  for (let count = 0; count < 100; count += 1) {
    // Node runs no timers while it delivers copies.
    nowMs += 100;
    if (flooder.mayForward(Buffer.alloc(34))) forwarded += 1;
  }
  expect(forwarded).toBe(1);
  rounds.shift()?.();
  expect(forwarded).toBe(2);
});

test("the plaza and the villages together get a limited number of copies in each round", async () => {
  const clock = createVirtualClock();
  const throttle = createPublishThrottle(publishing, clock);
  let forwarded = 0;
  for (let village = 0; village < 20; village += 1) {
    const publisher = throttle
      .addPlaza(publishing.ofAll, () => 200)
      .addClient(
        sourceOfAddress(`203.0.113.${village}`),
        () => {
          forwarded += 1;
        },
        () => {},
      );
    if (publisher.mayForward(Buffer.alloc(34))) forwarded += 1;
  }
  expect(forwarded).toBe(publishing.copiesPerRound / 200);
  await clock.pass({ seconds: 1 });
  expect(forwarded).toBe(20);
});

test("1000 visitors of a plaza hear each other within a second, also when some are new", async () => {
  const { clock, connect: join } = createTestThrottle();
  const naras = Array.from({ length: 1_000 }, (_, at) => join(`198.51.${at >> 8}.${at & 255}`));
  let published = 0;
  for (let second = 0; second < 60; second += 1) {
    // Excited naras publish 2.1 messages a minute (docs/explanation/scale.md).
    for (let count = 0; count < 35; count += 1) {
      naras[(published * 7) % 1_000]?.publish(Buffer.alloc(800));
      published += 1;
      await clock.pass({ ms: 1_000 / 35 });
    }
    const isNewcomerHere = second % 5 === 0;
    for (const nara of isNewcomerHere ? naras.slice(second, second + 12) : []) {
      nara.publish(Buffer.alloc(1_800));
      published += 1;
    }
    if (second % 5 !== 4) continue;
    const forwarded = naras.reduce((sum, { forwarded: heard }) => sum + heard.length, 0);
    expect([second, forwarded]).toEqual([second, published]);
  }
});

test("a nara with the same address as a flooder waits for seconds, not for all of the flood", async () => {
  const { clock, connect: join } = createTestThrottle();
  const flooders = Array.from({ length: 10 }, () => join("203.0.113.9"));
  for (let count = 0; count < 100; count += 1) {
    for (const flooder of flooders) flooder.publish(Buffer.alloc(20_000));
  }
  await clock.pass({ seconds: 10 });
  const alice = join("203.0.113.9");
  alice.publish(Buffer.alloc(3_000));
  await clock.pass({ seconds: 3 });
  expect(alice.forwarded).toHaveLength(1);
});

test("200 naras that join from one address do not have to wait", async () => {
  const { clock, connect: join } = createTestThrottle();
  const naras = Array.from({ length: 200 }, () => join("203.0.113.9"));
  for (const [at, newcomer] of naras.entries()) {
    newcomer.publish(Buffer.alloc(500));
    const answering = naras.slice(Math.max(0, at - 12), at);
    for (const nara of answering) nara.publish(Buffer.alloc(1_800));
    expect(answering.filter(({ forwarded: heard }) => heard.length === 0)).toEqual([]);
    await clock.pass({ ms: 400 });
  }
  const messages = naras.flatMap(({ forwarded: heard }) => heard).length;
  expect(messages).toBe(200 + 12 * 200 - 78);
});

test("the more clients wait, the fewer bytes of each are kept", () => {
  const { connect: join } = createTestThrottle();
  const clients = Array.from({ length: 300 }, () => join("203.0.113.9"));
  const packet = Buffer.alloc(50_000);
  for (const client of clients) for (let count = 0; count < 2; count++) client.publish(packet);
  expect(clients.at(-1)?.hasTooMuchWaiting()).toBe(true);
  for (const client of clients.slice(0, 200)) client.leave();
  expect(clients.at(-1)?.hasTooMuchWaiting()).toBe(false);
});

test("when waiting messages need too much memory, clients of the source with most are disconnected", () => {
  const { connect: join } = createTestThrottle();
  const alice = join("198.51.100.1");
  for (let count = 0; count < 8; count++) alice.publish(Buffer.alloc(60_000));
  const flooders = Array.from({ length: 400 }, () => join("203.0.113.9"));
  // Five messages arrive at the same time, before the server can stop reading.
  for (const flooder of flooders) {
    for (let count = 0; count < 5; count++) flooder.publish(Buffer.alloc(60_000));
  }
  const connected = flooders.filter(({ isConnected }) => isConnected());
  expect(connected.length * 5 * 60_000).toBeLessThan(publishing.maxWaitingBytesOfAll);
  expect(connected.length).toBeGreaterThan(90);
  expect(alice.isConnected()).toBe(true);
});

test("many connections of one address get no more turns than one connection of another address", async () => {
  const { clock, connect: join } = createTestThrottle();
  const flooders = Array.from({ length: 60 }, () => join("203.0.113.9"));
  const packet = Buffer.alloc(20_000);
  for (const flooder of flooders) for (let count = 0; count < 20; count++) flooder.publish(packet);
  const other = join("198.51.100.7");
  for (let count = 0; count < 20; count++) other.publish(packet);
  await clock.pass({ seconds: 5 });
  const heardOfFlooders = flooders.reduce((sum, { forwarded: heard }) => sum + heard.length, 0);
  expect(other.forwarded).toHaveLength(20);
  expect(heardOfFlooders).toBeLessThan(120);
});

test("the waiting messages of many small networks in one large network disconnect nobody else", () => {
  const { connect: join } = createTestThrottle();
  for (let network = 0; network < 1500; network++) {
    const flooder = join(`2001:db8:1:${network.toString(16)}::1`);
    for (let count = 0; count < 30; count++) flooder.publish(Buffer.alloc(0));
  }
  const alice = join("198.51.100.7");
  alice.publish(Buffer.alloc(120_000));
  expect(alice.isConnected()).toBe(true);
});
