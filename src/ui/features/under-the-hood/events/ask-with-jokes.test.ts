import { expect, test, vi } from "vitest";
import { jokes as jokeTexts } from "../../../../locales/en/scene.ts";
import { accept } from "../../../../nara/base/outcome.ts";
import { alwaysEnglish } from "../../../../nara/base/texts.ts";
import { newSyncEvent } from "../../../../nara/events/sync-event.ts";
import { createLedger } from "../../../../nara/ledger/ledger.ts";
import { addEvent } from "../../../../nara/testing/add-event.ts";
import { memoryPage } from "../../../../nara/view/memory-pages.ts";
import { withJoke } from "../../../components/with-joke.ts";
import { askWithJokes } from "./memory-search.ts";

const ledger = createLedger({ capacity: 1000 });
for (let at = 1n; at <= 200n; at++) {
  const payload = { type: "tease", actor: "ann", target: "bob", reason: "random" };
  addEvent(ledger, newSyncEvent("social", at * 1_000_000_000n, payload));
}
const ask = askWithJokes(jokeTexts, async (query) =>
  accept(memoryPage(query, { ledger, myName: "ann", texts: alwaysEnglish })),
);

/** The lines that a person reads after a search. */
async function found(words: string): Promise<readonly string[]> {
  const answer = await ask({ kinds: [], name: "", words, cursor: "", limit: 500 });
  if (!answer.ok) throw new Error("The search failed.");
  return answer.value.entries.map((entry) => `${entry.text} ${withJoke(jokeTexts, entry)}`);
}

test("a search finds words that occur in several jokes", async () => {
  const expected = (await found("")).filter((line) => line.includes("your"));
  expect(new Set(expected).size).toBeGreaterThan(1);
  expect(await found("Your")).toEqual(expected);
});

test("a search does not find the keys of plain jokes, which nobody sees", async () => {
  expect(await found("joke-")).toEqual([]);
});

test("a query without words has no keys of jokes", async () => {
  const query = { kinds: [], name: "bob", words: "", cursor: "", limit: 1 };
  const askNara = vi.fn(async () => accept({ entries: [], cursor: "", total: 0 }));
  await askWithJokes(jokeTexts, askNara)(query);
  expect(askNara).toHaveBeenCalledWith(query);
});
