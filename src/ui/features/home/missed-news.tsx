/**
 * The card with which Home greets a returning user: the teases, waves and stamps that other people
 * have left for the nara, each with a button to answer it, the pats of each site, and the number of postcards.
 *
 * A gesture is missed if it is unread, and dates from before the user's return. It then stays on the
 * card until the user dismisses that or closes the page, even once it has been marked as read.
 */

import { type Accessor, createEffect, createMemo, createSignal, on, Show } from "solid-js";
import {
  type Activity,
  type ActivityOf,
  type Gesture,
  isGestureTo,
  maxGestureSenders,
} from "../../../app/activity/activity.ts";
import { isRegular } from "../../../app/gate/regulars.ts";
import { jokeOf } from "../../../locales/event-wording.ts";
import { createCut } from "../../base/cut.ts";
import { runAfter } from "../../base/scoped.ts";
import { Rows } from "../../components/boundary.tsx";
import { Face } from "../../components/creature.tsx";
import { Feedback } from "../../components/feedback.tsx";
import { createGestureSender } from "../../components/gestures.ts";
import { hiddenWords, Prose } from "../../components/nara-name.tsx";
import { Time } from "../../components/time.tsx";
import { findFriend, subjectOf } from "../../contacts/friend-names.ts";
import { useIsPageInSight } from "../../contacts/read-marks.ts";
import { listUnreadPostcards } from "../../contacts/unread-postcards.ts";
import { useNoticeSlot } from "../../context/notice-slot.ts";
import { type PageContext, usePage } from "../../context/page-context.ts";
import { Link, LinkButton } from "../../navigation/navigation.tsx";
import { FoldedReason } from "../moderation/fold.tsx";
import { describePats } from "./diary-stories.ts";
import {
  type Closeness,
  groupMissed,
  groupPats,
  type MissedRow,
  selectShown,
} from "./missed-news-model.ts";

/** Gestures count as read once the user has had them in sight for this long. */
const readAfterMs = 10_000;

/** Residents greet the user anyway, so only the gestures of others are news. */
const listGestures = ({ client: { view }, names }: PageContext): readonly Gesture[] =>
  view.activities
    .filter((activity) => isGestureTo(activity, view.me.name))
    .filter(({ actor }) => names.kindOf(actor) !== "resident");

/**
 * Marks the gestures so far as read, except mail. Does nothing until the nara has fetched its events, because the
 * mark would also cover those that are still to come.
 */
function markEventsRead(page: PageContext): void {
  const { view, request } = page.client;
  const untilMs = Math.max(...listGestures(page).map(({ atMs, mail }) => (mail ? 0 : atMs)));
  // Errors are ignored, because `StorageNotice` reports storage failures.
  if (view.clout?.isCurrent && untilMs > view.gesturesReadUntilMs)
    void request("markGesturesRead", [untilMs]);
}

const listUnread = (page: PageContext): readonly Gesture[] =>
  listGestures(page).filter(
    ({ mail, atMs }) => mail?.isUnread ?? atMs > page.client.view.gesturesReadUntilMs,
  );

const listPats = ({ client }: PageContext) =>
  client.view.activities.filter((activity) => activity.type === "pats");

export function markPatsRead(page: PageContext, isShown: (id: string) => boolean): void {
  const ids = listPats(page).flatMap(({ id, isUnread }) => (isUnread && isShown(id) ? id : []));
  if (ids.length > 0) void page.client.request("markPatsRead", [ids]);
}

/** Marks the mail and the pats on the card as read. */
function markCardRead(page: PageContext): void {
  markPatsRead(page, (id) => page.missedIds[0]().has(id));
  for (const { friendKey, id } of selectShown(listUnread(page), page.missedIds[0](), true).mail)
    void page.client.request("markRead", [friendKey, [id]]);
}

