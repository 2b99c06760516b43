/**
 * The interface of admin commands, such as `nara-tab status`. A command runs in its own process,
 * and works the same on a data folder (with or without a running server) and on NATS. It notifies
 * running servers of changes through the cluster's message bus.
 */

import type { Clock } from "../../nara/base/ports.ts";
import type { Result } from "../../nara/base/result.ts";
import type { CompleteAdvice } from "../../relay/process/advice.ts";
import type { Bus } from "../cluster/bus.ts";
import type { Options } from "../options/options.ts";
import type { Store } from "../store/store.ts";

export interface AdminCommand<Deps = AdminDeps> {
  /** The command replaces all data, so existing data may be missing or in any format. */
  readonly replacesData?: true;
  /**
   * With `replacesData`, runs while the data folder is locked and its database is not open yet. An
   * exception becomes the command's error.
   */
  prepareFolder?(
    folder: string,
    deps: Omit<ProcessDeps, "store" | "bus">,
    switches: AdminArgs["switches"],
  ): Promise<void>;
  /** Runs the command. An error is printed as one line, and sets the exit code to 1. */
  run(args: AdminArgs, deps: Deps): Promise<Result<void>>;
}

export interface AdminArgs {
  /** The number of operands has already been validated. */
  readonly operands: readonly string[];
  readonly switches: ReadonlySet<string>;
}

export interface AdminDeps {
  readonly store: Store;
  /** The bus to the running servers. If none is running, requests fail with "no-responders". */
  readonly bus: Pick<Bus, "publish" | "request">;
  readonly clock: Clock;
  /** Writes a line to standard output. Escape control characters in user-supplied text first. */
  print(line: string): void;
}

export interface StandardStreams {
  readonly stdin: AsyncIterable<Uint8Array> & { readonly isTTY?: boolean };
  readonly stdout: NodeJS.WritableStream & { readonly isTTY?: boolean };
}

/** Additional dependencies for commands that need the server's options or the standard streams. */
export interface ProcessDeps extends AdminDeps, StandardStreams {
  readonly options: Options;
  /** For advice that a command prints. Its error is completed by the caller. */
  readonly completeAdvice: CompleteAdvice;
  /** Writes a line to standard error. */
  printError(line: string): void;
  /**
   * Writes a line to standard error, throttled to one every few seconds. It is safe to call for
   * each step.
   */
  showProgress(line: string): void;
}

export const formatDate = (unixMs: number): string => new Date(unixMs).toISOString().slice(0, 10);
