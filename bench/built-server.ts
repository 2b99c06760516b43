/** Starts the built server on loopback and free ports. */
import { existsSync, readdirSync, readFileSync } from "node:fs";
import buildIfNeeded from "../tests/e2e/support/build-if-needed.ts";
import { firstOfFreePorts, freePort } from "../tests/e2e/support/free-port.ts";
import { type Program, startProgram } from "../tests/e2e/support/program.ts";

export interface BuiltServer extends Program {
  readonly port: number;
  /** Of the page. */
  readonly url: string;
  /** Of its own plaza over TCP. Nothing listens there if the server joins another plaza. */
  readonly mqttPort: number;
  readonly mqttUrl: string;
  /** After it has stopped, starts it with the same ports and options. */
  startAgain(): Promise<BuiltServer>;
}

/** Builds the server if needed, starts it, and resolves when it has printed its address. */
export async function startBuiltServer(
  options: readonly string[] = [],
  nodeOptions: readonly string[] = [],
): Promise<BuiltServer> {
  buildIfNeeded();
  const [port, mqttPort] = [await freePort(), await freePort()];
  const all = [
    ...nodeOptions,
    ...["dist/server/main.js", "--port", String(port)],
    ...(options.includes("--data-dir") || options.includes("--nats") ? [] : ["--souls", "off"]),
    ...["--mesh-ports", await freePortRange(200)],
    ...(options.includes("--plaza") ? [] : ["--plaza-tcp", String(mqttPort)]),
    ...options,
  ];
  const [url, mqttUrl] = [`http://127.0.0.1:${port}`, `mqtt://127.0.0.1:${mqttPort}`];
  const startAgain = async (): Promise<BuiltServer> => {
    const server = await startProgram(process.execPath, all, /http:\/\/[^\s/]+:\d+/);
    return { ...server, port, url, mqttPort, mqttUrl, startAgain };
  };
  return startAgain();
}

/** A value for `--mesh-ports`. */
export async function freePortRange(count: number): Promise<string> {
  const first = await firstOfFreePorts(count);
  return `${first}-${first + count - 1}`;
}

/** Processor time, physical memory and open files of a running program. All are NaN on systems without /proc. */
export function resourcesOf({ pid }: Program) {
  const folder = `/proc/${pid}`;
  const status = existsSync(folder) ? readFileSync(`${folder}/status`, "utf8") : "";
  // After the name in brackets, these are the times in user mode and in the kernel, in 1/100 s (proc_pid_stat(5)).
  const stat = status === "" ? "" : readFileSync(`${folder}/stat`, "utf8");
  const [user, kernel] = stat.replace(/.*\) /s, "").split(" ").slice(11);
  return {
    processorS: (Number(user) + Number(kernel)) / 100,
    megabytes: Number(/VmRSS:\s+(\d+)/.exec(status)?.[1]) / 1024,
    peakMegabytes: Number(/VmHWM:\s+(\d+)/.exec(status)?.[1]) / 1024,
    openFiles: status === "" ? Number.NaN : readdirSync(`${folder}/fd`).length,
  };
}
