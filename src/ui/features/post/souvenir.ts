/**
 * Souvenirs: postcards that returned or came from residents, stamps, games and checkpoints. Each one is
 * a card with a text and postmarks, so that the album and the pictures show all kinds in the same way.
 * Apart from messages, they are stored as facts, so that they can be shown in any language.
 */

import { type Accessor, createEffect, createMemo, createSignal, on } from "solid-js";
import type { GameResult } from "../../../nara/services/rock-paper-scissors/rock-paper-scissors.ts";
import type { Souvenir } from "../../../nara/services/user-data/album.ts";
import type {
  Aura,
  CarriedPostcard,
  CheckpointView,
  NaraLooks,
  PostcardHome,
} from "../../../nara/view/view.ts";
import type { NaraView } from "../../../nara/view/view-parts.ts";
import { handIcons } from "../../../worker/protocol.ts";
import { gameWith, handOf } from "../../base/action-results.ts";
import {
  type Activity,
  type ActivityOf,
  fromReturnedCard,
  listActivities,
} from "../../base/activity.ts";
import { askNara } from "../../base/ask-nara.ts";
import { usePage } from "../../base/page-context.ts";
import { answeredCardId, firstCharacter } from "./journey.ts";

export type { Souvenir };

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

/** @param cardId the same for each copy of the card, so that the album has it once */
const residentPostcardSouvenir = (
  cardId: string,
  { from, message, atMs }: CarriedPostcard,
  view: Seen,
): Souvenir => ({
  id: `resident-postcard ${cardId}`,
  kind: "resident-postcard",
  nara: looksOf(view.neighbours.find(({ name }) => name === from.name) ?? view.me),
  atMs,
  sentAtMs: 0,
  text: message,
  marks: [markOf(from.name, "💌", view)],
});

/**
 * The souvenirs among the activities: postcards that returned, games that the user played against a
 * neighbour, and stamps. Games with friends are in their conversation.
 *
 * @param ownCards all known postcards of my nara
 */
export const souvenirsIn = (
  activities: readonly Activity[],
  ownCards: readonly PostcardHome[],
  view: Seen,
): readonly Souvenir[] =>
  activities.flatMap((activity) => {
    const myName = view.me.name;
    if (activity.type === "postcard-home") return postcardSouvenir(activity.card, view);
    if (activity.type === "game")
      return activity.isPlayedByUser && !activity.mail ? gameSouvenir(activity, view) : [];
    if (activity.type === "postcard-carried") {
      const { id, atMs, message, from, answer: stamp } = activity.card;
      const answer = { from: myName, to: from.name, stamp };
      if (stamp === "") return [];
      return { ...stampSouvenir(id, atMs, message, answer, view), authorKey: from.key };
    }
    if (activity.type !== "stamp") return [];
    // Only one stamp counts per postcard and signer, so nobody can fill the album.
    const cardId = answeredCardId(activity, ownCards, myName);
    const answer = { from: activity.actor, to: myName, stamp: activity.stamp };
    // An answer does not name its postcard, so its souvenir quotes none.
    return cardId === undefined ? [] : stampSouvenir(cardId, activity.atMs, "", answer, view);
  });

/** The nara forgets its games and postcards when it stops, but the album does not. */
export const activitiesIn = (album: readonly Souvenir[], myName: string): readonly Activity[] =>
  album.flatMap((souvenir): Activity | [] => {
    const [card, game] = [postcardOf(souvenir), playedGameOf(souvenir)];
    if (card !== undefined) return fromReturnedCard(card, myName);
    if (game === undefined) return [];
    const { id, atMs } = souvenir;
    return { type: "game", id, atMs, actor: game.name, isMine: true, game, isPlayedByUser: true };
  });

const stampSouvenir = (
  cardId: string,
  atMs: number,
  text: string,
  answer: StampAnswer,
  view: Seen,
): Souvenir => ({
  id: `stamp ${cardId} ${answer.from}`,
  kind: "stamp",
  nara: looksOf(view.me),
  atMs,
  sentAtMs: 0,
  text,
  marks: [markOf(answer.to, "💌", view), markOf(answer.from, answer.stamp, view)],
});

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

export const gameSouvenir = (
  { atMs, game: { name, mine, theirs } }: Pick<ActivityOf<"game">, "atMs" | "game">,
  view: Seen,
): Souvenir => {
  return {
    id: `game ${atMs} ${name}`,
    kind: "game",
    nara: looksOf(view.me),
    atMs,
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

/** The souvenirs, newest first. They are reloaded when another tab or device changes them. */
export function useAlbum() {
  const { view } = usePage().client;
  const { value, trouble } = askNara("listSouvenirs", (): [] => [], {
    again: () => [view.me.id, view.album.revision],
  });
  return {
    souvenirs: (): readonly Souvenir[] => value() ?? [],
    isLoading: (): boolean => value() === undefined && trouble() === undefined,
  };
}

/**
 * Adds the current souvenirs, and later each new one, until the component that called this is removed.
 *
 * @returns why the latest ones could not be saved; undefined if they were
 */
export const keepSouvenirs = (): Accessor<string | undefined> => {
  const { client, identifyPostcard } = usePage();
  const [error, setError] = createSignal<string>();
  const { view } = client;
  const activities = createMemo(() => listActivities(view));
  const fromResidents = () =>
    view.postcards.carriedCards.flatMap((card) => {
      const id = identifyPostcard(card);
      return id === undefined ? [] : residentPostcardSouvenir(id, card, view);
    });
  /** Changes whenever there may be a new souvenir. */
  const latest = (): string =>
    [
      view.me.id,
      ...[...souvenirsIn(activities(), [], view), ...fromResidents()].map(({ id }) => id),
      activities().findLast(({ type, isMine }) => type === "stamp" && isMine)?.id,
      view.memory.kinds.find(({ kind }) => kind === "checkpoint")?.held,
    ].join();

  const keep = async () => {
    const album = await client.ask("listSouvenirs", []);
    if (!album.ok) return album;
    const ownCards = returnedCards(souvenirsOf(album.value, view.me.id), view.postcards.home);
    const found = [...souvenirsIn(activities(), ownCards, view), ...fromResidents()];
    const checkpoints = await client.ask("listCheckpoints", [view.me.name]);
    if (checkpoints.ok) {
      found.push(...checkpoints.value.map((one) => checkpointSouvenir(one, view)));
    }
    return client.ask("addSouvenirs", [found]);
  };

  createEffect(
    on([createMemo(latest), client.storage], async () => {
      const saved = await keep();
      setError(saved.ok ? undefined : saved.refusal);
    }),
  );
  return error;
};
