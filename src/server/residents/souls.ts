/** Chooses the souls of the residents: from a file or the store, or new ones. */
import { existsSync, mkdirSync, readFileSync, statSync } from "node:fs";
import { platform } from "node:os";
import { dirname } from "node:path";
import { accept, type Outcome, refuse } from "../../nara/base/outcome.ts";
import type { Cancel, Clock, Log, Random } from "../../nara/base/ports.ts";
import { fromUtf8, utf8 } from "../../nara/codec/utf8.ts";
import { type Identity, identityNamed, mintIdentity } from "../../nara/identity/identity.ts";
import { parseSoul } from "../../nara/identity/soul.ts";
import { firstVillage } from "../../tunnel/handshake.ts";
import { errorCode, errorReason, lockFile, replaceFile } from "../base/file-system.ts";
import { limits } from "../base/limits.ts";
import { defaultResidents } from "../options/option-table.ts";
import type { Options } from "../options/options.ts";
import { type Store, tables } from "../store/store.ts";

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

export interface StoredSoulsParts {
  readonly store: Store;
  readonly random: Random;
  readonly clock: Pick<Clock, "yieldToEventLoop">;
  /** Reserves the name. False if it belongs to another key. */
  claimName(resident: Identity): Promise<boolean>;
}

/**
 * Mints the souls that the village lacks. A name is kept for a shorter time than a village may rest, so a resident
 * whose name has got another owner is replaced.
 *
 * @param given used if the store has no souls for this village
 */
export async function soulsOfVillage(
  parts: StoredSoulsParts,
  village: number,
  count: number,
  given: readonly Identity[] = [],
): Promise<readonly Identity[]> {
  const table = parts.store.table(tables.souls);
  const key = String(village);
  const stored = await table.get(key);
  const known = stored ? parseSouls(fromUtf8(stored)) : accept(given);
  const souls: Identity[] = [];
  const claim = async (wanted: readonly Identity[]): Promise<void> => {
    const areGranted = await Promise.all(wanted.map(parts.claimName));
    souls.push(...wanted.filter((_, at) => areGranted[at]));
  };
  await claim(known.ok ? known.value : []);
  if (stored && souls.length >= count) return souls.slice(0, count);

  while (souls.length < count) {
    await parts.clock.yieldToEventLoop();
    await claim(mintResidents(count - souls.length, parts.random, souls));
  }
  const text = utf8(souls.map(lineOfSoul).join(""));
  const written = await (stored ? table.replace(key, stored, text) : table.create(key, text));
  // If another server was faster, its souls count. An entry that cannot be read is not replaced.
  const isOvertaken = written === "exists" && (await table.get(key)) !== undefined;
  return isOvertaken ? soulsOfVillage(parts, village, count) : souls.slice(0, count);
}

/** Souls that are minted for each resident. The most different ones are used. */
const candidatesPerResident = 12;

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
