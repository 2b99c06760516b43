/** A virtualised log and the layout of its lines. Neither knows what the rows describe. */
import { createVirtualizer, defaultRangeExtractor, type Range } from "@tanstack/solid-virtual";
import {
  createEffect,
  createMemo,
  createSignal,
  For,
  type JSX,
  on,
  onCleanup,
  onMount,
  type ParentProps,
  Show,
} from "solid-js";
import type { EventCategory } from "../../../../worker/protocol.ts";
import { Boundary } from "../../../components/boundary.tsx";
import { useNetworkTexts } from "../base/network-texts.ts";
import { CategoryDot } from "../base/panel.tsx";
import "./log-list.css";

/** The row at the top of the list, and how far it is scrolled out of view. */
export interface ListPosition<Row> {
  readonly row: Row;
  readonly offsetPx: number;
}

interface LogListProps<Row> {
  readonly label: string;
  /** Newest first. A row keeps its DOM nodes as long as it keeps its key. */
  readonly rows: readonly Row[];
  /** An estimate of the older rows that are not loaded yet, for which space is reserved. */
  readonly unloadedCount?: number;
  readonly onNearEnd?: () => void;
  /** Reports whether the list is scrolled, under the mouse, or has the keyboard focus. */
  readonly onReading?: (isReading: boolean) => void;
  /** Reports the position after each scroll. It is undefined at the top. */
  readonly onScroll?: (position: ListPosition<Row> | undefined) => void;
  /** Each new value is scrolled to, as soon as the list is visible. */
  readonly target?: ListPosition<Row> | undefined;
  /** Returns the heading of the section that a row is in. */
  readonly sectionOf?: (row: Row) => string;
  /** Receives the element that scrolls. */
  readonly ref?: (scroller: HTMLElement) => void;
  readonly children: (row: () => Row) => JSX.Element;
}

const estimatedRowPx = 42;
/** Firefox cannot lay out elements that are taller than 17 895 697 px. */
const maxReservedPx = 4_000_000;
const prefetchedRows = 10;

/**
 * Scrolls at once for Home and End. The browser would animate that, and stop halfway when the
 * virtualiser corrects the position for a row that it has just measured.
 */
const jumpToEdge: JSX.EventHandler<HTMLElement, KeyboardEvent> = (event) => {
  const { key, altKey, shiftKey, currentTarget: scroller } = event;
  if ((key !== "Home" && key !== "End") || altKey || shiftKey) return;
  event.preventDefault();
  scroller.scrollTop = key === "Home" ? 0 : scroller.scrollHeight;
};

