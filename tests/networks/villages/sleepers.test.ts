/** Tests what people who are never online together see of each other, and can leave for each other. */
import fc from "fast-check";
import { expect, test } from "vitest";
import { isGestureTo } from "../../../src/app/activity/activity.ts";
import type { AppNara } from "../../../src/app/app-nara.ts";
import { social, userTeasePayload, waveOrStampPayload } from "../../../src/nara/events/social.ts";
import { unwrap } from "../../../src/nara/testing/unwrap.ts";
import { storesSocial } from "../../../src/nara/trust/personality-filter.ts";
import { createSimulatedCrypto } from "../../../src/simulation/simulated-crypto.ts";
import { createAppNetwork } from "../../support/app-network.ts";
import { createScriptedNara } from "../../support/scripted-nara.ts";
import { openSleepyVillage, type SleepyVillage } from "../../support/sleepy-village.ts";

const neighbourOn = (page: AppNara, name: string) =>
  page.view().neighbours.find((neighbour) => neighbour.name === name);

const gesturesOn = (page: AppNara) =>
  page.view().activities.filter((activity) => isGestureTo(activity, page.name));

/** Adds a person whose nara stores the teases of users, or is too chill or shy for that. */
function addPersonWho(village: SleepyVillage, countsTeases: boolean, nickname: string) {
  for (let attempt = 0; ; attempt++) {
    const person = village.addPerson(`${nickname.toLowerCase()}-${attempt}`, nickname);
    if (storesSocial(person.identity.personality, "tease", "random") === countsTeases)
      return person;
  }
}

/** Fills the residents' ledgers with more interactions than a page's window holds. */
async function bury({ server, clock }: SleepyVillage, count: number): Promise<void> {
  const [first, second] = server.residents;
  for (let index = 0; index < count; index++) {
    const payload = { type: "observation", actor: first!.name, target: second!.name };
    first!.instance().runtime.emit(social, { ...payload, reason: "wave" });
    await clock.pass({ ms: 100 });
  }
}

