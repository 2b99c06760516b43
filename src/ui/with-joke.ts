/** The nara has no quips for the topics of residents. It gives the topic as the detail of such a tease. */
import type { TeaseTopic } from "../nara/events/tease-topics.ts";
import type { jokeTexts } from "./texts/en/jokes.ts";

/** The joke if the detail of a tease is a topic; otherwise the detail itself. */
export const withJoke = (
  { about }: typeof jokeTexts,
  { action, detail }: { readonly action?: string; readonly detail: string },
): string =>
  action === "tease" && Object.hasOwn(about, detail) ? about[detail as TeaseTopic] : detail;
