/** The panel "Who thinks what of whom": the grid of clout. */

import { createMemo, createSignal, onCleanup, Show } from "solid-js";
import { tenthsOf } from "../../../../app/base/rounding.ts";
import { phrase, plain, type ShownText } from "../../../../locales/phrase.ts";
import { Prose } from "../../../components/nara-name.tsx";
import { useDisplay } from "../../../context/display-context.ts";
import { createQueryWith } from "../../../context/query.ts";
import { buildLadder } from "../../../naras/clout-ladder.ts";
import { listPeople } from "../../../naras/people.ts";
import { useNetworkTexts } from "../base/network-texts.ts";
import { Panel, Principle, QueryError } from "../base/panel.tsx";
import { isKnown, type PanelProps } from "../base/source.ts";
import { useMomentTexts } from "../rewind/moment-texts.ts";
import {
  countFittingColumns,
  findDisagreement,
  formatCell,
  gridWidths,
  hasNonZeroCell,
  selectAxes,
} from "./grid-model.ts";
import { OpinionGrid } from "./opinion-grid.tsx";
import "./opinions.css";

export const pollIntervalMs = 5000;
const ladderIntervalMs = 60_000;
/** A user who is alone can compare with this many leading people. */
const maxLeaders = 3;

export const OpinionsPanel = (props: PanelProps) => {
  const texts = useNetworkTexts("opinions");
  const { shownName, isPerson, kindOf } = useDisplay().names;
  const pastTexts = useNetworkTexts("rewind");
  const { moment, memory } = useMomentTexts();
  const { view } = props.source;
  const [page, setPage] = createSignal(0);
  const [columns, setColumns] = createSignal(0);
  const fitColumns = (frame: HTMLElement): void => {
    const observer = new ResizeObserver(() => {
      const emPx = Number.parseFloat(getComputedStyle(frame).fontSize);
      // A hidden tab has no width, and keeps its page.
      if (frame.clientWidth > 0) setColumns(countFittingColumns(frame.clientWidth / emPx));
    });
    observer.observe(frame);
    onCleanup(() => observer.disconnect());
  };
  const scores = createQueryWith(props.source, "listClout", () => [], {
    pollIntervalMs: ladderIntervalMs,
    key: "name",
  });
  const leaders = createMemo(() =>
    buildLadder(view, kindOf, scores.value() ?? [])
      .people.filter(({ place }, index) => place > 0 && index < maxLeaders)
      .map(({ name }) => name),
  );
  /** Passers-by would fill pages with zeros. */
  const compared = createMemo(() => {
    const omitted = new Set(listPeople(view, kindOf).passersBy.map(({ name }) => name));
    return view.neighbours.filter(
      ({ name }) => !omitted.has(name) || name === props.selection.nara,
    );
  });
  const axes = createMemo(() =>
    selectAxes(
      view.me.name,
      compared(),
      props.selection.nara,
      { page: page(), columns: columns() },
      isPerson,
      leaders(),
    ),
  );
  const selected = createMemo(() => axes().subjects.find((name) => name === props.selection.nara));
  // The query's store reconciles its result in place, so it must not share arrays with `axes`.
  const table = createQueryWith(
    props.source,
    "compareOpinions",
    () => [[...axes().givers], [...axes().subjects]],
    { pollIntervalMs, key: "name", refetchOn: () => props.past },
  );

  const isOwnNara = (): boolean => kindOf(view.me.name) === "me";
  /**
   * A grid of zeros tells the user nothing. Another page of it may have clout, so their nara's scores
   * count too. In the lab, the zeros are the starting point of an experiment, and stay.
   */
  const hidesGrid = createMemo((): boolean => {
    if (props.past) return !isKnown(props.past);
    if (!isOwnNara()) return false;
    const [shown, own] = [table.value(), scores.value()];
    return (
      !!shown &&
      !!own &&
      !hasNonZeroCell(shown) &&
      !own.some(({ points }) => tenthsOf(points) !== 0)
    );
  });

  const sentence = (): ShownText => {
    const [shown, past] = [table.value(), props.past];
    if (past)
      return phrase`${plain(moment(past.atMs))}. ${isKnown(past) ? plain(pastTexts.opinions) : memory(past, view.me.name)}`;
    if (view.neighbours.length === 0) return texts.alone;
    if (hidesGrid()) return texts.noClout;
    // Without the scores, a grid is empty because this nara is offline or catching up.
    if (isOwnNara() && !scores.value() && !(shown && hasNonZeroCell(shown)))
      return texts.notCounted;
    if (shown && isOwnNara() && !selected() && !hasNonZeroCell(shown, view.me.name))
      return texts.noCloutForMe;
    const found = shown && findDisagreement(shown, selected());
    if (!found) return texts.introduction;
    const { subject, high, low } = found;
    return texts.disagreement(
      shownName(subject),
      [formatCell(high.points), shownName(high.name)],
      [formatCell(low.points), shownName(low.name)],
    );
  };

  return (
    <Panel
      title={texts.title}
      class="opinions"
      controls={
        <Show when={axes().pages > 1 && !hidesGrid()}>
          <Pager page={axes().page} pages={axes().pages} onChange={setPage} />
        </Show>
      }
    >
      <QueryError error={table.error()} />
      <Principle name="subjective">
        <Prose text={sentence()} />
      </Principle>
      <div
        ref={fitColumns}
        class="opinion-grid"
        style={{ "--heading": `${gridWidths.heading}em`, "--column": `${gridWidths.column}em` }}
      >
        <Show when={!hidesGrid() && table.value()}>
          {(shown) => (
            <OpinionGrid
              table={shown()}
              selected={selected()}
              explained={props.selection}
              onExplain={props.onSelect}
            />
          )}
        </Show>
      </div>
    </Panel>
  );
};

const Pager = (props: {
  readonly page: number;
  readonly pages: number;
  readonly onChange: (page: number) => void;
}) => {
  const texts = useNetworkTexts("opinions");
  const turn = (step: number) => props.onChange((props.page + step + props.pages) % props.pages);
  return (
    <div class="opinions-pager">
      <button type="button" aria-label={texts.previous} onClick={() => turn(-1)}>
        ‹
      </button>
      {props.page + 1}/{props.pages}
      <button type="button" aria-label={texts.next} onClick={() => turn(1)}>
        ›
      </button>
    </div>
  );
};
