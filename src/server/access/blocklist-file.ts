/** Reads the file of `--blocklist`, which has one target per line (block-target.ts). */

import { lstatSync } from "node:fs";
import type { Log } from "../../nara/base/ports.ts";
import { err, ok, type Result } from "../../nara/base/result.ts";
import { describeWidening } from "../../relay/base/network-address.ts";
import { findEncodingError, linesOf, readTextFileLossy } from "../../relay/base/text-file.ts";
import { parseTarget } from "./block-target.ts";

export interface FileOptions {
  /** The path of the file. */
  readonly blocklist: string | undefined;
  readonly isBlocklistRequired: boolean;
}

/** A file that is not a blocklist at all must not flood the log. */
const maxMessages = 10;

export const abridge = (
  messages: readonly string[],
  file: string | undefined,
): readonly string[] =>
  messages.length <= maxMessages
    ? messages
    : [
        ...messages.slice(0, maxMessages),
        `blocklist ${file}: and ${messages.length - maxMessages} more`,
      ];

export interface BlocklistFile {
  /** The valid entries, in their stored form, with their line numbers. */
  readonly targets: ReadonlyMap<string, number>;
  /** A message for each of the first invalid lines, and one that counts the rest. */
  readonly errors: readonly string[];
  /** Likewise for the ranges that cover more than their text shows. */
  readonly notices: readonly string[];
}

/** Reads the file for a start, which any invalid line prevents. */
export function requireBlocklistFile(options: FileOptions, log: Log): Result<BlocklistFile> {
  const read = readBlocklistFile(options);
  if (!read.ok) return read;
  const [firstError, ...otherErrors] = read.value.errors;
  if (firstError === undefined) return read;
  // A startup error is one short line.
  for (const text of otherErrors) log({ level: "warn", service: "blocklist", text });
  return err(firstError + (otherErrors.length > 0 ? ". The log names more invalid lines" : ""));
}

/** Reads the blocklist file. Only the default file, in the data folder, may be absent. */
export function readBlocklistFile({
  blocklist: file,
  isBlocklistRequired,
}: FileOptions): Result<BlocklistFile> {
  if (file === undefined) return ok({ targets: new Map(), errors: [], notices: [] });
  const text = readTextFileLossy(file, isBlocklistRequired || isLink(file) ? undefined : "");
  if (!text.ok) return err(`blocklist ${file} ${text.error}`);
  const targets = new Map<string, number>();
  const errors: string[] = [];
  const notices: string[] = [];
  for (const [index, line] of linesOf(text.value).entries()) {
    const entry = line.replace(/#.*/, "").trim();
    if (entry === "") continue;
    const at = `blocklist ${file}, line ${index + 1}`;
    const encodingError = findEncodingError(entry);
    const target = encodingError === undefined ? parseTarget(entry) : err(encodingError);
    if (target.ok) targets.set(target.value, index + 1);
    else errors.push(`${at}: ${target.error}`);
    const widening = target.ok ? describeWidening(entry) : undefined;
    if (widening !== undefined) notices.push(`${at}: ${widening}`);
  }
  return ok({ targets, errors: abridge(errors, file), notices: abridge(notices, file) });
}

/** A link to a missing file is a blocklist that cannot be read, not an absent one. */
function isLink(file: string): boolean {
  try {
    return lstatSync(file).isSymbolicLink();
  } catch {
    return false;
  }
}
