/**
 * What the first screen plays for each kind of news (docs/explanation/living-scene.md). Every kind of
 * entry of the timeline has a line in the table. Null means that nothing is played, because another
 * entry tells the same, or because it is no news for people.
 */

import type { Catalogue } from "../../../locales/catalogue.ts";
import type { Who } from "../../../locales/en/scene.ts";

type SceneTexts = Catalogue["scene"];

/** How the naras move (plays.ts). */
export type PlayName =
  | "greet"
  | "arrive"
  | "leave"
  | "tease"
  | "carry-postcard"
  | "answer-postcard"
  | "postcard-home"
  | "postcard-passes"
  | "letter"
  | "wave"
  | "wear"
  | "bring-zine"
  | "gather"
  | "game"
  | "keep-note"
  | "wake"
  | "go-missing";

/** A piece of news that can be played. */
export interface News {
  /** The line in the table. */
  readonly name: SceneName;
  readonly atMs: number;
  /** My nara takes part. */
  readonly isMine: boolean;
  /** The event, if the nara can remember it; "" otherwise. */
  readonly eventId: string;
  /** The nara that does something; "" for none. */
  readonly actor: string;
  /** The key of the actor, if the news is mail from a friend. */
  readonly friendKey?: string;
  /** The nara to which it is done; "" for none. */
  readonly target: string;
  /** What is said or written; "" for nothing. */
  readonly words: string;
  readonly icon: string;
  /** The nara has teased by itself, and its person did not ask for it. */
  readonly isOwnIdea?: boolean | undefined;
  /** The age that a checkpoint states. */
  readonly uptimeS?: number | undefined;
  /** The naras on the way of a postcard, and their stamps. */
  readonly route?: readonly { readonly nara: string; readonly stamp: string }[];
}

export interface Scene {
  readonly play: PlayName;
  readonly lastsMs: number;
  readonly sentence: keyof SceneTexts["sentences"];
  /** Another sentence for the beginning, if `sentence` would give the ending away. */
  readonly opening?: { readonly sentence: Scene["sentence"]; readonly lastsMs: number };
  /** The sentence if several naras do it. They are played as one scene. */
  readonly crowd?: keyof SceneTexts["crowds"];
}

/** When the postcard of my nara is back from its journey, from the beginning of the scene. */
export const postcardHomeAtMs = 6700;

const tease: Scene = {
  play: "tease",
  lastsMs: 6500,
  sentence: "teases",
};
const wear: Scene = {
  play: "wear",
  lastsMs: 4500,
  sentence: "joinsTrend",
  crowd: "joinTrend",
};
const takeOff: Scene = {
  ...wear,
  sentence: "leavesTrend",
};
const game = (sentence: Scene["sentence"]): Scene => ({
  play: "game",
  lastsMs: 5500,
  opening: { sentence: "gameBegins", lastsMs: 3000 },
  sentence,
});

/** By the kind of the entry. After a space follows what happened exactly (`TimelineEntry.action`). */
export const scenes = {
  howdy: {
    play: "greet",
    lastsMs: 5000,
    sentence: "greets",
    crowd: "greet",
  },
  // The howdy that follows shows both.
  met: null,
  "howdy-sent": null,
  "hey-there": {
    play: "arrive",
    lastsMs: 4500,
    sentence: "arrives",
    crowd: "arrive",
  },
  chau: {
    play: "leave",
    lastsMs: 5000,
    sentence: "leaves",
    crowd: "leave",
  },
  "social tease": tease,
  "social wave": {
    play: "wave",
    lastsMs: 5500,
    sentence: "waves",
  },
  "social stamp": {
    play: "answer-postcard",
    lastsMs: 5500,
    sentence: "answersPostcard",
    crowd: "answerPostcard",
  },
  "social journey-pass": {
    play: "carry-postcard",
    lastsMs: 4500,
    sentence: "stampsPostcard",
    crowd: "stampPostcard",
  },
  "social journey-complete": {
    play: "carry-postcard",
    lastsMs: 4500,
    sentence: "postcardReturns",
  },
  "social journey-timeout": null,
  "social stash-stored": {
    play: "keep-note",
    lastsMs: 4500,
    sentence: "keepsNote",
  },
  // The hey_there, chau or missing nara has its own scene.
  "social online": null,
  "social offline": null,
  "observation restart": {
    play: "wake",
    lastsMs: 4000,
    sentence: "wakes",
  },
  "observation backfill": null,
  "observation first-seen": null,
  "observation ONLINE": null,
  "observation OFFLINE": null,
  "observation MISSING": {
    play: "go-missing",
    lastsMs: 4500,
    sentence: "isMissing",
  },
  checkpoint: {
    play: "gather",
    lastsMs: 6000,
    sentence: "checkpoint",
  },
  "game won": game("gameWon"),
  "game lost": game("gameLost"),
  "game drawn": game("gameDrawn"),
  "game forfeited": null,
  "trend start": wear,
  "trend join": wear,
  "trend leave": takeOff,
  "postcard-home": {
    play: "postcard-home",
    lastsMs: 9000,
    opening: { sentence: "myPostcardTravels", lastsMs: postcardHomeAtMs },
    sentence: "myPostcardReturns",
  },
  "postcard-passes": {
    play: "postcard-passes",
    lastsMs: 7000,
    sentence: "postcardPassesMe",
  },
  letter: {
    play: "letter",
    lastsMs: 6000,
    sentence: "sendsLetter",
  },
  zine: {
    play: "bring-zine",
    lastsMs: 5500,
    sentence: "bringsZine",
  },
  // Measurements between naras happen all the time.
  ping: null,
  seen: null,
  // The page shows them as notices.
  plaza: null,
  "key-conflict": null,
} satisfies { readonly [name: string]: Scene | null };

