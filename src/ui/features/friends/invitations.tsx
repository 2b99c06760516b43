/** The dialogs for creating and accepting a friend invitation. */

import { useLocation } from "@solidjs/router";
import { createEffect, createMemo, createSignal, For, onCleanup, Show } from "solid-js";
import { maxFriends } from "../../../app/base/mail-limits.ts";
import type { FriendsView, InvitationView } from "../../../app/view/view.ts";
import type { NaraView } from "../../../app/view/view-parts.ts";
import { addressOf } from "../../../shared/addresses.ts";
import { findInvitationCode } from "../../../shared/secret-reader.ts";
import { maxMessageLength } from "../../../shared/secret-search.ts";
import { runEvery } from "../../base/scoped.ts";
import { createSettingChanges, Fold, TextField } from "../../components/controls.tsx";
import { Creature } from "../../components/creature.tsx";
import { createFeedback, Feedback } from "../../components/feedback.tsx";
import { Dialog } from "../../components/layout.tsx";
import { useNicknameError } from "../../components/nickname.ts";
import { CopyButton, ShareLink } from "../../components/share.tsx";
import { isServerBusy } from "../../connection/connection-status.ts";
import { subjectOf } from "../../contacts/friend-names.ts";
import { useTexts } from "../../context/display-context.ts";
import { usePage } from "../../context/page-context.ts";
import { createQuery } from "../../context/query.ts";
import { useViewTexts } from "../../context/view-texts.ts";
import { Link, LinkButton, useViews } from "../../navigation/navigation.tsx";
import { isOnLoopback, LoopbackNotice, QrCode } from "../devices/codes.tsx";
import { CardName } from "./requests.tsx";
import "./friends.css";
import { linkTo } from "../../navigation/page-address.ts";

type OwnInvitation = FriendsView["invitations"][number];

/**
 * An existing invitation is reused only if it is valid for at least this long, so that it does not
 * expire before the friend opens it.
 */
const minTimeLeftMs = 2 * 86_400_000;

/**
 * The dialog that shows an invitation as a link and a QR code. It reuses a suitable invitation, or
 * creates a new one.
 */
