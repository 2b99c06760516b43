/** Servers, folders and naras that end with their test or their file. */
import { mkdtempSync, readdirSync, readFileSync, rmSync, statSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, relative } from "node:path";
import { afterAll, expect, onTestFinished, vi } from "vitest";
import { createNobleCrypto } from "../../../src/adapters/crypto/noble-crypto.ts";
import { inventedNara } from "../../support/invented-nara.ts";
import { runServer, type ServerProcess, type StartSettings, startServer } from "./server.ts";

const words = (line: string): string[] => line.split(" ").filter((word) => word !== "");

/** @param line options with spaces between them */
export async function serverForFile(line = "", more: StartSettings = {}) {
  const server = await startServer(words(line), more);
  afterAll(async () => void (await server.stop()));
  return server;
}

export async function serverForTest(line = "", more: StartSettings = {}) {
  const server = await startServer(words(line), more);
  onTestFinished(async () => void (await server.stop()));
  return server;
}

/** Expects that the server does not start, and returns the one line that says why. */
export async function refusalOf(line: string, more: StartSettings = {}): Promise<string> {
  const { code, stderr } = await runServer(words(line), more);
  expect({ code, lines: stderr.trim().split("\n") }).toEqual({
    code: 1,
    lines: [expect.any(String)],
  });
  return stderr;
}

/** Returns a function that makes a new empty folder. */
export function foldersForFile(): () => string {
  const parent = mkdtempSync(join(tmpdir(), "nara-"));
  afterAll(() => rmSync(parent, { recursive: true, force: true, maxRetries: 3 }));
  return () => mkdtempSync(join(parent, "f"));
}

/** The text of each file, by its path in the folder. */
export function filesIn(folder: string): Record<string, string> {
  const paths = readdirSync(folder, { recursive: true, encoding: "utf8" });
  const files = paths.map((path) => join(folder, path)).filter((path) => statSync(path).isFile());
  return Object.fromEntries(
    files.map((file) => [relative(folder, file), readFileSync(file, "latin1")]),
  );
}

/** For things that another process does without telling, such as writing a file. */
export const eventually = <Value>(check: () => Value | Promise<Value>): Promise<Value> =>
  vi.waitFor(check, { timeout: 100_000, interval: 20 });

export const residentsOf = (server: ServerProcess): string[] =>
  /residents {2}(.*)/.exec(server.stdout())?.[1]?.split(", ") ?? [];

export const apiPortsOf = (server: ServerProcess): number[] =>
  [...(/web API .*/.exec(server.stdout())?.[0] ?? "").matchAll(/:(\d+)/g)].map(([, port]) =>
    Number(port),
  );

export const nowNs = (): bigint => BigInt(Date.now()) * 1_000_000n;

/** A name with a key, which can sign messages. */
export const signerNamed = (name: string, seed = name) =>
  inventedNara(name, createNobleCrypto(), seed);
