/** Shows a long list in steps, because every creature costs time to draw. */

import { createMemo, createSignal, type JSX, on, Show } from "solid-js";
import { createCut } from "../base/cut.ts";
import { useTexts } from "../context/display-context.ts";

/** The number of items that one press adds. */
const stepSize = 100;

interface ShowMoreProps<Item> {
  readonly items: readonly Item[];
  /** The number of items that are shown at first. */
  readonly initialCount: number;
  /** The search that has selected the items. Another search starts another list. */
  readonly search?: string;
  /** Returns true for an item that is always shown. */
  isPinned?(item: Item): boolean;
  /** Renders the shown items as one element, in which each is a list item or a table row. */
  readonly children: (shown: () => readonly Item[]) => JSX.Element;
}

export const ShowMore = <Item extends { readonly name: string }>(props: ShowMoreProps<Item>) => {
  const texts = useTexts("common");
  const [askedCount, setAskedCount] = createSignal(0);
  const count = (): number => Math.max(props.initialCount, askedCount());
  const cut = createMemo(
    on(
      () => props.search,
      () => createCut<Item>(({ name }) => name),
    ),
  );
  const shown = createMemo(() => {
    const first = new Set(cut()(props.items, count()));
    return props.items.filter((item) => first.has(item) || props.isPinned?.(item));
  });
  const hiddenCount = (): number => props.items.length - shown().length;
  /** The button may disappear, so the focus moves to the first new item. */
  const showMore = (button: HTMLElement): void => {
    const [list, before] = [button.previousElementSibling, new Set(shown())];
    const hidden = props.items.flatMap((item, index) => (before.has(item) ? [] : index));
    setAskedCount(hidden[stepSize] ?? props.items.length + stepSize);
    const item = list?.querySelectorAll(":scope > li, tbody > tr")[hidden[0] ?? 0];
    item?.querySelector<HTMLElement>("a, button, summary")?.focus();
  };
  return (
    <>
      {props.children(shown)}
      <Show when={hiddenCount() > 0}>
        <button type="button" class="show-more" onClick={(event) => showMore(event.currentTarget)}>
          {texts.showMore(Math.min(hiddenCount(), stepSize))}
        </button>
      </Show>
    </>
  );
};
