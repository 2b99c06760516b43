/** Chooses the one action that the page offers after a scene. */

import type { Catalogue } from "../../../locales/catalogue.ts";
import type { NaraView } from "../../../nara/view/view-parts.ts";
import { shownOnline } from "../../base/connection-status.ts";
import { findFriend } from "../../base/friend-names.ts";
import type { News } from "./scenes.ts";

export interface Reply {
  readonly kind: keyof Catalogue["scene"]["replies"];
  /** The neighbour that gets the reply. */
  readonly name: string;
  /** Set if the reply is sent as mail. */
  readonly friendKey?: string;
  /** Only if a wave is offered because the person may not tease yet. */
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
 * Only for what a neighbour did to my nara, and while that neighbour is online. Waves and teases
 * also reach a sleeping friend.
 *
 * @param nextTeaseAtMs when the person may tease the actor again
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
  const neighbour = view.neighbours.find((one) => one.name === actor);
  if (kind === undefined || !isMine || neighbour === undefined) return undefined;
  const isAnswered =
    (kind === "post" || kind === "read") &&
    view.postcards.carriedCards.find(({ from }) => from.name === actor)?.answer !== "";
  return shownOnline(neighbour, view) === "ONLINE" && !isAnswered
    ? { kind, name: actor, ...(mustWait && { nextTeaseAtMs }) }
    : undefined;
};

/** Keeps a reply that was sent, so that its button says "Sent" until other news is shown. */
export const createReplyOffer = () => {
  let shownNews: News | undefined;
  let offered: Reply | undefined;
  let isSent = false;
  return {
    /** @param possible what the person could reply now */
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
