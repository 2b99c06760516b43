/**
 * Fixtures for servers, folders and signers. Servers and folders are cleaned up after their test or
 * file.
 */
import { mkdtempSync, readdirSync, readFileSync, rmSync, statSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, relative } from "node:path";
import { afterAll, expect, onTestFinished, vi } from "vitest";
import { createNobleCrypto } from "../../../src/adapters/crypto/noble-crypto.ts";
import { createScriptedNara } from "../../support/scripted-nara.ts";
import { runServer, type ServerProcess, type StartOptions, startServer } from "./server.ts";

const words = (line: string): string[] => line.split(" ").filter((word) => word !== "");

/**
 * Starts a server that stops after the last test of the file.
 *
 * @param line command-line options, separated by spaces.
 */
export async function serverForFile(line = "", overrides: StartOptions = {}) {
  const server = await startServer(words(line), overrides);
  afterAll(async () => void (await server.stop()));
  return server;
}

export async function serverForTest(line = "", overrides: StartOptions = {}) {
  const server = await startServer(words(line), overrides);
  onTestFinished(async () => void (await server.stop()));
  return server;
}

/** Expects the server to fail at startup with a one-line error, and returns that line. */
export async function startupErrorOf(line: string, overrides: StartOptions = {}): Promise<string> {
  const { code, stderr } = await runServer(words(line), overrides);
  expect({ code, lines: stderr.trim().split("\n") }).toEqual({
    code: 1,
    lines: [expect.any(String)],
  });
  return stderr;
}

/**
 * Returns a function that creates empty folders, which are deleted after the last test of the file.
 */
export function foldersForFile(): () => string {
  const parent = mkdtempSync(join(tmpdir(), "nara-"));
  afterAll(() => rmSync(parent, { recursive: true, force: true, maxRetries: 3 }));
  return () => mkdtempSync(join(parent, "f"));
}

/** Returns the content of each file under `folder` as Latin-1 text, by relative path. */
export function filesIn(folder: string): Record<string, string> {
  const paths = readdirSync(folder, { recursive: true, encoding: "utf8" });
  const files = paths.map((path) => join(folder, path)).filter((path) => statSync(path).isFile());
  return Object.fromEntries(
    files.map((file) => [relative(folder, file), readFileSync(file, "latin1")]),
  );
}

/**
 * Polls until `check` passes. Use it for effects of another process that emit no event, such as a
 * file write.
 */
export const eventually = <Value>(check: () => Value | Promise<Value>): Promise<Value> =>
  vi.waitFor(check, { timeout: 100_000, interval: 20 });

export const residentsOf = (server: ServerProcess): string[] =>
  /residents {2}((?:.*,\n)*.*)/
    .exec(server.stdout())?.[1]
    ?.split(/,\s+/)
    .map((label) => /\((.*)\)/.exec(label)?.[1] ?? label) ?? [];

export const apiPortsOf = (server: ServerProcess): number[] =>
  [...(/web API .*/.exec(server.stdout())?.[0] ?? "").matchAll(/:(\d+)/g)].map(([, port]) =>
    Number(port),
  );

export const nowNs = (): bigint => BigInt(Date.now()) * 1_000_000n;

/** Creates a key pair for a name, with functions that build its signed messages. */
export const signerNamed = (name: string, seed = name) =>
  createScriptedNara(name, createNobleCrypto(), seed);
