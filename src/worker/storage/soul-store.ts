/**
 * Persists the current soul, the archive of replaced souls, and the device settings.
 *
 * Stored values are validated when they are read. An invalid soul is reported, but never repaired
 * or overwritten automatically.
 */

import * as v from "valibot";
import type { Random } from "../../nara/base/ports.ts";
import { err, ok, type Result } from "../../nara/base/result.ts";
import type { CurrentTexts, Texts } from "../../nara/base/texts.ts";
import { type Identity, identityOf, mintIdentity } from "../../nara/identity/identity.ts";
import { parseSettings, type Settings } from "./settings.ts";
import { type HostStorage, namedSoul, soulKey } from "./storage.ts";

/** A soul in its text form, with the name of its nara. */
export interface NamedSoul {
  readonly soul: string;
  readonly name: string;
}

export type StoredSoul =
  | { readonly status: "none" }
  /** The value has the right shape. The soul's text is not validated yet. */
  | { readonly status: "found"; readonly value: NamedSoul }
  | { readonly status: "unreadable"; readonly stored: string; readonly message: string };

/** An archived soul. The user can restore it for a day after it was replaced. */
export interface ReplacedSoul extends NamedSoul {
  /** The device settings at the time of the replacement. */
  readonly settings: Settings;
  readonly replacedAtMs: number;
  /**
   * True if the entry never expires. Nothing pins a new soul, but devices may hold pinned entries
   * from a domain change, and such an entry may be the only copy of its soul.
   */
  readonly isPinned?: boolean;
}

const replacedSoulsKey = "replaced soul";
const settingsKey = "settings";
/** The maximum length of an unreadable value that is shown to the user. */
const maxShownCharacters = 4096;

const replacedSoul = v.object({
  ...namedSoul.entries,
  settings: v.optional(v.unknown()),
  replacedAtMs: v.number(),
  isPinned: v.exactOptional(v.boolean()),
});

export type SoulStore = ReturnType<typeof createSoulStore>;

/**
 * Creates the store. Its methods never reject: if a value could not be persisted, `storage.state()`
 * reports that.
 */
export function createSoulStore(storage: HostStorage, texts: CurrentTexts) {
  return {
    read: (): Promise<StoredSoul> =>
      storage.get(soulKey).then(
        (stored) => readSoul(stored, texts()),
        () => ({ status: "unreadable", stored: "", message: texts().host.cannotRead }),
      ),
    write: (soul: NamedSoul): Promise<void> => storage.set(soulKey, { ...soul }),
    /** Writes the soul only if none is stored. Atomic across tabs. */
    writeIfNone: (soul: NamedSoul): Promise<void> =>
      storage.update(soulKey, (existing) => (existing === undefined ? { ...soul } : existing)),
    /** Returns the replaced souls, skipping invalid entries. */
    readReplaced: async (): Promise<readonly ReplacedSoul[]> =>
      parseReplacedSouls(await storage.get(replacedSoulsKey)),
    /** Updates the list of replaced souls with `change`. Atomic across tabs. */
    changeReplaced: (
      change: (replaced: readonly ReplacedSoul[]) => readonly ReplacedSoul[],
    ): Promise<void> =>
      storage.update(replacedSoulsKey, (stored) => change(parseReplacedSouls(stored))),
    /** Returns the settings, with defaults for those that are missing or invalid. */
    readSettings: async (): Promise<Settings> => parseSettings(await storage.get(settingsKey)),
    writeSettings: (next: Settings): Promise<void> => storage.set(settingsKey, next),
  };
}

function readSoul(stored: unknown, texts: Texts): StoredSoul {
  if (stored === undefined) return { status: "none" };
  if (v.is(namedSoul, stored))
    return { status: "found", value: { soul: stored.soul, name: stored.name } };
  return { status: "unreadable", stored: printable(stored), message: texts.host.notASoul };
}

function parseReplacedSouls(stored: unknown): readonly ReplacedSoul[] {
  return (Array.isArray(stored) ? stored : []).flatMap((entry: unknown) => {
    const parsed = v.safeParse(replacedSoul, entry);
    if (!parsed.success) return [];
    return [{ ...parsed.output, settings: parseSettings(parsed.output.settings) }];
  });
}

function printable(stored: unknown): string {
  const text = typeof stored === "string" ? stored : (JSON.stringify(stored) ?? String(stored));
  return text.slice(0, maxShownCharacters);
}

/**
 * On failure, the error contains a printable excerpt of the stored value, and a message for the
 * user.
 */
export type LoadedIdentity = Result<
  Identity,
  { readonly stored: string; readonly message: string }
>;

/** Loads the stored identity. If there is none, mints and stores a new one. */
export async function loadIdentity(
  store: SoulStore,
  random: Random,
  texts: Texts,
): Promise<LoadedIdentity> {
  let read = await store.read();
  let minted: Identity | undefined;
  if (read.status === "none") {
    minted = mintIdentity(random.bytes(32));
    await store.writeIfNone(namedSoulOf(minted));
    // Read again, because another tab may have won the race to store its soul.
    read = await store.read();
  }
  if (read.status === "none") return err({ stored: "", message: texts.host.cannotRead });
  if (read.status === "unreadable") return err({ stored: read.stored, message: read.message });
  if (read.value.soul === minted?.soulText) return ok(minted);
  const identity = identityOf(read.value, texts);
  return identity.ok ? identity : err({ stored: read.value.soul, message: identity.error });
}

export const namedSoulOf = ({ soulText, name }: Identity): NamedSoul => ({ soul: soulText, name });

/** How long a replaced soul can be restored. */
const replacedSoulTtlMs = 86_400_000;
const maxReplaced = 50;

/**
 * Returns the souls that were replaced in the last day or are pinned, newest first. Also deletes
 * the expired ones.
 */
export async function listReplacedSouls(
  store: SoulStore,
  nowMs: number,
): Promise<readonly ReplacedSoul[]> {
  const isRecent = ({ replacedAtMs, isPinned }: ReplacedSoul): boolean =>
    isPinned || Math.abs(nowMs - replacedAtMs) < replacedSoulTtlMs;
  const replaced = await store.readReplaced();
  if (!replaced.every(isRecent)) await store.changeReplaced((all) => all.filter(isRecent));
  return replaced.filter(isRecent);
}

/**
 * Archives a soul that `next` replaces. Returns an error if the archive is full, instead of
 * evicting an older soul.
 */
export async function archiveReplacedSoul(
  store: SoulStore,
  replaced: ReplacedSoul,
  next: NamedSoul,
  texts: Texts,
): Promise<Result<undefined>> {
  const isOther = (soul: NamedSoul): boolean => !isSameSoul(soul, replaced);
  const recent = await listReplacedSouls(store, replaced.replacedAtMs);
  if (recent.filter((soul) => isOther(soul) && !isSameSoul(soul, next)).length >= maxReplaced) {
    return err(texts.host.tooManyReplaced(maxReplaced));
  }
  const isPinned = recent.some((soul) => soul.isPinned && !isOther(soul));
  const entry = { ...replaced, ...(isPinned && { isPinned }) };
  await store.changeReplaced((all) => [entry, ...all.filter(isOther)]);
  return ok(undefined);
}

export const isSameIdentity = (a: Identity, b: Identity): boolean =>
  isSameSoul(namedSoulOf(a), namedSoulOf(b));

const isSameSoul = (a: NamedSoul, b: NamedSoul): boolean => a.soul === b.soul && a.name === b.name;
