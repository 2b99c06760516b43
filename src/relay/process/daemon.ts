/** The life cycle of a long-running command: its log, signals and graceful shutdown. */

import type { Log } from "../../nara/base/ports.ts";
import type { Result } from "../../nara/base/result.ts";
import { describeInternalError } from "../base/boundary.ts";
import { createLog, toSingleLine } from "../base/log.ts";
import type { OptionTable } from "../options/option-row.ts";
import type { RelayOptions } from "../options/options.ts";
import type { RunRequest } from "../options/parse-options.ts";
import {
  type CompleteAdvice,
  createAdviceCompleter,
  findOptionsTakenByNpm,
  type ProgramCall,
} from "./advice.ts";

/** The program's access to its process, injected so that tests can replace it. */
export interface DaemonPorts extends ProgramCall {
  print(text: string): void;
  printError(line: string): void;
  exit(code: number): void;
  /** Registers a listener for the `shutdownSignals`. */
  onSignal(listener: () => void): void;
  /** Registers a listener for the exit of the npm process that started the server. */
  onNpmEnded(listener: () => void): void;
  onUncaughtError(listener: (error: unknown) => void): void;
}

/** The ports of a command whose options are known, so that it can complete its advice. */
export interface CommandPorts extends DaemonPorts {
  readonly completeAdvice: CompleteAdvice;
}

export const shutdownSignals = ["SIGINT", "SIGTERM", "SIGHUP"] as const;

/**
 * Signals within this time count as one. A terminal sends its signal to the whole process group,
 * and npm then forwards its own copy.
 */
const duplicateSignalMs = 1000;

interface Daemon<Running> {
  readonly options: Pick<RelayOptions, "logFormat">;
  readonly log: Log;
  /** The timeout for a graceful shutdown. */
  readonly stopMs: number;
  start(): Promise<Result<Running>>;
}

/** Returns the ports for a command, or exits if npm has kept some of its options from it. */
export function prepareCommandOrExit<Ports extends DaemonPorts>(
  given: Ports,
  table: OptionTable,
): (Ports & CommandPorts) | undefined {
  const ports = { ...given, completeAdvice: createAdviceCompleter(given, table) };
  const error = findOptionsTakenByNpm(given, table);
  return error === undefined ? ports : void exitWithError(ports, error);
}

export function exitWithError(ports: CommandPorts, error: string): void {
  ports.printError(`nara-tab: ${ports.completeAdvice(toSingleLine(error))}`);
  ports.exit(1);
}

/** Creates the log that the options select, and writes the warnings about them to it. */
export function openLog(ports: CommandPorts, { options, warnings }: RunRequest<RelayOptions>): Log {
  const write = createLog(options.logFormat, options.verbose, ports.printError);
  const lists = {
    "public-url": options.publicUrl,
    origin: options.origin,
    "trust-proxy": options.trustProxy.map((range) => range.join("/")),
  };
  const log: Log = (line) => write({ ...line, text: ports.completeAdvice(line.text, lists) });
  for (const text of warnings) log({ level: "warn", service: "options", text });
  return log;
}

/**
 * Starts a server, and stops it on a signal or an uncaught error. A signal that comes more than a
 * second later forces the exit. If the start fails, it exits with code 1 and resolves with undefined.
 */
export async function runDaemon<Running extends { stop(): Promise<void> }>(
  ports: CommandPorts,
  { options, log, stopMs, start }: Daemon<Running>,
): Promise<Running | undefined> {
  const reportError = (text: string): void =>
    options.logFormat === "json"
      ? log({ level: "error", service: "server", text })
      : ports.printError(`nara-tab: ${ports.completeAdvice(text)}`);
  let server: Running | undefined;
  let stoppingSinceMs: number | undefined;
  const shutDown = (code: number): void => {
    stoppingSinceMs = performance.now();
    const deadline = setTimeout(() => {
      reportError("shutdown timed out before all connections were closed");
      ports.exit(code === 0 ? 1 : code);
    }, stopMs);
    const stopped = server === undefined ? Promise.resolve() : server.stop();
    stopped
      .catch((error: unknown) => reportError(toSingleLine(String(error))))
      .finally(() => {
        clearTimeout(deadline);
        ports.exit(code);
      });
  };
  ports.onSignal(() => {
    if (stoppingSinceMs === undefined) shutDown(0);
    else if (performance.now() - stoppingSinceMs >= duplicateSignalMs) ports.exit(1);
  });
  ports.onNpmEnded(() => {
    if (stoppingSinceMs !== undefined) return;
    reportError("stopping, because npm has exited");
    shutDown(0);
  });
  ports.onUncaughtError((error) => {
    reportError(describeInternalError(error));
    if (stoppingSinceMs === undefined) shutDown(1);
  });

  const started = await start();
  if (!started.ok) {
    reportError(toSingleLine(started.error));
    return void ports.exit(1);
  }
  server = started.value;
  return server;
}
