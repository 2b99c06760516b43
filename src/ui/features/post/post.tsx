/**
 * The Post page, with the inbox of letters, the form for a new postcard, and the lists of pending,
 * returned and forwarded postcards. This module also has the dialog for a single postcard.
 */

import { useLocation } from "@solidjs/router";
import { createEffect, createMemo, type JSX, on, onMount, type ParentProps, Show } from "solid-js";
import { albumItemsOf, postcardOf, returnedCards } from "../../../app/view/album-items.ts";
import type { FriendView, PendingPostcard } from "../../../app/view/view.ts";
import { cutText, type TextLimit } from "../../../nara/codec/written-text.ts";
import type { CarriedPostcard as CarriedCard } from "../../../nara/services/postcards/postcards-view.ts";
import type { QueuedPostcard } from "../../../worker/protocol.ts";
import { Rows } from "../../components/boundary.tsx";
import { Face } from "../../components/creature.tsx";
import { createFeedback, Feedback } from "../../components/feedback.tsx";
import { Dialog, Page, PageSection } from "../../components/layout.tsx";
import { Prose } from "../../components/nara-name.tsx";
import { subjectOf, useFriendName, useSubject } from "../../contacts/friend-names.ts";
import { listUnreadPostcards } from "../../contacts/unread-postcards.ts";
import { useTexts } from "../../context/display-context.ts";
import { usePage } from "../../context/page-context.ts";
import { useViewTexts } from "../../context/view-texts.ts";
import { Link, useView } from "../../navigation/navigation.tsx";
import { useAlbum } from "./album-items.ts";
import { travelStatus } from "./journey.ts";
import { KeptPostcards } from "./kept-postcards.tsx";
import { isDeliveryError } from "./letters/letter-display.ts";
import {
  byLatestLetter,
  countWaiting,
  hasChallenge,
  UnreadCount,
} from "./letters/unread-letters.tsx";
import { CarriedPostcard, PostcardForm, ReturnedPostcard } from "./postcard.tsx";
import "./post.css";
import { errorText } from "../../../nara/base/failure.ts";

/**
 * Scroll to a returned postcard only if its journey took at most this long. After a longer journey,
 * the user may already be writing the next postcard.
 */
const maxAutoScrollJourneyMs = 10_000;
/**
 * The Home page animates the journey of a returned postcard. A link to that animation is shown for
 * this long after the return. The time is well below `outdatedAfterMs`, after which the Home page
 * no longer plays the animation.
 */
const journeyLinkDurationMs = 30_000;

export const Post = () => {
  const { pages } = useTexts("firstScreen");
  return (
    <Page class="postcards">
      <h1 id="page-title" class="hidden">
        {pages.post}
      </h1>
      <PageSection title={useTexts("letters").title}>
        <LetterList />
      </PageSection>
      <Postcards />
    </Page>
  );
};

