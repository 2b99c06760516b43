/**
 * Places the lab's naras on a ring, across which arrows pass nobody, or on a grid if they are too
 * many. Positions depend only on the naras and their sides, so nothing moves while time passes.
 */

import { clamp } from "../../../nara/base/clamp.ts";
import { overlaps } from "../../features/network/map/sky/geometry.ts";
import {
  footprintOf,
  type LayoutInput,
  type SkyLayout,
  type Slot,
} from "../../features/network/map/sky/layout.ts";

/** The name, the memory bar and the badge. */
const maxLines = 3;
const ringCreaturesPx = [76, 64, 54, 46, 40];

export const scatter = (input: LayoutInput): SkyLayout =>
  ringCreaturesPx.map((creaturePx) => placeOnRing(input, creaturePx)).find(Boolean) ??
  placeOnGrid(input);

/** Returns undefined if the naras do not fit. Those beyond a partition are on the right. */
function placeOnRing(
  { nodes, width, height, fontPx }: LayoutInput,
  creaturePx: number,
): SkyLayout | undefined {
  const far = nodes.filter(({ isSeparated }) => isSeparated);
  const near = nodes.filter(({ isSeparated }) => !isSeparated);
  const widthEm = clamp(width / fontPx / 5, 6.3, 8.5);
  const footprint = footprintOf({ creaturePx, widthEm, lines: maxLines }, fontPx);
  // Without a partition, the ring is turned as for the experiment's, which then moves nobody.
  const turn = ((far.length || 3) + 1) / 2;
  const angleOf = (index: number) => (2 * Math.PI * (index + turn)) / nodes.length;
  const maxSine = Math.max(...nodes.map((_, index) => Math.sin(angleOf(index))));
  // The margins are for the partition's label, and for a badge that takes two lines.
  const radii = {
    x: Math.min(0.4 * width, (width - footprint.width) / 2 - 8),
    y: ((height - footprint.height) / 2 - 1.3 * fontPx) / maxSine,
  };
  const slots = new Map(
    [...near, ...far].map(({ name }, index): [string, Slot] => [
      name,
      {
        ...footprint,
        x: radii.x * Math.cos(angleOf(index)),
        y: radii.y * Math.sin(angleOf(index)),
      },
    ]),
  );
  const boxes = [...slots.values()].map((slot) => ({ ...slot, height: slot.height + fontPx }));
  const nearX = Math.max(...boxes.slice(0, near.length).map(({ x }) => x));
  const farX = Math.min(...boxes.slice(near.length).map(({ x }) => x));
  if (
    farX - nearX < footprint.width ||
    boxes.some((a) => boxes.some((b) => a !== b && overlaps(a, b)))
  )
    return undefined;
  return {
    slots,
    rings: [],
    disc: new Map(),
    partitionX: far.length > 0 ? (nearX + farX) / 2 : undefined,
  };
}

/** Each side of a partition has its own columns. */
function placeOnGrid({ nodes, width, height, fontPx }: LayoutInput): SkyLayout {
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
  const lines = clamp(Math.floor(side / fontPx / 2.1), 1, maxLines);
  const creaturePx = clamp(Math.min(0.62 * side, cell.height - 1.7 * lines * fontPx), 24, 84);
  const widthEm = Math.min(8.5, (cell.width - 4) / fontPx);
  const footprint = footprintOf({ creaturePx, widthEm, lines }, fontPx);
  for (const [column, members] of columns.entries()) {
    const rowHeight = (height - fontPx) / members.length;
    for (const [row, { name }] of members.entries()) {
      const x = (column + 0.5) * cell.width;
      const y = (row + 0.5) * rowHeight;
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
