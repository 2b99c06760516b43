/**
 * The history of letters and games with one friend, oldest first. All unread letters are collapsed
 * into one envelope at the end, even those that were written earlier. They are marked as read only
 * when the user opens the envelope, and stay in its place until the conversation is closed.
 */

import { createEffect, createMemo, createSignal, For, Match, Show, Switch } from "solid-js";
import type {
  ConversationEntry,
  FriendMessageView,
  FriendView,
  GameEntry,
} from "../../../../app/view/view.ts";
import { type Phrase, phrase, plain } from "../../../../locales/phrase.ts";
import { describeHands } from "../../../activity/action-results.ts";
import { Rows } from "../../../components/boundary.tsx";
import { Creature } from "../../../components/creature.tsx";
import { Prose } from "../../../components/nara-name.tsx";
import { isFriendAwake } from "../../../connection/connection-status.ts";
import { subjectOf, useFriendName } from "../../../contacts/friend-names.ts";
import { useTexts } from "../../../context/display-context.ts";
import { usePage } from "../../../context/page-context.ts";
import { createQuery } from "../../../context/query.ts";
import { daysBetween } from "../../../context/time.ts";
import { Link } from "../../../navigation/navigation.tsx";
import { WithDreamViews } from "../../dreams/load-dreams.tsx";
import { FlagLink } from "../../moderation/report-links.tsx";
import {
  arrangeEntries,
  describeDelivery,
  findLinks,
  isDeliveryError,
  type Opening,
} from "./letter-display.ts";

const pageSize = 30;

/**
 * Renders the paginated history. The friend's key is read only once, so create a new component to
 * show a different friend.
 */
export const History = (props: { readonly friend: FriendView }) => {
  const { client, now } = usePage();
  const texts = useTexts("letters");
  const friendName = useFriendName();
  const { key } = props.friend;
  const [count, setCount] = createSignal(pageSize);
  /** An entry that has been shown stays, as in base/cut.ts, but here the nara cuts the list. */
  let firstShownId: string | undefined;
  const conversation = createQuery("conversationWith", () => [key, count(), firstShownId], {
    refetchOn: () => props.friend.revision,
  });
  const entries = () => conversation.value()?.entries ?? [];
  createEffect(() => {
    firstShownId = entries()[0]?.id;
  });
  const letters = createMemo(() => entries().filter((entry) => entry.type !== "game"));

  // Track opened letters locally too, so that the user can read a letter even if persisting its
  // read state fails.
  const [openings, setOpenings] = createSignal<readonly Opening[]>([]);
  const openedIds = createMemo(() => new Set(openings().flatMap(({ ids }) => ids)));
  const sealed = createMemo(() =>
    letters().filter(({ id, state }) => state === "unread" && !openedIds().has(id)),
  );
  const rows = createMemo(() => arrangeEntries(entries(), sealed(), openings()));
  const lastOwnLetter = createMemo(() => letters().findLast(({ isMine }) => isMine));

  const openEnvelope = (): void => {
    const opened = sealed();
    const ids = opened.map(({ id }) => id);
    setOpenings([...openings(), { ids, afterId: rows().at(-2)?.id }]);
    void client.request("markRead", [key, ids]);
    const firstPaper = opened[0] && document.getElementById(paperId(opened[0]));
    if (!isTyping()) firstPaper?.focus({ preventScroll: true });
    firstPaper?.scrollIntoView({ block: "start" });
  };

  const Row = (row: { readonly entry: ConversationEntry; readonly index: number }) => {
    const atMs = (): number => Math.min(row.entry.atMs, now());
    const startsDay = (): boolean => {
      const previous = rows()[row.index - 1];
      return previous === undefined || daysBetween(Math.min(previous.atMs, now()), atMs()) !== 0;
    };
    return (
      <li classList={{ unsealed: openedIds().has(row.entry.id) }}>
        <Show when={startsDay()}>
          <p class="quiet-line day">{texts.day(atMs(), daysBetween(atMs(), now()))}</p>
        </Show>
        <Switch>
          <Match when={row.entry.type === "game" && row.entry}>
            {(entry) => <GameLine entry={entry()} friend={props.friend} />}
          </Match>
          <Match when={row.entry === sealed().at(-1)}>
            <Envelope friend={props.friend} count={sealed().length} onOpen={openEnvelope} />
          </Match>
          <Match when={row.entry.type !== "game" && row.entry}>
            {(letter) => (
              <Letter
                letter={letter()}
                friend={props.friend}
                showsStatus={letter() === lastOwnLetter()}
              />
            )}
          </Match>
        </Switch>
      </li>
    );
  };

  return (
    <div class="conversation-history">
      <Show when={conversation.error()}>{(error) => <p class="notice">{error()}</p>}</Show>
      <Show when={conversation.value()?.hasEarlier}>
        <button type="button" onClick={() => setCount(entries().length + pageSize)}>
          {texts.showEarlier}
        </button>
      </Show>
      <Show when={props.friend.lastLetter === null}>
        <Show when={props.friend.standing !== "deleted"}>
          <p class="story-line">{texts.noLetters(friendName(props.friend))}</p>
        </Show>
      </Show>
      {/*
       * Create the live region only once the history has loaded, so that screen readers announce
       * new entries but not the initial ones.
       */}
      <Show when={conversation.value()}>
        <div role="log">
          <ul aria-label={texts.title}>
            <Rows each={rows()}>{(entry, index) => <Row entry={entry} index={index()} />}</Rows>
          </ul>
        </div>
      </Show>
    </div>
  );
};