export const Invite = () => {
  const { client, names } = usePage();
  const { view } = client;
  const texts = useTexts("inviting");
  const dates = useTexts("dates");
  const feedback = createFeedback();
  const lacksNickname = client.view.preferences.nickname === "";
  const settings = useViewTexts("settings");
  const naming = createSettingChanges();
  const [nickname, setNickname] = createSignal("");
  const nicknameError = useNicknameError(nickname);
  /**
   * Saves the nickname on every keystroke, because the invitation link contains the nickname and
   * may be shared at any moment.
   */
  const changeNickname = (typed: string): void => {
    setNickname(typed);
    void naming.setPreferences({ nickname: nicknameError() ? "" : typed });
  };
  const links = () => view.friends.invitations.filter(({ askedKey }) => askedKey === undefined);
  // The shown invitation is identified by its expiry time, because its code changes with the
  // nickname.
  const [shownExpiryMs, setShownExpiryMs] = createSignal<number>();
  // Reuse an invitation only if nobody has accepted it. Each user can accept an invitation only
  // once, so a removed friend could not be invited again with the same link.
  const unused = () =>
    links().findLast(
      (invitation) =>
        invitation.acceptedCount === 0 && invitation.expiresAtMs > client.nowMs() + minTimeLeftMs,
    );
  const shown = () => links().find(({ expiresAtMs }) => expiresAtMs === shownExpiryMs());
  const earlier = () =>
    feedback.busy() ? [] : links().filter((invitation) => invitation !== shown());

  const invite = async (): Promise<void> => {
    if (feedback.busy()) return;
    const made = await feedback.request("invite", [], texts.making);
    if (made.ok) setShownExpiryMs(made.value.expiresAtMs);
  };
  let hasChosen = false;
  createEffect(() => {
    if (hasChosen || (unused() === undefined && !isConnected(view))) return;
    hasChosen = true;
    if (setShownExpiryMs(unused()?.expiresAtMs) === undefined) void invite();
  });

  const withdraw = ({ code }: OwnInvitation) => {
    const isEarlier = shown() !== undefined && shown()?.code !== code;
    const confirmation = isEarlier ? texts.earlierWithdrawn : texts.withdrawn;
    return feedback.sendCommand("dismissInvitation", [code], () => confirmation);
  };
  const Validity = (props: { readonly of: OwnInvitation }) => (
    <p class="help">
      {texts.validUntil(dates.dateAndTime(props.of.expiresAtMs))}{" "}
      <b role="status">{props.of.acceptedCount > 0 && texts.accepted(props.of.acceptedCount)}</b>{" "}
      <LinkButton onClick={() => withdraw(props.of)}>{texts.withdraw}</LinkButton>
    </p>
  );

  return (
    <Dialog id="invite" class="invitation" title={texts.invite}>
      <p class="story-line">
        {client.offers("mailboxes") && texts.introduction}
        {client.lacks("mailboxes") && texts.bothOnline}
      </p>
      <Show when={view.closedVillage.current}>
        <p class="notice">{useViewTexts("closedVillage").notAdmitted}</p>
      </Show>
      <Show when={view.friends.isFull && links().length > 0}>
        <p class="notice">{texts.noRoom(maxFriends)}</p>
      </Show>
      <Show when={lacksNickname}>
        <TextField
          label={settings.nickname}
          hint={texts.nicknameHint}
          value={nickname()}
          onInput={changeNickname}
          error={nicknameError()}
        />
        <Feedback feedback={naming.feedback} />
      </Show>
      <Show
        when={shown()}
        fallback={
          <button type="button" class="primary" aria-disabled={feedback.busy()} onClick={invite}>
            {texts.makeNew}
          </button>
        }
      >
        {(invitation) => {
          const link = () => linkOfInvitation(invitation().code);
          return (
            <>
              <ShareLink
                class="primary"
                url={link()}
                text={texts.message(names.shownName(view.me.name))}
              >
                {texts.send}
              </ShareLink>
              <Show when={!isOnLoopback()} fallback={<LoopbackNotice />}>
                <QrCode text={link()} label={texts.qrCode} />
              </Show>
              <div class="field-row">
                <input
                  readonly
                  dir="ltr"
                  aria-label={texts.link}
                  value={link()}
                  onFocus={({ currentTarget }) => currentTarget.select()}
                />
                <CopyButton text={link()} />
              </div>
              <Validity of={invitation()} />
            </>
          );
        }}
      </Show>
      <Feedback feedback={feedback} />
      <Show when={earlier().length > 0}>
        <div class="group">
          <Fold title={texts.earlier}>
            <For each={earlier()}>{(invitation) => <Validity of={invitation} />}</For>
          </Fold>
        </div>
      </Show>
      <Link view="accept" class="aside-link">
        {texts.haveOne}
      </Link>
    </Dialog>
  );
};

const retryDelayMs = 5000;

/**
 * The dialog that an invitation link opens. If the URL contains no valid code, the dialog asks the
 * user to paste the link.
 */
export const Accept = () => {
  const { view } = usePage().client;
  const texts = useTexts("inviting");
  const { busy } = useTexts("notices");
  const location = useLocation();
  const [pasted, setPasted] = createSignal("");
  const code = () => findInvitationCode(pasted() || location.hash);
  const [hasFailed, setFailed] = createSignal(false);

  const Inspected = (props: { readonly code: string }) => {
    // Verifying the inviter needs the server, so the request is retried until the nara is
    // connected.
    const [attempt, setAttempt] = createSignal(0);
    const {
      value,
      error: queryError,
      errorCode,
    } = createQuery("inspectInvitation", (): [string] => [props.code], {
      refetchOn: () => [view.friends.mailbox, attempt()],
    });
    // The first answer counts, because the offer must outlast its own acceptance.
    const wasAccepted = createMemo<boolean | undefined>((first) => first ?? value()?.isAccepted);
    const isConnecting = (): boolean => errorCode() === "not-connected";
    const progress = () => (isConnecting() ? texts.connecting : texts.opening);
    const error = () => !isConnecting() && queryError();
    createEffect(() => error() && setFailed(true));
    runEvery(retryDelayMs, () => isConnecting() && setAttempt(attempt() + 1));
    return (
      <>
        <Show when={!error() && !value() && !view.ownName.refusal}>
          <p role="status">{isServerBusy(view) ? busy : progress()}</p>
        </Show>
        <Show when={error()}>
          <p class="notice" role="alert">
            {error()}
          </p>
        </Show>
        <Show when={value()}>
          {(invitation) => (
            <Show when={!wasAccepted()} fallback={<Accepted from={invitation().from} />}>
              <Offer invitation={invitation()} link={linkOfInvitation(props.code)} />
            </Show>
          )}
        </Show>
      </>
    );
  };

  return (
    <Dialog id="accept" class="invitation" title={texts.invitation}>
      <Show when={findInvitationCode(location.hash) === undefined || hasFailed()}>
        <TextField
          label={texts.link}
          hint={texts.paste}
          maxLength={maxMessageLength}
          value={pasted()}
          onInput={setPasted}
        />
      </Show>
      <Show when={code()} keyed>
        {(code) => <Inspected code={code} />}
      </Show>
    </Dialog>
  );
};

