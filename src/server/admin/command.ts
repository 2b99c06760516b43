/**
 * An administration command, such as `nara-tab status`. It runs in its own process, and works the same on a
 * data folder (whether or not its server runs) and on NATS. Running servers learn of changes through the bus.
 */
import type { Outcome } from "../../nara/base/outcome.ts";
import type { Clock } from "../../nara/base/ports.ts";
import type { Bus } from "../cluster/bus.ts";
import type { Options } from "../options/options.ts";
import type { Store } from "../store/store.ts";

export interface AdminCommand<Deps = AdminDeps> {
  /** As `--help` shows them, in order: `NAME` is required, and `[NAME]` is optional. */
  readonly operands: readonly string[];
  /** Options without a value that only this command has, without their dashes. */
  readonly switches?: readonly string[];
  /** One line for `--help`. */
  readonly help: string;
  /** The command replaces all data, so the data may be missing or have any format. */
  readonly replacesData?: true;
  /** The command changes nothing, so it also works beside a server of an older version. */
  readonly isReadOnly?: true;
  /** A refusal is one line for the operator, and makes the exit code 1. */
  run(args: AdminArgs, deps: Deps): Promise<Outcome<void>>;
}

export interface AdminArgs {
  /** Their number has been checked against the declaration. */
  readonly operands: readonly string[];
  readonly switches: ReadonlySet<string>;
}

export interface AdminDeps {
  readonly store: Store;
  /** Reaches the running servers. While none runs, a request is refused with "nobody". */
  readonly bus: Pick<Bus, "publish" | "request">;
  readonly clock: Clock;
  /** Writes a line to standard output. Escape control characters in text from users first, as reports.ts does. */
  print(line: string): void;
}

export interface StandardStreams {
  readonly stdin: AsyncIterable<Uint8Array> & { readonly isTTY?: boolean };
  readonly stdout: NodeJS.WritableStream & { readonly isTTY?: boolean };
}

/** What commands get besides `AdminDeps`. Few need it. */
export interface ProcessDeps extends AdminDeps, StandardStreams {
  readonly options: Options;
  /** Writes a line to standard error. */
  printError(line: string): void;
  /** The same, but at most every few seconds, so call it for each step. */
  showProgress(line: string): void;
}

export const dateOf = (unixMs: number): string => new Date(unixMs).toISOString().slice(0, 10);
