/**
 * Decides what a website village shows at each size, and where its naras stand. All lengths are CSS
 * pixels.
 *
 * 1. Every place lies inside the stage. Naras that would be too small to tap get none.
 * 2. The host's place depends on the stage alone, so it never moves when readers come and go.
 * 3. There is always a place for the host, or else for the reader's own nara.
 */

export interface Size {
  readonly width: number;
  readonly height: number;
}

/** A square, measured from the bottom left corner of the stage. */
export interface Place {
  readonly left: number;
  readonly bottom: number;
  readonly size: number;
}

export interface Places {
  readonly host?: Place;
  /** The first ones are in the front row, where a name covers no other nara. */
  readonly guests: readonly Place[];
  /** The space between two guests, into which their names may extend. */
  readonly gap: number;
  /** The space in front of the naras, for names and for steps towards each other. */
  readonly front: number;
  readonly hasNames: boolean;
}

/** A compact village shows only naras. Its texts and buttons appear after a tap on one. */
export const isCompact = ({ width, height }: Size): boolean =>
  width < 140 || height < (width < 240 ? 360 : 200);

export const minGuestSize = 30;
/** The distance between rows, in nara sizes. The edge of a place contains only the nara's glow. */
const rowStep = 0.85;

/**
 * Places the host, and as many of `count` guests as fit.
 *
 * @param lineHeight the height of a name
 */
export function placeNaras(stage: Size, count: number, hasHost: boolean, lineHeight = 20): Places {
  const hasNames = stage.width >= 140 && stage.height >= 4.4 * lineHeight;
  const steps = hasHost ? 0.14 * stage.height : 8 + 0.19 * stage.height;
  const front = hasNames ? Math.max(lineHeight, Math.min(steps, 67)) : 2;
  // Hats and speech bubbles need space above the naras.
  const above = Math.min((hasHost ? 0.14 : 0.18) * stage.height, 90);
  const margin = Math.min(8, stage.width / 16);
  const width = stage.width - 2 * margin;
  const height = stage.height - front - above;
  const middle = stage.width / 2;
  if (!hasHost) {
    const rows = fitRows({ width, height }, count, 128, 1);
    return { guests: centred(rows, middle, front), gap: rows.gap, front, hasNames };
  }

  const isTall = height > width;
  const share = isTall ? 0.8 : width < 160 ? 1 : 0.42;
  const size = Math.min(height, Math.max(share * width, Math.min(width, 64)), 176);
  const host = { left: middle - size / 2, bottom: front, size };
  const maxSize = Math.max(minGuestSize, 0.62 * size);
  if (isTall) {
    const rows = fitRows({ width, height: height - size }, count, maxSize, 0);
    return { host, guests: centred(rows, middle, front + size), gap: rows.gap, front, hasNames };
  }
  // The guests alternate between the host's sides, and stand back so that their names clear its own.
  const [inner, back] = [0.45 * size, hasNames ? lineHeight : 0];
  const side = { width: width / 2 - inner, height: height - back };
  const rows = fitRows(side, Math.ceil(count / 2), maxSize, 0);
  const guests = Array.from({ length: Math.min(count, 2 * rows.count) }, (_, at) => {
    const index = Math.floor(at / 2);
    const distance = inner + rows.gap / 2 + (index % rows.columns) * (rows.size + rows.gap);
    return {
      left: at % 2 === 0 ? middle - distance - rows.size : middle + distance,
      bottom: front + back + Math.floor(index / rows.columns) * rowStep * rows.size,
      size: rows.size,
    };
  });
  return { host, guests, gap: rows.gap, front, hasNames };
}

interface Rows {
  readonly count: number;
  readonly columns: number;
  readonly size: number;
  readonly gap: number;
}

/** Returns the rows in which the most naras fit into an area, at the largest size. */
function fitRows(area: Size, count: number, maxSize: number, minCount: number): Rows {
  let [size, columns] = [0, 1];
  for (let rows = 1; rows <= count; rows++) {
    const across = Math.ceil(count / rows);
    const fitting = Math.min(
      maxSize,
      area.width / across,
      area.height / (1 + rowStep * (rows - 1)),
    );
    if (fitting > size) [size, columns] = [fitting, across];
  }
  if (size < minGuestSize && count > minCount) return fitRows(area, count - 1, maxSize, minCount);
  return { count, columns, size, gap: Math.min(48, area.width / columns - size) };
}

const centred = ({ count, columns, size, gap }: Rows, middle: number, bottom: number): Place[] =>
  Array.from({ length: count }, (_, at) => {
    const row = Math.floor(at / columns);
    const across = Math.min(columns, count - row * columns);
    return {
      left: middle + ((at % columns) - across / 2) * (size + gap) + gap / 2,
      bottom: bottom + row * rowStep * size,
      size,
    };
  });
