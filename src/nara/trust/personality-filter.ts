/**
 * Decides by personality which events a nara remembers (docs/reference/protocol/events-and-ledger.md §5,
 * social filter and importance rule).
 */
import type { SyncEvent } from "../events/sync-event.ts";
import type { Personality } from "../identity/looks.ts";

/**
 * The limits of docs/reference/protocol/events-and-ledger.md §5. With exactly these values an event is still
 * kept.
 */
const highestChill = { random: 70, all: 85 };
const highestAgreeableness = 80;
const lowestSociability = { random: 20, journeys: 30 };

/**
 * Whether a nara with this personality remembers the event. Every nara remembers who came and left,
 * because uptimes depend on it (docs/reference/differences.md, Trust).
 */
export const remembers = (personality: Personality, event: SyncEvent): boolean =>
  (event.kind === "observation" && event.payload.type === "status-change") ||
  passesPersonalityFilter(personality, event);

/** The rule of the reference. Only social events and observations can be ignored. */
export const passesPersonalityFilter = (personality: Personality, event: SyncEvent): boolean =>
  event.kind === "social"
    ? keepsSocial(personality, event.payload.type, event.payload.reason)
    : isImportantEnough(personality, event);

/** @param type "tease", "observed", "gossip", "observation" or "service" */
export function keepsSocial(personality: Personality, type: string, reason: string): boolean {
  const { agreeableness, sociability, chill } = personality;
  if (reason === "random" && chill > highestChill.random) return false;
  if (type === "observation") return keepsSocialObservation(personality, reason);
  if (chill > highestChill.all) return reason === "comeback" || reason === "high-restarts";
  if (reason === "trend-abandon") return agreeableness <= highestAgreeableness;
  return reason !== "random" || sociability >= lowestSociability.random;
}

/** Very chill naras ignore observations of normal importance. All other events pass. */
export const isImportantEnough = ({ chill }: Personality, event: SyncEvent): boolean =>
  event.kind !== "observation" || event.payload.importance !== 2n || chill <= highestChill.all;

/** Whether a nara remembers the journeys of postcards. If not, it gives no clout for them. */
export const remembersPostcards = ({ sociability }: Personality): boolean =>
  sociability >= lowestSociability.journeys;

function keepsSocialObservation(personality: Personality, reason: string): boolean {
  switch (reason) {
    case "online":
    case "offline":
      return personality.chill <= highestChill.all;
    case "journey-pass":
    case "journey-complete":
      return remembersPostcards(personality);
    default:
      return true;
  }
}
