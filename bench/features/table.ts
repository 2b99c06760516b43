/** The shape of the table: each row is one feature through one interface. */
import { checkWork, type Work } from "../support/checks.ts";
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

/**
 * Returns the milliseconds that `use` takes.
 *
 * @param countWork compares its result with what the row claims, outside the measured time
 */
export async function timeOf<Output>(
  use: () => Output | Promise<Output>,
  countWork?: (output: Output) => Work | Promise<Work>,
): Promise<number> {
  const startMs = performance.now();
  const output = await use();
  const timeMs = performance.now() - startMs;
  if (countWork !== undefined) checkWork(await countWork(output));
  return timeMs;
}

/** What a response or a command's output must contain, and how often. Default: once. */
export type Content = readonly [pattern: RegExp | string, count?: number];

export const countContent = (
  source: string,
  text: string,
  [pattern, claimed = 1]: Content,
): Work => ({
  what: `matches of ${pattern} in ${source}`,
  done: text.split(pattern).length - 1,
  claimed,
});

/** Returns the milliseconds until a response has arrived in full. */
export const timeOfRequest = (url: string, content: Content): Promise<number> =>
  timeOf(
    async () => {
      const response = await fetch(url);
      const body = await response.arrayBuffer();
      if (!response.ok) throw new Error(`${url} has answered with status ${response.status}.`);
      return body;
    },
    (body) => countContent(url, new TextDecoder().decode(body), content),
  );
