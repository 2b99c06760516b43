/**
 * The stored records that identify a nara, for all parts of the server and for its commands: the owner of a name,
 * a registration, the looks, and the souls of residents.
 */
import { existsSync, mkdirSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import * as v from "valibot";
import { accept, type Outcome, refuse } from "../../nara/base/outcome.ts";
import { parseJsonAs } from "../../nara/base/schemas.ts";
import { fromUtf8, utf8 } from "../../nara/codec/utf8.ts";
import { type Identity, identityNamed } from "../../nara/identity/identity.ts";
import { parseSoul } from "../../nara/identity/soul.ts";
import type { EmbeddedNara } from "../../nara/view/view.ts";
import { firstVillage } from "../../tunnel/handshake.ts";
import { errorReason, readTextFile, replaceFile } from "../base/file-system.ts";
import { limits } from "../base/limits.ts";
import { compareAndSwap, decodeJson, type Store, tables } from "./store.ts";

/**
 * The key that has proven this name, according to the store. Commands and reports attribute no other key to a name.
 * Naras without a tunnel, such as Go naras, have no reservation, so only their looks contain their key.
 */
export async function readProvenKey(store: Store, name: string): Promise<string | undefined> {
  const reserved = await readReservedKey(store, name);
  if (reserved !== undefined) return reserved;
  const looks = await readLooks(store, name);
  return looks?.isKeyProven ? looks.publicKey : undefined;
}

export async function readReservedKey(store: Store, name: string): Promise<string | undefined> {
  const stored = await store.table(tables.names).get(name);
  return stored ? fromUtf8(stored) : (await readRegistration(store, name))?.key;
}

export const registrationSchema = v.object({
  key: v.string(),
  village: v.optional(v.number()),
  renewedAtMs: v.number(),
});

export const readRegistration = async (store: Store, name: string) =>
  decodeJson(registrationSchema, await store.table(tables.registrations).get(name));

export interface KnownNara extends EmbeddedNara {
  /** The signature of a newspaper does not cover the name, so anybody can replay one under another name. */
  readonly isKeyProven: boolean;
}

const storedLooks = v.object({
  name: v.string(),
  id: v.string(),
  publicKey: v.string(),
  aura: v.object({ primary: v.string(), secondary: v.string() }),
  personality: v.object({
    agreeableness: v.number(),
    sociability: v.number(),
    chill: v.number(),
  }),
  flair: v.string(),
  trend: v.string(),
  trendEmoji: v.string(),
  buzz: v.number(),
  isKeyProven: v.optional(v.boolean(), false),
});

/** Reads the stored looks of a nara, also while no server runs. */
export async function readLooks(store: Store, name: string): Promise<KnownNara | undefined> {
  const stored =
    (await store.table(tables.metLooks).get(name)) ??
    (await store.table(tables.embeddedLooks).get(name));
  return stored && parseLooks(fromUtf8(stored));
}

/** A nara that is only known from its stored looks is asleep. */
export function parseLooks(stored: string): KnownNara | undefined {
  const looks = parseJsonAs(storedLooks, stored);
  return looks && { ...looks, isOnline: false, lastAction: null };
}

/** An entry of the table `souls`, whose key is a village. A souls file has the same syntax. */
export const formatSouls = (residents: readonly Identity[]): string =>
  residents.map(({ name, soulText }) => `${name} ${soulText}\n`).join("");

/**
 * A file that does not exist has no souls. A refusal names the file and the line, never the soul.
 */
export function readSoulsFile(file: string): Outcome<readonly Identity[]> {
  const text = readTextFile(file, "");
  if (!text.ok) return refuse(`souls file ${file} ${text.refusal}`);
  const parsed = parseSouls(text.value);
  return parsed.ok ? parsed : refuse(`souls file ${file}, ${parsed.refusal}`);
}

/** Each line is `soul` or `name soul`, is empty, or begins with `#`. A refusal begins with the number of the line. */
export function parseSouls(text: string): Outcome<readonly Identity[]> {
  const residents: Identity[] = [];
  for (const [index, line] of text.split("\n").entries()) {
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

/** Reads the souls of a village. `write` is a compare-and-swap, so it never replaces an entry that was unreadable. */
export async function openVillageSouls(store: Store, village: number) {
  const table = store.table(tables.souls);
  const key = String(village);
  const stored = await table.get(key);
  const parsed = stored && parseSouls(fromUtf8(stored));
  return {
    /** Undefined if there is no entry. */
    souls: parsed && (parsed.ok ? parsed.value : []),
    write: (souls: readonly Identity[]) =>
      compareAndSwap(table, key, stored, utf8(formatSouls(souls))),
  };
}

/** A new file, and a new folder for it, can be read only by their owner. */
export async function writeSoulsFile(
  file: string,
  souls: readonly Identity[],
  mode: "append" | "replace",
): Promise<Outcome<void>> {
  try {
    // The last line of an existing file may have no end.
    const start =
      mode === "append" && existsSync(file)
        ? `${readFileSync(file, "utf8")}\n`
        : "# Whoever has one of these souls is that nara.\n";
    mkdirSync(dirname(file), { recursive: true, mode: 0o700 });
    await replaceFile(file, start + formatSouls(souls), 0o600);
    return accept(undefined);
  } catch (error) {
    return refuse(`souls file ${file} cannot be written (${errorReason(error)})`);
  }
}

/** Where a data folder had the souls of the first village before format 2. */
export const legacySoulsFile = (dataFolder: string): string => join(dataFolder, "souls");

/** The souls of the first village in a data folder, whether or not it has been migrated. */
export async function readFirstSouls(store: Store, dataFolder: string) {
  const { souls } = await openVillageSouls(store, firstVillage);
  return souls ? accept(souls) : readSoulsFile(legacySoulsFile(dataFolder));
}
