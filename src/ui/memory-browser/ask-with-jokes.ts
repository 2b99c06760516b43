/** The nara only knows the key of a joke. The joke that people read is a text of the page. */
import type { Outcome } from "../../nara/base/outcome.ts";
import type { MemoryPage, MemoryQuery } from "../../nara/view/view.ts";
import type { jokeTexts } from "../texts/en/jokes.ts";
import { jokesByKey } from "../with-joke.ts";

type AskForPage = (query: MemoryQuery) => Promise<Outcome<MemoryPage>>;

/** If the words are in no memory, but in exactly one joke, this searches for the key of that joke. */
export const askWithJokes =
  (jokes: typeof jokeTexts, ask: AskForPage): AskForPage =>
  async (query) => {
    const answer = await ask(query);
    if (!answer.ok || answer.value.total > 0) return answer;
    const [found, another] = [...jokesByKey(jokes)].filter(([, joke]) =>
      joke.includes(query.words.toLowerCase()),
    );
    return found && !another ? ask({ ...query, words: found[0] }) : answer;
  };
