/**
 * Creates, reads and stores the items of the album: postcards, stamp replies (emojis sent in reply
 * to a postcard), games and checkpoints. Most items are created from activities, which are typed
 * records of what has happened.
 * Every item is a card with a text and postmarks (`marks`), so one renderer draws them all. Items
 * store no generated sentences, so that they can be shown in any language. In the stored format,
 * fields that do not apply to an item's kind are 0 or "".
 */

import { type Accessor, createEffect, createMemo, createSignal, on } from "solid-js";
import type { Activity, ActivityOf } from "../../../app/activity/activity.ts";
import { fromReturnedCard } from "../../../app/activity/journeys.ts";
import type { GameResult } from "../../../app/base/hands.ts";
import type { AlbumItem } from "../../../app/services/user-data/album.ts";
import type {
  Aura,
  BallotView,
  CarriedPostcard,
  CheckpointView,
  CompletedPostcard,
  NaraAppearance,
} from "../../../app/view/view.ts";
import type { NaraView } from "../../../app/view/view-parts.ts";
import { compareHands, handIcons, hands } from "../../../worker/protocol.ts";
import { relationTo } from "../../contacts/friend-names.ts";
import { usePage } from "../../context/page-context.ts";
import { createQuery } from "../../context/query.ts";
import { findRepliedCardId, firstCharacter } from "./journey.ts";

export type { AlbumItem };

type Mark = AlbumItem["marks"][number];

/**
 * Returns the items of one nara. Renaming a nara changes its id, so the album can also contain
 * items with an earlier id.
 */
export const albumItemsOf = (album: readonly AlbumItem[], naraId: string): readonly AlbumItem[] =>
  album.filter(({ nara }) => nara.id === naraId);

type AlbumNaras = Pick<NaraView, "me" | "neighbours">;

export const createPostcardItem = (card: CompletedPostcard, view: AlbumNaras): AlbumItem => ({
  id: postcardPrefix + card.id,
  kind: "postcard",
  nara: copyAppearance(view.me),
  atMs: card.homeAtMs,
  sentAtMs: card.sentAtMs,
  text: card.message,
  marks: card.hops.map((hop) => ({
    ...markOf(hop.nara, firstCharacter(hop), view),
    atMs: hop.atMs,
    signature: hop.signature,
  })),
});

/**
 * Creates the item for a postcard from a resident.
 * @param cardId the deduplication key. It must be the same each time that this postcard arrives.
 */
const createResidentPostcardItem = (
  cardId: string,
  { from, message, atMs }: CarriedPostcard,
  view: AlbumNaras,
): AlbumItem => ({
  id: `resident-postcard ${cardId}`,
  kind: "resident-postcard",
  nara: copyAppearance(view.neighbours.find(({ name }) => name === from.name) ?? view.me),
  atMs,
  sentAtMs: 0,
  text: message,
  marks: [markOf(from.name, "💌", view)],
});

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
      const { id, atMs, message, from, answer: stamp } = activity.card;
      if (stamp === undefined) return [];
      const reply = { from: myName, to: from.name, stamp };
      return { ...createStampItem(id, atMs, message, reply, view), authorKey: from.key };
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

/** Returns whether the village has an opponent for a game that the album would collect. */
export const canCollectGame = (view: Pick<NaraView, "neighbours" | "friends">): boolean =>
  view.neighbours.some(
    ({ supports, publicKey }) =>
      supports.games === "supported" && relationTo(view, publicKey) === "stranger",
  );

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

const createStampItem = (
  cardId: string,
  atMs: number,
  text: string,
  reply: StampExchange,
  view: AlbumNaras,
): AlbumItem => ({
  id: `stamp ${cardId} ${reply.from}`,
  kind: "stamp",
  nara: copyAppearance(view.me),
  atMs,
  sentAtMs: 0,
  text,
  marks: [markOf(reply.to, "💌", view), markOf(reply.from, reply.stamp, view)],
});

interface StampExchange {
  readonly from: string;
  /** The author of the postcard. */
  readonly to: string;
  readonly stamp: string;
}

/** Decodes the stamp reply from an item's postmarks. Returns undefined for other kinds. */
export const stampExchangeOf = ({
  kind,
  marks: [writer, replier],
}: AlbumItem): StampExchange | undefined =>
  kind === "stamp" && writer && replier
    ? { from: replier.nara, to: writer.nara, stamp: replier.stamp }
    : undefined;

export const createGameItem = (
  { atMs, game: { name, mine, theirs } }: Pick<ActivityOf<"game">, "atMs" | "game">,
  view: AlbumNaras,
): AlbumItem => {
  return {
    id: `game ${atMs} ${name}`,
    kind: "game",
    nara: copyAppearance(view.me),
    atMs,
    sentAtMs: 0,
    text: "",
    marks: [
      markOf(view.me.name, handIcons[mine], view),
      markOf(name, theirs === undefined ? "–" : handIcons[theirs], view),
    ],
  };
};

export const createCheckpointItem = (checkpoint: CheckpointView, view: AlbumNaras): AlbumItem => ({
  id: `checkpoint ${checkpoint.id}`,
  kind: "checkpoint",
  nara: copyAppearance(view.me),
  atMs: checkpoint.asOfMs,
  sentAtMs: 0,
  text: "",
  figures: { ...checkpoint.stats },
  // The stored format has "" for a voter whose name is unknown.
  marks: checkpoint.voters.map(({ name }) => markOf(name ?? "", "✓", view)),
});

