import fc from "fast-check";
import { expect, test } from "vitest";
import { sortByRole } from "../../app/gate/precedence.ts";
import { sampleNeighbour } from "../testing/sample-view.ts";
import { namesOf } from "./names.ts";
import { listPeople, rolesIn } from "./people.ts";

const villages = fc
  .array(
    fc.record({
      kind: fc.constantFrom("person", "resident", "program", "unknown"),
      online: fc.constantFrom("ONLINE", "OFFLINE", "MISSING"),
      isRegular: fc.boolean(),
      isFriend: fc.boolean(),
    }),
    { maxLength: 30, size: "max" },
  )
  .map((naras) =>
    naras.map((nara, index) => ({
      ...sampleNeighbour(1, 1e12),
      ...nara,
      name: `nara-${index}`,
      publicKey: `key-${index}`,
      isFriend: nara.isFriend && nara.kind === "person",
    })),
  );

test("friends, people who are awake and sleepers come before residents, and passers-by after them", () => {
  fc.assert(
    fc.property(villages, (neighbours) => {
      const { kindOf, peopleFirst } = namesOf(neighbours);
      const friends = neighbours.filter(({ isFriend }) => isFriend);
      const all = friends.map(({ publicKey: key }) => ({ key, elsewhere: null }));
      const source = { neighbours, friends: { all } };
      const { awake, sleepers, passersBy } = listPeople(source, kindOf);
      const among = (list: readonly unknown[]) => neighbours.filter((nara) => list.includes(nara));
      const people = [...new Set([...friends, ...among(awake), ...among(sleepers)])];
      const programs = neighbours.filter((nara) => ![...people, ...passersBy].includes(nara));

      const sorted = sortByRole(neighbours, rolesIn(source, kindOf));
      expect(sorted).toEqual([...people, ...programs, ...among(passersBy)]);
      expect(people.every(({ kind }) => kind === "person")).toBe(true);
      expect(programs.some(({ kind }) => kind === "person")).toBe(false);
      for (const { kind, online, isRegular } of among(passersBy))
        expect(online !== "ONLINE" && (kind === "unknown" || !isRegular)).toBe(true);

      const here = sorted.filter(({ online, isFriend }) => online === "ONLINE" && !isFriend);
      expect(peopleFirst(among(here))).toEqual(here);
    }),
    { seed: 1 },
  );
});
