import { expect, test } from "vitest";
import { createListeners } from "../nara/base/listeners.ts";
import { createInMemoryPlaza } from "../nara/testing/in-memory-plaza.ts";
import { createVirtualClock } from "../nara/testing/virtual-clock.ts";
import type { TunnelEnd } from "./mesh/tunnel-client.ts";
import { plazaAfterWelcome } from "./server-connection.ts";

/** @param address that of the tunnel; "" before its first welcome */
async function connect(address: string) {
  const clock = createVirtualClock();
  const changes = createListeners<void>();
  const villages = [createInMemoryPlaza({ clock }).plaza, createInMemoryPlaza({ clock }).plaza];
  const plazaIn = (village: number) => villages[village - 1] ?? expect.fail("no such village");
  let village = 1;
  let lastEnd: TunnelEnd = "lost";
  const mesh = {
    ...{ address: () => address, village: () => village, onChange: changes.add },
    ...{ trouble: () => "no tunnel", lastEnd: () => lastEnd },
  };
  const noticed: string[] = [];
  const link = plazaAfterWelcome(plazaIn, mesh, clock).connect({
    clientId: "alice",
    onOpen: () => void noticed.push("open"),
    onFrame: ({ topic }) => void noticed.push(topic),
    onClosed: () => void noticed.push("closed"),
  });
  await clock.pass({ seconds: 4 });
  const welcomeTo = async (named: number): Promise<void> => {
    [address, village] = ["relay.example:7500", named];
    changes.notify();
    await clock.pass({ seconds: 1 });
  };
  const refuse = async (how: TunnelEnd): Promise<void> => {
    lastEnd = how;
    changes.notify();
    await clock.pass({ seconds: 1 });
  };
  return { clock, plazaIn, link, noticed, welcomeTo, refuse };
}

test("a nara joins the village that the relay names, and none before", async () => {
  const { clock, plazaIn, link, noticed, welcomeTo } = await connect("");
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

test("a relay that is late does not keep a nara from the plaza, but can call it away", async () => {
  const { clock, noticed, welcomeTo } = await connect("");
  await clock.pass({ seconds: 57 });
  expect(noticed).toEqual(["open"]);
  await welcomeTo(2);
  expect(noticed).toEqual(["open", "closed"]);
});

test.for([
  ["lost", []],
  ["put off", ["closed"]],
  ["refused", ["open"]],
] as const)(
  "if its first tunnel is %s, a nara notices of the first village: %j",
  async ([how, state]) => {
    const { noticed, refuse } = await connect("");
    await refuse(how);
    expect(noticed).toEqual(state);
  },
);

test("a nara that has had a welcome does not wait", async () => {
  expect((await connect("relay.example:7500")).noticed).toEqual(["open"]);
});
