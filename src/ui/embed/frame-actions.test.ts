import { expect, test } from "vitest";
import { wordsOf } from "./frame-actions.ts";

test("the last action of an embedded nara is described in each language", () => {
  const tease = {
    action: "tease",
    reason: "random",
    target: "bob",
    quipIndex: 3,
    atMs: 0,
  } as const;
  expect(wordsOf(tease, "en", "my friend")).toBe("the snail beat you. it was asleep");
  expect(wordsOf(tease, "es", "my friend")).toBe("el caracol te ganó. iba dormido");
  expect(wordsOf({ ...tease, reason: "comeback", target: "" }, "en", "my friend")).toContain(
    "my friend",
  );
  expect(wordsOf({ action: "hey-there", atMs: 0 }, "en", "my friend")).toBe("hey there");
  expect(wordsOf({ action: "chau", atMs: 0 }, "es", "my friend")).toBe("chau");
});
