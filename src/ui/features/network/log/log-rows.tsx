/** Draws the rows of the event log, and the details into which an item unfolds. */
import { For, type ParentProps, Show } from "solid-js";
import type { EventView } from "../../../../app/view/view.ts";
import type { TracedOrigin } from "../../../../nara/runtime/trace.ts";
import { categoryOfKind } from "../../../../worker/protocol.ts";
import { Face } from "../../../components/creature.tsx";
import { NamesIn, PlainNamesIn } from "../../../components/nara-name.tsx";
import { Time } from "../../../components/time.tsx";
import { useDisplay } from "../../../context/display-context.ts";
import { isNotableOwnIdea } from "../../../naras/names.ts";
import { withJoke } from "../../../naras/spoken-lines.ts";
import { useNetworkTexts } from "../base/network-texts.ts";
import { categoryOf, type LoggedEvent, type LogItem, type Run } from "./log-items.ts";
import { LogLine } from "./log-list.tsx";
import {
  describeEffect,
  describeItem,
  describeOutcome,
  describeRoute,
  describeSignature,
  explainDrop,
  type LogWording,
} from "./log-wording.ts";

interface DisclosureProps {
  readonly isOpen: boolean;
  readonly onToggle: () => void;
}

interface ItemProps {
  readonly item: LogItem;
  readonly wording: LogWording;
}

export const RunRow = (props: DisclosureProps & { readonly run: Run }) => {
  const texts = useNetworkTexts("log");
  const pings = () => props.run.items.filter(({ event }) => event?.kind === "ping").length;
  return (
    <div class="log-row">
      <button
        type="button"
        tabindex="-1"
        aria-expanded={props.isOpen}
        onClick={() => props.onToggle()}
      >
        <LogLine
          time={<RowTime atMs={props.run.atMs} />}
          category={categoryOfKind[pings() > 0 ? "ping" : "social"]}
          picture={
            <svg class="log-pulse" viewBox="0 0 28 28" aria-hidden="true">
              <path d="M6 14h4l2.5-5 3 10 2.5-5h4" />
            </svg>
          }
          note={<span class="log-chevron" />}
        >
          <span class="soft">{texts.run(pings(), props.run.items.length - pings())}</span>
        </LogLine>
      </button>
    </div>
  );
};

/** The row of one item. Its children are rendered only while it is unfolded. */
export const ItemRow = (props: ParentProps<DisclosureProps & ItemProps>) => (
  <div class="log-row" classList={{ unfolded: props.isOpen }} data-outcome={props.item.outcome}>
    <button
      type="button"
      tabindex="-1"
      aria-expanded={props.isOpen}
      onClick={() => props.onToggle()}
    >
      <LogLine
        time={<RowTime atMs={props.item.atMs} />}
        category={categoryOf(props.item.event)}
        picture={
          <Face
            name={props.item.event?.signed === false ? undefined : narasOf(props.item)[0]}
            size={28}
          />
        }
        note={<PlainNamesIn text={describeOutcome(props.item, props.wording)} />}
      >
        <NamesIn text={describeItem(props.item, props.wording)} among={narasOf(props.item)} />
      </LogLine>
    </button>
    <Show when={props.isOpen}>{props.children}</Show>
  </div>
);

interface DetailsProps extends ItemProps {
  /** What the nara knows about a stored event: null if nothing, and undefined until it responds. */
  readonly explanation: EventView | null | undefined;
  readonly copies: readonly TracedOrigin[];
  readonly onSelectNara: (name: string) => void;
}

export const ItemDetails = (props: DetailsProps) => {
  const { catalogue, names } = useDisplay();
  const texts = useNetworkTexts("log");
  const effects = (): readonly string[] => {
    const { item, explanation, wording } = props;
    if (item.outcome !== "stored") return [explainDrop(item, wording)];
    if (explanation === undefined) return ["…"];
    if (explanation === null) return [texts.effects.forgotten];
    if (explanation.effects.length === 0) return [texts.effects.none];
    return explanation.effects.map((effect) => describeEffect(effect, wording));
  };
  const route = ({ item, copies, wording }: DetailsProps): string =>
    item.event === undefined
      ? texts.transports[item.message.transport]
      : describeRoute(item.event.arrival, copies, wording);
  const remark = (event: LoggedEvent): string => {
    if (event.action === "stamp") return event.icon;
    if (event.action !== "tease") return event.detail;
    const joke = texts.quote(withJoke(catalogue.jokes, event));
    return event.signed && isNotableOwnIdea(event, names.kindOf)
      ? catalogue.diary.ownIdea(joke)
      : joke;
  };
  const sentAtMs = () => props.item.event?.atMs ?? props.item.atMs;
  return (
    <div class="log-details">
      <Show when={props.item.outcome !== "rejected" && remark(props.item.event)}>
        {(text) => (
          <p class="log-remark">
            <NamesIn text={text()} among={narasOf(props.item)} />
          </p>
        )}
      </Show>
      <dl>
        <Show when={props.item.event}>
          {(event) => (
            <Fact
              name={texts.facts.signature}
              values={[
                props.item.outcome === "ignored" && !event().signed
                  ? texts.signatures.unchecked
                  : describeSignature(event(), props.explanation?.vouchers ?? [], props.wording),
              ]}
            />
          )}
        </Show>
        <Fact name={texts.facts.route} values={[route(props)]} />
        <Fact name={texts.facts.effect} values={effects()} />
        <Show
          when={
            props.explanation?.effects.some(({ belief }) => belief === "clout") && props.explanation
          }
        >
          {(event) => (
            <Fact
              name={texts.facts.fades}
              values={[texts.halfLife(catalogue.common.duration(event().cloutHalfLifeS * 1000))]}
            />
          )}
        </Show>
        <dt>{texts.facts.date}</dt>
        <dd>
          <Time atMs={sentAtMs()}>{catalogue.dates.dateAndTime(sentAtMs())}</Time>
        </dd>
      </dl>
      <div class="log-actions">
        <For each={narasOf(props.item).filter(names.isKnown)}>
          {(name) => (
            <button type="button" class="link" onClick={() => props.onSelectNara(name)}>
              <PlainNamesIn text={texts.select(names.shownName(name))} />
            </button>
          )}
        </For>
      </div>
      <Show when={props.item.event?.source ?? props.explanation?.source}>
        {(source) => (
          <details>
            <summary>{texts.source}</summary>
            <pre>
              <code translate="no">{source()}</code>
            </pre>
          </details>
        )}
      </Show>
    </div>
  );
};

const Fact = (props: { readonly name: string; readonly values: readonly string[] }) => (
  <>
    <dt>{props.name}</dt>
    <For each={props.values}>
      {(value) => (
        <dd>
          <PlainNamesIn text={value} />
        </dd>
      )}
    </For>
  </>
);

const dayMs = 86_400_000;

/** Shows the time of day or, after a day, the date. */
const RowTime = (props: { readonly atMs: number }) => {
  const { now, catalogue } = useDisplay();
  return (
    <Time atMs={props.atMs}>
      {now() - props.atMs < dayMs
        ? catalogue.dates.timeWithSeconds(props.atMs)
        : catalogue.dates.shortDate(props.atMs)}
    </Time>
  );
};

/** Returns the naras that an item mentions, starting with its author. */
function narasOf(item: LogItem): readonly string[] {
  const names =
    item.event === undefined ? [item.message.peer] : [item.event.actor, item.event.target];
  return [...new Set(names)].flatMap((name) => name || []);
}
