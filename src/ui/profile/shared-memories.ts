/** What my nara and a neighbour have done together. */
import type { AcquaintanceView, Score } from "../../nara/view/view.ts";
import { playedGameOf, type Souvenir } from "../souvenirs/souvenir.ts";
import type { profileTexts } from "../texts/en/profile.ts";

export interface SharedMemory {
  readonly icon: string;
  readonly text: string;
}

/** What the two have in common, one line each. */
export const sharedMemories = (
  texts: typeof profileTexts,
  { sinceMs, teases, postcardsPassedOn, opinionOfMe }: AcquaintanceView,
  games: Score | undefined,
  nowMs: number,
): readonly SharedMemory[] => {
  const lines: SharedMemory[] = [];
  if (sinceMs > 0) lines.push({ icon: "🤝", text: texts.knownFor(nowMs - sinceMs) });
  if (teases.byMe + teases.ofMe > 0) lines.push({ icon: "😈", text: teasesText(texts, teases) });
  if (games !== undefined) lines.push({ icon: "✂️", text: texts.games(games) });
  if (postcardsPassedOn > 0) {
    lines.push({ icon: "✉️", text: texts.postcardsPassedOn(postcardsPassedOn) });
  }
  const liking = likingText(texts, opinionOfMe);
  if (liking !== "") lines.push({ icon: "💭", text: liking });
  return lines;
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

const teasesText = (
  texts: typeof profileTexts,
  { byMe, ofMe }: AcquaintanceView["teases"],
): string => {
  if (byMe === 0) return texts.teasedMe(ofMe);
  return ofMe === 0 ? texts.teasedByMe(byMe) : texts.teasedEachOther(byMe, ofMe);
};

/** What it probably thinks of my nara. "" if there is no reason for any opinion. */
const likingText = (texts: typeof profileTexts, points: number): string => {
  if (Math.abs(points) < 0.05) return "";
  if (points < 0) return texts.dislikesMe;
  return points < 2 ? texts.likesMe : texts.likesMeMuch;
};
