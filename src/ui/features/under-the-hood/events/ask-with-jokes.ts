/** The nara only knows the key of a joke. The joke that people read is a text of the page. */

import type { Catalogue } from "../../../../locales/catalogue.ts";
import { hasWords } from "../../../../nara/base/has-words.ts";
import type { Outcome } from "../../../../nara/base/outcome.ts";
import type { MemoryPage, MemoryQuery } from "../../../../nara/view/view.ts";
import { keyedJokes } from "../../../components/with-joke.ts";

export type AskForPage = (query: MemoryQuery) => Promise<Outcome<MemoryPage>>;

/** Adds the keys of the jokes that contain the words to each query for words. */
export const askWithJokes =
  (jokes: Catalogue["jokes"], ask: AskForPage): AskForPage =>
  (query) => {
    if (query.words === "") return ask(query);
    const jokeKeys = keyedJokes(jokes)
      .filter(([, joke]) => hasWords(joke, query.words))
      .map(([key]) => key);
    return ask({ ...query, jokeKeys });
  };
