/** Reads text files, and describes system errors for the operator. */

import { createReadStream, readFileSync } from "node:fs";
import { getSystemErrorMap, TextDecoder } from "node:util";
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
 * Reads a UTF-8 file, without its byte order mark. The error has a form such as "cannot be read
 * (reason)", so that the caller can put the file's name in front of it.
 */
export const readTextFile = (file: string): Result<string> => decodeFile(file, strictDecoder());

/** Returns the error that `readTextFile` would, for a file that may not fit in memory. */
export async function checkTextFile(file: string): Promise<Result<void>> {
  const decoder = strictDecoder();
  try {
    for await (const chunk of createReadStream(file)) decoder.decode(chunk, { stream: true });
    decoder.decode();
    return ok(undefined);
  } catch (error) {
    return err(describeReadError(error));
  }
}

/**
 * Like `readTextFile`, but replaces invalid bytes with U+FFFD. It is for files in which a comment or
 * one bad record must not hide the rest.
 * @param ifMissing the text to return if the file does not exist. Without it, a missing file is an
 *   error
 */
export const readTextFileLossy = (file: string, ifMissing?: string): Result<string> =>
  decodeFile(file, new TextDecoder(), ifMissing);

/** Returns an error if a part of the result of `readTextFileLossy` was not UTF-8. */
export const findEncodingError = (text: string): string | undefined =>
  /[\0\ufffd]/.test(text) ? `this ${notUtf8}` : undefined;

/** Splits a text at the line endings of any system. */
export const linesOf = (text: string): readonly string[] => text.split(/\r\n?|\n/);

/** Names a character that may be invisible, such as `U+200B`. */
export const formatCodePoint = (character: string): string =>
  `U+${character.codePointAt(0)?.toString(16).toUpperCase().padStart(4, "0")}`;

function decodeFile(file: string, decoder: TextDecoder, ifMissing?: string): Result<string> {
  try {
    return ok(decoder.decode(readFileSync(file)));
  } catch (error) {
    if (ifMissing !== undefined && errorCode(error) === "ENOENT") return ok(ifMissing);
    return err(describeReadError(error));
  }
}

const notUtf8 = "is not UTF-8 text. Save the file with the encoding UTF-8";

const strictDecoder = () => new TextDecoder("utf-8", { fatal: true });

const describeReadError = (error: unknown): string =>
  errorCode(error) === "ERR_ENCODING_INVALID_ENCODED_DATA"
    ? notUtf8
    : `cannot be read (${errorReason(error)})`;
