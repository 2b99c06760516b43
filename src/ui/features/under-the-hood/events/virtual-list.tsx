/**
 * A list of any length that renders only the visible rows. All rows have the height `--row`
 * (hood.css), so the position of each row is known without measuring it.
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
} from "solid-js";
import { useTexts } from "../../../base/page-context.ts";
import { Part } from "../../../components/part.tsx";
import { possibleRows, visibleRows } from "./visible-rows.ts";

interface VirtualListProps {
  readonly label: string;
  readonly total: number;
  /** When this value changes, the list scrolls back to the top. */
  readonly resetOn: unknown;
  /** Called with the index of the last visible row. */
  readonly onScrolledTo: (last: number) => void;
  readonly children: (index: number) => JSX.Element;
}

export const VirtualList = (props: VirtualListProps) => {
  const texts = useTexts("eventList");
  let scroller!: HTMLElement;
  let sampleRow!: HTMLDivElement;
  const [topPx, setTopPx] = createSignal(0);
  const [heightPx, setHeightPx] = createSignal(0);
  const [rowPx, setRowPx] = createSignal(0);
  const [focused, setFocused] = createSignal(-1);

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

  const rowOf = (target: EventTarget | null): number => {
    const row = target instanceof Element ? target.closest<HTMLElement>("[data-row]") : null;
    return row === null ? -1 : Number(row.dataset.row);
  };

  return (
    <section
      class="virtual-list"
      aria-label={props.label}
      tabindex="0"
      ref={scroller}
      onScroll={() => setTopPx(scroller.scrollTop)}
      onFocusIn={({ target }) => setFocused(rowOf(target))}
      onFocusOut={() => setFocused(-1)}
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
              <Part>{props.children(index)}</Part>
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
