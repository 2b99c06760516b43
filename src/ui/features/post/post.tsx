/** The page Post: letters first, then postcards to write, follow and look at. And a sheet with one postcard. */
import { useLocation } from "@solidjs/router";
import { createEffect, createMemo, type JSX, on, onMount, type ParentProps, Show } from "solid-js";
import { cutText, type TextLimit } from "../../../nara/codec/written-text.ts";
import type { FriendView, PostcardUnderWay } from "../../../nara/view/view.ts";
import type { QueuedPostcard } from "../../../worker/protocol.ts";
import { isBlockedName, relationTo, subjectOf, useFriendName } from "../../base/friend-names.ts";
import { Link } from "../../base/navigation.tsx";
import { usePage, useTexts } from "../../base/page-context.ts";
import { Answer, createAnswer } from "../../components/answer.tsx";
import { Face } from "../../components/creature.tsx";
import { Dialog, Page, PageSection } from "../../components/layout.tsx";
import { NamesIn, PlainNamesIn } from "../../components/nara-name.tsx";
import { Rows } from "../../components/part.tsx";
import { travelStatus } from "./journey.ts";
import { isDeliveryError } from "./letters/letter-display.ts";
import { byLatestLetter, UnreadCount } from "./letters/unread-letters.tsx";
import { CarriedPostcard, PostcardForm, ReturnedPostcard } from "./postcard.tsx";
import { postcardOf, returnedCards, souvenirsOf, useAlbum } from "./souvenir.ts";
import "./post.css";

/** After a longer journey, the person may already be writing the next postcard. */
const watchedForMs = 10_000;
/** Home plays a journey until a minute after the return (`outdatedAfterMs`), and may play other news first. */
const offersJourneyForMs = 30_000;

export const Post = () => {
  const { pages } = useTexts("firstScreen");
  return (
    <Page class="postcards" title={pages.post}>
      <PageSection title={useTexts("letters").title}>
        <LetterList />
      </PageSection>
      <Postcards />
    </Page>
  );
};

