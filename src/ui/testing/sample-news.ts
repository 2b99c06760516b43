/** For each scene, a change of the view that causes it. */

import { quip } from "../../nara/events/quips.ts";
import type { NaraView, NaraViewDelta } from "../../nara/view/view-parts.ts";
import { withDelta } from "../../worker/protocol.ts";
import { listActivities } from "../base/activity.ts";
import { hasScene, type News } from "../features/scene/scenes.ts";
import { sampleFriend } from "./sample-friends.ts";
import { sampleNeighbour, sampleView } from "./sample-view.ts";

/** The kind of a timeline entry and its action, or the name of another change of the view. */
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

/** @param isMine it happens to my nara, if that is possible */
export const sampleNews = (
  name: SampleName,
  view: NaraView,
  nowMs: number,
  isMine = true,
): NaraViewDelta => {
  played += 1;
  const { me } = view;
  const online = view.neighbours.filter((one) => one.online === "ONLINE");
  const [first, second] = [online[played % online.length], online[(played + 1) % online.length]];
  if (first === undefined || second === undefined) return {};
  if (name === "letter") {
    const letter = { type: "letter", id: `letter-${played}`, atMs: nowMs } as const;
    return { friends: { ...view.friends, ...sampleFriend(first, [letter]) } };
  }
  if (name === "zine") {
    // The tease is from before the start of my nara, so it has no scene of its own.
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
              { ...card, from, signedCard: "", answer: "", atMs: nowMs },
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
    about: kind === "trend" ? "" : isReport ? target : first.name,
    ...(isNote ? {} : { actor: kind === "checkpoint" ? "" : first.name }),
    ...(isNote ? {} : { target }),
    ...(kind === "checkpoint" && { uptimeS: 7500 }),
    isEvent: !isNote,
    isMine: isNote || target === me.name,
  };
  return { timeline: [entry] };
};

/** A view with neighbours, in which nothing has happened yet. */
export const quietView = (nowMs: number): NaraView => {
  const view = sampleView(8, nowMs);
  return {
    ...view,
    timeline: [],
    postcards: { ...view.postcards, home: [], carriedCards: [] },
    friends: { ...view.friends, news: [], pats: [] },
  };
};

/** The news that a sample adds to a quiet view, and the view afterwards. */
export const playedNews = (name: SampleName, quiet: NaraView, isMine = true) => {
  const view = withDelta(quiet, sampleNews(name, quiet, quiet.me.lastStartAtMs, isMine));
  const news: News | undefined = listActivities(view).findLast(hasScene);
  if (news === undefined) throw new Error(`the sample "${name}" has no scene`);
  return { news, view };
};

/** Two changes: friends fill the hill, and then a stranger teases another one. */
export const sampleFarNews = (view: NaraView, nowMs: number): readonly NaraViewDelta[] => {
  const online = (seed: number, greetedMe: boolean) =>
    ({ ...sampleNeighbour(seed, nowMs), online: "ONLINE", greetedMe }) as const;
  const friends = [0, 1, 2, 3, 4, 5].map((seed) => online(seed, true));
  const strangers = [100, 101].map((seed) => online(seed + played * 2, false));
  return [
    { neighbours: new Map([...friends, ...strangers].map((one) => [one.name, one])) },
    sampleNews("social tease", { ...view, neighbours: strangers }, nowMs, false),
  ];
};
