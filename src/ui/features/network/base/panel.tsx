/** The frame of a panel, and the small components that all panels share. */

import { createUniqueId, type JSX, type ParentProps, Show } from "solid-js";
import type { MemoryTier } from "../../../../worker/protocol.ts";
import { type NetworkTexts, useNetworkTexts } from "./network-texts.ts";
import "./panel.css";

type PrincipleName = keyof NetworkTexts["page"]["principles"];

interface FrameProps extends ParentProps {
  readonly title: JSX.Element;
  readonly class?: string;
  /** Controls beside the title. */
  readonly controls?: JSX.Element;
}

/** A card that fills its container, and stacks its children below a title. */
export const Panel = (props: FrameProps) => {
  const id = createUniqueId();
  return (
    <section class={`network-panel ${props.class ?? ""}`} aria-labelledby={id}>
      <header>
        <h2 id={id}>{props.title}</h2>
        {props.controls}
      </header>
      {props.children}
    </section>
  );
};

/** Names a principle of the specification, followed by a sentence on how the panel shows it. */
export const Principle = (props: ParentProps<{ readonly name: PrincipleName }>) => (
  <p class="principle">
    <strong>{useNetworkTexts("page").principles[props.name]}</strong> {props.children}
  </p>
);

/** A dot in the colour of a category. The category must also be conveyed in text. */
export const CategoryDot = (props: { readonly category: MemoryTier }) => (
  <span class="category-dot" data-category={props.category} aria-hidden="true" />
);

/** Shows the error of a failed query, if there is one. */
export const QueryError = (props: { readonly error: string | undefined }) => (
  <Show when={props.error}>
    {(message) => (
      <p class="error" role="alert">
        {message()}
      </p>
    )}
  </Show>
);
