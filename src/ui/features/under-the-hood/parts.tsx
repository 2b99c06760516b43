/** The few shapes that the whole inspector is made of. */

import { createUniqueId, For, type JSX, type ParentProps, Show } from "solid-js";
import type { DropCount, TimelineEntry } from "../../../nara/view/view.ts";
import { Link } from "../../base/navigation.tsx";
import { usePage, useTexts } from "../../base/page-context.ts";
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
  /** The heading of each column, and what it shows of an item. The first column names the row. */
  readonly columns: readonly (readonly [string, (item: Item) => JSX.Element])[];
}

/** Nothing without items. A table that is too wide scrolls sideways. */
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
                {props.columns.map(([, cell], at) =>
                  at === 0 ? <th scope="row">{cell(item)}</th> : <td>{cell(item)}</td>,
                )}
              </tr>
            )}
          </For>
        </tbody>
      </table>
    </div>
  </Show>
);

/** How many messages or events were rejected, for each reason. */
export const DropTable = (props: { readonly drops: readonly DropCount[] }) => {
  const texts = useTexts("drops");
  const common = useTexts("common");
  return (
    <Table
      label={texts.title}
      items={props.drops.toSorted((one, other) => other.count - one.count)}
      columns={[
        [texts.reason, ({ reason }) => [texts.meanings[reason], <small>{reason}</small>]],
        [texts.count, ({ count }) => common.count(count)],
      ]}
    />
  );
};

/** An event in two lines, as a link to its sheet. @param props.children come before its time */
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

/** Why the nara did not answer a question. */
export const Trouble = (props: { readonly why: string | undefined }) => (
  <Show when={props.why}>{(why) => <p class="help trouble">{why()}</p>}</Show>
);
