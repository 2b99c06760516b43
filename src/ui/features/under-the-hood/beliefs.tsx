/** What my nara believes of a nara, now or earlier, and the events behind each belief. */

import { createSignal, For, Show } from "solid-js";
import type { BeliefView, NeighbourView } from "../../../nara/view/view.ts";
import { askNara } from "../../base/ask-nara.ts";
import { usePage, useTexts } from "../../base/page-context.ts";
import { Fold, Select } from "../../components/fields.tsx";
import { beliefText, valueText } from "./opinion-values.ts";
import { EventRow, Section, Trouble } from "./parts.tsx";

const hoursAgo = { now: 0, hour: 1, sixHours: 6, day: 24, week: 7 * 24 };
type Moment = keyof typeof hoursAgo;

interface BeliefsProps {
  readonly name: string;
  /** Undefined if only events tell of it. */
  readonly neighbour: NeighbourView | undefined;
}

export const Beliefs = (props: BeliefsProps) => {
  const texts = useTexts("opinions");
  const [moment, setMoment] = createSignal<Moment>("now");
  const answer = askNara(
    "beliefs",
    () => ({ name: props.name, agoMs: hoursAgo[moment()] * 3_600_000 }),
    {
      again() {
        const { online, restarts, firstSeenAtMs, lastRestartAtMs } = props.neighbour ?? {};
        return [online, restarts, firstSeenAtMs, lastRestartAtMs];
      },
      key: "belief",
    },
  );
  return (
    <Section title={texts.title}>
      <Trouble why={answer.trouble()} />
      <div class="group">
        <Select
          label={texts.moment}
          values={Object.keys(hoursAgo) as Moment[]}
          labelOf={(one) => texts.moments[one]}
          chosen={moment()}
          onChoose={setMoment}
        />
        <For each={answer.value()}>
          {(belief) => <Belief belief={belief} all={answer.value() ?? []} />}
        </For>
      </div>
    </Section>
  );
};

const Belief = (props: { readonly belief: BeliefView; readonly all: readonly BeliefView[] }) => {
  const { now } = usePage();
  const texts = useTexts("opinions");
  const common = useTexts("common");
  const { belief } = props.belief;
  const textOf = (value: number | undefined) => valueText(texts, common, belief, value, now());
  const dates = useTexts("dates");
  const result = () => beliefText(texts, common, props.belief, props.all, now());
  const unlisted = (): number => props.belief.total - props.belief.reasons.length;
  return (
    <Fold
      title={
        <>
          <span>{texts.beliefs[belief]}</span> <strong class="belief">{result()}</strong>
        </>
      }
    >
      <Show
        when={props.belief.summary}
        fallback={props.belief.total === 0 && <p class="help">{texts.noReasons}</p>}
      >
        {(summary) => (
          <p class="help">
            {texts.summary[summary().source](
              dates.dateAndTime(summary().untilMs),
              summary().value === props.belief.value ? result() : textOf(summary().value),
            )}{" "}
            {summary().value !== props.belief.value && texts.since(result())}
          </p>
        )}
      </Show>
      <ul class="rows">
        <For each={props.belief.reasons}>
          {(reason) => (
            <li>
              <EventRow entry={reason}>
                <strong>{textOf(reason.value)}</strong>
                {" · "}
              </EventRow>
            </li>
          )}
        </For>
      </ul>
      <Show when={unlisted() > 0}>
        <p class="help">{texts.unlisted(unlisted())}</p>
      </Show>
    </Fold>
  );
};
