import { expect, test } from "vitest";
import { formatMinute, parseMinute } from "./clock-time.ts";

test("times of day are parsed and formatted", () => {
  for (const minute of [0, 425, 1320, 1439]) expect(parseMinute(formatMinute(minute))).toBe(minute);
  expect(parseMinute("22:00:00")).toBe(1320);
  for (const typed of ["", "24:00", "12:60", "noon", "7:5"])
    expect(parseMinute(typed)).toBeUndefined();
});
