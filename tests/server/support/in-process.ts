/** Runs the `nara-tab` command inside the test process, which saves the time to load its modules. */

import { EventEmitter, once } from "node:events";
import { join } from "node:path";
import { PassThrough } from "node:stream";
import { finished } from "node:stream/promises";
import { runRelay } from "../../../src/relay/run.ts";
import type { Cluster } from "../../../src/server/cluster/cluster.ts";
import { launchServer } from "../../../src/server/launch.ts";
import { type ProcessPorts, run } from "../../../src/server/run.ts";
import { buildFolder, type RunningCommand, type StartOptions } from "./server.ts";

/** Saves over a second per server, in tests that do not examine its process, memory or CPU limits. */
export const inProcess: StartOptions = { runCommand: runInProcess };

/** Like `inProcess`, but on a store and a bus that the test controls. */
export const inProcessOn = (cluster: Cluster): StartOptions => ({
  runCommand: (args, options) => runInProcess(args, options, cluster),
});

/** Starts the command. An uncaught error in it fails the test run. */
function runInProcess(
  args: readonly string[],
  { env = {}, cwd, nodeOptions, wrapper, build }: StartOptions,
  cluster?: Cluster,
): RunningCommand {
  if (cwd ?? nodeOptions ?? wrapper ?? build)
    throw new Error("cwd, nodeOptions, wrapper and build require a child process.");
  const [stdout, stderr] = [new PassThrough(), new PassThrough()];
  const events = new EventEmitter();
  const ended = once(events, "exit").then(async ([code]): Promise<number> => {
    await Promise.all([finished(stdout.end()), finished(stderr.end())]);
    return code;
  });
  const printTo = (stream: PassThrough) => (text: string) => {
    if (stream.writable) stream.write(`${text}\n`);
  };
  const ports: ProcessPorts = {
    launcher: "nara-tab",
    args,
    environment: env,
    print: printTo(stdout),
    printError: printTo(stderr),
    openStreams: () => ({ stdin: new PassThrough().end(), stdout }),
    exit: (code) => events.emit("exit", code),
    onSignal: (listener) => events.once("signal", listener),
    onNpmEnded() {},
    onExportSignal() {},
    onUncaughtError() {},
  };
  const pageFolder = join(buildFolder, "page");
  if (args[0] === "relay") void runRelay({ ...ports, args: args.slice(1) }, pageFolder);
  else void run(ports, (options, log) => launchServer(options, log, { pageFolder, cluster }));
  const kill = (signal: NodeJS.Signals): void => {
    if (signal !== "SIGTERM") throw new Error(`${signal} requires a child process.`);
    events.emit("signal");
  };
  return { stdout, stderr, ended, kill };
}
