import { expect, test } from "vitest";
import { isForgettable } from "./lives.ts";

const dayS = 86_400;

test.each([
  { livedDays: 0, keptDays: 7 },
  { livedDays: 24, keptDays: 90 },
])(
  "a nara that was seen for $livedDays days is kept for $keptDays more",
  ({ livedDays, keptDays }) => {
    const life = { online: "OFFLINE", startTimeS: 1, lastSeenS: 1 + livedDays * dayS } as const;
    expect(isForgettable(life, life.lastSeenS + keptDays * dayS)).toBe(false);
    expect(isForgettable(life, life.lastSeenS + keptDays * dayS + 1)).toBe(true);
  },
);
