/** What my nara believes of a neighbour, and the events behind each opinion. */

import { createSignal, For, Show } from "solid-js";
import type { BeliefView, NeighbourView, ReasonView } from "../../../../nara/view/view.ts";
import { askNara } from "../../../app/ask-nara.ts";
import { usePage, useTexts } from "../../../app/page-context.ts";
import { NamesIn } from "../../../components/nara-name.tsx";
import { eventsValueText, shownValueText, witnessText } from "./opinion-values.ts";
import "./beliefs.css";

const hourMs = 3_600_000;
const now = { agoMs: 0, key: "now" } as const;
/** The steps of the slider. */
const moments = [
  now,
  { agoMs: hourMs, key: "hour" },
  { agoMs: 6 * hourMs, key: "sixHours" },
  { agoMs: 24 * hourMs, key: "day" },
  { agoMs: 7 * 24 * hourMs, key: "week" },
] as const;

export const Beliefs = (props: { readonly neighbour: NeighbourView }) => {
  const texts = useTexts("beliefs");
  const [step, setStep] = createSignal(0);
  const moment = () => moments[step()] ?? now;
  const answer = askNara("beliefs", () => ({ name: props.neighbour.name, agoMs: moment().agoMs }), {
    again() {
      const { online, restarts, firstSeenAtMs, lastRestartAtMs } = props.neighbour;
      return [online, restarts, firstSeenAtMs, lastRestartAtMs];
    },
    key: "belief",
  });
  const remembersNothing = (): boolean =>
    step() > 0 && answer.value()?.every(({ total }) => total === 0) === true;
  return (
    <section class="beliefs" aria-labelledby="beliefs-title">
      <h3 id="beliefs-title">{step() === 0 ? texts.believes : texts.believed}</h3>
      <label class="moment">
        <span>{texts.moment}</span>
        <input
          type="range"
          min="0"
          max={moments.length - 1}
          value={step()}
          aria-valuetext={texts.moments[moment().key]}
          onInput={({ currentTarget }) => setStep(Number(currentTarget.value))}
        />
        <output>{texts.moments[moment().key]}</output>
      </label>
      <Show when={answer.trouble()}>{(why) => <p class="help trouble">{why()}</p>}</Show>
      <div class="belief-rows">
        <Show when={remembersNothing()}>
          <p class="soft">{texts.nothingFromThen}</p>
        </Show>
        {/* Hidden rows keep their height, so that the slider stays under the finger. */}
        <div style={{ visibility: remembersNothing() ? "hidden" : undefined }}>
          <For each={answer.value()}>
            {(belief) => (
              <Belief belief={belief} neighbour={step() === 0 ? props.neighbour : undefined} />
            )}
          </For>
        </div>
      </div>
    </section>
  );
};

interface BeliefProps {
  readonly belief: BeliefView;
  /** Undefined for an earlier time, of which only events are known. */
  readonly neighbour: NeighbourView | undefined;
}

const Belief = (props: BeliefProps) => {
  const { now } = usePage();
  const opinions = useTexts("opinions");
  const common = useTexts("common");
  const eventsValue = (): string => eventsValueText(opinions, common, props.belief, now());
  const texts = useTexts("beliefs");
  const shownValue = (): string =>
    (props.neighbour &&
      shownValueText(opinions, common, props.belief.belief, props.neighbour, now())) ??
    eventsValue();
  const isUnknown = (): boolean => shownValue() === opinions.unknown;
  const withoutReasonsText = (): string => {
    if (props.neighbour === undefined) return texts.noReasonsThen;
    // Clout follows only from remembered events.
    if (props.belief.belief === "clout") return texts.noCloutReasons;
    return isUnknown() ? texts.whyUnknown : texts.noReasons;
  };
  const listed = () => props.belief.reasons.filter(({ status }) => status !== "superseded");
  const replacedCount = (): number => props.belief.reasons.length - listed().length;
  const hiddenCount = (): number => props.belief.total - props.belief.reasons.length;
  return (
    <details class="belief" data-belief={props.belief.belief}>
      <summary>
        <span class="belief-name">{opinions.beliefs[props.belief.belief]}</span>
        <strong>{shownValue()}</strong>
        <span class="belief-why">{texts.why}</span>
      </summary>
      <Show when={isUnknown() || props.belief.reasons.length === 0}>
        <p class="soft">{withoutReasonsText()}</p>
      </Show>
      <Show when={props.belief.reasons.length > 0}>
        <Show when={shownValue() !== eventsValue()}>
          <p class="soft">{texts.eventsAloneSay(<strong>{eventsValue()}</strong>)}</p>
        </Show>
        <Show when={listed().length > 0}>
          <ul class="reasons" aria-label={texts.reasons} tabindex="0">
            <For each={listed()}>
              {(reason) => <Reason reason={reason} belief={props.belief.belief} />}
            </For>
          </ul>
        </Show>
        <Show when={replacedCount() > 0}>
          <p class="soft">{texts.replacedReasons(replacedCount())}</p>
        </Show>
        <Show when={hiddenCount() > 0}>
          <p class="soft">{texts.olderReasons(hiddenCount())}</p>
        </Show>
      </Show>
    </details>
  );
};

const Reason = (props: { readonly reason: ReasonView; readonly belief: BeliefView["belief"] }) => {
  const { now } = usePage();
  const opinions = useTexts("opinions");
  const common = useTexts("common");
  const texts = useTexts("beliefs");
  const { timeAgo } = useTexts("common");
  const reason = props.reason;
  return (
    <li data-status={reason.status}>
      <span class="entry-icon" aria-hidden="true">
        {reason.icon}
      </span>
      <div>
        <p class="witness">
          <bdi>{witnessText(opinions, common, props.belief, reason, now())}</bdi>
          <span class="badge status" title={opinions.statusMeaning[reason.status]}>
            {opinions.status[reason.status]}
          </span>
        </p>
        <p class="soft">
          <NamesIn text={reason.text} />,{" "}
          {texts.reasonWhen(timeAgo(now(), reason.atMs), reason.signed)}
        </p>
      </div>
    </li>
  );
};
