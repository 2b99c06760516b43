/** The sheet for writing to one friend: who it is, the letters and games so far, and the composer. */

import { Show } from "solid-js";
import type { FriendView } from "../../../../nara/view/view.ts";
import { daysBetween } from "../../../base/calendar-day.ts";
import { findFriend, relationTo, useFriendName, useNameOf } from "../../../base/friend-names.ts";
import { Link } from "../../../base/navigation.tsx";
import { usePage, useTexts } from "../../../base/page-context.ts";
import { Creature } from "../../../components/creature/creature.tsx";
import { Dialog } from "../../../components/dialog.tsx";
import { isCutOff, isFriendAwake } from "../../../components/shown-online.ts";
import { UnreachableNotice } from "../../moderation/blocking.tsx";
import { Composer } from "./composer.tsx";
import { History } from "./history.tsx";
import "./conversation.css";

/** @param props.subject from the address: a friend's key or name, or any other text. */
export const Conversation = (props: { readonly subject: string }) => {
  const { client, names } = usePage();
  const texts = useTexts("letters");
  const name = useNameOf(() => props.subject);
  const friend = () => findFriend(client.view, props.subject);
  const title = (
    <Link view="nara" subject={props.subject}>
      <Show when={friend()} fallback={names.shownName(name())}>
        {(found) => <FriendHeading friend={found()} />}
      </Show>
    </Link>
  );
  return (
    <Dialog id="letters" class="conversation" title={title}>
      <Show
        when={friend()?.key}
        keyed
        fallback={<p class="story-line">{texts.notAFriend(names.shownName(name()))}</p>}
      >
        {(_key) => <Show when={friend()}>{(found) => <Exchange friend={found()} />}</Show>}
      </Show>
    </Dialog>
  );
};

const FriendHeading = (props: { readonly friend: FriendView }) => {
  const { client, now } = usePage();
  const { presence: texts } = useTexts("letters");
  const friendName = useFriendName();
  const { relations } = useTexts("friendship");
  const isAwake = (): boolean => isFriendAwake(client.view, props.friend);
  const presence = (): string | undefined => {
    if (relationTo(client.view, props.friend.key) === "deleted") return relations.deleted;
    if (isCutOff(client.view)) return undefined;
    if (isAwake()) return texts.awake;
    const nara = client.view.neighbours.find(({ publicKey }) => publicKey === props.friend.key);
    const seenAtMs = Math.min(nara?.lastSeenAtMs ?? 0, now());
    return seenAtMs > 0 ? texts.asleepSince(seenAtMs, daysBetween(seenAtMs, now())) : texts.asleep;
  };
  return (
    <>
      <Creature looks={props.friend} asleep={!isAwake()} />
      <span>
        <bdi translate="no">{friendName(props.friend)}</bdi>{" "}
        <small>
          {[presence(), props.friend.elsewhere && texts.elsewhere].filter(Boolean).join(" · ")}
        </small>
      </span>
    </>
  );
};

const Exchange = (props: { readonly friend: FriendView }) => {
  const { view } = usePage().client;
  const { troubles } = useTexts("friendship");
  const friendName = useFriendName();
  let scroller!: HTMLElement;
  return (
    <>
      {/* It is a reversed flex column, so its scroll position 0 is the end of the conversation. */}
      <section
        class="conversation-scroller"
        aria-label={useTexts("letters").conversation}
        tabindex="0"
        ref={scroller}
      >
        <History friend={props.friend} />
      </section>
      <Show when={view.friends.postOffice === "full"}>
        <p class="notice" role="status">
          {troubles.serverFull(friendName(props.friend))}
        </p>
      </Show>
      <Show
        when={relationTo(view, props.friend.key) === "friend"}
        fallback={<UnreachableNotice nara={props.friend} />}
      >
        <Composer friend={props.friend} onSent={() => scroller.scrollTo({ top: 0 })} />
      </Show>
    </>
  );
};
