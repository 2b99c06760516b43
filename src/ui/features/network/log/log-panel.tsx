/** The event log: connects the feed to the source, and decides when the list holds still. */

import { batch, createEffect, createMemo, createSignal, on, onCleanup, Show } from "solid-js";
import { listSeenCards } from "../../../../app/activity/journeys.ts";
import type { LogFilter } from "../../../../app/services/recall/event-filter.ts";
import { listen, runEvery } from "../../../base/scoped.ts";
import { Prose } from "../../../components/nara-name.tsx";
import { isCutOff } from "../../../connection/connection-status.ts";
import { useDisplay } from "../../../context/display-context.ts";
import { createQueryWith } from "../../../context/query.ts";
import { useNetworkTexts } from "../base/network-texts.ts";
import { Panel, Principle, QueryError } from "../base/panel.tsx";
import type { PanelProps } from "../base/source.ts";
import { useMomentTexts } from "../rewind/moment-texts.ts";
import { CategoryFilter, parseCategories, SearchField } from "./log-controls.tsx";
import { createLogFeed, emptyLog } from "./log-feed.ts";
import { type Group, groupItems, isGroupOf, unfoldGroup } from "./log-groups.ts";
import { type LogItem, messagesKind, toRecalledItem } from "./log-items.ts";
import { LogList } from "./log-list.tsx";
import { createLogPlace, type Unfolded } from "./log-place.ts";
import { GroupRow, ItemDetails, ItemRow } from "./log-rows.tsx";
import { createRowTest, parseSearch, type Row, searchRows } from "./log-search.ts";
import type { LogWording } from "./log-wording.ts";
import "./log-panel.css";

/** The list changes at most this often, however busy the network is. */
const tickMs = 1000;
/** A search reads on until it has found this many rows, and then as the user scrolls. */
const minResults = 500;

