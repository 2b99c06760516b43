/** Which activities are played on the hill, for how long, and with which sentence (docs/explanation/living-scene.md). */

import type { Catalogue } from "../../../locales/catalogue.ts";
import type { Who } from "../../../locales/en/scene.ts";
import type { Activity, ActivityOf } from "../../base/activity.ts";

type SceneTexts = Catalogue["scene"];
/** What naras say in scenes. */
export type Spoken = SceneTexts["spoken"];

export interface Scene {
  readonly lastsMs: number;
  /** Until this time the scene has another sentence, which does not give the ending away. */
  readonly openingMs?: number;
  /** The sentence if several naras do it. They are played as one scene. */
  readonly crowd?: keyof SceneTexts["crowds"];
}

/** When the postcard of my nara is back from its journey, from the beginning of the scene. */
export const postcardHomeAtMs = 6700;

export const scenes = {
  howdy: { lastsMs: 5000, crowd: "greet" },
  arrival: { lastsMs: 4500, crowd: "arrive" },
  goodbye: { lastsMs: 5000, crowd: "leave" },
  restart: { lastsMs: 4000 },
  missing: { lastsMs: 4500 },
  tease: { lastsMs: 6500 },
  wave: { lastsMs: 5500 },
  stamp: { lastsMs: 5500, crowd: "answerPostcard" },
  "postcard-hop": { lastsMs: 4500, crowd: "stampPostcard" },
  "postcard-end": { lastsMs: 4500 },
  "postcard-home": { lastsMs: 9000, openingMs: postcardHomeAtMs },
  "postcard-carried": { lastsMs: 7000 },
  "note-kept": { lastsMs: 4500 },
  checkpoint: { lastsMs: 6000 },
  game: { lastsMs: 5500, openingMs: 3000 },
  trend: { lastsMs: 4500 },
  letter: { lastsMs: 6000 },
  zine: { lastsMs: 5500 },
} satisfies { readonly [Type in Activity["type"]]?: Scene };

/** An activity that has a scene. */
export type News = ActivityOf<keyof typeof scenes>;

export const hasScene = (activity: Activity): activity is News =>
  activity.type in scenes && !(activity.type === "game" && activity.game.outcome === "forfeited");

export const sceneOf = ({ type }: Pick<News, "type">): Scene => scenes[type];

/** A neighbour teases my nara, waves or writes to it. */
export const isAddressedTo = ({ type, target }: News, myName: string): boolean =>
  target === myName && (type === "tease" || type === "wave" || type === "letter");

/** The naras on the way of a postcard, and their stamps. Empty for other news. */
export const routeOf = (
  news: News,
): readonly { readonly nara: string; readonly stamp: string }[] =>
  "card" in news ? news.card.hops : [];

/** All naras that take part. */
export const narasIn = (news: News): readonly string[] => [
  news.actor,
  ...(news.target === undefined ? [] : [news.target]),
  ...routeOf(news).map(({ nara }) => nara),
];

/** Keeps only the last piece of news of each actor. */
export const onePerActor = (all: readonly News[]): readonly News[] => [
  ...new Map(all.map((news) => [news.actor, news])).values(),
];

/**
 * The sentence under the name of my nara.
 *
 * @param crowd several pieces of news of the same type
 * @param isOpening the scene has not shown its ending yet
 */
export function sentenceOf(
  { sentences, crowds }: SceneTexts,
  crowd: readonly News[],
  myName: string,
  isOpening = false,
): string {
  const [news] = crowd;
  if (news === undefined) return "";
  const crowdSentence = sceneOf(news).crowd;
  if (crowd.length > 1 && crowdSentence !== undefined) return crowds[crowdSentence](crowd.length);
  const who = (name: string): Who => (name === myName ? null : name);
  const [actor, target] = [who(news.actor), who(news.target ?? myName)];
  switch (news.type) {
    case "tease":
      return news.isOwnIdea
        ? sentences.ownIdea(news.actor, target)
        : sentences.tease(actor, target);
    case "postcard-home":
      return isOpening ? sentences.postcardTravels : sentences.postcardHome(news.card.hops.length);
    case "postcard-carried":
      if (news.card.from.role === "forwarder") return sentences.postcardPassedOn(news.actor);
      // A postcard has no address, but its text may name my nara.
      return news.card.message.split(/[^\w-]+/).includes(myName)
        ? sentences.postcardNamesMe(news.actor)
        : sentences.postcardCarried(news.actor);
    case "checkpoint":
      return sentences.checkpoint(actor, news.uptimeS * 1000);
    case "game": {
      const step = isOpening || news.game.outcome === "forfeited" ? "begins" : news.game.outcome;
      return sentences.game[step](news.actor, news.isPlayedByUser);
    }
    case "trend":
      return (
        news.words?.text ?? sentences[news.isJoined ? "joinsTrend" : "leavesTrend"](news.actor)
      );
    default:
      return sentences[news.type](actor, target);
  }
}
