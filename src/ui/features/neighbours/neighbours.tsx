/** The page with all neighbours. */

import { createMemo, createSignal, For, Show } from "solid-js";
import { Link } from "../../app/navigation.tsx";
import { Page } from "../../app/page.tsx";
import { usePage, useTexts } from "../../app/page-context.ts";
import { LastVisit } from "../home/last-visit/last-visit.tsx";
import { barriosOf, findNeighbours, type Order, orders } from "./find-neighbours.ts";
import { neighbourCounts } from "./neighbour-counts.ts";
import "./neighbours.css";
import { Roster, Windows } from "./roster.tsx";

export const Neighbours = () => {
  const { client } = usePage();
  const texts = useTexts("neighbours");
  const [text, setText] = createSignal("");
  const [barrio, setBarrio] = createSignal("");
  const [order, setOrder] = createSignal<Order>("online");
  /** Only narrow screens hide the search. */
  const [isSearchOpen, setSearchOpen] = createSignal(false);
  const toggleSearch = (): void => {
    if (setSearchOpen((isOpen) => !isOpen)) return;
    setText("");
    setBarrio("");
  };
  const barrios = createMemo(() => barriosOf(client.view.neighbours));
  const found = createMemo(() =>
    findNeighbours(client.view.neighbours, { text: text(), barrio: barrio(), order: order() }),
  );
  return (
    <Page title={texts.title} class="neighbours">
      <LastVisit />
      <div class="neighbours-head">
        <h2>{neighbourCounts(texts, client.view)}</h2>
        <Link view="clout" class="button">
          {texts.clout}
        </Link>
        <Show when={client.view.neighbours.length > 0}>
          <button
            type="button"
            class="round search-toggle"
            aria-label={texts.searchAndSort}
            aria-expanded={isSearchOpen()}
            onClick={toggleSearch}
          >
            <span aria-hidden="true">🔍</span>
          </button>
        </Show>
      </div>
      <Show when={client.view.neighbours.length > 0} fallback={<Roster />}>
        <search class="neighbour-search" classList={{ open: isSearchOpen() }}>
          <input
            type="search"
            value={text()}
            aria-label={texts.search}
            placeholder={texts.search}
            autocomplete="off"
            autocapitalize="off"
            spellcheck={false}
            onInput={({ currentTarget }) => setText(currentTarget.value)}
          />
          <select
            aria-label={texts.barrio}
            onChange={({ currentTarget }) => setBarrio(currentTarget.value)}
          >
            <option value="">{texts.allBarrios}</option>
            <For each={barrios()}>
              {({ name, emoji }) => (
                <option value={name} selected={name === barrio()}>
                  {emoji} {name}
                </option>
              )}
            </For>
          </select>
          <select
            aria-label={texts.order}
            onChange={({ currentTarget }) => setOrder(currentTarget.value as Order)}
          >
            <For each={orders}>
              {(value) => <option value={value}>{texts.orders[value]}</option>}
            </For>
          </select>
        </search>
        <p class="hidden" role="status">
          {texts.found(found().length)}
        </p>
        <Show when={found().length === 0} fallback={<Windows neighbours={found()} />}>
          <p class="empty">
            <span aria-hidden="true">🔍</span>
            {texts.noneFound}
          </p>
        </Show>
      </Show>
    </Page>
  );
};
