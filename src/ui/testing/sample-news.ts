/** Sample view deltas, one to trigger each animation ("scene") of the home page. */

import type { NaraView, NaraViewDelta } from "../../app/view/view-parts.ts";
import { quip } from "../../nara/events/quips.ts";
import { withDelta } from "../../worker/protocol.ts";
import { hasScene, type News } from "../features/scene/scenes.ts";
import { sampleFriend } from "./sample-friends.ts";
import { sampleNeighbour, sampleView } from "./sample-view.ts";

/**
 * The available samples. A name is either the kind and the action of a timeline entry, or names a
 * change to another part of the view.
 */
export const sampleNames = [
  "howdy",
  "hey-there",
  "chau",
  "social tease",
  "social wave",
  "social stamp",
  "social journey-pass",
  "social journey-complete",
  "social stash-stored",
  "observation restart",
  "observation MISSING",
  "checkpoint",
  "game won",
  "game lost",
  "game drawn",
  "trend join",
  "trend leave",
  "postcard-home",
  "postcard-passes",
  "letter",
  "zine",
] as const;
export type SampleName = (typeof sampleNames)[number];

const stamps = ["🌟", "🎉", "🚀", "💫", "🌈", "🌸"];
const icons: Readonly<Record<string, string>> = { game: "✂️", trend: "🎩", social: "💌" };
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
    return { friends: { ...view.friends, ...sampleFriend(first, [letter]) } };
  }
  if (name === "zine") {
    // Date the tease before the start of the user's nara, so that the tease does not trigger a
    // scene of its own.
    const [tease] = sampleNews("social tease", view, me.lastStartAtMs - 1, false).timeline ?? [];
    if (tease === undefined) return {};
    const zines = { ...view.mesh.zines, lastTease: { eventId: tease.id, from: first.name } };
    const text = `${tease.actor} teases ${tease.target}`;
    return { mesh: { ...view.mesh, zines }, timeline: [{ ...tease, text }] };
  }
  if (name === "postcard-home" || name === "postcard-passes") {
    const hops = online.slice(0, 5).map((nara, at) => ({
      nara: nara.name,
      stamp: stamps[at] ?? "",
      signature: "",
      atMs: nowMs,
    }));
    const card = { id: `card-${played}`, message: "who has my umbrella?", hops };
    const from = { name: first.name, key: first.publicKey, role: "author" } as const;
    const { home, carriedCards } = view.postcards;
    const change =
      name === "postcard-home"
        ? { home: [{ ...card, sentAtMs: nowMs - 9000, homeAtMs: nowMs }, ...home] }
        : {
            carriedCards: [
              { ...card, from, signedCard: "", answer: undefined, atMs: nowMs },
              ...carriedCards,
            ],
          };
    return { postcards: { ...view.postcards, ...change } };
  }
  const [kind = "", action = ""] = name.split(" ");
  const isReport = kind === "observation" || kind === "checkpoint";
  const isNeverMine = kind === "observation" || action === "journey-complete";
  const isPresence = kind === "hey-there" || kind === "chau";
  const other = isMine && !isNeverMine ? me.name : second.name;
  const target = isPresence ? first.name : other;
  const isNote = ["howdy", "game", "trend"].includes(kind);
  const entry = {
    id: `news-${played}`,
    atMs: nowMs,
    signed: true,
    icon: icons[kind] ?? "👋",
    text: `you copy ${second.name}'s style`,
    detail: quip("random", `${target}${played}`),
    kind: kind as NaraView["timeline"][number]["kind"],
    action,
    about: kind === "trend" ? undefined : isReport ? target : first.name,
    ...(isNote ? {} : { actor: kind === "checkpoint" ? "" : first.name }),
    ...(isNote ? {} : { target }),
    ...(kind === "checkpoint" && { uptimeS: 7500 }),
    isEvent: !isNote,
    isMine: isNote || target === me.name,
  };
  return { timeline: [entry] };
};

/** Returns a view with neighbours, but without any activity. */
export const quietView = (nowMs: number): NaraView => {
  const view = sampleView(8, nowMs);
  return {
    ...view,
    timeline: [],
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
    sampleNews("social tease", { ...view, neighbours: strangers }, nowMs, false),
  ];
};
