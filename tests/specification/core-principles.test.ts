import { describe, expect, test } from "vitest";
import type { Personality } from "../../src/nara/base/appearance.ts";
import type { SyncEvent } from "../../src/nara/events/sync-event.ts";
import type { Nara } from "../../src/nara/nara.ts";
import { createProjections } from "../../src/nara/projections/projections.ts";
import { unlimited } from "../../src/nara/testing/unlimited-clout.ts";
import {
  bob,
  createAttackedNara,
  nowNs,
  nowS,
  secondsNs,
  teasePayload,
} from "../attacks/attacked-nara.ts";
import { createFastNetwork, teasesOf } from "./support.ts";

const sociable: Personality = { agreeableness: 20, sociability: 90, chill: 10 };
const veryChill: Personality = { agreeableness: 80, sociability: 30, chill: 95 };

/** Ten teases by bob, one a second, oldest first. */
const teases = (reason = "comeback"): SyncEvent[] =>
  Array.from({ length: 10 }, (_, index) =>
    bob.signEvent(
      "social",
      { ...teasePayload, actor: "bob", reason },
      nowNs - secondsNs(10 - index),
    ),
  );

/** Returns bob's clout according to a nara that has received `events`. */
async function cloutAfter(
  events: readonly SyncEvent[],
  personality = sociable,
  laterS = 0,
): Promise<number> {
  const nara = createAttackedNara({ personality });
  const { clout } = createProjections(nara.ledger, { soulText: "soul", personality }, unlimited);
  await nara.ingest(events);
  return clout.scores(Number(nowS) + laterS).get("bob") ?? 0;
}

/** Lets ana tease ben, and then stops ana. */
async function teaseAndLeave() {
  const { clock, join } = createFastNetwork();
  const startAna = () => join("ana", { meshIp: "100.64.0.1" });
  const startBen = () => join("ben", { meshIp: "100.64.0.2" });
  const [ana, ben] = [startAna(), startBen()];
  await clock.pass({ minutes: 1 });
  void ana.tease("ben", "comeback");
  await clock.pass({ minutes: 6 });
  const [teaseId] = teasesOf(ana, "ana");
  expect(teaseId).toBeDefined();
  const { startTimeS } = ana.life();
  void ana.stop();
  await clock.pass({ seconds: 10 });
  return { clock, join, ben, startAna, startBen, teaseId, startTimeS };
}

/** Starts a newcomer after ana's last events have become too old for zines. */
async function joinAfterAnaLeft(name: string) {
  const { clock, join, ben } = await teaseAndLeave();
  await clock.pass({ minutes: 6 });
  const newcomer = join(name, { meshIp: "100.64.0.3" });
  await clock.pass({ minutes: 2 });
  expect(trinityOfAna(ben).uptimeMinutes).toBe(7);
  return { ben, newcomer };
}

function trinityOfAna(observer: Nara) {
  const { startTimeS, restarts, totalUptimeS } = observer.runtime.lives.lifeOf("ana");
  return { startTimeS, restarts, uptimeMinutes: Math.round(totalUptimeS / 60) };
}

describe("Memory is Social", () => {
  test("a nara starts with an empty memory, and recovers its past from a peer", async () => {
    const { clock, startAna, teaseId, startTimeS } = await teaseAndLeave();
    const ana = startAna();
    expect(ana.runtime.ledger.count()).toBe(0);
    await clock.pass({ minutes: 3 });
    expect(teasesOf(ana, "ana")).toContain(teaseId);
    expect(ana.life()).toMatchObject({ startTimeS, restarts: 1 });
  });

  test("what no running nara remembers is gone", async () => {
    const { clock, ben, startAna, startBen, teaseId } = await teaseAndLeave();
    void ben.stop();
    await clock.pass({ seconds: 10 });
    const naras = [startAna(), startBen()];
    await clock.pass({ minutes: 3 });
    for (const nara of naras) {
      expect(teasesOf(nara, "ana")).not.toContain(teaseId);
      expect(nara.life().restarts).toBe(0);
    }
  });
});

describe("Derived State", () => {
  test("replaying the same events gives the same clout, in any order and with duplicates", async () => {
    const clout = await cloutAfter(teases());
    expect(clout).not.toBe(0);
    expect(await cloutAfter([...teases().reverse(), ...teases()])).toBeCloseTo(clout, 9);
  });

  test("a nara derives the life of a peer that it has never met from the events of a witness", async () => {
    const { ben, newcomer } = await joinAfterAnaLeft("dora");
    expect(trinityOfAna(newcomer)).toEqual(trinityOfAna(ben));
  });
});

describe("Subjective Truth", () => {
  test("personality shapes opinions: the same events give different clout", async () => {
    expect(await cloutAfter(teases(), veryChill)).not.toBeCloseTo(
      await cloutAfter(teases(), sociable),
    );
  });

  test("local history shapes opinions: the same personality with fewer events gives different clout", async () => {
    expect(await cloutAfter(teases().slice(5))).not.toBeCloseTo(await cloutAfter(teases()));
  });

  test("personality decides what is remembered: a very chill nara ignores random teases", async () => {
    const ingestAs = (personality: Personality) =>
      createAttackedNara({ personality }).ingest(teases("random"));
    expect(await ingestAs(sociable)).toEqual({ added: 10, dropped: {} });
    expect(await ingestAs(veryChill)).toEqual({ added: 0, dropped: { filtered: 10 } });
  });

  test("TestPersonality_Filtering (differs): a very chill nara stores status changes, so its uptimes are right", async () => {
    const { ben, newcomer } = await joinAfterAnaLeft("lena");
    expect(ben.neighbour(newcomer.name)?.status.personality.chill).toBeGreaterThan(85);
    expect(trinityOfAna(newcomer)).toEqual(trinityOfAna(ben));
  });
});

describe("Hazy Memory", () => {
  test("a full ledger forgets old events, and the opinions that rested on them", async () => {
    const nara = createAttackedNara({ capacity: 4 });
    const projections = createProjections(
      nara.ledger,
      { soulText: "soul", personality: sociable },
      unlimited,
    );
    await nara.ingest(teases());
    expect(nara.ledger.events()).toEqual(teases().slice(-4));
    expect(projections.teases.givenByName().get("bob")).toBe(4);
  });

  test("clout fades with time", async () => {
    const afterWeek = await cloutAfter(teases(), sociable, 7 * 86_400);
    expect(afterWeek).toBeLessThan((await cloutAfter(teases())) / 2);
  });
});
