/**
 * Finds out how a running server or relay was started. Docker does not pass a container's arguments
 * to its health check, and the relay writes no file, so they are read from Linux's `/proc`.
 */

import { readdirSync, readFileSync, realpathSync, statSync } from "node:fs";
import { basename } from "node:path";
import { parseArgs } from "node:util";
import { argumentTypesOf, normaliseArguments } from "../../relay/options/given-options.ts";
import type { ProgramCall } from "../../relay/process/advice.ts";
import { optionTable } from "../options/option-table.ts";

export type ServerCall = Pick<ProgramCall, "args" | "environment">;

/**
 * Returns the call of the server or relay that runs `script` in this working directory. An init
 * process repeats the command line of its child, so the highest process id wins.
 */
export function findServerCall(script: string): ServerCall | undefined {
  return (unlessUnreadable(() => readdirSync("/proc")) ?? [])
    .filter((name) => /^\d+$/.test(name))
    .toSorted((a, b) => Number(a) - Number(b))
    .flatMap((pid) => unlessUnreadable(() => readCall(pid, script)) ?? [])
    .findLast(startsServer);
}

function readCall(pid: string, script: string): ServerCall | undefined {
  const [theirs, ours] = [statSync(`/proc/${pid}/cwd`), statSync(".")];
  if (theirs.dev !== ours.dev || theirs.ino !== ours.ino) return undefined;
  const readList = (file: string): string[] =>
    readFileSync(`/proc/${pid}/${file}`, "utf8").split("\0").slice(0, -1);
  const words = readList("cmdline");
  const path = realpathSync(script);
  const index = words.findIndex((word) => unlessUnreadable(() => realpathSync(word)) === path);
  const isNode = (word: string): boolean => basename(word) === basename(process.execPath);
  if (index === -1 || !words.slice(0, index).some(isNode)) return undefined;
  return {
    args: normaliseArguments(words.slice(index + 1)),
    environment: Object.fromEntries(readList("environ").map((entry) => entry.split(/=(.*)/s))),
  };
}

/** Tells a server or relay apart from other commands, such as `export` or this health check. */
function startsServer({ args }: ServerCall): boolean {
  const options = argumentTypesOf(optionTable);
  const { positionals } = parseArgs({ args: [...args], options, strict: false });
  return positionals.every((word) => word === "relay");
}

/** A process may have ended or belong to another user, and most arguments are not files. */
function unlessUnreadable<Value>(read: () => Value): Value | undefined {
  try {
    return read();
  } catch {
    return undefined;
  }
}
