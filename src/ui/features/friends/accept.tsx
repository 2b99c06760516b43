/** The sheet that the link of an invitation opens. Without a valid code in the address, it asks for the link. */

import { useLocation } from "@solidjs/router";
import { createEffect, createSignal, onCleanup, Show } from "solid-js";
import type { InvitationView } from "../../../nara/view/view.ts";
import { findInvitationCode } from "../../../shared/invitation-code.ts";
import { askNara } from "../../base/ask-nara.ts";
import { subjectOf } from "../../base/friend-names.ts";
import { useViews } from "../../base/navigation.tsx";
import { usePage, useTexts } from "../../base/page-context.ts";
import { Answer, createAnswer } from "../../components/answer.tsx";
import { CopyButton } from "../../components/copy-button.tsx";
import { Creature } from "../../components/creature/creature.tsx";
import { Dialog } from "../../components/dialog.tsx";
import { createSettingChanges, TextField } from "../../components/fields.tsx";
import { CardName } from "./card-name.tsx";
import { linkOfInvitation } from "./invitation-link.ts";
import "./friends.css";

const retryDelayMs = 5000;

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
    const timer = setInterval(() => isConnecting() && setAttempt(attempt() + 1), retryDelayMs);
    onCleanup(() => clearInterval(timer));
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
  const isConnected = (): boolean =>
    client.view.plaza.state === "open" && client.view.friends.postOffice !== "unreachable";
  let isOpen = true;
  onCleanup(() => {
    isOpen = false;
  });

  const accept = async (event: SubmitEvent): Promise<void> => {
    event.preventDefault();
    if (!isConnected() || answer.busy() || naming.answer.busy()) return;
    if (nickname() !== "" && !(await naming.setPreferences({ nickname: nickname() }))) return;
    if (lacksNickname) flags.set("name-asked", true);
    const asked = client.ask("acceptInvitation", [props.invitation.code]);
    const friend = await answer.waitFor(asked, texts.accepting);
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
        <button type="submit" class="primary" aria-disabled={answer.busy() || !isConnected()}>
          {isConnected() ? texts.accept : texts.connecting}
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