const Postcards = () => {
  const { client, names, now } = usePage();
  const texts = useViewTexts("postcards");
  const cards = () => client.view.postcards;
  /** Whether the server meets outside naras, which this nara cannot call without a public address. */
  const isCutOffFromOutside = (): boolean => {
    const { relay, isAnnounced } = client.view.mesh;
    return (
      !isAnnounced &&
      relay !== undefined &&
      (relay.mesh !== "private" || relay.broker !== undefined)
    );
  };
  let section!: HTMLElement;
  let returned!: HTMLUListElement;
  /**
   * Scrolls to a postcard that has just returned. Most return within seconds, while the user is
   * still looking at the form.
   */
  const showReturned = (): void => {
    const [latest] = cards().home;
    if (latest === undefined || latest.homeAtMs - latest.sentAtMs > maxAutoScrollJourneyMs) return;
    returned.firstElementChild?.scrollIntoView({ block: "center" });
  };
  const latestId = createMemo(() => cards().home[0]?.id);
  createEffect(on(latestId, showReturned, { defer: true }));
  const address = useLocation();
  /** What the user has missed comes before the form. The order stays while the page is open. */
  const isCatchingUp =
    address.search === "?week" || (!address.search && listUnreadPostcards(client.view).length > 0);
  // A query string prefills a postcard or selects one to reply to, so scroll to the postcards. Wait
  // one frame, because the router first scrolls to the top.
  onMount(() => address.search && requestAnimationFrame(() => section.scrollIntoView()));
  /**
   * The postcard that the URL selects for a reply (see `replyLink`). It is shown above the form.
   */
  const cardToReplyTo = createMemo(() => {
    const sender = new URLSearchParams(address.search).get("answer");
    return cards().carriedCards.find(({ from }) => from.name === sender);
  });
  const isKept = ({ from, id }: CarriedCard): boolean =>
    client.view.keptPostcards.cards.some((it) => it.from.key === from.key && it.journeyId === id);
  const otherCarried = () =>
    cards()
      .carriedCards.filter((card) => card !== cardToReplyTo() && !isKept(card))
      .sort((a, b) => Number(names.isPerson(b.from.name)) - Number(names.isPerson(a.from.name)));

  return (
    <section class="postcard-part beside-list" aria-label={texts.title} ref={section}>
      <h2>{texts.title}</h2>
      <p class="story-line">{client.lacks("mesh") ? texts.notOffered : texts.introduction}</p>
      <Show when={isCutOffFromOutside()}>
        <p class="help">{texts.staysOnServer}</p>
      </Show>
      <Show when={cardToReplyTo()}>
        {(card) => (
          <ul>
            <CarriedPostcard card={card()} isOpen />
          </ul>
        )}
      </Show>
      <Show when={isCatchingUp}>
        <KeptPostcards />
      </Show>
      <Show when={!client.lacks("mesh")}>
        <PostcardForm />
      </Show>
      <Show when={client.view.outbox.length > 0}>
        <PageSection title={texts.underWayTitle}>
          <ul class="travellers">
            <Rows each={client.view.outbox}>
              {(postcard) => <OutboxEntry postcard={postcard} />}
            </Rows>
          </ul>
        </PageSection>
      </Show>
      <Show when={cards().home.length > 0}>
        <PageSection title={texts.returnedTitle}>
          <p class="help">
            {texts.savedInAlbum((words) => (
              <Link view="album">{words}</Link>
            ))}{" "}
            <Show when={now() - (cards().home[0]?.homeAtMs ?? 0) < journeyLinkDurationMs}>
              <Link view="home">{texts.watchJourney}</Link>
            </Show>
          </p>
          <ul class="gallery" aria-label={texts.returnedList} ref={returned}>
            <Rows each={cards().home}>
              {(card, index) => (
                <ReturnedPostcard card={card} ownCards={cards().home} id={`card-${index()}`} />
              )}
            </Rows>
          </ul>
        </PageSection>
      </Show>
      <Show when={!isCatchingUp}>
        <KeptPostcards />
      </Show>
      <Show when={otherCarried().length > 0}>
        <PageSection title={texts.carriedTitle}>
          <ul class="travellers">
            <Rows each={otherCarried()}>{(card) => <CarriedPostcard card={card} />}</Rows>
          </ul>
        </PageSection>
      </Show>
    </section>
  );
};

/**
 * Renders the dialog for one of the user's postcards.
 *
 * @param props.id the postcard's id. It comes from the URL, so it can be any text.
 */
export const Postcard = (props: { readonly id: string }) => {
  const { view } = usePage().client;
  const texts = useViewTexts("postcards");
  const album = useAlbum(() => ({ kinds: ["postcard"] }));
  const hasId = ({ id }: { readonly id: string }): boolean => id === props.id;
  const returned = createMemo(() => returnedCards(album.items(), view.postcards.home).find(hasId));
  const underWay = () => view.postcards.underWay.find(hasId);
  return (
    <Dialog id="postcard" class="postcards" title={texts.sheetTitle}>
      <ul>
        <Show when={returned()}>
          {(card) => (
            <ReturnedPostcard
              id="card"
              card={card()}
              ownCards={returnedCards(albumItemsOf(album.items(), view.me.id), view.postcards.home)}
              sender={album.items().find((item) => postcardOf(item)?.id === props.id)?.nara}
            />
          )}
        </Show>
        <Show when={underWay()}>{(card) => <UnderWay card={card()} />}</Show>
      </ul>
      <Show when={!album.isLoading() && !returned() && !underWay()}>
        <p class="empty">{texts.notFound}</p>
      </Show>
    </Dialog>
  );
};

const OutboxEntry = (props: { readonly postcard: QueuedPostcard }) => {
  const { client } = usePage();
  const texts = useViewTexts("postcards");
  const errors = useTexts("errors");
  const feedback = createFeedback();
  const { message } = props.postcard;
  const isTravelling = (): boolean => props.postcard.state === "travelling";
  const underWay = () =>
    client.view.postcards.underWay.find(({ id }) => id === props.postcard.cardId);
  const status = (): string =>
    ({
      waiting: texts.waits,
      travelling: texts.sending,
      failed: props.postcard.error ? errorText(errors, props.postcard.error) : texts.notBack,
    })[props.postcard.state];
  const commandHandler = (name: "queuePostcard" | "discardPostcard") => () =>
    void feedback.request(name, [message]);
  const buttons = (
    <Show when={!isTravelling()}>
      <p class="buttons">
        <Show when={props.postcard.state === "failed"}>
          <button type="button" onClick={commandHandler("queuePostcard")}>
            {texts.sendAgain}
          </button>
        </Show>
        <button type="button" onClick={commandHandler("discardPostcard")}>
          {texts.discard}
        </button>
      </p>
      <Feedback feedback={feedback} />
    </Show>
  );
  return (
    <Show
      when={isTravelling() && underWay()}
      fallback={
        <Traveller message={message} buttons={buttons}>
          {status()}
        </Traveller>
      }
    >
      {(card) => <UnderWay card={card()} />}
    </Show>
  );
};

