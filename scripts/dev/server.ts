/**
 * The server of `npm run dev`, which runs as a child process of supervisor.mjs. It leaves `--host`
 * and `--port` to Vite, and listens on the port that its first argument names.
 */
import { dirname, join, resolve } from "node:path";
import { err } from "../../src/nara/base/result.ts";
import { normaliseArguments } from "../../src/relay/options/given-options.ts";
import { findLauncher } from "../../src/relay/process/advice.ts";
import { shutdownSignals } from "../../src/relay/process/daemon.ts";
import { launchServer } from "../../src/server/launch.ts";
import { defaultDataDir } from "../../src/server/options/option-table.ts";
import { type ProcessPorts, run } from "../../src/server/run.ts";

/** The message that the supervisor receives once the server is ready. */
export interface Listening {
  readonly type: "listening";
  /** Where the server listens. */
  readonly internalUrl: string;
  /** Where Vite should listen. */
  readonly host: string;
  readonly port: number;
  /** The folders of the `--plugin` files, which probably contain what those import. */
  readonly pluginFolders: readonly string[];
}

const [internalPort, ...args] = process.argv.slice(2);
const isStoreChosen =
  args.some((arg) => /^--(nats|config)(=|$)/.test(arg)) ||
  ["NATS", "CONFIG"].some((name) => process.env[`NARA_TAB_${name}`]);
let listening: Listening | undefined;

const ports: ProcessPorts = {
  launcher: findLauncher(process.env, "scripts/dev/main.mjs"),
  args: normaliseArguments(args),
  // Stay apart from `npm start`, whose service worker would answer with a cached production build.
  environment: {
    NARA_TAB_PORT: "5173",
    ...(!isStoreChosen && { NARA_TAB_DATA_DIR: join(defaultDataDir, "dev") }),
    ...process.env,
  },
  // The banner names the internal port, so report to the supervisor instead.
  print: (text) => (listening ? process.send?.(listening) : console.log(text)),
  printError: console.error,
  openStreams: () => process,
  exit: process.exit,
  // Unlike a signal, a closed channel works on Windows, and after the supervisor has been killed.
  onSignal: (listener) => {
    for (const event of ["disconnect", ...shutdownSignals]) process.on(event, listener);
  },
  onNpmEnded: () => {},
  onExportSignal: (listener) => process.on("SIGUSR2", listener),
  onUncaughtError: (listener) => process.on("uncaughtException", listener),
};

await run(ports, async (options, log) => {
  if (options.certificateFiles) return err('--tls-cert works only with "npm start"');
  const { host, port } = options;
  const server = await launchServer({ ...options, port: Number(internalPort) }, log);
  const pluginFolders = options.plugin.map((file) => dirname(resolve(file)));
  if (server.ok)
    listening = { type: "listening", internalUrl: server.value.url, host, port, pluginFolders };
  return server;
});
