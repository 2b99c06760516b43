/** The sheet with a link and a QR code that make a friend. */

import { createEffect, createSignal, For, Show } from "solid-js";
import type { FriendsView } from "../../../nara/view/view.ts";
import { Link } from "../../base/navigation.tsx";
import { usePage, useTexts } from "../../base/page-context.ts";
import { Answer, createAnswer } from "../../components/answer.tsx";
import { CopyButton } from "../../components/copy-button.tsx";
import { Dialog } from "../../components/dialog.tsx";
import { createSettingChanges, Fold, TextField } from "../../components/fields.tsx";
import { ShareLink } from "../../components/share-nara.tsx";
import { qrCodeOf } from "../devices/codes.tsx";
import { linkOfInvitation } from "./invitation-link.ts";
import "./friends.css";

type OwnInvitation = FriendsView["invitations"][number];

/** An invitation with less time left is not offered again: it could expire before the friend opens it. */
const minTimeLeftMs = 2 * 86_400_000;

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
    const made = await answer.waitFor(client.ask("invite", []), texts.making);
    if (made.ok) setShownExpiryMs(made.value.expiresAtMs);
  };
  let hasChosen = false;
  createEffect(() => {
    const isConnected = view.plaza.state === "open" && view.friends.postOffice !== "unreachable";
    if (hasChosen || (unused() === undefined && !isConnected)) return;
    hasChosen = true;
    if (setShownExpiryMs(unused()?.expiresAtMs) === undefined) void invite();
  });

  const withdraw = ({ code }: OwnInvitation) =>
    answer.send(
      () => client.ask("dismissInvitation", [code]),
      () => texts.withdrawn,
    );
  const Validity = (props: { readonly of: OwnInvitation }) => (
    <p class="help">
      {texts.validUntil(dates.dateAndTime(props.of.expiresAtMs))}{" "}
      <b role="status">{props.of.acceptedCount > 0 && texts.accepted(props.of.acceptedCount)}</b>{" "}
      <button type="button" class="link" onClick={() => void withdraw(props.of)}>
        {texts.withdraw}
      </button>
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
