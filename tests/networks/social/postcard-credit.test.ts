/** Tests which postcards change their author's clout. */
import fc from "fast-check";
import { expect, test } from "vitest";
import { factsOf } from "../../../src/nara/events/event-facts.ts";
import { findNextCreditMs } from "../../../src/nara/events/journey-steps.ts";
import { oldestFirst } from "../../../src/nara/events/sync-event.ts";
import type { Nara } from "../../../src/nara/nara.ts";
import { unwrap } from "../../../src/nara/testing/unwrap.ts";
import { storesPostcards } from "../../../src/nara/trust/personality-filter.ts";
import { openSleepyVillage } from "../../support/sleepy-village.ts";

const hourMs = 3_600_000;

/** Lists what a carrier has said about an author's postcards, and whether each event counts. */
const listSteps = ({ name, runtime }: Nara, author: string) =>
  oldestFirst(runtime.ledger.targeting("social", author))
    .filter((event) => event.emitter === name && factsOf(event).type.startsWith("postcard"))
    .map((event) => ({
      type: factsOf(event).type,
      counts: runtime.projections.clout.contributionOf(event, 0) !== undefined,
    }));

test("every postcard is seen and comes home, but one earns clout in four hours, as the page predicts", async () => {
  const pausesHours = fc.array(fc.constantFrom(0, 1.5, 3, 4.5), { minLength: 3, maxLength: 6 });
  await fc.assert(
    fc.asyncProperty(fc.nat(), pausesHours, async (seed, pauses) => {
      const village = await openSleepyVillage(seed);
      const carrier = village.server.residents.find(({ identity }) =>
        storesPostcards(identity.personality),
      );
      fc.pre(carrier !== undefined);
      const ana = village.addPerson("ana");
      const [returnsMs, expected]: [number[], { type: string; counts: boolean }[]] = [[], []];
      let creditedAtMs = 0;
      for (const hours of pauses) {
        await village.restartServer(hours);
        const page = await village.open(ana);
        await village.during(unwrap(page.sendPostcard("a")), 5);
        const { homeAtMs } = page.view().postcards.home[0]!;
        const counts = homeAtMs - creditedAtMs > 4 * hourMs;
        expect(findNextCreditMs(returnsMs) <= homeAtMs).toBe(counts);
        if (counts) creditedAtMs = homeAtMs;
        returnsMs.push(homeAtMs);
        expected.push({ type: "postcard-hop", counts }, { type: "postcard-return", counts });
        await village.close(ana);
      }
      expect(listSteps(carrier!.instance(), "ana")).toEqual(expected);
    }),
    { numRuns: 5, endOnFailure: true },
  );
});

test("a carrier that has just arrived credits no postcard that the residents would not", async () => {
  const village = await openSleepyVillage(1, 7);
  const page = await village.open(village.addPerson("ana"));
  await village.during(unwrap(page.sendPostcard("a")), 60);
  const carrier = await village.open(
    Array.from({ length: 20 }, (_, index) => village.addPerson(`ben-${index}`)).find(
      ({ identity }) => storesPostcards(identity.personality),
    )!,
  );
  await village.during(unwrap(page.sendPostcard("b")));
  expect(listSteps(carrier, "ana").map(({ counts }) => counts)).toEqual([false, false]);
});
