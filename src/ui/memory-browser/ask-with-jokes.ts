/** The nara only knows the key of a joke. The joke that people read is a text of the page. */

import { hasWords } from "../../nara/base/has-words.ts";
import type { Outcome } from "../../nara/base/outcome.ts";
import type { MemoryPage, MemoryQuery } from "../../nara/view/view.ts";
import type { jokeTexts } from "../texts/en/jokes.ts";
import { keyedJokes } from "../with-joke.ts";

export type AskForPage = (query: MemoryQuery) => Promise<Outcome<MemoryPage>>;

/** Adds the keys of the jokes that contain the words to each query for words. */
export const askWithJokes =
  (jokes: typeof jokeTexts, ask: AskForPage): AskForPage =>
  (query) => {
    if (query.words === "") return ask(query);
    const jokeKeys = keyedJokes(jokes)
      .filter(([, joke]) => hasWords(joke, query.words))
      .map(([key]) => key);
    return ask({ ...query, jokeKeys });
  };
