/** Reads text files, and describes system errors for the operator. */

import { readFileSync } from "node:fs";
import { getSystemErrorMap } from "node:util";
import { err, ok, type Result } from "../../nara/base/result.ts";

/** Returns the code of a system error, such as `ENOENT`, or undefined if the error has no code. */
export const errorCode = (error: unknown): string | undefined =>
  error instanceof Error && "code" in error ? String(error.code) : undefined;

/**
 * Returns the description of a system error, such as "no such file or directory". Falls back to the
 * error's code, if it has one.
 */
export function errorReason(error: unknown): string | undefined {
  const code = errorCode(error);
  return [...getSystemErrorMap().values()].find(([name]) => name === code)?.[1] ?? code;
}

/**
 * Reads a UTF-8 file. The error has the form "cannot be read (reason)", so that the caller can put
 * the file's name in front of it.
 * @param ifMissing the text to return if the file does not exist. Without it, a missing file is an
 *   error
 */
export function readTextFile(file: string, ifMissing?: string): Result<string> {
  try {
    // Strip the byte order mark that some editors write.
    return ok(readFileSync(file, "utf8").replace(/^\u{feff}/u, ""));
  } catch (error) {
    if (ifMissing !== undefined && errorCode(error) === "ENOENT") return ok(ifMissing);
    return err(`cannot be read (${errorReason(error)})`);
  }
}
