/** Decides what enters the album, and stores it as soon as it happens. */

import type { Cancel } from "../../nara/base/ports.ts";
import type { ApiOf } from "../../nara/runtime/service.ts";
import { type Activity, isOneOf } from "../activity/activity.ts";
import { findRepliedCardId } from "../activity/journeys.ts";
import type { CharacterId } from "../base/characters.ts";
import { keptPostcardsService } from "../services/kept-postcards/kept-postcards.ts";
import { albumService } from "../services/user-data/album.ts";
import {
  type AlbumItem,
  type AlbumNaras,
  albumItemsOf,
  createCheckpointItem,
  createGameItem,
  createPostcardItem,
  createResidentPostcardItem,
  createStampItem,
  returnedCards,
} from "../view/album-items.ts";
import type { BallotView, CarriedPostcard, CompletedPostcard } from "../view/view.ts";
import type { NaraView } from "../view/view-parts.ts";
import type { ViewableNara } from "../view/viewable-nara.ts";

/** The postcards of each character that address nobody in particular, as residents send them. */
type ResidentNews = Readonly<Record<CharacterId, readonly string[]>>;

/**
 * Fills the album of a nara until it is cancelled.
 *
 * @param onStorageChange subscribes to the health of the device's storage, after whose recovery a
 *   failed write is repeated
 */
export function collectAlbumItems(
  nara: Pick<
    ViewableNara<typeof albumService | typeof keptPostcardsService>,
    "runtime" | "view" | "watch" | "listCheckpoints"
  >,
  news: ResidentNews,
  onStorageChange: (listener: () => void) => Cancel,
): Cancel {
  const album = nara.runtime.apiOf(albumService);
  const post = nara.runtime.apiOf(keptPostcardsService);
  let lastFingerprint = "";

  const collect = async (): Promise<void> => {
    const view = nara.view();
    const requestedId = requestedCheckpointId(view.checkpoints.ballot);
    const checkpoints = requestedId ? await nara.listCheckpoints(view.me.name) : undefined;
    const requested = checkpoints?.ok
      ? checkpoints.value.filter(({ id }) => id === requestedId)
      : [];
    // The page reports a failed write as a problem of the storage.
    await album.add((stored) => [
      ...albumItemsFromActivities(
        view.activities,
        returnedCards(albumItemsOf(stored, view.me.id), view.postcards.home),
        view,
      ),
      ...view.postcards.carriedCards.flatMap((card) => newsItemOf(card, news, view) ?? []),
      ...listStampItems(post.listOwnStamps, stored, view),
      ...requested.map((checkpoint) => createCheckpointItem(checkpoint, view)),
    ]);
  };

  const subscriptions = [
    onStorageChange(() => void collect()),
    nara.watch(({ activities, checkpoints, keptPostcards }) => {
      const fingerprint = activities ? fingerprintOf(activities) : lastFingerprint;
      const hasCheckpoint = requestedCheckpointId(checkpoints?.ballot ?? null) !== undefined;
      if (fingerprint === lastFingerprint && !hasCheckpoint && keptPostcards === undefined) return;
      lastFingerprint = fingerprint;
      void collect();
    }),
  ];
  return () => {
    for (const cancel of subscriptions) cancel();
  };
}

/** Returns a string that changes whenever the activities may yield a new item. */
const fingerprintOf = (activities: readonly Activity[]): string =>
  activities
    .filter(
      (activity) =>
        activity.isMine &&
        isOneOf(activity, ["postcard-home", "postcard-carried", "stamp", "game"]),
    )
    .map((activity) =>
      activity.type === "postcard-carried" ? `${activity.id} ${activity.card.answer}` : activity.id,
    )
    .join();

/**
 * Creates the items for the activities that belong in the album: returned postcards, games that the
 * user played against a neighbour, and stamp replies. Games with friends are left out, because the
 * conversation with each friend shows them.
 *
 * @param ownCards all known postcards of the user's nara.
 */
export const albumItemsFromActivities = (
  activities: readonly Activity[],
  ownCards: readonly CompletedPostcard[],
  view: AlbumNaras,
): readonly AlbumItem[] =>
  activities.flatMap((activity) => {
    const myName = view.me.name;
    if (activity.type === "postcard-home") return createPostcardItem(activity.card, view);
    if (activity.type === "game")
      return activity.isPlayedByUser && !activity.mail ? createGameItem(activity, view) : [];
    if (activity.type === "postcard-carried") {
      const { id, atMs, message, from, addressee, answer: stamp } = activity.card;
      if (stamp === undefined) return [];
      const reply = { from: myName, to: from.name, stamp };
      return {
        ...createStampItem(id, atMs, message, reply, view),
        authorKey: from.key,
        ...(addressee && { addressee }),
      };
    }
    if (activity.type !== "stamp") return [];
    // To prevent flooding of the album, a reply counts only if its sender has signed one of the
    // user's postcards. The item id allows only one reply per postcard and sender.
    const cardId = findRepliedCardId(activity, ownCards, myName);
    const reply = { from: activity.actor, to: myName, stamp: activity.stamp };
    // A reply carries no postcard id, so `cardId` is only a guess. Therefore do not quote the
    // postcard's text.
    return cardId === undefined ? [] : createStampItem(cardId, activity.atMs, "", reply, view);
  });

/** Album items are permanent, and keys are free. */
const maxStampsPerCard = 100;

/** Creates the items for the stamps on the user's kept postcards. A carrier's direct reply has the same id. */
function listStampItems(
  listOwnStamps: ApiOf<typeof keptPostcardsService>["listOwnStamps"],
  stored: readonly AlbumItem[],
  view: AlbumNaras & Pick<NaraView, "keptPostcards">,
): AlbumItem[] {
  const sent = [
    ...returnedCards(albumItemsOf(stored, view.me.id), []).map(({ id }) => id),
    ...view.keptPostcards.cards.flatMap((it) =>
      it.from.name === view.me.name ? it.journeyId : [],
    ),
  ];
  return listOwnStamps([...new Set(sent)]).flatMap(({ journeyId: id, answers }) => {
    const known = new Set(
      stored.flatMap((item) => (item.id.startsWith(`stamp ${id} `) ? item.id : [])),
    );
    return answers
      .map(({ name, stamp, atMs }) =>
        createStampItem(id, atMs, "", { from: name, to: view.me.name, stamp }, view),
      )
      .filter((item) => !known.has(item.id))
      .slice(0, Math.max(0, maxStampsPerCard - known.size));
  });
}

/** Creates the item for a character's news. Returns undefined for any other card, such as a welcome. */
export function newsItemOf(
  card: CarriedPostcard,
  news: ResidentNews,
  view: AlbumNaras,
): AlbumItem | undefined {
  const { key, role } = card.from;
  const character = view.neighbours.find(({ publicKey }) => publicKey === key)?.character;
  if (role !== "author" || character === undefined) return undefined;
  const index = news[character].indexOf(card.message);
  return index === -1
    ? undefined
    : createResidentPostcardItem(`${character} news ${index}`, card, view);
}

/**
 * Returns the id of a ballot's checkpoint, if the user requested it. Daily checkpoints would fill
 * the album, and turn on sync for a user who has not created anything.
 */
export const requestedCheckpointId = (ballot: BallotView | null): string | undefined =>
  ballot?.trigger === "user" && ballot.outcome?.status === "agreed" ? ballot.outcome.id : undefined;
