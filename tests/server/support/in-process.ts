/** Runs the `nara-tab` command inside the test process, which saves the time to load its modules. */
import { EventEmitter, once } from "node:events";
import { PassThrough, type Readable } from "node:stream";
import { finished } from "node:stream/promises";
import { launchServer } from "../../../src/server/launch.ts";
import { type ProcessPorts, run } from "../../../src/server/run.ts";

/** A running command, in this process or in a child process. */
export interface RunningCommand {
  /** Undefined if the command has no process of its own. */
  readonly pid?: number | undefined;
  readonly stdout: Readable;
  readonly stderr: Readable;
  /** Resolves with the exit code after all output was read, or with null after a fatal signal. */
  readonly ended: Promise<number | null>;
  kill(signal: NodeJS.Signals): void;
}

/** Starts the command. An uncaught error in it fails the test run. */
export function runInProcess(
  args: readonly string[],
  environment: ProcessPorts["environment"],
  pageFolder: string,
): RunningCommand {
  const [stdout, stderr] = [new PassThrough(), new PassThrough()];
  const events = new EventEmitter();
  const ended = once(events, "exit").then(async ([code]): Promise<number> => {
    await Promise.all([finished(stdout.end()), finished(stderr.end())]);
    return code;
  });
  const printTo = (stream: PassThrough) => (text: string) => {
    if (stream.writable) stream.write(`${text}\n`);
  };
  void run(
    {
      args,
      environment,
      print: printTo(stdout),
      printError: printTo(stderr),
      openStreams: () => ({ stdin: new PassThrough().end(), stdout }),
      exit: (code) => events.emit("exit", code),
      onSignal: (listener) => events.once("signal", listener),
      onNpmEnded() {},
      onExportSignal() {},
      onUncaughtError() {},
    },
    (options, log) => launchServer(options, log, { pageFolder }),
  );
  const kill = (signal: NodeJS.Signals): void => {
    if (signal !== "SIGTERM") throw new Error(`${signal} requires a child process.`);
    events.emit("signal");
  };
  return { stdout, stderr, ended, kill };
}
