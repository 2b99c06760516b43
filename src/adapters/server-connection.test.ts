import { expect, test } from "vitest";
import { createListeners } from "../nara/base/listeners.ts";
import { createInMemoryPlaza } from "../nara/testing/in-memory-plaza.ts";
import { createVirtualClock } from "../nara/testing/virtual-clock.ts";
import { subscribingAfterWelcome } from "./server-connection.ts";

/** Connects and subscribes. @param address that of the tunnel; "" before its first welcome */
async function subscribe(address: string) {
  const clock = createVirtualClock();
  const changes = createListeners<void>();
  const mesh = { address: () => address, onChange: changes.add };
  const plaza = subscribingAfterWelcome(createInMemoryPlaza({ clock }).plaza, mesh, clock);
  const link = plaza.connect({ clientId: "alice", onOpen() {}, onFrame() {}, onClosed() {} });
  await clock.pass({ ms: 10 });
  const state = { isSubscribed: false };
  void link.subscribe("nara/#").then((isSubscribed) => Object.assign(state, { isSubscribed }));
  await clock.pass({ seconds: 4 });
  return { clock, changes, state };
}

test("a nara hears nothing on the plaza before the relay has welcomed or refused it", async () => {
  const { clock, changes, state } = await subscribe("");
  expect(state.isSubscribed).toBe(false);
  changes.notify();
  await clock.pass({ ms: 10 });
  expect(state.isSubscribed).toBe(true);
});

test("a relay that never answers does not keep a nara from the plaza", async () => {
  const { clock, state } = await subscribe("");
  await clock.pass({ seconds: 7 });
  expect(state.isSubscribed).toBe(true);
});

test("a nara that has had a welcome does not wait", async () => {
  expect((await subscribe("relay.example:7500")).state.isSubscribed).toBe(true);
});
