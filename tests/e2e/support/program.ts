/** Starts and stops other programs that a test needs. */
import { type ChildProcess, type SpawnOptions, spawn } from "node:child_process";

export interface Program {
  readonly pid: number | undefined;
  /** Its output so far, on stdout and stderr. */
  output(): string;
  /** Sends SIGTERM and waits until the program has ended. */
  stop(): Promise<void>;
  /** The same with another signal. */
  stopBy(signal: NodeJS.Signals): Promise<void>;
}

/**
 * Starts a program and waits until it has printed that it is ready.
 *
 * @param ready matches the output of a program that is ready.
 * @throws if the program ends before that.
 */
export async function startProgram(
  command: string,
  options: readonly string[],
  ready: RegExp,
  place: Pick<SpawnOptions, "cwd" | "env"> = {},
): Promise<Program & { readonly readyMatch: RegExpExecArray }> {
  const child = spawn(command, options, { ...place, stdio: ["ignore", "pipe", "pipe"] });
  let output = "";
  const readyMatch = await new Promise<RegExpExecArray>((resolve, reject) => {
    const listen = (chunk: Buffer): void => {
      output += chunk.toString();
      const found = ready.exec(output);
      if (found !== null) {
        resolve(found);
      }
    };
    child.stdout.on("data", listen);
    child.stderr.on("data", listen);
    child.once("error", reject);
    child.once("close", (code) => reject(new Error(`${command} ended with ${code}:\n${output}`)));
  });
  return {
    pid: child.pid,
    readyMatch,
    output: () => output,
    stop: () => stopped(child, "SIGTERM"),
    stopBy: (signal) => stopped(child, signal),
  };
}

function stopped(child: ChildProcess, signal: NodeJS.Signals): Promise<void> {
  if (child.exitCode !== null || child.signalCode !== null) {
    return Promise.resolve();
  }
  return new Promise((resolve) => {
    child.once("close", () => resolve());
    child.kill(signal);
  });
}
