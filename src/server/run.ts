/** Runs the server as a program: reads options, prints lines, handles signals and exits. */
import type { Outcome } from "../nara/base/outcome.ts";
import type { Log } from "../nara/base/ports.ts";
import { banner } from "./banner.ts";
import { dumpDeadlineMs, shutdownDeadlineMs } from "./limits.ts";
import { type Options, parseOptions } from "./options.ts";
import type { RunningServer } from "./server.ts";
import { createTerminalLog, oneLine } from "./terminal-log.ts";

/** What the program needs from its process. Tests replace it. */
export interface ProcessPorts {
  readonly args: readonly string[];
  readonly environment: Readonly<Record<string, string | undefined>>;
  print(text: string): void;
  printError(line: string): void;
  exit(code: number): void;
  /** SIGINT and SIGTERM. */
  onSignal(listener: () => void): void;
  /** Called when the npm process that started the server has ended. */
  onNpmEnded(listener: () => void): void;
  /** SIGUSR2. */
  onDumpSignal(listener: () => void): void;
  onUncaughtError(listener: (error: unknown) => void): void;
}

export type StartServer = (options: Options, log: Log) => Promise<Outcome<RunningServer>>;

export async function run(ports: ProcessPorts, start: StartServer): Promise<void> {
  const command = parseOptions(ports.args, ports.environment);
  if (!command.ok) return fail(ports, command.refusal);
  if (command.value.type === "print") {
    ports.print(command.value.text);
    return ports.exit(0);
  }
  const { options } = command.value;
  const log = createTerminalLog(options.verbose, ports.printError);

  let server: RunningServer | undefined;
  let signals = 0;
  const shutDown = (code: number): void => {
    const deadlineMs = shutdownDeadlineMs + (options.dump === undefined ? 0 : dumpDeadlineMs);
    const deadline = setTimeout(() => {
      ports.printError("nara-tab: ended before all connections were closed");
      ports.exit(code === 0 ? 1 : code);
    }, deadlineMs);
    const stopped = server === undefined ? Promise.resolve() : server.stop();
    stopped
      .catch((error: unknown) => ports.printError(`nara-tab: ${oneLine(String(error))}`))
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
    ports.printError("nara-tab: stopping, because npm has ended");
    receiveSignal();
  });
  ports.onUncaughtError((error) => {
    if (server?.recover(error) === true) return;
    const details = error instanceof Error ? (error.stack ?? error.message) : String(error);
    ports.printError(
      `nara-tab: internal error: ${options.verbose ? details : oneLine(String(error))}`,
    );
    if (signals === 0) shutDown(1);
    signals += 1;
  });

  const started = await start(options, log);
  if (!started.ok) return fail(ports, started.refusal);
  server = started.value;
  if (options.dump !== undefined) ports.onDumpSignal(() => void server?.dump());
  ports.print(banner(server, options));
  if (options.residentSettings.manners.readOnly)
    ports.print("  The residents are read-only, so pages do not see them.\n");
}

function fail(ports: ProcessPorts, why: string): void {
  ports.printError(`nara-tab: ${oneLine(why)}`);
  ports.exit(1);
}
