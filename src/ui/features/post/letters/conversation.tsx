/** The letters with one friend, the oldest first, and below them the paper for the next one. */
import { createEffect, createMemo, createSignal, on, Show } from "solid-js";
import type { FriendView, MomentView } from "../../../../nara/view/view.ts";
import { askNara } from "../../../base/ask-nara.ts";
import { findFriend, useFriendName, useNameOf } from "../../../base/friend-names.ts";
import { Link } from "../../../base/navigation.tsx";
import { usePage, useTexts } from "../../../base/page-context.ts";
import { createPageInSight } from "../../../base/page-in-sight.ts";
import { Face } from "../../../components/creature/creature.tsx";
import { Dialog } from "../../../components/dialog.tsx";
import { Rows } from "../../../components/part.tsx";
import { isCutOff } from "../../../components/shown-online.ts";
import { Time } from "../../../components/time.tsx";
import { LetterForm } from "./letter-form.tsx";
import { whereaboutsOf } from "./letter-state.ts";
import "./letters.css";

const lettersAtOnce = 30;

/** @param props.subject from the address: a friend's key or name, or any other text. */
export const Conversation = (props: { readonly subject: string }) => {
  const { client, names } = usePage();
  const texts = useTexts("letters");
  const friendName = useFriendName();
  const name = useNameOf(() => props.subject);
  const friend = () => findFriend(client.view, props.subject);
  const shownName = (): string => {
    const found = friend();
    return found ? friendName(found) : names.shownName(name());
  };
  const title = (
    <>
      <Face name={name()} looks={friend()} size={44} />
      <span>{texts.titleWith(shownName())}</span>
    </>
  );
  return (
    <Dialog id="letters" class="conversation" title={title}>
      <Show
        when={friend()?.key}
        keyed
        fallback={<p class="empty">{texts.notAFriend(shownName())}</p>}
      >
        {(_key) => <Show when={friend()}>{(found) => <Letters friend={found()} />}</Show>}
      </Show>
      <Link view="nara" subject={props.subject} class="hood-link">
        {texts.visit(shownName())}
      </Link>
    </Dialog>
  );
};

const Letters = (props: { readonly friend: FriendView }) => {
  const { client } = usePage();
  const friendName = useFriendName();
  const texts = useTexts("letters");
  const { key } = props.friend;
  const total = (): number => props.friend.counts.letter.mine + props.friend.counts.letter.theirs;
  const [pages, setPages] = createSignal(1);
  // All unread letters are shown, and they stay when they are marked as read.
  const mostUnread = createMemo((most: number) => Math.max(most, props.friend.unreadLetters), 0);
  const shownCount = (): number => pages() * lettersAtOnce + mostUnread();
  const history = askNara("latestLetters", (): [string, number] => [key, shownCount()], {
    again: () => props.friend.revision,
  });
  const letters = () => history.value() ?? [];
  let list!: HTMLUListElement;
  const firstUnread = () => letters().find(({ state }) => state === "unread");

  const isInSight = createPageInSight(document);
  createEffect(() => {
    // A letter that was written offline can sort before those that are shown.
    const hasUnread = firstUnread() || (history.value() && props.friend.unreadLetters > 0);
    if (isInSight() && hasUnread) void client.ask("markRead", [key, "letters"]);
  });
  createEffect(
    on(
      createMemo(() => letters().at(-1)?.id),
      () => {
        // A letter that arrives must not take the paper away from a person who is writing.
        if (document.activeElement instanceof HTMLTextAreaElement) return;
        const id = (firstUnread() ?? letters().at(-1))?.id;
        list.querySelector(`[data-letter="${id}"]`)?.scrollIntoView({ block: "start" });
      },
    ),
  );

  return (
    <>
      <Show when={props.friend.elsewhere}>
        {(state) => (
          <p class="help">
            {texts.elsewhere[isCutOff(client.view) ? "unknown" : state()](friendName(props.friend))}
          </p>
        )}
      </Show>
      <Show when={history.trouble()}>{(trouble) => <p class="notice">{trouble()}</p>}</Show>
      <Show when={props.friend.lastLetter === null}>
        <p class="story-line">{texts.noLetters(friendName(props.friend))}</p>
      </Show>
      <Show when={total() > shownCount()}>
        <button type="button" onClick={() => setPages(pages() + 1)}>
          {texts.showEarlier}
        </button>
      </Show>
      <ul aria-label={texts.title} ref={list}>
        <Rows each={letters()}>
          {(letter) => <Letter letter={letter} friendName={friendName(props.friend)} />}
        </Rows>
      </ul>
      <Show when={client.view.friends.postOffice === "full"}>
        <p class="notice" role="status">
          {useTexts("friendship").troubles.serverFull(friendName(props.friend))}
        </p>
      </Show>
      <LetterForm friend={props.friend} />
    </>
  );
};

const Letter = (props: { readonly letter: MomentView; readonly friendName: string }) => {
  const { client, now } = usePage();
  const texts = useTexts("letters");
  const { timeAgo } = useTexts("common");
  const whereabouts = () =>
    whereaboutsOf(texts, props.letter.state, client.view.friends.postOffice, props.friendName);
  return (
    <li class="letter" classList={{ mine: props.letter.isMine }} data-letter={props.letter.id}>
      <div class="airmail">
        {/* A browser that translates a page sends its texts to a server. */}
        <p class="letter-text" dir="auto" translate="no">
          {props.letter.text}
        </p>
        <small>
          {props.letter.isMine ? texts.you : props.friendName},{" "}
          <Time atMs={props.letter.atMs}>{timeAgo(now(), Math.min(now(), props.letter.atMs))}</Time>
        </small>
      </div>
      <Show when={whereabouts()}>
        {(found) => (
          <p class="help" classList={{ trouble: found().isRefusal }} role="status">
            <b>{found().label}.</b> {found().next}
          </p>
        )}
      </Show>
    </li>
  );
};
