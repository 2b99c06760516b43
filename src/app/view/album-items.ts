/**
 * Creates and decodes the items of the album: postcards, stamp replies (emojis sent in reply to a
 * postcard), games and checkpoints.
 *
 * Every item is a card with a text and postmarks (`marks`), so one renderer draws them all. Items
 * store no generated sentences, so that they can be shown in any language. In the stored format,
 * fields that do not apply to an item's kind are 0 or "".
 */

import { appearanceIn } from "../../nara/base/appearance.ts";
import type { ActivityOf } from "../activity/activity.ts";
import { firstCharacter } from "../activity/journeys.ts";
import { compareHands, type GameResult, handIcons, hands } from "../base/hands.ts";
import type { AlbumItem, AlbumQuery } from "../services/user-data/album.ts";
import type {
  Aura,
  CarriedPostcard,
  CheckpointView,
  CompletedPostcard,
  NaraAppearance,
} from "./view.ts";
import type { NaraView } from "./view-parts.ts";

export type { AlbumItem, AlbumQuery };

type Mark = AlbumItem["marks"][number];

/**
 * Returns the items of one nara. Renaming a nara changes its id, so the album can also contain
 * items with an earlier id.
 */
export const albumItemsOf = (album: readonly AlbumItem[], naraId: string): readonly AlbumItem[] =>
  album.filter(({ nara }) => nara.id === naraId);

export type AlbumNaras = Pick<NaraView, "me" | "neighbours">;

export const createPostcardItem = (card: CompletedPostcard, view: AlbumNaras): AlbumItem => ({
  id: postcardPrefix + card.id,
  kind: "postcard",
  nara: appearanceOf(view.me),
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
export const createResidentPostcardItem = (
  cardId: string,
  { from, message, atMs }: CarriedPostcard,
  view: AlbumNaras,
): AlbumItem => ({
  id: `resident-postcard ${cardId}`,
  kind: "resident-postcard",
  nara: appearanceOf(view.neighbours.find(({ name }) => name === from.name) ?? view.me),
  atMs,
  sentAtMs: 0,
  text: message,
  marks: [markOf(from.name, "💌", view)],
});

export const createStampItem = (
  cardId: string,
  atMs: number,
  text: string,
  reply: StampExchange,
  view: AlbumNaras,
): AlbumItem => ({
  id: `stamp ${cardId} ${reply.from}`,
  kind: "stamp",
  nara: appearanceOf(view.me),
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
    nara: appearanceOf(view.me),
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
  nara: appearanceOf(view.me),
  atMs: checkpoint.asOfMs,
  sentAtMs: 0,
  text: "",
  figures: checkpoint.stats,
  // The stored format has "" for a voter whose name is unknown.
  marks: checkpoint.voters.map(({ name }) => markOf(name ?? "", "✓", view)),
});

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
  return { nara: name, aura: known ?? noAura, stamp, atMs: 0, signature: "" };
};
const noAura: Aura = { primary: "", secondary: "" };

const appearanceOf = (nara: NaraAppearance): AlbumItem["nara"] => ({
  name: nara.name,
  ...appearanceIn(nara),
});
