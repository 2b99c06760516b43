/** The parts of a nara's page that are about friendship: what friends do, and how it ends. */

import { createSignal, Show } from "solid-js";
import type { FriendView, NeighbourView } from "../../../../nara/view/view.ts";
import { relationTo, subjectOf, useFriendName } from "../../../base/friend-names.ts";
import { Link } from "../../../base/navigation.tsx";
import { usePage, useTexts } from "../../../base/page-context.ts";
import { Answer, createAnswer } from "../../../components/answer.tsx";
import { MailTrouble, markOthersRead } from "../../../components/friend-mail.tsx";
import { hiddenWords } from "../../../components/hidden-words.tsx";
import { withJoke } from "../../../components/with-joke.ts";
import { BlockButton, ReportProfileLink } from "../../moderation/blocking.tsx";

interface FriendDeedsProps {
  readonly friend: FriendView;
  readonly isAwake: boolean;
  /** A wave or a tease is on its way. */
  readonly onGreeted: () => void;
}

/** All of this is mail, so the friend may be asleep. */
export const FriendDeeds = (props: FriendDeedsProps) => {
  const { client } = usePage();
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
    const sent = await answer.send(
      () => client.ask("greetFriend", [key, type]),
      ({ text }) => {
        const joke = withJoke(jokes, { action: type, detail: text });
        const done = type === "wave" ? results.waved(name) : results.whispered(joke, name);
        return props.isAwake ? done : `${done} ${texts.isAsleep}`;
      },
    );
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
  const common = useTexts("common");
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
    void answer.send(
      () => client.ask("removeFriend", [props.nara.publicKey]),
      () => texts.removed,
    );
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
        <div class="found" ref={(box) => queueMicrotask(() => box.scrollIntoView(false))}>
          <p role="alert">
            {texts.removeWarning(props.friend ? friendName(props.friend) : props.nara.name)}
          </p>
          <div class="buttons">
            <button type="button" onClick={stopConfirming}>
              {common.cancel}
            </button>
            <button type="button" class="danger" onClick={remove}>
              {texts.confirmRemove}
            </button>
          </div>
        </div>
      </Show>
      <Answer answer={answer} />
    </div>
  );
};
