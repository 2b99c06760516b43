/** Draws the rows of the event log, and the details into which an item unfolds. */

import { createMemo, createSignal, For, type ParentProps, Show } from "solid-js";
import { Dynamic } from "solid-js/web";
import { type Activity, namesOf } from "../../../../app/activity/activity.ts";
import type { Journey } from "../../../../app/activity/journeys.ts";
import type { EventView } from "../../../../app/view/view.ts";
import { joined, plain, type ShownText } from "../../../../locales/phrase.ts";
import { hasQuips } from "../../../../nara/events/quips.ts";
import type { TracedOrigin } from "../../../../nara/runtime/trace.ts";
import { categoryOf } from "../../../../worker/protocol.ts";
import { Face } from "../../../components/creature.tsx";
import { Prose } from "../../../components/nara-name.tsx";
import { Time } from "../../../components/time.tsx";
import { useDisplay } from "../../../context/display-context.ts";
import { useNetworkTexts } from "../base/network-texts.ts";
import type { PanelProps } from "../base/source.ts";
import type { Group } from "./log-groups.ts";
import { type LogItem, narasOf } from "./log-items.ts";
import { LogLine } from "./log-list.tsx";
import {
  describeEffect,
  describeRoute,
  describeRow,
  describeSignature,
  describeTime,
  explainDrop,
  type LogWording,
  remarkOn,
} from "./log-wording.ts";

interface DisclosureProps {
  readonly isOpen: boolean;
  readonly onToggle: () => void;
}

interface ItemProps {
  readonly item: LogItem;
  readonly wording: LogWording;
}

interface GroupProps extends DisclosureProps {
  readonly group: Group;
  readonly wording: LogWording;
}

/** The row of a happening. Its events follow it as rows of their own while it is open. */
export const GroupRow = (props: GroupProps) => {
  const { texts, names } = props.wording;
  const words = createMemo(() => describeRow(props.group, props.wording));
  const describeStops = ({ summary: { actor }, route }: Journey): ShownText => {
    if (route === undefined) return texts.unknownRoute;
    // A carrier knows the route only up to itself.
    const rest = route.at(-1) === actor ? [] : [plain("…")];
    return joined([...[actor, ...route].map(names.shownName), ...rest], " → ");
  };
  return (
    <div class="log-row">
      <button
        type="button"
        tabindex="-1"
        aria-expanded={props.isOpen}
        onClick={() => props.onToggle()}
      >
        <LogLine
          time={<RowTime atMs={props.group.atMs} wording={props.wording} />}
          category={categoryOf(props.group.lead.event)}
          picture={<Face name={faceOfGroup(props.group)} size={28} />}
          note={
            <>
              <Prose text={words().note} /> <span class="log-chevron" />
            </>
          }
        >
          <Prose boldNames text={words().sentence} />
        </LogLine>
      </button>
      <Show when={props.isOpen && props.group.journey}>
        {(journey) => (
          <div class="log-details">
            <dl>
              <Fact name={texts.facts.route} values={[describeStops(journey())]} />
            </dl>
          </div>
        )}
      </Show>
    </div>
  );
};

/** The row of one item. Its children are rendered only while it is unfolded. */
export const ItemRow = (
  props: ParentProps<DisclosureProps & ItemProps & { readonly isNested: boolean }>,
) => {
  const words = createMemo(() => describeRow(props.item, props.wording));
  return (
    <div
      class="log-row"
      classList={{ unfolded: props.isOpen, nested: props.isNested }}
      data-outcome={props.item.outcome}
    >
      <button
        type="button"
        tabindex="-1"
        aria-expanded={props.isOpen}
        onClick={() => props.onToggle()}
      >
        <LogLine
          time={<RowTime atMs={props.item.atMs} wording={props.wording} />}
          category={props.item.event && categoryOf(props.item.event)}
          picture={
            <Face name={props.item.event ? faceOf(props.item.event) : senderOf(props)} size={28} />
          }
          note={<Prose text={words().note} />}
        >
          <Prose boldNames text={words().sentence} />
          <Show when={words().quote}>
            {(quote) => (
              <>
                {" "}
                <span class="log-quote">
                  <Prose text={quote()} />
                </span>
              </>
            )}
          </Show>
        </LogLine>
      </button>
      <Show when={props.isOpen}>{props.children}</Show>
    </div>
  );
};

