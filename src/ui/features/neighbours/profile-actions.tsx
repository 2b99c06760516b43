/** The action buttons on the profile of a neighbour, a friend or a stranger. */

import { createEffect, createMemo, createSignal, Show } from "solid-js";
import type { FriendView, NeighbourView } from "../../../app/view/view.ts";
import type { ShownName } from "../../../shared/display-name.ts";
import { embedPathOf } from "../../../shared/embed-paths.ts";
import { fetchText } from "../../../worker/base/own-server.ts";
import { Confirmation } from "../../components/controls.tsx";
import { createFeedback, Feedback } from "../../components/feedback.tsx";
import { MailErrorNotice } from "../../components/friend-mail.tsx";
import { createGestureSender, type GestureType } from "../../components/gestures.ts";
import { hiddenWords } from "../../components/nara-name.tsx";
import type { ShownResult } from "../../connection/nara-client.ts";
import { relationTo, subjectOf, useFriendName } from "../../contacts/friend-names.ts";
import { useTexts } from "../../context/display-context.ts";
import { usePage } from "../../context/page-context.ts";
import { minutesUntil } from "../../context/time.ts";
import { useViewTexts } from "../../context/view-texts.ts";
import { Link } from "../../navigation/navigation.tsx";
import { BlockButton } from "../moderation/moderation.tsx";
import { AbuseReportProfileLink } from "../moderation/report-links.tsx";

interface NeighbourActionsProps {
  readonly name: string;
  readonly canPlay: boolean;
  /** When the cooldown ends and the user may tease this neighbour again, in Unix milliseconds. */
  readonly mayTeaseAtMs: number;
  /** Called when the wave or the tease is known to have been stored. */
  readonly onReceived: () => void;
}

/** The actions for a neighbour that is not a friend: wave and tease, and play while it is awake. */
export const NeighbourActions = (props: NeighbourActionsProps) => {
  const { client, names, now } = usePage();
  const texts = useViewTexts("profile");
  const { feedback, toNeighbour } = createGestureSender();
  const send = async (type: GestureType): Promise<void> => {
    if ((await toNeighbour(type, props.name))?.isStored) props.onReceived();
  };
  const minutesToWait = (): number => minutesUntil(props.mayTeaseAtMs, { now, client });
  const mustWait = (): boolean => minutesToWait() > 0;
  return (
    <div class="profile-actions">
      <button
        type="button"
        class="primary"
        aria-disabled={feedback.busy()}
        onClick={() => send("wave")}
      >
        <span>{texts.wave(names.shownName(props.name), hiddenWords)}</span>
      </button>
      <button
        type="button"
        classList={{ waits: mustWait() }}
        aria-disabled={feedback.busy() || mustWait()}
        aria-describedby={mustWait() ? "tease-cooldown" : undefined}
        onClick={() => mustWait() || send("tease")}
      >
        <span>{texts.tease(names.shownName(props.name), hiddenWords)}</span>
      </button>
      <Show when={props.canPlay}>
        <Link view="game" subject={props.name} class="button">
          {texts.play}
        </Link>
      </Show>
      <Show when={mustWait()}>
        <p id="tease-cooldown" class="help">
          {texts.teaseAgainIn(minutesToWait())}
        </p>
      </Show>
      <Feedback feedback={feedback} />
    </div>
  );
};

interface FriendActionsProps {
  readonly friend: FriendView;
  /** Called when a wave or a tease has been sent. */
  readonly onGreeted: () => void;
}

/**
 * The actions for a friend: write, wave, tease and play. All of them are sent as mail, so they also
 * work while the friend is offline.
 */
export const FriendActions = (props: FriendActionsProps) => {
  const friendName = useFriendName();
  const texts = useTexts("friendship");
  const profile = useViewTexts("profile");
  const { turnNotes } = useTexts("games");
  const { feedback, toFriend } = createGestureSender();
  const shownName = (): ShownName => friendName(props.friend);

  const greet = async (type: GestureType): Promise<void> => {
    if ((await toFriend(type, props.friend)) !== undefined) props.onGreeted();
  };
  const gameNote = (): string => {
    const status = props.friend.game?.state ?? "over";
    return status === "over" ? "" : turnNotes[status];
  };

  return (
    <>
      <div class="profile-actions with-friend">
        <Link view="letters" subject={subjectOf(props.friend)} class="button primary">
          {texts.writeLetter}
          <Show when={props.friend.unreadLetters > 0}>
            <small>{texts.unread(props.friend.unreadLetters)}</small>
          </Show>
        </Link>
        <button type="button" aria-disabled={feedback.busy()} onClick={() => greet("wave")}>
          <span>{profile.wave(shownName(), hiddenWords)}</span>
        </button>
        <button type="button" aria-disabled={feedback.busy()} onClick={() => greet("tease")}>
          <span>{profile.tease(shownName(), hiddenWords)}</span>
        </button>
        <Link view="game" subject={subjectOf(props.friend)} class="button">
          {profile.play}
        </Link>
        <Show when={gameNote()}>{(note) => <p class="help">{note()}</p>}</Show>
        <Feedback feedback={feedback} />
      </div>
      <MailErrorNotice friend={props.friend} />
    </>
  );
};

