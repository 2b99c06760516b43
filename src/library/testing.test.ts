import { expect, test } from "vitest";
import { unwrap } from "../nara/testing/unwrap.ts";
import { command, ephemeral, meshRequest, ok, service, shortText, text } from "./index.ts";
import { createTestNetwork } from "./testing.ts";

const shout = ephemeral("shout", text, {
  topic: "nara/custom/shout",
  perMinute: 100,
  maxAgeMs: 60_000,
});

const probe = service({
  name: "probe",
  messages: [shout],
  setup(nara) {
    const heard: string[] = [];
    let ticks = 0;
    nara.on(shout, ({ payload }) => {
      heard.push(payload);
      nara.viewChanged();
    });
    const tick = () => {
      ticks += 1;
      nara.viewChanged();
    };
    const run = async (words: string) => ok(void nara.emit(shout, words));
    return {
      start: () => void nara.every(() => 1000, tick),
      views: { heard: () => [...heard], ticks: () => ticks },
      commands: { shout: command({ takes: [shortText], sends: true, run }) },
    };
  },
});

async function startTwo(seed?: number) {
  const network = createTestNetwork(seed);
  const alice = await network.join({ services: [probe] });
  const bob = await network.join({ services: [probe], nickname: "Bob" });
  const reaches = async (from: typeof alice, to: typeof alice) => {
    const words = `at ${network.clock.monotonicMs()}`;
    await from.shout(words);
    await network.clock.pass({ seconds: 1 });
    return to.view().heard.includes(words);
  };
  return { network, alice, bob, reaches };
}

test("a partition stops broadcasts and requests until it heals, even across a restart", async () => {
  const { network, alice, bob, reaches } = await startTwo();
  const heal = network.partition([bob]);
  expect(await reaches(bob, alice)).toBe(false);
  expect((await network.run(alice.play(bob.name, "rock"))).ok).toBe(false);
  const restarted = await network.restart(bob);
  expect(await reaches(restarted, alice)).toBe(false);
  heal();
  expect(await reaches(restarted, alice)).toBe(true);
});

test("mail needs neither links nor the plaza, but waits like timers while a nara sleeps", async () => {
  const { network, alice, bob } = await startTwo();
  network.partition([alice], [bob]);
  network.cutPlaza();
  await unwrap(network.run(bob.acceptInvitation((await unwrap(alice.invite())).url)));
  await network.clock.pass({ seconds: 10 });
  const wake = network.sleep(bob);
  const { ticks } = bob.view();
  await unwrap(network.run(alice.writeLetter(bob.key, "hello")));
  await network.clock.pass({ seconds: 10 });
  expect(bob.view()).toMatchObject({ ticks, friends: { unreadLetters: 0 } });
  wake();
  await network.clock.pass({ seconds: 10 });
  expect(bob.view().friends.unreadLetters).toBe(1);
});

test("a link can fail in one direction", async () => {
  const { network, alice, bob, reaches } = await startTwo();
  network.impair({ from: alice, to: bob, loss: 1 });
  expect([await reaches(alice, bob), await reaches(bob, alice)]).toEqual([false, true]);
});

test("the seed determines which messages are lost and reordered", async () => {
  const hear = async (seed: number) => {
    const { network, alice, bob } = await startTwo(seed);
    network.impair({ loss: 0.3, maxDelayMs: 500 });
    for (const letter of "abcdefghijkl") await alice.shout(letter);
    await network.clock.pass({ seconds: 1 });
    return bob.view().heard;
  };
  const heard = await hear(1);
  expect(heard.length).toBeLessThan(12);
  expect(heard).not.toEqual(heard.toSorted());
  expect(await hear(1)).toEqual(heard);
  expect(await hear(2)).not.toEqual(heard);
});

test("a broadcast that arrives twice is handled once", async () => {
  const { network, alice, bob, reaches } = await startTwo();
  const dropped: string[] = [];
  bob.trace(({ entries }) => {
    for (const entry of entries) if (entry.type === "dropped") dropped.push(entry.reason);
  });
  network.impair({ duplicates: 1 });
  await reaches(alice, bob);
  expect(bob.view().heard).toHaveLength(1);
  expect(dropped).toContain("duplicate");
});

