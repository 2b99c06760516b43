import { expect, test } from "vitest";
import { memory as memoryTexts } from "../../../../locales/en/under-the-hood.ts";
import { askWithKindNames } from "./ask-with-kind-names.ts";

const events = [
  { kind: "chau", text: "owl says chau" },
  { kind: "chau", text: "fox says chau" },
  { kind: "ping", text: "owl measured the distance to fox" },
  { kind: "social", text: "owl teases goodwin" },
] as const;

const ask = askWithKindNames(
  () => ["chau", "ping", "social"],
  memoryTexts.kind,
  async ({ kinds, words }) => {
    const found = events.filter(
      ({ kind, text }) => (kinds.length === 0 || kinds.includes(kind)) && text.includes(words),
    );
    return { ok: true, value: { entries: [], cursor: "", total: found.length } };
  },
);

async function countFound(words: string, kinds: readonly string[] = []) {
  const answer = await ask({ kinds, name: "", words, cursor: "", limit: 10 });
  return answer.ok && answer.value.total;
}

test("the name of a kind finds its events", async () => {
  expect(await countFound("goodbye")).toBe(2);
  expect(await countFound("Distances")).toBe(1);
});

test("words that an event contains find only this event", async () => {
  expect(await countFound("good")).toBe(1);
});

test("the name of a kind finds nothing if the filter excludes this kind", async () => {
  expect(await countFound("goodbye", ["ping"])).toBe(0);
});

test("the word waves does not find teases", async () => {
  expect(await countFound("waves")).toBe(0);
});
