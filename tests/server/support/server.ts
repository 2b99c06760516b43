/** Runs the built server as a child process. The variable `SERVER_BUILD` names another `dist` folder. */
import { spawn } from "node:child_process";
import { createServer } from "node:net";
import { join, resolve } from "node:path";
import { fileURLToPath } from "node:url";

export const buildFolder = resolve(
  process.env.SERVER_BUILD ?? fileURLToPath(new URL("../../../dist", import.meta.url)),
);

export interface StartSettings {
  readonly env?: Readonly<Record<string, string>>;
  readonly cwd?: string;
  /** Options for Node itself, such as `--max-old-space-size=128`. */
  readonly nodeOptions?: readonly string[];
  /** A command that changes the rights or limits of its process, and then becomes Node. */
  readonly wrapper?: readonly string[];
  /** A `dist` folder. */
  readonly build?: string;
  /** Names of the default options that are left out, such as `--port`. */
  readonly without?: readonly string[];
}

export interface ServerProcess {
  readonly pid: number;
  stdout(): string;
  stderr(): string;
  /** The exit code, or null if a signal has killed the process. */
  readonly ended: Promise<number | null>;
  /** Sends SIGTERM or another signal, and waits for the end. */
  stop(signal?: NodeJS.Signals): Promise<number | null>;
}

export interface StartedServer extends ServerProcess {
  /** Address of the page at 127.0.0.1, without a slash at the end. */
  readonly url: string;
  readonly port: number;
  /** Port of MQTT over TCP. NaN if the server has printed none. */
  readonly mqttPort: number;
}

/**
 * Starts a server and waits until it is ready. Unless `options` say otherwise, it uses free ports, has no
 * residents and stores nothing.
 *
 * @throws if the server ends before it is ready.
 */
export async function startServer(
  options: readonly string[] = [],
  more: StartSettings = {},
): Promise<StartedServer> {
  const { ready, ...server } = launch(await withDefaults(options, more), more);
  const started = await Promise.race([ready, server.ended]);
  if (started === null || typeof started === "number")
    throw new Error(`The server ended with ${started}:\n${server.stderr()}`);
  const [, scheme, port] = started;
  const mqttPort = Number(/mqtt:\/\/\S+:(\d+)/.exec(server.stdout())?.[1]);
  return { ...server, url: `${scheme}://127.0.0.1:${port}`, port: Number(port), mqttPort };
}

/** Runs a command that should end by itself. A server that starts instead is killed: its code is null. */
export async function runServer(options: readonly string[], more: StartSettings = {}) {
  const server = launch(await withDefaults(options, more), more);
  if (!options.includes("--help")) void server.ready.then(() => server.stop("SIGKILL"));
  return { code: await server.ended, stdout: server.stdout(), stderr: server.stderr() };
}

/** Ports that programs do not get by chance, on any system. */
const rangePorts = { first: 10_000, last: 32_767 };
const maxRangeLength = 41;

/**
 * Reserves up to 41 ports of 127.0.0.1. A listener before the first port keeps all other tests from using
 * the same range, until this process ends.
 */
export async function freeRange(
  length = maxRangeLength,
): Promise<{ readonly first: number; readonly last: number }> {
  for (let mark = rangePorts.first; mark + length <= rangePorts.last; mark += maxRangeLength + 1) {
    const isReserved = await new Promise<boolean>((answer) =>
      createServer()
        .unref()
        .once("error", () => answer(false))
        .listen(mark, "127.0.0.1", () => answer(true)),
    );
    if (isReserved) return { first: mark + 1, last: mark + length };
  }
  throw new Error("All ranges of ports are in use.");
}

async function withDefaults(options: readonly string[], { without = [] }: StartSettings) {
  const lacks = (...names: string[]) =>
    !names.some((name) => options.includes(name) || without.includes(name));
  const defaults: string[] = [];
  if (lacks("--port")) defaults.push("--port", "0");
  if (lacks("--souls")) defaults.push("--souls", "off");
  if (lacks("--residents")) defaults.push("--residents", "0");
  if (lacks("--plaza-tcp", "--plaza")) defaults.push("--plaza-tcp", "0");
  if (lacks("--mesh-ports", "--mesh-domain")) {
    const { first, last } = await freeRange();
    defaults.push("--mesh-ports", `${first}-${last}`);
  }
  return [...defaults, ...options];
}

function launch(
  options: readonly string[],
  { env, cwd, nodeOptions = [], wrapper = [], build = buildFolder }: StartSettings,
): ServerProcess & { readonly ready: Promise<RegExpExecArray> } {
  const main = join(build, "server", "main.js");
  const [command = "", ...args] = [...wrapper, process.execPath, ...nodeOptions, main, ...options];
  const child = spawn(command, args, { env: { ...env }, cwd, stdio: ["ignore", "pipe", "pipe"] });
  const kill = () => child.kill("SIGKILL");
  process.once("exit", kill);
  const ended = new Promise<number | null>((end) => child.once("close", end));
  void ended.then(() => process.off("exit", kill));
  let stdout = "";
  let stderr = "";
  child.stderr.setEncoding("utf8").on("data", (text: string) => {
    stderr += text;
  });
  const ready = new Promise<RegExpExecArray>((start) =>
    child.stdout.setEncoding("utf8").on("data", (text: string) => {
      stdout += text;
      const address = /(https?):\/\/[^\s/]+:(\d+)/.exec(stdout);
      if (address !== null && /Ctrl\+C|"The server is running/.test(stdout)) start(address);
    }),
  );
  return {
    pid: child.pid ?? Number.NaN,
    stdout: () => stdout,
    stderr: () => stderr,
    ready,
    ended,
    stop: (signal = "SIGTERM") => {
      child.kill(signal);
      return ended;
    },
  };
}
