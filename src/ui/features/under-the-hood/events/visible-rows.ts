/** Computes which rows of a long list must be rendered: the visible ones and a few more. */

export interface Viewport {
  /** Scroll position, px. */
  readonly topPx: number;
  /** Height of the visible part, px. */
  readonly heightPx: number;
  /** Height of each row, px. */
  readonly rowPx: number;
  readonly total: number;
  /** The row that has the focus stays rendered; -1 for none. */
  readonly focused: number;
}

/** Rendered rows above and below the visible ones, so that a short scroll shows no gap. */
const extraRows = 8;

/** Browsers cannot lay out much higher elements; the limit of Firefox is 17 895 697 px. */
const maxHeightPx = 15_000_000;

/** Ascending indexes. */
export const visibleRows = (sight: Viewport): readonly number[] => {
  const { topPx, heightPx, rowPx, focused } = sight;
  const total = possibleRows(sight.total, rowPx);
  if (rowPx <= 0 || total === 0) return [];
  const first = Math.min(Math.max(0, Math.floor(topPx / rowPx) - extraRows), total - 1);
  const last = Math.min(total - 1, Math.ceil((topPx + heightPx) / rowPx) + extraRows);
  const rows = Array.from({ length: last - first + 1 }, (_, at) => first + at);
  if (focused >= 0 && focused < first) return [focused, ...rows];
  return focused > last && focused < total ? [...rows, focused] : rows;
};

/** The number of rows that a list can show. */
export const possibleRows = (total: number, rowPx: number): number =>
  rowPx <= 0 ? total : Math.min(total, Math.floor(maxHeightPx / rowPx));