const Postcards = () => {
  const { client, names, now } = usePage();
  const texts = useTexts("postcards");
  const cards = () => client.view.postcards;
  const carried = () =>
    cards().carriedCards.filter(({ from }) => !isBlockedName(client.view, from.name));
  let section!: HTMLElement;
  let returned!: HTMLUListElement;
  /** Most postcards return within seconds, while the person who sent them still looks at the form. */
  const showReturned = (): void => {
    const [latest] = cards().home;
    if (latest === undefined || latest.homeAtMs - latest.sentAtMs > watchedForMs) return;
    returned.firstElementChild?.scrollIntoView({ block: "center" });
  };
  const latestId = createMemo(() => cards().home[0]?.id);
  createEffect(on(latestId, showReturned, { defer: true }));
  const address = useLocation();
  // A link with a query is about a postcard. The router first scrolls to the top.
  onMount(() => address.search && requestAnimationFrame(() => section.scrollIntoView()));
  /** The person came to answer the latest postcard of this nara (`answerLink`), so it stands above the form. */
  const toAnswer = createMemo(() => {
    const sender = new URLSearchParams(address.search).get("answer");
    return carried().find(({ from }) => from.name === sender);
  });
  const otherCarried = () =>
    carried()
      .filter((card) => card !== toAnswer())
      .sort(
        (one, other) =>
          Number(names.isPerson(other.from.name)) - Number(names.isPerson(one.from.name)),
      );

  return (
    <section class="postcard-part" aria-label={texts.title} ref={section}>
      <h2>{texts.title}</h2>
      <p class="story-line">{texts.introduction}</p>
      <Show when={toAnswer()}>
        {(card) => (
          <ul>
            <CarriedPostcard card={card()} isOpen />
          </ul>
        )}
      </Show>
      <PostcardForm />
      <Show when={client.view.outbox.length > 0}>
        <PageSection title={texts.underWayTitle}>
          <ul class="travellers">
            <Rows each={client.view.outbox}>{(kept) => <Kept kept={kept} />}</Rows>
          </ul>
        </PageSection>
      </Show>
      <PageSection title={texts.returnedTitle}>
        <p class="help">
          {texts.keptInAlbum((words) => (
            <Link view="album">{words}</Link>
          ))}{" "}
          <Show when={now() - (cards().home[0]?.homeAtMs ?? 0) < offersJourneyForMs}>
            <Link view="home">{texts.watchJourney}</Link>
          </Show>
        </p>
        <ul class="gallery" aria-label={texts.returnedList} ref={returned}>
          <Rows each={cards().home}>
            {(card, at) => (
              <ReturnedPostcard card={card} ownCards={cards().home} id={`card-${at()}`} />
            )}
          </Rows>
        </ul>
      </PageSection>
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

/** @param props.id any text, because it comes from the address. */
export const Postcard = (props: { readonly id: string }) => {
  const { view } = usePage().client;
  const texts = useTexts("postcards");
  const album = useAlbum();
  const hasId = ({ id }: { readonly id: string }): boolean => id === props.id;
  const returned = createMemo(() =>
    returnedCards(album.souvenirs(), view.postcards.home).find(hasId),
  );
  const underWay = () => view.postcards.underWay.find(hasId);
  return (
    <Dialog id="postcard" class="postcards" title={texts.sheetTitle}>
      <ul>
        <Show when={returned()}>
          {(card) => (
            <ReturnedPostcard
              id="card"
              card={card()}
              ownCards={returnedCards(
                souvenirsOf(album.souvenirs(), view.me.id),
                view.postcards.home,
              )}
              sender={album.souvenirs().find((one) => postcardOf(one)?.id === props.id)?.nara}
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

const Kept = (props: { readonly kept: QueuedPostcard }) => {
  const { client } = usePage();
  const texts = useTexts("postcards");
  const answer = createAnswer();
  const { message } = props.kept;
  const isTravelling = (): boolean => props.kept.state === "travelling";
  const underWay = () => client.view.postcards.underWay.find(({ id }) => id === props.kept.cardId);
  const status = (): string =>
    ({
      waiting: texts.waits,
      travelling: texts.sending,
      failed: props.kept.refusal ?? texts.notBack,
    })[props.kept.state];
  const ask = (name: "queuePostcard" | "discardPostcard") => () => void answer.ask(name, [message]);
  const buttons = (
    <Show when={!isTravelling()}>
      <p class="buttons">
        <Show when={props.kept.state === "failed"}>
          <button type="button" onClick={ask("queuePostcard")}>
            {texts.sendAgain}
          </button>
        </Show>
        <button type="button" onClick={ask("discardPostcard")}>
          {texts.discard}
        </button>
      </p>
      <Answer answer={answer} />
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

const UnderWay = (props: { readonly card: PostcardUnderWay }) => {
  const { now } = usePage();
  const texts = useTexts("postcards");
  const { duration } = useTexts("common");
  return (
    <Traveller message={props.card.message}>
      <NamesIn
        text={travelStatus(texts, props.card, duration(now() - props.card.sentAtMs))}
        among={[props.card.takenBy, ...props.card.seenBy]}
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
        <PlainNamesIn text={props.message} />
      </p>
      <p class="help">{props.children}</p>
      {props.buttons}
    </div>
  </li>
);

/** More than fits into a row. Screen readers say all of it, as part of the link. */
const previewLimit: TextLimit = { characters: 100, bytes: 800 };

/** The inbox at the top of Post: each friend with a preview of the last letter, or an offer to invite one. */
const LetterList = () => {
  const { view } = usePage().client;
  const texts = useTexts("letters");
  return (
    <Show
      when={view.friends.all.length > 0}
      fallback={
        <div class="airmail no-letters">
          <p>{texts.noFriends}</p>
          <Link view="invite" class="button primary">
            {texts.invite}
          </Link>
        </div>
      }
    >
      <ul class="pen-friends">
        <Rows each={byLatestLetter(view.friends.all)}>
          {(friend) => <PenFriend friend={friend} />}
        </Rows>
      </ul>
    </Show>
  );
};

const PenFriend = (props: { readonly friend: FriendView }) => {
  const { client, now } = usePage();
  const friendName = useFriendName();
  const texts = useTexts("letters");
  const { timeAgo } = useTexts("common");
  const { relations } = useTexts("friendship");
  const unread = (): number => (props.friend.isBlocked ? 0 : props.friend.unreadLetters);
  const error = (): string | undefined => {
    const state = props.friend.lastLetter?.state;
    return isDeliveryError(state) ? texts.status[state](friendName(props.friend)) : undefined;
  };
  /** Stands in for the preview. An unopened letter has none, because it is still sealed. */
  const note = (): string | undefined => {
    const { lastLetter, unreadLetters } = props.friend;
    const relation = relationTo(client.view, props.friend.key);
    if (relation === "blocked" || relation === "deleted") return relations[relation];
    if (unreadLetters > 0) return texts.unopened(unreadLetters);
    return lastLetter === null ? texts.writeFirst : error();
  };
  return (
    <li>
      <Link view="letters" subject={subjectOf(props.friend)} class={unread() > 0 ? "airmail" : ""}>
        <Face name={props.friend.name} looks={props.friend} size={44} />
        <p>
          <b translate="no">{friendName(props.friend)}</b>{" "}
          <Show
            when={note() === undefined && props.friend.lastLetter}
            fallback={<i classList={{ trouble: note() === error() }}>{note()}</i>}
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
        <UnreadCount count={unread()} />
      </Link>
    </li>
  );
};