test("a nara returns to the plaza when the last of its outages has ended", async () => {
  const { network, alice, bob } = await startTwo();
  const connected: boolean[][] = [];
  for (const end of [network.cutPlaza(), network.cutPlaza(), network.cutPlaza(bob)]) {
    end();
    await network.clock.pass({ seconds: 35 });
    connected.push([alice, bob].map((nara) => nara.view().plaza.state === "open"));
  }
  expect(connected).toEqual([
    [false, false],
    [true, false],
    [true, true],
  ]);
});

test("a slow clock makes messages look expired, even after a restart", async () => {
  const { network, alice, bob, reaches } = await startTwo();
  network.skewClock(bob, -3_600_000);
  const restarted = await network.restart(bob);
  expect(await reaches(restarted, alice)).toBe(false);
  network.skewClock(restarted, 0);
  expect(await reaches(restarted, alice)).toBe(true);
});

test("a crash is silent, and a restart keeps only the soul, options and stored data", async () => {
  const { network, alice, bob, reaches } = await startTwo();
  await reaches(alice, bob);
  await unwrap(network.run(bob.setSyncEnabled(false)));
  await unwrap(network.run(bob.writeNote("stored")));
  void bob.writeNote("too late");
  network.crash(bob);
  const { ticks } = bob.view();
  await network.clock.pass({ seconds: 5 });
  expect(bob.view().ticks).toBe(ticks);
  expect(alice.view().neighbours).toMatchObject([{ online: "ONLINE" }]);

  network.partition([bob]);
  const restarted = await network.restart(bob);
  expect(restarted.soul).toBe(bob.soul);
  expect(restarted.view()).toMatchObject({
    heard: [],
    neighbours: [],
    preferences: { nickname: "Bob" },
  });
  expect((await unwrap(network.run(restarted.readNote()))).note?.text).toBe("stored");
});

test("invalid faults are rejected", () => {
  const network = createTestNetwork();
  const nara = network.create();
  expect(() => network.crash(createTestNetwork().create())).toThrow("of this test network");
  expect(() => network.partition()).toThrow("array of naras");
  expect(() => network.partition([nara], [nara])).toThrow("only once");
  expect(() => network.impair({ loss: 30 })).toThrow('"loss" must be a number from 0 to 1');
  expect(() => network.skewClock(nara, Number.NaN)).toThrow("finite number");
  network.crash(nara);
  expect(() => network.sleep(nara)).toThrow("has crashed");
});

test.each([0, 1])(
  "a repeated request succeeds, with a duplication rate of %i",
  async (duplicates) => {
    const limits = { perMinute: 10, maxAgeMs: 60_000 };
    const ping = meshRequest("echo:ping", text, {
      ...limits,
      response: meshRequest("echo:pong", text, limits),
    });
    const echo = service({
      name: "echo",
      messages: [ping],
      setup(nara) {
        nara.onRequest(ping, ({ payload }) => payload);
        const run = (name: string) =>
          nara.request(ping, "hi", { to: nara.contact(name)!, timeoutMs: 1000 });
        return { commands: { ping: command({ takes: [shortText], sends: true, run }) } };
      },
    });
    const network = createTestNetwork();
    const alice = await network.join({ services: [echo] });
    const bob = await network.join({ services: [echo] });
    network.impair({ duplicates });
    const send = () => network.run(alice.ping(bob.name));
    expect([await send(), await send()]).toMatchObject([{ ok: true }, { ok: true }]);
    network.partition([bob]);
    expect(await send()).toMatchObject({
      error: { code: "timed-out", message: expect.any(String) },
    });
  },
);

test("no handler gets a blocked nara's broadcast until the block is lifted", async () => {
  const { network, alice, bob, reaches } = await startTwo();
  for (const isBlocked of [true, false]) {
    expect((await network.run(alice.block(bob.key, bob.name, isBlocked))).ok).toBe(true);
    expect(await reaches(bob, alice)).toBe(!isBlocked);
  }
});

test("a program's cooldown for teases outlasts its restart", async () => {
  const { network, alice, bob } = await startTwo();
  expect((await network.run(alice.tease(bob.name))).ok).toBe(true);
  const restarted = await network.restart(alice);
  await network.clock.pass({ seconds: 5 });
  expect(await network.run(restarted.tease(bob.name))).toMatchObject({
    error: { code: "tease-cooldown" },
  });
});
