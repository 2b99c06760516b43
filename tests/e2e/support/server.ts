/** Starts the server as `npm start` does, on a free port. */
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { type Program, startProgram } from "./program.ts";

/** The built page and server. */
export const buildFolder = fileURLToPath(new URL("../../../dist", import.meta.url));

export interface TestServer extends Program {
  /** Address of the page, without a slash at the end. */
  readonly url: string;
  /** Address of the plaza, for WebSocket. */
  readonly plazaUrl: string;
}

/** @param options command-line options. `--port` is added. */
export const startServer = (...options: readonly string[]): Promise<TestServer> =>
  startServerOf(buildFolder, ...options);

/** The same for another build. */
export async function startServerOf(
  build: string,
  ...options: readonly string[]
): Promise<TestServer> {
  const plaza = options.includes("--plaza") ? [] : ["--plaza-tcp", "off"];
  const program = await startProgram(
    process.execPath,
    [join(build, "server", "main.js"), "--port", "0", ...plaza, "--souls", "off", ...options],
    /http:\/\/[^\s/]+:(\d+)/,
  );
  const host = `127.0.0.1:${program.readyMatch[1]}`;
  return { ...program, url: `http://${host}`, plazaUrl: `ws://${host}/mqtt` };
}
