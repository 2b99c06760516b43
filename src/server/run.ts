/**
 * The command-line program around the server. It parses the arguments, and then runs an
 * administration command or the server.
 */

import type { Log } from "../nara/base/ports.ts";
import type { Result } from "../nara/base/result.ts";
import { type BannerDetails, banner } from "../relay/process/banner.ts";
import {
  type DaemonPorts,
  exitWithError,
  openLog,
  prepareCommandOrExit,
  runDaemon,
} from "../relay/process/daemon.ts";
import { describeCommands, parseCommandLine, runCommand } from "./admin/cli.ts";
import type { StandardStreams } from "./admin/command.ts";
import { limits } from "./base/limits.ts";
import { optionTable } from "./options/option-table.ts";
import { type Options, parseOptions } from "./options/options.ts";
import { residentLabel } from "./residents/resident-label.ts";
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
    const terminal = { ...ports.openStreams(), print, printError, completeAdvice };
    const result = await runCommand(invocation, { options, log, terminal });
    // Flush stdout first, because exiting would drop output that a slow pipe has not read yet.
    await new Promise((resolve) => terminal.stdout.write("", resolve));
    return result.ok ? ports.exit(0) : exitWithError(ports, result.error);
  }

  const writesState = options.persistResidents || options.exportEvents !== undefined;
  const stopMs = limits.server.stopMs + (writesState ? limits.hosting.dumpMs : 0);
  const server = await runDaemon(ports, { options, log, stopMs, start: () => start(options, log) });
  if (server === undefined) return;
  if (options.exportEvents !== undefined) ports.onExportSignal(() => void server.exportEvents());
  ports.print(banner(server, options, describeServer(server, options), completeAdvice));
}

const residentsPerLine = 2;

function listResidents(names: readonly string[]): string[] {
  const cast = names.map((name) => ({ name }));
  const labels = names.map((name) => residentLabel(name, cast));
  const lines = Array.from({ length: Math.ceil(labels.length / residentsPerLine) }, (_, line) =>
    labels.slice(line * residentsPerLine, (line + 1) * residentsPerLine).join(", "),
  );
  return `residents  ${lines.join(",\n           ") || "none"}`.split("\n");
}

const describeServer = (
  { residents, webApis }: RunningServer,
  { readOnly }: Options,
): BannerDetails => ({
  program: "server",
  fields: { residents, webApis },
  lines: [
    ...listResidents(residents),
    ...(webApis.length === 0 ? [] : [`web API    ${webApis.join("  ")}`]),
    ...(readOnly ? ["", "The residents are read-only, so users do not see them."] : []),
  ],
});
