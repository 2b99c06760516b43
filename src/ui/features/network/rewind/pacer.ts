/** Passes on a quickly changing value only as fast as the work that it causes gets done. */

export interface Pacer<Value> {
  /** Applies a value soon, unless a newer one replaces it first. */
  push(value: Value): void;
  /** Makes the next value wait for this work, if the current value has just caused it. */
  track(work: Promise<unknown>): void;
}

export function createPacer<Value>(
  apply: (value: Value) => void,
  nextFrame: () => Promise<unknown>,
): Pacer<Value> {
  let next: { readonly value: Value } | undefined;
  let caused: Promise<unknown>[] | undefined;
  let isDraining = false;
  const drain = async (): Promise<void> => {
    isDraining = true;
    await nextFrame();
    while (next !== undefined) {
      const [{ value }, work] = [next, [nextFrame()]];
      [next, caused] = [undefined, work];
      apply(value);
      caused = undefined;
      await Promise.allSettled(work);
    }
    isDraining = false;
  };
  return {
    push(value) {
      next = { value };
      if (!isDraining) void drain();
    },
    track: (work) => void caused?.push(work),
  };
}
