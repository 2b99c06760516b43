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
import { CategoryFilter, type LogCategory, SearchField } from "./log-controls.tsx";
import { createLogFeed, emptyLog } from "./log-feed.ts";
import { type Group, groupItems } from "./log-groups.ts";
import { type LogItem, messagesKind, toRecalledItem } from "./log-items.ts";
import { LogList } from "./log-list.tsx";
import { GroupRow, ItemDetails, ItemRow } from "./log-rows.tsx";
import { matchesItem, parseSearch } from "./log-search.ts";
import type { LogWording } from "./log-wording.ts";
import "./log-panel.css";

/** The list changes at most this often, however busy the network is. */
const tickMs = 1000;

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

  const [searchText, setSearchText] = createSignal("");
  const [categories, setCategories] = createSignal<readonly LogCategory[]>([]);
  const filter = createMemo<LogFilter>(
    () => ({
      categories: categories().length > 0 ? categories() : undefined,
      nara: props.selection.nara,
      terms: parseSearch(searchText(), wording),
    }),
    {},
    { equals: (a, b) => JSON.stringify(a) === JSON.stringify(b) },
  );
  const isFiltered = (): boolean =>
    Boolean(filter().categories || filter().nara || filter().terms?.length);

  const [log, setLog] = createSignal(emptyLog);
  const items = createMemo(() => log().items);
  const loaded = createMemo(() => log().loaded);
  const [isPaused, setPaused] = createSignal(false);
  const [isReading, setReading] = createSignal(false);
  const [openGroup, setOpenGroup] = createSignal<string>();
  const feed = createLogFeed({
    fetchPage: (query) => source.request("recallEvents", [query]),
    matches: (item, filter) => matchesItem(item, filter, wording),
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
  const rows = createMemo(() => {
    const first = pinned();
    const cards = listSeenCards(source.view.postcards, source.view.me.name);
    // A search lists what it has found. A filter by nara finds only a part of a journey, which would
    // suggest a wrong outcome.
    const all = filter().terms?.length
      ? items()
      : groupItems(items(), filter().nara ? undefined : cards, isResident, openGroup());
    return first ? [first, ...all.filter(({ key }) => key !== first.key)] : all;
  });
  const nestedItems = createMemo((): readonly LogItem[] =>
    rows().flatMap((row) => (row.key === openGroup() && "items" in row ? row.items : [])),
  );
  const isUnfolded = createMemo(() =>
    rows().some(({ key }) => key === selectedKey() || key === openGroup()),
  );
  const mode = (): keyof typeof texts.modes => {
    if (isPaused()) return "paused";
    return items().length > 0 && (isReading() || isUnfolded()) ? "held" : "live";
  };
  const shownMode = (): keyof typeof texts.modes => {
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
      return isFiltered() ? 1 : Math.max(1, source.view.memory.held - log().storedCount);
    }),
  );

  const showNewest = (): void =>
    batch(() => {
      scroller?.scrollTo(0, 0);
      setOpenGroup(undefined);
      setClickedKeys([]);
      void feed.search(filter());
    });
  createEffect(on(filter, showNewest));
  const deselect = (): void => {
    if (selectedKey()) props.onSelect({ event: undefined });
  };
  createEffect(on(categories, deselect, { defer: true }));
  const resume = (): void => {
    setPaused(false);
    props.onSelect({ event: undefined });
    showNewest();
  };

  const summary = (): string => {
    if (loaded() === "nothing") return log().error === undefined ? texts.loading : "";
    if (items().length === 0 && categories().includes(messagesKind)) return texts.noMessages;
    if (items().length === 0) return isFiltered() ? texts.nothingFound : texts.empty;
    return isFiltered() ? texts.found(items().length, loaded() === "part") : "";
  };
  // Announce the result of a search once, and not again for each new event.
  const isEmpty = createMemo(() => items().length === 0);
  const announcement = createMemo(on([loaded, isEmpty], summary));

  const renderItem = (item: () => LogItem) => (
    <ItemRow
      item={item()}
      wording={wording}
      isNested={nestedItems().includes(item())}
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
      isOpen={group().key === openGroup()}
      onToggle={() => setOpenGroup(group().key === openGroup() ? undefined : group().key)}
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
          <SearchField onInput={deselect} onSearch={setSearchText} />
          <button type="button" onClick={() => (isPaused() ? resume() : setPaused(true))}>
            {isPaused() ? texts.resume : texts.pause}
          </button>
        </>
      }
    >
      <Principle name="derived">
        <Prose
          text={texts.principle(names.shownName(source.view.me.name), source.view.memory.held)}
        />
      </Principle>
      <CategoryFilter chosen={categories()} onChange={setCategories} />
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
