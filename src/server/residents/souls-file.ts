/** Reads and writes files with the souls of residents: one `soul` or `name soul` in each line. */
import { existsSync, mkdirSync, readFileSync, statSync } from "node:fs";
import { platform } from "node:os";
import { dirname } from "node:path";
import { accept, type Outcome, refuse } from "../../nara/base/outcome.ts";
import { type Identity, identityNamed } from "../../nara/identity/identity.ts";
import { parseSoul } from "../../nara/identity/soul.ts";
import { errorCode, errorReason } from "../base/error-code.ts";
import { limits } from "../base/limits.ts";
import { replaceFile } from "../base/replace-file.ts";

/**
 * Empty lines and lines that begin with `#` are skipped. A file that does not exist has no souls. A
 * refusal names the file and the line, never the soul.
 */
export function readSoulsFile(file: string): Outcome<readonly Identity[]> {
  let text: string;
  try {
    text = readFileSync(file, "utf8");
  } catch (error) {
    if (errorCode(error) === "ENOENT") return accept([]);
    return refuse(`souls file ${file} cannot be read (${errorReason(error)})`);
  }
  const parsed = parseSouls(text);
  return parsed.ok ? parsed : refuse(`souls file ${file}, ${parsed.refusal}`);
}

/** A refusal begins with the number of the line. */
export function parseSouls(text: string): Outcome<readonly Identity[]> {
  const residents: Identity[] = [];
  for (const [index, line] of text
    .replace(/^\u{feff}/u, "")
    .split("\n")
    .entries()) {
    const words = line.trim().split(/\s+/);
    if (words[0] === "" || words[0]?.startsWith("#")) continue;
    const resident = residentOf(words);
    const at = `line ${index + 1}`;
    if (!resident.ok) return refuse(`${at}: ${resident.refusal}`);
    const { name } = resident.value;
    if (residents.some((other) => other.name === name)) {
      return refuse(`${at}: "${name}" lives here already`);
    }
    residents.push(resident.value);
    const most = limits.server.residents;
    if (residents.length > most) return refuse(`${at}: more than ${most} souls`);
  }
  return accept(residents);
}

export const lineOfSoul = ({ name, soulText }: Identity): string => `${name} ${soulText}\n`;

/** Whether the file exists, and other users of this machine can read it. Windows has no such modes. */
export const isReadableByOthers = (file: string): boolean =>
  platform() !== "win32" && ((statSync(file, { throwIfNoEntry: false })?.mode ?? 0) & 0o044) !== 0;

/** Adds souls at the end. A new file, and a new folder for it, can be read only by their owner. */
export async function addToSoulsFile(
  file: string,
  residents: readonly Identity[],
): Promise<Outcome<void>> {
  const lines = residents.map(lineOfSoul);
  try {
    // The last line of an existing file may have no end.
    const start = existsSync(file)
      ? `${readFileSync(file, "utf8")}\n`
      : "# Whoever has one of these souls is that nara.\n";
    mkdirSync(dirname(file), { recursive: true, mode: 0o700 });
    await replaceFile(file, [start, ...lines], 0o600);
    return accept(undefined);
  } catch (error) {
    return refuse(`souls file ${file} cannot be written (${errorReason(error)})`);
  }
}

function residentOf(words: readonly string[]): Outcome<Identity> {
  if (words.length > 2) return refuse("wanted `soul` or `name soul`");
  const parsed = parseSoul(words.at(-1) ?? "");
  if (!parsed.ok) return refuse(`not a soul (${parsed.refusal})`);
  const [givenName = ""] = words.slice(0, -1);
  const resident = identityNamed(parsed.value, givenName);
  return resident === undefined
    ? refuse("its name is not 1 to 63 of a–z, 0–9 and “-”")
    : accept(resident);
}
