/** The shape of the table: each row is one feature through one interface. */
import type { Input } from "./inputs.ts";

/** How many times as long a row may take on ten times the input. */
export const growths = { none: 2, linear: 12 };

export interface Row<Session> {
  readonly feature: string;
  /** The budget on the usual input, as a multiple of the time of `node -e 0`. */
  readonly maxRatio: number;
  /** Whether the job itself is larger on a larger input. */
  readonly growth: keyof typeof growths;
  /** Only the first use counts, or the use cannot be repeated. Otherwise, the median is taken. */
  readonly isOnce?: true;
  /** Returns the milliseconds of one use, or undefined if the checkout lacks the feature. */
  measure(session: Session): Promise<number | undefined>;
}

export interface Interface<Session> {
  /** Sets up a built checkout with an input. The rows run in order on this one session. */
  withSession(
    checkout: string,
    input: Input,
    work: (session: Session) => Promise<void>,
  ): Promise<void>;
  readonly rows: readonly Row<Session>[];
}

/** Returns the milliseconds that `work` takes. */
export async function timeOf(work: () => unknown): Promise<number> {
  const startMs = performance.now();
  await work();
  return performance.now() - startMs;
}

/** Returns the milliseconds until a response has arrived in full. */
export const timeOfRequest = (url: string): Promise<number> =>
  timeOf(async () => {
    const response = await fetch(url);
    await response.arrayBuffer();
    if (!response.ok) throw new Error(`${url} has answered with status ${response.status}.`);
  });
