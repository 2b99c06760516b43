/**
 * Formats and accessors for the stored records that identify a nara: name reservations,
 * registrations (year-long reservations for naras with a mailbox or synced data), appearances (the
 * data needed to draw a nara), and the souls of residents. Both the server and the admin commands
 * use them.
 */
import { existsSync, mkdirSync, readFileSync } from "node:fs";
import { dirname } from "node:path";
import * as v from "valibot";
import { characters } from "../../app/base/characters.ts";
import { err, ok, type Result } from "../../nara/base/result.ts";
import { keySchema } from "../../nara/base/schemas.ts";
import { fromUtf8, utf8 } from "../../nara/codec/utf8.ts";
import { type Identity, identityNamed } from "../../nara/identity/identity.ts";
import { parseSoul } from "../../nara/identity/soul.ts";
import { errorReason, readTextFile } from "../../relay/base/text-file.ts";
import { replaceFile } from "../base/file-system.ts";
import { limits } from "../base/limits.ts";
import { compareAndSwap, DamagedEntryError, decodeEntry, decodeJson, type Store } from "./store.ts";
import { tables } from "./tables.ts";

/**
 * Returns the public key (base64) for which a name is reserved or registered. A running server asks
 * its `NameRegistry` instead.
 *
 * @throws {StoreError} also if the entry is damaged, because the name is not free then
 */
export async function readOwnerKey(store: Store, name: string): Promise<string | undefined> {
  const reservation = await store.table(tables.names).get(name);
  if (reservation === undefined) return (await readRegistration(store, name))?.key;
  const key = fromUtf8(reservation);
  if (!v.is(keySchema, key)) throw new DamagedEntryError(tables.names);
  return key;
}

export const registrationSchema = v.object({
  key: keySchema,
  village: v.optional(v.number()),
  renewedAtMs: v.number(),
});

export const readRegistration = async (store: Store, name: string) =>
  decodeEntry(
    tables.registrations,
    registrationSchema,
    await store.table(tables.registrations).get(name),
  );

const appearanceSchema = v.object({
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
  character: v.optional(v.picklist(characters)),
  /** Only in `metLooks`, and only for the nara's own village. */
  nickname: v.optional(v.string(), ""),
});

export type StoredAppearance = v.InferOutput<typeof appearanceSchema>;

/** Reads how a nara looked when it was last seen. */
export async function readAppearance(
  store: Store,
  name: string,
): Promise<StoredAppearance | undefined> {
  const stored =
    (await store.table(tables.metLooks).get(name)) ??
    (await store.table(tables.embeddedLooks).get(name));
  // Both tables are caches, so a damaged entry is a cache miss, and the next write replaces it.
  return stored && decodeJson(appearanceSchema, stored);
}

/**
 * Formats souls as `name soul` lines: the syntax of a souls file, and of the table `souls`, which
 * has one entry per village.
 */
export const formatSouls = (residents: readonly Identity[]): string =>
  residents.map(({ name, soulText }) => `${name} ${soulText}\n`).join("");

/**
 * Reads a souls file. A missing file yields an empty list. Errors name the file and the line, but
 * never quote a soul, because souls are secret.
 */
export function readSoulsFile(file: string): Result<readonly Identity[]> {
  const text = readTextFile(file, "");
  if (!text.ok) return err(`souls file ${file} ${text.error}`);
  const parsed = parseSouls(text.value);
  return parsed.ok ? parsed : err(`souls file ${file}, ${parsed.error}`);
}

/**
 * Parses lines of the form `soul` or `name soul`, and skips empty lines and `#` comments. Errors
 * start with the line number.
 */
export function parseSouls(text: string): Result<readonly Identity[]> {
  const residents: Identity[] = [];
  for (const [index, line] of text.split("\n").entries()) {
    const words = line.trim().split(/\s+/);
    if (words[0] === "" || words[0]?.startsWith("#")) continue;
    const resident = parseResident(words);
    const at = `line ${index + 1}`;
    if (!resident.ok) return err(`${at}: ${resident.error}`);
    const { name } = resident.value;
    if (residents.some((other) => other.name === name)) {
      return err(`${at}: duplicate name "${name}"`);
    }
    residents.push(resident.value);
    const maxResidents = limits.hosting.residents;
    if (residents.length > maxResidents) return err(`${at}: more than ${maxResidents} souls`);
  }
  return ok(residents);
}

function parseResident(words: readonly string[]): Result<Identity> {
  if (words.length > 2) return err("expected `soul` or `name soul`");
  const parsed = parseSoul(words.at(-1) ?? "");
  if (!parsed.ok) return err(`not a soul (${parsed.error})`);
  const [givenName = ""] = words.slice(0, -1);
  const resident = identityNamed(parsed.value, givenName);
  return resident === undefined ? err("its name is not 1 to 63 of a–z, 0–9 and “-”") : ok(resident);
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
    await replaceFile(file, start + formatSouls(souls), 0o600);
    return ok(undefined);
  } catch (error) {
    return err(`souls file ${file} cannot be written (${errorReason(error)})`);
  }
}
