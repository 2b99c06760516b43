/** Runs administration commands in the test's own process. */
import { PassThrough } from "node:stream";
import { expect } from "vitest";
import { err, ok, type Result } from "../../nara/base/result.ts";
import { unwrap } from "../../nara/testing/unwrap.ts";
import { runCommand } from "../admin/cli.ts";
import { parseCommandLine } from "../admin/command-line.ts";
import { parseProgramOptions } from "../options/options.ts";

/** Runs a command on a data folder, and returns its output, followed by its error if it fails. */
export async function runInFolder(dataDir: string, ...args: string[]): Promise<Result<string>> {
  const options = await unwrap(Promise.resolve(parseProgramOptions({ dataDir })));
  const { invocation } = await unwrap(Promise.resolve(parseCommandLine(args)));
  if (invocation === undefined) throw new Error("the command is missing");
  const lines: string[] = [];
  const print = (line: string) => void lines.push(line);
  const streams = { stdin: new PassThrough(), stdout: new PassThrough() };
  const terminal = { ...streams, print, printError: print, completeAdvice: String };
  const result = await runCommand(invocation, { options, log() {}, terminal });
  expect(streams.stdout.errored).toBeNull();
  return result.ok ? ok(lines.join("\n")) : err([...lines, result.error].join("\n"));
}