interface DetailsProps extends ItemProps {
  /** What the nara knows about a stored event: null if nothing, and undefined until it responds. */
  readonly explanation: EventView | null | undefined;
  readonly copies: readonly TracedOrigin[];
  readonly WrittenReason: PanelProps["WrittenReason"];
  readonly onSelectNara: (name: string) => void;
}

export const ItemDetails = (props: DetailsProps) => {
  const { catalogue, names } = useDisplay();
  const texts = useNetworkTexts("log");
  const effects = (): readonly ShownText[] => {
    const { item, explanation, wording } = props;
    if ("reason" in item) return [explainDrop(item, wording)];
    if (explanation === undefined) return ["…"];
    if (explanation === null) return [texts.effects.forgotten];
    const isScripted =
      explanation.type === "tease" && names.kindOf(explanation.actor) === "resident";
    if (explanation.effects.length === 0) return [texts.effects[isScripted ? "scripted" : "none"]];
    return explanation.effects.map((effect) => describeEffect(effect, wording));
  };
  const route = ({ item, copies, wording }: DetailsProps): ShownText =>
    item.event === undefined
      ? texts.transports[item.message.transport]
      : describeRoute(item.event.arrival, copies, wording);
  const remark = ({ item: { outcome, event }, wording }: DetailsProps) =>
    outcome !== "rejected" && event && remarkOn(event, wording);
  const sentAtMs = () => props.item.event?.atMs ?? props.item.atMs;
  /** Returns the event if its reason is its author's own text. A rejected one may be forged. */
  const withWrittenReason = ({ item: { outcome, event } }: DetailsProps) =>
    outcome !== "rejected" &&
    event !== undefined &&
    "reason" in event &&
    (event.foldedReason !== undefined || (event.reason !== "" && !hasQuips(event.reason))) &&
    event;
  // The JSON contains any folded text, so it is not in the document until the user asks for it.
  const [isSourceOpen, setSourceOpen] = createSignal(false);
  return (
    <div class="log-details">
      <Show when={withWrittenReason(props)}>
        {(event) => <Dynamic component={props.WrittenReason} activity={event()} />}
      </Show>
      <Show when={remark(props)}>
        {(text) => (
          <p class="log-remark">
            <Prose boldNames text={text()} />
          </p>
        )}
      </Show>
      <dl>
        <Show when={props.item.event}>
          {(event) => (
            <Fact
              name={texts.facts.signature}
              values={[
                props.item.outcome === "ignored" && event().isHearsay
                  ? texts.signatures.unchecked
                  : describeSignature(event(), props.explanation?.vouchers ?? [], props.wording),
              ]}
            />
          )}
        </Show>
        <Fact name={texts.facts.route} values={[route(props)]} />
        <Show when={props.item.event || "reason" in props.item}>
          <Fact name={texts.facts.effect} values={effects()} />
        </Show>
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
              <Prose text={texts.select(names.shownName(name))} />
            </button>
          )}
        </For>
      </div>
      <Show when={props.item.event?.source ?? props.explanation?.source}>
        {(source) => (
          <details onToggle={({ currentTarget }) => setSourceOpen(currentTarget.open)}>
            <summary>{texts.source}</summary>
            <pre>
              <code translate="no">{isSourceOpen() && source()}</code>
            </pre>
          </details>
        )}
      </Show>
    </div>
  );
};

const Fact = (props: { readonly name: string; readonly values: readonly ShownText[] }) => (
  <>
    <dt>{props.name}</dt>
    <For each={props.values}>
      {(value) => (
        <dd>
          <Prose text={value} />
        </dd>
      )}
    </For>
  </>
);

const RowTime = (props: { readonly atMs: number; readonly wording: LogWording }) => (
  <Time atMs={props.atMs}>{describeTime(props.atMs, props.wording)}</Time>
);

const senderOf = ({ item, wording }: ItemProps): string | undefined =>
  item.outcome === "sent" ? wording.me.name : narasOf(item)[0];

/** Hearsay gets no face, because a face suggests authorship. */
const faceOf = (activity: Activity): string | undefined =>
  activity.isHearsay ? undefined : namesOf(activity)[0];

const faceOfGroup = ({ journey, lead }: Group): string | undefined =>
  faceOf(journey?.summary ?? lead.event);
