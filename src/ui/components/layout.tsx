/**
 * Layout containers: a dialog (also called a sheet), a page with sections, and a full-screen card.
 */

import { type JSX, type ParentProps, Show } from "solid-js";
import { createPageLayout, useViews } from "../navigation/navigation.tsx";
import { RefusalNotice } from "./refusal-notice.tsx";
import { Sheet, type SheetProps } from "./sheet.tsx";
import { InterceptionNotice } from "./site-notices.tsx";

/** A sheet with a route of its own, so the browser's Back button closes it too. */
export const Dialog = (props: Omit<SheetProps, "isPane" | "onClose">) => {
  const { closeSheets } = useViews();
  const { hasPane } = createPageLayout();
  return (
    <Sheet {...props} isPane={hasPane()} onClose={closeSheets}>
      {/* A modal dialog covers the page's own notice. */}
      <Show when={!hasPane()}>
        <InterceptionNotice />
        <RefusalNotice />
      </Show>
      {props.children}
    </Sheet>
  );
};

/**
 * A page with two children: its list, and a `.beside-list` element, whose place an open pane takes
 * on a wide screen. Its heading must have the id `page-title`.
 */
export const Page = (props: ParentProps<{ readonly class: string }>) => (
  <section class={`view ${props.class}`} aria-labelledby="page-title">
    {props.children}
  </section>
);

/** A heading and a card that replace the whole page, for example while no nara is running. */
export const CardScreen = (
  props: ParentProps<{ readonly title: string; readonly footer?: JSX.Element }>,
) => (
  <main class="splash">
    <div class="splash-card">
      <h1>{props.title}</h1>
      <InterceptionNotice />
      {props.children}
    </div>
    {props.footer}
  </main>
);

/** A section of a {@link Page}. */
export const PageSection = (
  props: ParentProps<{ readonly title: string; readonly help?: string }>,
) => (
  <section aria-label={props.title}>
    <h2>{props.title}</h2>
    <Show when={props.help}>{(help) => <p class="help">{help()}</p>}</Show>
    {props.children}
  </section>
);
