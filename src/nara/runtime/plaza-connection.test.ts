import { expect, test } from "vitest";
import { createInMemoryPlaza } from "../../simulation/in-memory-plaza.ts";
import { createSeededRandom } from "../../simulation/seeded-random.ts";
import { createVirtualClock } from "../../simulation/virtual-clock.ts";
import type { PlazaFrame } from "../base/ports.ts";
import { utf8 } from "../codec/utf8.ts";
import { createPlazaConnection, type PlazaView } from "./plaza-connection.ts";

function alice(filters: readonly string[] = ["nara/plaza/howdy", "nara/newspaper/#"]) {
  const clock = createVirtualClock();
  const broker = createInMemoryPlaza({ clock });
  const states: PlazaView[] = [];
  const frames: PlazaFrame[] = [];
  const rejected: string[] = [];
  let opened = 0;
  const connection = createPlazaConnection({
    plaza: broker.plaza,
    clock,
    random: createSeededRandom(7),
    clientId: "alice",
    filters,
    onFrame: (frame) => void frames.push(frame),
    onSubscribeRejected: (filter) => void rejected.push(filter),
  });
  connection.onOpen(() => opened++);
  connection.onChange((state) => states.push(state));
  return { clock, broker, connection, states, frames, rejected, opened: () => opened };
}

test("connects with the nara's name as client id, and is open once it has subscribed", async () => {
  const { clock, broker, connection, states, frames, opened } = alice();
  connection.start();
  await clock.advance(10);
  expect(broker.clients()).toEqual(["alice"]);
  expect(states.map(({ state }) => state)).toEqual(["connecting", "open"]);
  expect(opened()).toBe(1);
  broker.inject("nara/newspaper/bob", utf8("{}"));
  broker.inject("nara/plaza/chau", utf8("{}"));
  await clock.advance(10);
  expect(frames.map(({ topic }) => topic)).toEqual(["nara/newspaper/bob"]);
});

test("keeps reconnecting while the broker is unreachable, and reports when the outage began", async () => {
  const { clock, broker, connection, states } = alice();
  connection.start();
  await clock.advance(10);
  broker.down("gone for lunch");
  const since = connection.state();
  await clock.pass({ hours: 1 });
  const state = connection.state();
  if (state.state === "open" || since.state !== "offline") throw new Error("should be away");
  if (state.state === "offline") expect(state.sinceMs).toBe(since.sinceMs);
  const attempts = states.filter((entry) => entry.state === "connecting").length - 1;
  expect(attempts).toBeGreaterThan(3600 / 35);
  expect(attempts).toBeLessThan(3600 / 5 + 1);
  broker.up();
  await clock.pass({ seconds: 40 });
  expect(connection.state().state).toBe("open");
});

test("publishing returns false while the plaza is closed", async () => {
  const { clock, broker, connection } = alice();
  expect(connection.publish("nara/plaza/howdy", utf8("{}"), 0)).toBe(false);
  connection.start();
  await clock.advance(10);
  expect(connection.publish("nara/plaza/howdy", utf8("{}"), 0)).toBe(true);
  broker.down();
  expect(connection.publish("nara/plaza/howdy", utf8("{}"), 0)).toBe(false);
  expect(broker.traffic).toHaveLength(1);
});

test("does not reconnect after `stop`", async () => {
  const { clock, broker, connection } = alice();
  connection.start();
  await clock.advance(10);
  const stopping = connection.stop();
  await clock.advance(10);
  await stopping;
  await clock.pass({ minutes: 5 });
  expect(broker.clients()).toEqual([]);
});

test("`stop` also cancels a scheduled reconnect", async () => {
  const { clock, broker, connection, states } = alice();
  broker.down();
  connection.start();
  await clock.advance(10);
  await connection.stop();
  const before = states.length;
  await clock.pass({ minutes: 5 });
  expect(states).toHaveLength(before);
});

test("disconnects on `leave`, and reconnects on `start`", async () => {
  const { clock, broker, connection, states, opened } = alice();
  connection.start();
  await clock.advance(10);
  connection.leave();
  await clock.pass({ hours: 1 });
  expect(broker.clients()).toEqual([]);
  expect(states.at(-1)).toMatchObject({
    state: "offline",
    error: { code: "turned-off" },
    nextTryAtMs: undefined,
  });
  expect(connection.publish("nara/plaza/chau", utf8("{}"), 0)).toBe(false);
  connection.start();
  connection.start();
  await clock.advance(10);
  expect(broker.clients()).toEqual(["alice"]);
  expect(opened()).toBe(2);
});

test("reconnectNow skips the retry delay, but does not rejoin a plaza that was left", async () => {
  const { clock, broker, connection, opened } = alice();
  connection.start();
  await clock.advance(10);
  broker.down("gone for lunch");
  broker.up();
  connection.reconnectNow();
  await clock.advance(10);
  expect(opened()).toBe(2);
  connection.leave();
  connection.reconnectNow();
  await clock.pass({ minutes: 1 });
  expect(opened()).toBe(2);
});
