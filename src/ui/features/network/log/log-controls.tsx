/** The search field and the category filter of the event log. */

import { createEffect, For, onCleanup } from "solid-js";
import { type EventCategory, eventCategories } from "../../../../worker/protocol.ts";
import { useNetworkTexts } from "../base/network-texts.ts";
import { CategoryDot } from "../base/panel.tsx";
import { messagesKind } from "./log-items.ts";

const debounceMs = 250;
export const maxSearchLength = 200;

interface SearchFieldProps {
  readonly value: string;
  /** Called immediately, for each edit. */
  readonly onInput: () => void;
  /** Called after a pause in typing, when the user may already have clicked on something else. */
  readonly onSearch: (text: string) => void;
}

export const SearchField = (props: SearchFieldProps) => {
  const texts = useNetworkTexts("log");
  let timer: number | undefined;
  onCleanup(() => clearTimeout(timer));
  let field!: HTMLInputElement;
  createEffect(() => {
    const { value } = props;
    // What the user is typing is newer.
    if (timer === undefined && field.value !== value) field.value = value;
  });
  return (
    <input
      ref={field}
      type="search"
      dir="auto"
      maxlength={maxSearchLength}
      aria-label={texts.searchLabel}
      placeholder={texts.search}
      autocomplete="off"
      autocapitalize="off"
      spellcheck={false}
      onInput={() => {
        props.onInput();
        clearTimeout(timer);
        timer = window.setTimeout(() => {
          timer = undefined;
          props.onSearch(field.value);
        }, debounceMs);
      }}
    />
  );
};

export type LogCategory = EventCategory | typeof messagesKind;

/** Reads the categories of a selection, and ignores unknown ones. */
export const parseCategories = (text = ""): readonly LogCategory[] =>
  ([...eventCategories, messagesKind] as const).filter((name) => text.split(" ").includes(name));

export const CategoryFilter = (props: {
  readonly chosen: readonly LogCategory[];
  readonly onChange: (chosen: readonly LogCategory[]) => void;
}) => {
  const texts = useNetworkTexts("log");
  const { tiers } = useNetworkTexts("page");
  const toggle = (category: LogCategory): void =>
    props.onChange(
      props.chosen.includes(category)
        ? props.chosen.filter((other) => other !== category)
        : [...props.chosen, category],
    );
  return (
    <fieldset class="log-categories" aria-label={texts.categories}>
      <For each={eventCategories}>
        {(category) => (
          <button
            type="button"
            aria-pressed={props.chosen.includes(category)}
            onClick={[toggle, category]}
          >
            <CategoryDot category={category} />{" "}
            {category === "ping" ? texts.routine : tiers[category]}
          </button>
        )}
      </For>
      <button
        type="button"
        aria-pressed={props.chosen.includes(messagesKind)}
        onClick={[toggle, messagesKind]}
      >
        {texts.messages}
      </button>
    </fieldset>
  );
};
