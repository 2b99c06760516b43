/**
 * The command-line program around the server. It parses the arguments, and then runs an
 * administration command or the server. Their code is loaded only then.
 */

import type { Log } from "../nara/base/ports.ts";
import type { Result } from "../nara/base/result.ts";
import {
  type DaemonPorts,
  exitWithError,
  openLog,
  prepareCommandOrExit,
  runDaemon,
} from "../relay/process/daemon.ts";
import type { StandardStreams } from "./admin/command.ts";
import { describeCommands, parseCommandLine } from "./admin/command-line.ts";
import { limits } from "./base/limits.ts";
import { optionTable } from "./options/option-table.ts";
import { type Options, parseOptions } from "./options/options.ts";
import type { RunningServer } from "./server.ts";

export interface ProcessPorts extends DaemonPorts {
  openStreams(): StandardStreams;
  /** Registers a listener for SIGUSR2, which triggers the export of events. */
  onExportSignal(listener: () => void): void;
}

export type StartServer = (options: Options, log: Log) => Promise<Result<RunningServer>>;

export async function run(given: ProcessPorts, start: StartServer): Promise<void> {
  const ports = prepareCommandOrExit(given, optionTable);
  if (ports === undefined) return;
  const { args, environment, print, printError, completeAdvice } = ports;
  const line = parseCommandLine(args);
  if (!line.ok) return exitWithError(ports, line.error);
  const { invocation, optionArgs } = line.value;
  const command = parseOptions(optionArgs, environment);
  if (!command.ok) return exitWithError(ports, command.error);
  if (command.value.type === "print") {
    const { text, isHelp } = command.value;
    ports.print(isHelp ? `${text}\n\n${describeCommands()}` : text);
    return ports.exit(0);
  }
  const { options } = command.value;
  const log = openLog(ports, command.value);
  if (invocation !== undefined) {
    const { runCommand } = await import("./admin/cli.ts");
    const terminal = { ...ports.openStreams(), print, printError, completeAdvice };
    const result = await runCommand(invocation, { options, log, terminal });
    // Flush stdout first, because exiting would drop output that a slow pipe has not read yet.
    await new Promise((resolve) => terminal.stdout.write("", resolve));
    return result.ok ? ports.exit(0) : exitWithError(ports, result.error);
  }

  const { serverBanner } = await import("./server-banner.ts");
  const writesState = options.persistResidents || options.exportEvents !== undefined;
  const stopMs = limits.server.stopMs + (writesState ? limits.hosting.dumpMs : 0);
  const server = await runDaemon(ports, { options, log, stopMs, start: () => start(options, log) });
  if (server === undefined) return;
  if (options.exportEvents !== undefined) ports.onExportSignal(() => void server.exportEvents());
  ports.print(serverBanner(server, options, completeAdvice));
}
