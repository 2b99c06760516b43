/** Lets callers wait for their part of something that is limited. */

/** Gives back what was taken. Further calls do nothing. */
export type Release = () => void;

export interface Semaphore {
  /** A caller is admitted while anything is free, even if it needs more. Callers keep their order. */
  take(amount: number): Promise<Release>;
  /** Call it when `isOpen` may have become true. */
  admitWaiting(): void;
}

/** @param isOpen nobody is admitted while it returns false */
export function createSemaphore(total: number, isOpen = (): boolean => true): Semaphore {
  const waiting: (() => void)[] = [];
  let free = total;
  const admitWaiting = (): void => {
    while (free > 0 && waiting.length > 0 && isOpen()) waiting.shift()?.();
  };
  return {
    admitWaiting,
    take: (amount) =>
      new Promise((resolve) => {
        const release = releaseOnce(() => {
          free += amount;
          admitWaiting();
        });
        waiting.push(() => {
          free -= amount;
          resolve(release);
        });
        admitWaiting();
      }),
  };
}

export function releaseOnce(giveBack: () => void): Release {
  let isDone = false;
  return () => {
    if (isDone) return;
    isDone = true;
    giveBack();
  };
}
