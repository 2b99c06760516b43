/** Postcards as they are shown: one that returned, one that my nara passed on, and one that is being written. */

import { useLocation } from "@solidjs/router";
import { createEffect, createMemo, createSignal, For, on, onCleanup, Show } from "solid-js";
import type {
  Aura,
  CarriedPostcard as Card,
  PostcardHome,
  PostcardHop,
} from "../../../nara/view/view.ts";
import type { CreatureLooks } from "../../../shared/creature/drawing.ts";
import { tokensFromAura } from "../../../shared/tokens.ts";
import { postcardLimit, stamps } from "../../../worker/protocol.ts";
import { listActivities } from "../../base/activity.ts";
import { shortened } from "../../base/names.ts";
import { Link, useViews } from "../../base/navigation.tsx";
import { usePage, useTexts } from "../../base/page-context.ts";
import { Answer, createAnswer } from "../../components/answer.tsx";
import { Creature, Face } from "../../components/creature.tsx";
import { NaraName, PlainNamesIn } from "../../components/nara-name.tsx";
import { Time } from "../../components/time.tsx";
import { FlagLink } from "../moderation/moderation.tsx";
import { createJustFocused, excessOf, lengthOf, messageError, sharedText } from "./draft.ts";
import {
  answersAfter,
  firstCharacter,
  journeySummary,
  postmarkName,
  sinceLastHop,
} from "./journey.ts";

interface ReturnedPostcardProps {
  readonly card: PostcardHome;
  readonly id: string;
  /** All known postcards of the present nara. Only these get its answers. */
  readonly ownCards: readonly PostcardHome[];
  /** The present nara by default. */
  readonly sender?: CreatureLooks | undefined;
}

/** The number of postmarks that fit on the front. The list below shows all hops. */
const maxPostmarks = 10;

