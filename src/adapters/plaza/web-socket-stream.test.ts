/** Tests mqtt.js on a fake WebSocket, with the test acting as the broker. */
import fc from "fast-check";
import mqttPacket, { type Packet } from "mqtt-packet";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { errorText } from "../../nara/base/failure.ts";
import type { PlazaLink } from "../../nara/base/ports.ts";
import { connectionErrors } from "../../shared/connection-errors.ts";
import { loadMqttJs } from "./mqtt-plaza.ts";
import { createWebSocketPlaza } from "./mqtt-web-socket.ts";

beforeEach(async () => {
  await loadMqttJs();
  vi.useFakeTimers();
});
afterEach(() => {
  vi.useRealTimers();
});

interface Harness {
  readonly link: PlazaLink;
  /** The topics and payloads that the client has received. */
  readonly received: string[];
  readonly opened: Promise<void>;
  /** Resolves with the close reason. */
  readonly closed: Promise<string>;
  /** The packets that the client has sent, in order. Each was one WebSocket message. */
  readonly sent: readonly Packet[];
  /** Resolves with the next packet that the client sends. */
  nextSent(): Promise<Packet>;
  deliver(...packets: Packet[]): void;
  deliverRaw(data: unknown): void;
  /** Simulates a lost connection. */
  disconnect(): void;
}

const connack: Packet = { cmd: "connack", returnCode: 0, sessionPresent: false };

/** Opens a connection, and waits until the client has sent CONNECT. */
async function connect(): Promise<Harness> {
  const target = new EventTarget();
  const sent: Packet[] = [];
  let onSent: (packet: Packet) => void = () => {};
  const nextSent = (): Promise<Packet> =>
    new Promise((resolve) => {
      onSent = resolve;
    });
  let readyState = 1;
  const disconnect = (): void => {
    if (readyState === 3) return;
    readyState = 3;
    target.dispatchEvent(Object.assign(new Event("close"), { code: 1006, reason: "" }));
  };
  const socket = Object.assign(target, {
    OPEN: 1,
    readyState,
    binaryType: "blob",
    send: (bytes: Uint8Array) => {
      const packets: Packet[] = [];
      const parser = mqttPacket.parser({ protocolVersion: 4 });
      parser.on("packet", (packet) => packets.push(packet));
      expect(parser.parse(Buffer.from(bytes))).toBe(0);
      expect(packets.length).toBe(1);
      sent.push(packets[0]!);
      onSent(packets[0]!);
    },
    close: () => queueMicrotask(disconnect),
  });
  Object.defineProperty(socket, "readyState", { get: () => readyState });

  const received: string[] = [];
  const deliverRaw = (data: unknown): void => {
    target.dispatchEvent(new MessageEvent("message", { data }));
  };
  let markOpened = (): void => {};
  let markClosed = (_reason: string): void => {};
  const opened = new Promise<void>((resolve) => {
    markOpened = resolve;
  });
  const closed = new Promise<string>((resolve) => {
    markClosed = resolve;
  });
  const connected = nextSent();
  const plaza = createWebSocketPlaza({
    url: "ws://plaza.example/",
    openSocket: () => {
      queueMicrotask(() => target.dispatchEvent(new Event("open")));
      return socket as unknown as WebSocket;
    },
  });
  const link = plaza.connect({
    clientId: "alice",
    onOpen: markOpened,
    onFrame: ({ topic, payload, retained }) =>
      received.push(`${topic} ${new TextDecoder().decode(payload)}${retained ? " retained" : ""}`),
    onClosed: ({ error }) => markClosed(errorText(connectionErrors, error)),
  });
  expect(await connected).toMatchObject({
    cmd: "connect",
    protocolVersion: 4,
    clean: true,
    keepalive: 30,
    clientId: "alice",
  });
  return {
    link,
    received,
    opened,
    closed,
    sent,
    nextSent,
    deliverRaw,
    deliver: (...packets) => {
      const bytes = Buffer.concat(packets.map((packet) => mqttPacket.generate(packet)));
      deliverRaw(Uint8Array.from(bytes).buffer);
    },
    disconnect,
  };
}

async function join(): Promise<Harness> {
  const harness = await connect();
  harness.deliver(connack);
  await harness.opened;
  return harness;
}

