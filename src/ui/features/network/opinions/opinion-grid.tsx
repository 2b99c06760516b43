/** Draws opinions as a heat map: a table with one tab stop, in which the arrow keys move. */

import { createMemo, createSignal, For, Index } from "solid-js";
import { tenthsOf } from "../../../../app/base/rounding.ts";
import { Face } from "../../../components/creature.tsx";
import { useDisplay } from "../../../context/display-context.ts";
import { useNetworkTexts } from "../base/network-texts.ts";
import type { NetworkSelection } from "../base/source.ts";
import {
  clampToGrid,
  formatCell,
  type GridPosition,
  heatOf,
  moveInGrid,
  type OpinionPair,
  type OpinionTable,
} from "./grid-model.ts";

interface OpinionGridProps {
  readonly table: OpinionTable;
  /** The nara whose row and column stand out. */
  readonly selected: string | undefined;
  readonly explained: Pick<NetworkSelection, "giver" | "subject">;
  readonly onExplain: (pair: OpinionPair) => void;
}

/** The colour scale covers at least this many points, so that tiny values stay pale. */
const minScalePoints = 2;

export const OpinionGrid = (props: OpinionGridProps) => {
  const texts = useNetworkTexts("opinions");
  const { shownName, kindOf } = useDisplay().names;
  const headingOf = (name: string): string => (kindOf(name) === "me" ? texts.you : shownName(name));
  let body!: HTMLTableSectionElement;
  const [focused, setFocused] = createSignal<GridPosition>({ row: 0, column: 0 });
  const last = () => ({
    row: props.table.rows.length - 1,
    column: props.table.subjects.length - 1,
  });
  const tabStop = createMemo(() => clampToGrid(focused(), last()));
  const scale = createMemo(() =>
    Math.max(
      minScalePoints,
      ...props.table.rows.flatMap((row) => row.points.map((points) => Math.abs(points ?? 0))),
    ),
  );
  const moveFocus = (event: KeyboardEvent): void => {
    const target = moveInGrid(tabStop(), last(), event, document.dir === "rtl" ? "rtl" : "ltr");
    if (target === undefined || event.altKey || event.metaKey) return;
    event.preventDefault();
    body.rows[target.row]?.querySelectorAll("button")[target.column]?.focus();
  };

  const Cell = (cell: OpinionPair & GridPosition & { readonly points: number | undefined }) => (
    <td data-subject={cell.subject}>
      <button
        type="button"
        tabindex={cell.row === tabStop().row && cell.column === tabStop().column ? 0 : -1}
        title={String(texts.pair(shownName(cell.giver), shownName(cell.subject)))}
        aria-label={cell.points === undefined ? texts.noValue : undefined}
        aria-expanded={
          cell.giver === props.explained.giver && cell.subject === props.explained.subject
        }
        classList={{
          negative: tenthsOf(cell.points ?? 0) < 0,
          unrelated: ![undefined, cell.giver, cell.subject].includes(props.selected),
        }}
        style={{ "--heat": heatOf(cell.points ?? 0, scale()).toFixed(2) }}
        onFocus={() => setFocused({ row: cell.row, column: cell.column })}
        onClick={({ currentTarget }) => {
          // Safari does not focus a button on a click.
          currentTarget.focus();
          props.onExplain({ giver: cell.giver, subject: cell.subject });
        }}
      >
        {cell.points === undefined ? "" : formatCell(cell.points)}
      </button>
    </td>
  );

  return (
    // biome-ignore lint/a11y/noNoninteractiveElementToInteractiveRole: the WAI-ARIA data grid is a table
    <table role="grid" aria-label={texts.grid} onKeyDown={moveFocus}>
      <thead>
        <tr>
          <th scope="col">{texts.corner}</th>
          <For each={props.table.subjects}>
            {(name) => (
              <th scope="col" classList={{ selected: name === props.selected }}>
                <Face name={name} size={20} />
                <bdi translate="no">{headingOf(name)}</bdi>
              </th>
            )}
          </For>
        </tr>
      </thead>
      <tbody ref={body}>
        <For each={props.table.rows}>
          {(giver, row) => (
            <tr data-giver={giver.name} data-basis={giver.basis}>
              <th
                scope="row"
                title={String(texts.bases[giver.basis](shownName(giver.name)))}
                classList={{ selected: giver.name === props.selected }}
              >
                <div>
                  <Face name={giver.name} size={20} />
                  <span>
                    <bdi translate="no">{headingOf(giver.name)}</bdi>{" "}
                    {giver.basis !== "own" && giver.basis !== "reported" && (
                      <small>{texts.marks[giver.basis]}</small>
                    )}
                  </span>
                </div>
              </th>
              <Index each={props.table.subjects}>
                {(subject, column) => (
                  <Cell
                    giver={giver.name}
                    subject={subject()}
                    row={row()}
                    column={column}
                    points={giver.points[column]}
                  />
                )}
              </Index>
            </tr>
          )}
        </For>
      </tbody>
    </table>
  );
};
