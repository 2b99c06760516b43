/**
 * Runs the built server inside the test's worker. Its tests then share the loaded code, so a new
 * server costs a tenth of a new process, and no test needs to meet the naras of another.
 */
import { test } from "@playwright/test";
import type * as Library from "../../../src/library/server.ts";
import { temporaryDataDir } from "../../support/temporary-data-dir.ts";

export interface InProcessServer extends Library.NaraServer {
  /** The URL of the page, without a trailing slash. */
  readonly url: string;
  /** The WebSocket URL of the plaza. */
  readonly plazaUrl: string;
  readonly dataDir: string;
  /** Returns the log so far. */
  output(): string;
}

/** Starts a server on a free port, with a data folder that is deleted when it stops. */
export async function startInProcess(options: Library.NaraServerOptions): Promise<InProcessServer> {
  const entry = new URL("../../../entries/server.js", import.meta.url);
  const { startServer }: typeof Library = await import(entry.href);
  const data = temporaryDataDir([]);
  const [, dataDir = ""] = data.options;
  const lines: string[] = [];
  const log = ({ text }: { text: string }) => void lines.push(text);
  const server = await startServer({ port: 0, dataDir, log, ...options });
  const { origin, host } = new URL(server.url);
  const stop = () => server.stop().then(data.remove);
  const plazaUrl = `ws://${host}/mqtt`;
  const output = () => lines.join("\n");
  return { ...server, url: origin, plazaUrl, dataDir, output, stop, [Symbol.asyncDispose]: stop };
}

/** Gives each test of a file a new server. Read its properties only inside a test or `beforeEach`. */
export function serverForEachTest(options: Library.NaraServerOptions = {}): InProcessServer {
  const server = {} as InProcessServer;
  test.beforeEach(async () => {
    Object.assign(server, await startInProcess(options));
  });
  test.afterEach(() => server.stop());
  return server;
}
