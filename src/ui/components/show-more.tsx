/** Shows a long list in steps, because every creature costs time to draw. */
import { createMemo, createSignal, type JSX, Show } from "solid-js";
import { useTexts } from "../context/display-context.ts";

/** The number of items that one press adds. */
const stepSize = 100;

interface ShowMoreProps<Item> {
  readonly items: readonly Item[];
  /** The number of items that are shown at first. */
  readonly initialCount: number;
  /** Returns true for an item that is always shown. */
  isPinned?(item: Item): boolean;
  /** Renders the shown items as one element, in which each is a list item or a table row. */
  readonly children: (shown: () => readonly Item[]) => JSX.Element;
}

export const ShowMore = <Item,>(props: ShowMoreProps<Item>) => {
  const texts = useTexts("common");
  const [addedCount, setAddedCount] = createSignal(0);
  const count = (): number => props.initialCount + addedCount();
  const shown = createMemo(() =>
    props.items.filter((item, index) => index < count() || props.isPinned?.(item)),
  );
  const hiddenCount = (): number => props.items.length - shown().length;
  /** The button may disappear, so the focus moves to the first new item. */
  const showMore = (button: HTMLElement): void => {
    const [list, first] = [button.previousElementSibling, count()];
    setAddedCount(addedCount() + stepSize);
    const item = list?.querySelectorAll(":scope > li, tbody > tr")[first];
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
