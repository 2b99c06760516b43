/** Sample view deltas, one to trigger each animation ("scene") of the home page. */

import { listSeenCards } from "../../app/activity/journeys.ts";
import { compareHands, type Hand } from "../../app/base/hands.ts";
import { listMailActivities } from "../../app/services/friends/mail-activity.ts";
import type { NaraView, NaraViewDelta } from "../../app/view/view-parts.ts";
import { stamps, withDelta } from "../../worker/protocol.ts";
import { hasScene, type News } from "../features/scene/scenes.ts";
import { sampleFriend } from "./sample-friends.ts";
import { samplePostcard } from "./sample-postcard.ts";
import { sampleNeighbour, sampleView } from "./sample-view.ts";

const game = (name: string, theirs: Hand) =>
  ({
    type: "game",
    game: { name, mine: "scissors", theirs, outcome: compareHands("scissors", theirs) },
    isPlayedByUser: false,
    isMine: true,
  }) as const;

/** Returns the samples that need no other part of the view. `other` is a neighbour. */
const sampleFacts = (actor: string, target: string, other: string, me: string) =>
  ({
    howdy: { type: "howdy", isMine: true },
    arrival: { type: "arrival", isMine: false },
    goodbye: { type: "goodbye", isMine: false },
    tease: { type: "tease", target, reason: "random", isOwnIdea: false },
    wave: { type: "wave", target },
    stamp: { type: "stamp", target, stamp: "🌸" },
    "postcard hop": { type: "postcard", actor: target, carriers: [actor], state: "travelling" },
    "postcard end": { type: "postcard", actor: target, carriers: [actor], state: "home" },
    "note-kept": { type: "note-kept", target },
    restart: { type: "restart", observer: other, restarts: 4, isMine: false },
    missing: { type: "missing", observer: other, isMine: false },
    checkpoint: { type: "checkpoint", actor: target, signers: 5, restarts: 4, uptimeS: 7500 },
    "game won": game(actor, "paper"),
    "game lost": game(actor, "rock"),
    "game drawn": game(actor, "scissors"),
    "trend join": { type: "trend", actor: me, step: "join", founder: other, isMine: true },
    "trend leave": { type: "trend", actor: me, step: "leave", founder: other, isMine: true },
    zine: { type: "zine", rumour: { actor: other, target: actor }, isMine: true },
  }) as const;

export const sampleNames = [
  ...(Object.keys(sampleFacts("", "", "", "")) as (keyof ReturnType<typeof sampleFacts>)[]),
  "postcard-home",
  "postcard-carried",
  "letter",
] as const;
export type SampleName = (typeof sampleNames)[number];

let played = 0;

/**
 * Returns the delta that triggers a sample's scene.
 * @param isMine whether the user's nara takes part, where the scene allows that
 */
export const sampleNews = (
  name: SampleName,
  view: NaraView,
  nowMs: number,
  isMine = true,
): NaraViewDelta => {
  played += 1;
  const { me } = view;
  const online = view.neighbours.filter((nara) => nara.online === "ONLINE");
  const [first, second] = [online[played % online.length], online[(played + 1) % online.length]];
  if (first === undefined || second === undefined) return {};
  if (name === "letter") {
    const letter = { type: "letter", id: `letter-${played}`, atMs: nowMs } as const;
    const friends = { ...view.friends, ...sampleFriend(first, [letter]) };
    return { friends, activities: [...view.activities, ...listMailActivities(friends, me.name)] };
  }
  if (name === "postcard-home" || name === "postcard-carried") {
    const hops = online.slice(0, 5).map((nara, at) => ({
      nara: nara.name,
      stamp: stamps[at] ?? "",
      signature: "",
      atMs: nowMs,
    }));
    const card = { id: `card-${played}`, message: "who has my umbrella?", hops };
    const from = { name: first.name, key: first.publicKey, role: "author" } as const;
    const isHome = name === "postcard-home";
    const postcards = {
      ...view.postcards,
      home: isHome ? [{ ...card, sentAtMs: nowMs - 9000, homeAtMs: nowMs }] : [],
      carriedCards: isHome ? [] : [samplePostcard(first.name, "", { ...card, from, atMs: nowMs })],
    };
    return { postcards, activities: [...view.activities, ...listSeenCards(postcards, me.name)] };
  }
  const facts = sampleFacts(first.name, isMine ? me.name : second.name, second.name, me.name)[name];
  const base = { id: `${played}`, atMs: nowMs, actor: first.name, isMine };
  return { activities: [...view.activities, { ...base, ...facts }] };
};

/** Returns a view with neighbours, but without any activity. */
export const quietView = (nowMs: number): NaraView => {
  const view = sampleView(8, nowMs);
  return {
    ...view,
    activities: [],
    postcards: { ...view.postcards, home: [], carriedCards: [] },
    friends: { ...view.friends, news: [], pats: [] },
  };
};

/** Applies a sample to a view without activity, and returns the resulting activity and view. */
export const playedNews = (name: SampleName, quiet: NaraView, isMine = true) => {
  const view = withDelta(quiet, sampleNews(name, quiet, quiet.me.lastStartAtMs, isMine));
  const news: News | undefined = view.activities.findLast(hasScene);
  if (news === undefined) throw new Error(`the sample "${name}" has no scene`);
  return { news, view };
};

/**
 * Returns two deltas. The first adds enough neighbours to fill the home page's scene. In the
 * second, a nara that is not drawn teases another such nara.
 */
export const sampleFarNews = (view: NaraView, nowMs: number): readonly NaraViewDelta[] => {
  const online = (seed: number, greetedMe: boolean) =>
    ({ ...sampleNeighbour(seed, nowMs), online: "ONLINE", greetedMe }) as const;
  const drawn = [0, 1, 2, 3, 4, 5].map((seed) => online(seed, true));
  const strangers = [100, 101].map((seed) => online(seed + played * 2, false));
  return [
    { neighbours: new Map([...drawn, ...strangers].map((nara) => [nara.name, nara])) },
    sampleNews("tease", { ...view, neighbours: strangers }, nowMs, false),
  ];
};
