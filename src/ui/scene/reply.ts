/** The one thing that the person is offered to do after a scene. */
import type { NaraView } from "../../nara/view/view-parts.ts";
import { teaseCooldownS } from "../../worker/protocol.ts";
import { shownOnline } from "../shown-online.ts";
import type { sceneTexts } from "../texts/en/scene.ts";
import type { News, SceneName } from "./scenes.ts";

export interface Reply {
  readonly kind: keyof typeof sceneTexts.replies;
  /** The neighbour that gets the reply. */
  readonly name: string;
}

const kinds: Readonly<Partial<Record<SceneName, Reply["kind"]>>> = {
  "social tease": "tease",
  "social wave": "wave",
  "game lost": "game",
  "game drawn": "game",
  "postcard-passes": "post",
};

/** Only for what a neighbour did to my nara, and while that neighbour is online. */
export const replyTo = (news: News, view: NaraView): Reply | undefined => {
  const { name, actor, isMine } = news;
  const kind = name === "social tease" && answersMyTease(news, view) ? "wave" : kinds[name];
  const neighbour = view.neighbours.find((one) => one.name === actor);
  if (kind === undefined || !isMine || neighbour === undefined) return undefined;
  const isAnswered =
    kind === "post" &&
    view.postcards.carriedCards.find(({ from }) => from === actor)?.answer !== "";
  return shownOnline(neighbour, view) === "ONLINE" && !isAnswered
    ? { kind, name: actor }
    : undefined;
};

/** Whether my nara teased this neighbour less than five minutes before this news. */
const answersMyTease = ({ actor, atMs }: News, { me, timeline }: NaraView): boolean =>
  timeline.some(
    (mine) =>
      mine.action === "tease" &&
      mine.actor === me.name &&
      mine.target === actor &&
      mine.atMs < atMs &&
      atMs - mine.atMs <= teaseCooldownS * 1000,
  );
