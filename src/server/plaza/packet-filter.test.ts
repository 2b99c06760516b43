import mqttPacket, { type Packet } from "mqtt-packet";
import { expect, test } from "vitest";
import { createTokenBucket } from "../entry/token-bucket.ts";
import { plazaClientLimits } from "../limits.ts";
import { connectPacket, packetBytes, publishPacket, subscribePacket } from "../testing.ts";
import { createPacketFilter, type PacketFilter, type PacketVerdict } from "./packet-filter.ts";
import { createPacketSplitter } from "./packet-splitter.ts";
import { mayPublish, maySubscribe, overlap } from "./topics.ts";

function createTestFilter(
  settings: { user?: string; password?: string; nowMs?: () => number } = {},
): PacketFilter {
  const { user, password, nowMs = () => 0 } = settings;
  return createPacketFilter({
    limits: plazaClientLimits,
    credentials: { user, password },
    nowMs,
    createClientName: () => "visitor-1",
    countPacketOfSource: () => true,
    countBytesOfSource: () => true,
    mayUseAnyName: false,
    mayUseName: () => true,
    mayRequestEvents: () => true,
  });
}
function createConnectedFilter(nowMs?: () => number): PacketFilter {
  const filter = createTestFilter(nowMs === undefined ? {} : { nowMs });
  filter.check(packetBytes(connectPacket({ clientId: "alice" })));
  return filter;
}
function parse(bytes: Buffer): Packet | undefined {
  let parsed: Packet | undefined;
  const parser = mqttPacket.parser();
  parser.on("packet", (packet) => {
    parsed = packet;
  });
  parser.parse(bytes);
  return parsed;
}
const forwarded = (verdict: PacketVerdict): Packet | undefined =>
  verdict.action === "forward" ? parse(verdict.packet) : undefined;

test("CONNECT becomes a clean session without a will, under the operator's credentials", () => {
  const filter = createTestFilter({ user: "operator", password: "sécret" });
  const verdict = filter.check(
    packetBytes(
      connectPacket({
        clientId: "ñandú-7",
        clean: false,
        username: "me",
        password: Buffer.from("mine"),
        will: { topic: "nara/plaza/chau", payload: Buffer.from("x"), qos: 0, retain: true },
      }),
    ),
  );
  const connect = forwarded(verdict);
  expect(connect).toMatchObject({
    clientId: expect.stringMatching(/^nandu-7-[0-9a-f]{24}$/),
    clean: true,
    keepalive: 30,
    username: "operator",
    password: Buffer.from("sécret"),
  });
  expect(connect).not.toHaveProperty("will");
  expect(filter.clientId()).toBe("ñandú-7");
});

test("without the operator's credentials, the broker gets none", () => {
  const verdict = createTestFilter().check(packetBytes(connectPacket({ username: "me" })));
  const connect = forwarded(verdict);
  expect(connect?.cmd).toBe("connect");
  expect(connect).not.toHaveProperty("username");
});

test("a SUBSCRIBE gets at most QoS 1, and one bad filter refuses it whole", () => {
  const filter = createConnectedFilter();
  const subscriptions = [
    { topic: "nara/newspaper/#", qos: 2 as const },
    { topic: "nara/checkpoint/+", qos: 1 as const },
  ];
  const verdict = filter.check(packetBytes({ cmd: "subscribe", messageId: 9, subscriptions }));
  expect(forwarded(verdict)).toMatchObject({
    subscriptions: [{ qos: 1 }, { qos: 1 }],
  });
  const mixed = filter.check(packetBytes(subscribePacket("nara/#", "#")));
  expect(mixed.action === "answer" && parse(mixed.packet)).toMatchObject({
    cmd: "suback",
    messageId: 7,
    granted: [0x80, 0x80],
  });
});

test("subscriptions are counted over the whole session", () => {
  const filter = createConnectedFilter();
  const actions = Array.from(
    { length: plazaClientLimits.maxFilters + 1 },
    () => filter.check(packetBytes(subscribePacket("nara/#"))).action,
  );
  expect(actions.filter((action) => action === "forward").length).toBe(
    plazaClientLimits.maxFilters,
  );
  expect(actions.at(-1)).toBe("cut");
});

test("the filters of a client have at most 2 KB together, because the broker keeps several copies of each", () => {
  const filter = createConnectedFilter();
  const subscribe = (index: number): string =>
    filter.check(packetBytes(subscribePacket(`nara/${index}/${"a".repeat(283)}`))).action;
  const actions = Array.from({ length: 8 }, (_, index) => subscribe(index));
  expect(actions).toEqual([...Array(7).fill("forward"), "cut"]);
});

