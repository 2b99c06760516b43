/**
 * The dialog for a conversation with one friend: a heading, the history of letters and games, and
 * the composer. It is a sheet on a narrow screen, and a pane beside the inbox on a wide one. Both are
 * the same element, so resizing the window loses no state.
 */

import { useLocation } from "@solidjs/router";
import { createMemo, Show } from "solid-js";
import { letterLimit } from "../../../../app/services/friends/letter-limit.ts";
import type { FriendView } from "../../../../app/view/view.ts";
import { charactersOf, cleanText, excessCharacters } from "../../../../nara/codec/written-text.ts";
import { Creature } from "../../../components/creature.tsx";
import { createFeedback } from "../../../components/feedback.tsx";
import { Dialog } from "../../../components/layout.tsx";
import { Prose } from "../../../components/nara-name.tsx";
import { isCutOff, isFriendAwake } from "../../../connection/connection-status.ts";
import { subjectOf, useFriendName, useSubject } from "../../../contacts/friend-names.ts";
import { useTexts } from "../../../context/display-context.ts";
import { usePage } from "../../../context/page-context.ts";
import { daysBetween } from "../../../context/time.ts";
import { useViewTexts } from "../../../context/view-texts.ts";
import { Link } from "../../../navigation/navigation.tsx";
import { DeletedNotice, UnsentLetter } from "../../moderation/moderation.tsx";
import { History } from "./history.tsx";
import "./conversation.css";

/**
 * Renders the conversation dialog.
 *
 * @param props.subject a friend's key or name. It comes from the URL, so it can be any text.
 */
export const Conversation = (props: { readonly subject: string }) => {
  const address = useLocation();
  // One conversation can follow another in the history. Each entry gets a new dialog, which opens
  // and takes the focus.
  return (
    <Show when={{ subject: props.subject, state: address.state }} keyed>
      {({ subject }) => <ConversationDialog subject={subject} />}
    </Show>
  );
};

const ConversationDialog = (props: { readonly subject: string }) => {
  const { names } = usePage();
  const texts = useTexts("letters");
  const { name, key, friend } = useSubject(() => props.subject);
  const profileSubject = (): string => {
    const found = friend();
    return found ? subjectOf(found) : props.subject;
  };
  const title = (
    <Link view="nara" subject={profileSubject()}>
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
        fallback={
          <>
            <p class="story-line">{texts.notAFriend(names.shownName(name()))}</p>
            <UnsentLetter to={key() ?? ""} />
          </>
        }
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
    if (props.friend.standing === "deleted") return relations.deleted;
    if (isCutOff(client.view)) return undefined;
    if (isAwake()) return texts.awake;
    const nara = client.view.neighbours.find(({ publicKey }) => publicKey === props.friend.key);
    const seenAtMs = Math.min(nara?.lastSeenAtMs ?? 0, now());
    return seenAtMs > 0 ? texts.asleepSince(seenAtMs, daysBetween(seenAtMs, now())) : texts.asleep;
  };
  return (
    <>
      <Creature appearance={props.friend} asleep={!isAwake()} />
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
  const { mailErrors } = useTexts("friendship");
  const friendName = useFriendName();
  let scroller!: HTMLElement;
  return (
    <>
      {/*
       * The scroller is a reversed flex column, so scroll position 0 is the end of the
       * conversation.
       */}
      <section
        class="conversation-scroller"
        aria-label={useTexts("letters").conversation}
        tabindex="0"
        ref={scroller}
      >
        <History friend={props.friend} />
      </section>
      <Show when={view.friends.mailbox === "full"}>
        <p class="notice" role="status">
          {mailErrors.serverFull(friendName(props.friend))}
        </p>
      </Show>
      <Show
        when={props.friend.standing !== "deleted"}
        fallback={<DeletedNotice friend={props.friend} />}
      >
        <Composer friend={props.friend} onSent={() => scroller.scrollTo({ top: 0 })} />
      </Show>
    </>
  );
};

interface ComposerProps {
  /** The recipient. This prop is not reactive, so create a new composer when the friend changes. */
  readonly friend: FriendView;
  readonly onSent: () => void;
}

/** The counter appears when fewer characters than this are left. */
const counterThreshold = 100;

/** The form for writing a letter. */
const Composer = (props: ComposerProps) => {
  const { drafts } = usePage();
  const texts = useTexts("letters");
  const { tooLong } = useViewTexts("postcards");
  const friendName = useFriendName();
  const { key, sinceMs } = props.friend;
  const stored = drafts.open({ kind: "letter", subject: key, sinceMs });
  const draft = (): string => stored.text() ?? "";
  const letter = createMemo(() => cleanText(draft()));
  const excess = createMemo(() => excessCharacters(letter(), letterLimit));
  const remaining = createMemo(() => letterLimit.characters - charactersOf(letter()).length);
  const feedback = createFeedback();
  let field!: HTMLTextAreaElement;

  const send = async (event: Event): Promise<void> => {
    event.preventDefault();
    if (letter() === "" || excess() > 0) return field.focus();
    if (feedback.busy()) return;
    const submitted = draft();
    const result = await feedback.request("writeLetter", [key, submitted]);
    if (!result.ok) return;
    stored.settle(submitted);
    props.onSent();
  };

  return (
    <form class="composer" onSubmit={send} novalidate>
      <p id="letter-error" class="help error" aria-live="polite">
        <Prose text={excess() > 0 ? tooLong(excess()) : feedback.text()} />
      </p>
      <Show when={excess() === 0 && remaining() < counterThreshold}>
        <p class="help">{texts.remaining(remaining())}</p>
      </Show>
      {/*
       * An invisible copy of the draft sets the height of the field, because not all browsers
       * support `field-sizing`.
       */}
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
          onInput={({ currentTarget }) => stored.set(currentTarget.value || undefined)}
          onKeyDown={(event) =>
            event.key === "Enter" && (event.ctrlKey || event.metaKey) && send(event)
          }
        />
      </div>
      <button
        type="submit"
        class="primary"
        aria-label={texts.sendLetter}
        aria-disabled={feedback.busy()}
        // Keep the focus in the field, so that the on-screen keyboard stays open.
        onMouseDown={(event) => event.preventDefault()}
      >
        {texts.send}
      </button>
    </form>
  );
};
