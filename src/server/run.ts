/**
 * The command-line program around the server. It parses the arguments, runs an administration
 * command or starts the server, prints the banner, and handles signals and graceful shutdown.
 */
import encodeQR from "qr";
import type { Log } from "../nara/base/ports.ts";
import type { Result } from "../nara/base/result.ts";
import { describeCommands, parseCommandLine, runCommand } from "./admin/cli.ts";
import type { StandardStreams } from "./admin/command.ts";
import { createLog, jsonLine, toSingleLine } from "./base/context.ts";
import { limits } from "./base/limits.ts";
import { type Options, parseOptions } from "./options/options.ts";
import type { RunningServer } from "./server.ts";

/** The program's access to its process, injected so that tests can replace it. */
export interface ProcessPorts {
  readonly args: readonly string[];
  readonly environment: Readonly<Record<string, string | undefined>>;
  print(text: string): void;
  printError(line: string): void;
  openStreams(): StandardStreams;
  exit(code: number): void;
  /** Registers a listener for SIGINT and SIGTERM. */
  onSignal(listener: () => void): void;
  /** Registers a listener for the exit of the npm process that started the server. */
  onNpmEnded(listener: () => void): void;
  /** Registers a listener for SIGUSR2, which triggers the export of events. */
  onExportSignal(listener: () => void): void;
  onUncaughtError(listener: (error: unknown) => void): void;
}

export type StartServer = (options: Options, log: Log) => Promise<Result<RunningServer>>;

export async function run(ports: ProcessPorts, start: StartServer): Promise<void> {
  const fail = (error: string): void => {
    ports.printError(`nara-tab: ${toSingleLine(error)}`);
    ports.exit(1);
  };
  const line = parseCommandLine(ports.args);
  if (!line.ok) return fail(line.error);
  const { invocation, optionArgs } = line.value;
  const command = parseOptions(optionArgs, ports.environment);
  if (!command.ok) return fail(command.error);
  if (command.value.type === "print") {
    const { text, isHelp } = command.value;
    ports.print(isHelp ? `${text}\n\n${describeCommands()}` : text);
    return ports.exit(0);
  }
  const { options, warnings } = command.value;
  const isJson = options.logFormat === "json";
  const log = createLog(options.logFormat, options.verbose, ports.printError);
  const reportError = (text: string): void =>
    isJson
      ? log({ level: "error", service: "server", text })
      : ports.printError(`nara-tab: ${text}`);
  for (const text of warnings) log({ level: "warn", service: "options", text });
  if (invocation !== undefined) {
    const terminal = { ...ports.openStreams(), print: ports.print, printError: ports.printError };
    const result = await runCommand(invocation, { options, log, terminal });
    // Flush stdout first, because exiting would drop output that a slow pipe has not read yet.
    await new Promise((resolve) => terminal.stdout.write("", resolve));
    return result.ok ? ports.exit(0) : fail(result.error);
  }

  let server: RunningServer | undefined;
  let signals = 0;
  const shutDown = (code: number): void => {
    const writesState = options.persistResidents || options.exportEvents !== undefined;
    const deadlineMs = limits.server.stopMs + (writesState ? limits.server.dumpMs : 0);
    const deadline = setTimeout(() => {
      reportError("shutdown timed out before all connections were closed");
      ports.exit(code === 0 ? 1 : code);
    }, deadlineMs);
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

  const started = await start(options, log);
  if (!started.ok) {
    reportError(toSingleLine(started.error));
    return ports.exit(1);
  }
  server = started.value;
  if (options.exportEvents !== undefined) ports.onExportSignal(() => void server?.exportEvents());
  const { url, plazaAddresses, residents, webApis } = server;
  const running = { level: "info", service: "server", text: "The server is running." } as const;
  if (isJson) return ports.print(jsonLine(running, { url, plazaAddresses, residents, webApis }));
  ports.print(banner(server, options));
  if (options.readOnly) ports.print("  The residents are read-only, so users do not see them.\n");
}

type BannerDeps = Pick<RunningServer, "url" | "plazaAddresses" | "residents" | "webApis">;

/** Returns the text that is printed after startup. */
export function banner(
  { url, plazaAddresses, residents, webApis }: BannerDeps,
  options: Pick<Options, "host" | "publicUrl" | "lanAddresses">,
): string {
  const { host, lanAddresses } = options;
  const [publicUrl] = options.publicUrl;
  const names = residents.length === 0 ? "none" : residents.join(", ");
  const where = ["0.0.0.0", "::"].includes(host) ? " on all interfaces" : "";
  const lines = [
    "",
    `The server is running${where}${publicUrl === undefined ? "." : ` at ${url}`}`,
    "",
    `Open ${publicUrl ?? url} and you are a nara.`,
    "",
    ...linesForPhones(lanAddresses.map((address) => withHost(url, address))),
    `plaza      ${plazaAddresses.join("  ")}`,
    `residents  ${names}`,
    ...(webApis.length === 0 ? [] : [`web API    ${webApis.join("  ")}`]),
    "",
    "Press Ctrl+C to stop.",
    "",
  ];
  return lines.map((line) => line && `  ${line}`).join("\n");
}

function linesForPhones([url, ...others]: readonly string[]): readonly string[] {
  if (url === undefined) return [];
  return [
    `On a phone in the same network, scan this code or open ${url}`,
    ...(others.length === 0 ? [] : [`If that does not open, try ${others.join(" or ")}`]),
    "",
    ...encodeQR(url, "ascii").split("\n"),
    ...(url.startsWith("https:")
      ? []
      : ["Installing the app, using it offline and scanning codes in it need HTTPS.", ""]),
  ];
}

function withHost(url: string, host: string): string {
  const changed = new URL(url);
  changed.hostname = host;
  return changed.href;
}
