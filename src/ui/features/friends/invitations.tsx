/** The sheets that create and accept an invitation to be friends. */

import { useLocation } from "@solidjs/router";
import { createEffect, createSignal, For, onCleanup, Show } from "solid-js";
import type { FriendsView, InvitationView } from "../../../nara/view/view.ts";
import type { NaraView } from "../../../nara/view/view-parts.ts";
import { addressOf, findInvitationCode } from "../../../shared/addresses.ts";
import { askNara } from "../../base/ask-nara.ts";
import { subjectOf } from "../../base/friend-names.ts";
import { Link, LinkButton, linkTo, useViews } from "../../base/navigation.tsx";
import { usePage, useTexts } from "../../base/page-context.ts";
import { runEvery } from "../../base/scoped.ts";
import { Answer, createAnswer } from "../../components/answer.tsx";
import { createSettingChanges, Fold, TextField } from "../../components/controls.tsx";
import { Creature } from "../../components/creature.tsx";
import { Dialog } from "../../components/layout.tsx";
import { CopyButton, ShareLink } from "../../components/share.tsx";
import { qrCodeOf } from "../devices/codes.tsx";
import { CardName } from "./requests.tsx";
import "./friends.css";

type OwnInvitation = FriendsView["invitations"][number];

/** An invitation with less time left is not offered again: it could expire before the friend opens it. */
const minTimeLeftMs = 2 * 86_400_000;

/** The sheet with a link and a QR code that make a friend. */
export const Invite = () => {
  const { client, names } = usePage();
  const { view } = client;
  const texts = useTexts("inviting");
  const dates = useTexts("dates");
  const answer = createAnswer();
  const lacksNickname = client.view.preferences.nickname === "";
  const naming = createSettingChanges();
  const [nickname, setNickname] = createSignal("");
  /** It is saved at once, because the link beside it may be shared at any moment. */
  const changeNickname = (typed: string): void => {
    setNickname(typed);
    void naming.setPreferences({ nickname: typed });
  };
  const links = () => view.friends.invitations.filter(({ askedKey }) => askedKey === undefined);
  // A full code changes with the nickname, so the time of expiry identifies an invitation.
  const [shownExpiryMs, setShownExpiryMs] = createSignal<number>();
  // A used one is not offered again, because a removed friend cannot use it twice.
  const unused = () =>
    links().findLast(
      (one) => one.acceptedCount === 0 && one.expiresAtMs > client.nowMs() + minTimeLeftMs,
    );
  const shown = () => links().find(({ expiresAtMs }) => expiresAtMs === shownExpiryMs());
  const earlier = () => (answer.busy() ? [] : links().filter((one) => one !== shown()));

  const invite = async (): Promise<void> => {
    if (answer.busy()) return;
    const made = await answer.ask("invite", [], texts.making);
    if (made.ok) setShownExpiryMs(made.value.expiresAtMs);
  };
  let hasChosen = false;
  createEffect(() => {
    if (hasChosen || (unused() === undefined && !isConnected(view))) return;
    hasChosen = true;
    if (setShownExpiryMs(unused()?.expiresAtMs) === undefined) void invite();
  });

  const withdraw = ({ code }: OwnInvitation) =>
    answer.sendCommand("dismissInvitation", [code], () => texts.withdrawn);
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
        {view.friends.postOffice === "none" ? texts.bothOnline : texts.introduction}
      </p>
      <Show when={lacksNickname}>
        <TextField
          label={texts.yourName}
          hint={texts.nicknameHint}
          value={nickname()}
          onInput={changeNickname}
        />
        <Answer answer={naming.answer} />
      </Show>
      <Show
        when={shown()}
        fallback={
          <button type="button" class="primary" aria-disabled={answer.busy()} onClick={invite}>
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
              <img class="qr-code" src={qrCodeOf(link())} alt={texts.qrCode} />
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
      <Answer answer={answer} />
      <Show when={earlier().length > 0}>
        <div class="group">
          <Fold title={texts.earlier}>
            <For each={earlier()}>{(one) => <Validity of={one} />}</For>
          </Fold>
        </div>
      </Show>
      <Link view="accept" class="hood-link">
        {texts.haveOne}
      </Link>
    </Dialog>
  );
};

const retryDelayMs = 5000;

