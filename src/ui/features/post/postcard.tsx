/**
 * Components for postcards: the user's own returned postcard, another nara's postcard that the
 * user's nara has forwarded, and the form for writing a postcard.
 */

import { useLocation } from "@solidjs/router";
import { createEffect, createMemo, createSignal, For, on, Show } from "solid-js";
import { firstCharacter } from "../../../app/activity/journeys.ts";
import type {
  Aura,
  CarriedPostcard as Card,
  CompletedPostcard,
  PostcardHop,
} from "../../../app/view/view.ts";
import { slotCounts } from "../../../nara/base/post-limits.ts";
import { cutText } from "../../../nara/codec/written-text.ts";
import type { Stamp } from "../../../nara/events/gestures.ts";
import type { CreatureAppearance } from "../../../shared/creature/drawing.ts";
import { tokensFromAura } from "../../../shared/tokens.ts";
import { postcardLimit, stamps } from "../../../worker/protocol.ts";
import { Creature, Face } from "../../components/creature.tsx";
import { createFeedback, Feedback } from "../../components/feedback.tsx";
import { NaraName } from "../../components/nara-name.tsx";
import { Time } from "../../components/time.tsx";
import { useTexts } from "../../context/display-context.ts";
import { usePage } from "../../context/page-context.ts";
import { useViewTexts } from "../../context/view-texts.ts";
import { shortened } from "../../naras/names.ts";
import { Link, useViews } from "../../navigation/navigation.tsx";
import { createFold, FoldedText } from "../moderation/fold.tsx";
import { FlagLink } from "../moderation/report-links.tsx";
import { useNextCreditMs } from "./album-items.ts";
import { createJustFocused, excessOf, lengthOf, messageError, sharedText } from "./draft.ts";
import { journeySummary, listStampReplies, postmarkName, sinceLastHop } from "./journey.ts";

interface ReturnedPostcardProps {
  readonly card: CompletedPostcard;
  readonly id: string;
  /**
   * All known postcards of the user's nara. They are needed to work out which postcard a stamp
   * reply (an emoji sent back to the author) refers to.
   */
  readonly ownCards: readonly CompletedPostcard[];
  /** The appearance of the nara that sent the postcard. Defaults to that of the user's nara. */
  readonly sender?: CreatureAppearance | undefined;
}

/**
 * The number of postmarks that fit on the front of a postcard. The expandable list below the
 * postcard shows all hops.
 */
const maxPostmarks = 10;