/** Marks the gestures that Home shows as read: the missed ones on the card, the others in the diary. */
function markShownGestures(isCardShown: Accessor<boolean>): void {
  const page = usePage();
  const [missedIds] = page.missedIds;
  const isInSight = useIsPageInSight();
  const shown = createMemo(() =>
    selectShown(isInSight() ? listUnread(page) : [], missedIds(), isCardShown()),
  );
  // The card may appear for a moment before another notice claims its place, so mail and pats wait too.
  const hasUnreadPats = () => listPats(page).some((it) => it.isUnread && missedIds().has(it.id));
  const isReadingCard = createMemo(
    () => shown().mail.length > 0 || (isInSight() && isCardShown() && hasUnreadPats()),
  );
  createEffect(() => isReadingCard() && runAfter(readAfterMs, () => markCardRead(page)));
  const isReading = createMemo(() => shown().hasAllEvents && page.client.view.clout?.isCurrent);
  createEffect(() => isReading() && runAfter(readAfterMs, () => markEventsRead(page)));
}

/** Collects the missed gestures in `missedIds`. Runs on every page. */
export function trackMissedNews(): void {
  const page = usePage();
  const { view, nowMs } = page.client;
  const [, setMissedIds] = page.missedIds;
  const openedAtMs = createMemo(on(() => view.me.id, nowMs));
  /** A gesture is collected once, so that it stays dismissed even if the mark cannot be stored. */
  const collected = new Set<string>();
  createEffect(() => {
    const returnedAtMs = Math.max(openedAtMs(), page.absence[0]()?.returnedAtMs ?? 0);
    const added = [...listUnread(page), ...listPats(page).filter(({ isUnread }) => isUnread)]
      .filter(({ id, atMs }) => atMs < returnedAtMs && !collected.has(id))
      // Wait until the nara has fetched all its events, or the rows would move under the user's finger.
      .filter(({ mail, type }) => mail !== undefined || type === "pats" || view.clout?.isCurrent);
    // A newborn nara has not been away.
    const cards = listUnreadPostcards(view).filter(
      ({ id, atMs }) => atMs < returnedAtMs && page.lastAppearance && !collected.has(id),
    );
    const addedIds = [...added, ...cards].map(({ id }) => id);
    for (const id of addedIds) collected.add(id);
    if (addedIds.length > 0) setMissedIds((ids) => new Set([...ids, ...addedIds]));
  });
}

/** Returns how well the user knows the actor of an activity. */
export function closenessOf({ keys }: PageContext, activity: Activity): Closeness {
  const named = keys().named(activity.actor);
  if (activity.mail !== undefined || findFriend(named, activity.actor)) return "friend";
  const [sender] = named.neighbours;
  return sender && isRegular(sender) ? "regular" : "newcomer";
}

export const MissedNews = () => {
  const page = usePage();
  const texts = page.catalogue.missedNews;
  const [missedIds, setMissedIds] = page.missedIds;
  const cut = createCut<MissedRow>(({ id }) => id);
  const groups = createMemo(() =>
    groupMissed(
      listGestures(page).filter(({ id }) => missedIds().has(id)),
      (gesture) => closenessOf(page, gesture),
      cut,
    ),
  );
  const senderCount = (): number => groups().rows.length + groups().folded.length;
  const pats = createMemo(() => groupPats(listPats(page).filter(({ id }) => missedIds().has(id))));
  const postcards = createMemo(() =>
    listUnreadPostcards(page.client.view).filter(({ id }) => missedIds().has(id)),
  );
  const isShown = useNoticeSlot("news", () => senderCount() + pats().size + postcards().length > 0);
  markShownGestures(isShown);
  const [isUnfolded, setUnfolded] = createSignal(false);
  const dismiss = (): void => {
    markEventsRead(page);
    markCardRead(page);
    setMissedIds(new Set<string>());
    document.querySelector("main")?.focus({ preventScroll: true });
  };
  return (
    <Show when={isShown()}>
      <section class="missed-news" aria-label={texts.title}>
        <header>
          <h2>{texts.title}</h2>
          <LinkButton onClick={dismiss}>{page.catalogue.notices.dismiss}</LinkButton>
        </header>
        <Show when={postcards().length > 0}>
          <ul class="stories">
            <li>
              <Link view="post" search="?week" class="story">
                <Face name={postcards()[0]?.from.name ?? ""} size={44} />
                <p>{texts.postcards(postcards().length)}</p>
              </Link>
            </li>
          </ul>
        </Show>
        <Show when={pats().size > 0}>
          <ul class="stories">
            <Rows each={[...pats().keys()]}>
              {(site) => <PatsRow pats={pats().get(site) ?? []} />}
            </Rows>
          </ul>
        </Show>
        <Show when={groups().rows.length > 0}>
          <MissedRows rows={groups().rows} />
        </Show>
        <Show when={groups().folded.length > 0}>
          <details onToggle={({ currentTarget }) => setUnfolded(currentTarget.open)}>
            <summary>
              {texts.folded(
                senderCount() < maxGestureSenders ? groups().folded.length : undefined,
                groups().rows.length > 0,
              )}
            </summary>
            <Show when={isUnfolded()}>
              <MissedRows rows={groups().folded} />
            </Show>
          </details>
        </Show>
      </section>
    </Show>
  );
};