test("filters in UNSUBSCRIBE packets count like subscriptions", () => {
  const unsubscribePacket = (count: number): Buffer =>
    packetBytes({ cmd: "unsubscribe", messageId: 7, unsubscriptions: Array(count).fill("a") });
  const filter = createConnectedFilter();
  const { maxFilters } = plazaClientLimits;
  expect(filter.check(packetBytes(subscribePacket("nara/#"))).action).toBe("forward");
  expect(filter.check(unsubscribePacket(maxFilters - 1)).action).toBe("forward");
  expect(filter.check(unsubscribePacket(1))).toEqual({
    action: "cut",
    why: "too many subscriptions",
  });
});

test("a client that subscribes again after it has unsubscribed is disconnected", () => {
  const filter = createConnectedFilter();
  const unsubscribe = packetBytes({
    cmd: "unsubscribe",
    messageId: 8,
    unsubscriptions: ["nara/plaza/howdy"],
  });
  const actions = [
    packetBytes(subscribePacket("nara/plaza/howdy")),
    unsubscribe,
    packetBytes(subscribePacket("nara/plaza/chau")),
    packetBytes(subscribePacket("nara/plaza/howdy")),
  ].map((packet) => filter.check(packet).action);
  expect(actions).toEqual(["forward", "forward", "forward", "cut"]);
});

test("a client cannot subscribe to the same topic several times with different filters", () => {
  const filter = createConnectedFilter();
  const subscribe = (...filters: readonly string[]): string =>
    filter.check(packetBytes(subscribePacket(...filters))).action;
  expect(subscribe("nara/plaza/+", "nara/+/howdy")).toBe("answer");
  expect(subscribe("nara/plaza/+", "nara/newspaper/#")).toBe("forward");
  expect(subscribe("nara/plaza/+")).toBe("forward");
  expect(subscribe("nara/plaza/howdy")).toBe("answer");
  expect(subscribe("nara/#")).toBe("answer");
  expect(subscribe("nara/checkpoint/+")).toBe("forward");
});

test("a dropped message with QoS 1 is acknowledged, so that its sender does not repeat it", () => {
  const filter = createConnectedFilter();
  const verdict = filter.check(packetBytes(publishPacket("nara/plaza/howdy", "{}", { qos: 1 })));
  expect(verdict.action === "drop" && verdict.packet && parse(verdict.packet)).toMatchObject({
    cmd: "puback",
    messageId: 1,
  });
  expect(filter.check(packetBytes(publishPacket("nara/plaza/howdy", "{}")))).toEqual({
    action: "drop",
    why: "a message that stops Go naras",
  });
});

test("packets with wrong lengths inside are refused", () => {
  const broken = [
    [0x30, 2, 0, 40],
    [0x30, 1, 0],
    [0x30, 0],
    [0x30, 4, 0, 2, 0xc3, 0x28],
    [0x82, 2, 0, 1],
    [0x82, 5, 0, 1, 0, 9, 0x6e],
    [0x82, 6, 0, 1, 0, 1, 0x6e, 0x2f],
    [0xa2, 2, 0, 1],
    [0xa2, 5, 0, 1, 0, 9, 0x6e],
    [0xf0, 0],
    [0x00, 0],
  ];
  for (const bytes of broken) {
    const verdict = createConnectedFilter().check(Buffer.from(bytes));
    expect([bytes, verdict.action === "forward"]).toEqual([bytes, false]);
  }
  const verdict = createTestFilter().check(Buffer.from([0x10, 3, 0, 4, 0x4d]));
  expect(verdict).toEqual({ action: "cut", why: "a CONNECT that is not MQTT" });
});

test("a PUBLISH with QoS 1 that ends before its message id is refused", () => {
  const whole = packetBytes(publishPacket("nara/ledger/alice/request", "", { qos: 1 }));
  const cut = Buffer.from(whole.subarray(0, -2));
  cut[1] = cut.length - 2;
  expect(createConnectedFilter().check(cut)).toEqual({
    action: "cut",
    why: "a PUBLISH that is not MQTT",
  });
});

