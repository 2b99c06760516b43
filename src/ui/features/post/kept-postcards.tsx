/** The postcards that the village has kept from the last week. */

import { createEffect, createMemo, createSignal, For, on, onCleanup, Show } from "solid-js";
import type { KeptPostcard } from "../../../app/services/kept-postcards/kept-postcards.ts";
import { postTtlMs } from "../../../nara/base/post-limits.ts";
import { Rows } from "../../components/boundary.tsx";
import { Face } from "../../components/creature.tsx";
import { createFeedback, ErrorFeedback, Feedback } from "../../components/feedback.tsx";
import { PageSection } from "../../components/layout.tsx";
import { NaraName } from "../../components/nara-name.tsx";
import { PinnedPostcard } from "../../components/pinned-postcard.tsx";
import { useIsPageInSight } from "../../contacts/read-marks.ts";
import { listUnreadPostcards } from "../../contacts/unread-postcards.ts";
import { useTexts } from "../../context/display-context.ts";
import { usePage } from "../../context/page-context.ts";
import { useViewTexts } from "../../context/view-texts.ts";
import { Link, LinkButton } from "../../navigation/navigation.tsx";
import { createFold, FoldedText } from "../moderation/fold.tsx";
import { FlagLink } from "../moderation/report-links.tsx";
import { StampChoice } from "./postcard.tsx";

export const KeptPostcards = () => {
  const { client } = usePage();
  const { view } = client;
  const texts = useViewTexts("postcards");
  const village = useViewTexts("closedVillage");
  // A card that is taken back leaves the list at once, so the list reports a failure.
  const feedback = createFeedback();
  /** A card stays marked while the page is open, although it has been read. */
  const missedIds = createMemo<ReadonlySet<string>>(
    (before) => new Set([...before, ...listUnreadPostcards(view).map(({ id }) => id)]),
    new Set(),
  );
  const isInSight = useIsPageInSight();
  const [isListInView, setListInView] = createSignal(false);
  const observer = new IntersectionObserver(
    (all) => setListInView(all.at(-1)?.isIntersecting ?? false),
    { rootMargin: "0px 0px -160px 0px" },
  );
  onCleanup(() => observer.disconnect());
  const unreadUntilMs = createMemo(
    () => isInSight() && isListInView() && listUnreadPostcards(view)[0]?.atMs,
  );
  // Errors are ignored, because `StorageNotice` reports storage failures.
  createEffect(on(unreadUntilMs, (ms) => ms && void client.request("markPostcardsRead", [ms])));
  const withdraw = async (id: string): Promise<void> => {
    if ((await feedback.request("withdrawPostcard", [id])).ok) feedback.show(texts.takenBack);
  };
  return (
    <>
      <Show when={view.closedVillage.current?.pinned}>
        {(card) => (
          <PinnedPostcard card={card()}>
            <Show when={view.closedVillage.current?.code || card().from.key === view.me.publicKey}>
              <p>
                <LinkButton onClick={() => feedback.request("manageVillage", [{ type: "unpin" }])}>
                  {village.unpin}
                </LinkButton>
              </p>
            </Show>
          </PinnedPostcard>
        )}
      </Show>
      <Show when={view.keptPostcards.cards.length > 0}>
        <PageSection title={texts.weekTitle}>
          <ul class="travellers kept" ref={(list) => observer.observe(list)}>
            <Rows each={view.keptPostcards.cards}>
              {(card) => (
                <Kept card={card} isMissed={missedIds().has(card.id)} onWithdraw={withdraw} />
              )}
            </Rows>
          </ul>
        </PageSection>
      </Show>
      <div class="kept-feedback">
        <Feedback feedback={feedback} />
      </div>
    </>
  );
};

const Kept = (props: {
  readonly card: KeptPostcard;
  readonly isMissed: boolean;
  readonly onWithdraw: (id: string) => void;
}) => {
  const { client, now } = usePage();
  const texts = useViewTexts("postcards");
  const { timeAgo } = useTexts("common");
  const feedback = createFeedback();
  const dates = useTexts("dates");
  const fold = createFold(() => props.card.foldedMessage);
  const isMine = (): boolean => props.card.from.key === client.view.me.publicKey;
  const { pin } = useViewTexts("closedVillage");
  const mayPin = (village = client.view.closedVillage.current): boolean =>
    !!village?.code && village.pinned?.id !== props.card.id;
  const keeping = (): string => {
    if (!props.card.isKept) return texts.notKeptYet;
    return client.offers("kept-postcards")
      ? texts.kept(dates.dateWithWeekday(props.card.atMs + postTtlMs))
      : texts.keptForNow;
  };
  return (
    <li class="traveller">
      <Face name={props.card.from.name} size={44} />
      <div>
        <p class="help">
          <Link view="nara" subject={props.card.from.name}>
            <NaraName name={props.card.from.name} />
          </Link>{" "}
          {timeAgo(now(), Math.min(now(), props.card.atMs))}{" "}
          <Show when={props.isMissed}>
            <b class="new-mark">{texts.isNew}</b>
          </Show>
        </p>
        <p class="traveller-message" dir="auto">
          <Show when={fold.text() !== undefined} fallback={props.card.message}>
            <Show when={fold.isClosed()}>
              <span class="folded">{texts.folded}</span>
            </Show>
            <FoldedText fold={fold} />
          </Show>
        </p>
        <Show when={props.card.stamps.length > 0}>
          <details class="answers">
            <summary>
              <span class="hidden">{texts.repliesLabel} </span>
              {props.card.stamps
                .slice(0, maxStamps)
                .map(({ stamp }) => stamp)
                .join("")}
              {props.card.stamps.length > maxStamps && ` +${props.card.stamps.length - maxStamps}`}
            </summary>
            <ul>
              <For each={props.card.stamps}>
                {(answer) => (
                  <li>
                    {answer.stamp} <NaraName name={answer.name} />
                  </li>
                )}
              </For>
            </ul>
          </details>
        </Show>
        <Show when={isMine()}>
          <p class="help">
            <span role="status">{keeping()}</span>{" "}
            <LinkButton onClick={() => props.onWithdraw(props.card.id)}>
              {texts.takeBack}
            </LinkButton>
          </p>
        </Show>
        <Show when={props.card.answer !== undefined}>
          <p role="status">
            {texts.repliedWith(<span class="given-stamp">{props.card.answer}</span>)}
          </p>
        </Show>
        <Show when={!isMine() && !fold.isClosed() && props.card.answer === undefined}>
          <StampChoice
            isBusy={feedback.busy()}
            onChoose={(stamp) => feedback.request("stampPostcard", [props.card.id, stamp])}
          />
        </Show>
        <Show when={mayPin()}>
          <p>
            <LinkButton onClick={() => feedback.request("pinPostcard", [props.card.id])}>
              {pin}
            </LinkButton>
          </p>
        </Show>
        <ErrorFeedback feedback={feedback} />
      </div>
      <Show when={!isMine()}>
        <FlagLink
          nara={props.card.from}
          item={{ postcard: props.card.id, ...(fold.isClosed() && { folded: "yes" }) }}
        />
      </Show>
    </li>
  );
};

const maxStamps = 6;