export const LogList = <Row extends { readonly key: string }>(props: LogListProps<Row>) => {
  const [scroller, setScroller] = createSignal<HTMLElement | null>(null);
  const [isScrolled, setScrolled] = createSignal(false);
  const [isHovered, setHovered] = createSignal(false);
  const [keyboardFocus, setKeyboardFocus] = createSignal<Element>();
  createEffect(() =>
    props.onReading?.(isScrolled() || isHovered() || keyboardFocus() !== undefined),
  );

  // The virtualiser recomputes its layout only when it gets new functions.
  const keyAt = createMemo(() => {
    const { rows } = props;
    return (index: number) => rows[index]?.key ?? index;
  });
  const rangeWithFocus = createMemo(() => {
    const focused = Number(keyboardFocus()?.closest<HTMLElement>("[data-index]")?.dataset.index);
    return (range: Range) =>
      [...new Set([...defaultRangeExtractor(range), focused])]
        .filter((index) => index < range.count)
        .sort((a, b) => a - b);
  });
  const virtualizer = createVirtualizer({
    getScrollElement: scroller,
    estimateSize: () => estimatedRowPx,
    overscan: 2,
    get count() {
      return props.rows.length;
    },
    get getItemKey() {
      return keyAt();
    },
    get rangeExtractor() {
      return rangeWithFocus();
    },
    get paddingEnd() {
      return Math.min((props.unloadedCount ?? 0) * estimatedRowPx, maxReservedPx);
    },
  });
  const slots = createMemo(
    () =>
      new Map(
        virtualizer.getVirtualItems().flatMap(({ index, start }) => {
          const row = props.rows[index];
          return row ? [[row.key, { row, index, start }] as const] : [];
        }),
      ),
  );
  createEffect(() => {
    const last = virtualizer.getVirtualItems().at(-1);
    if (last && last.index + prefetchedRows >= props.rows.length) props.onNearEnd?.();
  });

  const [position, setPosition] = createSignal<ListPosition<Row>>();
  const trackPosition = (): void => {
    const topPx = scroller()?.scrollTop ?? 0;
    const item = topPx >= 1 ? virtualizer.getVirtualItemForOffset(topPx) : undefined;
    const row = item && props.rows[item.index];
    setScrolled(topPx >= 1);
    setPosition(row && { row, offsetPx: topPx - item.start });
    props.onScroll?.(position());
  };
  const scrollTo = ({ row, offsetPx }: ListPosition<Row>): void => {
    const index = props.rows.findIndex(({ key }) => key === row.key);
    virtualizer.getTotalSize();
    const [element, item] = [scroller(), virtualizer.measurementsCache[index]];
    if (element && item && Math.abs(element.scrollTop - item.start - offsetPx) >= 1)
      element.scrollTop = item.start + offsetPx;
    trackPosition();
  };
  const isVisible = createMemo(() => slots().size > 0);
  let reached: ListPosition<Row> | undefined;
  createEffect(
    on([() => props.target, isVisible], ([target]) => {
      if (target === undefined || target === reached || !isVisible()) return;
      reached = target;
      // The virtualiser corrects the position when it first measures a row that is partly above it.
      scrollTo({ ...target, offsetPx: 0 });
      requestAnimationFrame(() =>
        requestAnimationFrame(() => target === props.target && scrollTo(target)),
      );
    }),
  );
  // Rows that come or go above must not move the one that is being read.
  createEffect(
    on(
      () => props.rows,
      (rows, before) => {
        const top = position();
        if (!top || !scroller()?.scrollTop) return;
        const indexIn = (list = rows) => list.findIndex(({ key }) => key === top.row.key);
        if (before && indexIn(before) >= 0 && indexIn(before) !== indexIn()) scrollTo(top);
      },
    ),
  );
  const headingAt = (index: number): string | undefined => {
    const [above, own] = [props.rows[index - 1], props.rows[index]].map(
      (row) => row && props.sectionOf?.(row),
    );
    return own === above ? undefined : own;
  };

  /** The log is a single tab stop. The arrow keys move between rows with a `tabindex`. */
  const moveFocus: JSX.EventHandler<HTMLElement, KeyboardEvent> = (event) => {
    if (event.key !== "ArrowDown" && event.key !== "ArrowUp") return;
    const current = event.target.closest<HTMLElement>("[data-index]")?.dataset.index;
    const step = event.key === "ArrowDown" ? 1 : -1;
    const next = current === undefined ? virtualizer.range?.startIndex : Number(current) + step;
    const row = event.currentTarget.querySelector<HTMLElement>(`[data-index="${next}"] [tabindex]`);
    if (row === null) return;
    event.preventDefault();
    row.focus();
  };

  const renderSlot = (key: string) => (
    <Show when={slots().get(key)}>
      {(slot) => {
        let element!: HTMLLIElement;
        const row = createMemo(() => slot().row);
        // Measure once all new rows are complete. Otherwise each of them would force a layout.
        onMount(() =>
          queueMicrotask(() => element.isConnected && virtualizer.measureElement(element)),
        );
        onCleanup(() => {
          virtualizer.measureElement(null);
          // The virtualiser would otherwise keep the height of every row that has streamed past.
          if (!isScrolled()) virtualizer.itemSizeCache.delete(key);
          // Not every browser fires `focusout` for a removed element.
          if (element.contains(keyboardFocus() ?? null)) setKeyboardFocus(undefined);
        });
        return (
          <li
            ref={element}
            data-index={slot().index}
            aria-posinset={slot().index + 1}
            aria-setsize={props.unloadedCount ? -1 : props.rows.length}
            style={{ top: `${slot().start}px` }}
          >
            <Show when={headingAt(slot().index)}>
              {(heading) => <h3 class="log-heading">{heading()}</h3>}
            </Show>
            <Boundary>{props.children(row)}</Boundary>
          </li>
        );
      }}
    </Show>
  );

  return (
    <div
      class="log-list"
      role="log"
      // A busy log would flood a screen reader, and so would the rows that scrolling renders.
      aria-live="off"
      aria-label={props.label}
      tabindex="0"
      ref={(element) => {
        props.ref?.(element);
        onMount(() => setScroller(element));
      }}
      onScroll={trackPosition}
      onKeyDown={(event) => {
        moveFocus(event);
        jumpToEdge(event);
      }}
      onPointerMove={() => setHovered(true)}
      onPointerLeave={() => setHovered(false)}
      onFocusIn={({ target }) =>
        setKeyboardFocus(target.matches(":focus-visible") ? target : undefined)
      }
      onFocusOut={() => setKeyboardFocus(undefined)}
    >
      <Show when={props.sectionOf && position()}>
        {(top) => (
          <div class="log-current" aria-hidden="true">
            <p class="log-heading">{props.sectionOf?.(top().row)}</p>
          </div>
        )}
      </Show>
      <ul style={{ height: `${virtualizer.getTotalSize()}px` }}>
        <For each={[...slots().keys()]}>{renderSlot}</For>
      </ul>
    </div>
  );
};

interface LogLineProps extends ParentProps {
  readonly time: JSX.Element;
  readonly category: EventCategory | undefined;
  /** A face or an icon. */
  readonly picture: JSX.Element;
  readonly note?: JSX.Element;
}

/** One line of a log. Its children are the sentence. */
export const LogLine = (props: LogLineProps) => {
  const { tiers } = useNetworkTexts("page");
  return (
    <span class="log-line">
      <span class="log-time">{props.time}</span>
      <Show when={props.category} fallback={<span class="category-dot" />}>
        {(category) => (
          <>
            <CategoryDot category={category()} />
            <span class="hidden">{tiers[category()]}</span>
          </>
        )}
      </Show>
      {props.picture}
      <span class="log-words">
        <span class="log-sentence">{props.children}</span>{" "}
        <span class="log-note">{props.note}</span>
      </span>
    </span>
  );
};
