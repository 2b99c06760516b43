/** The nara forgets its games and postcards when it stops. The diary then takes them from the album. */

import type { Catalogue } from "../../../../locales/catalogue.ts";
import type { PostcardHome, TimelineEntry } from "../../../../nara/view/view.ts";
import { handIcons } from "../../../../worker/protocol.ts";
import { playedGameOf, postcardOf, type Souvenir } from "../../post/album/souvenir.ts";

/** The postcards of the album and those that the nara remembers, each once. */
export const returnedCards = (
  album: readonly Souvenir[],
  home: readonly PostcardHome[],
): readonly PostcardHome[] => {
  const cards = [...album.flatMap((souvenir) => postcardOf(souvenir) ?? []), ...home];
  return [...new Map(cards.map((card) => [card.id, card])).values()];
};

/** Entries for the games of the album that are not in the timeline. */
export const forgottenGames = (
  catalogue: Catalogue,
  album: readonly Souvenir[],
  timeline: readonly TimelineEntry[],
): readonly TimelineEntry[] => {
  const remembered = timeline.filter(({ kind }) => kind === "game");
  return album.flatMap((souvenir) => {
    const { id, atMs } = souvenir;
    const game = playedGameOf(souvenir);
    if (!game || remembered.some((one) => one.atMs === atMs && one.about === game.name)) return [];
    return {
      id,
      atMs,
      kind: "game" as const,
      action: game.outcome,
      about: game.name,
      icon: handIcons[game.mine],
      ...catalogue.diary.game(game.name, game.mine, game.theirs, game.outcome),
      signed: true,
      isEvent: false,
      isMine: true,
      isChallenger: true,
    };
  });
};
