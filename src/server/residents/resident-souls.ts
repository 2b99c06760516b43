/** Chooses the souls of the residents: from a file, or new ones that are as different as possible. */
import { existsSync } from "node:fs";
import { accept, type Outcome } from "../../nara/base/outcome.ts";
import type { Log, Random } from "../../nara/base/ports.ts";
import { type Identity, mintIdentity } from "../../nara/identity/identity.ts";
import { lockFile } from "../base/process-lock.ts";
import { defaultResidents } from "../options/option-table.ts";
import type { Options } from "../options/options.ts";
import { addToSoulsFile, isReadableByOthers, readSoulsFile } from "./souls-file.ts";

/** Souls that are minted for each resident. The most different ones are used. */
const candidatesPerResident = 12;

export interface ResidentSoulsParts {
  readonly options: Pick<Options, "souls" | "residents">;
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
  const newSouls = (release = () => {}): Outcome<ChosenResidents> =>
    accept({
      identities: mintResidents(wanted, random),
      file: undefined,
      async storeNewSouls() {},
      release,
    });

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

/**
 * Mints several souls for each resident and keeps those whose personalities differ most, also from
 * those of `others`.
 */
export function mintResidents(
  count: number,
  random: Random,
  others: readonly Identity[] = [],
): readonly Identity[] {
  const candidates = Array.from({ length: count * candidatesPerResident }, () =>
    mintIdentity(random.bytes(32)),
  );
  const chosen: Identity[] = [];
  const distances = candidates.map((candidate) =>
    Math.min(...others.map((other) => distanceBetween(candidate, other))),
  );
  while (chosen.length < count) {
    const furthest = distances.indexOf(Math.max(...distances));
    const next = candidates[furthest];
    if (next === undefined || distances[furthest] === unusable) break;
    chosen.push(next);
    for (const [index, candidate] of candidates.entries()) {
      distances[index] = Math.min(distances[index] ?? 0, distanceBetween(candidate, next));
    }
  }
  return chosen;
}

const unusable = Number.NEGATIVE_INFINITY;

/**
 * `brave-llama` for `brave-llama-042`. People would confuse two residents with the same base name.
 */
const baseNameOf = ({ name }: Identity): string => name.replace(/-\d+$/, "");

/**
 * Two residents with the same base name are chosen last. Two with the same name are never chosen,
 * because both could not join.
 */
function distanceBetween(one: Identity, other: Identity): number {
  if (one.name === other.name) return unusable;
  if (baseNameOf(one) === baseNameOf(other)) return -1;
  const a = one.personality;
  const b = other.personality;
  return Math.hypot(
    a.agreeableness - b.agreeableness,
    a.sociability - b.sociability,
    a.chill - b.chill,
  );
}