/** Renders a returned postcard in the colours of the user's nara, with a postmark for each hop. */
export const ReturnedPostcard = (props: ReturnedPostcardProps) => {
  const { client, now } = usePage();
  const texts = useViewTexts("postcards");
  const common = useTexts("common");
  const { timeWithSeconds } = useTexts("dates");
  const auraOf = (name: string): Aura | undefined =>
    [client.view.me, ...client.view.neighbours].find((nara) => nara.name === name)?.aura;
  const hidden = (): number => props.card.hops.length - maxPostmarks;
  const stampReplies = createMemo(() => {
    const { activities, keptPostcards, me } = client.view;
    const direct = listStampReplies(props.card.id, props.ownCards, activities, me.name);
    const later = keptPostcards.cards
      .filter(({ from, journeyId }) => from.key === me.publicKey && journeyId === props.card.id)
      .flatMap((card) => card.stamps.map(({ name: actor, stamp }) => ({ actor, stamp })));
    return [...later, ...direct.filter(({ actor }) => !later.some((it) => it.actor === actor))];
  });
  return (
    <li class="card-home">
      <article class="postcard" aria-labelledby={`${props.id}-message`}>
        <p class="card-message" id={`${props.id}-message`} dir="auto">
          {props.card.message}
        </p>
        <span class="card-stamp">
          <Creature appearance={props.sender ?? client.view.me} />
        </span>
        <div class="marks">
          <For each={props.card.hops.slice(0, maxPostmarks)}>
            {(hop, index) => (
              <Postmark
                hop={hop}
                index={index()}
                aura={auraOf(hop.nara)}
                id={`${props.id}-${index()}`}
              />
            )}
          </For>
          <Show when={hidden() > 0}>
            <span class="more-marks" aria-hidden="true">
              +{hidden()}
            </span>
          </Show>
        </div>
      </article>
      <Show when={stampReplies().length > 0}>
        <p class="help">
          {texts.repliesLabel}
          <For each={stampReplies()}>
            {({ actor, stamp }, index) => (
              <>
                {index() === 0 ? " " : ", "}
                <NaraName name={actor} /> {stamp}
              </>
            )}
          </For>
        </p>
      </Show>
      <details class="way">
        <summary>
          {texts.returned(
            journeySummary(texts, props.card),
            common.timeAgo(now(), props.card.homeAtMs),
          )}
        </summary>
        <ol class="receipt">
          <For each={props.card.hops}>
            {(hop, index) => (
              <li>
                <span class="way-stamp">
                  <span class="hidden">{texts.stamp} </span>
                  {hop.stamp}
                </span>
                <NaraName name={hop.nara} />
                <Time atMs={hop.atMs}>{timeWithSeconds(hop.atMs)}</Time>
                <span class="receipt-signature">
                  <span aria-hidden="true">✓</span> {texts.signed}{" "}
                  <code translate="no">{shortened(hop.signature)}</code>
                  <span class="soft"> {sinceLastHop(common, props.card.hops, index())}</span>
                </span>
              </li>
            )}
          </For>
        </ol>
      </details>
    </li>
  );
};

interface PostmarkProps {
  readonly hop: PostcardHop;
  readonly index: number;
  /** The aura of the nara that stamped the postcard, if it is known. */
  readonly aura: Aura | undefined;
  /** A prefix for element ids, which must be unique in the document. */
  readonly id: string;
}

/** Rotations in degrees and vertical offsets in percent, so that the postmarks look hand-made. */
const tilts = [-14, 9, -5, 17, -19, 4, 12, -9];
const lifts = [0, 6, -5, 4, -6, 5, -3, 6];

/** A round postmark for one hop of a postcard, in the colours of the nara that stamped it. */
const Postmark = (props: PostmarkProps) => {
  const { names } = usePage();
  const { time } = useTexts("dates");
  const applyStyle = (mark: HTMLElement): void => {
    mark.style.setProperty("--tilt", `${tilts[props.index % tilts.length]}deg`);
    mark.style.setProperty("--lift", `${lifts[props.index % lifts.length]}%`);
    if (props.aura === undefined || props.aura.primary === "") return;
    const { light, dark } = tokensFromAura(props.aura);
    mark.style.setProperty("--mark", `light-dark(${light["accent-text"]}, ${dark["accent-text"]})`);
  };
  return (
    <span class="postmark" translate="no" ref={applyStyle}>
      <svg viewBox="0 0 100 100" aria-hidden="true">
        <circle cx="50" cy="50" r="48" />
        <circle cx="50" cy="50" r="29" />
        <path id={`${props.id}-over`} d="M14 50a36 36 0 0 1 72 0" />
        <path id={`${props.id}-under`} d="M7 50a43 43 0 0 0 86 0" />
        <text class="mark-name">
          <textPath href={`#${props.id}-over`} startOffset="50%">
            {postmarkName(names.shownName(props.hop.nara))}
          </textPath>
        </text>
        <text class="mark-time">
          <textPath href={`#${props.id}-under`} startOffset="50%">
            {time(props.hop.atMs)}
          </textPath>
        </text>
        <text class="mark-stamp" x="50" y="50">
          {firstCharacter(props.hop)}
        </text>
      </svg>
    </span>
  );
};

/**
 * Renders another nara's postcard that the user's nara has forwarded. If the author is verified,
 * the user can reply with a stamp. A stranger's message may be "folded", which means hidden until
 * the user chooses to see it.
 *
 * @param props.isOpen shows the message and the choice of stamps initially.
 */