const bytes = (text: string): Uint8Array => new TextEncoder().encode(text);
const commands = ({ sent }: Harness): readonly string[] => sent.map(({ cmd }) => cmd);
const idsOf = ({ sent }: Harness, command: "publish" | "subscribe"): readonly number[] =>
  sent.flatMap((packet) => (packet.cmd === command ? (packet.messageId ?? []) : []));

const howdy = (text: string): Packet => ({
  cmd: "publish",
  topic: "nara/plaza/howdy",
  payload: text,
  qos: 0,
  retain: false,
  dup: false,
});

test("a last chau and DISCONNECT are sent before the worker's next turn", async () => {
  const alice = await join();
  alice.link.publish("nara/newspaper/alice", new Uint8Array(200_000), 0);
  alice.link.publish("nara/plaza/chau", bytes("chau"), 0);
  void alice.link.close();
  // Only microtasks run before the assertion.
  await Promise.resolve();
  expect(commands(alice)).toEqual(["connect", "publish", "publish", "disconnect"]);
});

test("connecting times out after 10 s without CONNACK", async () => {
  const alice = await connect();
  vi.advanceTimersByTime(9_999);
  expect(alice.link.publish("nara/plaza/howdy", bytes("hey"), 0)).toBe(false);
  vi.advanceTimersByTime(1);
  expect(await alice.closed).toBe("timed out connecting to ws://plaza.example/");
  expect(vi.getTimerCount()).toBe(0);
});

test("a ping is sent after 15 s of silence, and its response keeps the connection alive", async () => {
  const alice = await join();
  for (let turn = 1; turn <= 4; turn += 1) {
    const ping = alice.nextSent();
    vi.advanceTimersByTime(15_000);
    expect((await ping).cmd).toBe("pingreq");
    alice.deliver({ cmd: "pingresp" });
    await new Promise(process.nextTick);
  }
  expect(commands(alice).length).toBe(5);
  expect(alice.link.publish("nara/plaza/howdy", bytes("hey"), 0)).toBe(true);
});

test("the connection times out after 25 s of silence", async () => {
  const alice = await join();
  vi.advanceTimersByTime(24_999);
  expect(alice.link.publish("nara/plaza/howdy", bytes("hey"), 0)).toBe(true);
  vi.advanceTimersByTime(1);
  expect(await alice.closed).toBe("the plaza stopped responding");
  vi.advanceTimersByTime(0);
  expect(vi.getTimerCount()).toBe(0);
});

test("the connection stays open while a ping response is queued behind other messages", async () => {
  const alice = await join();
  vi.advanceTimersByTime(20_000);
  for (let count = 0; count < 4; count++) {
    const received = alice.received.length;
    alice.deliver({
      cmd: "publish",
      topic: "nara/a",
      payload: "x",
      qos: 0,
      dup: false,
      retain: false,
    });
    await vi.waitUntil(() => alice.received.length > received, { interval: 1, timeout: 60_000 });
    vi.advanceTimersByTime(15_000);
    expect(alice.link.publish("nara/plaza/howdy", bytes("hey"), 0)).toBe(true);
  }
  vi.advanceTimersByTime(10_000);
  expect(await alice.closed).toBe("the plaza stopped responding");
});

test("a subscription times out after 10 s without SUBACK", async () => {
  const alice = await join();
  const sent = alice.nextSent();
  void alice.link.subscribe("nara/a");
  await sent;
  vi.advanceTimersByTime(10_000);
  expect(await alice.closed).toBe("the plaza stopped responding");
});

test("closing waits for QoS 1 acknowledgements, then sends DISCONNECT", async () => {
  const alice = await join();
  alice.link.publish("nara/checkpoint/vote", bytes("one"), 1);
  alice.link.publish("nara/checkpoint/vote", bytes("two"), 1);
  await Promise.resolve();
  const [firstId, secondId] = idsOf(alice, "publish");
  expect(firstId).not.toBe(secondId);
  const left = alice.link.close();
  expect(alice.link.publish("nara/plaza/chau", bytes("late"), 0)).toBe(false);
  alice.deliver({ cmd: "puback", messageId: firstId! });
  vi.advanceTimersByTime(1_000);
  expect(commands(alice).at(-1)).toBe("publish");
  const last = alice.nextSent();
  alice.deliver({ cmd: "puback", messageId: secondId! });
  vi.advanceTimersByTime(10);
  expect((await last).cmd).toBe("disconnect");
  alice.disconnect();
  await left;
  expect(await alice.closed).toBe("left the plaza");
});

