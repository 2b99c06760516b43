/** The actions on the profile of a neighbour, a friend or a stranger. */

import { createSignal, Show } from "solid-js";
import type { Outcome } from "../../../nara/base/outcome.ts";
import type { FriendView, NeighbourView } from "../../../nara/view/view.ts";
import { hasServer } from "../../../worker/base/own-server.ts";
import { teaseResult, waveResult } from "../../base/action-results.ts";
import { addressOfFrame } from "../../base/embedding.ts";
import { relationTo, subjectOf, useFriendName } from "../../base/friend-names.ts";
import { Link } from "../../base/navigation.tsx";
import { usePage, useTexts } from "../../base/page-context.ts";
import { withJoke } from "../../base/spoken-lines.ts";
import { minutesUntil } from "../../base/time.ts";
import { Answer, createAnswer } from "../../components/answer.tsx";
import { Confirmation } from "../../components/controls.tsx";
import { MailTrouble, markOthersRead } from "../../components/friend-mail.tsx";
import { hiddenWords } from "../../components/nara-name.tsx";
import { BlockButton, ReportProfileLink } from "../moderation/moderation.tsx";

interface DeedsProps {
  readonly name: string;
  readonly isOnline: boolean;
  /** When the person may tease the neighbour again. */
  readonly mayTeaseAtMs: number;
  /** The neighbour has received a wave or a tease, and cares about it. */
  readonly onReceived: () => void;
}

/** What my nara can do with a neighbour: wave, tease and play. */
export const Deeds = (props: DeedsProps) => {
  const { client, names, now } = usePage();
  const results = useTexts("deedResults");
  const jokes = useTexts("jokes");
  const texts = useTexts("profile");
  const answer = createAnswer();
  const wave = async (): Promise<void> => {
    const { name } = props;
    const sent = await answer.sendCommand("wave", [name], (result) =>
      waveResult(results, result, name),
    );
    if (sent?.isKept) props.onReceived();
  };
  const minutesToWait = (): number => minutesUntil(props.mayTeaseAtMs, { now, client });
  const mustWait = (): boolean => minutesToWait() > 0;
  const tease = async (): Promise<void> => {
    if (mustWait()) return;
    const { name } = props;
    const sent = await answer.sendCommand("tease", [name], (result) =>
      teaseResult(results, jokes, result, name),
    );
    if (sent?.isKept) props.onReceived();
  };
  return (
    <div class="deeds">
      <Show when={props.isOnline}>
        <button type="button" class="primary" aria-disabled={answer.busy()} onClick={wave}>
          <span>{texts.wave(names.shownName(props.name), hiddenWords)}</span>
        </button>
        <button
          type="button"
          classList={{ waits: mustWait() }}
          aria-disabled={answer.busy() || mustWait()}
          onClick={tease}
        >
          <span>{texts.tease(names.shownName(props.name), hiddenWords)}</span>
          <Show when={mustWait()}>
            <small>{texts.teaseAgainIn(minutesToWait())}</small>
          </Show>
        </button>
        <Link view="game" subject={props.name} class="button">
          {texts.play}
        </Link>
      </Show>
      <Answer answer={answer} about={props.name} />
    </div>
  );
};

interface FriendDeedsProps {
  readonly friend: FriendView;
  readonly isAwake: boolean;
  /** A wave or a tease is on its way. */
  readonly onGreeted: () => void;
}

/** All of this is mail, so the friend may be asleep. */
export const FriendDeeds = (props: FriendDeedsProps) => {
  const friendName = useFriendName();
  const texts = useTexts("friendship");
  const profile = useTexts("profile");
  const results = useTexts("deedResults");
  const jokes = useTexts("jokes");
  const { turnNotes } = useTexts("games");
  const answer = createAnswer();
  const shownName = (): string => friendName(props.friend);
  markOthersRead(() => props.friend);

  const greet = async (type: "wave" | "tease"): Promise<void> => {
    const { key, name } = props.friend;
    const sent = await answer.sendCommand("greetFriend", [key, type], ({ text }) => {
      const joke = withJoke(jokes, { action: type, detail: text });
      const done = type === "wave" ? results.waved(name) : results.whispered(joke, name);
      return props.isAwake ? done : `${done} ${texts.isAsleep}`;
    });
    if (sent !== undefined) props.onGreeted();
  };
  const gameNote = (): string => {
    const is = props.friend.game?.is ?? "over";
    return is === "over" ? "" : turnNotes[is];
  };

  return (
    <>
      <div class="deeds with-friend">
        <Link view="letters" subject={subjectOf(props.friend)} class="button primary">
          {texts.writeLetter}
          <Show when={props.friend.unreadLetters > 0}>
            <small>{texts.unread(props.friend.unreadLetters)}</small>
          </Show>
        </Link>
        <button type="button" aria-disabled={answer.busy()} onClick={() => greet("wave")}>
          <span>{profile.wave(shownName(), hiddenWords)}</span>
        </button>
        <button type="button" aria-disabled={answer.busy()} onClick={() => greet("tease")}>
          <span>{profile.tease(shownName(), hiddenWords)}</span>
        </button>
        <Link view="game" subject={subjectOf(props.friend)} class="button">
          {profile.play} <small>{gameNote()}</small>
        </Link>
        <Answer answer={answer} about={props.friend.name} />
      </div>
      <MailTrouble friend={props.friend} />
    </>
  );
};