export const CarriedPostcard = (props: { readonly card: Card; readonly isOpen?: boolean }) => {
  const { now } = usePage();
  const texts = useViewTexts("postcards");
  const { timeAgo } = useTexts("common");
  const feedback = createFeedback();
  const replyWithStamp = async (stamp: Stamp): Promise<void> => {
    if (feedback.busy()) return;
    const { id } = props.card;
    await feedback.request("answerPostcard", [id, stamp]);
  };
  // Create the link only once, so that it does not lose the focus when the relative time beside it
  // is updated.
  const sender = (
    <Link view="nara" subject={props.card.from.name}>
      <NaraName name={props.card.from.name} />
    </Link>
  );
  const hasAuthor = (): boolean => props.card.from.role === "author";
  const fold = createFold(() => props.card.foldedMessage, props.isOpen);
  const ago = createMemo(() => timeAgo(now(), props.card.atMs));
  return (
    <li class="traveller">
      <Show
        when={hasAuthor()}
        fallback={
          <span class="unknown-author" aria-hidden="true">
            ?
          </span>
        }
      >
        <Face name={props.card.from.name} size={56} />
      </Show>
      <div>
        <p class="traveller-message" dir="auto">
          <Show when={fold.text() !== undefined} fallback={props.card.message}>
            <Show when={fold.isClosed()}>
              <span class="folded">{texts.folded}</span>
            </Show>
            <FoldedText fold={fold} />
          </Show>
        </p>
        <p class="help">{(hasAuthor() ? texts.from : texts.passedOnBy)(sender, ago())}</p>
        <Show when={props.card.answer !== undefined}>
          <p role="status">
            {texts.repliedWith(<span class="given-stamp">{props.card.answer}</span>)}
          </p>
        </Show>
        <Show when={hasAuthor() && !fold.isClosed() && props.card.answer === undefined}>
          <StampChoice isOpen={props.isOpen} isBusy={feedback.busy()} onChoose={replyWithStamp} />
          <Feedback feedback={feedback} />
        </Show>
      </div>
      <FlagLink
        nara={props.card.from}
        item={{ postcard: props.card.id, ...(fold.isClosed() && { folded: "yes" }) }}
      />
    </li>
  );
};

export const StampChoice = (props: {
  readonly isOpen?: boolean | undefined;
  readonly isBusy: boolean;
  readonly onChoose: (stamp: Stamp) => void;
}) => {
  const texts = useViewTexts("postcards");
  return (
    <details class="stamps" open={props.isOpen}>
      <summary>{texts.replyWithStamp}</summary>
      <fieldset aria-busy={props.isBusy}>
        <legend class="hidden">{texts.stamp}</legend>
        <For each={stamps}>
          {(stamp) => (
            <button type="button" class="round" onClick={() => props.onChoose(stamp)}>
              {stamp}
            </button>
          )}
        </For>
      </fieldset>
    </details>
  );
};

