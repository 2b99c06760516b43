/** The sheet with one event. */
import { listNames } from "./postcards.ts";

export const eventTexts = {
  topic: "event" as const,
  title: "What happened",
  notFound:
    "Your nara does not remember this event. If a neighbour tells it, you will see it here.",
  visit: <Part>(name: Part) => ["Visit ", name],
  originTitle: "How your nara knows it",
  signedBy: (author: string) => `${author} signed it, and the signature is correct.`,
  signedBySeveral: "Several naras signed it, and their signatures are correct.",
  notSigned: "Nobody signed it.",
  toldBy: (names: readonly string[]) =>
    `Its author did not sign it, but ${listNames(names)} told it.`,
  arrival: {
    forgotten: "Your nara has forgotten how it heard of it.",
    own: "Your nara said it itself.",
    plaza: "Your nara heard it on the plaza.",
    direct: "It was sent directly to your nara.",
    "ledger-response": "A neighbour told it when your nara asked for news.",
    zine: (from: string) => `Your nara read it in a zine of ${from}.`,
    sync: (from: string) => `Your nara asked ${from} for news.`,
    import: "It comes from a file or another device.",
  },
  effectsTitle: "What follows from it",
  details: "Details",
  id: "Id",
  source: "The event with its signature, as naras send it:",
};
