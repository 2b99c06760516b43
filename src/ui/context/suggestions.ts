/** Lets the parts of the Home page take turns, so that it makes one suggestion at a time. */

import {
  type Accessor,
  createContext,
  createEffect,
  createMemo,
  onCleanup,
  useContext,
} from "solid-js";
import { createStore } from "solid-js/store";
import { isOneOf } from "../../app/activity/activity.ts";
import type { NaraView } from "../../app/view/view-parts.ts";

/** In order of priority. Once a question is shown, or a nap has begun, only news replaces it. */
const questions = ["napping", "name", "notifications", "recovery", "install"] as const;
const suggestions = [...questions, "pat", "seed", "nap", "clout"] as const;
/** What other people have left for a returning user takes the place of all suggestions. */
type Suggestion = (typeof suggestions)[number] | "news";

type TakeTurn = (name: Suggestion, isDue: Accessor<boolean>) => Accessor<boolean>;

/** Outside the Home page, a suggestion is shown whenever it is due. */
export const SuggestionsContext = createContext<TakeTurn>((_, isDue) => isDue);

/** Returns whether it is the suggestion's turn. */
export const useSuggestion: TakeTurn = (name, isDue) => useContext(SuggestionsContext)(name, isDue);

export function createSuggestions(): TakeTurn {
  const [due, setDue] = createStore<Partial<Record<Suggestion, boolean>>>({});
  const current = createMemo<Suggestion | undefined>((shown) =>
    due.news
      ? "news"
      : (questions.find((name) => name === shown && due[name]) ??
        suggestions.find((name) => due[name])),
  );
  return (name, isDue) => {
    createEffect(() => setDue(name, isDue()));
    onCleanup(() => setDue(name, false));
    return () => current() === name;
  };
}

/** Returns whether the user has done something with another nara, or has returned on a later day. */
export const hasUserActed = ({
  activities,
  friends,
  me,
  plant,
}: Pick<NaraView, "activities" | "friends" | "me" | "plant">): boolean =>
  plant.steps > 0 ||
  friends.all.length > 0 ||
  activities.some(
    (activity) =>
      activity.actor === me.name &&
      (activity.type === "tease"
        ? !activity.isOwnIdea
        : isOneOf(activity, ["wave", "stamp", "game", "postcard", "postcard-home"])),
  );
