/** Starts the server as `npm start` does, on a free port. */
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { temporaryDataDir } from "../../support/temporary-data-dir.ts";
import { type Program, startProgram } from "./program.ts";

/** The folder with the built page and server. */
export const buildFolder = fileURLToPath(new URL("../../../dist", import.meta.url));

export interface TestServer extends Program {
  /** The URL of the page, without a trailing slash. */
  readonly url: string;
  /** The WebSocket URL of the plaza. */
  readonly plazaUrl: string;
}

/** Starts the current build with these command-line options. The port is chosen automatically. */
export const startServer = (...options: readonly string[]): Promise<TestServer> =>
  startServerOf(buildFolder, ...options);

/** Starts the server in the `build` folder with these command-line options. */
export async function startServerOf(
  build: string,
  ...options: readonly string[]
): Promise<TestServer> {
  const plaza = options.includes("--plaza") ? [] : ["--plaza-tcp", "off"];
  const data = temporaryDataDir(options);
  const server = await startCommand(build, ["--port", "0", ...plaza, ...data.options, ...options]);
  void server.ended.then(data.remove);
  return server;
}

/** Starts `nara-tab relay` with these command-line options. */
export const startRelayCommand = (...options: readonly string[]): Promise<TestServer> =>
  startCommand(buildFolder, ["relay", "--port", "0", ...options]);

async function startCommand(build: string, args: readonly string[]): Promise<TestServer> {
  const main = join(build, "server", "main.js");
  const program = await startProgram(process.execPath, [main, ...args], /http:\/\/[^\s/]+:(\d+)/);
  const host = `127.0.0.1:${program.readyMatch[1]}`;
  return { ...program, url: `http://${host}`, plazaUrl: `ws://${host}/mqtt` };
}