test("at most 100 QoS 1 messages are in flight", async () => {
  const alice = await join();
  const vote = (): boolean => alice.link.publish("nara/checkpoint/vote", bytes("vote"), 1);
  for (let count = 0; count < 100; count += 1) expect(vote()).toBe(true);
  expect(vote()).toBe(false);
  expect(alice.link.publish("nara/plaza/howdy", bytes("hey"), 0)).toBe(true);
  alice.deliver({ cmd: "puback", messageId: idsOf(alice, "publish")[0]! });
  expect(vote()).toBe(true);
  expect(vote()).toBe(false);
});

test("subscriptions share a packet, and each is granted, rejected, or lost with the connection", async () => {
  const alice = await join();
  const granted = alice.link.subscribe("nara/plaza/howdy");
  const rejected = alice.link.subscribe("$SYS/#");
  await alice.nextSent();
  const lost = alice.link.subscribe("nara/newspaper/#");
  await alice.nextSent();
  alice.deliver({ cmd: "suback", messageId: idsOf(alice, "subscribe")[0]!, granted: [0, 0x80] });
  alice.disconnect();
  expect(await Promise.all([granted, rejected, lost])).toEqual([true, false, false]);
  expect(await alice.link.subscribe("nara/plaza/howdy")).toBe(false);
});

test("a QoS 1 message is delivered and acknowledged", async () => {
  const alice = await join();
  const response = alice.nextSent();
  alice.deliver({ ...howdy("hey"), qos: 1, messageId: 9, retain: true } as Packet);
  expect(await response).toMatchObject({ cmd: "puback", messageId: 9 });
  expect(alice.received).toEqual(["nara/plaza/howdy hey retained"]);
});

test("all messages that arrive in one turn are delivered in that turn", async () => {
  const alice = await join();
  const texts = Array.from({ length: 1_000 }, (_, index) => `${index}`);
  alice.deliver(...texts.map(howdy));
  await Promise.resolve();
  expect(alice.received).toEqual(texts.map((text) => `nara/plaza/howdy ${text}`));
});

test.each<[string, (harness: Harness) => void, string]>([
  ["text", (harness) => harness.deliverRaw("hello"), "text is not MQTT"],
  ["a second CONNACK", (harness) => harness.deliver(connack), "refused the connection (code 130)"],
  [
    "an invalid packet",
    (harness) => harness.deliverRaw(Uint8Array.of(0xf0, 0).buffer),
    "unexpected packet 0xf0",
  ],
])(
  "if the broker sends %s, the connection closes with a matching reason",
  async (_, misbehave, reason) => {
    const alice = await join();
    misbehave(alice);
    expect(await alice.closed).toContain(reason);
    vi.advanceTimersByTime(0);
    expect(vi.getTimerCount()).toBe(0);
  },
);

test("messages before CONNACK are dropped", async () => {
  const alice = await connect();
  alice.deliver(howdy("early"));
  await Promise.resolve();
  alice.deliver(connack, howdy("in time"));
  await alice.opened;
  expect(alice.received).toEqual(["nara/plaza/howdy in time"]);
});

test("packets that follow a rejecting CONNACK in the same chunk are dropped", async () => {
  const alice = await connect();
  alice.deliver({ cmd: "connack", returnCode: 5, sessionPresent: false }, connack, howdy("hey"));
  expect(await alice.closed).toContain("not authorised");
  expect(alice.received).toEqual([]);
});

test("after any packet, either the connection closes or the next message is delivered", async () => {
  const first = fc.constantFrom(0x20, 0x30, 0x31, 0x32, 0x3b, 0x40, 0x90, 0xd0);
  const body = fc.uint8Array({ maxLength: 100 });
  await fc.assert(
    fc.asyncProperty(first, body, async (firstByte, bodyBytes) => {
      const alice = await join();
      let isClosed = false;
      void alice.closed.then(() => {
        isClosed = true;
      });
      alice.deliverRaw(Uint8Array.of(firstByte, bodyBytes.length, ...bodyBytes).buffer);
      alice.deliver(howdy("still here"));
      await Promise.resolve();
      if (alice.received.at(-1) !== "nara/plaza/howdy still here") await alice.closed;
      else expect(isClosed).toBe(false);
      alice.disconnect();
    }),
  );
});
