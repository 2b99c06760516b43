/**
 * The chart of a nara's clout, beside the village's median. A tap, the arrow keys or two buttons
 * select a moment, whose caption says what happened and who led.
 */

import { createMemo, createSignal, Index, Show } from "solid-js";
import { tenthsOf } from "../../../app/base/rounding.ts";
import type { CloutMoment, CloutScore } from "../../../app/view/view.ts";
import { formatPoints, withSign } from "../../../locales/formats.ts";
import { joined, type Phrase, phrase, plain } from "../../../locales/phrase.ts";
import { createScrubHandlers } from "../../base/scrub.ts";
import { Fold } from "../../components/controls.tsx";
import { Prose } from "../../components/nara-name.tsx";
import { useTexts } from "../../context/display-context.ts";
import { usePage } from "../../context/page-context.ts";
import { createQuery } from "../../context/query.ts";
import { listPeopleAt } from "../../naras/clout-ladder.ts";
import { findTapped, layOutChart, leadersOf, medianOf, type Spot } from "./clout-chart-model.ts";
import "./clout-chart.css";

export type ChartTexts = typeof import("../../../locales/en/clout-chart.ts").chart;

interface ChartProps {
  readonly texts: ChartTexts;
  readonly name: string;
  /** The figure beside the chart, at which the line ends. */
  readonly points: number;
  /** Everybody's clout now. */
  readonly scores: readonly CloutScore[];
}

export const CloutChart = (props: ChartProps) => {
  const query = createQuery("listCloutMoments", () => [props.name], {
    refetchOn: () => formatPoints(props.points),
    pollIntervalMs: 60_000,
    key: "atMs",
  });
  const moments = createMemo(() =>
    (query.value() ?? []).map((moment, index, { length }) =>
      index === length - 1 ? { atMs: moment.atMs, points: props.points } : moment,
    ),
  );
  return (
    <Show
      when={moments().length > 1}
      fallback={<p class="help">{query.value() ? props.texts.nothing : (query.error() ?? "…")}</p>}
    >
      <Chart {...props} moments={moments()} />
    </Show>
  );
};

const pathOf = (spots: readonly Spot[]): string => spots.map(({ x, y }) => `${x},${y}`).join(" ");
const placeAt = (spot: Spot | undefined) => ({ left: `${spot?.x}%`, top: `${spot?.y}%` });

