import { expect, test } from "vitest";
import { createListeners } from "../nara/base/listeners.ts";
import { createInMemoryPlaza } from "../simulation/in-memory-plaza.ts";
import { createSeededRandom } from "../simulation/seeded-random.ts";
import { createVirtualClock } from "../simulation/virtual-clock.ts";
import { signedOffReason } from "../tunnel/handshake.ts";
import type { TunnelCloseReason } from "./mesh/open-tunnel.ts";
import { plazaAfterWelcome } from "./server-connection.ts";

/**
 * Connects through a fake tunnel.
 * @param address the tunnel's mesh address, or undefined before the relay's first welcome message
 */
async function connect(address: string | undefined, unreachableReason = "no tunnel") {
  const clock = createVirtualClock();
  const changes = createListeners<void>();
  const villages = [createInMemoryPlaza({ clock }).plaza, createInMemoryPlaza({ clock }).plaza];
  const plazaIn = (village: number) => villages[village - 1] ?? expect.fail("no such village");
  let village = 1;
  let lastCloseReason: TunnelCloseReason = "lost";
  const mesh = {
    address: () => address,
    village: () => village,
    onChange: changes.add,
    nameRefusal: () => undefined,
    unreachableReason: () => unreachableReason,
    lastCloseReason: () => lastCloseReason,
  };
  const events: string[] = [];
  const plaza = plazaAfterWelcome(plazaIn, mesh, { clock, random: createSeededRandom(1) });
  const join = () =>
    plaza.connect({
      clientId: "alice",
      onOpen: () => void events.push("open"),
      onFrame: ({ topic }) => void events.push(topic),
      onClosed: ({ retryAfterMs }) => void events.push(retryAfterMs ? "waiting" : "closed"),
    });
  const link = join();
  const reconnect = async (): Promise<void> => {
    join();
    await clock.pass({ seconds: 1 });
  };
  await clock.pass({ seconds: 4 });
  const welcomeTo = async (assigned: number): Promise<void> => {
    [address, village, lastCloseReason] = ["alice@relay.example", assigned, "lost"];
    changes.notify();
    await clock.pass({ seconds: 1 });
  };
  const closeTunnel = async (reason: TunnelCloseReason): Promise<void> => {
    lastCloseReason = reason;
    changes.notify();
    await clock.pass({ seconds: 1 });
  };
  return { clock, plazaIn, link, noticed: events, welcomeTo, closeTunnel, reconnect };
}

test("a nara joins only the village that the relay assigns", async () => {
  const { clock, plazaIn, link, noticed, welcomeTo } = await connect(undefined);
  expect(noticed).toEqual([]);
  await welcomeTo(2);
  void link.subscribe("nara/#");
  for (const village of [1, 2]) {
    const bob = plazaIn(village).connect({
      clientId: "bob",
      onOpen() {},
      onFrame() {},
      onClosed() {},
    });
    await clock.pass({ seconds: 1 });
    bob.publish(`nara/village-${village}`, new Uint8Array(), 0);
  }
  await clock.pass({ seconds: 1 });
  expect(noticed).toEqual(["open", "nara/village-2"]);
});

test("without a welcome, the plaza opens after a timeout, and closes if another village is assigned later", async () => {
  const { clock, noticed, welcomeTo } = await connect(undefined);
  await clock.pass({ seconds: 57 });
  expect(noticed).toEqual(["open"]);
  await welcomeTo(2);
  expect(noticed).toEqual(["open", "closed"]);
});

test.for([
  ["lost", []],
  ["handshake-failed", []],
  ["overloaded", ["closed"]],
  ["rejected", ["open"]],
] as const)(
  "if the first tunnel closes as %s, the plaza of the first village reports %j",
  async ([reason, state]) => {
    const { noticed, closeTunnel } = await connect(undefined);
    await closeTunnel(reason);
    expect(noticed).toEqual(state);
  },
);

test("a nara that has already received a welcome does not wait", async () => {
  expect((await connect("alice@relay.example")).noticed).toEqual(["open"]);
});

test("a new nara never falls back to the first village while the server is busy", async () => {
  const { clock, noticed, closeTunnel, welcomeTo, reconnect } = await connect(undefined);
  await closeTunnel("busy");
  await clock.pass({ minutes: 10 });
  await reconnect();
  await welcomeTo(2);
  await reconnect();
  expect(noticed).toEqual(["waiting", "waiting", "open"]);
});

test("a returning nara waits for a busy server, but rejoins its plaza before it is missed", async () => {
  const { clock, link, noticed, closeTunnel, reconnect } = await connect("alice@relay.example");
  void link.close();
  await clock.pass({ seconds: 1 });
  await closeTunnel("busy");
  await reconnect();
  await clock.pass({ seconds: 90 });
  await reconnect();
  expect(noticed).toEqual(["open", "closed", "waiting", "open"]);
});

test("a nara that has been signed off stays off the plaza, without calling the server busy", async () => {
  expect((await connect("alice@relay.example", signedOffReason)).noticed).toEqual(["closed"]);
});
