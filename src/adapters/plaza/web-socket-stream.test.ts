/** mqtt.js on a WebSocket whose other end the test plays. */
import fc from "fast-check";
import mqttPacket, { type Packet } from "mqtt-packet";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import type { PlazaLink } from "../../nara/base/ports.ts";
import { loadMqttJs } from "./mqtt-plaza.ts";
import { createWebSocketPlaza } from "./mqtt-web-socket.ts";

beforeEach(async () => {
  await loadMqttJs();
  vi.useFakeTimers();
});
afterEach(() => {
  vi.useRealTimers();
});

interface Scene {
  readonly link: PlazaLink;
  /** Topics and payloads that the nara got. */
  readonly heard: string[];
  readonly opened: Promise<void>;
  /** Why the connection closed. */
  readonly closed: Promise<string>;
  /** Each WebSocket message that the broker got holds one of these packets, in order. */
  readonly sent: readonly Packet[];
  /** Resolves with the next packet that the broker gets. */
  nextSent(): Promise<Packet>;
  says(...packets: Packet[]): void;
  saysRaw(data: unknown): void;
  /** The connection breaks. */
  breaks(): void;
}

const welcome: Packet = { cmd: "connack", returnCode: 0, sessionPresent: false };

/** A nara's connection whose WebSocket is open, and whose CONNECT the broker has. */
async function connect(): Promise<Scene> {
  const target = new EventTarget();
  const sent: Packet[] = [];
  let onSent: (packet: Packet) => void = () => {};
  const nextSent = (): Promise<Packet> =>
    new Promise((resolve) => {
      onSent = resolve;
    });
  let readyState = 1;
  const breaks = (): void => {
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
    close: () => queueMicrotask(breaks),
  });
  Object.defineProperty(socket, "readyState", { get: () => readyState });

  const heard: string[] = [];
  const saysRaw = (data: unknown): void => {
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
      heard.push(`${topic} ${new TextDecoder().decode(payload)}${retained ? " retained" : ""}`),
    onClosed: ({ reason }) => markClosed(reason),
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
    heard,
    opened,
    closed,
    sent,
    nextSent,
    saysRaw,
    says: (...packets) => {
      const bytes = Buffer.concat(packets.map((packet) => mqttPacket.generate(packet)));
      saysRaw(Uint8Array.from(bytes).buffer);
    },
    breaks,
  };
}

async function join(): Promise<Scene> {
  const one = await connect();
  one.says(welcome);
  await one.opened;
  return one;
}

const bytes = (text: string): Uint8Array => new TextEncoder().encode(text);
const commands = ({ sent }: Scene): readonly string[] => sent.map(({ cmd }) => cmd);
const idsOf = ({ sent }: Scene, command: "publish" | "subscribe"): readonly number[] =>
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
  // Nothing but microtasks run before this goes on.
  await Promise.resolve();
  expect(commands(alice)).toEqual(["connect", "publish", "publish", "disconnect"]);
});

test("a broker that does not answer CONNECT in 10 s is given up", async () => {
  const alice = await connect();
  vi.advanceTimersByTime(9_999);
  expect(alice.link.publish("nara/plaza/howdy", bytes("hey"), 0)).toBe(false);
  vi.advanceTimersByTime(1);
  expect(await alice.closed).toBe("timed out connecting to ws://plaza.example/");
  expect(vi.getTimerCount()).toBe(0);
});

test("a ping goes every 30 s, and its answer keeps the connection", async () => {
  const alice = await join();
  for (let turn = 1; turn <= 4; turn += 1) {
    const ping = alice.nextSent();
    vi.advanceTimersByTime(30_000);
    expect((await ping).cmd).toBe("pingreq");
    alice.says({ cmd: "pingresp" });
  }
  expect(commands(alice).length).toBe(5);
  expect(alice.link.publish("nara/plaza/howdy", bytes("hey"), 0)).toBe(true);
});

test("a broker that is silent for 45 s is given up", async () => {
  const alice = await join();
  vi.advanceTimersByTime(44_999);
  expect(alice.link.publish("nara/plaza/howdy", bytes("hey"), 0)).toBe(true);
  vi.advanceTimersByTime(1);
  expect(await alice.closed).toBe("the plaza stopped responding");
  vi.advanceTimersByTime(0);
  expect(vi.getTimerCount()).toBe(0);
});

test("a broker whose answer to a ping waits behind other messages is not given up", async () => {
  const alice = await join();
  vi.advanceTimersByTime(30_000);
  for (let count = 0; count < 4; count++) {
    const heard = alice.heard.length;
    alice.says({
      cmd: "publish",
      topic: "nara/a",
      payload: "x",
      qos: 0,
      dup: false,
      retain: false,
    });
    await vi.waitUntil(() => alice.heard.length > heard, { interval: 1, timeout: 60_000 });
    vi.advanceTimersByTime(15_000);
    expect(alice.link.publish("nara/plaza/howdy", bytes("hey"), 0)).toBe(true);
  }
  vi.advanceTimersByTime(15_000);
  expect(await alice.closed).toBe("the plaza stopped responding");
});

