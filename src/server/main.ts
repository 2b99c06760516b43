#!/usr/bin/env node
import { normaliseArguments } from "../relay/options/given-options.ts";
import { findLauncher } from "../relay/process/advice.ts";
import { shutdownSignals } from "../relay/process/daemon.ts";
import type { ProcessPorts } from "./run.ts";

/**
 * The entry point of the `nara-tab` command, which runs the full server, only the relay, the doctor
 * or the health check. Each is imported dynamically, so that it loads none of the others' code.
 */

/**
 * Calls `listener` when the npm process that started the server has exited. `npm start` and `npx`
 * run the server in a shell, and forward signals only to that shell. Debian's shell exits without
 * passing them on, so the server detects this by polling its parent process id.
 */
function onNpmEnded(listener: () => void): void {
  if (!["start", "npx"].includes(process.env.npm_lifecycle_event ?? "")) return;
  const parent = process.ppid;
  setInterval(() => process.ppid !== parent && listener(), 250).unref();
}

// The reader of a pipe may exit early, as in `nara-tab status | head` (EPIPE), and the terminal may
// be closed before the shutdown has ended (EIO).
for (const output of [process.stdout, process.stderr])
  output.on("error", (error: NodeJS.ErrnoException) => {
    if (error.code !== "EPIPE" && !(error.code === "EIO" && output.isTTY)) throw error;
  });

const [, script = "", ...givenArgs] = process.argv;
const ports: ProcessPorts = {
  launcher: findLauncher(process.env, script),
  args: normaliseArguments(givenArgs),
  environment: process.env,
  print: (text) => console.log(text),
  printError: (line) => console.error(line),
  openStreams: () => ({ stdin: process.stdin, stdout: process.stdout }),
  exit: (code) => process.exit(code),
  onSignal: (listener) => {
    for (const signal of shutdownSignals) process.on(signal, listener);
  },
  onNpmEnded,
  onExportSignal: (listener) => process.on("SIGUSR2", listener),
  onUncaughtError: (listener) => process.on("uncaughtException", listener),
};

const [command, ...args] = ports.args;
if (command === "relay") {
  const { runRelay } = await import("../relay/run.ts");
  await runRelay({ ...ports, args });
} else if (command === "doctor") {
  const { runDoctor } = await import("./doctor/doctor.ts");
  const code = await runDoctor({ ...ports, args });
  process.stdout.write("", () => process.exit(code));
} else if (command === "health") {
  const { runHealthCheck } = await import("./doctor/health.ts");
  const code = await runHealthCheck({ ...ports, args }, script);
  process.stdout.write("", () => process.exit(code));
} else {
  const { run } = await import("./run.ts");
  await run(ports, async (...args) => (await import("./launch.ts")).launchServer(...args));
}