/**
 * Returns the id of a ballot's checkpoint, if the user requested it. Daily checkpoints would fill
 * the album, and turn on sync for a user who has not created anything.
 */
export const requestedCheckpointId = (ballot: BallotView | null): string | undefined =>
  ballot?.trigger === "user" && ballot.outcome?.status === "agreed" ? ballot.outcome.id : undefined;

const postcardPrefix = "postcard ";

/** Converts an item back to a returned postcard. Returns undefined for other kinds. */
export const postcardOf = (item: AlbumItem): CompletedPostcard | undefined => {
  if (item.kind !== "postcard") return undefined;
  const { text: message, sentAtMs, atMs: homeAtMs, marks: hops } = item;
  return { id: item.id.slice(postcardPrefix.length), message, sentAtMs, homeAtMs, hops };
};

/**
 * Merges the postcards in the album with the returned postcards in the nara's view (`home`),
 * deduplicated by id.
 */
export const returnedCards = (
  album: readonly AlbumItem[],
  home: readonly CompletedPostcard[],
): readonly CompletedPostcard[] => {
  const cards = [...album.flatMap((item) => postcardOf(item) ?? []), ...home];
  return [...new Map(cards.map((card) => [card.id, card])).values()];
};

/** Decodes the game from an item's postmarks. Returns undefined for other kinds. */
export const playedGameOf = ({
  kind,
  marks: [own, opponent],
}: AlbumItem): GameResult | undefined => {
  if (kind !== "game" || own === undefined || opponent === undefined) return undefined;
  const handOf = ({ stamp }: Mark) => hands.find((hand) => handIcons[hand] === stamp);
  const [name, mine, theirs] = [opponent.nara, handOf(own), handOf(opponent)];
  return mine && { name, mine, theirs, outcome: theirs ? compareHands(mine, theirs) : "forfeited" };
};

const markOf = (name: string, stamp: string, { me, neighbours }: AlbumNaras): Mark => {
  const known = [me, ...neighbours].find((nara) => nara.name === name)?.aura;
  return { nara: name, aura: copyAura(known ?? noAura), stamp, atMs: 0, signature: "" };
};
const noAura: Aura = { primary: "", secondary: "" };

/**
 * Copies an aura to a plain object, because the proxies of a Solid store cannot be
 * structured-cloned.
 */
const copyAura = ({ primary, secondary }: Aura): Aura => ({ primary, secondary });
const copyAppearance = ({ name, id, aura, personality }: NaraAppearance): AlbumItem["nara"] => {
  const { agreeableness, sociability, chill } = personality;
  return { name, id, aura: copyAura(aura), personality: { agreeableness, sociability, chill } };
};

/**
 * Queries the album items, newest first. Refetches them when another tab or device changes the
 * album.
 */
export function useAlbum() {
  const { view } = usePage().client;
  const { value, error } = createQuery("listAlbumItems", (): [] => [], {
    refetchOn: () => [view.me.id, view.album.revision],
  });
  return {
    items: (): readonly AlbumItem[] => value() ?? [],
    isLoading: (): boolean => value() === undefined && error() === undefined,
  };
}

/**
 * Stores the current album items, and each new one, until the calling component is unmounted.
 *
 * @returns an accessor for the error of the latest save, which is undefined after a success.
 */
export const collectAlbumItems = (): Accessor<string | undefined> => {
  const { client, collectibleIdOf } = usePage();
  const [error, setError] = createSignal<string>();
  const { view } = client;
  const fromResidents = () =>
    view.postcards.carriedCards.flatMap((card) => {
      const id = collectibleIdOf(card);
      return id === undefined ? [] : createResidentPostcardItem(id, card, view);
    });
  /** Returns a string that changes whenever there may be a new item. */
  const fingerprint = (): string =>
    [
      view.me.id,
      ...[...albumItemsFromActivities(view.activities, [], view), ...fromResidents()].map(
        ({ id }) => id,
      ),
      view.activities.findLast(({ type, isMine }) => type === "stamp" && isMine)?.id,
      requestedCheckpointId(view.checkpoints.ballot),
    ].join();

  const save = async () => {
    const album = await client.request("listAlbumItems", []);
    if (!album.ok) return album;
    const ownCards = returnedCards(albumItemsOf(album.value, view.me.id), view.postcards.home);
    const found = [
      ...albumItemsFromActivities(view.activities, ownCards, view),
      ...fromResidents(),
    ];
    const checkpoints = await client.request("listCheckpoints", [view.me.name]);
    const requestedId = requestedCheckpointId(view.checkpoints.ballot);
    const requested = checkpoints.ok && checkpoints.value.find(({ id }) => id === requestedId);
    if (requested) found.push(createCheckpointItem(requested, view));
    return client.request("addAlbumItems", [found]);
  };

  createEffect(
    on([createMemo(fingerprint), client.storage], async () => {
      const saved = await save();
      setError(saved.ok ? undefined : String(saved.error));
    }),
  );
  return error;
};