const Accepted = (props: Pick<InvitationView, "from">) => {
  const texts = useTexts("inviting");
  const { writeLetter } = useTexts("friendship");
  const { replace } = useViews();
  return (
    <>
      <div class="inviter">
        <Creature appearance={props.from} mood="happy" />
        <p class="character">{texts.alreadyAccepted(<CardName card={props.from} />)}</p>
      </div>
      <button
        type="button"
        class="primary"
        onClick={() => replace("letters", subjectOf(props.from))}
      >
        {writeLetter}
      </button>
      <p class="help">{texts.worksOnce}</p>
    </>
  );
};

const Offer = (props: { readonly invitation: InvitationView; readonly link: string }) => {
  const { client, drafts, flags } = usePage();
  const texts = useTexts("inviting");
  const { replace } = useViews();
  const feedback = createFeedback();
  const settings = useViewTexts("settings");
  const naming = createSettingChanges();
  const lacksNickname = client.view.preferences.nickname === "";
  const draft = drafts.open({ kind: "nickname" });
  const nickname = (): string => (lacksNickname && draft.text()) || "";
  const nicknameError = useNicknameError(nickname);
  /**
   * The user can accept only while connected, because only the server can tell whether the
   * invitation has been withdrawn.
   */
  const canAccept = (): boolean => isConnected(client.view);
  const livesElsewhere = ({ mesh, neighbours } = client.view): boolean =>
    client.offers("residents") &&
    mesh.lastRecovery !== null &&
    !neighbours.some(({ publicKey }) => publicKey === props.invitation.from.key);
  let isOpen = true;
  onCleanup(() => {
    isOpen = false;
  });

  const accept = async (event: SubmitEvent): Promise<void> => {
    event.preventDefault();
    if (!canAccept() || nicknameError() || feedback.busy() || naming.feedback.busy()) return;
    if (nickname() !== "" && !(await naming.setPreferences({ nickname: nickname() }))) return;
    if (lacksNickname) flags.set("name-asked", true);
    const friend = await feedback.request(
      "acceptInvitation",
      [props.invitation.code],
      texts.accepting,
    );
    // Replacing the history entry also removes the secret invitation code from the URL and the
    // history.
    if (friend.ok && lacksNickname) draft.settle(draft.text());
    if (friend.ok && isOpen) replace("letters", subjectOf(friend.value));
  };

  return (
    <>
      <div class="inviter">
        <Creature appearance={props.invitation.from} mood="happy" />
        <p class="character">{texts.wantsToBeFriends(<CardName card={props.invitation.from} />)}</p>
      </div>
      <Show when={livesElsewhere()}>
        <p class="help">{useViewTexts("closedVillage").livesElsewhere}</p>
      </Show>
      <form onSubmit={accept}>
        <Show when={lacksNickname}>
          <TextField
            label={settings.nickname}
            hint={texts.nicknameHint}
            value={nickname()}
            onInput={draft.set}
            error={nicknameError()}
          />
        </Show>
        <button type="submit" class="primary" aria-disabled={feedback.busy() || !canAccept()}>
          {canAccept() || client.view.ownName.refusal ? texts.accept : texts.connecting}
        </button>
        <Feedback feedback={naming.feedback.hasFailed() ? naming.feedback : feedback} />
      </form>
      <p>
        {!flags.has("birth-shown") && `${texts.whatIsThis} `}
        {client.offers("mailboxes") && texts.whatFriendsDo}
        {client.lacks("mailboxes") && texts.bothOnline}
      </p>
      {/*
       * On a phone, the link may open in a different browser from the one in which the user's nara
       * is stored. So on the first visit, offer to copy the link.
       */}
      <Show when={!flags.has("birth-shown")}>
        <p class="help">
          {texts.haveNaraElsewhere} <CopyButton text={props.link} />
        </p>
      </Show>
    </>
  );
};

/**
 * Returns the link for an invitation. The code is in the URL fragment, which browsers do not send
 * to the server.
 */
const linkOfInvitation = (code: string): string => linkTo(`${addressOf("accept")}#${code}`);

const isConnected = ({ plaza, friends }: NaraView): boolean =>
  plaza.state === "open" && friends.mailbox !== "unreachable";
