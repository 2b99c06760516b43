/**
 * Persists the current soul, the archive of replaced souls, tombstones and the device settings.
 *
 * Stored values are validated when they are read. An invalid soul is reported, but never repaired
 * or overwritten automatically.
 */

import * as v from "valibot";
import { formatKey } from "../../adapters/storage-format.ts";
import type { Failure } from "../../nara/base/failure.ts";
import { err, ok, type Result } from "../../nara/base/result.ts";
import { type Identity, type IdentityError, identityOf } from "../../nara/identity/identity.ts";
import { parseSettings, type Settings } from "./settings.ts";
import { type HostStorage, namedSoul, soulKey } from "./storage.ts";

/** A soul in its text form, with the name of its nara. */
export interface NamedSoul {
  readonly soul: string;
  readonly name: string;
}

export type StoreResult<Value> = Result<Value, Failure<"storage-unreadable">>;
export type StoredSoulError =
  | IdentityError
  | Failure<"storage-unreadable" | "storage-newer" | "not-a-soul">;

export type StoredSoul =
  | { readonly status: "none" }
  /** The value has the right shape. The soul's text is not validated yet. */
  | { readonly status: "found"; readonly value: NamedSoul }
  | { readonly status: "unreadable"; readonly stored: string; readonly error: StoredSoulError };

/** An archived soul. It may be the only copy, so it stays until the user removes it. */
export interface ReplacedSoul extends NamedSoul {
  /** The device settings at the time of the replacement. */
  readonly settings: Settings;
  readonly replacedAtMs: number;
}

export const replacedSoulsKey = "replaced soul";
export const settingsKey = "settings";
/**
 * Returns the key of a nara's local tombstone. The server forgets an erasure after a year, and the
 * tombstone prevents this device from uploading the nara again after that.
 */
const tombstoneKeyOf = ({ id }: Identity): string => `erased ${id}`;
/**
 * A rename derives the new key from the old one, so a replaced nara could bring back a nara that has
 * signed this device out. A mark with this prefix prevents that.
 */
const signedOutPrefix = "signed out ";
/** The maximum length of an unreadable value that is shown to the user. */
const maxShownCharacters = 4096;

export const replacedSoul = v.object({
  ...namedSoul.entries,
  settings: v.optional(v.unknown()),
  replacedAtMs: v.number(),
});

/** The methods never reject. If a value could not be persisted, `storage.state()` reports that. */
export interface SoulStore {
  read(): Promise<StoredSoul>;
  write(soul: NamedSoul): Promise<void>;
  /** Writes the soul only if none is stored. Atomic across tabs. */
  writeIfNone(soul: NamedSoul): Promise<StoreResult<void>>;
  /** Returns the valid replaced souls, newest first. */
  readReplaced(): Promise<StoreResult<readonly ReplacedSoul[]>>;
  /** Archives a soul. Atomic across tabs. */
  addReplaced(soul: ReplacedSoul): Promise<StoreResult<void>>;
  removeReplaced(soul: NamedSoul): Promise<StoreResult<void>>;
  /** Returns whether this device has a tombstone for the nara. */
  isErased(identity: Identity): Promise<StoreResult<boolean>>;
  markErased(identity: Identity): Promise<void>;
  isSignedOut(identity: Identity): Promise<StoreResult<boolean>>;
  markSignedOut(identity: Identity): Promise<void>;
  /** Returns the settings, with defaults for those that are missing or invalid. */
  readSettings(): Promise<StoreResult<Settings>>;
  writeSettings(next: Settings): Promise<void>;
}

