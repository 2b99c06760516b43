/**
 * Decides whether a benchmark has failed. There is one rule: a run fails if it throws, or if anything
 * calls `console.error` meanwhile. Every other fault is therefore reported there:
 *
 * | fault | reported by |
 * |---|---|
 * | less work than claimed | `checkWork` |
 * | a result of nothing | `printMeasurement` |
 * | an error of a nara in this process | `checkLogLine` |
 * | an error or the crash of a server | `checkLog`, built-server.ts |
 * | an error in a page or a worker | browser-errors.ts |
 *
 * This file also runs in a browser's worker.
 */
import type { Log } from "../../src/nara/base/ports.ts";

/** An amount of work that a benchmark claims, and how much of it was done. */
export interface Work {
  /** A plural, such as "letters delivered". */
  readonly what: string;
  readonly done: number;
  readonly claimed: number;
}

export const isDone = ({ done, claimed }: Work): boolean => done >= claimed;

/** Fails the run if less was done than claimed. The run continues, so that it reports all faults. */
export function checkWork(work: Work): void {
  if (!isDone(work)) console.error(`Only ${work.done} of ${work.claimed} ${work.what}.`);
}

/**
 * Naras and servers survive many exceptions, and log them as warnings in these words. Other warnings
 * are about limits, peers that have left, and a server that is restarting.
 */
export const isCaughtError = (warning: string): boolean =>
  /set aside(?!.*: unavailable$)|failed(?! to deliver)/i.test(warning);

/** The log of a nara in this process. */
export const checkLogLine: Log = ({ level, service, text, error }) => {
  if (level === "error" || (level === "warn" && (error !== undefined || isCaughtError(text))))
    console.error("%s: %s", service, text, error ?? "");
};

/**
 * Fails the run for each error in the output of a server or a command.
 *
 * @param hasOutage whether the run takes the store away, so that requests are expected to fail
 */
export function checkLog(output: string, hasOutage = false): void {
  for (const line of output.match(/^(✗|!|nara-tab:) .*(\n {4}at .*)*/gm) ?? [])
    if (!line.startsWith("!") || (isCaughtError(line) && !hasOutage)) console.error(line);
}

/** Node prints its warnings, such as those about experimental APIs, with `console.error`. */
export const isNodeWarning = (text: unknown): boolean =>
  typeof text === "string" && /^\(node:\d+\) (\[\w+\] )?\w*Warning: /.test(text);

/** Runs a benchmark, and returns whether it has passed. Runs must not overlap. */
export async function runChecked(benchmark: () => Promise<void>): Promise<boolean> {
  const printError = console.error;
  let errorCount = 0;
  console.error = (...args: unknown[]) => {
    if (!isNodeWarning(args[0])) errorCount += 1;
    printError(...args);
  };
  try {
    await benchmark();
  } catch (error) {
    console.error(error);
  } finally {
    console.error = printError;
  }
  return errorCount === 0;
}
