/** All remembered events, the newest first. They can be filtered by kind, and searched. */
import {
  createEffect,
  createMemo,
  createSignal,
  For,
  on,
  onCleanup,
  Show,
  untrack,
} from "solid-js";
import { keptInHistory } from "../../base/kept-in-history.ts";
import { usePage } from "../../base/page-context.ts";
import { askWithJokes, createMemorySearch } from "./events/memory-search.ts";
import { VirtualList } from "./events/virtual-list.tsx";
import { EventRow } from "./parts.tsx";

/** The search starts when nothing was typed for this long. */
const typingPauseMs = 250;
/** Rows to load below the last visible one. */
const rowsAhead = 250;

/** @param props.name the name to search for at first; "" for all events */
export const EventList = (props: { readonly name: string }) => {
  const { client, catalogue } = usePage();
  const { eventList: texts, common, kindNames, jokes } = catalogue;
  const { memory, neighbours } = client.view;
  const askForPage = askWithJokes(jokes, (query) => client.ask("recall", query));
  const [kinds, setKinds] = keptInHistory<readonly string[]>(history, "memoryKinds", []);
  const [text, setText] = keptInHistory(history, "memoryText", props.name);
  const [searchedAgain, searchAgain] = createSignal(undefined, { equals: false });
  let typing: number | undefined;
  onCleanup(() => clearTimeout(typing));

  const names = createMemo(() => neighbours.map((one) => one.name).sort());
  const newest = createMemo(() => client.view.timeline.findLast(({ isEvent }) => isEvent)?.id);
  /** Events that arrive after the search are not added to its results; a button shows them. */
  const search = createMemo(
    on([kinds, text, searchedAgain], ([kinds, typed]) => {
      // A name is found faster than other words. It also finds events whose text does not contain it.
      const isName = typed === props.name || names().includes(typed);
      const filter = { kinds, name: isName ? typed : "", words: isName ? "" : typed };
      return { ...createMemorySearch(askForPage, filter), newest: newest() };
    }),
  );
  const isFiltered = (): boolean => kinds().length > 0 || text() !== "";
  createEffect(
    on(
      () => memory.held,
      () => search().total() === 0 && !isFiltered() && searchAgain(),
    ),
  );
  const onType = (typed: string): void => {
    clearTimeout(typing);
    typing = window.setTimeout(() => setText(typed.trim()), typingPauseMs);
  };
  const toggle = (kind: string) =>
    setKinds(kinds().includes(kind) ? kinds().filter((one) => one !== kind) : [...kinds(), kind]);
  const status = (): string => {
    const total = search().total();
    if (total === undefined) return texts.loading;
    return isFiltered() ? texts.matching(total, memory.held) : texts.total(total);
  };

  return (
    <>
      <search class="stack">
        <input
          type="search"
          value={untrack(text)}
          list="memory-names"
          dir="auto"
          maxlength="2000"
          aria-label={texts.search}
          placeholder={texts.search}
          autocomplete="off"
          autocapitalize="off"
          spellcheck={false}
          onInput={({ currentTarget }) => onType(currentTarget.value)}
        />
        <datalist id="memory-names">
          <For each={names()}>{(one) => <option value={one} />}</For>
        </datalist>
        <fieldset class="kind-filter" aria-label={texts.kinds}>
          <For each={memory.kinds.map(({ kind }) => kind)}>
            {(kind, at) => (
              <button type="button" aria-pressed={kinds().includes(kind)} onClick={[toggle, kind]}>
                {kindNames[kind]} <data>{common.count(memory.kinds[at()]?.held ?? 0)}</data>
              </button>
            )}
          </For>
        </fieldset>
        <p class="help">
          <span role="status">{search().trouble() ?? status()}</span>{" "}
          <Show when={newest() !== search().newest || search().trouble()}>
            <button type="button" class="link" onClick={() => searchAgain()}>
              {texts.refresh}
            </button>
          </Show>
        </p>
      </search>
      <Show when={search().total() !== 0} fallback={<p class="empty">{texts.nothingFound}</p>}>
        <VirtualList
          label={texts.list}
          total={search().total() ?? 0}
          resetOn={search()}
          onScrolledTo={(last) => search().loadTo(last + rowsAhead)}
        >
          {(index) => (
            <Show when={search().at(index)} fallback="…">
              {(entry) => <EventRow entry={entry()} />}
            </Show>
          )}
        </VirtualList>
      </Show>
    </>
  );
};
