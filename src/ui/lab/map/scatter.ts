/**
 * Scatters the lab's naras on a jittered grid. Positions depend only on the naras and their sides,
 * so nothing moves while time passes. Each side of a partition has its own columns.
 */
import { clamp } from "../../../shared/clamp.ts";
import {
  footprintOf,
  type LayoutInput,
  type SkyLayout,
  type Slot,
} from "../../features/network/map/sky/layout.ts";

/** The height of a nara's name and badge, including the gap below them. */
const textEm = 4;

export function scatter({ nodes, width, height, fontPx }: LayoutInput): SkyLayout {
  const near = nodes.filter(({ isSeparated }) => !isSeparated);
  const far = nodes.filter(({ isSeparated }) => isSeparated);
  const [grid] = nodes
    .map((_, index) => {
      const columns = [...toColumns(near, index + 1), ...toColumns(far, index + 1)];
      // The first line of the sky is reserved for the partition's label.
      const cell = { width: width / columns.length, height: (height - fontPx) / (index + 1) };
      return { columns, cell, side: Math.min(cell.width, cell.height) };
    })
    .sort((a, b) => b.side - a.side);
  const slots = new Map<string, Slot>();
  if (grid === undefined) return { slots, rings: [], disc: new Map() };

  const { columns, cell, side } = grid;
  const lines = side > 5.2 * fontPx ? 2 : 1;
  const creaturePx = clamp(
    Math.min(0.62 * side, cell.height - (lines / 2) * textEm * fontPx),
    24,
    84,
  );
  const widthEm = Math.min(11, (cell.width - 4) / fontPx);
  const footprint = footprintOf({ creaturePx, widthEm, lines }, fontPx);
  for (const [column, members] of columns.entries()) {
    const rowHeight = (height - fontPx) / members.length;
    const slack = {
      x: cell.width - footprint.width,
      y: Math.max(0, Math.min(rowHeight, cell.height) - footprint.height - 3 * fontPx),
    };
    for (const [row, { name }] of members.entries()) {
      const x = (column + 0.5) * cell.width + 0.4 * slack.x * Math.cos(2.6 * row + 0.7 * column);
      const y = (row + 0.5) * rowHeight + 0.5 * slack.y * Math.cos(2.7 * column + 0.5 * row);
      slots.set(name, { ...footprint, x: x - width / 2, y: y + fontPx - height / 2 });
    }
  }
  const firstFar = columns.findIndex(([first]) => first?.isSeparated);
  const partitionX = firstFar > 0 ? firstFar * cell.width - width / 2 : undefined;
  return { slots, rings: [], disc: new Map(), partitionX };
}

/** Splits the items evenly into the fewest columns that have at most `rows` items. */
function toColumns<Item>(items: readonly Item[], rows: number): readonly (readonly Item[])[] {
  const length = Math.ceil(items.length / rows);
  const startOf = (column: number) => Math.round((column * items.length) / length);
  return Array.from({ length }, (_, column) => items.slice(startOf(column), startOf(column + 1)));
}
