/** What my nara and a neighbour have done together. */

import type { Catalogue } from "../../../../locales/catalogue.ts";
import type {
  AcquaintanceView,
  PostcardsView,
  Score,
  TimelineEntry,
} from "../../../../nara/view/view.ts";
import { playedGameOf, postcardOf, type Souvenir } from "../../post/album/souvenir.ts";

export interface SharedMemory {
  readonly icon: string;
  readonly text: string;
}

/** Numbers of postcards. */
export interface SharedPostcards {
  /** Those of my nara that the neighbour has signed. */
  readonly mine: number;
  /** Those of the neighbour that my nara has carried. */
  readonly its: number;
  /** Those of the neighbour that the person has answered with a stamp. */
  readonly answered: number;
  /** The stamps with which the neighbour has answered those of my nara. */
  readonly answersToMe: number;
}

/** What the two have in common, one line each. */
export const sharedMemories = (
  texts: Catalogue["profile"],
  { sinceMs, teases, postcardsPassedOn, opinionOfMe }: AcquaintanceView,
  games: Score | undefined,
  cards: SharedPostcards,
  nowMs: number,
): readonly SharedMemory[] => {
  const lines: SharedMemory[] = [];
  if (sinceMs > 0 && nowMs - sinceMs >= 60_000)
    lines.push({ icon: "🤝", text: texts.knownFor(nowMs - sinceMs) });
  if (teases.byMe + teases.ofMe > 0) lines.push({ icon: "😈", text: teasesText(texts, teases) });
  if (games !== undefined) lines.push({ icon: "✂️", text: texts.games(games) });
  // Events also tell of postcards that got lost, but they arrive late or never.
  const passedOn = Math.max(postcardsPassedOn, cards.mine);
  if (passedOn > 0) lines.push({ icon: "✉️", text: texts.postcardsPassedOn(passedOn) });
  if (cards.answersToMe > 0) lines.push({ icon: "📬", text: texts.answersToMe(cards.answersToMe) });
  if (cards.its > 0) {
    lines.push({ icon: "💌", text: texts.postcardsCarried(cards.its, cards.answered) });
  }
  const liking = likingText(texts, opinionOfMe);
  if (liking !== "") lines.push({ icon: "💭", text: liking });
  return lines;
};

/**
 * The time of the earliest thing that the two did together; 0 if there is none. Games, howdys and carried
 * postcards are no events, so the nara's own answer lacks them.
 *
 * @param firstEventMs the nara's answer; 0 if it remembers no event
 * @param souvenirs those of my nara
 */
export const earliestMeetingMs = (
  name: string,
  firstEventMs: number,
  souvenirs: readonly Souvenir[],
  { carriedCards }: Pick<PostcardsView, "carriedCards">,
  timeline: readonly Pick<TimelineEntry, "about" | "atMs" | "isEvent" | "isMine">[],
): number => {
  const timesMs = [
    ...souvenirs.filter(({ marks }) => marks.some(({ nara }) => nara === name)),
    ...carriedCards.filter(({ from }) => from === name),
    ...timeline.filter(({ about, isEvent, isMine }) => about === name && isMine && !isEvent),
    { atMs: firstEventMs },
  ]
    .map(({ atMs }) => atMs)
    .filter((atMs) => atMs > 0);
  return timesMs.length === 0 ? 0 : Math.min(...timesMs);
};

/**
 * The score against one neighbour; undefined if the two have not played. The nara forgets its games when
 * it stops, and the album has only those that the person played. So the one that knows more games counts.
 *
 * @param souvenirs those of my nara.
 */
export const scoreAgainst = (
  name: string,
  souvenirs: readonly Souvenir[],
  sinceStart: Score | undefined,
): Score | undefined => {
  const games = souvenirs
    .flatMap((one) => playedGameOf(one) ?? [])
    .filter((game) => game.name === name);
  const { won = 0, lost = 0, drawn = 0 } = sinceStart ?? {};
  if (games.length <= won + lost + drawn) return sinceStart;
  const count = (wanted: string): number =>
    games.filter(({ outcome }) => outcome === wanted).length;
  return { won: count("won") + count("forfeited"), lost: count("lost"), drawn: count("drawn") };
};

/**
 * @param souvenirs those of my nara.
 * @param timeline it still has the answers when my nara has forgotten the postcards.
 */
export const postcardsWith = (
  name: string,
  souvenirs: readonly Souvenir[],
  { home, carriedCards }: Pick<PostcardsView, "home" | "carriedCards">,
  timeline: readonly Pick<TimelineEntry, "action" | "actor" | "target">[],
  myName: string,
): SharedPostcards => {
  const countAnswers = (from: string, to: string): number =>
    timeline.filter(
      ({ action, actor, target }) => action === "stamp" && actor === from && target === to,
    ).length;
  const signed = [...home, ...souvenirs.flatMap((one) => postcardOf(one) ?? [])].filter(
    ({ hops }) => hops.some(({ nara }) => nara === name),
  );
  const carried = carriedCards.filter(({ from }) => from === name);
  const answered = Math.max(
    carried.filter(({ answer }) => answer !== "").length,
    countAnswers(myName, name),
  );
  return {
    mine: new Set(signed.map(({ id }) => id)).size,
    its: Math.max(carried.length, answered),
    answered,
    answersToMe: countAnswers(name, myName),
  };
};

const teasesText = (
  texts: Catalogue["profile"],
  { byMe, ofMe }: AcquaintanceView["teases"],
): string => {
  if (byMe === 0) return texts.teasedMe(ofMe);
  return ofMe === 0 ? texts.teasedByMe(byMe) : texts.teasedEachOther(byMe, ofMe);
};

/** What it probably thinks of my nara. "" if there is no reason for any opinion. */
const likingText = (texts: Catalogue["profile"], points: number): string => {
  if (Math.abs(points) < 0.05) return "";
  if (points < 0) return texts.dislikesMe;
  return points < 2 ? texts.likesMe : texts.likesMeMuch;
};
