/** Chooses the souls of the residents: from a file or the store, or new ones. */

import { existsSync } from "node:fs";
import { accept, type Outcome } from "../../nara/base/outcome.ts";
import type { Cancel, Log, Random } from "../../nara/base/ports.ts";
import type { Identity } from "../../nara/identity/identity.ts";
import { firstVillage } from "../../tunnel/handshake.ts";
import { lockFile } from "../base/process-lock.ts";
import { defaultResidents } from "../options/option-table.ts";
import type { Options } from "../options/options.ts";
import { mintResidents } from "./mint-residents.ts";
import { addToSoulsFile, isReadableByOthers, readSoulsFile } from "./souls-file.ts";
import type { StoredSoulsParts } from "./stored-souls.ts";
import { soulsOfVillage } from "./stored-souls.ts";

export interface ResidentSoulsParts {
  readonly options: Pick<Options, "souls" | "residents">;
  /** The store of a cluster. It has the souls. A file only gives it the first ones. */
  readonly shared?: Pick<StoredSoulsParts, "store" | "clock"> | undefined;
  /**
   * The file for the souls if the options name none. Undefined: new souls at each start, which are
   * not stored.
   */
  readonly defaultFile: string | undefined;
  readonly random: Random;
  readonly log: Log;
}

export interface ChosenResidents {
  readonly identities: readonly Identity[];
  /** The file with their souls; undefined if these are not stored. */
  readonly file: string | undefined;
  /**
   * Adds the new souls to the file. Call this when nothing can prevent the start any more. Otherwise the
   * next start would take them for old souls, whose start time the server does not know.
   */
  storeNewSouls(): Promise<void>;
  /** Lets another server use the file. Call this when the residents have stopped. */
  release(): void;
}

/**
 * A wrong file that the operator named is refused. With the default file, any problem is only a
 * warning, and the residents have new souls.
 */
export async function chooseResidents(
  parts: ResidentSoulsParts,
): Promise<Outcome<ChosenResidents>> {
  const { options, defaultFile, random, log } = parts;
  const wanted = options.residents ?? defaultResidents;
  const warn = (text: string): void => log({ level: "warn", service: "souls", text });
  const withoutFile = (identities: readonly Identity[], release = () => {}) =>
    accept({ identities, file: undefined, async storeNewSouls() {}, release });
  const newSouls = (release?: Cancel) => withoutFile(mintResidents(wanted, random), release);

  if (parts.shared !== undefined) {
    const given = options.souls ? readSoulsFile(options.souls) : accept([]);
    if (!given.ok) return given;
    // The residents of the first village always get their names.
    const stored = { ...parts.shared, random, claimName: async () => true };
    const count = options.residents ?? (given.value.length || defaultResidents);
    return withoutFile(await soulsOfVillage(stored, firstVillage, count, given.value));
  }

  const isNamed = options.souls !== undefined;
  const file = options.souls ?? (wanted === 0 ? undefined : defaultFile);
  if (!file) return newSouls();
  const lock = await lockFile(file);
  if (lock === undefined) {
    warn(`another server uses ${file}, so the residents of this one have new souls`);
    return newSouls();
  }
  const mayBeMistyped = isNamed && !existsSync(file);
  const residents = residentsFromFile(file, isNamed ? options.residents : wanted, random, warn);
  if (residents.ok) {
    if (!lock.protects && existsSync(file))
      warn(`${file} cannot be locked. Make sure that no other server uses it`);
    const storeNewSouls = async (): Promise<void> => {
      await residents.value.storeNewSouls();
      if (mayBeMistyped && existsSync(file))
        warn(`${file} did not exist. It was created with new souls`);
    };
    return accept({ ...residents.value, storeNewSouls, release: lock.release });
  }
  if (isNamed) {
    lock.release();
    return residents;
  }
  warn(`${residents.refusal}, so the residents have new souls`);
  return newSouls(lock.release);
}

/**
 * If the file has too few souls, new ones are minted.
 *
 * @param wanted undefined: as many as there are in the file.
 */
function residentsFromFile(
  file: string,
  wanted: number | undefined,
  random: Random,
  warn: (text: string) => void,
): Outcome<Omit<ChosenResidents, "release">> {
  const read = readSoulsFile(file);
  if (!read.ok) return read;
  if (isReadableByOthers(file))
    warn(`other users can read the souls in ${file}. Protect them with: chmod 600 ${file}`);
  const known = read.value;
  const count = wanted ?? (known.length || defaultResidents);
  const missing = mintResidents(Math.max(0, count - known.length), random, known);
  const storeNewSouls = async (): Promise<void> => {
    if (missing.length === 0) return;
    const added = await addToSoulsFile(file, missing);
    if (!added.ok) warn(`${added.refusal}, so ${missing.length} residents have new souls`);
  };
  return accept({ identities: [...known.slice(0, count), ...missing], file, storeNewSouls });
}
