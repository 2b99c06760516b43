/**
 * Souvenirs: postcards that returned, stamps that answered a postcard, games and checkpoints. Each one is
 * a card with a text and postmarks, so that the album and the pictures show all kinds in the same way.
 * Apart from messages, they are stored as facts, so that they can be shown in any language.
 */

import type { GameResult } from "../../../nara/services/rock-paper-scissors/games-view.ts";
import type {
  Aura,
  CheckpointView,
  NaraLooks,
  PostcardHome,
  TimelineEntry,
} from "../../../nara/view/view.ts";
import type { NaraView } from "../../../nara/view/view-parts.ts";
import { handIcons } from "../../../worker/protocol.ts";
import type { Souvenir } from "../../base/album.ts";
import { gameOf, gameWith, handOf } from "../game/game-result.ts";
import { answeredCardId } from "./answers.ts";
import { firstCharacter } from "./journey.ts";

type Mark = Souvenir["marks"][number];

/** The album also has the souvenirs from before a rename. */
export const souvenirsOf = (album: readonly Souvenir[], naraId: string): readonly Souvenir[] =>
  album.filter(({ nara }) => nara.id === naraId);

type Seen = Pick<NaraView, "me" | "neighbours">;

export const postcardSouvenir = (card: PostcardHome, view: Seen): Souvenir => ({
  id: postcardPrefix + card.id,
  kind: "postcard",
  nara: looksOf(view.me),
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
 * The stamps with which the person has answered postcards, and those that neighbours have answered with.
 * A neighbour must have signed the postcard, and only one of its answers is kept. So nobody can fill the album.
 *
 * @param ownCards all known postcards of my nara
 */
export const stampSouvenirs = (
  ownCards: readonly PostcardHome[],
  view: Seen & Pick<NaraView, "postcards" | "timeline">,
): readonly Souvenir[] => {
  const { me, postcards, timeline } = view;
  const souvenirOf = (
    cardId: string,
    atMs: number,
    text: string,
    answer: StampAnswer,
  ): Souvenir => ({
    id: `stamp ${cardId} ${answer.from}`,
    kind: "stamp",
    nara: looksOf(me),
    atMs,
    sentAtMs: 0,
    text,
    marks: [markOf(answer.to, "💌", view), markOf(answer.from, answer.stamp, view)],
  });
  const given = postcards.carriedCards
    .filter(({ answer }) => answer !== "")
    .map(({ id, atMs, message, from, answer }) =>
      souvenirOf(id, atMs, message, { from: me.name, to: from, stamp: answer }),
    );
  const received = timeline.flatMap((line) => {
    const cardId = answeredCardId(line, ownCards, me.name);
    const answer = { from: line.actor ?? "", to: me.name, stamp: line.icon };
    // An answer does not name its postcard, so its souvenir quotes none.
    return cardId === undefined ? [] : souvenirOf(cardId, line.atMs, "", answer);
  });
  return [...given, ...received];
};

interface StampAnswer {
  readonly from: string;
  /** The writer of the postcard. */
  readonly to: string;
  readonly stamp: string;
}

/** The answer that the marks show; undefined for other souvenirs. */
export const stampAnswerOf = ({
  kind,
  marks: [writer, other],
}: Souvenir): StampAnswer | undefined =>
  kind === "stamp" && writer && other
    ? { from: other.nara, to: writer.nara, stamp: other.stamp }
    : undefined;

/** Only these games become souvenirs. If a neighbour begins a game, my nara chooses the hand by itself. */
export const gamesOfPerson = (timeline: readonly TimelineEntry[]): readonly TimelineEntry[] =>
  timeline.filter(({ isChallenger }) => isChallenger);

/** @param line tells of a game. */
export const gameSouvenir = (line: TimelineEntry, view: Seen): Souvenir => {
  const { name, mine, theirs } = gameOf(line);
  return {
    id: `game ${line.atMs} ${name}`,
    kind: "game",
    nara: looksOf(view.me),
    atMs: line.atMs,
    sentAtMs: 0,
    text: "",
    marks: [
      markOf(view.me.name, handIcons[mine], view),
      markOf(name, theirs === undefined ? "–" : handIcons[theirs], view),
    ],
  };
};

export const checkpointSouvenir = (checkpoint: CheckpointView, view: Seen): Souvenir => ({
  id: `checkpoint ${checkpoint.id}`,
  kind: "checkpoint",
  nara: looksOf(view.me),
  atMs: checkpoint.asOfMs,
  sentAtMs: 0,
  text: "",
  figures: { ...checkpoint.figures },
  marks: checkpoint.voters.map(({ name }) => markOf(name, "✓", view)),
});

const postcardPrefix = "postcard ";

/** The postcard as the nara remembered it; undefined for other souvenirs. */
export const postcardOf = (kept: Souvenir): PostcardHome | undefined => {
  if (kept.kind !== "postcard") return undefined;
  const { text: message, sentAtMs, atMs: homeAtMs, marks: hops } = kept;
  return { id: kept.id.slice(postcardPrefix.length), message, sentAtMs, homeAtMs, hops };
};

/** The postcards of the album and those that the nara remembers, each once. */
export const returnedCards = (
  album: readonly Souvenir[],
  home: readonly PostcardHome[],
): readonly PostcardHome[] => {
  const cards = [...album.flatMap((souvenir) => postcardOf(souvenir) ?? []), ...home];
  return [...new Map(cards.map((card) => [card.id, card])).values()];
};

/** The game that the marks show; undefined for other souvenirs. */
export const playedGameOf = ({ kind, marks: [own, other] }: Souvenir): GameResult | undefined => {
  if (kind !== "game" || own === undefined || other === undefined) return undefined;
  const mine = handOf(own.stamp);
  return mine && gameWith(other.nara, mine, handOf(other.stamp));
};

const markOf = (name: string, stamp: string, { me, neighbours }: Seen): Mark => {
  const known = [me, ...neighbours].find((nara) => nara.name === name)?.aura;
  return { nara: name, aura: copyOf(known ?? noAura), stamp, atMs: 0, signature: "" };
};
const noAura: Aura = { primary: "", secondary: "" };

/** Copies, because browsers cannot store the objects of a Solid store. */
const copyOf = ({ primary, secondary }: Aura): Aura => ({ primary, secondary });
const looksOf = ({ name, id, aura, personality }: NaraLooks): Souvenir["nara"] => {
  const { agreeableness, sociability, chill } = personality;
  return { name, id, aura: copyOf(aura), personality: { agreeableness, sociability, chill } };
};