export const BlockAndRemove = (props: {
  readonly nara: Pick<NeighbourView, "name" | "publicKey">;
  readonly friend: FriendView | undefined;
}) => {
  const { drafts, keys, names } = usePage();
  const friendName = useFriendName();
  const texts = useTexts("friendship");
  const feedback = createFeedback();
  const [isConfirming, setConfirming] = createSignal(false);
  let section!: HTMLDivElement;
  const nara = () => ({ name: props.nara.name, key: props.nara.publicKey });
  const stopConfirming = (): void => {
    setConfirming(false);
    section.querySelector("button")?.focus();
  };
  const remove = (): void => {
    stopConfirming();
    const key = props.nara.publicKey;
    void feedback.sendCommand("removeFriend", [key], () => {
      drafts.discard({ kind: "letter", subject: key });
      return texts.removed;
    });
  };
  // The two may become friends again while the profile is open.
  const isFriend = createMemo(() => props.friend !== undefined);
  createEffect(() => isFriend() && feedback.show(""));
  const RemoveButton = () => (
    <button
      type="button"
      aria-expanded={isConfirming()}
      onClick={() => setConfirming(!isConfirming())}
    >
      {texts.remove}
    </button>
  );
  return (
    <div class="stack block-and-remove" ref={section}>
      <Show
        when={relationTo(keys().friendWith(nara().key)) !== "deleted"}
        fallback={
          <div class="buttons">
            <RemoveButton />
          </div>
        }
      >
        <BlockButton nara={nara()}>
          <AbuseReportProfileLink nara={nara()} />
          <Show when={props.friend}>
            <RemoveButton />
          </Show>
        </BlockButton>
      </Show>
      <Show when={isConfirming()}>
        <Confirmation
          warning={texts.removeWarning(
            props.friend ? friendName(props.friend) : names.shownName(props.nara.name),
          )}
          action={texts.confirmRemove}
          block="end"
          onConfirm={remove}
          onCancel={stopConfirming}
        />
      </Show>
      <Feedback feedback={feedback} />
    </div>
  );
};

interface StrangerActionsProps {
  readonly nara: Pick<NeighbourView, "name" | "publicKey">;
  /** Whether the nara lives in the user's village, where it can be waved at. */
  readonly isNeighbour: boolean;
  /**
   * Whether the nara is online in the user's village. Otherwise it can be reached only through the
   * server.
   */
  readonly isHere: boolean;
  readonly acceptsFriends: boolean;
  readonly onPat: () => void;
}

/**
 * The actions for another user's nara that is not a friend: send a friend request, or, if it is not a
 * neighbour, give it a pat (an anonymous greeting that the server counts). Both work while the nara is
 * offline.
 */
export const StrangerActions = (props: StrangerActionsProps) => {
  const { client, names } = usePage();
  const { friends } = client.view;
  const texts = useTexts("friendship");
  const errors = useTexts("errors");
  const feedback = createFeedback();
  const ownRequest = () =>
    friends.invitations.find(({ askedKey }) => askedKey === props.nara.publicKey);
  const canRequest = (): boolean =>
    props.acceptsFriends &&
    !friends.hidesStrangers &&
    !friends.requests.some(({ from }) => from.name === props.nara.name) &&
    (props.isHere || !client.lacks("mailboxes") || ownRequest() !== undefined);

  // A single button sends and withdraws the friend request, so that it keeps the focus when its
  // label changes.
  const toggleRequest = () => {
    const code = ownRequest()?.code;
    if (code !== undefined) return feedback.sendCommand("dismissInvitation", [code], () => "");
    return feedback.sendCommand("sendFriendRequest", [props.nara.name], () =>
      props.isHere
        ? texts.requestSent
        : texts.requestSentWhileAway(names.shownName(props.nara.name)),
    );
  };

  /**
   * Sends a pat to the same endpoint as an embed does. The server counts at most one pat per
   * visitor per day.
   */
  const sendPat = async (): Promise<ShownResult<void>> => {
    const response = await fetchText(
      embedPathOf("pat", { name: props.nara.name }).slice(1),
      "POST",
    );
    return response?.status === 204
      ? { ok: true, value: undefined }
      : { ok: false, error: errors["not-connected"], code: "not-connected" };
  };
  const pat = () => {
    props.onPat();
    return feedback.send(sendPat, () => texts.patted(names.shownName(props.nara.name)));
  };

  return (
    <div class="profile-actions">
      <Show when={!props.isNeighbour && !client.lacks("embeds")}>
        <button type="button" class="primary" aria-disabled={feedback.busy()} onClick={pat}>
          {texts.pat}
        </button>
      </Show>
      <Show when={canRequest()}>
        <button type="button" aria-disabled={feedback.busy()} onClick={toggleRequest}>
          {ownRequest() ? texts.withdrawRequest : texts.sendRequest}
        </button>
      </Show>
      <Feedback feedback={feedback} />
    </div>
  );
};
