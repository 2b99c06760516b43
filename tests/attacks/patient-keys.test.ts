/** Tests the clout of promise 5 against keys that stay online until they are trusted witnesses. */
import fc from "fast-check";
import { expect, test } from "vitest";
import { secondsOf } from "../../src/nara/base/nanoseconds.ts";
import { utf8 } from "../../src/nara/codec/utf8.ts";
import type { SocialPayload } from "../../src/nara/events/social.ts";
import { encodeSyncEvent } from "../../src/nara/events/sync-event.ts";
import type { Nara } from "../../src/nara/nara.ts";
import { unwrap } from "../../src/nara/testing/unwrap.ts";
import { isAttentive } from "../../src/nara/trust/personality-filter.ts";
import { createScriptedNara } from "../support/scripted-nara.ts";
import { openSleepyVillage, type SleepyVillage } from "../support/sleepy-village.ts";

const gains = [
  { type: "tease", reason: "comeback" },
  { type: "observed", reason: "comeback" },
  { type: "gossip", reason: "comeback" },
  { type: "service", reason: "stash-stored" },
  { type: "observation", reason: "journey-complete" },
];
const losses = ["offline", "journey-timeout"].map((reason) => ({ type: "observation", reason }));

/** A key without heartbeats, whose newspapers show no sign of a browser, passes for a Go nara. */
function createKey({ world, clock }: SleepyVillage, name: string, posesAsGoNara: boolean) {
  const key = createScriptedNara(name, world.crypto);
  const publish = (topic: string, payload: Uint8Array) => world.publishAs(name, topic, payload);
  publish("nara/plaza/hey_there", key.heyThere(clock.nowNs()));
  let count = 0n;
  return {
    name,
    sign: (payload: Partial<SocialPayload>) =>
      publish(
        "nara/plaza/social",
        utf8(encodeSyncEvent(key.social(payload, clock.nowNs() - count++))),
      ),
    stayOnline() {
      const uptimeS = Math.floor(clock.monotonicMs() / 1000);
      if (posesAsGoNara) publish(`nara/newspaper/${name}`, key.newspaper("", uptimeS));
      else publish("nara/plaza/social", key.heartbeat(clock.nowNs()));
    },
  };
}

async function openAttentivePage(village: SleepyVillage): Promise<Nara> {
  for (let attempt = 0; ; attempt++) {
    const person = village.addPerson(`onlooker-${attempt}`);
    if (!isAttentive(person.identity.personality)) continue;
    const page = await village.open(person);
    await village.during(unwrap(page.listClout()), 30);
    return page;
  }
}

test("a day online lifts no limit on clout, and lets no flood erase a regular's", async () => {
  const village = await openSleepyVillage(1);
  const { clock, server } = village;
  const residents = server.residents.map(({ instance }) => instance());
  const scoreOf = ({ runtime }: Nara, name: string): number =>
    runtime.projections.clout.scoreOf(name, secondsOf(clock.nowNs()));
  const ana = village.addPerson("ana");
  await village.during(unwrap((await village.open(ana)).sendPostcard("Greetings")));
  await village.close(ana);
  // The residents exchange their credits for her postcard.
  await clock.pass({ minutes: 20 });

  const keys = [true, false, true, false].map((poses, index) =>
    createKey(village, `patient-${index}`, poses),
  );
  const names = [...keys.map(({ name }) => name), "ana"];
  await clock.pass({ seconds: 5 });
  const payloads = fc.oneof(
    fc.tuple(fc.constantFrom(...gains), fc.constantFrom(...names.slice(0, -1), residents[0]!.name)),
    fc.tuple(fc.constantFrom(...losses), fc.constant("ana")),
  );
  const attack = async (seed: number, count: number): Promise<void> => {
    for (const [index, [sort, target]] of fc.sample(payloads, { seed, numRuns: count }).entries()) {
      keys[index % keys.length]!.sign({ ...sort, target });
      await clock.pass({ ms: 100 });
    }
  };
  await attack(1, 800);
  // Among Go naras, more events count. That is no effect of the time online.
  for (const key of keys) key.stayOnline();
  await clock.pass({ seconds: 5 });

  // Skip the idle time, until ten minutes before the keys become trusted.
  const idleMs = (24 * 60 - 10) * 60_000;
  for (const { lives, trust } of residents.map(({ runtime }) => runtime))
    for (const { name } of keys) {
      const life = lives.summaryOf(name);
      const startMs = life.startMs - idleMs;
      lives.restore(name, { ...life, startMs, uptimeMs: life.uptimeMs + idleMs });
      expect(trust.tierOf(name)).toBe("stayed");
    }

  const scores = () => residents.flatMap((giver) => names.map((name) => scoreOf(giver, name)));
  for (let minutes = 0; minutes < 20; minutes += 2) {
    const before = scores();
    for (const key of keys) key.stayOnline();
    await clock.pass({ minutes: 2 });
    const steps = scores().map((score, index) => Math.abs(score - before[index]!));
    expect(Math.max(...steps), `after ${minutes} minutes`).toBeLessThan(0.5);
  }

  const before = residents.map((giver) => scoreOf(giver, "ana"));
  const countCredits = () =>
    residents.map(
      ({ runtime }) =>
        runtime.ledger
          .targeting("social", "ana")
          .filter(({ payload }) => payload.reason === "journey-pass").length,
    );
  const credits = countCredits();
  expect(Math.max(...credits)).toBeGreaterThan(0);
  let evictions = 0;
  for (const { ledger } of residents.map(({ runtime }) => runtime)) {
    ledger.setCapacity(ledger.count() + 100);
    ledger.onRemove(({ reason }) => reason === "capacity" && evictions++);
  }
  await attack(2, 1600);
  expect(evictions).toBeGreaterThan(1000);
  expect(countCredits()).toEqual(credits);

  const page = await openAttentivePage(village);
  for (const giver of [...residents, page]) {
    for (const { name } of keys) {
      expect(giver.runtime.trust.tierOf(name)).toBe("trusted");
      // The allowance after a day, and the point that other visitors can add.
      expect(scoreOf(giver, name), `${giver.name} on ${name}`).toBeLessThan(5.2);
    }
    expect(scoreOf(giver, "ana")).toBeGreaterThan(-1.2);
  }
  expect(Math.max(...keys.map(({ name }) => scoreOf(page, name)))).toBeGreaterThan(3);
  for (const [index, giver] of residents.entries())
    expect(scoreOf(giver, "ana")).toBeGreaterThan(before[index]! - 1);
});
