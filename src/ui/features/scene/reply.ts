/**
 * Selects the single reply, such as teasing back, that the Home page offers after it has animated a
 * neighbour's action.
 */

import type { NaraView } from "../../../app/view/view-parts.ts";
import type { Catalogue } from "../../../locales/catalogue.ts";
import { shownOnline } from "../../connection/connection-status.ts";
import { findFriend } from "../../contacts/friend-names.ts";
import type { News } from "./scenes.ts";

export interface Reply {
  readonly kind: keyof Catalogue["scene"]["replies"];
  /** The name of the neighbour that receives the reply. */
  readonly name: string;
  /**
   * The recipient's key if the recipient is a friend. The reply is then sent as private mail, like
   * a letter.
   */
  readonly friendKey?: string;
  /**
   * When the cooldown for teasing this neighbour ends. Set only during the cooldown, when a wave is
   * offered instead of a tease.
   */
  readonly nextTeaseAtMs?: number;
}

const kindOf = (news: News): Reply["kind"] | undefined => {
  if (news.type === "tease" || news.type === "wave") return news.type;
  if (news.type === "game") return news.game.outcome === "won" ? undefined : "game";
  if (news.type !== "postcard-carried") return undefined;
  if (news.card.message === "") return "read";
  return news.card.from.role === "author" ? "post" : undefined;
};

/**
 * Returns the reply to offer for an activity, or undefined if there is none. A reply is offered
 * only for a neighbour's action on the user's nara, and only while that neighbour is online. A
 * friend can also be waved at or teased while offline.
 *
 * @param nextTeaseAtMs when the user may tease the actor again.
 */
export const replyTo = (
  news: News,
  view: NaraView,
  nowMs: number,
  nextTeaseAtMs = 0,
): Reply | undefined => {
  const { type, actor, isMine } = news;
  const friend = findFriend(view, news.mail?.friendKey ?? actor);
  if ((type === "tease" || type === "wave") && isMine && friend)
    return { kind: type, name: actor, friendKey: friend.key };
  const mustWait = type === "tease" && nowMs < nextTeaseAtMs;
  const kind = mustWait ? "wave" : kindOf(news);
  const neighbour = view.neighbours.find((candidate) => candidate.name === actor);
  if (kind === undefined || !isMine || neighbour === undefined) return undefined;
  const card = view.postcards.carriedCards.find(({ from }) => from.name === actor);
  const hasOpenCard = card !== undefined && card.answer === undefined;
  const isAnswered = (kind === "post" || kind === "read") && !hasOpenCard;
  return shownOnline(neighbour, view) === "ONLINE" && !isAnswered
    ? { kind, name: actor, ...(mustWait && { nextTeaseAtMs }) }
    : undefined;
};

/**
 * Creates the state of the reply button. Once a reply is sent, it stays selected, so that the
 * button shows "Sent" until another activity is displayed.
 */
export const createReplyOffer = () => {
  let shownNews: News | undefined;
  let offered: Reply | undefined;
  let isSent = false;
  return {
    /**
     * Returns the reply to display.
     *
     * @param possible the reply that is currently available.
     */
    replyFor(news: News | undefined, possible: Reply | undefined): Reply | undefined {
      if (news !== shownNews) isSent = false;
      shownNews = news;
      if (!isSent) offered = possible;
      return offered;
    },
    markSent() {
      isSent = true;
    },
  };
};
