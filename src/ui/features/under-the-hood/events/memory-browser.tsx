/**
 * A dialog that lists all remembered events. They can be filtered by kind and searched.
 * A search also looks in the diary and on postcards.
 */

import {
  createEffect,
  createMemo,
  createResource,
  createSignal,
  For,
  on,
  onCleanup,
  Show,
  untrack,
} from "solid-js";
import { keptInHistory } from "../../../app/kept-in-history.ts";
import { usePage, useTexts } from "../../../app/page-context.ts";
import { Dialog } from "../../../components/dialog.tsx";
import { EntryContent } from "../../home/diary/entry-content.tsx";
import { openAlbum } from "../../post/album/album.ts";
import { souvenirsOf } from "../../post/album/souvenir.ts";
import "./memory-browser.css";
import { askWithJokes } from "./ask-with-jokes.ts";
import { askWithKindNames } from "./ask-with-kind-names.ts";
import { DiaryResults } from "./diary-results.tsx";
import { searchDiaryAndPostcards } from "./diary-search.ts";
import { KindFilter } from "./kind-filter.tsx";
import { createMemorySearch, type MemorySearch } from "./memory-search.ts";
import { VirtualList } from "./virtual-list.tsx";

interface MemoryBrowserProps {
  /** The name to search for at first; "" for all events. */
  readonly name: string;
}

/** The search starts when nothing was typed for this long. */
const typingPauseMs = 250;
/** Rows to load below the last visible one. */
const rowsAhead = 250;

export const MemoryBrowser = (props: MemoryBrowserProps) => {
  const { client, catalogue } = usePage();
  const texts = useTexts("memoryBrowser");
  const askForPage = askWithKindNames(
    () => client.view.memory.kinds.map(({ kind }) => kind),
    useTexts("memory").kind,
    askWithJokes(useTexts("jokes"), (query) => client.ask("recall", query)),
  );
  const [chosen, setChosen] = keptInHistory<readonly string[]>(history, "memoryKinds", []);
  const [text, setText] = keptInHistory(history, "memoryText", props.name);
  const [searches, setSearches] = createSignal(0);
  let typing: number | undefined;
  onCleanup(() => clearTimeout(typing));

  const neighbourNames = createMemo(() => new Set(client.view.neighbours.map((one) => one.name)));
  const newest = createMemo(() => client.view.timeline.findLast(({ isEvent }) => isEvent)?.id);
  /** A name is found faster than other words. It also finds events whose text does not contain it. */
  const nameOrWords = (typed: string): { readonly name: string; readonly words: string } => {
    const isName = typed === props.name || untrack(neighbourNames).has(typed);
    return isName ? { name: typed, words: "" } : { name: "", words: typed };
  };
  /** Events that arrive after the search are not added to its results; a button shows them. */
  const search = createMemo(() => {
    searches();
    const filter = { kinds: chosen(), ...nameOrWords(text()) };
    return {
      results: createMemorySearch(askForPage, filter),
      filter,
      newest: untrack(newest),
      timeline: untrack(() => [...client.view.timeline]),
    };
  });
  const results = (): MemorySearch => search().results;
  const [album] = createResource(openAlbum().read, { initialValue: [] });
  const matchesInDiary = createMemo(() => {
    const { filter, timeline } = search();
    const { me, postcards } = client.view;
    const contents = {
      timeline,
      postcards,
      album: souvenirsOf(album.latest, me.id),
      myName: me.name,
      nowMs: Date.now(),
    };
    return searchDiaryAndPostcards(catalogue, contents, filter);
  });
  /** Without the events that the nara has found too, so it is empty until the nara has answered. */
  const onlyInDiary = createMemo(() =>
    results().total() === undefined
      ? []
      : matchesInDiary().filter(({ entry }) => !(entry.isEvent && results().has(entry.id))),
  );
  const isFiltered = (): boolean => chosen().length > 0 || text() !== "";
  createEffect(
    on(
      () => client.view.memory.held,
      () => {
        if (results().total() === 0 && !isFiltered()) setSearches(searches() + 1);
      },
      { defer: true },
    ),
  );
  const onType = (typed: string): void => {
    clearTimeout(typing);
    typing = window.setTimeout(() => setText(typed.trim()), typingPauseMs);
  };
  const status = (): string => {
    const total = results().total();
    const trouble = results().trouble();
    if (trouble !== undefined) return trouble;
    if (total === undefined) return texts.loading;
    if (!isFiltered()) return texts.total(total);
    const matching = texts.matching(total, client.view.memory.held);
    const others = onlyInDiary().length;
    if (others === 0) return matching;
    return total === 0 ? texts.onlyOthers(others) : texts.withOthers(matching, others);
  };

  return (
    <Dialog id="memory-browser" class="memory-browser" title={texts.title}>
      <KindFilter chosen={chosen()} onChoose={setChosen} />
      <div class="memory-search">
        <p class="memory-status">
          <span role="status">{status()}</span>
          <Show when={newest() !== search().newest || results().trouble() !== undefined}>
            <button type="button" class="link" onClick={() => setSearches(searches() + 1)}>
              {results().trouble() === undefined ? texts.showNewer : texts.tryAgain}
            </button>
          </Show>
        </p>
        <label class="memory-name">
          {texts.search}
          <input
            type="search"
            value={untrack(text)}
            list="memory-names"
            maxlength="63"
            placeholder={texts.searchHint}
            autocomplete="off"
            autocapitalize="off"
            spellcheck={false}
            onInput={({ currentTarget }) => onType(currentTarget.value)}
          />
          <datalist id="memory-names">
            <For each={[...neighbourNames()].sort()}>{(one) => <option value={one} />}</For>
          </datalist>
        </label>
      </div>
      <Show when={onlyInDiary().length > 0}>
        <DiaryResults results={onlyInDiary()} names={neighbourNames()} />
        <Show when={results().total() !== 0}>
          <h3 class="diary-day">{texts.inMemory}</h3>
        </Show>
      </Show>
      <Show
        when={results().total() !== 0}
        fallback={
          <Show when={onlyInDiary().length === 0}>
            <p class="empty">
              <span aria-hidden="true">🕸️</span>
              {texts.nothingFound}
            </p>
          </Show>
        }
      >
        <VirtualList
          label={texts.list}
          total={results().total() ?? 0}
          resetOn={search()}
          onScrolledTo={(last) => results().loadTo(last + rowsAhead)}
        >
          {(index) => (
            <Show when={results().at(index)} fallback={<p class="entry-dim">…</p>}>
              {(entry) => (
                <EntryContent
                  entry={entry()}
                  id={`memory-${index}`}
                  hasProfile={neighbourNames().has(entry().about)}
                />
              )}
            </Show>
          )}
        </VirtualList>
      </Show>
    </Dialog>
  );
};