test("a burst is allowed, and the budget fills again with time", () => {
  let now = 0;
  const filter = createConnectedFilter(() => now);
  const howdy = (): PacketVerdict => filter.check(packetBytes(publishPacket("nara/plaza/howdy")));
  for (let count = 1; count < plazaClientLimits.packetBurst; count += 1) {
    expect(howdy().action).toBe("forward");
  }
  expect(howdy()).toEqual({ action: "cut", why: "too many messages" });
  now += 1000 / plazaClientLimits.packetsPerSecond;
  expect(howdy().action).toBe("forward");
  expect(howdy().action).toBe("cut");
});

test("a bucket never holds more than its burst", () => {
  let now = 0;
  const bucket = createTokenBucket(10, 5, () => now);
  now = 1_000_000;
  expect([bucket.take(5), bucket.take(1)]).toEqual([true, false]);
  now += 100;
  expect([bucket.take(1), bucket.take(1)]).toEqual([true, false]);
});

test("packets are found in bytes that arrive in pieces of any size", () => {
  const packets = [
    packetBytes(connectPacket({})),
    packetBytes(publishPacket("nara/plaza/howdy", Buffer.alloc(300, 7))),
    packetBytes({ cmd: "pingreq" }),
  ];
  const all = Buffer.concat(packets);
  for (const step of [1, 2, 3, 7, 100, all.length]) {
    const reader = createPacketSplitter();
    const packets: Buffer[] = [];
    for (let at = 0; at < all.length; at += step) {
      reader.push(all.subarray(at, at + step));
      for (;;) {
        const next = reader.next(1000);
        if (!next.ok || next.value === undefined) break;
        packets.push(next.value);
      }
    }
    expect([step, packets.map((packet) => packet.toString("hex"))]).toEqual([
      step,
      packets.map((packet) => packet.toString("hex")),
    ]);
  }
});

test("a packet length of more than four bytes is refused", () => {
  const reader = createPacketSplitter();
  reader.push(Buffer.from([0x30, 0xff, 0xff, 0xff, 0xff, 1]));
  expect(reader.next(1000)).toEqual({ ok: false, refusal: "what came is not MQTT" });
});

test("messages can be published to topics of nara only", () => {
  const yes = [
    "nara/plaza/hey_there",
    "nara/plaza/chau",
    "nara/plaza/howdy",
    "nara/plaza/social",
    "nara/plaza/journey_complete",
    "nara/plaza/stash_refresh",
    "nara/newspaper/alice",
    "nara/newspaper/ñandú.7_x-y",
    "nara/ledger/alice/request",
    "nara/ledger/alice/response",
    "nara/checkpoint/propose",
    "nara/checkpoint/vote",
    "nara/checkpoint/final",
  ];
  const no = [
    "",
    "nara",
    "nara/plaza",
    "nara/plaza/other",
    "nara/newspaper/",
    "nara/newspaper/a b",
    "nara/newspaper/a/b",
    "nara/newspaper/+",
    "nara/ledger/alice",
    "nara/ledger/alice/other",
    "nara/ledger/alice/request/x",
    "nara/checkpoint/propose/x",
    "Nara/plaza/howdy",
    "/nara/plaza/howdy",
    "$SYS/x",
    `nara/newspaper/${"a".repeat(64)}`,
  ];
  expect(yes.filter((topic) => !mayPublish(topic))).toEqual([]);
  expect(no.filter(mayPublish)).toEqual([]);
});

test("only filters inside nara/# can be subscribed to", () => {
  const yes = ["nara/#", "nara/+", "nara/plaza/+", "nara/newspaper/#", "nara/ledger/+/request"];
  const no = ["#", "+/#", "nara", "+/plaza", "$share/x/nara/#", "nara/#/x", "nara/a#", "nara/a+/x"];
  expect(yes.filter((filter) => !maySubscribe(filter))).toEqual([]);
  expect(no.filter(maySubscribe)).toEqual([]);
  expect(maySubscribe("nara/a/b/c/d")).toBe(false);
});

test("two filters overlap if there is a topic that both match", () => {
  const cases: readonly [string, string, boolean][] = [
    ["nara/plaza/howdy", "nara/plaza/howdy", true],
    ["nara/plaza/howdy", "nara/plaza/chau", false],
    ["nara/plaza/+", "nara/+/chau", true],
    ["nara/plaza/+", "nara/newspaper/+", false],
    ["nara/plaza/+", "nara/plaza", false],
    ["nara/plaza/#", "nara/plaza", true],
    ["nara/#", "nara/ledger/+/request", true],
  ];
  for (const [one, other, expected] of cases) {
    expect([one, other, overlap(one, other), overlap(other, one)]).toEqual([
      ...[one, other, expected, expected],
    ]);
  }
});
