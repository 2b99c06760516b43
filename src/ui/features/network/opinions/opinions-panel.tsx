/** The panel "Who thinks what of whom": the grid of clout, or the explanation of one of its cells. */
import { createEffect, createMemo, createSignal, on, onMount, Show } from "solid-js";
import { PlainNamesIn } from "../../../components/nara-name.tsx";
import { useDisplay } from "../../../context/display-context.ts";
import { createQueryWith } from "../../../context/query.ts";
import { useNetworkTexts } from "../base/network-texts.ts";
import { Panel, Principle, QueryError } from "../base/panel.tsx";
import type { PanelProps } from "../base/source.ts";
import {
  findDisagreement,
  formatCell,
  type OpinionPair,
  type OpinionTable,
  selectAxes,
} from "./grid-model.ts";
import { OpinionGrid } from "./opinion-grid.tsx";
import { OpinionSum } from "./opinion-sum.tsx";
import "./opinions.css";

const pollIntervalMs = 5000;

export const OpinionsPanel = (props: PanelProps) => {
  const texts = useNetworkTexts("opinions");
  const { shownName } = useDisplay().names;
  const { view } = props.source;
  const [page, setPage] = createSignal(0);
  const [explained, explain] = createSignal<OpinionPair>();
  const axes = createMemo(() =>
    selectAxes(view.me.name, view.neighbours, props.selection.nara, page()),
  );
  const selected = createMemo(() => axes().subjects.find((name) => name === props.selection.nara));
  createEffect(on(selected, () => explain(undefined)));
  // The query's store reconciles its result in place, so it must not share arrays with `axes`.
  const table = createQueryWith(
    props.source,
    "compareOpinions",
    () => [[...axes().givers], [...axes().subjects]],
    { pollIntervalMs, key: "name" },
  );

  const sentence = (): string => {
    const shown = table.value();
    const found = shown && findDisagreement(shown, selected());
    if (!found) return view.neighbours.length === 0 ? texts.alone : texts.introduction;
    const { subject, high, low } = found;
    return texts.disagreement(
      shownName(subject),
      [formatCell(high.points), shownName(high.name)],
      [formatCell(low.points), shownName(low.name)],
    );
  };
  let overview!: HTMLDivElement;
  const closeExplanation = (): void => {
    explain(undefined);
    queueMicrotask(() => overview.querySelector<HTMLElement>('[tabindex="0"]')?.focus());
  };

  return (
    <Panel
      title={texts.title}
      class="opinions"
      controls={
        <Show when={axes().pages > 1 && !explained()}>
          <Pager page={axes().page} pages={axes().pages} onChange={setPage} />
        </Show>
      }
    >
      <QueryError error={table.error()} />
      <div class="opinions-overview" ref={overview} hidden={explained() !== undefined}>
        <Principle name="subjective">
          <PlainNamesIn text={sentence()} />
        </Principle>
        <Show when={table.value()}>
          {(shown) => <OpinionGrid table={shown()} selected={selected()} onExplain={explain} />}
        </Show>
      </div>
      <Show when={explained()} keyed>
        {(pair) => (
          <Explanation {...props} pair={pair} table={table.value()} onClose={closeExplanation} />
        )}
      </Show>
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

interface CellExplanationProps extends PanelProps {
  readonly pair: OpinionPair;
  readonly table: OpinionTable | undefined;
  readonly onClose: () => void;
}

const Explanation = (props: CellExplanationProps) => {
  const texts = useNetworkTexts("opinions");
  const { shownName } = useDisplay().names;
  const { giver, subject } = props.pair;
  const opinion = createQueryWith(props.source, "explainOpinion", () => [giver, subject], {
    // This query searches the ledger, so it is repeated only when the cell visibly changes.
    refetchOn() {
      const { rows = [], subjects = [] } = props.table ?? {};
      const row = rows.find(({ name }) => name === giver);
      return [row?.basis, row?.points[subjects.indexOf(subject)]?.toFixed(1)];
    },
  });
  const title = () => texts.pair(shownName(giver), shownName(subject));
  let back!: HTMLButtonElement;
  onMount(() => back.focus());
  return (
    <section
      class="opinion-explanation"
      aria-label={title()}
      onKeyDown={(event) => {
        if (event.key !== "Escape") return;
        event.preventDefault();
        props.onClose();
      }}
    >
      <header>
        <button type="button" ref={back} aria-label={texts.back} onClick={() => props.onClose()}>
          ‹
        </button>
        <h3>
          <PlainNamesIn text={title()} />
        </h3>
      </header>
      <QueryError error={opinion.error()} />
      <Show when={opinion.value()}>
        {(shown) => (
          <OpinionSum opinion={shown()} onSelectEvent={(event) => props.onSelect({ event })} />
        )}
      </Show>
    </section>
  );
};
