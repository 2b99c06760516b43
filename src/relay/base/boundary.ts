/**
 * Error boundaries, which limit the effect of a bug to the connection, request or message that has
 * triggered it (promise 4 in docs/explanation/threat-model.md).
 *
 * Each place at which input enters the process has one. Work that outlives its caller, such as a
 * timer or a promise that nobody awaits, must enter the boundary again. An exception outside all
 * boundaries belongs to no client, and still ends the process.
 */

import type { RelayMetrics } from "./metrics.ts";

/**
 * | name | input |
 * |---|---|
 * | web, mesh, web-api | an HTTP request on the main port, the mesh port or a port of `--api` |
 * | mqtt, tunnel | a client's connection |
 * | resident | a request to or from a resident |
 * | plaza | a message or last will that the plaza has accepted |
 * | uplink | a plaza message from an external broker or another server |
 * | bus | a message from NATS or an administration command |
 */
export type BoundaryName =
  | "web"
  | "mesh"
  | "web-api"
  | "mqtt"
  | "tunnel"
  | "resident"
  | "plaza"
  | "uplink"
  | "bus";

/**
 * Runs `work`, and handles its exception or rejection. If `work` is asynchronous, it returns a
 * promise that settles with it, but never rejects.
 */
export type Contain = (work: () => unknown) => Promise<unknown> | undefined;

export interface Boundary {
  /**
   * Runs `work` as {@link Contain} describes. After a failure, it reports the error and calls
   * `abort`, which closes what was being served.
   */
  contain(work: () => unknown, abort?: () => void): ReturnType<Contain>;
  /** Counts and logs an exception that the caller has caught itself. */
  report(error: unknown): void;
}

/** @param logError must be rate-limited, because clients can repeat their input at will */
export function createBoundary(
  name: BoundaryName,
  metrics: Pick<RelayMetrics, "countInternalError">,
  logError: (service: string, text: string) => void,
): Boundary {
  const report = (error: unknown): void => {
    metrics.countInternalError(name);
    logError(name, describeInternalError(error));
  };
  const contain: Boundary["contain"] = (work, abort) => {
    const fail = (error: unknown): undefined => {
      report(error);
      if (abort !== undefined) contain(abort);
    };
    try {
      const output = work();
      return output instanceof Promise ? output.catch(fail) : undefined;
    } catch (error) {
      return fail(error);
    }
  };
  return { contain, report };
}

export const describeInternalError = (error: unknown): string =>
  `internal error: ${error instanceof Error ? (error.stack ?? error.message) : String(error)}`;
