/** A page to write postcards, follow them, and look at those that returned. */

import { useLocation } from "@solidjs/router";
import { createEffect, createMemo, createResource, For, on, Show } from "solid-js";
import { Link } from "../../app/navigation.tsx";
import { Page } from "../../app/page.tsx";
import { usePage, useTexts } from "../../app/page-context.ts";
import { openAlbum } from "./album/album.ts";
import { writerToAnswer } from "./answers.ts";
import { CarriedPostcard } from "./carried-postcard.tsx";
import { PostcardForm } from "./postcard-form.tsx";
import { ReturnedPostcard } from "./returned-postcard.tsx";
import "./postcards.css";
import { TravellingPostcard } from "./travelling-postcard.tsx";

/** After a longer journey, the person may already be writing the next postcard. */
const watchedForMs = 10_000;
/** Home plays a journey until a minute after the return (`outdatedAfterMs`), and may play other news first. */
const offersJourneyForMs = 30_000;

export const Postcards = () => {
  const { client, now } = usePage();
  const texts = useTexts("postcards");
  const cards = client.view;
  /** Postcards stop waiting when they are under way. */
  const underWay = () => cards.postcards.underWay.map(({ id }) => id).join();
  const [waiting, { refetch }] = createResource(underWay, async () => {
    const answer = await client.ask("waiting-postcards", {});
    return answer.ok ? answer.value : [];
  });
  const [souvenirs] = createResource(openAlbum().read, { initialValue: [] });
  /** The nara forgets its postcards when it stops, and the album does not. */
  const hasPostcardsInAlbum = (): boolean =>
    souvenirs.latest.some(({ kind }) => kind === "postcard");
  let returned: HTMLUListElement | undefined;
  const latestId = createMemo(() => cards.postcards.home[0]?.id);
  /** Most postcards return within seconds, while the person who sent them still looks at the form. */
  const showReturned = (): void => {
    const latest = cards.postcards.home[0];
    if (latest === undefined || latest.homeAtMs - latest.sentAtMs > watchedForMs) return;
    returned?.firstElementChild?.scrollIntoView({ block: "center" });
  };
  createEffect(on(latestId, showReturned, { defer: true }));
  const address = useLocation();
  /** The person came to answer the latest postcard of this nara, so it stands above the form. */
  const toAnswer = createMemo(() => {
    const sender = writerToAnswer(address.search);
    return cards.postcards.carriedCards.find(({ from }) => from === sender);
  });
  const otherCarried = () => cards.postcards.carriedCards.filter((card) => card !== toAnswer());
  const carriedLine = (): string => {
    const { carried } = cards.postcards;
    return carried === 0 ? "" : texts.passedOn(carried);
  };

  return (
    <Page class="postcards" title={texts.title}>
      <p class="story-line">
        {texts.introduction} <Show when={carriedLine()}>{carriedLine()}</Show>
      </p>
      <Show when={toAnswer()}>
        {(card) => (
          <ul class="travellers">
            <CarriedPostcard card={card()} isOpen />
          </ul>
        )}
      </Show>
      <PostcardForm onSent={() => void refetch()} />
      <Show when={cards.postcards.underWay.length + (waiting.latest?.length ?? 0) > 0}>
        <section aria-labelledby="under-way-title" class="journeys">
          <h2 id="under-way-title">{texts.underWayTitle}</h2>
          <ul class="travellers">
            <For each={waiting.latest}>
              {(message) => (
                <li class="travelling">
                  <p class="travelling-message">{message}</p>
                  <p class="help">{texts.waitsForConnection}</p>
                </li>
              )}
            </For>
            <For each={cards.postcards.underWay}>
              {(card) => <TravellingPostcard card={card} />}
            </For>
          </ul>
        </section>
      </Show>
      <section aria-labelledby="home-title" class="journeys">
        <h2 id="home-title">
          {texts.returnedTitle}{" "}
          <Show when={cards.postcards.home.length > 0}>
            <span class="count">{cards.postcards.home.length}</span>
          </Show>
        </h2>
        <p class="help">
          {texts.keptInAlbum((words) => (
            <Link view="album">{words}</Link>
          ))}{" "}
          {texts.bringClout((words) => (
            <Link view="clout">{words}</Link>
          ))}
        </p>
        <Show
          when={cards.postcards.home.length > 0}
          fallback={
            <p class="empty">
              <span aria-hidden="true">📮</span>
              <Show when={hasPostcardsInAlbum()} fallback={texts.noneReturned}>
                <bdi>
                  {texts.onlyInAlbum((words) => (
                    <Link view="album">{words}</Link>
                  ))}
                </bdi>
              </Show>
            </p>
          }
        >
          <Show when={now() - (cards.postcards.home[0]?.homeAtMs ?? 0) < offersJourneyForMs}>
            <p>
              <Link view="home">{texts.watchJourney}</Link>
            </p>
          </Show>
          <ul class="gallery" aria-label={texts.returnedList} ref={returned}>
            <For each={cards.postcards.home}>
              {(card, at) => (
                <ReturnedPostcard card={card} ownCards={cards.postcards.home} id={`card-${at()}`} />
              )}
            </For>
          </ul>
        </Show>
      </section>
      <Show when={otherCarried().length > 0}>
        <section aria-labelledby="carried-title" class="journeys">
          <h2 id="carried-title">{texts.carriedTitle}</h2>
          <p class="help">{texts.carriedHelp}</p>
          <ul class="travellers">
            <For each={otherCarried()}>{(card) => <CarriedPostcard card={card} />}</For>
          </ul>
        </section>
      </Show>
    </Page>
  );
};
