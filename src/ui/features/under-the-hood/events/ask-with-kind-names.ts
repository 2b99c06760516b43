/** The page calls a chau a "goodbye". The nara only searches the texts of events, which lack this word. */

import { hasWords } from "../../../../nara/base/has-words.ts";
import type { EventKindName } from "../../../../nara/events/event-kinds.ts";
import type { AskForPage } from "./ask-with-jokes.ts";

/**
 * If no event contains the words, asks for the kinds whose name contains them.
 *
 * @param kinds the kinds of the remembered events
 */
export const askWithKindNames =
  (
    kinds: () => readonly EventKindName[],
    nameOf: (kind: EventKindName) => string,
    ask: AskForPage,
  ): AskForPage =>
  async (query) => {
    const answer = await ask(query);
    if (query.words === "" || !answer.ok || answer.value.total > 0) return answer;
    const named = kinds()
      // The name of `social` lists several actions, so a search for waves would also find teases.
      .filter((kind) => kind !== "social")
      .filter((kind) => query.kinds.length === 0 || query.kinds.includes(kind))
      .filter((kind) => hasWords(nameOf(kind), query.words));
    return named.length === 0 ? answer : ask({ ...query, kinds: named, words: "" });
  };