export const LogPanel = (props: PanelProps) => {
  const { source } = props;
  const { catalogue, names } = useDisplay();
  const texts = useNetworkTexts("log");
  const wording: LogWording = {
    texts,
    catalogue,
    names,
    get me() {
      return source.view.me;
    },
  };
  let scroller: HTMLElement | undefined;

  const { day } = useMomentTexts();

  const words = createMemo(() => parseSearch(props.selection.search ?? ""));
  const categories = createMemo(() => parseCategories(props.selection.categories));
  const filter = createMemo<LogFilter>(
    () => ({
      categories: categories().length > 0 ? categories() : undefined,
      nara: props.selection.nara,
      isSearch: words() !== "",
      untilMs: props.past?.atMs,
    }),
    {},
    { equals: (a, b) => JSON.stringify(a) === JSON.stringify(b) },
  );
  const isFiltered = (): boolean => Boolean(filter().categories || filter().nara || words());
  const shownNames = createMemo(
    () =>
      words() &&
      [source.view.me, ...source.view.neighbours].map(({ name }) => names.shownName(name)).join(),
  );
  const isFound = createMemo(
    on([words, shownNames, () => catalogue.jokes.about], () =>
      words() ? createRowTest(words(), wording) : undefined,
    ),
  );

  const [log, setLog] = createSignal(emptyLog);
  const items = createMemo(() => log().items);
  const loaded = createMemo(() => log().loaded);
  const [isPaused, setPaused] = createSignal(false);
  // A rewound log has no button to resume it, and *Live* must mean live.
  createEffect(() => props.past && setPaused(false));
  const [isReading, setReading] = createSignal(false);
  /** The key of an item of the open group. */
  const [openGroup, setOpenGroup] = createSignal<string>();
  const feed = createLogFeed({
    fetchPage: (query) => source.request("recallEvents", [query]),
    isFound: (item) => isFound()?.(item) ?? true,
    isHeld: () => mode() !== "live",
    onChange: setLog,
  });
  onCleanup(source.onTrace(feed.record));
  listen(document, "visibilitychange", feed.invalidate);
  // A restarted nara has a new ledger.
  createEffect(on(() => source.view.me.lastStartAtMs, feed.invalidate, { defer: true }));
  createEffect(on(() => source.snapshotCount?.(), feed.reset, { defer: true }));
  runEvery(tickMs, () => document.hidden || feed.tick());

  // An item unfolds in place if its row was clicked. If it was selected elsewhere, it may be far
  // down or filtered out, so it is pinned to the top.
  const selectedKey = createMemo(() => props.selection.event);
  const [clickedKeys, setClickedKeys] = createSignal<readonly (string | undefined)[]>([]);
  const pinnedKey = createMemo(() =>
    clickedKeys().includes(selectedKey()) ? undefined : selectedKey(),
  );
  const explanation = createMemo(
    on(selectedKey, (key) =>
      key === undefined
        ? undefined
        : createQueryWith(source, "explainEvent", () => [key], { pollIntervalMs: 5000 }),
    ),
  );
  const pinned = createMemo((): LogItem | undefined => {
    const key = pinnedKey();
    if (key === undefined) return undefined;
    const event = explanation()?.value();
    return event ? toRecalledItem(event) : feed.findUnstored(key);
  });
  createEffect(on(pinnedKey, (key) => key && scroller?.scrollTo(0, 0)));
  const toggle = ({ key }: LogItem): void => {
    if (key === selectedKey()) props.onSelect({ event: undefined });
    else {
      // The selection changes asynchronously, and the previous row must stay in place until then.
      setClickedKeys([key, pinnedKey() ? undefined : selectedKey()]);
      props.onSelect({ event: key });
    }
  };
  createEffect(
    on(selectedKey, (key) => setClickedKeys((keys) => keys.filter((clicked) => clicked === key))),
  );

  const isResident = (name: string): boolean => names.kindOf(name) === "resident";
  const grouped = createMemo(() => {
    const { nara, untilMs = Infinity } = filter();
    const cards = listSeenCards(source.view.postcards, source.view.me.name).filter(
      ({ atMs }) => atMs <= untilMs,
    );
    // A filter by nara finds only a part of a journey, which would suggest a wrong outcome.
    return groupItems(items(), nara ? undefined : cards, isResident);
  });
  const found = createMemo(() => {
    const test = isFound();
    return test ? searchRows(grouped(), test) : grouped();
  });
  // An unfolded item stays in view when an older page makes it part of a group.
  const unfoldedKey = createMemo(() => openGroup() ?? (pinnedKey() ? undefined : selectedKey()));
  const unfoldedGroup = createMemo(() => found().find((row) => isGroupOf(row, unfoldedKey())));
  const rows = createMemo(() => {
    const [first, all] = [pinned(), unfoldGroup(found(), unfoldedKey())];
    return first ? [first, ...all.filter(({ key }) => key !== first.key)] : all;
  });
  const isNested = (row: Row): boolean =>
    row.key !== pinnedKey() && (unfoldedGroup()?.items.some((item) => item === row) ?? false);
  // A pinned item needs no hold, because nothing is inserted above it. That of a shared link would
  // stop the list before the history has arrived.
  const isUnfolded = createMemo(
    () => unfoldedGroup() !== undefined || found().some(({ key }) => key === unfoldedKey()),
  );
  const mode = (): keyof typeof texts.modes => {
    if (isPaused()) return "paused";
    return found().length > 0 && (isReading() || isUnfolded()) ? "held" : "live";
  };
  const shownMode = (): keyof typeof texts.modes => {
    if (props.past) return "past";
    if (mode() !== "live" || !isCutOff(source.view)) return mode();
    return source.view.plaza.state === "waiting" ? "busy" : "offline";
  };
  // Pointing at the button releases the list, so the button stays until the new items are listed.
  const offersNewItems = createMemo(
    (wasOffered: boolean) => log().newCount > 0 && (wasOffered || mode() !== "live"),
    false,
  );
  const unloadedCount = createMemo(
    on(items, () => {
      if (loaded() !== "part") return 0;
      return isFiltered() || props.past
        ? 1
        : Math.max(1, source.view.memory.held - log().storedCount);
    }),
  );

  const hasEnoughResults = (): boolean => !words() || found().length >= minResults;
  const place = createLogPlace({
    store: props.placeStore,
    view: () => JSON.stringify([filter(), words()]),
    rows,
    // The first results of a search may be too few to scroll to the place.
    hasLoaded: (atMs) =>
      loaded() === "all" ||
      (loaded() === "part" && hasEnoughResults() && (items().at(-1)?.atMs ?? atMs) < atMs),
    unfolded: () => ({ group: openGroup(), item: pinnedKey() ? undefined : selectedKey() }),
  });
  createEffect(
    on([log, place.isRestoring, hasEnoughResults], ([{ error }, isRestoring, hasEnough]) => {
      // The feed ignores a call during the request that has published this state.
      if (error === undefined && (isRestoring || !hasEnough)) queueMicrotask(feed.loadMore);
    }),
  );

  const showFromTop = (unfolded?: Unfolded): void => {
    // Scrolling forces a layout.
    if (rows().length > 0) scroller?.scrollTo(0, 0);
    setOpenGroup(unfolded?.group);
    setClickedKeys(unfolded?.item ? [unfolded.item] : []);
  };
  createEffect(
    on([filter, words], ([current], before) =>
      batch(() => {
        showFromTop(place.restore());
        if (current === before?.[0]) feed.flush();
        else void feed.search(current);
      }),
    ),
  );
  const deselect = (): void => {
    if (selectedKey()) props.onSelect({ event: undefined });
  };
  const resume = (): void =>
    batch(() => {
      setPaused(false);
      props.onSelect({ event: undefined });
      showFromTop();
      void feed.search(filter());
    });

  const isEmpty = createMemo(() => found().length === 0);
  const isLoading = createMemo(
    () => loaded() === "nothing" || (loaded() === "part" && !hasEnoughResults()),
  );
  const summary = (): string => {
    if (!isEmpty()) return isFiltered() ? texts.found(found().length, loaded() !== "all") : "";
    if (isLoading()) return log().error === undefined ? texts.loading : "";
    if (pinned() !== undefined) return "";
    if (categories().includes(messagesKind)) return texts.noMessages;
    if (isFiltered()) return texts.nothingFound;
    return props.past ? texts.nothingRemembered : texts.empty;
  };
  // Announce the result of a search once, and not again for each new event.
  const announcement = createMemo(on([isLoading, isEmpty, words], summary));

  const renderItem = (item: () => LogItem) => (
    <ItemRow
      item={item()}
      wording={wording}
      isNested={isNested(item())}
      isOpen={item().key === selectedKey()}
      onToggle={() => toggle(item())}
    >
      <ItemDetails
        item={item()}
        wording={wording}
        explanation={explanation()?.value()}
        WrittenReason={props.WrittenReason}
        copies={log().copies.get(item().key) ?? []}
        onSelectNara={(nara) => props.onSelect({ nara, event: undefined })}
      />
    </ItemRow>
  );
  const renderGroup = (group: () => Group) => (
    <GroupRow
      group={group()}
      wording={wording}
      isOpen={group() === unfoldedGroup()}
      onToggle={() => {
        const isOpen = group() === unfoldedGroup();
        setOpenGroup(isOpen ? undefined : group().lead.key);
        if (isOpen && !pinnedKey()) deselect();
      }}
    />
  );

  return (
    <Panel
      title={texts.title}
      class="log-panel"
      controls={
        <>
          <span class="log-mode" data-mode={shownMode()}>
            {texts.modes[shownMode()]}
          </span>
          <SearchField
            value={props.selection.search ?? ""}
            onInput={deselect}
            onSearch={(search) => props.onSelect({ search, event: selectedKey() })}
          />
          <Show when={!props.past}>
            <button type="button" onClick={() => (isPaused() ? resume() : setPaused(true))}>
              {isPaused() ? texts.resume : texts.pause}
            </button>
          </Show>
        </>
      }
    >
      <Principle name="derived">
        <Prose
          text={texts.principle(names.shownName(source.view.me.name), source.view.memory.held)}
        />
      </Principle>
      <CategoryFilter
        chosen={categories()}
        onChange={(chosen) => props.onSelect({ categories: chosen.join(" ") })}
      />
      <QueryError error={log().error ?? explanation()?.error()} />
      <Show when={pinnedKey() && !pinned() && explanation()?.value() === null}>
        <p class="notice">
          <Prose text={texts.notFound(names.shownName(source.view.me.name))} />{" "}
          <button type="button" class="link" onClick={() => props.onSelect({ event: undefined })}>
            {texts.dismiss}
          </button>
        </p>
      </Show>
      <p class="log-summary">{summary()}</p>
      <span class="hidden" role="status">
        {announcement()}
      </span>
      <div class="log-body">
        <Show when={offersNewItems()}>
          <button
            type="button"
            class="primary"
            onClick={() => {
              scroller?.focus({ preventScroll: true });
              resume();
            }}
          >
            {texts.newItems(log().newCount)}
          </button>
        </Show>
        <LogList
          ref={(element) => {
            scroller = element;
          }}
          label={texts.list}
          rows={rows()}
          unloadedCount={unloadedCount()}
          onNearEnd={feed.loadMore}
          onReading={setReading}
          onScroll={place.track}
          target={place.target()}
          sectionOf={(row) => day(((isNested(row) && unfoldedGroup()) || row).atMs)}
        >
          {/* The casts are safe, because a group and an item never share a key. */}
          {(row) =>
            "items" in row() ? renderGroup(row as () => Group) : renderItem(row as () => LogItem)
          }
        </LogList>
      </div>
    </Panel>
  );
};
