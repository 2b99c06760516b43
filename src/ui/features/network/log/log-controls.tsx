/** The search field and the category filter of the event log. */
import { For, onCleanup } from "solid-js";
import { type EventCategory, eventCategories } from "../../../../worker/protocol.ts";
import { useNetworkTexts } from "../base/network-texts.ts";
import { CategoryDot } from "../base/panel.tsx";

const debounceMs = 250;

export const SearchField = (props: { readonly onSearch: (text: string) => void }) => {
  const texts = useNetworkTexts("log");
  let timer: number | undefined;
  onCleanup(() => clearTimeout(timer));
  return (
    <input
      type="search"
      dir="auto"
      maxlength="200"
      aria-label={texts.searchLabel}
      placeholder={texts.search}
      autocomplete="off"
      autocapitalize="off"
      spellcheck={false}
      onInput={({ currentTarget }) => {
        clearTimeout(timer);
        timer = window.setTimeout(props.onSearch, debounceMs, currentTarget.value);
      }}
    />
  );
};

export const CategoryFilter = (props: {
  readonly chosen: readonly EventCategory[];
  readonly onChange: (chosen: readonly EventCategory[]) => void;
}) => {
  const { categories } = useNetworkTexts("page");
  const toggle = (category: EventCategory): void =>
    props.onChange(
      props.chosen.includes(category)
        ? props.chosen.filter((other) => other !== category)
        : [...props.chosen, category],
    );
  return (
    <fieldset class="log-categories" aria-label={useNetworkTexts("log").categories}>
      <For each={eventCategories}>
        {(category) => (
          <button
            type="button"
            aria-pressed={props.chosen.includes(category)}
            onClick={[toggle, category]}
          >
            <CategoryDot category={category} /> {categories[category]}
          </button>
        )}
      </For>
    </fieldset>
  );
};