/** The sheet that the link of an invitation opens. Without a valid code in the address, it asks for the link. */
export const Accept = () => {
  const { view } = usePage().client;
  const texts = useTexts("inviting");
  const { notConnected } = useTexts("refusals");
  const location = useLocation();
  const [pasted, setPasted] = createSignal("");
  const code = () => findInvitationCode(pasted() || location.hash);
  const [hasFailed, setFailed] = createSignal(false);

  const Inspected = (props: { readonly code: string }) => {
    // The server verifies the inviter, so the request is repeated until it gets through.
    const [attempt, setAttempt] = createSignal(0);
    const { value, trouble } = askNara("inspectInvitation", (): [string] => [props.code], {
      again: () => [view.friends.postOffice, attempt()],
    });
    const isConnecting = (): boolean => trouble() === notConnected;
    const error = () => !isConnecting() && trouble();
    createEffect(() => error() && setFailed(true));
    runEvery(retryDelayMs, () => isConnecting() && setAttempt(attempt() + 1));
    return (
      <>
        <Show when={!error() && !value()}>
          <p role="status">{isConnecting() ? texts.connecting : texts.opening}</p>
        </Show>
        <Show when={error()}>
          <p class="notice" role="alert">
            {error()}
          </p>
        </Show>
        <Show when={value()}>
          {(invitation) => <Offer invitation={invitation()} link={linkOfInvitation(props.code)} />}
        </Show>
      </>
    );
  };

  return (
    <Dialog id="accept" class="invitation" title={texts.invitation}>
      <Show when={findInvitationCode(location.hash) === undefined || hasFailed()}>
        <TextField label={texts.link} hint={texts.paste} value={pasted()} onInput={setPasted} />
      </Show>
      <Show when={code()} keyed>
        {(code) => <Inspected code={code} />}
      </Show>
    </Dialog>
  );
};

const Offer = (props: { readonly invitation: InvitationView; readonly link: string }) => {
  const { client, flags } = usePage();
  const texts = useTexts("inviting");
  const { replace } = useViews();
  const answer = createAnswer();
  const naming = createSettingChanges();
  const lacksNickname = client.view.preferences.nickname === "";
  const [nickname, setNickname] = createSignal("");
  /** Without a connection, the person would not learn that the invitation was withdrawn. */
  const canAccept = (): boolean => isConnected(client.view);
  let isOpen = true;
  onCleanup(() => {
    isOpen = false;
  });

  const accept = async (event: SubmitEvent): Promise<void> => {
    event.preventDefault();
    if (!canAccept() || answer.busy() || naming.answer.busy()) return;
    if (nickname() !== "" && !(await naming.setPreferences({ nickname: nickname() }))) return;
    if (lacksNickname) flags.set("name-asked", true);
    const friend = await answer.ask("acceptInvitation", [props.invitation.code], texts.accepting);
    // This also removes the secret from the address and from the history.
    if (friend.ok && isOpen) replace("letters", subjectOf(friend.value));
  };

  return (
    <>
      <div class="inviter">
        <Creature looks={props.invitation.from} mood="happy" />
        <p class="character">{texts.wantsToBeFriends(<CardName card={props.invitation.from} />)}</p>
      </div>
      <form onSubmit={accept}>
        <Show when={lacksNickname}>
          <TextField
            label={texts.yourName}
            hint={texts.nicknameHint}
            value={nickname()}
            onInput={setNickname}
          />
        </Show>
        <button type="submit" class="primary" aria-disabled={answer.busy() || !canAccept()}>
          {canAccept() ? texts.accept : texts.connecting}
        </button>
        <Answer answer={naming.answer.refused() ? naming.answer : answer} />
      </form>
      <p>
        {!flags.has("birth-shown") && `${texts.whatIsThis} `}
        {client.view.friends.postOffice === "none" ? texts.bothOnline : texts.whatFriendsDo}
      </p>
      {/* A phone may open a link in another browser than the one in which the person's nara lives. */}
      <Show when={!flags.has("birth-shown")}>
        <p class="help">
          {texts.haveNaraElsewhere} <CopyButton text={props.link} />
        </p>
      </Show>
    </>
  );
};

/** The link of an invitation. Its code follows a `#`, so browsers do not send it to the server. */
const linkOfInvitation = (code: string): string => linkTo(`${addressOf("accept")}#${code}`);

const isConnected = ({ plaza, friends }: NaraView): boolean =>
  plaza.state === "open" && friends.postOffice !== "unreachable";
