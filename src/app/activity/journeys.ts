/**
 * Groups the events about a postcard into one journey. Each carrier announces its hop, and later
 * the postcard's return or loss. These events carry no postcard id, so they are matched by author
 * and time.
 */

import { charactersOf } from "../../nara/codec/written-text.ts";
import type {
  CompletedPostcard,
  PostcardHop,
  PostcardsView,
} from "../../nara/services/postcards/postcards-view.ts";
import type { Activity, ActivityOf } from "./activity.ts";
import { isOneOf } from "./activity.ts";

type JourneyEvent = ActivityOf<"postcard-hop" | "postcard-return" | "postcard-lost">;
type SeenCard = ActivityOf<"postcard-home" | "postcard-carried">;
type Events = [JourneyEvent, ...JourneyEvent[]];

export interface Journey {
  readonly summary: ActivityOf<"postcard">;
  /** Oldest first. */
  readonly events: readonly JourneyEvent[];
  /** The naras that have stamped the postcard, in order. Known only if this nara saw the card. */
  readonly route: readonly string[] | undefined;
}

/** Most journeys take less than a second. The rest allows for clock skew. */
const sameJourneyMs = 15_000;
/** Carriers announce a loss after five to six minutes. */
const lostWithinMs = 420_000;
/** An event joins one of the author's latest journeys. The limit keeps a flood cheap. */
const maxConcurrentJourneys = 5;

export const isJourneyEvent = (activity: Activity): activity is JourneyEvent =>
  isOneOf(activity, ["postcard-hop", "postcard-return", "postcard-lost"]);

/** Returns the journeys among the activities. Cards that this nara has seen provide the routes. */
export function findJourneys(activities: readonly Activity[]): readonly Journey[] {
  const byAuthor = new Map<string, Events[]>();
  for (const event of activities.filter(isJourneyEvent).sort((a, b) => a.atMs - b.atMs)) {
    const journeys = byAuthor.get(event.target) ?? [];
    byAuthor.set(event.target, journeys);
    const matches = journeys.slice(-maxConcurrentJourneys).filter((open) => belongsTo(open, event));
    // A loss is announced minutes later, when other postcards of the author may have come home.
    const journey = (event.type === "postcard-lost" && matches.find(isAway)) || matches[0];
    if (journey === undefined) journeys.push([event]);
    else journey.push(event);
  }
  const cards = activities.filter((activity) => "card" in activity);
  return [...byAuthor.values()].flat().map((events) => ({
    events,
    summary: summarise(events),
    route: findCard(events[0], cards)?.card.hops.map(({ nara }) => nara),
  }));
}

const isAway = (journey: Events): boolean =>
  journey.every(({ type }) => type !== "postcard-return");

/** A nara announces at most one hop and one outcome for each postcard. */
function belongsTo(journey: Events, { type, actor, atMs }: JourneyEvent): boolean {
  const isRepeatedBy = (other: JourneyEvent): boolean =>
    other.actor === actor && (other.type === "postcard-hop") === (type === "postcard-hop");
  const windowMs = type === "postcard-lost" ? lostWithinMs : sameJourneyMs;
  return atMs - journey[0].atMs < windowMs && !journey.some(isRepeatedBy);
}

function summarise(events: Events): Journey["summary"] {
  const [{ id, atMs, target: actor }] = events;
  const isHearsay = events.every((event) => event.isHearsay);
  // Hearsay must not change the outcome of a journey that signed events prove.
  const eventsOf = (type: JourneyEvent["type"]) =>
    events.filter((event) => event.type === type && (isHearsay || !event.isHearsay));
  const hops = eventsOf("postcard-hop");
  const [returned] = eventsOf("postcard-return");
  const [lost] = eventsOf("postcard-lost");
  return {
    type: "postcard",
    id: `journey ${id}`,
    atMs,
    actor,
    isHearsay,
    isMine: events.some(({ isMine }) => isMine),
    observer: (returned ?? lost ?? hops[0] ?? events[0]).actor,
    carriers: hops.map((hop) => hop.actor),
    state: returned ? "home" : lost ? "lost" : "travelling",
  };
}

function findCard(
  { target, atMs }: JourneyEvent,
  cards: readonly SeenCard[],
): SeenCard | undefined {
  const distanceMs = (card: SeenCard): number => Math.abs(card.atMs - atMs);
  return cards
    .filter((card) => card.actor === target && distanceMs(card) < sameJourneyMs)
    .sort((a, b) => distanceMs(a) - distanceMs(b))[0];
}

/** Lists the postcards that the nara has had in its hands. */
export const listSeenCards = (
  { home, carriedCards }: Pick<PostcardsView, "home" | "carriedCards">,
  myName: string,
): readonly SeenCard[] => [
  ...home.map((card) => fromReturnedCard(card, myName)),
  ...carriedCards.map((card): SeenCard => {
    const { id, atMs, from } = card;
    const base = { id: `postcard ${id}`, atMs, actor: from.name, isMine: true };
    return { ...base, type: "postcard-carried", card };
  }),
];

export const fromReturnedCard = (card: CompletedPostcard, myName: string): SeenCard => ({
  type: "postcard-home",
  id: `postcard ${card.id}`,
  atMs: card.homeAtMs,
  actor: myName,
  isMine: true,
  card,
});

/**
 * Returns the first character of a stamp. Stamps are truncated because other naras may send
 * arbitrary text.
 */
export const firstCharacter = ({ stamp }: Pick<PostcardHop, "stamp">): string =>
  charactersOf(stamp)[0] ?? "";

/**
 * Guesses which postcard a stamp reply refers to, and returns its id. The guess is the last
 * postcard that the reply's sender signed before replying. Both timestamps come from the sender's
 * clock, so clock skew does not matter. Returns undefined if there is no such postcard.
 */
export const findRepliedCardId = (
  { actor, target, atMs }: ActivityOf<"stamp">,
  cards: readonly Pick<CompletedPostcard, "id" | "hops">[],
  myName: string,
): string | undefined => {
  if (target !== myName) return undefined;
  return cards
    .flatMap(({ id, hops }) => hops.map((hop) => ({ id, hop })))
    .filter(({ hop }) => hop.nara === actor && hop.atMs <= atMs)
    .sort((a, b) => b.hop.atMs - a.hop.atMs)[0]?.id;
};
