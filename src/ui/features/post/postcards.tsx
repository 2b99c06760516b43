/** The page Post: letters first, then postcards to write, follow and look at. And a sheet with one postcard. */

import { useLocation } from "@solidjs/router";
import { createEffect, createMemo, type JSX, on, onMount, Show } from "solid-js";
import type { PostcardUnderWay } from "../../../nara/view/view.ts";
import type { KeptPostcard } from "../../../worker/protocol.ts";
import { useAlbum } from "../../base/album.ts";
import { isBlockedName } from "../../base/friend-names.ts";
import { Link } from "../../base/navigation.tsx";
import { usePage, useTexts } from "../../base/page-context.ts";
import { Answer, createAnswer } from "../../components/answer.tsx";
import { Dialog } from "../../components/dialog.tsx";
import { NamesIn, PlainNamesIn } from "../../components/nara-name.tsx";
import { Page } from "../../components/page.tsx";
import { Rows } from "../../components/part.tsx";
import { CarriedPostcard } from "./carried-postcard.tsx";
import { travelStatus } from "./journey.ts";
import { LetterList } from "./letters/letter-list.tsx";
import { PostcardForm } from "./postcard-form.tsx";
import { ReturnedPostcard } from "./returned-postcard.tsx";
import { postcardOf, returnedCards, souvenirsOf } from "./souvenir.ts";
import "./postcards.css";

/** After a longer journey, the person may already be writing the next postcard. */
const watchedForMs = 10_000;
/** Home plays a journey until a minute after the return (`outdatedAfterMs`), and may play other news first. */
const offersJourneyForMs = 30_000;

export const Post = () => {
  const { pages } = useTexts("firstScreen");
  return (
    <Page class="postcards" title={pages.post}>
      <Section title={useTexts("letters").title}>
        <LetterList />
      </Section>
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
      <Show when={client.outbox.length > 0}>
        <Section title={texts.underWayTitle}>
          <ul class="travellers">
            <Rows each={client.outbox}>{(kept) => <Kept kept={kept} />}</Rows>
          </ul>
        </Section>
      </Show>
      <Section title={texts.returnedTitle}>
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
      </Section>
      <Show when={otherCarried().length > 0}>
        <Section title={texts.carriedTitle}>
          <ul class="travellers">
            <Rows each={otherCarried()}>{(card) => <CarriedPostcard card={card} />}</Rows>
          </ul>
        </Section>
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

const Section = (props: { readonly title: string; readonly children: JSX.Element }) => (
  <section aria-label={props.title}>
    <h2>{props.title}</h2>
    {props.children}
  </section>
);

const Kept = (props: { readonly kept: KeptPostcard }) => {
  const { client } = usePage();
  const texts = useTexts("postcards");
  const answer = createAnswer();
  const { message } = props.kept;
  const isTravelling = (): boolean => props.kept.state === "travelling";
  const underWay = () => client.view.postcards.underWay.find(({ id }) => id === props.kept.id);
  const status = (): string =>
    ({
      waiting: texts.waits,
      travelling: texts.sending,
      failed: props.kept.refusal ?? texts.notBack,
    })[props.kept.state];
  const ask = (name: "send-postcard" | "discard-postcard") => () =>
    void answer.waitFor(client.ask(name, { message }));
  const buttons = (
    <Show when={!isTravelling()}>
      <p class="buttons">
        <Show when={props.kept.state === "failed"}>
          <button type="button" onClick={ask("send-postcard")}>
            {texts.sendAgain}
          </button>
        </Show>
        <button type="button" onClick={ask("discard-postcard")}>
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

const Traveller = (props: {
  readonly message: string;
  readonly buttons?: JSX.Element;
  readonly children: JSX.Element;
}) => (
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
