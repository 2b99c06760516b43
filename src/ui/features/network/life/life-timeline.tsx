/** Draws a nara's periods and milestones on a time axis, and lists the evidence for them. */
import { scaleLinear } from "d3-scale";
import { createComputed, createMemo, createSignal, For, Index, Show } from "solid-js";
import { createStore, reconcile } from "solid-js/store";
import { Fold, Segments } from "../../../components/controls.tsx";
import { Time } from "../../../components/time.tsx";
import { useDisplay, useTexts } from "../../../context/display-context.ts";
import { useNetworkTexts } from "../base/network-texts.ts";
import { EvidenceRow, type OpensEvents } from "./evidence-row.tsx";
import {
  clipPeriods,
  durationIn,
  lastDaysOf,
  type Milestone,
  type Period,
  periodStates,
  type TimeRange,
  uptimeIn,
} from "./life-model.ts";

const spansMs = { hour: 3_600_000, day: 86_400_000, week: 7 * 86_400_000, all: Infinity };
type Span = keyof typeof spansMs;
/** The number of milestones that are listed at first. */
const firstMilestones = 4;
/** Uptimes are not exact to the second anyway. */
const minRestMs = 60_000;

interface TimelineProps extends OpensEvents {
  readonly periods: readonly Period[];
  readonly milestones: readonly Milestone[];
  readonly nowMs: number;
  /** The total, which also covers runs whose events are forgotten. */
  readonly uptimeMs: number;
}

export const LifeTimeline = (props: TimelineProps) => {
  const texts = useNetworkTexts("life").timeline;
  const { duration } = useTexts("common");
  const [span, setSpan] = createSignal<Span>("all");
  const [listsAll, setListsAll] = createSignal(false);
  const lengthMs = () => props.nowMs - (props.periods[0]?.fromMs ?? props.nowMs);
  const range = createMemo(() => ({
    fromMs: props.nowMs - Math.min(spansMs[span()], lengthMs()),
    toMs: props.nowMs,
  }));
  const periods = createMemo(() => clipPeriods(props.periods, range()));
  const restMs = () => props.uptimeMs - uptimeIn(periods());
  const options = (Object.keys(spansMs) as Span[]).map((value) => ({
    value,
    label: texts.spans[value],
  }));
  // Reconcile by id, so that an unfolded milestone stays open when the evidence is refetched.
  const [milestones, setMilestones] = createStore<Milestone[]>([]);
  createComputed(() =>
    setMilestones(reconcile(props.milestones.filter(({ atMs }) => atMs >= range().fromMs))),
  );
  return (
    <>
      <Show when={lengthMs() > spansMs.hour}>
        <Segments label={texts.span} options={options} chosen={span()} onChoose={setSpan} />
      </Show>
      <div aria-hidden="true">
        <div class="life-marks">
          <For each={milestones.filter(({ type }) => type !== "arrival" && type !== "departure")}>
            {(milestone) => (
              <i
                data-milestone={milestone.type}
                title={texts.milestones[milestone.type]}
                style={{ "--from": positionIn(range(), milestone.atMs) }}
              />
            )}
          </For>
        </div>
        <PeriodBar periods={periods()} range={range()} />
        <p class="life-axis">
          <bdi>{texts.ago(range().toMs - range().fromMs)}</bdi>
          <bdi>{texts.now}</bdi>
        </p>
      </div>
      <ul class="life-legend">
        <For each={periodStates.filter((state) => durationIn(periods(), state) > 0)}>
          {(state) => (
            <li>
              <i data-period={state} /> {texts.states[state]}{" "}
              <b>{duration(durationIn(periods(), state))}</b>
            </li>
          )}
        </For>
      </ul>
      <Show when={restMs() >= minRestMs}>
        <p class="soft">
          {texts.rest[lengthMs() > spansMs[span()] ? "earlier" : "forgotten"](duration(restMs()))}
        </p>
      </Show>
      <ul class="life-milestones" aria-label={texts.list}>
        <For each={listsAll() ? milestones : milestones.slice(0, firstMilestones)}>
          {(milestone) => <MilestoneRow milestone={milestone} onOpenEvent={props.onOpenEvent} />}
        </For>
      </ul>
      <Show when={milestones.length > firstMilestones}>
        <button type="button" class="link" onClick={() => setListsAll(!listsAll())}>
          {listsAll() ? texts.showFewer : texts.showAll(milestones.length)}
        </button>
      </Show>
    </>
  );
};

/** Shows one bar for each of the last seven days. */
export const DailyUptime = (props: { readonly periods: readonly Period[] }) => {
  const { duration } = useTexts("common");
  const { weekday } = useTexts("dates");
  return (
    <ul class="life-days">
      <Index each={lastDaysOf(props.periods)}>
        {(day) => {
          const periods = createMemo(() => clipPeriods(props.periods, day()));
          return (
            <li>
              <span>{weekday(day().fromMs)}</span>
              <PeriodBar periods={periods()} range={day()} />
              <span>
                {durationIn(periods(), "unknown") + durationIn(periods(), "summarised") > 0 && "≥ "}
                {duration(uptimeIn(periods()))}
              </span>
            </li>
          );
        }}
      </Index>
    </ul>
  );
};

const positionIn = ({ fromMs, toMs }: TimeRange, atMs: number): number =>
  scaleLinear([fromMs, toMs], [0, 1]).clamp(true)(atMs);

const PeriodBar = (props: { readonly periods: readonly Period[]; readonly range: TimeRange }) => (
  <div class="life-bar">
    <Index each={props.periods}>
      {(period) => (
        <i
          data-period={period().state}
          style={{
            "--from": positionIn(props.range, period().fromMs),
            "--to": positionIn(props.range, period().toMs),
          }}
        />
      )}
    </Index>
  </div>
);

const MilestoneRow = (props: OpensEvents & { readonly milestone: Milestone }) => {
  const { timeline: texts, checkpoints } = useNetworkTexts("life");
  const { now, catalogue } = useDisplay();
  const basis = ({ checkpoint, events }: Milestone): string =>
    checkpoint ? texts.signatures(checkpoint.voters.length) : texts.basis(events.length);
  return (
    <li>
      <Fold
        title={
          <>
            <i data-milestone={props.milestone.type} />
            <span>
              {texts.milestones[props.milestone.type]}{" "}
              <Time atMs={props.milestone.atMs}>
                {catalogue.common.timeAgo(now(), props.milestone.atMs)}
              </Time>
            </span>
            <small>{basis(props.milestone)}</small>
          </>
        }
      >
        <Show
          when={props.milestone.checkpoint}
          fallback={
            <For each={props.milestone.events} fallback={<p class="soft">{texts.noEvents}</p>}>
              {(entry) => <EvidenceRow entry={entry} onOpenEvent={props.onOpenEvent} />}
            </For>
          }
        >
          {(checkpoint) => (
            <button type="button" class="link" onClick={() => props.onOpenEvent(checkpoint().id)}>
              {checkpoints.stats(checkpoint().stats)}
            </button>
          )}
        </Show>
      </Fold>
    </li>
  );
};
