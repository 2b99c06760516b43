/**
 * The logic of the grid of opinions. A row is a giver of clout, and a column is a subject. The
 * columns are paged, so the grid's size and cost do not depend on the number of naras.
 */
import { tenthsOf } from "../../../../app/base/rounding.ts";
import type { NeighbourView } from "../../../../app/view/view.ts";
import { formatPoints } from "../../../../locales/formats.ts";
import type { CommandResults } from "../../../../worker/protocol.ts";

export type OpinionTable = CommandResults["compareOpinions"];

export interface OpinionPair {
  readonly giver: string;
  readonly subject: string;
}

export interface GridPosition {
  readonly row: number;
  readonly column: number;
}

const maxColumns = 8;
/** In em. A column holds the longest number, "−99.9", in a wide font such as DejaVu Sans Bold. */
export const gridWidths = { heading: 8, column: 4 };

export const countFittingColumns = (widthEm: number): number =>
  Math.min(maxColumns, Math.floor((widthEm - gridWidths.heading) / gridWidths.column));

/**
 * Chooses the naras of one page. The selected nara and the watched nara are on every page, and so
 * are the residents' rows, because they are real. People who are online come first, then the
 * leaders, and then the residents. The order does not otherwise depend on clout, so that cells stay
 * in place while their values change.
 *
 * @param leaders the neighbours with the most clout
 */
export function selectAxes(
  me: string,
  neighbours: readonly Pick<NeighbourView, "name" | "online" | "isBootstrapPeer">[],
  selected: string | undefined,
  wanted: { readonly page: number; readonly columns: number },
  isPerson: (name: string) => boolean,
  leaders: readonly string[] = [],
) {
  const naras = neighbours.filter(({ name }) => name !== me);
  const pinned = [...naras.map(({ name }) => name).filter((name) => name === selected), me];
  const others = naras
    .filter(({ name }) => !pinned.includes(name))
    .map(({ name, online, isBootstrapPeer }) => ({
      name,
      isBootstrapPeer,
      isOnline: online === "ONLINE",
    }))
    .sort(
      (a, b) =>
        Number(b.isOnline && isPerson(b.name)) - Number(a.isOnline && isPerson(a.name)) ||
        Number(leaders.includes(b.name)) - Number(leaders.includes(a.name)) ||
        Number(b.isBootstrapPeer) - Number(a.isBootstrapPeer) ||
        Number(b.isOnline) - Number(a.isOnline) ||
        (a.name < b.name ? -1 : 1),
    );
  const size = Math.max(1, wanted.columns - pinned.length);
  const pages = Math.max(1, Math.ceil(others.length / size));
  const page = Math.min(wanted.page, pages - 1);
  const columns = others.slice(page * size, (page + 1) * size);
  const rows = others.filter(
    (nara) => nara.isBootstrapPeer || (nara.isOnline && columns.includes(nara)),
  );
  return {
    page,
    pages,
    givers: [...pinned, ...rows.map(({ name }) => name)],
    subjects: [...pinned, ...columns.map(({ name }) => name)],
  };
}

/** Returns the two real opinions that differ most: about `selected` if given, or about anybody. */
export function findDisagreement({ subjects, rows }: OpinionTable, selected: string | undefined) {
  const real = rows.filter(({ basis }) => basis === "own" || basis === "reported");
  return subjects
    .flatMap((subject, column) => {
      if (selected !== undefined && subject !== selected) return [];
      const opinions = real
        .flatMap(({ name, points }) =>
          points[column] === undefined ? [] : { name, points: points[column] },
        )
        .sort((a, b) => b.points - a.points);
      const [high, low] = [opinions[0], opinions.at(-1)];
      if (!high || !low || formatPoints(high.points) === formatPoints(low.points)) return [];
      return { subject, high, low, gap: high.points - low.points };
    })
    .sort((a, b) => b.gap - a.gap)[0];
}

/** Returns whether any cell shows something other than zero, in the column of `subject` if given. */
export const hasNonZeroCell = ({ subjects, rows }: OpinionTable, subject?: string): boolean =>
  rows.some(({ points }) =>
    points.some(
      (value = 0, column) =>
        tenthsOf(value) !== 0 && (subject ?? subjects[column]) === subjects[column],
    ),
  );

/** Formats a cell. Large values lose their decimal, so that all columns stay narrow. */
export function formatCell(points: number): string {
  const text = formatPoints(Math.abs(points) >= 100 ? Math.round(points) : points);
  return /^−?[1-9]\d?$/.test(text) ? `${text}.0` : text;
}

/**
 * Returns how strongly a cell is coloured, from 0 to 1. The scale is logarithmic, so that newcomers
 * differ visibly beside a nara with weeks of clout.
 */
export const heatOf = (points: number, maxPoints: number): number =>
  Math.log1p(Math.abs(points)) / Math.log1p(maxPoints);

/** Returns where a key moves the focus (WAI-ARIA grid pattern), or undefined for other keys. */
export function moveInGrid(
  { row, column }: GridPosition,
  last: GridPosition,
  { key, ctrlKey }: Pick<KeyboardEvent, "key" | "ctrlKey">,
  direction: "ltr" | "rtl",
): GridPosition | undefined {
  const right = direction === "ltr" ? 1 : -1;
  const targets: Readonly<Record<string, GridPosition>> = {
    ArrowUp: { row: row - 1, column },
    ArrowDown: { row: row + 1, column },
    ArrowLeft: { row, column: column - right },
    ArrowRight: { row, column: column + right },
    PageUp: { row: 0, column },
    PageDown: { row: last.row, column },
    Home: { row: ctrlKey ? 0 : row, column: 0 },
    End: { row: ctrlKey ? last.row : row, column: last.column },
  };
  const target = targets[key];
  return target && clampToGrid(target, last);
}

export const clampToGrid = ({ row, column }: GridPosition, last: GridPosition): GridPosition => ({
  row: Math.max(0, Math.min(row, last.row)),
  column: Math.max(0, Math.min(column, last.column)),
});
