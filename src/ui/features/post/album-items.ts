/** Reads the album, which the worker fills (app/device/album-collector.ts). */

import { createMemo } from "solid-js";
import type { Activity } from "../../../app/activity/activity.ts";
import { fromReturnedCard } from "../../../app/activity/journeys.ts";
import {
  type AlbumItem,
  type AlbumQuery,
  playedGameOf,
  postcardOf,
} from "../../../app/view/album-items.ts";
import { findNextCreditMs } from "../../../worker/protocol.ts";
import { usePage } from "../../context/page-context.ts";
import { createQuery, type QueryOptions } from "../../context/query.ts";

/**
 * Reconstructs activities from the album's games and postcards. The original activities are held
 * only in memory, so they are lost when the nara stops.
 */
export const activitiesFromAlbum = (
  album: readonly AlbumItem[],
  myName: string,
): readonly Activity[] =>
  album.flatMap((item): Activity | [] => {
    const [card, game] = [postcardOf(item), playedGameOf(item)];
    if (card !== undefined) return fromReturnedCard(card, myName);
    if (game === undefined) return [];
    const { id, atMs } = item;
    return { type: "game", id, atMs, actor: game.name, isMine: true, game, isPlayedByUser: true };
  });

/** Makes a query refetch when another tab or device changes the album. */
export function followAlbum(): QueryOptions {
  const { view } = usePage().client;
  return { refetchOn: () => [view.me.id, view.album.revision] };
}

/** Queries a part of the album, newest first. */
export function useAlbum(query: () => AlbumQuery) {
  const { value, error } = createQuery("listAlbumItems", () => [query()], followAlbum());
  return {
    items: (): readonly AlbumItem[] => value() ?? [],
    isLoading: (): boolean => value() === undefined && error() === undefined,
  };
}

/**
 * Returns when the user's postcards will earn clout again, or undefined if they do now. The album
 * knows the postcards of all devices, even if the nara's personality keeps them out of its ledger.
 */
export function useNextCreditMs(): () => number | undefined {
  const { client, now } = usePage();
  const stored = createQuery("listPostcardReturns", (): [] => [], followAlbum());
  const nextCreditMs = createMemo(() =>
    findNextCreditMs([
      ...(stored.value() ?? []),
      ...client.view.postcards.home.map(({ homeAtMs }) => homeAtMs),
    ]),
  );
  return () => (nextCreditMs() > now() ? nextCreditMs() : undefined);
}
