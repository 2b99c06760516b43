/**
 * The status sentence below the name of the user's nara. It describes the current scene (the
 * animation of a recent activity), or else the last scene that involved the user's nara. It may
 * offer a reply button.
 *
 * Some scenes build up to an outcome, such as the winner of a game. The part before the outcome is
 * the scene's "opening", during which the sentence must not reveal the outcome.
 */

import { createEffect, createMemo, createSignal, on, Show } from "solid-js";
import type { ShownText } from "../../../locales/phrase.ts";

import { runAfter } from "../../base/scoped.ts";
import { Feedback } from "../../components/feedback.tsx";
import { createGestureSender } from "../../components/gestures.ts";
import { LabLink } from "../../components/lab-link.tsx";
import { Prose } from "../../components/nara-name.tsx";
import { findFriend, subjectOf } from "../../contacts/friend-names.ts";
import { useTexts } from "../../context/display-context.ts";
import { usePage } from "../../context/page-context.ts";
import { minutesUntil } from "../../context/time.ts";
import { isNotableOwnIdea } from "../../naras/names.ts";
import { Link } from "../../navigation/navigation.tsx";
import { replyLink } from "../post/journey.ts";
import { createReplyOffer, type Reply, replyTo } from "./reply.ts";
import { type News, sceneOf, sentenceOf } from "./scenes.ts";

/** If the activity is older than this, its age is shown beside the sentence. */
const freshMs = 60_000;
/** Neighbours usually appear within this time, so the link to the lab does not flash at startup. */
const labOfferDelayMs = 5000;
/**
 * After this time, a sentence about other naras is replaced by the last sentence about the user's
 * nara.
 */
const aboutOthersMs = 14_000;

interface SentenceProps {
  /** The activities of the latest scene. */
  readonly played: readonly News[];
  /** The activities of the latest scene that involved the user's nara. */
  readonly lastAboutMe: readonly News[];
  /** Called with the activities that the sentence currently describes. */
  readonly onNewsChange: (news: readonly News[]) => void;
}

/** Renders the sentence as a link to the nara that it is about. */
export const Sentence = (props: SentenceProps) => {
  const { client, names, now, reducedMotion } = usePage();
  const texts = useTexts("scene");
  const common = useTexts("common");
  const [isLongOver, setLongOver] = createSignal(false);
  /** The value of `props.played` at the time when an opening last ended. */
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
  /**
   * Returns true if the sentence has fallen back to an earlier scene. Screen readers should not
   * announce that sentence again.
   */
  const isRepeated = (): boolean =>
    isLongOver() && props.lastAboutMe.length > 0 && props.lastAboutMe !== props.played;
  const shown = (): readonly News[] => (isRepeated() ? props.lastAboutMe : props.played);
  createEffect(() => props.onNewsChange(shown()));
  const news = () => shown().at(-1);
  const isOffline = (): boolean => client.view.plaza.state === "offline";
  /**
   * Returns true while the scene has not revealed its outcome. With reduced motion, the outcome is
   * shown at once.
   */
  const isOpening = (): boolean => !reducedMotion && !isRepeated() && ended() !== props.played;
  const described = (): readonly News[] =>
    shown().map((news) =>
      news.type === "tease" ? { ...news, isOwnIdea: isNotableOwnIdea(news, names.kindOf) } : news,
    );

  /** Empty while offline, which a notice reports. */
  const text = (): ShownText =>
    isOffline()
      ? ""
      : (sentenceOf(texts, described(), client.view.me.name, names.shownName, isOpening()) ??
        (isAlone() || now() - client.view.me.lastStartAtMs < freshMs ? texts.noNews : texts.quiet));
  const isOld = (): boolean => !isOffline() && now() - (news()?.atMs ?? now()) > freshMs;
  const link = () => {
    const latest = news();
    if (latest === undefined || isOffline()) return undefined;
    if (shown().length > 1) return { view: "neighbours" } as const;
    if (latest.mail !== undefined) {
      const subject = subjectOf({ key: latest.mail.friendKey });
      return { view: latest.type === "letter" ? "letters" : "nara", subject } as const;
    }
    const other = latest.actor === client.view.me.name ? latest.target : latest.actor;
    return other === undefined ? undefined : ({ view: "nara", subject: other } as const);
  };
  const nextTeaseAtMs = (name: string) =>
    client.view.neighbours.find((neighbour) => neighbour.name === name)?.userMayTeaseAtMs;
  const possibleReply = () => {
    const latest = news();
    if (latest === undefined || isOffline()) return undefined;
    // Offer no reply during the opening, because the button would reveal the outcome before the
    // scene does.
    return isOpening() && sceneOf(latest).openingMs
      ? undefined
      : replyTo(latest, client.view, client.nowMs(), nextTeaseAtMs(latest.actor));
  };
  const offer = createReplyOffer();
  const reply = createMemo(
    () => offer.replyFor(news(), possibleReply()),
    undefined,
    // Treat equivalent replies as equal, so that the button is not recreated and does not lose the
    // focus.
    {
      equals: (a, b) => a?.kind === b?.kind && a?.name === b?.name && a?.friendKey === b?.friendKey,
    },
  );
  const isAlone = createMemo(
    () => !isOffline() && !client.view.neighbours.some(({ online }) => online === "ONLINE"),
  );
  const [isLabOffered, setLabOffered] = createSignal(false);
  createEffect(() => {
    if (isAlone()) runAfter(labOfferDelayMs, () => setLabOffered(true));
    else setLabOffered(false);
  });
  return (
    <div class="latest">
      <span role="status" aria-live={isRepeated() && !isOffline() ? "off" : "polite"}>
        <Show when={link()} fallback={<Prose boldNames text={text()} />}>
          {(to) => (
            <Link {...to()} class="link">
              <Prose boldNames text={text()} />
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
      <Show when={isLabOffered()}>
        <LabLink />
      </Show>
    </div>
  );
};

interface ReplyButtonProps {
  /** This prop is not reactive, so the caller must render the button with `keyed`. */
  readonly reply: Reply;
  readonly onSend: () => void;
}

/** A button that replies to a neighbour's action. The next scene shows the result. */
const ReplyButton = (props: ReplyButtonProps) => {
  const { client, now } = usePage();
  const { kind, name, friendKey, nextTeaseAtMs = 0 } = props.reply;
  const texts = useTexts("scene");
  const label = texts.replies[kind];
  // These replies are links to another view, where the user chooses rock, paper or scissors, reads
  // the postcard, or picks an emoji to send back.
  if (kind === "game" || kind === "post" || kind === "read") {
    const link = kind === "game" ? { view: kind, subject: name } : replyLink(name);
    return (
      <Link {...link} class="button reply">
        {label}
      </Link>
    );
  }
  const { feedback, reply } = createGestureSender();
  const [isSent, setSent] = createSignal(false);
  const minutesLeft = (): number => minutesUntil(nextTeaseAtMs, { now, client });
  const send = async (): Promise<void> => {
    if (isSent() || feedback.busy()) return;
    props.onSend();
    const friend = friendKey === undefined ? undefined : findFriend(client.view, friendKey);
    setSent(await reply(kind, name, friend));
  };
  return (
    <>
      <button type="button" class="reply" aria-disabled={isSent()} onClick={send}>
        {isSent() ? texts.replySent : label}
        <Show when={!isSent() && minutesLeft() > 0}>
          <small>{texts.nextTease(minutesLeft())}</small>
        </Show>
      </button>
      <Show when={!isSent()}>
        <Feedback feedback={feedback} />
      </Show>
    </>
  );
};
