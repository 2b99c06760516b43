/** Runs the server for a test: the build in a child process, or the sources with `inProcess`. */
import { spawn } from "node:child_process";
import { join } from "node:path";
import type { Readable } from "node:stream";
import { fileURLToPath } from "node:url";
import { onFakeInternet } from "../../support/environment.ts";
import { freePort } from "../../support/free-ports.ts";
import { withSeed } from "../../support/seeds/seeded-process.ts";
import { temporaryDataDir } from "../../support/temporary-data-dir.ts";

export const buildFolder = fileURLToPath(new URL("../../../dist", import.meta.url));

export interface StartOptions {
  /** Runs `nara-tab relay` instead of the full server. */
  readonly command?: "relay";
  readonly env?: Readonly<Record<string, string>>;
  /** The default options to omit, such as `--port`. */
  readonly without?: readonly string[];
  /** Replaces the child process, which the options below configure. See in-process.ts. */
  readonly runCommand?: (args: readonly string[], options: StartOptions) => RunningCommand;
  readonly cwd?: string;
  /** Options for Node itself, such as `--max-old-space-size=128`. */
  readonly nodeOptions?: readonly string[];
  /** A command that changes the privileges or limits of its process, and then executes Node. */
  readonly wrapper?: readonly string[];
  /** The `dist` folder to run. */
  readonly build?: string;
}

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

export interface ServerProcess {
  readonly pid: number;
  stdout(): string;
  stderr(): string;
  /** Resolves with the exit code, or with null if a signal has killed the process. */
  readonly ended: Promise<number | null>;
  /** Sends a signal (SIGTERM by default), and waits for the process to exit. */
  stop(signal?: NodeJS.Signals): Promise<number | null>;
}

export interface StartedServer extends ServerProcess {
  /** The URL of the page on 127.0.0.1, without a trailing slash. */
  readonly url: string;
  readonly port: number;
  /** The port for MQTT over TCP, or NaN if the server has not printed one. */
  readonly mqttPort: number;
}

/**
 * Starts a server and waits until it is ready. Unless `options` say otherwise, the server uses free
 * ports, a private mesh, no residents, and a data folder that is deleted when it exits.
 *
 * @throws if the server exits before it is ready.
 */
export async function startServer(
  options: readonly string[] = [],
  overrides: StartOptions = {},
): Promise<StartedServer> {
  const { ready, ...server } = launch(withDefaults(options, overrides), overrides);
  const started = await Promise.race([ready, server.ended]);
  if (started === null || typeof started === "number")
    throw new Error(`The server exited with ${started}:\n${server.stderr()}`);
  const [, scheme, port] = started;
  const mqttPort = Number(/mqtt:\/\/[^\s"]+:(\d+)/.exec(server.stdout())?.[1]);
  return { ...server, url: `${scheme}://127.0.0.1:${port}`, port: Number(port), mqttPort };
}

/**
 * Runs a command that should exit by itself. If a server starts instead, it is stopped.
 */
export async function runServer(options: readonly string[], overrides: StartOptions = {}) {
  const server = launch(withDefaults(options, overrides), overrides);
  if (!options.includes("--help")) void server.ready.then(() => server.stop());
  return { code: await server.ended, stdout: server.stdout(), stderr: server.stderr() };
}

/** Returns the options that open the mesh port, on a free port of 127.0.0.1. */
export async function publicMesh(): Promise<readonly string[]> {
  return ["--mesh-host", "127.0.0.1", "--mesh-port", String(await freePort())];
}

function withDefaults(options: readonly string[], { without = [], command }: StartOptions) {
  const lacks = (...names: string[]) =>
    !names.some((name) => options.includes(name) || without.includes(name));
  const defaults: string[] = [];
  if (lacks("--port")) defaults.push("--port", "0");
  if (!command && lacks("--residents")) defaults.push("--residents", "0");
  if (!command && lacks("--plaza-tcp", "--plaza")) defaults.push("--plaza-tcp", "0");
  return [...(command ? [command] : []), ...defaults, ...options];
}

/** All that a server inherits: what Node needs to load its libraries, and to share a faked date. */
const loaderVariables = Object.fromEntries(
  Object.entries(process.env).filter(([name]) => /^((DY)?LD_|FAKETIME)/.test(name)),
);

function runInChildProcess(
  options: readonly string[],
  { env, cwd, nodeOptions = [], wrapper = [], build = buildFolder }: StartOptions,
): RunningCommand {
  const main = join(build, "server", "main.js");
  const [command = "", ...args] = [...wrapper, process.execPath, ...nodeOptions, main, ...options];
  const child = spawn(command, args, {
    env: withSeed(onFakeInternet({ ...loaderVariables, ...env })),
    cwd,
    stdio: ["ignore", "pipe", "pipe"],
  });
  const kill = () => child.kill("SIGKILL");
  process.once("exit", kill);
  const ended = new Promise<number | null>((end) => child.once("close", end));
  void ended.then(() => process.off("exit", kill));
  const { pid, stdout, stderr } = child;
  return { pid, stdout, stderr, ended, kill: (signal) => child.kill(signal) };
}

function launch(
  options: readonly string[],
  overrides: StartOptions,
): ServerProcess & { readonly ready: Promise<RegExpExecArray> } {
  const { runCommand = runInChildProcess, without = [] } = overrides;
  const data = temporaryDataDir([...options, ...without]);
  const { ended, ...command } = runCommand([...data.options, ...options], overrides);
  void ended.then(data.remove);
  let stdout = "";
  let stderr = "";
  command.stderr.setEncoding("utf8").on("data", (text: string) => {
    stderr += text;
  });
  const ready = new Promise<RegExpExecArray>((start) =>
    command.stdout.setEncoding("utf8").on("data", (text: string) => {
      stdout += text;
      const address = /(https?):\/\/[^\s/]+:(\d+)/.exec(stdout);
      if (address !== null && /Ctrl\+C|"The \w+ is running/.test(stdout)) start(address);
    }),
  );
  return {
    pid: command.pid ?? Number.NaN,
    stdout: () => stdout,
    stderr: () => stderr,
    ready,
    ended,
    stop: (signal = "SIGTERM") => {
      command.kill(signal);
      return ended;
    },
  };
}
