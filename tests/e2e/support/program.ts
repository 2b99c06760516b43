/** Starts and stops the child processes that a test needs. */
import { type ChildProcess, type SpawnOptions, spawn } from "node:child_process";
import { withSeed } from "../../support/seeds/seeded-process.ts";

/** A child process. Disposing of it stops it. */
export interface Program extends AsyncDisposable {
  readonly pid: number | undefined;
  /** Resolves when the process has exited. */
  readonly ended: Promise<unknown>;
  /** Returns the combined stdout and stderr so far. */
  output(): string;
  /** Sends SIGTERM, and waits until the process has exited. */
  stop(): Promise<void>;
  /** Sends `signal`, and waits until the process has exited. */
  stopBy(signal: NodeJS.Signals): Promise<void>;
}

/**
 * Starts a program, and waits until its output matches `ready`.
 *
 * @throws if the program exits before that.
 */
export async function startProgram(
  command: string,
  args: readonly string[],
  ready: RegExp,
  spawnOptions: Pick<SpawnOptions, "cwd" | "env"> = {},
): Promise<Program & { readonly readyMatch: RegExpExecArray }> {
  const env = withSeed(spawnOptions.env ?? process.env);
  const child = spawn(command, args, { ...spawnOptions, env, stdio: ["ignore", "pipe", "pipe"] });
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
    child.once("close", (code) =>
      reject(new Error(`${command} exited with code ${code}:\n${output}`)),
    );
  });
  return {
    pid: child.pid,
    ended: new Promise((resolve) => child.once("close", resolve)),
    readyMatch,
    output: () => output,
    stop: () => terminate(child, "SIGTERM"),
    [Symbol.asyncDispose]: () => terminate(child, "SIGTERM"),
    stopBy: (signal) => terminate(child, signal),
  };
}

function terminate(child: ChildProcess, signal: NodeJS.Signals): Promise<void> {
  if (child.exitCode !== null || child.signalCode !== null) {
    return Promise.resolve();
  }
  return new Promise((resolve) => {
    child.once("close", () => resolve());
    child.kill(signal);
  });
}
