/**
 * The inspector's list of the events in the nara's ledger, and the dialog with the details of one
 * event.
 */
import {
  createEffect,
  createMemo,
  createSignal,
  For,
  type JSX,
  on,
  onCleanup,
  onMount,
  Show,
  untrack,
} from "solid-js";
import type { EventView } from "../../../app/view/view.ts";
import { useTexts } from "../../base/display-context.ts";
import { isNotableOwnIdea } from "../../base/names.ts";
import { Link, LinkButton } from "../../base/navigation.tsx";
import { usePage } from "../../base/page-context.ts";
import { createQuery } from "../../base/query.ts";
import { withJoke } from "../../base/spoken-lines.ts";
import { Boundary } from "../../components/boundary.tsx";
import { Fold } from "../../components/controls.tsx";
import { Face } from "../../components/creature.tsx";
import { Dialog } from "../../components/layout.tsx";
import { NamesIn, PlainNamesIn } from "../../components/nara-name.tsx";
import { Time } from "../../components/time.tsx";
import { EventRow, QueryError } from "./components.tsx";
import { arrivalText, proofText, valueText } from "./descriptions.ts";
import {
  createEventSearch,
  createHistorySignal,
  possibleRows,
  visibleRows,
  withJokeSearch,
} from "./event-list-state.ts";

/** The debounce delay of the search field. */
const searchDebounceMs = 250;
/** The number of rows to prefetch below the last visible row. */
const rowsAhead = 250;

/**
 * Lists all events in the ledger, newest first, with a search field and a filter by kind.
 * @param props.name the name of a nara to search for initially. Without it, all events are shown.
 */
