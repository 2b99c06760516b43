/**
 * The file of `--souls`. It has the syntax of the table `souls`, but people edit it, so each soul is
 * also checked against its bond. Errors never quote a soul, because souls are secret.
 */
import { existsSync, mkdirSync, readFileSync } from "node:fs";
import { dirname } from "node:path";
import { err, ok, type Result } from "../../nara/base/result.ts";
import { type Identity, identityNamed } from "../../nara/identity/identity.ts";
import { errorReason, readTextFile } from "../../relay/base/text-file.ts";
import { replaceFile } from "../base/file-system.ts";
import { formatSouls, parseSoulLines, type SoulLine, unboundMark } from "./stored-souls.ts";

/** Reads a souls file. A missing file yields an empty list. Errors name the file and the line. */
export function readSoulsFile(file: string): Result<readonly Identity[]> {
  const text = readTextFile(file, "");
  if (!text.ok) return err(`souls file ${file} ${text.error}`);
  const lines = parseSoulLines(text.value);
  if (!lines.ok) return err(`souls file ${file}, ${lines.error}`);
  const residents: Identity[] = [];
  for (const line of lines.value) {
    const resident = parseSoulsFileLine(line, residents);
    if (!resident.ok) return err(`souls file ${file}, line ${line.number}: ${resident.error}`);
    residents.push(resident.value);
  }
  return ok(residents);
}

function parseSoulsFileLine(
  { givenName, isMarkedUnbound, resident }: SoulLine,
  earlier: readonly Identity[],
): Result<Identity> {
  const { name, soul, bondValid } = resident;
  if (givenName !== "" && givenName !== name)
    return err(
      `its name looks like a default host name, so the resident would be called ${name}. Change or remove the name`,
    );
  const twin = earlier.find((other) => Buffer.compare(other.soul.seed, soul.seed) === 0);
  if (twin !== undefined)
    return err(`${twin.name} already has this soul, and the two would share one key`);
  // The bond is a soul's only checksum.
  if (bondValid || isMarkedUnbound) return ok(resident);
  const original = identityNamed(soul, "");
  const cause = original?.bondValid
    ? `the soul is bound to ${original.name}, not to ${name}`
    : "the soul is not bound to this name, so the soul has a typo, or its name is wrong or missing";
  return err(`${cause}. If the line is right, add the word "${unboundMark}" to its end`);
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
        ? `${readFileSync(file, "utf8")}\n`
        : "# Whoever has one of these souls is that nara.\n";
    mkdirSync(dirname(file), { recursive: true, mode: 0o700 });
    await replaceFile(file, start + formatSouls(souls, { marksUnbound: true }), 0o600);
    return ok(undefined);
  } catch (error) {
    return err(`souls file ${file} cannot be written (${errorReason(error)})`);
  }
}
