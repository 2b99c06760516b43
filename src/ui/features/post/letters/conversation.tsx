/** The letters with one friend, the oldest first, and below them the paper for the next one. */
import { createEffect, createMemo, createSignal, on, Show } from "solid-js";
import type { FriendView, MomentView } from "../../../../nara/view/view.ts";
import { askNara } from "../../../base/ask-nara.ts";
import { friendWithName } from "../../../base/friend-names.ts";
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

/** @param props.name any text, because it comes from the address. */
export const Conversation = (props: { readonly name: string }) => {
  const { client, names } = usePage();
  const texts = useTexts("letters");
  const shownName = (): string => names.shownName(props.name);
  const title = (
    <>
      <Face name={props.name} size={44} />
      <span>{texts.titleWith(shownName())}</span>
    </>
  );
  const friend = () => friendWithName(client.view.friends, props.name);
  return (
    <Dialog id="letters" class="conversation" title={title}>
      <Show
        when={friend()?.key}
        keyed
        fallback={<p class="empty">{texts.notAFriend(shownName())}</p>}
      >
        {(_key) => <Show when={friend()}>{(found) => <Letters friend={found()} />}</Show>}
      </Show>
      <Link view="nara" subject={props.name} class="hood-link">
        {texts.visit(shownName())}
      </Link>
    </Dialog>
  );
};

const Letters = (props: { readonly friend: FriendView }) => {
  const { client, names } = usePage();
  const texts = useTexts("letters");
  const { key } = props.friend;
  const history = askNara("historyWith", () => [key] as [string], {
    again: () => props.friend.revision,
  });
  const letters = createMemo(() => history.value()?.filter(({ type }) => type === "letter") ?? []);
  const [shownCount, setShownCount] = createSignal(lettersAtOnce + props.friend.unreadLetters);
  let list!: HTMLUListElement;
  const firstUnread = () => letters().find(({ state }) => state === "unread");

  const isInSight = createPageInSight(document);
  createEffect(() => {
    if (isInSight() && firstUnread()) void client.ask("markRead", [key, "letters"]);
  });
  createEffect(
    on(
      createMemo(() => letters().length),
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
            {texts.elsewhere[isCutOff(client.view) ? "unknown" : state()](
              names.shownName(props.friend.name),
            )}
          </p>
        )}
      </Show>
      <Show when={history.trouble()}>{(trouble) => <p class="notice">{trouble()}</p>}</Show>
      <Show when={props.friend.lastLetter === null}>
        <p class="story-line">{texts.noLetters(names.shownName(props.friend.name))}</p>
      </Show>
      <Show when={letters().length > shownCount()}>
        <button type="button" onClick={() => setShownCount(shownCount() + lettersAtOnce)}>
          {texts.showEarlier}
        </button>
      </Show>
      <ul aria-label={texts.title} ref={list}>
        <Rows each={letters().slice(-shownCount())}>
          {(letter) => <Letter letter={letter} friendName={props.friend.name} />}
        </Rows>
      </ul>
      <LetterForm friend={props.friend} />
    </>
  );
};

const Letter = (props: { readonly letter: MomentView; readonly friendName: string }) => {
  const { client, names, now } = usePage();
  const texts = useTexts("letters");
  const { timeAgo } = useTexts("common");
  const friendName = (): string => names.shownName(props.friendName);
  const whereabouts = () =>
    whereaboutsOf(texts, props.letter.state, client.view.friends.postOffice, friendName());
  return (
    <li class="letter" classList={{ mine: props.letter.isMine }} data-letter={props.letter.id}>
      <div class="airmail">
        {/* A browser that translates a page sends its texts to a server. */}
        <p class="letter-text" dir="auto" translate="no">
          {props.letter.text}
        </p>
        <small>
          {props.letter.isMine ? texts.you : friendName()},{" "}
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