export type SceneName = {
  [Name in keyof typeof scenes]: (typeof scenes)[Name] extends null ? never : Name;
}[keyof typeof scenes];

export const sceneOf = (news: Pick<News, "name">): Scene => scenes[news.name];

/** Undefined if nothing is played for such an entry. */
export const sceneNameOf = (kind: string, action = ""): SceneName | undefined => {
  const name = action === "" ? kind : `${kind} ${action}`;
  return Object.hasOwn(scenes, name) && scenes[name as SceneName] !== null
    ? (name as SceneName)
    : undefined;
};

/** A neighbour teases my nara, waves or writes to it. Its owner may be watching, so this is played at once. */
export const isUrgent = ({ name, target }: News, myName: string): boolean =>
  target === myName && (name === "social tease" || name === "social wave" || name === "letter");

/** Whether it is a game with the chosen nara, or my wave or tease at it. The person waits to see these. */
export const isResultOfMyAction = (news: News, myName: string, chosenName: string): boolean => {
  const { play } = sceneOf(news);
  // The actor of a game is the opponent.
  if (play === "game") return news.actor === chosenName;
  return (
    (play === "wave" || play === "tease") && news.actor === myName && news.target === chosenName
  );
};

/** All naras that take part. */
export const narasIn = ({ actor, target, route = [] }: News): readonly string[] =>
  [actor, target, ...route.map(({ nara }) => nara)].filter((name) => name !== "");

/** Keeps only the last piece of news of each actor. */
export const onePerActor = (news: readonly News[]): readonly News[] => [
  ...new Map(news.map((one) => [one.actor, one])).values(),
];

/**
 * The sentence under the name of my nara.
 *
 * @param crowd several pieces of news of the same kind
 * @param isOpening the scene has not shown its ending yet
 */
export const sentenceOf = (
  texts: SceneTexts,
  crowd: readonly News[],
  myName: string,
  isOpening = false,
): string => {
  const [news] = crowd;
  if (news === undefined) return "";
  const scene = sceneOf(news);
  if (crowd.length > 1 && scene.crowd !== undefined) return texts.crowds[scene.crowd](crowd.length);
  // My nara tells of its own trends in its own words.
  if (scene.play === "wear" && news.words !== "") return news.words;
  const who = (name: string): Who => (name === myName ? null : name);
  if (news.isOwnIdea) return texts.ownIdea(news.actor, who(news.target));
  const stamps = news.route?.length ?? 0;
  const { sentence } = (isOpening && scene.opening) || scene;
  // A postcard has no address, but its words may name my nara.
  const namesMe = scene.play === "postcard-passes" && news.words.split(/[^\w-]+/).includes(myName);
  return texts.sentences[namesMe ? "postcardNamesMe" : sentence]({
    actor: who(news.actor),
    target: who(news.target),
    stamps,
    ageMs: (news.uptimeS ?? 0) * 1000,
  });
};

/** What naras say in scenes. */
export type Spoken = SceneTexts["spoken"];
