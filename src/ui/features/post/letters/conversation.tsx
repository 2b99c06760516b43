/** The sheet for writing to one friend: who it is, the letters and games so far, and the composer. */

import { createMemo, createSignal, Show } from "solid-js";
import {
  charactersOf,
  cleanText,
  excessCharacters,
  letterLimit,
} from "../../../../nara/codec/written-text.ts";
import type { FriendView } from "../../../../nara/view/view.ts";
import { isCutOff, isFriendAwake } from "../../../base/connection-status.ts";
import { findFriend, relationTo, useFriendName, useNameOf } from "../../../base/friend-names.ts";
import { Link } from "../../../base/navigation.tsx";
import { usePage, useTexts } from "../../../base/page-context.ts";
import { daysBetween } from "../../../base/time.ts";
import { createAnswer } from "../../../components/answer.tsx";
import { Creature } from "../../../components/creature.tsx";
import { Dialog } from "../../../components/layout.tsx";
import { UnreachableNotice } from "../../moderation/moderation.tsx";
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

interface ComposerProps {
  /** Is read once; another friend needs another composer. */
  readonly friend: FriendView;
  readonly onSent: () => void;
}

/** The counter appears when fewer characters than this are left. */
const counterThreshold = 100;

/** The field for the next letter. Its draft stays in this browser until the nara has stored the letter. */
const Composer = (props: ComposerProps) => {
  const { client, values } = usePage();
  const texts = useTexts("letters");
  const { tooLong } = useTexts("postcards");
  const friendName = useFriendName();
  const { key } = props.friend;
  const draftName = `letter-draft:${client.view.me.id}:${key}`;
  const [draft, setDraft] = createSignal(values.read(draftName) ?? "");
  const saveDraft = (text: string): void => {
    setDraft(text);
    values.write(draftName, text || undefined);
  };
  const letter = createMemo(() => cleanText(draft()));
  const excess = createMemo(() => excessCharacters(letter(), letterLimit));
  const remaining = createMemo(() => letterLimit.characters - charactersOf(letter()).length);
  const answer = createAnswer();
  let field!: HTMLTextAreaElement;

  const send = async (event: Event): Promise<void> => {
    event.preventDefault();
    if (letter() === "" || excess() > 0) return field.focus();
    if (answer.busy()) return;
    const written = draft();
    const result = await answer.ask("writeLetter", [key, written]);
    if (!result.ok) return;
    if (draft() === written) saveDraft("");
    props.onSent();
  };

  return (
    <form class="composer" onSubmit={send} novalidate>
      <p id="letter-error" class="help trouble" aria-live="polite">
        {excess() > 0 ? tooLong(excess()) : answer.text()}
      </p>
      <Show when={excess() === 0 && remaining() < counterThreshold}>
        <p class="help">{texts.remaining(remaining())}</p>
      </Show>
      {/* An invisible copy of the draft sets the height, because `field-sizing` is not in all browsers. */}
      <div class="composer-field" data-draft={draft()}>
        <textarea
          ref={field}
          rows="1"
          dir="auto"
          translate="no"
          value={draft()}
          placeholder={texts.placeholder(friendName(props.friend))}
          aria-label={texts.field}
          aria-invalid={excess() > 0}
          aria-describedby="letter-error"
          onInput={({ currentTarget }) => saveDraft(currentTarget.value)}
          onKeyDown={(event) =>
            event.key === "Enter" && (event.ctrlKey || event.metaKey) && send(event)
          }
        />
      </div>
      <button
        type="submit"
        class="primary"
        aria-label={texts.sendLetter}
        aria-disabled={answer.busy()}
        // The field keeps the focus, and with it the phone's keyboard.
        onMouseDown={(event) => event.preventDefault()}
      >
        {texts.send}
      </button>
    </form>
  );
};
