import { expect, test } from "vitest";
import { mayHaveOnlyCopy } from "./guard-note.ts";

test("friends do not keep an earlier note, although they keep the present one", () => {
  const kept = { savedAtMs: 1, confidants: [{ name: "bob", keptAtMs: 2 }] };
  expect(mayHaveOnlyCopy({ ...kept, hasEarlier: false })).toBe(false);
  expect(mayHaveOnlyCopy({ ...kept, hasEarlier: true })).toBe(true);
});
