/** Sends the user's waves and teases, and says what has become of them. */
import type { FriendView } from "../../app/view/view.ts";
import { jokeOf } from "../../locales/event-wording.ts";
import { phrase, plain } from "../../locales/phrase.ts";
import type { CommandInputs } from "../../worker/protocol.ts";
import { teaseResult, waveResult } from "../activity/action-results.ts";
import { isCutOff, isFriendAwake } from "../connection/connection-status.ts";
import { useFriendName } from "../contacts/friend-names.ts";
import { usePage } from "../context/page-context.ts";
import { createFeedback } from "./feedback.tsx";

export type GestureType = "wave" | "tease";

export function createGestureSender() {
  const { client, catalogue, names } = usePage();
  const { interactionResults: results, jokes, friendship } = catalogue;
  const friendName = useFriendName();
  const feedback = createFeedback();
  /** The page remembers sleepers that neither the nara nor its neighbours know any more. */
  const send =
    <Type extends GestureType>(type: Type, name: string) =>
    async () => {
      const sent = await client.request(type, [name] as CommandInputs[Type]);
      if (sent.ok || sent.code !== "not-met") return sent;
      return { ...sent, error: results.nobodyToKeep(names.shownName(name)) };
    };
  /** Sends a public event. Resolves with its delivery, or with undefined after a failure. */
  const toNeighbour = (type: GestureType, name: string) =>
    type === "wave"
      ? feedback.send(send(type, name), (sent) => waveResult(results, sent, names.shownName(name)))
      : feedback.send(send(type, name), (sent) =>
          teaseResult(results, jokes, sent, name, names.shownName),
        );
  const mustMailWait = (): boolean => isCutOff(client.view) || client.view.preferences.readOnly;
  /** Queues private mail. Resolves with undefined after a failure. */
  const toFriend = (type: GestureType, friend: FriendView) =>
    feedback.sendCommand("greetFriend", [friend.key, type], ({ id }) => {
      if (mustMailWait()) return friendship.notSentYet;
      const name = friendName(friend);
      const tease = { id, actor: "", target: friend.name, reason: "random" };
      const joke = jokeOf(jokes, tease, () => name);
      const done = type === "wave" ? results.waved(name) : results.whispered(joke, name);
      const isAwake = isFriendAwake(client.view, friend);
      return isAwake ? done : phrase`${done} ${plain(friendship.wasAsleep)}`;
    });
  return {
    feedback,
    toNeighbour,
    toFriend,
    /** Answers a gesture, by mail if it is a friend's. Resolves with whether the page may say "Sent". */
    async reply(type: GestureType, name: string, friend: FriendView | undefined): Promise<boolean> {
      if (friend !== undefined)
        return (await toFriend(type, friend)) !== undefined && !mustMailWait();
      const sent = await toNeighbour(type, name);
      return sent !== undefined && (sent.route !== "neighbour" || sent.isStored);
    },
  };
}
