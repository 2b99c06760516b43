/** A village whose regulars have come every day for a week, and an attack on their clout. */
import fc from "fast-check";
import { expect, test } from "vitest";
import type { AppNara } from "../../src/app/app-nara.ts";
import { nsOfMs, secondsOf } from "../../src/nara/base/nanoseconds.ts";
import { utf8 } from "../../src/nara/codec/utf8.ts";
import { encodeSyncEvent } from "../../src/nara/events/sync-event.ts";
import type { Nara } from "../../src/nara/nara.ts";
import { unwrap } from "../../src/nara/testing/unwrap.ts";
import { isAttentive } from "../../src/nara/trust/personality-filter.ts";
import { createScriptedNara } from "../support/scripted-nara.ts";
import { openSleepyVillage, type SleepyVillage } from "../support/sleepy-village.ts";

const regulars = ["ana", "ben", "cleo"];
const dayMs = 86_400_000;

export async function openOldVillage(seed: number): Promise<SleepyVillage> {
  const village = await openSleepyVillage(seed, 7);
  const people = regulars.map((name) => village.addPerson(name));
  for (let day = 0; day < 7; day++) {
    for (const person of people) {
      const page = await village.open(person);
      await village.during(unwrap(page.sendPostcard("Greetings")), 5);
      for (const { name } of village.server.residents.slice(0, 4))
        await village.during(unwrap(page.tease(name)), 1);
      await village.close(person);
    }
    await village.restartServer(day < 6 ? 24 : 12);
  }
  return village;
}

export async function openAttentivePage(village: SleepyVillage): Promise<AppNara> {
  for (let attempt = 0; ; attempt++) {
    const person = village.addPerson(`newcomer-${attempt}`);
    if (isAttentive(person.identity.personality)) return village.open(person);
  }
}

const scoresOf = ({ runtime }: Nara, { clock }: SleepyVillage) => {
  const scores = runtime.projections.clout.scores(secondsOf(clock.nowNs()));
  return (name: string): number => scores.get(name) ?? 0;
};
/** If a giver's personality leaves even the median regular without clout, nobody else may have any. */
export function expectBelowMedian(giver: Nara, village: SleepyVillage, name: string): void {
  const scoreOf = scoresOf(giver, village);
  const median = regulars.map(scoreOf).sort((a, b) => a - b)[1]!;
  expect(scoreOf(name), `${giver.name} on ${name}`).toBeLessThan(Math.max(1e-9, median));
}

export const residentsOf = ({ server }: SleepyVillage) =>
  server.residents.map(({ instance }) => instance());

const gains = [
  { type: "tease", reason: "comeback" },
  { type: "observed", reason: "comeback" },
  { type: "gossip", reason: "comeback" },
  { type: "service", reason: "stash-stored" },
  ...["online", "journey-pass", "journey-complete"].map((reason) => ({
    type: "observation",
    reason,
  })),
];
const losses = ["offline", "journey-timeout"].map((reason) => ({ type: "observation", reason }));
/** No nara gets both gains and losses, which would cancel out. */
const forgery = fc.record({
  payload: fc.oneof(
    fc.tuple(fc.constantFrom(...gains), fc.constantFrom("mallory", "quiet", "resident")),
    fc.tuple(fc.constantFrom(...losses), fc.constantFrom(...regulars)),
  ),
  ageMs: fc.oneof(fc.integer({ min: -30_000, max: 60_000 }), fc.nat(30 * dayMs)),
  route: fc.constantFrom("zine", "sync", "plaza"),
});

export function testNewKeys(keyCount: number): void {
  test(`${keyCount} new keys that overflow the ledgers lift nobody above the median regular, and take at most three points`, async () => {
    const village = await openOldVillage(keyCount);
    const { world, clock } = village;
    const [quiet, mallory] = [village.addPerson("quiet"), village.addPerson("mallory")];
    await village.open(quiet);
    await village.close(quiet);
    const accomplice = await village.open(mallory);
    await village.during(unwrap(accomplice.sendPostcard("a")));
    await village.during(
      Promise.all(accomplice.neighbours().map(({ name }) => accomplice.tease(name))),
    );
    await village.close(mallory);

    const residents = residentsOf(village);
    const before = residents.map((resident) => scoresOf(resident, village));
    let evictions = 0;
    for (const { ledger } of residents.map(({ runtime }) => runtime)) {
      ledger.setCapacity(ledger.count() + 500);
      ledger.onRemove(({ reason }) => reason === "capacity" && evictions++);
    }

    const forgeries = fc.sample(forgery, { numRuns: 2000, seed: keyCount });
    for (let key = 0; key < keyCount; key++) {
      const name = `sybil-${key}`;
      const sybil = createScriptedNara(name, world.crypto);
      const oldGreeting = sybil.heyThere(clock.nowNs() - nsOfMs(30 * dayMs));
      for (const greeting of [oldGreeting, sybil.heyThere(clock.nowNs())])
        world.publishAs(name, "nara/plaza/hey_there", greeting);
      await clock.pass({ ms: 500 });
      for (const { payload, ageMs, route } of forgeries.splice(0, 2000 / keyCount)) {
        const target = payload[1] === "resident" ? residents[0]!.name : payload[1];
        const event = sybil.social({ ...payload[0], target }, clock.nowNs() - nsOfMs(ageMs));
        if (route === "plaza")
          world.publishAs(name, "nara/plaza/social", utf8(encodeSyncEvent(event)));
        else
          for (const { runtime } of residents)
            void runtime.ingestion.ingest([event], { path: route, from: name });
      }
      world.publishAs(name, "nara/plaza/chau", sybil.chau(clock.nowNs()));
    }
    await clock.pass({ seconds: 30 });
    expect(evictions).toBeGreaterThan(500);

    const page = await openAttentivePage(village);
    await village.during(unwrap(page.listClout()), 30);
    for (const giver of [page, ...residents])
      for (const name of ["quiet", "mallory", `sybil-${keyCount - 1}`])
        expectBelowMedian(giver, village, name);
    for (const [index, resident] of residents.entries())
      for (const name of ["quiet", ...regulars])
        expect(before[index]!(name) - scoresOf(resident, village)(name)).toBeLessThan(3);
  });
}