export const BlockAndRemove = (props: {
  readonly nara: Pick<NeighbourView, "name" | "publicKey">;
  readonly friend: FriendView | undefined;
}) => {
  const { client } = usePage();
  const friendName = useFriendName();
  const texts = useTexts("friendship");
  const answer = createAnswer();
  const [isConfirming, setConfirming] = createSignal(false);
  let section!: HTMLDivElement;
  const nara = () => ({ name: props.nara.name, key: props.nara.publicKey });
  const stopConfirming = (): void => {
    setConfirming(false);
    section.querySelector("button")?.focus();
  };
  const remove = (): void => {
    stopConfirming();
    void answer.sendCommand("removeFriend", [props.nara.publicKey], () => texts.removed);
  };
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
    <div class="stack parting" ref={section}>
      <Show
        when={relationTo(client.view, nara().key) !== "deleted"}
        fallback={
          <div class="buttons">
            <RemoveButton />
          </div>
        }
      >
        <BlockButton nara={nara()}>
          <ReportProfileLink nara={nara()} />
          <Show when={props.friend}>
            <RemoveButton />
          </Show>
        </BlockButton>
      </Show>
      <Show when={isConfirming()}>
        <Confirmation
          warning={texts.removeWarning(props.friend ? friendName(props.friend) : props.nara.name)}
          action={texts.confirmRemove}
          block="end"
          onConfirm={remove}
          onCancel={stopConfirming}
        />
      </Show>
      <Answer answer={answer} />
    </div>
  );
};

interface StrangerActionsProps {
  readonly nara: Pick<NeighbourView, "name" | "publicKey">;
  /** It is awake and in this village. Otherwise only the server can reach it. */
  readonly isHere: boolean;
  readonly onPat: () => void;
}

/** What a visitor can do with another user's nara that is not a friend yet. It may be asleep or in another village. */
export const StrangerActions = (props: StrangerActionsProps) => {
  const { client } = usePage();
  const { friends } = client.view;
  const texts = useTexts("friendship");
  const { notConnected } = useTexts("refusals");
  const answer = createAnswer();
  const ownRequest = () =>
    friends.invitations.find(({ askedKey }) => askedKey === props.nara.publicKey);
  const canAsk = (): boolean =>
    !friends.hidesStrangers &&
    !friends.requests.some(({ from }) => from.name === props.nara.name) &&
    (props.isHere || friends.postOffice !== "none" || ownRequest() !== undefined);

  // One button does both, so that it keeps the focus.
  const askOrWithdraw = () => {
    const code = ownRequest()?.code;
    if (code !== undefined) return answer.sendCommand("dismissInvitation", [code], () => "");
    return answer.sendCommand("askToBeFriends", [props.nara.name], () =>
      props.isHere ? texts.asked : texts.askedWhileAway(props.nara.name),
    );
  };

  /** The same request as in an embed. The server counts one pat for each visitor and day. */
  const sendPat = async (): Promise<Outcome<void>> => {
    const request = fetch(`${addressOfFrame(props.nara.name)}/pat`, { method: "POST" });
    const response = await request.catch(() => undefined);
    return response?.ok ? { ok: true, value: undefined } : { ok: false, refusal: notConnected };
  };
  const pat = () => {
    props.onPat();
    return answer.send(sendPat, () => texts.patted(props.nara.name));
  };

  return (
    <div class="deeds">
      <Show when={!props.isHere && hasServer}>
        <button type="button" class="primary" aria-disabled={answer.busy()} onClick={pat}>
          {texts.pat}
        </button>
      </Show>
      <Show when={canAsk()}>
        <button type="button" aria-disabled={answer.busy()} onClick={askOrWithdraw}>
          {ownRequest() ? texts.withdrawRequest : texts.ask}
        </button>
      </Show>
      <Answer answer={answer} about={props.nara.name} />
    </div>
  );
};
