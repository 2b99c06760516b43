import { expect, test } from "vitest";
import { accept } from "../../nara/base/outcome.ts";
import { chosenQuip } from "../../nara/events/quips.ts";
import { newSyncEvent, type SyncEvent } from "../../nara/events/sync-event.ts";
import { noLife } from "../../nara/neighbours/life-record.ts";
import type { Neighbour } from "../../nara/neighbours/neighbour.ts";
import { zeroStatus } from "../../nara/neighbours/status.ts";
import { createSeededRandom } from "../../nara/testing/seeded-random.ts";
import { createVirtualClock } from "../../nara/testing/virtual-clock.ts";
import { createWelcome, type WelcomingResident } from "./welcome.ts";

const proven = { proof: "proven", vouchers: [], forgotten: undefined } as const;

function openServer(isQuiet = () => false, isVisitor = (_name: string) => true) {
  const clock = createVirtualClock();
  const done: string[] = [];
  const quips: number[] = [];
  const left = new Set<string>();
  const welcome = createWelcome({ clock, random: createSeededRandom(1), isQuiet, isVisitor });
  const neighbour = (other: string): Neighbour => ({
    name: other,
    status: zeroStatus,
    greetedMe: false,
    life: { ...noLife, online: left.has(other) ? "OFFLINE" : "ONLINE" },
  });
  const known: SyncEvent[] = [];
  const listeners: Parameters<WelcomingResident["runtime"]["ledger"]["onAdd"]>[0][] = [];
  for (const name of ["alice", "bob", "erin"]) {
    const ledger = {
      onAdd: (listener: (typeof listeners)[number]) => {
        listeners.push(listener);
        return () => {};
      },
      about: (other: string) => known.filter(({ emitter }) => emitter === other),
    };
    welcome.add({
      ...{ name, runtime: { ledger } },
      neighbour,
      neighbours: () => known.map(({ emitter }) => neighbour(emitter)),
      wave: async (target) => {
        done.push(`wave at ${target}`);
        return accept({ way: "direct", isKept: true });
      },
      tease: async (target, reason) => {
        quips.push(chosenQuip("newcomer", target, name));
        done.push(`${reason} tease of ${target}`);
        return accept({ way: "direct", isKept: true, words: "" });
      },
      sendPostcard: async (message) => {
        done.push(message.includes("carol") ? "postcard for carol" : message);
        return accept("id");
      },
      play: async (name, mine) => {
        done.push(`game with ${name}`);
        return accept({ name, mine, theirs: mine, outcome: "drawn" });
      },
    });
  }
  const arrive = (From: string, ageMs = 0): void => {
    const tsNs = clock.nowNs() - BigInt(ageMs) * 1_000_000n;
    const event = { ...newSyncEvent("hey-there", tsNs, { From }), emitter: From } as SyncEvent;
    known.push(event);
    for (const listener of listeners) listener({ ...proven, event });
  };
  return { clock, done, arrive, left, quips, stop: welcome.stop, nextTopic: welcome.nextTopic };
}

test("in quiet hours nobody is welcomed", async () => {
  const { clock, done, arrive } = openServer(() => true);
  arrive("carol");
  await clock.advance(60_000);
  expect(done).toEqual([]);
});

test("a newcomer is teased once, gets one postcard and one wave, and plays once", async () => {
  const { clock, done, arrive } = openServer();
  arrive("carol");
  await clock.advance(5_000);
  arrive("carol");
  expect(done).toEqual([]);
  await clock.advance(60_000);
  expect(done).toEqual([
    "newcomer tease of carol",
    "postcard for carol",
    "wave at carol",
    "game with carol",
  ]);
});

test("residents do not welcome each other, nor somebody who was here a moment ago", async () => {
  const { clock, done, arrive } = openServer();
  arrive("alice");
  arrive("dave", 60_000);
  await clock.advance(60_000);
  arrive("dave");
  await clock.advance(60_000);
  expect(done).toEqual([]);
});

test("a visitor that returns gets one tease, one postcard, one wave and one game", async () => {
  const { clock, done, arrive } = openServer();
  arrive("dave", 3_600_000);
  arrive("dave");
  await clock.advance(60_000);
  arrive("dave");
  await clock.advance(60_000);
  expect(done).toEqual(
    expect.arrayContaining([
      "game with dave",
      "wave at dave",
      expect.stringMatching(/ tease of dave$/),
      expect.stringMatching(/^welcome back, dave/),
    ]),
  );
  expect(done).toHaveLength(4);
});

test("each return begins in another way than the one before, and has another joke and postcard", async () => {
  const { clock, done, arrive } = openServer();
  arrive("dave", 3_600_000);
  let before: readonly string[] = [];
  for (let count = 0; count < 10; count++) {
    arrive("dave");
    await clock.advance(600_000);
    const deeds = done.splice(0);
    const repeated = deeds.filter((deed) => before.includes(deed));
    expect(repeated.sort()).toEqual(count === 0 ? [] : ["game with dave", "wave at dave"]);
    expect(deeds[0]).not.toBe(before[0]);
    before = deeds;
  }
});

test("a newcomer that has left again is not welcomed", async () => {
  const { clock, done, arrive, left } = openServer();
  arrive("carol");
  left.add("carol");
  await clock.advance(60_000);
  expect(done).toEqual([]);
});

test("a stopped server welcomes nobody any more", async () => {
  const { clock, done, arrive, stop } = openServer();
  arrive("carol");
  stop();
  await clock.advance(60_000);
  expect(done).toEqual([]);
});

test("newcomers get different postcards, and not the tease of the one before", async () => {
  const { clock, done, quips, arrive } = openServer();
  // With these names, the residents have a choice between teases.
  const names = Array.from({ length: 30 }, (_, at) => `guest-${at}`)
    .filter((name) => chosenQuip("newcomer", name, "alice") !== chosenQuip("newcomer", name, "bob"))
    .slice(0, 8);
  for (const name of names) {
    arrive(name);
    await clock.advance(80_000);
  }
  const postcards = done.filter((deed) => !/^(newcomer tease|wave at|game with)/.test(deed));
  expect(new Set(postcards.map((words) => words.replace(/guest-\d+/, ""))).size).toBe(8);
  expect(quips.filter((quip, at) => quip === quips[at - 1])).toEqual([]);
});

test("visitors that return get jokes that no other visitor and no daily tease had lately", async () => {
  const { clock, done, arrive, nextTopic } = openServer();
  const daily: string[] = [];
  for (let count = 0; count < 15; count++) {
    arrive(`guest-${count}`, 3_600_000);
    arrive(`guest-${count}`);
    await clock.advance(60_000);
    daily.push(nextTopic());
  }
  const welcomed = done.flatMap((deed) => /^(\w+) tease of/.exec(deed)?.[1] ?? []);
  expect(new Set([...daily, ...welcomed]).size).toBe(30);
});

test("on a joined plaza only visitors of this server are welcomed, and no postcard travels to others", async () => {
  const { clock, done, arrive } = openServer(undefined, (name) => name === "carol");
  arrive("gopher");
  arrive("carol");
  await clock.advance(60_000);
  expect(done).toEqual(["newcomer tease of carol", "wave at carol", "game with carol"]);
});
