/** Places the speech bubbles of a scene so that they never overlap. Lengths are pixels from the top left of the stage. */

export interface BubbleRequest {
  readonly left: number;
  readonly width: number;
  /** Without the tail. */
  readonly height: number;
  /** The length of the shortest tail. */
  readonly tail: number;
  /** Where the bubble would like to be. */
  readonly top: number;
  /** The tail grows until it reaches this height, if there is room. */
  readonly speakerTop: number;
  readonly startMs: number;
  readonly endMs: number;
}

/** `top` and `tail` are final. */
export type Bubble = BubbleRequest;

const gap = 3;

/**
 * Moves a bubble up or down, by as little as possible, until it is clear of the bubbles that are shown at the
 * same time. Undefined if the stage has no room: a line that is left out is better than two that cannot be read.
 */
export function placeBubble(
  wanted: BubbleRequest,
  placed: readonly Bubble[],
  stageHeight: number,
): Bubble | undefined {
  const { left, width, height, tail } = wanted;
  const obstacles = placed.filter(
    (other) =>
      wanted.startMs < other.endMs &&
      other.startMs < wanted.endMs &&
      left < other.left + other.width + gap &&
      other.left < left + width + gap,
  );
  const isFree = (top: number, bottom: number): boolean =>
    obstacles.every((other) => bottom <= other.top - gap / 2 || top >= bottomOf(other) + gap / 2);
  const fits = (top: number): boolean => top >= 0 && top + height <= stageHeight;
  const top = [
    wanted.top,
    ...obstacles
      .flatMap((other) => [other.top - gap - tail - height, bottomOf(other) + gap])
      .filter(fits),
  ]
    .sort((a, b) => Math.abs(a - wanted.top) - Math.abs(b - wanted.top))
    .find((candidate) => isFree(candidate, candidate + height + tail));
  if (top === undefined) return undefined;
  const longTail = Math.max(tail, wanted.speakerTop - top - height);
  const isLong = top === wanted.top && isFree(top, top + height + longTail);
  return { ...wanted, top, tail: isLong ? longTail : tail };
}

export const bottomOf = ({ top, height, tail }: Bubble): number => top + height + tail;