test("leaving waits until QoS 1 is acknowledged, then says DISCONNECT", async () => {
  const alice = await join();
  alice.link.publish("nara/checkpoint/vote", bytes("one"), 1);
  alice.link.publish("nara/checkpoint/vote", bytes("two"), 1);
  await Promise.resolve();
  const [one, two] = idsOf(alice, "publish");
  expect(one).not.toBe(two);
  const left = alice.link.close();
  expect(alice.link.publish("nara/plaza/chau", bytes("late"), 0)).toBe(false);
  alice.says({ cmd: "puback", messageId: one! });
  vi.advanceTimersByTime(1_000);
  expect(commands(alice).at(-1)).toBe("publish");
  const last = alice.nextSent();
  alice.says({ cmd: "puback", messageId: two! });
  vi.advanceTimersByTime(10);
  expect((await last).cmd).toBe("disconnect");
  alice.breaks();
  await left;
  expect(await alice.closed).toBe("left the plaza");
});

test("a broker that acknowledges nothing gets 100 messages of QoS 1, and more when it does", async () => {
  const alice = await join();
  const vote = (): boolean => alice.link.publish("nara/checkpoint/vote", bytes("vote"), 1);
  for (let count = 0; count < 100; count += 1) expect(vote()).toBe(true);
  expect(vote()).toBe(false);
  expect(alice.link.publish("nara/plaza/howdy", bytes("hey"), 0)).toBe(true);
  alice.says({ cmd: "puback", messageId: idsOf(alice, "publish")[0]! });
  expect(vote()).toBe(true);
  expect(vote()).toBe(false);
});

test("a subscription is granted, refused, or lost with the connection", async () => {
  const alice = await join();
  const granted = alice.link.subscribe("nara/plaza/howdy");
  const refused = alice.link.subscribe("$SYS/#");
  const lost = alice.link.subscribe("nara/newspaper/#");
  await Promise.resolve();
  const ids = idsOf(alice, "subscribe");
  alice.says({ cmd: "suback", messageId: ids[1]!, granted: [0x80] });
  alice.says({ cmd: "suback", messageId: ids[0]!, granted: [0] });
  alice.breaks();
  expect(await Promise.all([granted, refused, lost])).toEqual([true, false, false]);
  expect(await alice.link.subscribe("nara/plaza/howdy")).toBe(false);
});

test("a message at QoS 1 is handed on and acknowledged", async () => {
  const alice = await join();
  const answer = alice.nextSent();
  alice.says({ ...howdy("hey"), qos: 1, messageId: 9, retain: true } as Packet);
  expect(await answer).toMatchObject({ cmd: "puback", messageId: 9 });
  expect(alice.heard).toEqual(["nara/plaza/howdy hey retained"]);
});

test("no message waits, however many arrive in one turn", async () => {
  const alice = await join();
  const texts = Array.from({ length: 1_000 }, (_, index) => `${index}`);
  alice.says(...texts.map(howdy));
  await Promise.resolve();
  expect(alice.heard).toEqual(texts.map((text) => `nara/plaza/howdy ${text}`));
});

test.each<[string, (one: Scene) => void, string]>([
  ["text", (one) => one.saysRaw("hello"), "text is not MQTT"],
  ["a second welcome", (one) => one.says(welcome), "refused the connection (code 130)"],
  ["no packet", (one) => one.saysRaw(Uint8Array.of(0xf0, 0).buffer), "unexpected packet 0xf0"],
])("a broker that says %s is left with that reason", async (_, speak, reason) => {
  const alice = await join();
  speak(alice);
  expect(await alice.closed).toContain(reason);
  vi.advanceTimersByTime(0);
  expect(vi.getTimerCount()).toBe(0);
});

test("messages of a broker that has not let us in are not heard", async () => {
  const alice = await connect();
  alice.says(howdy("early"));
  await Promise.resolve();
  alice.says(welcome, howdy("in time"));
  await alice.opened;
  expect(alice.heard).toEqual(["nara/plaza/howdy in time"]);
});

test("what comes in the same bytes after a refusal is not heard", async () => {
  const alice = await connect();
  alice.says({ cmd: "connack", returnCode: 5, sessionPresent: false }, welcome, howdy("hey"));
  expect(await alice.closed).toContain("not authorised");
  expect(alice.heard).toEqual([]);
});

test("after any packet the connection is closed, or the next message is heard", async () => {
  const first = fc.constantFrom(0x20, 0x30, 0x31, 0x32, 0x3b, 0x40, 0x90, 0xd0);
  const body = fc.uint8Array({ maxLength: 100 });
  await fc.assert(
    fc.asyncProperty(first, body, async (firstByte, bodyBytes) => {
      const alice = await join();
      let isClosed = false;
      void alice.closed.then(() => {
        isClosed = true;
      });
      alice.saysRaw(Uint8Array.of(firstByte, bodyBytes.length, ...bodyBytes).buffer);
      alice.says(howdy("still here"));
      await Promise.resolve();
      if (alice.heard.at(-1) !== "nara/plaza/howdy still here") await alice.closed;
      else expect(isClosed).toBe(false);
      alice.breaks();
    }),
  );
});
