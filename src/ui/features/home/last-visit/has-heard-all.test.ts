import { expect, test } from "vitest";
import { hasHeardAll, idsBefore } from "./has-heard-all.ts";

const absence = { hidden: null, returnedAtMs: 1000 };

test("a page that was closed waits for the answers of its neighbours, also if they are slow", () => {
  expect(hasHeardAll(absence, { caughtUpAtMs: 0 }, 40_000)).toBe(false);
  expect(hasHeardAll(absence, { caughtUpAtMs: 40_000 }, 41_000)).toBe(false);
  expect(hasHeardAll(absence, { caughtUpAtMs: 40_000 }, 50_000)).toBe(true);
});

test("it does not wait for ever", () => {
  expect(hasHeardAll(absence, { caughtUpAtMs: 0 }, 100_000)).toBe(true);
  const hidden = { fromMs: 0, toMs: 1000, before: [] };
  expect(hasHeardAll({ ...absence, hidden }, { caughtUpAtMs: 0 }, 21_000)).toBe(true);
});

test("only news from before the return is a reason to read the note again", () => {
  const timeline = [
    { id: "late", atMs: 999 },
    { id: "live", atMs: 1001 },
  ];
  expect(idsBefore(timeline, 1000)).toEqual(["late"]);
});
