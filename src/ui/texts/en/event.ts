/** The sheet with one event. */
import { listNames } from "./postcards.ts";

export const eventTexts = {
  topic: "event" as const,
  title: "What happened",
  notFound: "Your nara does not remember this. If a neighbour tells it, you will see it here.",
  visit: <Part>(name: Part) => ["Visit ", name],
  originTitle: "How your nara knows it",
  signedBy: (author: string) => `It really comes from ${author}: your nara has checked that.`,
  signedBySeveral: "Several naras agree on it: your nara has checked that.",
  notSigned: "It is only a rumour.",
  toldBy: (names: readonly string[]) => `It is only a rumour, told by ${listNames(names)}.`,
  arrival: {
    forgotten: "Your nara has forgotten how it heard of it.",
    own: "Your nara said it itself.",
    plaza: "It was said aloud, for all naras to hear.",
    direct: "Your nara was told in person.",
    "ledger-response": "A neighbour told it when your nara asked for news.",
    zine: (from: string) => `It was in the news that ${from} brought.`,
    sync: (from: string) => `${from} told it when your nara asked for news.`,
    import: "It comes from a file or another device.",
  },
  noEffects: "This event changes none of its opinions.",
  effectsTitle: "What your nara thinks now",
  thoughts: {
    isOnline: (name: string) => `${name} is online.`,
    isAway: (name: string) => `${name} is away.`,
    firstSeen: (name: string, ago: string) => `${name} was first seen ${ago}.`,
    wokeUp: (name: string, ago: string) => `${name} last woke up ${ago}.`,
    thinksMoreOf: (name: string) => `Your nara thinks a little more of ${name}.`,
    thinksLessOf: (name: string) => `Your nara thinks a little less of ${name}.`,
  },
  details: "Details",
  id: "Id",
  source: "The event with its signature, as naras send it:",
};
