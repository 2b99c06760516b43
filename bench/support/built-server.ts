/** Starts the built server (dist/server) as a child process, on free loopback ports. */
import { existsSync, readFileSync } from "node:fs";
import buildIfNeeded from "../../tests/e2e/support/build-if-needed.ts";
import { type Program, startProgram } from "../../tests/e2e/support/program.ts";
import { freePort } from "../../tests/support/free-ports.ts";
import { temporaryDataDir } from "../../tests/support/temporary-data-dir.ts";
import { checkLog } from "./checks.ts";

export interface BuiltServer extends Program {
  readonly port: number;
  /** The URL of the page. */
  readonly url: string;
  /** How long the process took to print its address. */
  readonly startMs: number;
  /** Starts a new process with the same ports and options. Call it after the server has stopped. */
  startAgain(): Promise<BuiltServer>;
}

/**
 * Builds the server if needed, starts it, and resolves when it has printed its address. The run fails
 * if the server ends by itself, or has logged an error by the time it ends.
 *
 * @param hasOutage see `checkLog`
 */
export async function startBuiltServer(
  options: readonly string[] = [],
  nodeOptions: readonly string[] = [],
  checkout = ".",
  hasOutage = false,
): Promise<BuiltServer> {
  if (checkout === ".") buildIfNeeded();
  const port = await freePort();
  const args = [
    ...nodeOptions,
    `${checkout}/dist/server/main.js`,
    "--port",
    String(port),
    ...(options.includes("--plaza") ? [] : ["--plaza-tcp", "off"]),
    ...options,
  ];
  const url = `http://127.0.0.1:${port}`;
  const startAgain = async (): Promise<BuiltServer> => {
    const data = temporaryDataDir(options);
    const spawnedMs = performance.now();
    const server = await startProgram(
      process.execPath,
      [...args, ...data.options],
      /http:\/\/[^\s/]+:\d+/,
    );
    const startMs = performance.now() - spawnedMs;
    let isStopped = false;
    const ended = server.ended.then(() => {
      data.remove();
      checkLog(server.output(), hasOutage);
      if (!isStopped)
        console.error(`The server has ended by itself:\n${server.output().slice(-2000)}`);
    });
    const stopBy = async (signal: NodeJS.Signals): Promise<void> => {
      isStopped = true;
      await Promise.all([server.stopBy(signal), ended]);
    };
    const stop = () => stopBy("SIGTERM");
    const ending = { ended, stop, stopBy, [Symbol.asyncDispose]: stop };
    return { ...server, ...ending, port, url, startMs, startAgain };
  };
  return startAgain();
}

/**
 * Returns the CPU time and resident set size of a running process. All values are NaN on systems
 * without /proc.
 */
export function resourcesOf({ pid }: Program) {
  const folder = `/proc/${pid}`;
  const status = existsSync(folder) ? readFileSync(`${folder}/status`, "utf8") : "";
  // Read utime and stime, which are in 1/100 s. Fields are counted from the end of the
  // parenthesised command name, because the name may contain spaces (proc_pid_stat(5)).
  const cpuSecondsIn = (file: string): number => {
    const stat = status === "" ? "" : readFileSync(`${folder}/${file}`, "utf8");
    const [user, kernel] = stat.replace(/.*\) /s, "").split(" ").slice(11);
    return (Number(user) + Number(kernel)) / 100;
  };
  return {
    cpuS: cpuSecondsIn("stat"),
    mainThreadS: cpuSecondsIn(`task/${pid}/stat`),
    megabytes: Number(/VmRSS:\s+(\d+)/.exec(status)?.[1]) / 1024,
    peakMegabytes: Number(/VmHWM:\s+(\d+)/.exec(status)?.[1]) / 1024,
  };
}