interface LetterProps {
  readonly letter: FriendMessageView;
  readonly friend: FriendView;
  readonly showsStatus: boolean;
}

const Letter = (props: LetterProps) => {
  const { view } = usePage().client;
  const texts = useTexts("letters");
  const friendName = useFriendName();
  const status = () =>
    describeDelivery(texts, props.letter.state, {
      friendName: friendName(props.friend),
      isFriendAwake: isFriendAwake(view, props.friend),
      mailbox: view.friends.mailbox,
    });
  return (
    <div class="letter" classList={{ mine: props.letter.isMine }}>
      <Paper
        letter={props.letter}
        author={props.letter.isMine ? texts.you : friendName(props.friend)}
      />
      <Show when={!props.letter.isMine}>
        <FlagLink nara={props.friend} item={{ letter: props.letter.id }} />
      </Show>
      {/* Without its error, a letter above a delivered one would appear to be delivered too. */}
      <Show when={props.showsStatus || isDeliveryError(props.letter.state)}>
        <p class="quiet-line" classList={{ error: isDeliveryError(props.letter.state) }}>
          {status()}
        </p>
      </Show>
    </div>
  );
};

const GameLine = (props: { readonly entry: GameEntry; readonly friend: FriendView }) => {
  const texts = useTexts("games");
  const friendName = useFriendName();
  const text = (): Phrase => {
    const { game, score } = props.entry;
    const name = friendName(props.friend);
    return game.state === "over"
      ? phrase`${describeHands(texts, name, game.mine, game.theirs)} ${plain(texts.standing(name, score))}`
      : texts.turns[game.state](name);
  };
  const isPlayable = (): boolean =>
    props.friend.standing !== "deleted" &&
    props.entry.game.id === props.friend.game?.id &&
    props.entry.game.state !== "their turn";
  return (
    <p class="quiet-line">
      <Prose text={text()} />{" "}
      <Show when={isPlayable()}>
        <Link view="game" subject={subjectOf(props.friend)}>
          {props.entry.game.state === "over" ? texts.playAgain : texts.play}
        </Link>
      </Show>
    </p>
  );
};

/** Longer letters are not tilted, because their corners would overflow the conversation. */
const maxTiltedLength = 200;

/** Renders an opened letter as a sheet of paper. */
export const Paper = (props: { readonly letter: FriendMessageView; readonly author: string }) => {
  const { now } = usePage();
  const dates = useTexts("dates");
  return (
    <div
      class="letter-paper"
      classList={{ tilted: props.letter.text.length <= maxTiltedLength }}
      id={paperId(props.letter)}
      tabindex="-1"
      onPointerEnter={({ currentTarget }) => {
        currentTarget.title = dates.dateAndTime(Math.min(now(), props.letter.atMs));
      }}
    >
      <span class="hidden">{props.author}: </span>
      <Show when={props.letter.dream}>
        {(dream) => (
          <div class="letter-dream">
            <WithDreamViews>{({ DreamImage }) => <DreamImage picture={dream()} />}</WithDreamViews>
          </div>
        )}
      </Show>
      <LetterText text={props.letter.text} />
    </div>
  );
};

const paperId = ({ id }: Pick<FriendMessageView, "id">): string => `letter-${id}`;

/**
 * Renders the text of a letter. It opts out of the browser's translation, which would send the
 * private text to a server.
 */
const LetterText = (props: { readonly text: string }) => (
  <div class="letter-text" translate="no">
    <For each={props.text.split(/\n(?:\s*\n)+/)}>
      {(block) => (
        <div>
          <For each={block.split("\n")}>{(paragraph) => <Paragraph text={paragraph} />}</For>
        </div>
      )}
    </For>
  </div>
);

const Paragraph = (props: { readonly text: string }) => (
  <p dir="auto">
    <For each={findLinks(props.text)}>
      {({ text, href }) => (
        <Show when={href} fallback={text}>
          <a href={href} dir="ltr" target="_blank" rel="noopener noreferrer">
            {text}
          </a>
        </Show>
      )}
    </For>
  </p>
);

interface EnvelopeProps {
  readonly friend: FriendView;
  /** The number of letters inside. */
  readonly count: number;
  /** Called when the flap has opened. */
  readonly onOpen: () => void;
}

export const Envelope = (props: EnvelopeProps) => {
  const texts = useTexts("letters");
  const friendName = useFriendName();
  const [isOpening, setOpening] = createSignal(false);
  let flap!: SVGPathElement;
  const open = async (): Promise<void> => {
    if (isOpening()) return;
    setOpening(true);
    // With reduced motion there are no animations, so this resolves immediately.
    await Promise.allSettled(flap.getAnimations().map(({ finished }) => finished));
    props.onOpen();
  };
  return (
    <button
      type="button"
      class="letter-envelope"
      classList={{ opening: isOpening() }}
      // If the user is typing, keep the focus in the field, so that the on-screen keyboard stays
      // open.
      onMouseDown={(event) => isTyping() && event.preventDefault()}
      onClick={open}
    >
      <svg viewBox="0 0 230 130" preserveAspectRatio="none" aria-hidden="true">
        <rect x="2" y="2" width="226" height="126" rx="5" />
        <path ref={flap} d="M6 6L115 64L224 6" />
      </svg>
      <span class="letter-seal">
        <Creature appearance={props.friend} />
      </span>
      <span class="hidden">
        <Prose text={texts.from(friendName(props.friend), props.count)} />.{" "}
      </span>
      <i>{texts.tapToOpen(props.count)}</i>
    </button>
  );
};

const isTyping = (): boolean => document.activeElement instanceof HTMLTextAreaElement;
