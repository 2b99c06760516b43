/** The steps of a postcard's journey. This file has no imports, so that the UI can use it. */

/**
 * The reasons of the events about a postcard's journey. A `credited` event changes the author's
 * clout. An `uncredited` one says the same. Go naras store it too, and it changes no clout.
 */
export const journeyReasons = {
  "postcard-hop": { credited: "journey-pass", uncredited: "journey-pass-uncredited" },
  "postcard-return": { credited: "journey-complete", uncredited: "journey-complete-uncredited" },
  "postcard-lost": { credited: "journey-timeout", uncredited: "journey-timeout-uncredited" },
} as const;
export type JourneyStep = keyof typeof journeyReasons;
export type JourneyReason = (typeof journeyReasons)[JourneyStep]["credited" | "uncredited"];

const stepsByReason = new Map(
  (Object.keys(journeyReasons) as JourneyStep[]).flatMap((step) =>
    Object.values(journeyReasons[step]).map((reason): [string, JourneyStep] => [reason, step]),
  ),
);

/** Returns the step of a postcard's journey that a reason stands for, if any. */
export const journeyStepOf = (reason: string): JourneyStep | undefined => stepsByReason.get(reason);

/** Each step earns its author clout at most once in this time (services/postcards/credit.ts). */
export const creditIntervalMs = 4 * 3_600_000;

/**
 * Returns from when an author's next postcard earns clout, in Unix milliseconds.
 *
 * @param returnsMs when the author's earlier postcards came home, in any order
 */
export const findNextCreditMs = (returnsMs: readonly number[]): number =>
  returnsMs
    .toSorted((a, b) => a - b)
    .reduce((dueMs, atMs) => (atMs >= dueMs ? atMs + creditIntervalMs : dueMs), 0);