const Chart = (props: ChartProps & { readonly moments: readonly CloutMoment[] }) => {
  const { texts } = props;
  const { client, names } = usePage();
  const dates = useTexts("dates");
  const last = (): number => props.moments.length - 1;
  /** Undefined stands for the present, whose time changes. */
  const [selectedMs, setSelectedMs] = createSignal<number>();
  const index = createMemo(() => {
    const found = props.moments.findIndex(({ atMs }) => atMs >= (selectedMs() ?? Infinity));
    return found < 0 ? last() : found;
  });
  const select = (at: number) =>
    setSelectedMs(at < last() ? props.moments[Math.max(0, at)]?.atMs : undefined);

  /** The median is drawn from the first moment, through the ends of the days. */
  const sampled = createMemo(() => props.moments.filter(({ deed }, at) => at === 0 || !deed));
  const timesOf = (moments: readonly CloutMoment[]) => moments.map(({ atMs }) => atMs);
  const options = { key: "name" };
  const daily = createQuery("listCloutAt", () => [timesOf(sampled().slice(0, -1))], options);
  const atSelected = createQuery(
    "listCloutAt",
    () => [timesOf(props.moments.filter(({ deed }, at) => deed && at === index()))],
    options,
  );
  /** Returns those who lived in the village at a time, the highest first. */
  const peopleAt = (atMs: number): readonly CloutScore[] => {
    const fetched = [...(daily.value() ?? []), ...(atSelected.value() ?? [])];
    const isNow = atMs === props.moments[last()]?.atMs;
    const scores = isNow ? props.scores : fetched.find((past) => past.atMs === atMs)?.scores;
    return scores ? listPeopleAt(client.view, names.kindOf, { atMs, scores }) : [];
  };
  const medians = createMemo(
    () =>
      new Map(
        sampled().flatMap(({ atMs }) => {
          const median = medianOf(peopleAt(atMs));
          return median === undefined ? [] : [[atMs, median] as const];
        }),
      ),
  );
  const layout = createMemo(() => layOutChart(props.moments, medians()));

  const whenOf = ({ atMs, deed }: CloutMoment): string => {
    if (deed) return `${dates.dateWithWeekday(atMs)}, ${dates.time(atMs)}`;
    const isNow = atMs === props.moments[last()]?.atMs;
    return isNow ? texts.now : texts.endOfDay(dates.dateWithWeekday(atMs));
  };
  const deedOf = ({ deed }: CloutMoment): Phrase => {
    if (deed === undefined) return plain("");
    const effect = tenthsOf(deed.change) === 0 ? texts.noEffect : withSign(deed.change);
    return phrase`${texts.deed(deed, names.shownName(deed.target ?? ""))} (${plain(effect)})`;
  };
  const leaderAt = (atMs: number): Phrase => {
    const leaders = leadersOf(peopleAt(atMs));
    const [first, isNow] = [leaders[0], index() === last()];
    if (first === undefined) return plain("");
    if (leaders.length === 1 && first.name === client.view.me.name && first.name === props.name)
      return plain(texts.youLead(isNow));
    const shown = leaders.map(({ name }) => names.shownName(name));
    return texts.leader(shown, formatPoints(first.points), isNow);
  };
  const caption = createMemo(() => {
    const moment = props.moments[index()] ?? { atMs: 0, points: 0 };
    const deed = moment.deed ? [phrase`${deedOf(moment)}.`] : [];
    const points = plain(texts.points(formatPoints(moment.points)));
    return { when: whenOf(moment), what: joined([...deed, points, leaderAt(moment.atMs)], " ") };
  });

  let plot!: HTMLDivElement;
  const selectTapped = ({ clientX, clientY }: PointerEvent): void => {
    const box = plot.getBoundingClientRect();
    const x = (100 * (clientX - box.left)) / box.width;
    const y = (100 * (clientY - box.top)) / box.height;
    select(findTapped(props.moments, layout(), { x, y }, box));
  };
  const scrub = createScrubHandlers(selectTapped);
  const selectByKey = (event: KeyboardEvent): void => {
    const { days } = layout();
    const next = {
      ArrowLeft: index() - 1,
      ArrowDown: index() - 1,
      ArrowRight: index() + 1,
      ArrowUp: index() + 1,
      PageDown: days.findLast((day) => day.index < index())?.index ?? 0,
      PageUp: days.find((day) => day.index > index())?.index ?? last(),
      Home: 0,
      End: last(),
    }[event.key];
    if (next === undefined) return;
    event.preventDefault();
    select(next);
  };

  return (
    <figure class="clout-chart">
      <div
        class="chart-area"
        role="slider"
        tabIndex={0}
        aria-label={texts.title}
        aria-valuemin={0}
        aria-valuemax={last()}
        aria-valuenow={index()}
        aria-valuetext={`${caption().when}: ${caption().what}`}
        onKeyDown={selectByKey}
        {...scrub}
      >
        <div class="chart-plot" ref={plot}>
          <Plot moments={props.moments} layout={layout()} selected={index()} texts={texts} />
        </div>
      </div>
      <figcaption>
        <button type="button" aria-label={texts.earlier} onClick={() => select(index() - 1)}>
          ‹
        </button>
        <p aria-live="polite">
          <b>{caption().when}:</b> <Prose text={caption().what} />
        </p>
        <button type="button" aria-label={texts.later} onClick={() => select(index() + 1)}>
          ›
        </button>
      </figcaption>
      <p class="help">
        {texts.hint}{" "}
        <Show when={medians().size > 1}>
          <span class="chart-key">{texts.median}</span>
        </Show>
      </p>
      <Fold title={texts.table.title}>
        <p class="help">{texts.origin}</p>
        <table>
          <thead>
            <tr>
              <Index each={texts.table.columns}>{(title) => <th scope="col">{title()}</th>}</Index>
            </tr>
          </thead>
          <tbody>
            <Index each={props.moments.toReversed()}>
              {(moment) => (
                <tr>
                  <th scope="row">{whenOf(moment())}</th>
                  <td>
                    <Prose text={deedOf(moment())} />
                  </td>
                  <td>{formatPoints(moment().points)}</td>
                  <td>
                    {medians().has(moment().atMs) &&
                      formatPoints(medians().get(moment().atMs) ?? 0)}
                  </td>
                </tr>
              )}
            </Index>
          </tbody>
        </table>
      </Fold>
    </figure>
  );
};

/** A narrower column, in percent, has no room for the name of its day. */
const minDayWidth = 5;

const Plot = (props: {
  readonly moments: readonly CloutMoment[];
  readonly layout: ReturnType<typeof layOutChart>;
  readonly selected: number;
  readonly texts: ChartTexts;
}) => {
  const dates = useTexts("dates");
  const area = ({ line, zeroY } = props.layout) =>
    pathOf([{ x: line[0]?.x ?? 0, y: zeroY }, ...line, { x: 100, y: zeroY }]);
  const nameOf = (day: (typeof props.layout.days)[number]): string => {
    if (day.index === props.moments.length - 1) return props.texts.now;
    if (day.width < minDayWidth) return "";
    if (props.layout.isOverAWeek) return String(new Date(day.atMs).getDate());
    return dates.weekday(day.atMs);
  };
  return (
    <>
      <Index each={props.layout.days}>
        {(day) => (
          <span
            class="chart-day"
            classList={{ selected: day().index === props.selected }}
            style={{ left: `${day().x}%`, width: `${day().width}%` }}
          >
            <span>{nameOf(day())}</span>
          </span>
        )}
      </Index>
      <Index each={props.layout.levels}>
        {(level) => (
          <span class="chart-level" style={{ top: `${level().y}%` }}>
            <span>{formatPoints(level().points)}</span>
          </span>
        )}
      </Index>
      <svg viewBox="0 0 100 100" preserveAspectRatio="none" aria-hidden="true">
        <polygon points={area()} />
        <polyline class="chart-median" points={pathOf(props.layout.median)} />
        <polyline points={pathOf(props.layout.line)} />
      </svg>
      <Index each={props.layout.spots.filter((_, at) => props.moments[at]?.deed)}>
        {(spot) => <i class="chart-mark" style={placeAt(spot())} />}
      </Index>
      <i class="chart-mark selected" style={placeAt(props.layout.spots[props.selected])} />
    </>
  );
};

/** Shows by how many places somebody has moved on the ladder. */
export const Move = (props: { readonly texts: ChartTexts; readonly places: number }) => (
  <small class="step-move" role="img" aria-label={props.texts.moved(props.places)}>
    {props.places > 0 ? "▲" : "▼"}
    {Math.abs(props.places)}
  </small>
);