export function createSoulStore(storage: HostStorage): SoulStore {
  const asResult = <Value>(access: Promise<Value>): Promise<StoreResult<Value>> =>
    access.then(ok, () => err({ code: "storage-unreadable" }));

  return {
    read: (): Promise<StoredSoul> =>
      storage.get(soulKey).then(
        (stored) => readSoul(stored),
        () => {
          const code = storage.state() === "newer" ? "storage-newer" : "storage-unreadable";
          return { status: "unreadable", stored: "", error: { code } };
        },
      ),
    write: (soul: NamedSoul): Promise<void> => storage.set(soulKey, { ...soul }),
    writeIfNone: (soul: NamedSoul) =>
      asResult(
        storage.update(soulKey, (existing) => (existing === undefined ? { ...soul } : existing)),
      ),
    readReplaced: () => asResult(storage.get(replacedSoulsKey).then(parseReplacedSouls)),
    addReplaced: (soul: ReplacedSoul) =>
      asResult(
        storage.update(replacedSoulsKey, (stored) => [soul, ...entriesExcept(soul, stored)]),
      ),
    removeReplaced: (soul: NamedSoul) =>
      asResult(storage.update(replacedSoulsKey, (stored) => entriesExcept(soul, stored))),
    isErased: (identity: Identity) =>
      asResult(storage.get(tombstoneKeyOf(identity)).then((stored) => stored !== undefined)),
    markErased: (identity: Identity): Promise<void> => storage.set(tombstoneKeyOf(identity), true),
    isSignedOut: ({ id }: Identity) =>
      asResult(storage.get(signedOutPrefix + id).then((stored) => stored !== undefined)),
    markSignedOut: ({ id }: Identity): Promise<void> => storage.set(signedOutPrefix + id, true),
    readSettings: () => asResult(storage.get(settingsKey).then(parseSettings)),
    writeSettings: (next: Settings): Promise<void> => storage.set(settingsKey, next),
  };
}

/** Returns whether replaced naras need a key beside their user data. */
export const isKeyOfReplaced = (key: string, identities: readonly Identity[]): boolean =>
  identities.some(
    (identity) =>
      [formatKey, replacedSoulsKey, tombstoneKeyOf(identity)].includes(key) ||
      key.startsWith(signedOutPrefix),
  );

function readSoul(stored: unknown): StoredSoul {
  if (stored === undefined) return { status: "none" };
  if (v.is(namedSoul, stored))
    return { status: "found", value: { soul: stored.soul, name: stored.name } };
  return { status: "unreadable", stored: printable(stored), error: { code: "not-a-soul" } };
}

/** A value that is not a list counts as one entry, so that it is never overwritten. */
export const archiveEntries = (stored: unknown): unknown[] => [stored ?? []].flat();

/** Returns the archive's other entries unchanged, including those that cannot be parsed. */
const entriesExcept = (soul: NamedSoul, stored: unknown): unknown[] =>
  archiveEntries(stored).filter((entry) => !(v.is(namedSoul, entry) && isSameSoul(entry, soul)));

function parseReplacedSouls(stored: unknown): readonly ReplacedSoul[] {
  return archiveEntries(stored).flatMap((entry) => {
    const parsed = v.safeParse(replacedSoul, entry);
    if (!parsed.success) return [];
    return [{ ...parsed.output, settings: parseSettings(parsed.output.settings) }];
  });
}

function printable(stored: unknown): string {
  const text = typeof stored === "string" ? stored : (JSON.stringify(stored) ?? String(stored));
  return text.slice(0, maxShownCharacters);
}

/** On failure, `stored` is a printable excerpt of the stored value. */
export type LoadedIdentity = Result<
  Identity,
  { readonly stored: string; readonly error: StoredSoulError }
>;

/** Loads the stored identity. If there is none, mints and stores a new one. */
export async function loadIdentity(
  store: SoulStore,
  mint: () => Identity,
): Promise<LoadedIdentity> {
  let read = await store.read();
  let minted: Identity | undefined;
  if (read.status === "none") {
    minted = mint();
    await store.writeIfNone(namedSoulOf(minted));
    // Read again, because another tab may have won the race to store its soul.
    read = await store.read();
  }
  if (read.status === "none") return err({ stored: "", error: { code: "storage-unreadable" } });
  if (read.status === "unreadable") return err({ stored: read.stored, error: read.error });
  if (read.value.soul === minted?.soulText) return ok(minted);
  const identity = identityOf(read.value);
  return identity.ok ? identity : err({ stored: read.value.soul, error: identity.error });
}

export const namedSoulOf = ({ soulText, name }: Identity): NamedSoul => ({ soul: soulText, name });

export const isSameIdentity = (a: Identity, b: Identity): boolean =>
  isSameSoul(namedSoulOf(a), namedSoulOf(b));

const isSameSoul = (a: NamedSoul, b: NamedSoul): boolean => a.soul === b.soul && a.name === b.name;
