/** The text form of the residents' souls, in the table `souls` and in a souls file. */

import { err, ok, type Result } from "../../nara/base/result.ts";
import { fromUtf8, utf8 } from "../../nara/codec/utf8.ts";
import { type Identity, identityNamed } from "../../nara/identity/identity.ts";
import { parseSoul } from "../../nara/identity/soul.ts";
import { findEncodingError, linesOf } from "../../relay/base/text-file.ts";
import { limits } from "../base/limits.ts";
import { compareAndSwap, DamagedEntryError, type Store } from "./store.ts";
import { tables } from "./tables.ts";

/** In a souls file, the last word of a line whose soul is meant to run under another name than its own. */
export const unboundMark = "unbound";

/**
 * Formats souls as `name soul` lines: the syntax of the table `souls`, which has one entry per
 * village. Only a souls file marks unbound souls.
 */
export const formatSouls = (
  residents: readonly Identity[],
  { marksUnbound = false } = {},
): string =>
  residents
    .map(
      ({ name, soulText, bondValid }) =>
        `${name} ${soulText}${marksUnbound && !bondValid ? ` ${unboundMark}` : ""}\n`,
    )
    .join("");

export interface SoulLine {
  readonly number: number;
  /** Empty if the line has only a soul. */
  readonly givenName: string;
  readonly isMarkedUnbound: boolean;
  readonly resident: Identity;
}

/**
 * Parses lines of the form `[name] soul [unbound]`, and skips empty lines, `#` comments and
 * repeated residents. Errors start with the line number.
 */
export function parseSoulLines(text: string): Result<readonly SoulLine[]> {
  const lines: SoulLine[] = [];
  for (const [index, line] of linesOf(text).entries()) {
    const words = line
      .replace(/(^|\s)#.*/, "")
      .trim()
      .split(/\s+/);
    if (words[0] === "") continue;
    const at = `line ${index + 1}`;
    const encodingError = findEncodingError(words.join());
    if (encodingError !== undefined) return err(`${at}: ${encodingError}`);
    const isMarkedUnbound = words.at(-1) === unboundMark;
    const [soulText = "", givenName = "", extra] = words
      .toReversed()
      .slice(isMarkedUnbound ? 1 : 0);
    if (extra !== undefined) return err(`${at}: expected \`soul\` or \`name soul\``);
    const soul = parseSoul(soulText);
    if (!soul.ok) return err(`${at}: not a soul (${soul.error})`);
    const resident = identityNamed(soul.value, givenName);
    if (resident === undefined) return err(`${at}: its name is not 1 to 63 of a–z, 0–9 and “-”`);
    const namesake = lines.find((other) => other.resident.name === resident.name)?.resident;
    if (namesake?.soulText === resident.soulText) continue;
    if (namesake !== undefined) return err(`${at}: duplicate name "${resident.name}"`);
    lines.push({ number: index + 1, givenName, isMarkedUnbound, resident });
    const maxResidents = limits.hosting.residents;
    if (lines.length > maxResidents) return err(`${at}: more than ${maxResidents} souls`);
  }
  return ok(lines);
}

/** Parses an entry of the table `souls`. */
export function parseSouls(text: string): Result<readonly Identity[]> {
  const lines = parseSoulLines(text);
  return lines.ok ? ok(lines.value.map(({ resident }) => resident)) : lines;
}

/**
 * Reads the souls of a village's residents. The returned `write` replaces them by compare-and-swap,
 * so it cannot overwrite the souls that another server has stored since.
 */
export async function openVillageSouls(store: Store, village: number) {
  const table = store.table(tables.souls);
  const key = String(village);
  const stored = await table.get(key);
  const parsed = stored && parseSouls(fromUtf8(stored));
  if (parsed && !parsed.ok) throw new DamagedEntryError(tables.souls);
  return {
    /** Undefined if the village has no entry. */
    souls: parsed?.value,
    write: (souls: readonly Identity[]) =>
      compareAndSwap(table, key, stored, utf8(formatSouls(souls))),
  };
}
