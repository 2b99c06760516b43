import fc from "fast-check";
import { expect, test } from "vitest";
import { createCut } from "../../base/cut.ts";
import { dayOf } from "../../context/time.ts";
import { type DiaryStory, groupIntoSections } from "./diary-sections.ts";

const noon = new Date(2026, 5, 10, 12).getTime();
const today = dayOf(noon);

const story = (id: string, hoursAgo: number, more?: Partial<DiaryStory>): DiaryStory => ({
  id,
  atMs: noon - hoursAgo * 3_600_000,
  naras: [],
  text: id,
  detail: "",
  link: { view: "me" },
  isAboutMe: true,
  isByUser: true,
  ...more,
});

const newCut = () => createCut<DiaryStory>(({ id }) => id);

/** Returns the headings and the rows, from top to bottom. */
const read = (...stories: DiaryStory[]) =>
  [...groupIntoSections(stories, today, newCut())].flatMap(([section, { rows }]) => [
    section,
    ...rows.map(({ id }) => id),
  ]);

test("each day has its heading, then its pinned rows, and then the others from the latest on", () => {
  expect(
    read(
      story("a", 5, { isPinned: true }),
      story("b", 20),
      story("c", 4),
      story("d", 2),
      story("e", 1),
    ),
  ).toEqual([today, "a", "e", "d", "c", today - 1, "b"]);
});

test("unread news of earlier days stays on top, under their own heading", () => {
  expect(
    read(
      story("letter", 70, { isPinned: true }),
      story("wave", 20, { isPinned: true }),
      story("start", 0),
    ),
  ).toEqual(["missed", "letter", "wave", today, "start"]);
});

test("a story that is dated tomorrow counts as today's", () => {
  expect(read(story("early", -13))).toEqual([today, "early"]);
});

test("a busy day is shortened, but keeps every pinned story", () => {
  const many = (isPinned: boolean) =>
    Array.from({ length: 20 }, (_, index) => story(`${index}`, 1, { isPinned }));
  expect(read(...many(false))).toHaveLength(1 + 11);
  expect(read(...many(true))).toHaveLength(1 + 20);
});

test("a full day keeps its rows when another story arrives", () => {
  const stories = Array.from({ length: 13 }, (_, index) => story(`${index}`, index / 10));
  const cut = newCut();
  const before = groupIntoSections(stories.slice(1), today, cut).get(today)?.rows ?? [];
  expect(before).toHaveLength(11);
  expect(groupIntoSections(stories, today, cut).get(today)?.rows).toEqual([stories[0], ...before]);
});

test("residents take one line of a day, and no row of a person, unless they have the diary to themselves", () => {
  const drawn = fc.record({ by: fc.constantFrom("person", "program", "me"), hoursAgo: fc.nat(60) });
  fc.assert(
    fc.property(fc.array(drawn, { maxLength: 60, size: "max" }), (list) => {
      const all = list.map(({ by, hoursAgo }, index) =>
        story(`${index}`, hoursAgo, { isByPerson: by === "person", isByProgram: by === "program" }),
      );
      const rowsOf = (stories: readonly DiaryStory[]) =>
        [...groupIntoSections(stories, today, newCut()).values()].flatMap(({ rows }) => rows);
      const hasPeople = all.some(({ isByPerson }) => isByPerson);
      const isFolded = ({ isByProgram, atMs }: DiaryStory) =>
        isByProgram && (hasPeople || dayOf(atMs) < today);
      expect(rowsOf(all).filter(isFolded)).toEqual([]);
      expect(rowsOf(all)).toEqual(rowsOf(all.filter((one) => !isFolded(one))));
      for (const [day, { folded }] of groupIntoSections(all, today, newCut())) {
        const ofDay = all.filter((one) => isFolded(one) && dayOf(one.atMs) === day);
        expect(new Set(folded)).toEqual(new Set(ofDay.slice(0, 11)));
      }
    }),
    { seed: 1 },
  );
});
