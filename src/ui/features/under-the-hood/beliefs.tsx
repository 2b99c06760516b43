/** What my nara believes of a nara, now or earlier, and the events behind each belief. */

import { createSignal, For, Show } from "solid-js";
import type { BeliefView, NeighbourView, ReasonView } from "../../../nara/view/view.ts";
import { askNara } from "../../base/ask-nara.ts";
import { usePage, useTexts } from "../../base/page-context.ts";
import { Fold, Select } from "../../components/fields.tsx";
import { PlainNamesIn } from "../../components/nara-name.tsx";
import { eventsValueText, shownValueText, witnessText } from "./opinion-values.ts";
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
          {(belief) => (
            <Belief belief={belief} neighbour={moment() === "now" ? props.neighbour : undefined} />
          )}
        </For>
      </div>
    </Section>
  );
};

const Belief = (props: Pick<BeliefsProps, "neighbour"> & { readonly belief: BeliefView }) => {
  const { now } = usePage();
  const texts = useTexts("opinions");
  const common = useTexts("common");
  const { belief } = props.belief;
  const eventsValue = (): string => eventsValueText(texts, common, props.belief, now());
  const shownValue = (): string =>
    (props.neighbour && shownValueText(texts, common, belief, props.neighbour, now())) ??
    eventsValue();
  const listed = () => props.belief.reasons.filter(({ status }) => status !== "superseded");
  const unlisted = (): number => props.belief.total - listed().length;
  return (
    <Fold
      title={
        <>
          <span>{texts.beliefs[belief]}</span> <strong class="belief">{shownValue()}</strong>
        </>
      }
    >
      <Show when={shownValue() !== eventsValue()}>
        <p class="help">{texts.eventsAloneSay(eventsValue())}</p>
      </Show>
      <ul class="rows">
        <For each={listed()} fallback={<li class="help">{texts.noReasons}</li>}>
          {(reason) => (
            <li>
              <EventRow entry={reason}>
                <strong>
                  <PlainNamesIn text={witnessText(texts, common, belief, reason, now())} />
                </strong>{" "}
                <Status status={reason.status} />{" "}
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

/** How much an event counts for a belief. */
export const Status = (props: Pick<ReasonView, "status">) => {
  const texts = useTexts("opinions");
  return (
    <span class="status" data-status={props.status} title={texts.statusMeaning[props.status]}>
      {texts.status[props.status]}
    </span>
  );
};
