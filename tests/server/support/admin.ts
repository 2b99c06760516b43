/** Runs administration commands of the built server. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { join } from "node:path";
import { buffer, text } from "node:stream/consumers";
import { expect } from "vitest";
import { onFakeInternet } from "../../support/environment.ts";
import { buildFolder } from "./server.ts";

export async function runAdmin(
  args: readonly string[],
  input?: Uint8Array,
  env: NodeJS.ProcessEnv = {},
) {
  const main = join(buildFolder, "server", "main.js");
  const child = spawn(process.execPath, [main, ...args], { env: onFakeInternet(env) });
  child.stdin.on("error", () => {}).end(input);
  const [[code], bytes, stderr] = await Promise.all([
    once(child, "close"),
    buffer(child.stdout),
    text(child.stderr),
  ]);
  return { code: code as number | null, bytes, stdout: String(bytes), stderr };
}

/** Runs a command, expects it to succeed, and returns its standard output. */
export async function admin(...args: readonly string[]): Promise<string> {
  const { code, stdout, stderr } = await runAdmin(args);
  expect(code, stderr).toBe(0);
  return stdout;
}

/** Runs a command, expects it to fail, and returns its standard error. */
export async function adminError(...args: readonly string[]): Promise<string> {
  const { code, stderr } = await runAdmin(args);
  expect(code, stderr).toBe(1);
  return stderr;
}