export const EventList = (props: { readonly name: string | undefined }) => {
  const { client, catalogue } = usePage();
  const { eventList: texts, common, kindNames, jokes } = catalogue;
  const { memory, neighbours } = client.view;
  const fetchPage = withJokeSearch(jokes, (query) => client.request("recallEvents", [query]));
  const [kinds, setKinds] = createHistorySignal<readonly string[]>(history, "memoryKinds", []);
  const [text, setText] = createHistorySignal(history, "memoryText", props.name ?? "");
  const [searchedAgain, searchAgain] = createSignal(undefined, { equals: false });
  let debounceTimer: number | undefined;
  onCleanup(() => clearTimeout(debounceTimer));

  const names = createMemo(() => neighbours.map((neighbour) => neighbour.name).sort());
  const newest = createMemo(() => client.view.timeline.findLast(({ isEvent }) => isEvent)?.id);
  /**
   * The current search. Its results are a snapshot: events that arrive later appear only when the
   * user refreshes.
   */
  const search = createMemo(
    on([kinds, text, searchedAgain], ([kinds, typed]) => {
      // Prefer a search by name to a text search. It is faster, and also finds events whose text
      // does not contain the name.
      const isName = typed === props.name || names().includes(typed);
      const filter = { kinds, name: isName ? typed : "", words: isName ? "" : typed };
      return { ...createEventSearch(fetchPage, filter), newest: newest() };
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
    clearTimeout(debounceTimer);
    debounceTimer = window.setTimeout(() => setText(typed.trim()), searchDebounceMs);
  };
  const toggle = (kind: string) =>
    setKinds(
      kinds().includes(kind) ? kinds().filter((selected) => selected !== kind) : [...kinds(), kind],
    );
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
          <For each={names()}>{(name) => <option value={name} />}</For>
        </datalist>
        <fieldset class="kind-filter" aria-label={texts.kinds}>
          <For each={memory.kinds.map(({ kind }) => kind)}>
            {(kind, index) => (
              <button type="button" aria-pressed={kinds().includes(kind)} onClick={[toggle, kind]}>
                {kindNames[kind]} <data>{common.count(memory.kinds[index()]?.held ?? 0)}</data>
              </button>
            )}
          </For>
        </fieldset>
        <p class="help">
          <span role="status">{search().error() ?? status()}</span>{" "}
          <Show when={newest() !== search().newest || search().error()}>
            <LinkButton onClick={searchAgain}>{texts.refresh}</LinkButton>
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

/**
 * A dialog that describes one event. Its origin and its effects are in a collapsed section.
 *
 * @param props.id the event's id. It comes from the URL, so it can be any text.
 */
export const Event = (props: { readonly id: string }) => {
  const texts = useTexts("event");
  // Poll, because the nara may receive the event, or learn more about it, while the dialog is open.
  const event = createQuery("explainEvent", () => [props.id], { pollIntervalMs: 5000 });
  return (
    <Dialog id="event" title={texts.title}>
      <QueryError error={event.error()} />
      <Show when={event.value() === null}>
        <p class="empty">{texts.notFound}</p>
      </Show>
      <Show when={event.value()}>{(found) => <EventContent event={found()} />}</Show>
    </Dialog>
  );
};

const EventContent = (props: { readonly event: EventView }) => {
  const { now, catalogue, names } = usePage();
  const { event: texts, common, dates, jokes, opinions, titles } = catalogue;
  /** Returns the names of the event's subject and, for a social event, its target. */
  const naras = (): readonly string[] => {
    const { kind, about, target } = props.event;
    return [...new Set(kind === "social" ? [about, target] : [about])].flatMap(
      (name) => name || [],
    );
  };
  const detail = (): string => {
    const joke = withJoke(jokes, props.event);
    return isNotableOwnIdea(props.event, names.kindOf) ? catalogue.diary.ownIdea(joke) : joke;
  };
  return (
    <>
      <article class="event-story">
        <p class="buttons">
          <For each={naras()}>
            {(name) => (
              <Link view="nara" subject={name} label={texts.visit(name)}>
                <Face name={name} size={96} />
              </Link>
            )}
          </For>
        </p>
        <h3>
          <span aria-hidden="true">{props.event.icon}</span>{" "}
          <NamesIn text={props.event.text} among={naras()} />
        </h3>
        <p class="story-line">
          <bdi>
            <PlainNamesIn text={detail()} />
          </bdi>
        </p>
        <p class="help">
          <Time atMs={props.event.atMs}>{dates.dateAndTime(props.event.atMs)}</Time>
          {props.event.signed || ` · ${texts.notSigned}`}
        </p>
      </article>
      <div class="group">
        <Fold title={titles.views.hood()}>
          <p>
            {proofText(texts, props.event)} {arrivalText(texts, props.event.arrival)}
          </p>
          <ul class="rows">
            <For each={props.event.effects} fallback={<li>{texts.noEffects}</li>}>
              {(effect) => (
                <li>
                  <bdi translate="no">{effect.about}</bdi> · {opinions.beliefs[effect.belief]}:{" "}
                  <strong>{valueText(opinions, common, effect.belief, effect.value, now())}</strong>
                </li>
              )}
            </For>
          </ul>
          <p class="help">{texts.source}</p>
          <pre>
            <code translate="no">{props.event.source}</code>
          </pre>
        </Fold>
      </div>
    </>
  );
};

interface VirtualListProps {
  readonly label: string;
  readonly total: number;
  /** When this value changes, the list scrolls back to the top. */
  readonly resetOn: unknown;
  /** Called with the index of the last visible row. */
  readonly onScrolledTo: (last: number) => void;
  readonly children: (index: number) => JSX.Element;
}

/**
 * A virtualised list, which renders only the visible rows. All rows have the height `--row`
 * (hood.css), so a row's position follows from its index.
 */
const VirtualList = (props: VirtualListProps) => {
  const texts = useTexts("eventList");
  let scroller!: HTMLElement;
  let sampleRow!: HTMLDivElement;
  const [topPx, setTopPx] = createSignal(0);
  const [heightPx, setHeightPx] = createSignal(0);
  const [rowPx, setRowPx] = createSignal(0);
  const [focused, setFocused] = createSignal<number>();

  onMount(() => {
    const measure = (): void => {
      setHeightPx(scroller.clientHeight);
      setRowPx(sampleRow.getBoundingClientRect().height);
    };
    const observer = new ResizeObserver(measure);
    observer.observe(scroller);
    observer.observe(sampleRow);
    measure();
    onCleanup(() => observer.disconnect());
  });

  const rows = createMemo(() =>
    visibleRows({
      topPx: topPx(),
      heightPx: heightPx(),
      rowPx: rowPx(),
      total: props.total,
      focused: focused(),
    }),
  );
  const shown = (): number => possibleRows(props.total, rowPx());
  createEffect(() => {
    const last = Math.ceil((topPx() + heightPx()) / Math.max(1, rowPx()));
    props.onScrolledTo(last);
  });
  createEffect(
    on(
      () => props.resetOn,
      () => {
        scroller.scrollTop = 0;
        setTopPx(0);
      },
      { defer: true },
    ),
  );

  const rowOf = (target: EventTarget | null): number | undefined => {
    const row = target instanceof Element ? target.closest<HTMLElement>("[data-row]") : null;
    return row === null ? undefined : Number(row.dataset.row);
  };

  return (
    <section
      class="virtual-list"
      aria-label={props.label}
      tabindex="0"
      ref={scroller}
      onScroll={() => setTopPx(scroller.scrollTop)}
      onFocusIn={({ target }) => setFocused(rowOf(target))}
      onFocusOut={() => setFocused(undefined)}
    >
      <div aria-hidden="true" ref={sampleRow} />
      <ul style={{ height: `${shown() * rowPx()}px` }}>
        <For each={rows()}>
          {(index) => (
            <li
              data-row={index}
              aria-posinset={index + 1}
              aria-setsize={props.total}
              style={{ transform: `translateY(${index * rowPx()}px)` }}
            >
              <Boundary>{props.children(index)}</Boundary>
            </li>
          )}
        </For>
      </ul>
      <Show when={shown() < props.total}>
        <p class="soft">{texts.tooLong}</p>
      </Show>
    </section>
  );
};
