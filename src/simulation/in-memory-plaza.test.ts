import { expect, test } from "vitest";
import { plazaAcceptance } from "../adapters/plaza/plaza-acceptance.ts";
import type { Clock } from "../nara/base/ports.ts";
import { createInMemoryPlaza, topicMatches } from "./in-memory-plaza.ts";

plazaAcceptance("a plaza in memory", async () => {
  const memory = createInMemoryPlaza();
  const deserted = createInMemoryPlaza();
  deserted.down();
  const rejecting = createInMemoryPlaza();
  rejecting.rejectWith("wrong username or password");
  return {
    plaza: memory.plaza,
    unreachable: deserted.plaza,
    rejecting: rejecting.plaza,
    seen: () =>
      memory.traffic.map(({ from, topic, payload, qos }) => ({
        clientId: from,
        topic,
        payload,
        qos,
        retain: false,
      })),
    hasPersistentSession: (clientId) => (memory.clients().includes(clientId) ? false : undefined),
    retain: async (topic, payload) => memory.inject(topic, payload, { retained: true }),
    cut: (clientId) => memory.cut(clientId),
    stop: async () => memory.down(),
  };
});

test("topic filters match as MQTT specifies", () => {
  const matches: readonly (readonly [string, string, boolean])[] = [
    ["nara/plaza/howdy", "nara/plaza/howdy", true],
    ["nara/plaza/howdy", "nara/plaza/howdy/x", false],
    ["nara/+/howdy", "nara/plaza/howdy", true],
    ["nara/+", "nara/plaza/howdy", false],
    ["nara/#", "nara", true],
    ["nara/#", "nara/newspaper/alice", true],
    ["#", "nara/newspaper/alice", true],
    ["#", "$SYS/uptime", false],
    ["+/uptime", "$SYS/uptime", false],
    ["nara/newspaper/+", "nara/newspaper/", true],
  ];
  for (const [filter, topic, expected] of matches) {
    expect([filter, topic, topicMatches(filter, topic)]).toEqual([filter, topic, expected]);
  }
});

test("latency is simulated on the injected clock", async () => {
  const tasks: { delayMs: number; task: () => void }[] = [];
  const clock: Clock = {
    nowNs: () => 0n,
    monotonicMs: () => 0,
    after: (delayMs, task) => {
      tasks.push({ delayMs, task });
      return () => {};
    },
    yieldToEventLoop: async () => {},
  };
  const memory = createInMemoryPlaza({ clock, latencyMs: 40 });
  const received: string[] = [];
  const link = memory.plaza.connect({
    clientId: "alice",
    onOpen: () => received.push("open"),
    onFrame: (frame) => received.push(frame.topic),
    onClosed: () => received.push("closed"),
  });
  const run = (): number[] =>
    tasks.splice(0).map(({ delayMs, task }) => {
      task();
      return delayMs;
    });
  expect(received).toEqual([]);
  expect(run()).toEqual([40]);
  expect(received).toEqual(["open"]);
  await link.subscribe("nara/#");
  run();
  memory.inject("nara/plaza/howdy", new Uint8Array([1]));
  expect(received).toEqual(["open"]);
  expect(run()).toEqual([40]);
  expect(received).toEqual(["open", "nara/plaza/howdy"]);
});