/** Keys the rows by sender, so that a row retains its answer and the focus when others arrive. */
const MissedRows = (props: { readonly rows: readonly MissedRow[] }) => {
  const byId = createMemo(() => new Map(props.rows.map((row) => [row.id, row])));
  return (
    <ul class="stories">
      <Rows each={[...byId().keys()]}>
        {(id) => <Show when={byId().get(id)}>{(row) => <Row row={row()} />}</Show>}
      </Rows>
    </ul>
  );
};

const PatsRow = (props: { readonly pats: readonly ActivityOf<"pats">[] }) => {
  const { client, catalogue, now } = usePage();
  const atMs = (): number => Math.min(now(), props.pats[0]?.atMs ?? 0);
  return (
    <li>
      <Link view="me" class="story">
        <Face name={client.view.me.name} size={44} />
        <p>
          <span>
            <Prose text={describePats(props.pats, catalogue).text} />{" "}
            <Time atMs={atMs()}>{catalogue.common.timeAgo(now(), atMs())}</Time>
          </span>
        </p>
      </Link>
    </li>
  );
};

const Row = (props: { readonly row: MissedRow }) => {
  const page = usePage();
  const { client, catalogue, names, now } = page;
  const { missedNews: texts, diary, jokes, common, scene } = catalogue;
  const { feedback, reply } = createGestureSender();
  const [answeredIds, setAnsweredIds] = page.answeredIds;
  const lead = () => props.row.lead;
  const isAnswered = (): boolean => answeredIds().has(lead().id);
  const friend = () => findFriend(client.view, props.row.id);
  const name = () => names.shownName(lead().actor);
  const subject = (known = friend()): string => (known ? subjectOf(known) : lead().actor);
  const tease = (gesture = lead()) => (gesture.type === "tease" ? gesture : undefined);
  const isFolded = (): boolean => tease()?.foldedReason !== undefined;
  /** A tease is answered with a wave during its cooldown. */
  const answerType = () => {
    const sender = client.view.neighbours.find((nara) => nara.name === lead().actor);
    const mayTease = friend() || now() >= (sender?.userMayTeaseAtMs ?? 0);
    return lead().type === "tease" && mayTease ? "tease" : "wave";
  };
  const answer = async (): Promise<void> => {
    if (isAnswered()) return;
    markEventsRead(page);
    markCardRead(page);
    const { id, actor } = lead();
    if (await reply(answerType(), actor, friend())) setAnsweredIds((ids) => new Set([...ids, id]));
  };
  return (
    <li>
      <Link view="nara" subject={subject()} class="story">
        <Face name={lead().actor} size={44} />
        <p>
          <span>
            <Prose boldNames text={texts.gestures[lead().type](name())} />{" "}
            <Time atMs={lead().atMs}>{common.timeAgo(now(), Math.min(now(), lead().atMs))}</Time>
          </span>{" "}
          <Show when={!isFolded() && tease()}>
            {(told) => (
              <i>
                <Prose text={diary.quoted(jokeOf(jokes, told(), names.shownName))} />
              </i>
            )}
          </Show>
        </p>
      </Link>
      <button type="button" aria-disabled={isAnswered() || feedback.busy()} onClick={answer}>
        {isAnswered() ? scene.replySent : texts.answers[answerType()]}
        {hiddenWords(texts.recipient(name()))}
      </button>
      <Show when={isFolded() && tease()}>{(told) => <FoldedReason activity={told()} />}</Show>
      <Feedback feedback={feedback} />
    </li>
  );
};
