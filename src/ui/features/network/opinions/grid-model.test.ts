import { expect, test } from "vitest";
import {
  findDisagreement,
  formatCell,
  heatOf,
  moveInGrid,
  type OpinionTable,
  selectAxes,
} from "./grid-model.ts";

const crowd = Array.from({ length: 100 }, (_, index) => ({
  name: `nara-${index}`,
  online: "ONLINE" as const,
  isBootstrapPeer: index >= 93,
}));
const residents = crowd.slice(93).map(({ name }) => name);
const nobody = () => false;

test("the pages cover all naras, and each has the selected nara and the residents' rows", () => {
  const { pages } = selectAxes("me", crowd, "nara-5", { page: 0, columns: 8 }, nobody);
  const all = Array.from({ length: pages }, (_, page) =>
    selectAxes("me", crowd, "nara-5", { page, columns: 8 }, nobody),
  );
  expect(new Set(all.flatMap(({ subjects }) => subjects)).size).toBe(101);
  for (const { givers, subjects } of all) {
    expect(givers.slice(0, 9)).toEqual(["nara-5", "me", ...residents]);
    expect(subjects.length).toBeLessThanOrEqual(8);
  }
});

test("people who are online come before the residents, in rows and in columns", () => {
  const naras = [...crowd, { name: "asleep", online: "OFFLINE" as const, isBootstrapPeer: false }];
  const isPerson = (name: string) => ["nara-50", "asleep"].includes(name);
  const { givers, subjects } = selectAxes(
    "me",
    naras,
    undefined,
    { page: 0, columns: 8 },
    isPerson,
  );
  expect(givers).toEqual(["me", "nara-50", ...residents]);
  expect(subjects).toEqual(givers.slice(0, 8));
});

test("leading people who are away get a column before the residents, but no row", () => {
  const { givers, subjects } = selectAxes(
    "me",
    [...crowd.slice(93), { name: "zoe", online: "OFFLINE", isBootstrapPeer: false }],
    undefined,
    { page: 0, columns: 8 },
    nobody,
    ["zoe", "me"],
  );
  expect(subjects).toEqual(["me", "zoe", ...residents.slice(0, 6)]);
  expect(givers).toEqual(["me", ...residents]);
});

test("an unknown selection and a page that no longer exists are ignored", () => {
  expect(selectAxes("me", [], "nobody", { page: 3, columns: 8 }, nobody)).toEqual({
    page: 0,
    pages: 1,
    givers: ["me"],
    subjects: ["me"],
  });
});

test("the largest disagreement is between real opinions", () => {
  const table: OpinionTable = {
    subjects: ["me", "lumi", "ben"],
    rows: [
      { name: "me", basis: "own", points: [1, 1, 1] },
      { name: "lumi", basis: "reported", points: [2, 4, 1.01] },
      { name: "ben", basis: "estimated", points: [90, 0, 0] },
    ],
  };
  expect(findDisagreement(table, undefined)).toMatchObject({ subject: "lumi", gap: 3 });
  expect(findDisagreement(table, "me")).toMatchObject({ high: { name: "lumi" }, gap: 1 });
  expect(findDisagreement(table, "ben")).toBeUndefined();
});

test("a cell has one decimal, unless it is zero or large", () => {
  expect([2, -1.26, -0.01, 123.4].map(formatCell)).toEqual(["2.0", "−1.3", "0", "123"]);
});

test.each([
  ["ArrowRight", "ltr", { row: 0, column: 2 }],
  ["ArrowRight", "rtl", { row: 0, column: 0 }],
  ["ArrowUp", "ltr", { row: 0, column: 1 }],
  ["End", "ltr", { row: 0, column: 7 }],
  ["Tab", "ltr", undefined],
] as const)("%s in %s text moves the focus to %o", (key, direction, target) => {
  expect(
    moveInGrid({ row: 0, column: 1 }, { row: 7, column: 7 }, { key, ctrlKey: false }, direction),
  ).toEqual(target);
});

test("a first postcard shows in the colours beside a nara with much clout", () => {
  expect(heatOf(5, 200) - heatOf(0, 200)).toBeGreaterThan(0.3);
  expect([heatOf(0, 200), heatOf(-200, 200)]).toEqual([0, 1]);
});
