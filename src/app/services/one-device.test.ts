import { expect, onTestFinished, test } from "vitest";
import { createAppNetwork } from "../../../tests/support/app-network.ts";
import { onlineStates } from "../../../tests/support/network.ts";
import { fromUtf8, utf8 } from "../../nara/codec/utf8.ts";
import type { AppNara } from "../app-nara.ts";

/** Creates a plaza on which alice can run her soul on several devices, while bob observes. */
function setUp() {
  const network = createAppNetwork();
  const { broker, join } = network;
  onTestFinished(() => expect(network.errors).toEqual([]));
  const replaced: string[] = [];
  const open = (device: string, options: Parameters<typeof join>[1] = {}): AppNara => {
    const nara = join("alice", {
      device,
      onReplaced: () => {
        replaced.push(device);
        void nara.stopWithoutChau();
      },
      ...options,
    });
    return nara;
  };
  const openings = () => broker.traffic.filter(({ topic }) => topic.startsWith("nara/opening/"));
  return { ...network, replaced, open, openings };
}

test("the device that opened a soul last takes over, and neighbours see no restart", async () => {
  const { clock, join, open, replaced, published } = setUp();
  const bob = join("bob");
  open("laptop");
  await clock.pass({ minutes: 2 });
  const phone = open("phone");
  await clock.pass({ seconds: 20 });
  expect(replaced).toEqual(["laptop"]);
  expect(phone.runtime.plaza().state).toBe("open");
  await clock.pass({ minutes: 6 });
  expect(published("nara/plaza/chau")).toEqual([]);
  expect(onlineStates(bob)).toEqual({ alice: "ONLINE" });
  expect(bob.view().neighbours[0]?.restarts).toBe(0);

  open("laptop again");
  await clock.pass({ seconds: 20 });
  expect(replaced).toEqual(["laptop", "phone"]);
  expect(bob.view().neighbours[0]?.restarts).toBe(0);
});

test("a nara that moves to another device keeps its start time", async () => {
  const { clock, join, open } = setUp();
  join("bob");
  const laptop = open("laptop");
  await clock.pass({ minutes: 10 });
  const { lastStartAtMs } = laptop.view().me;
  const phone = open("phone", { earlierLife: laptop.life() });
  await clock.pass({ seconds: 20 });
  expect(phone.view().me).toMatchObject({ lastStartAtMs, booting: true });
  await clock.pass({ minutes: 6 });
  expect(phone.view().me).toMatchObject({ lastStartAtMs, booting: false });
});

test("a nara that moves to another device still knows who went offline earlier", async () => {
  const { clock, join, open } = setUp();
  join("bob");
  const carol = join("carol");
  const laptop = open("laptop");
  await clock.pass({ minutes: 3 });
  await Promise.all([carol.stop(), clock.pass({ minutes: 1 })]);
  const phone = open("phone", { earlierLife: laptop.life() });
  await Promise.all([phone.restoreEvents(laptop.dumpEvents()), clock.pass({ seconds: 30 })]);
  expect(onlineStates(phone)).toEqual({ bob: "ONLINE", carol: "OFFLINE" });
});

test("a disconnected device stops on reconnect if another device has taken over", async () => {
  const { clock, open, replaced, broker } = setUp();
  open("laptop");
  await clock.pass({ minutes: 1 });
  broker.cut("laptop");
  await clock.pass({ seconds: 1 });
  open("phone");
  await clock.pass({ minutes: 1 });
  expect(replaced).toEqual(["laptop"]);
});

test("replayed messages stop no device", async () => {
  const { clock, open, openings, broker, replaced } = setUp();
  open("laptop");
  await clock.pass({ minutes: 1 });
  open("phone");
  await clock.pass({ minutes: 1 });
  expect(replaced).toEqual(["laptop"]);
  const recorded = openings();
  open("laptop again");
  await clock.pass({ minutes: 1 });
  expect(replaced).toEqual(["laptop", "phone"]);
  for (const { topic, payload } of [...recorded, ...openings()]) broker.inject(topic, payload);
  await clock.pass({ minutes: 5 });
  expect(replaced).toEqual(["laptop", "phone"]);
});

test("messages without the soul's signature are dropped", async () => {
  const { clock, open, openings, broker, replaced } = setUp();
  const laptop = open("laptop");
  await clock.pass({ seconds: 10 });
  const [own] = openings();
  const { opening, signature } = JSON.parse(fromUtf8(own!.payload));
  const forged = { opening: "another", ageMs: 0, replaces: opening, signature };
  broker.inject(own!.topic, utf8(JSON.stringify(forged)));
  broker.inject(own!.topic, utf8(JSON.stringify({ ...forged, signature: "" })));
  await clock.pass({ seconds: 10 });
  expect(replaced).toEqual([]);
  expect(laptop.runtime.drops.of("invalid_signature")).toBe(1);
  expect(laptop.runtime.drops.of("unsigned")).toBe(1);
});

test("if two devices open the soul simultaneously, exactly one keeps running", async () => {
  const { clock, open, replaced } = setUp();
  open("laptop");
  open("phone");
  await clock.pass({ minutes: 5 });
  expect(replaced).toHaveLength(1);
});

test("with a device switch every second, the latest device always takes over", async () => {
  const { clock, open, replaced } = setUp();
  for (const device of ["a", "b", "c", "d", "e"]) {
    open(device);
    await clock.pass({ seconds: 1 });
  }
  await clock.pass({ minutes: 5 });
  expect(replaced).toEqual(["a", "b", "c", "d"]);
});
