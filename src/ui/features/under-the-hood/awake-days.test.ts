import { expect, test } from "vitest";
import { awakeDays } from "./awake-days.ts";

const hour = 3_600_000;
const at = (day: number, hours: number): number => new Date(2026, 5, day, hours).getTime();

test("a night is divided between two days, and the present goes on until now", () => {
  const days = awakeDays(
    [
      { fromMs: at(9, 18), toMs: at(10, 6) },
      { fromMs: at(10, 9), toMs: undefined },
    ],
    at(10, 12),
  );
  expect(days).toEqual([
    { startMs: at(9, 0), awakeMs: 6 * hour, spans: [{ from: 0.75, to: 1 }] },
    {
      startMs: at(10, 0),
      awakeMs: 9 * hour,
      spans: [
        { from: 0, to: 0.25 },
        { from: 0.375, to: 0.5 },
      ],
    },
  ]);
});

test("only the last week is shown", () => {
  expect(awakeDays([{ fromMs: at(1, 0), toMs: undefined }], at(20, 1))).toHaveLength(7);
  expect(awakeDays([{ fromMs: at(1, 0), toMs: at(2, 0) }], at(20, 1))).toEqual([]);
});
