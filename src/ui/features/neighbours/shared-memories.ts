/** What my nara and a neighbour have done together. */

import type { Catalogue } from "../../../locales/catalogue.ts";
import type { AcquaintanceView, Score } from "../../../nara/view/view.ts";
import { playedGameOf, type Souvenir } from "../post/souvenir.ts";

/**
 * One sentence for each thing. The nara forgets, and the album has only what the person took part in. So the
 * one that knows more counts.
 *
 * @param souvenirs those of my nara
 */
export function sharedMemories(
  texts: Catalogue["profile"],
  name: string,
  { sinceMs, teases, postcardsPassedOn, opinionOfMe }: AcquaintanceView,
  souvenirs: readonly Souvenir[],
  nowMs: number,
): readonly string[] {
  const shared = souvenirs.filter(({ marks }) => marks.some(({ nara }) => nara === name));
  const knownForMs = nowMs - Math.min(sinceMs || nowMs, ...shared.map(({ atMs }) => atMs));
  const cards = Math.max(
    postcardsPassedOn,
    shared.filter(({ kind }) => kind === "postcard").length,
  );
  const score = scoreOf(shared);
  const liking = opinionOfMe < 0 ? "little" : opinionOfMe < 2 ? "some" : "much";
  return [
    knownForMs >= 60_000 && texts.knownFor(knownForMs),
    teases.ofMe > 0 && texts.teasedMe(teases.ofMe),
    teases.byMe > 0 && texts.teasedByMe(teases.byMe),
    gamesIn(score) > 0 && texts.games(score),
    cards > 0 && texts.postcardsPassedOn(cards),
    Math.abs(opinionOfMe) >= 0.05 && texts.likesMe[liking],
  ].filter((line) => line !== false);
}

const gamesIn = ({ won, lost, drawn }: Score): number => won + lost + drawn;

const scoreOf = (souvenirs: readonly Souvenir[]): Score => {
  const outcomes = souvenirs.map((one) => playedGameOf(one)?.outcome);
  const count = (wanted: string): number => outcomes.filter((one) => one === wanted).length;
  return { won: count("won") + count("forfeited"), lost: count("lost"), drawn: count("drawn") };
};