/** A postcard that returned: its front in my nara's colours, with a postmark of each hop. */
export const ReturnedPostcard = (props: ReturnedPostcardProps) => {
  const { client, now } = usePage();
  const texts = useTexts("postcards");
  const common = useTexts("common");
  const { timeWithSeconds } = useTexts("dates");
  const auraOf = (name: string): Aura | undefined =>
    [client.view.me, ...client.view.neighbours].find((nara) => nara.name === name)?.aura;
  const hidden = (): number => props.card.hops.length - maxPostmarks;
  const answers = createMemo(() =>
    answersAfter(props.card.id, props.ownCards, listActivities(client.view), client.view.me.name),
  );
  return (
    <li class="card-home">
      <article class="postcard" aria-labelledby={`${props.id}-message`}>
        <p class="card-message" id={`${props.id}-message`} dir="auto">
          <PlainNamesIn text={props.card.message} />
        </p>
        <span class="card-stamp">
          <Creature looks={props.sender ?? client.view.me} />
        </span>
        <div class="marks">
          <For each={props.card.hops.slice(0, maxPostmarks)}>
            {(hop, at) => (
              <Postmark hop={hop} at={at()} aura={auraOf(hop.nara)} id={`${props.id}-${at()}`} />
            )}
          </For>
          <Show when={hidden() > 0}>
            <span class="more-marks" aria-hidden="true">
              +{hidden()}
            </span>
          </Show>
        </div>
      </article>
      <Show when={answers().length > 0}>
        <p class="help">
          {texts.answersAfter}
          <For each={answers()}>
            {({ actor, stamp }, at) => (
              <>
                {at() === 0 ? " " : ", "}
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
            {(hop, at) => (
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
                  <span class="soft"> {sinceLastHop(common, props.card.hops, at())}</span>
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
  readonly at: number;
  /** The aura of the nara, if it is known. */
  readonly aura: Aura | undefined;
  /** Unique on the page. */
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
    mark.style.setProperty("--tilt", `${tilts[props.at % tilts.length]}deg`);
    mark.style.setProperty("--lift", `${lifts[props.at % lifts.length]}%`);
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
 * A postcard of another nara that my nara has passed on. The user can answer its proven author with a stamp.
 *
 * @param props.isOpen the message and the stamps are visible at once
 */
export const CarriedPostcard = (props: { readonly card: Card; readonly isOpen?: boolean }) => {
  const { now } = usePage();
  const texts = useTexts("postcards");
  const { timeAgo } = useTexts("common");
  const answer = createAnswer();
  const stampIt = async (stamp: (typeof stamps)[number]): Promise<void> => {
    if (answer.busy()) return;
    const { id } = props.card;
    await answer.ask("answerPostcard", [id, stamp]);
  };
  // Made once, so that the link keeps the focus when the time changes.
  const sender = (
    <Link view="nara" subject={props.card.from.name}>
      <NaraName name={props.card.from.name} />
    </Link>
  );
  const hasAuthor = (): boolean => props.card.from.role === "author";
  // This component may get another card, which must start folded. So it remembers the text, not a flag.
  const [unfolded, setUnfolded] = createSignal(props.isOpen ? props.card.foldedMessage : undefined);
  const isFolded = (): boolean => ![undefined, unfolded()].includes(props.card.foldedMessage);
  let message!: HTMLParagraphElement;
  const unfold = (): void => {
    setUnfolded(props.card.foldedMessage);
    message.focus();
  };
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
        <p class="traveller-message" dir="auto" tabindex="-1" ref={message}>
          {isFolded() ? (
            <span class="folded">{texts.folded}</span>
          ) : (
            <PlainNamesIn text={props.card.foldedMessage ?? props.card.message} />
          )}
        </p>
        <p class="help">{(hasAuthor() ? texts.from : texts.passedOnBy)(sender, ago())}</p>
        <Show when={isFolded()}>
          <p class="buttons">
            <button type="button" onClick={unfold}>
              {texts.unfold}
            </button>
          </p>
        </Show>
        <Show when={props.card.answer !== ""}>
          <p role="status">
            {texts.answeredWith(<span class="given-stamp">{props.card.answer}</span>)}
          </p>
        </Show>
        <Show when={hasAuthor() && !isFolded() && props.card.answer === ""}>
          <details class="stamps" open={props.isOpen}>
            <summary>{texts.answerWithStamp}</summary>
            <fieldset aria-busy={answer.busy()}>
              <legend class="hidden">{texts.stamp}</legend>
              <For each={stamps}>
                {(stamp) => (
                  <button type="button" class="round" onClick={() => stampIt(stamp)}>
                    {stamp}
                  </button>
                )}
              </For>
            </fieldset>
          </details>
          <Answer answer={answer} />
        </Show>
      </div>
      <FlagLink
        nara={props.card.from}
        item={{ postcard: props.card.id, ...(isFolded() && { folded: "yes" }) }}
      />
    </li>
  );
};

/** The form to write a postcard. It looks like the front of a postcard. */
export const PostcardForm = () => {
  const { client, names, postcardDraft } = usePage();
  const texts = useTexts("postcards");
  const { replace } = useViews();
  const address = useLocation();
  const shared = sharedText(address.search);
  const [message, setMessage] = postcardDraft;
  if (shared !== "") setMessage(shared);
  // Any website can fill in the form, so a person must have seen it before it is sent.
  const isTooEarly = shared === "" ? () => false : createJustFocused(window);
  // Shared text must be seen with its delay each time.
  onCleanup(() => message() === shared && setMessage(""));
  const [hasTriedToSend, setHasTriedToSend] = createSignal(false);
  const answer = createAnswer();
  const { failedPostcard } = useTexts("notices");
  // The list of such postcards may be below the edge of the screen.
  const hasFailed = createMemo(() => client.view.outbox.some(({ state }) => state === "failed"));
  createEffect(on(hasFailed, (failed) => answer.show(failed ? failedPostcard : "")));
  const isTooLong = (): boolean => excessOf(message()) > 0;
  const trouble = (): string | undefined =>
    hasTriedToSend() || isTooLong() ? messageError(texts, message()) : undefined;

  const hint = (): string => {
    const { view } = client;
    const cannotReturn = view.mesh.address === "" && view.plaza.state === "open";
    return cannotReturn ? texts.cannotReturn : texts.everybodyReads;
  };

  const submit = async (event: SubmitEvent): Promise<void> => {
    event.preventDefault();
    setHasTriedToSend(true);
    if (messageError(texts, message()) !== undefined || answer.busy()) return;
    const written = message();
    const result = await answer.ask("queuePostcard", [written]);
    if (!result.ok) return;
    if (message() === written) setMessage("");
    setHasTriedToSend(false);
    // Else the shared text would be there again when the page is loaded again.
    if (address.search !== "") replace("post");
    answer.show(texts.accepted);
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
            aria-invalid={trouble() !== undefined}
            aria-describedby="postcard-help"
            onInput={({ currentTarget }) => setMessage(currentTarget.value)}
          />
        </div>
        <span class="card-stamp">
          <Creature looks={client.view.me} />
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
          classList={{ trouble: trouble() !== undefined }}
          aria-live="polite"
        >
          {trouble() ?? hint()}
        </p>
        <span class="postcard-length" classList={{ over: isTooLong() }}>
          {lengthOf(message())}
          <span class="hidden">{texts.lengthSlash}</span>
          <span aria-hidden="true">/</span>
          {postcardLimit.characters}
        </span>
        <button type="submit" class="primary" disabled={answer.busy() || isTooEarly()}>
          {answer.busy() ? texts.sending : texts.send}
        </button>
      </div>
      <Answer answer={answer} />
    </form>
  );
};
