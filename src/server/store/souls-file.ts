/**
 * The file of `--souls`. It has the syntax of the table `souls`, but people edit it, so each soul is
 * also checked against its bond. Errors never quote a soul, because souls are secret.
 */
import { existsSync, mkdirSync, readFileSync } from "node:fs";
import { dirname } from "node:path";
import { err, ok, type Result } from "../../nara/base/result.ts";
import { utf8 } from "../../nara/codec/utf8.ts";
import { type Identity, identityNamed } from "../../nara/identity/identity.ts";
import { isGeneratedName } from "../../nara/identity/names.ts";
import { errorReason, readTextFileLossy } from "../../relay/base/text-file.ts";
import { isOneTypoFrom } from "../../relay/options/near-misses.ts";
import { replaceFile } from "../base/file-system.ts";
import { formatSouls, parseSoulLines, type SoulLine, unboundMark } from "./stored-souls.ts";

/**
 * Reads a souls file. A missing file yields an empty list. Errors name the file and the line.
 * @param warn is told of each resident whose name is not the one that it may be expected to have
 */
export function readSoulsFile(
  file: string,
  warn: (text: string) => void = () => {},
): Result<readonly Identity[]> {
  const text = readTextFileLossy(file, "");
  if (!text.ok) return err(`souls file ${file} ${text.error}`);
  const lines = parseSoulLines(text.value);
  if (!lines.ok) return err(`souls file ${file}, ${lines.error}`);
  const residents: Identity[] = [];
  for (const line of lines.value) {
    const at = `souls file ${file}, line ${line.number}`;
    const error = validateLine(line, residents);
    if (error !== undefined) return err(`${at}: ${error}`);
    const notice = describeRenaming(line);
    if (notice !== undefined) warn(`${at}: ${notice}`);
    residents.push(line.resident);
  }
  return ok(residents);
}

function validateLine(
  { isMarkedUnbound, resident }: SoulLine,
  earlier: readonly Identity[],
): string | undefined {
  const { name, soul, bondValid } = resident;
  const twin = earlier.find((other) => Buffer.compare(other.soul.seed, soul.seed) === 0);
  if (twin !== undefined)
    return `${twin.name} already has this soul, and the two would share one key`;
  // The bond is a soul's only checksum.
  if (bondValid || isMarkedUnbound) return undefined;
  const original = identityNamed(soul, "");
  if (original?.bondValid && !mayBeMistakeFor(name, original.name)) return undefined;
  const cause = original?.bondValid
    ? `the soul is bound to ${original.name}, not to ${name}`
    : "the soul is not bound to this name, so the soul has a typo, or its name is wrong or missing";
  return `${cause}. If the line is right, add the word "${unboundMark}" to its end`;
}

/** A name that resembles the soul's own, or any generated one, may be a typo or another line's. */
const mayBeMistakeFor = (name: string, original: string): boolean =>
  isGeneratedName(name) ||
  isOneTypoFrom(name, original) ||
  (original.startsWith(name) && name.length >= original.lastIndexOf("-"));

function describeRenaming({ givenName, isMarkedUnbound, resident }: SoulLine): string | undefined {
  if (givenName !== "" && givenName !== resident.name)
    return `its name looks like a default host name, so the resident is called ${resident.name}`;
  if (resident.bondValid || isMarkedUnbound) return undefined;
  return `the soul is bound to another name, and runs as ${resident.name}. To confirm this, add the word "${unboundMark}" to the line`;
}

/** Writes a souls file atomically. If the file or its folder is new, only the owner can read it. */
export async function writeSoulsFile(
  file: string,
  souls: readonly Identity[],
  mode: "append" | "replace",
): Promise<Result<void>> {
  try {
    // Add a newline, because the existing file may not end with one.
    const start =
      mode === "append" && existsSync(file)
        ? [readFileSync(file), utf8("\n")]
        : [utf8("# Whoever has one of these souls is that nara.\n")];
    const content = Buffer.concat([...start, utf8(formatSouls(souls, { marksUnbound: true }))]);
    mkdirSync(dirname(file), { recursive: true, mode: 0o700 });
    await replaceFile(file, content, 0o600);
    return ok(undefined);
  } catch (error) {
    return err(`souls file ${file} cannot be written (${errorReason(error)})`);
  }
}