const UnderWay = (props: { readonly card: PendingPostcard }) => {
  const { names, now } = usePage();
  const texts = useViewTexts("postcards");
  const { duration } = useTexts("common");
  return (
    <Traveller message={props.card.message}>
      <Prose
        boldNames
        text={travelStatus(
          texts,
          props.card,
          duration(now() - props.card.sentAtMs),
          names.shownName,
        )}
      />
    </Traveller>
  );
};

const Traveller = (
  props: ParentProps<{ readonly message: string; readonly buttons?: JSX.Element }>,
) => (
  <li class="traveller">
    <div>
      <p class="traveller-message" dir="auto">
        {props.message}
      </p>
      <p class="help">{props.children}</p>
      {props.buttons}
    </div>
  </li>
);

/**
 * The maximum length of a letter's preview. CSS already truncates the visible text, but screen
 * readers would read the whole letter.
 */
const previewLimit: TextLimit = { characters: 100, bytes: 800 };

/**
 * The inbox: each friend with a preview of the latest letter. If the user has no friends, the inbox
 * offers to invite a friend.
 */
const LetterList = () => {
  const { view, offers, lacks } = usePage().client;
  const texts = useTexts("letters");
  const route = useView();
  const open = useSubject(() => (route().name === "letters" && route().subject) || "");
  const friends = createMemo(() => byLatestLetter(view.friends.all));
  const openKey = createMemo(() => open.friend()?.key);
  return (
    <Show
      when={view.friends.all.length > 0}
      fallback={
        <div class="airmail no-letters">
          <p>
            {offers("mailboxes") && texts.noFriends}
            {lacks("mailboxes") && texts.noFriendsOrMailbox}
          </p>
          <Link view="invite" class="button primary">
            {texts.invite}
          </Link>
        </div>
      }
    >
      <ul class="pen-friends">
        {/* A list that grows would push away the postcards, to which a query string scrolls. */}
        <Rows each={friends()} isPaced={useLocation().search === ""}>
          {(friend) => <InboxRow friend={friend} isOpen={friend.key === openKey()} />}
        </Rows>
      </ul>
    </Show>
  );
};

const InboxRow = (props: { readonly friend: FriendView; readonly isOpen: boolean }) => {
  const { now } = usePage();
  const friendName = useFriendName();
  const texts = useTexts("letters");
  const { timeAgo } = useTexts("common");
  const { relations } = useTexts("friendship");
  const error = (): string | undefined => {
    const state = props.friend.lastLetter?.state;
    return isDeliveryError(state) ? texts.status[state](friendName(props.friend)) : undefined;
  };
  /**
   * Returns a status to show instead of the preview, if there is one. Unread letters get no
   * preview, because they stay sealed until the user opens them.
   */
  const note = (): string | undefined => {
    const { lastLetter, unreadLetters, standing } = props.friend;
    if (standing === "deleted") return relations.deleted;
    if (unreadLetters > 0) return texts.unopened(unreadLetters);
    if (hasChallenge(props.friend)) return texts.challenged;
    return lastLetter === null ? texts.writeFirst : error();
  };
  return (
    <li>
      <Link
        view="letters"
        subject={subjectOf(props.friend)}
        class={countWaiting([props.friend]).total > 0 ? "airmail" : ""}
        isCurrent={props.isOpen}
      >
        <Face name={props.friend.name} appearance={props.friend} size={44} />
        <p>
          <b translate="no">{friendName(props.friend)}</b>{" "}
          <Show
            when={note() === undefined && props.friend.lastLetter}
            fallback={<i classList={{ error: note() === error() }}>{note()}</i>}
          >
            {(letter) => (
              <span class="preview">
                {letter().isMine && `${texts.you}: `}
                <span dir="auto" translate="no">
                  {cutText(letter().text, previewLimit)}
                </span>
              </span>
            )}
          </Show>
        </p>{" "}
        <Show when={props.friend.lastLetter}>
          {(letter) => <small>{timeAgo(now(), Math.min(now(), letter().atMs))}</small>}
        </Show>{" "}
        <UnreadCount friends={[props.friend]} />
      </Link>
    </li>
  );
};
