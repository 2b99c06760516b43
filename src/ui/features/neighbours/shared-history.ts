/** Summarises the shared history of the user's nara and a neighbour. */

import { type AlbumItem, playedGameOf } from "../../../app/view/album-items.ts";
import type { RelationshipView, Score } from "../../../app/view/view.ts";
import type { ViewTexts } from "../../../locales/catalogue.ts";

/**
 * Returns one sentence for each fact about the shared history. Both sources are incomplete: the
 * ledger evicts old events, and the album holds only what the user took part in. Where both have a
 * value, the larger count or the earlier time is used.
 *
 * @param items the album items of the user's nara
 */
export function describeSharedHistory(
  texts: ViewTexts["profile"],
  name: string,
  { sinceMs, teases, postcardsPassedOn, opinionOfMe }: RelationshipView,
  items: readonly AlbumItem[],
  nowMs: number,
): readonly string[] {
  const shared = items.filter(({ marks }) => marks.some(({ nara }) => nara === name));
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

const scoreOf = (items: readonly AlbumItem[]): Score => {
  const outcomes = items.map((item) => playedGameOf(item)?.outcome);
  const count = (wanted: string): number => outcomes.filter((outcome) => outcome === wanted).length;
  return { won: count("won") + count("forfeited"), lost: count("lost"), drawn: count("drawn") };
};
