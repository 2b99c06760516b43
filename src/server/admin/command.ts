/**
 * An administration command, such as `nara-tab status`. It runs in its own process, and works the same on a
 * data folder (whether or not its server runs) and on NATS. Running servers learn of changes through the bus.
 */
import type { Outcome } from "../../nara/base/outcome.ts";
import type { Clock } from "../../nara/base/ports.ts";
import type { Bus } from "../cluster/bus.ts";
import type { Store } from "../store/store.ts";

export interface AdminCommand {
  /** As `--help` shows them, in order: `NAME` is required, and `[NAME]` is optional. */
  readonly operands: readonly string[];
  /** Options without a value that only this command has, without their dashes. */
  readonly switches?: readonly string[];
  /** One line for `--help`. */
  readonly help: string;
  /** A refusal is one line for the operator, and makes the exit code 1. */
  run(args: AdminArgs, deps: AdminDeps): Promise<Outcome<void>>;
}

export interface AdminArgs {
  /** Their number has been checked against the declaration. */
  readonly operands: readonly string[];
  readonly switches: ReadonlySet<string>;
}

export interface AdminDeps {
  /** Accepts only the tables of the catalogue. */
  readonly store: Store;
  /** Reaches the running servers. While none runs, a request is refused with "nobody". */
  readonly bus: Pick<Bus, "publish" | "request">;
  readonly clock: Clock;
  /** Writes a line to standard output. Pass text from users through `oneLine` first. */
  print(line: string): void;
}
