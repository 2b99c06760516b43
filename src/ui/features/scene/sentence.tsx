/** The sentence under the name of my nara: what is happening, or what happened to my nara last. */

import { createEffect, createMemo, createSignal, on, Show } from "solid-js";
import { subjectOf } from "../../base/friend-names.ts";
import { isNotableOwnIdea } from "../../base/names.ts";
import { Link } from "../../base/navigation.tsx";
import { usePage, useTexts } from "../../base/page-context.ts";
import { runAfter } from "../../base/scoped.ts";
import { minutesUntil } from "../../base/time.ts";
import { Answer, createAnswer } from "../../components/answer.tsx";
import { NamesIn } from "../../components/nara-name.tsx";
import { answerLink } from "../post/journey.ts";
import { createReplyOffer, type Reply, replyTo } from "./reply.ts";
import { type News, narasIn, sceneOf, sentenceOf } from "./scenes.ts";

/** After this time, the sentence shows how old its news is. */
const freshMs = 60_000;
/** After this time, a sentence about others is replaced by the last one about my nara. */
const aboutOthersMs = 14_000;

interface SentenceProps {
  /** The news of the last scene. */
  readonly played: readonly News[];
  /** The news of the last scene in which my nara took part. */
  readonly lastAboutMe: readonly News[];
  /** Called with the news that the sentence tells now. */
  readonly onNewsChange: (news: readonly News[]) => void;
}

/** A click opens the nara that the sentence is about. */
export const Sentence = (props: SentenceProps) => {
  const { client, names, now, reducedMotion } = usePage();
  const texts = useTexts("scene");
  const common = useTexts("common");
  const [isLongOver, setLongOver] = createSignal(false);
  /** The scene that has shown its ending. */
  const [ended, setEnded] = createSignal<readonly News[]>();
  createEffect(
    on(
      () => props.played,
      (played) => {
        setLongOver(false);
        runAfter(aboutOthersMs, () => setLongOver(true));
        const openingMs = played[0] && sceneOf(played[0]).openingMs;
        if (openingMs !== undefined) runAfter(openingMs, () => setEnded(played));
      },
    ),
  );
  /** Screen readers have said this sentence before. */
  const isRepeated = (): boolean =>
    isLongOver() && props.lastAboutMe.length > 0 && props.lastAboutMe !== props.played;
  const shown = (): readonly News[] => (isRepeated() ? props.lastAboutMe : props.played);
  createEffect(() => props.onNewsChange(shown()));
  const news = () => shown().at(-1);
  const isOffline = (): boolean => client.view.plaza.state === "offline";
  /** A still picture shows the ending at once. */
  const isOpening = (): boolean => !reducedMotion && !isRepeated() && ended() !== props.played;
  const told = (): readonly News[] =>
    shown().map((news) =>
      news.type === "tease" ? { ...news, isOwnIdea: isNotableOwnIdea(news, names.kindOf) } : news,
    );
  const naras = (): readonly string[] =>
    shown().flatMap((news) => [
      ...narasIn(news),
      ...(news.type === "trend" && news.words ? [news.words.founder] : []),
    ]);
  const text = (): string =>
    isOffline()
      ? texts.offline
      : sentenceOf(texts, told(), client.view.me.name, isOpening()) || texts.noNews;
  const isOld = (): boolean => !isOffline() && now() - (news()?.atMs ?? now()) > freshMs;
  const link = () => {
    const one = news();
    if (one === undefined || isOffline()) return undefined;
    if (shown().length > 1) return { view: "neighbours" } as const;
    if (one.mail !== undefined) {
      const subject = subjectOf({ key: one.mail.friendKey });
      return { view: one.type === "letter" ? "letters" : "nara", subject } as const;
    }
    const other = one.actor === client.view.me.name ? one.target : one.actor;
    return other === undefined ? undefined : ({ view: "nara", subject: other } as const);
  };
  const nextTeaseAtMs = (name: string) =>
    client.view.neighbours.find((one) => one.name === name)?.ownerMayTeaseAtMs;
  const possibleReply = () => {
    const one = news();
    if (one === undefined || isOffline()) return undefined;
    // The button would show the result before the scene does.
    return isOpening() && sceneOf(one).openingMs
      ? undefined
      : replyTo(one, client.view, client.nowMs(), nextTeaseAtMs(one.actor));
  };
  const offer = createReplyOffer();
  const reply = createMemo(
    () => offer.replyFor(news(), possibleReply()),
    undefined,
    // The button keeps the focus while it offers the same reply.
    {
      equals: (one, other) =>
        one?.kind === other?.kind &&
        one?.name === other?.name &&
        one?.friendKey === other?.friendKey,
    },
  );
  return (
    <div class="latest">
      <span role="status" aria-live={isRepeated() && !isOffline() ? "off" : "polite"}>
        <Show when={link()} fallback={<NamesIn text={text()} among={naras()} />}>
          {(to) => (
            <Link {...to()} class="link">
              <NamesIn text={text()} among={naras()} />
            </Link>
          )}
        </Show>
      </span>
      <Show when={isOld() || (isRepeated() && !isOffline())}>
        <span class="soft">
          {isOld() ? common.timeAgo(now(), news()?.atMs ?? 0) : texts.earlier}
        </span>
      </Show>
      <Show when={reply()} keyed>
        {(offered) => <ReplyButton reply={offered} onSend={offer.markSent} />}
      </Show>
    </div>
  );
};

interface ReplyButtonProps {
  /** Read once; the caller must render this with `keyed`. */
  readonly reply: Reply;
  readonly onSend: () => void;
}

/** Replies to what a neighbour did. The next scene shows the result. */
const ReplyButton = (props: ReplyButtonProps) => {
  const { client, now } = usePage();
  const { kind, name, friendKey, nextTeaseAtMs = 0 } = props.reply;
  const texts = useTexts("scene");
  const label = texts.replies[kind];
  // The person chooses a hand or a stamp first.
  if (kind === "game" || kind === "post" || kind === "read") {
    const link = kind === "game" ? { view: kind, subject: name } : answerLink(name);
    return (
      <Link {...link} class="button reply">
        {label}
      </Link>
    );
  }
  const answer = createAnswer();
  const [wasClicked, setClicked] = createSignal(false);
  const isSent = (): boolean => wasClicked() && !answer.refused();
  const minutesLeft = (): number => minutesUntil(nextTeaseAtMs, { now, client });
  const send = (): void => {
    if (isSent()) return;
    setClicked(true);
    props.onSend();
    if (friendKey === undefined) void answer.ask(kind, [name]);
    else void answer.ask("greetFriend", [friendKey, kind]);
  };
  return (
    <>
      <button type="button" class="reply" aria-disabled={isSent()} onClick={send}>
        {isSent() ? texts.replySent : label}
        <Show when={!isSent() && minutesLeft() > 0}>
          <small>{texts.nextTease(minutesLeft())}</small>
        </Show>
      </button>
      <Answer answer={answer} />
    </>
  );
};