test("whatever was confirmed for a sleeper awaits it, with its author's face", async () => {
  const story = fc.record({
    seed: fc.nat(),
    type: fc.constantFrom("tease", "wave"),
    countsTeases: fc.record({ author: fc.boolean(), target: fc.boolean() }),
    ending: fc.constantFrom("leave", "crash"),
    restartsBefore: fc.boolean(),
    newerEvents: fc.constantFrom(0, 1200),
    // Between one and two days, the reference forgets a new nara.
    hoursAway: fc.constantFrom(0, 30, 6 * 24),
  });
  await fc.assert(
    fc.asyncProperty(story, async ({ seed, type, countsTeases, ...course }) => {
      const village = await openSleepyVillage(seed);
      const ana = addPersonWho(village, countsTeases.author, "Ana");
      const ben = addPersonWho(village, countsTeases.target, "Ben");
      const looks = ({ identity: { id, personality } }: typeof ana, nickname: string) => ({
        id,
        personality,
        nickname,
        aura: { primary: expect.stringMatching(/^#/), secondary: expect.stringMatching(/^#/) },
        online: expect.not.stringMatching("ONLINE"),
      });
      await village.open(ben);
      await village.during(Promise.resolve(ben[course.ending]()), 600);
      if (course.restartsBefore) await village.restartServer();

      const anaPage = await village.open(ana);
      expect(neighbourOn(anaPage, ben.name)).toMatchObject(looks(ben, "Ben"));
      const sent = await village.during(unwrap(anaPage[type](ben.name)));
      expect(sent).toMatchObject({ route: "neighbour", isStored: true });
      await village.close(ana);
      await bury(village, course.newerEvents);
      await village.restartServer(course.hoursAway);

      const benPage = await village.open(ben);
      expect(gesturesOn(benPage)).toContainEqual(
        expect.objectContaining({ type, actor: ana.name }),
      );
      expect(neighbourOn(benPage, ana.name)).toMatchObject(looks(ana, "Ana"));
      expect(await village.during(unwrap(benPage[type](ana.name)))).toMatchObject({
        route: "neighbour",
        isStored: true,
      });
    }),
    { numRuns: 10, endOnFailure: true },
  );
});

test("a sleeper's profile has its clout and jokes from before the page's window", async () => {
  const village = await openSleepyVillage(1);
  const [ana, ben] = [addPersonWho(village, true, "Ana"), addPersonWho(village, true, "Ben")];
  const resident = village.server.residents[0]!.name;
  const { id } = await village.during(unwrap((await village.open(ana)).tease(resident)));
  await village.close(ana);
  await bury(village, 1200);
  await village.clock.pass({ minutes: 20 });
  const page = await village.open(ben);
  expect(page.runtime.ledger.has(id)).toBe(false);
  const { points, teases } = await village.during(unwrap(page.describeLife(ana.name)));
  expect(teases).toMatchObject([{ id, type: "tease" }]);
  expect(points).not.toBe(0);
  const scores = await village.during(unwrap(page.listClout()));
  expect(points).toBeCloseTo(scores.find(({ name }) => name === ana.name)!.points, 2);
});

test("no flood from new keys hides what a regular has left earlier", async () => {
  const flood = fc.record({
    seed: fc.nat(),
    keys: fc.constantFrom(1, 110, 250),
    type: fc.constantFrom("tease", "wave"),
    countsTeases: fc.boolean(),
  });
  await fc.assert(
    fc.asyncProperty(flood, async ({ seed, keys, type, countsTeases }) => {
      const village = await openSleepyVillage(seed, 1);
      const { world, clock, server } = village;
      const [ana, ben] = [village.addPerson("ana"), addPersonWho(village, countsTeases, "Ben")];
      await village.open(ben);
      await village.close(ben);
      const anaPage = await village.open(ana);
      await clock.pass({ minutes: 16 });
      await village.during(unwrap(anaPage.tease(ben.name)));
      await village.close(ana);

      const { ingestion } = server.residents[0]!.instance().runtime;
      for (let key = 0; key < keys; key++) {
        const name = `stranger-${key}`;
        const stranger = createScriptedNara(name, world.crypto);
        const payload =
          type === "tease"
            ? userTeasePayload(name, ben.name)
            : waveOrStampPayload(name, ben.name, "wave");
        world.publishAs(name, "nara/plaza/hey_there", stranger.heyThere(clock.nowNs()));
        await clock.pass({ seconds: 2 });
        const events = Array.from({ length: Math.ceil(1500 / keys) }, (_, index) =>
          stranger.social(payload, clock.nowNs() - BigInt(index)),
        );
        const ingested = ingestion.ingest(events, { path: "zine", from: name });
        expect((await village.during(ingested, 1)).added).toBe(events.length);
        world.publishAs(name, "nara/plaza/chau", stranger.chau(clock.nowNs()));
      }
      const senders = gesturesOn(await village.open(ben)).map(({ actor }) => actor);
      expect(senders).toEqual(expect.arrayContaining(["ana", `stranger-${keys - 1}`]));
    }),
    {
      numRuns: 4,
      endOnFailure: true,
      examples: [
        [{ seed: 1, keys: 1, type: "wave", countsTeases: true }],
        [{ seed: 2, keys: 250, type: "tease", countsTeases: false }],
      ],
    },
  );
});

test("a newcomer's first ladder is complete, however early it is opened", async () => {
  const village = await openSleepyVillage(6);
  const ana = addPersonWho(village, true, "Ana");
  await village.during(unwrap((await village.open(ana)).tease(village.server.residents[0]!.name)));
  await village.close(ana);
  await village.clock.pass({ minutes: 20 });
  const ben = addPersonWho(village, true, "Ben");
  ben.start();
  await village.clock.pass({ ms: 200 });
  const page = ben.instance() as AppNara;
  const seen = unwrap(page.listClout()).then((scores) => ({
    scores,
    startTimeS: page.runtime.lives.lifeOf(ana.name).startTimeS,
  }));
  const { scores, startTimeS } = await village.during(seen);
  expect(scores.map(({ name }) => name)).toContain(ana.name);
  expect(startTimeS).toBeGreaterThan(0);
});

test("teases do not keep a sleeper from expiring, and then nobody gets its face", async () => {
  const village = await openSleepyVillage(3);
  const [ana, ben] = [village.addPerson("ana"), village.addPerson("ben", "Ben")];
  await village.open(ben);
  await village.close(ben);
  await village.restartServer(6.9 * 24);
  const sent = await village.during(unwrap((await village.open(ana)).tease("ben")));
  expect(sent.isStored).toBe(true);
  await village.close(ana);
  await village.restartServer(0.2 * 24);
  await village.clock.pass({ minutes: 11 });
  const page = await village.open(ana);
  expect(neighbourOn(page, "ben")).toBeUndefined();
  const resident = village.server.residents[0]!;
  expect(resident.instance().runtime.keyring.keyOf("ben")).toBeUndefined();
  const fetched = page.runtime.mesh.client.fetchAppearances(resident.name, ["ben"]);
  expect(await village.during(unwrap(fetched))).toEqual([]);
});

test.for(["name", "publicKey"] as const)(
  "a sleeper whose %s the operator has blocked has neither face nor nickname",
  async (field) => {
    const village = await openSleepyVillage(4);
    const ben = village.addPerson("ben", "Rude");
    await village.open(ben);
    await village.close(ben);
    village.server.blocked.add(ben[field]);
    const page = await village.open(village.addPerson("ana"));
    expect(neighbourOn(page, "ben")).toMatchObject({ nickname: "", aura: { primary: "" } });
  },
);

test("what a resident refuses for a sleeper, here while restoring, no peer confirms", async () => {
  const village = await openSleepyVillage(5, 1);
  await village.open(village.addPerson("carol"));
  const ben = village.addPerson("ben");
  await village.open(ben);
  await village.close(ben);
  const page = await village.open(village.addPerson("ana"));
  void village.server.residents[0]!.instance().whileRestoring(new Promise(() => {}));
  const sent = await village.during(unwrap(page.wave("ben")));
  expect(sent).toMatchObject({ route: "neighbour", isStored: false });
});

test.for([
  { meshIp: "100.64.0.3", isStored: true },
  { meshIp: undefined, isStored: false },
])(
  "among peers, a wave for a sleeper is confirmed only by one that has stored it: %j",
  async (peer) => {
    const { clock, join } = createAppNetwork({ meshLatencyMs: 5, crypto: createSimulatedCrypto() });
    const [ana, ben] = [
      join("ana", { meshIp: "100.64.0.1" }),
      join("ben", { meshIp: "100.64.0.2" }),
    ];
    join("carol", peer.meshIp ? { meshIp: peer.meshIp } : {});
    await clock.pass({ minutes: 1 });
    await Promise.all([ben.stop(), clock.pass({ seconds: 10 })]);
    const [sent] = await Promise.all([unwrap(ana.wave("ben")), clock.pass({ seconds: 12 })]);
    expect(sent).toMatchObject({ route: "neighbour", isStored: peer.isStored });
  },
);

test("the mark of what the user has read never moves back, nor into the future", async () => {
  const { clock, join } = createAppNetwork({ crypto: createSimulatedCrypto() });
  const ana = join("ana");
  const nowMs = Number(clock.nowNs() / 1_000_000n);
  const mark = async (untilMs: number): Promise<number> => {
    await unwrap(ana.markGesturesRead(untilMs));
    return ana.view().gesturesReadUntilMs;
  };
  expect(await mark(nowMs - 1000)).toBe(nowMs - 1000);
  expect(await mark(nowMs - 5000)).toBe(nowMs - 1000);
  expect(await mark(nowMs + 5000)).toBe(nowMs);
  expect(ana.view().sync.hasUserData).toBe(false);
});
