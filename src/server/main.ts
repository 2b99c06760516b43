#!/usr/bin/env node
import { dirname, join } from "node:path";
import process from "node:process";
import { fileURLToPath } from "node:url";
import { createNaraWebApi } from "../nara/nara-web-api.ts";
import { errorCode } from "./base/file-system.ts";
import { createNodeHost, createResidentNara } from "./residents/node-host.ts";
import { run } from "./run.ts";
import { startServer } from "./server.ts";

/** The `nara-tab` command: the page, a plaza and a few naras in one process. `--help` lists the options. */

/** The build puts the page beside the server. */
const pageFolder = join(dirname(fileURLToPath(import.meta.url)), "..", "page");

const host = createNodeHost();

/**
 * `npm start` and `npx` run the server in a shell, and send their signals only to the shell. Debian's shell
 * then ends alone, and the server gets another parent.
 */
function onNpmEnded(listener: () => void): void {
  if (!["start", "npx"].includes(process.env.npm_lifecycle_event ?? "")) return;
  const parent = process.ppid;
  setInterval(() => process.ppid !== parent && listener(), 250).unref();
}

// The reader of a pipe may stop early, as in `nara-tab status | head`.
process.stdout.on("error", (error) => {
  if (errorCode(error) !== "EPIPE") throw error;
});

await run(
  {
    args: process.argv.slice(2),
    environment: process.env,
    print: (text) => console.log(text),
    printError: (line) => console.error(line),
    openStreams: () => ({ stdin: process.stdin, stdout: process.stdout }),
    exit: (code) => process.exit(code),
    onSignal: (listener) => {
      process.on("SIGINT", listener);
      process.on("SIGTERM", listener);
    },
    onNpmEnded,
    onDumpSignal: (listener) => process.on("SIGUSR2", listener),
    onUncaughtError: (caught) => process.on("uncaughtException", caught),
  },
  (options, log) =>
    startServer({
      options,
      log,
      pageFolder,
      createResident: (identity, ports, memory) =>
        createResidentNara({
          identity,
          ports,
          host,
          transport: options.transport,
          manners: options.manners,
          memory,
          // Nobody writes notes for souls that the server has made itself.
          mayHaveNote: typeof options.souls === "string" && !identity.isNewborn,
          ...(options.api !== undefined && { webApi: createNaraWebApi }),
        }),
    }),
);