/** The form to write a postcard. It looks like the front of a postcard. */
export const PostcardForm = () => {
  const { client, names, drafts } = usePage();
  const texts = useViewTexts("postcards");
  const dates = useTexts("dates");
  const nextCreditMs = useNextCreditMs();
  const { replace } = useViews();
  const address = useLocation();
  const shared = sharedText(address.search);
  const draft = drafts.open({ kind: "postcard" });
  // Text from the URL becomes a draft only when it is edited. Otherwise the form would show it again
  // later, without the protection against clickjacking.
  const [unedited, setUnedited] = createSignal(shared);
  const message = (): string => unedited() ?? draft.text() ?? "";
  const dropShared = (): void => {
    setUnedited(undefined);
    // Remove the query, so that a reload does not prefill the shared text again.
    replace("post");
  };
  const edit = (text: string): void => {
    if (unedited() !== undefined) draft.setAside();
    draft.set(text || undefined);
    if (unedited() !== undefined) dropShared();
  };
  // Any website can prefill the form through the URL. To prevent clickjacking, disable sending
  // until the user has had time to see the text.
  const isTooEarly = shared === undefined ? () => false : createJustFocused(window);
  const [hasTriedToSend, setHasTriedToSend] = createSignal(false);
  const feedback = createFeedback();
  const { failedPostcard } = useTexts("notices");
  // Report a failed postcard here too, because the outbox may be scrolled out of view.
  const hasFailed = createMemo(() => client.view.outbox.some(({ state }) => state === "failed"));
  createEffect(on(hasFailed, (failed) => feedback.show(failed ? failedPostcard : "")));
  const isTooLong = (): boolean => excessOf(message()) > 0;
  const validationError = (): string | undefined =>
    hasTriedToSend() || isTooLong() ? messageError(texts, message()) : undefined;

  const hint = (): string => {
    const { view } = client;
    const cannotReturn = view.mesh.address === undefined && view.plaza.state === "open";
    if (cannotReturn) return texts.cannotReturn;
    const atMs = nextCreditMs();
    const own = view.keptPostcards.cards.filter(({ from }) => from.key === view.me.publicKey);
    const oldest = own[slotCounts.cards - 1]?.message;
    const reach = [
      client.offers("kept-postcards") ? texts.keptForAWeek : texts.keptWhileAwake,
      ...(oldest ? [texts.replaces(cutText(oldest, { characters: 30, bytes: 200 }))] : []),
    ].join(" ");
    if (atMs === undefined) return reach;
    // Go naras credit every postcard.
    const hasOutsiders = view.neighbours.some(
      ({ name, online }) => online === "ONLINE" && ["go", "program"].includes(names.kindOf(name)),
    );
    return `${reach} ${texts.earnsNothing(dates.time(atMs), hasOutsiders)}`;
  };

  const submit = async (event: SubmitEvent): Promise<void> => {
    event.preventDefault();
    setHasTriedToSend(true);
    if (messageError(texts, message()) !== undefined || feedback.busy()) return;
    const submitted = message();
    const result = await feedback.request("queuePostcard", [submitted]);
    if (!result.ok) return;
    if (unedited() === undefined) draft.settle(submitted);
    else dropShared();
    setHasTriedToSend(false);
    feedback.show(texts.accepted);
  };

  return (
    <form class="postcard-form" onSubmit={submit} novalidate>
      <div class="postcard">
        <div class="postcard-field">
          <label for="postcard-message">{texts.message}</label>
          <textarea
            translate="no"
            id="postcard-message"
            rows="4"
            dir="auto"
            value={message()}
            placeholder={texts.messagePlaceholder}
            aria-invalid={validationError() !== undefined}
            aria-describedby="postcard-help"
            onInput={({ currentTarget }) => edit(currentTarget.value)}
          />
        </div>
        <span class="card-stamp">
          <Creature appearance={client.view.me} />
        </span>
        <p class="postcard-address">
          <For each={texts.address}>{(line) => <span>{line}</span>}</For>
          <bdi translate="no">{names.shownName(client.view.me.name)}</bdi>
        </p>
      </div>
      <div class="postcard-actions">
        <p
          id="postcard-help"
          class="help"
          classList={{ error: validationError() !== undefined }}
          aria-live="polite"
        >
          {validationError() ?? hint()}
        </p>
        <span class="postcard-length" classList={{ over: isTooLong() }}>
          {lengthOf(message())}
          <span class="hidden">{texts.lengthSlash}</span>
          <span aria-hidden="true">/</span>
          {postcardLimit.characters}
        </span>
        <button type="submit" class="primary" disabled={feedback.busy() || isTooEarly()}>
          {feedback.busy() ? texts.sending : texts.send}
        </button>
      </div>
      <Feedback feedback={feedback} />
    </form>
  );
};
