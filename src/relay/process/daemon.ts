/** The life cycle of a long-running command: its log, signals and graceful shutdown. */

import type { Log } from "../../nara/base/ports.ts";
import type { Result } from "../../nara/base/result.ts";
import { createLog, toSingleLine } from "../base/context.ts";
import type { RelayOptions } from "../options/options.ts";
import type { RunRequest } from "../options/parse-options.ts";

/** The program's access to its process, injected so that tests can replace it. */
export interface DaemonPorts {
  readonly args: readonly string[];
  readonly environment: Readonly<Record<string, string | undefined>>;
  print(text: string): void;
  printError(line: string): void;
  exit(code: number): void;
  /** Registers a listener for SIGINT and SIGTERM. */
  onSignal(listener: () => void): void;
  /** Registers a listener for the exit of the npm process that started the server. */
  onNpmEnded(listener: () => void): void;
  onUncaughtError(listener: (error: unknown) => void): void;
}

interface Daemon<Running> {
  readonly options: Pick<RelayOptions, "logFormat">;
  readonly log: Log;
  /** The timeout for a graceful shutdown. */
  readonly stopMs: number;
  start(): Promise<Result<Running>>;
}

export function exitWithError(ports: DaemonPorts, error: string): void {
  ports.printError(`nara-tab: ${toSingleLine(error)}`);
  ports.exit(1);
}

/** Creates the log that the options select, and writes the warnings about them to it. */
export function openLog(ports: DaemonPorts, { options, warnings }: RunRequest<RelayOptions>): Log {
  const log = createLog(options.logFormat, options.verbose, ports.printError);
  for (const text of warnings) log({ level: "warn", service: "options", text });
  return log;
}

/**
 * Starts a server, and stops it on a signal or an uncaught error. A second signal exits at once. If
 * the start fails, it exits with code 1 and resolves with undefined.
 */
export async function runDaemon<Running extends { stop(): Promise<void> }>(
  ports: DaemonPorts,
  { options, log, stopMs, start }: Daemon<Running>,
): Promise<Running | undefined> {
  const reportError = (text: string): void =>
    options.logFormat === "json"
      ? log({ level: "error", service: "server", text })
      : ports.printError(`nara-tab: ${text}`);
  let server: Running | undefined;
  let signals = 0;
  const shutDown = (code: number): void => {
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
  const receiveSignal = (): void => {
    signals += 1;
    if (signals > 1 || server === undefined) ports.exit(signals > 1 ? 1 : 0);
    else shutDown(0);
  };
  ports.onSignal(receiveSignal);
  ports.onNpmEnded(() => {
    if (signals > 0) return;
    reportError("stopping, because npm has exited");
    receiveSignal();
  });
  ports.onUncaughtError((error) => {
    const details = error instanceof Error ? (error.stack ?? error.message) : String(error);
    reportError(`internal error: ${details}`);
    if (signals === 0) shutDown(1);
    signals += 1;
  });

  const started = await start();
  if (!started.ok) {
    reportError(toSingleLine(started.error));
    return void ports.exit(1);
  }
  server = started.value;
  return server;
}
