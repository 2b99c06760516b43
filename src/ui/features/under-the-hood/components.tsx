/** The layout components that all tabs of the inspector dialog ("Under the hood") share. */

import { createUniqueId, For, type JSX, type ParentProps, Show } from "solid-js";
import type { DropCount, TimelineEntry } from "../../../app/view/view.ts";
import { useTexts } from "../../base/display-context.ts";
import { Link } from "../../base/navigation.tsx";
import { usePage } from "../../base/page-context.ts";
import { withJoke } from "../../base/spoken-lines.ts";
import { NamesIn, PlainNamesIn } from "../../components/nara-name.tsx";
import { Time } from "../../components/time.tsx";
import "./hood.css";

interface SectionProps extends ParentProps {
  readonly title: string;
  readonly help?: string;
}

export const Section = (props: SectionProps) => {
  const id = createUniqueId();
  return (
    <section class="stack" aria-labelledby={id}>
      <h3 id={id}>{props.title}</h3>
      <Show when={props.help}>{(help) => <p class="help">{help()}</p>}</Show>
      {props.children}
    </section>
  );
};

/** One entry of a `<dl class="facts">`. */
export const Fact = (props: ParentProps<{ readonly name: string }>) => (
  <div>
    <dt>{props.name}</dt>
    <dd>{props.children}</dd>
  </div>
);

interface TableProps<Item> {
  readonly label: string;
  readonly items: readonly Item[];
  /**
   * For each column, its heading and a function that renders its cell. The first column is the row
   * header.
   */
  readonly columns: readonly (readonly [string, (item: Item) => JSX.Element])[];
}

/**
 * Renders a table, or nothing if there are no items. A table that is too wide scrolls horizontally.
 */
export const Table = <Item,>(props: TableProps<Item>) => (
  <Show when={props.items.length > 0}>
    <div class="table" tabindex="0">
      <table aria-label={props.label}>
        <thead>
          <tr>
            {props.columns.map(([heading]) => (
              <th scope="col">{heading}</th>
            ))}
          </tr>
        </thead>
        <tbody>
          <For each={props.items}>
            {(item) => (
              <tr>
                {props.columns.map(([, cell], index) =>
                  index === 0 ? <th scope="row">{cell(item)}</th> : <td>{cell(item)}</td>,
                )}
              </tr>
            )}
          </For>
        </tbody>
      </table>
    </div>
  </Show>
);

/** Shows the number of dropped messages or events for each reason. */
export const DropTable = (props: { readonly drops: readonly DropCount[] }) => {
  const texts = useTexts("drops");
  const common = useTexts("common");
  return (
    <Table
      label={texts.title}
      items={props.drops.toSorted((a, b) => b.count - a.count)}
      columns={[
        [texts.reason, ({ reason }) => [texts.meanings[reason], <small>{reason}</small>]],
        [texts.count, ({ count }) => common.count(count)],
      ]}
    />
  );
};

/**
 * Renders an event in two lines, as a link to its dialog.
 *
 * @param props.children content to show before the event's time.
 */
export const EventRow = (props: ParentProps<{ readonly entry: TimelineEntry }>) => {
  const { now, catalogue } = usePage();
  return (
    <Link view="event" subject={props.entry.id} class="event-row">
      <span aria-hidden="true">{props.entry.icon}</span>
      <NamesIn text={props.entry.text} />
      <small>
        {props.children}
        <Time atMs={props.entry.atMs}>{catalogue.common.timeAgo(now(), props.entry.atMs)}</Time>
        {props.entry.signed || ` · ${catalogue.event.unsigned}`}
        <bdi>
          <PlainNamesIn
            text={props.entry.detail ? ` · ${withJoke(catalogue.jokes, props.entry)}` : ""}
          />
        </bdi>
      </small>
    </Link>
  );
};

/** Shows the error of a failed query, if there is one. */
export const QueryError = (props: { readonly error: string | undefined }) => (
  <Show when={props.error}>{(message) => <p class="help error">{message()}</p>}</Show>
);
