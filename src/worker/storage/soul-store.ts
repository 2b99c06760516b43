/**
 * Stores the soul, its name, the souls that were replaced, and the settings, and loads identities
 * from them. Stored values are checked
 * when they are read. An invalid soul is reported, and not repaired or overwritten.
 */

import * as v from "valibot";
import { accept, type Outcome, refuse } from "../../nara/base/outcome.ts";
import type { Random } from "../../nara/base/ports.ts";
import type { CurrentTexts, Texts } from "../../nara/base/texts.ts";
import { type Identity, identityOf, mintIdentity } from "../../nara/identity/identity.ts";
import { parseSettings, type Settings } from "./settings.ts";
import { type HostStorage, namedSoul, soulKey } from "./storage.ts";

/** The text of a soul, and the name of its nara. */
export interface NamedSoul {
  readonly soul: string;
  readonly name: string;
}

export type StoredSoul =
  | { readonly is: "none" }
  /** It has the form of a soul with a name. The text of the soul may still be invalid. */
  | { readonly is: "kept"; readonly kept: NamedSoul }
  | { readonly is: "unreadable"; readonly stored: string; readonly why: string };

/** A soul that was replaced by another one. */
export interface ReplacedSoul extends NamedSoul {
  /** Those of the nara that was replaced. */
  readonly settings: Settings;
  readonly replacedAtMs: number;
  /** It does not expire, because a change of domain has displaced it and not the user. */
  readonly isPinned?: boolean;
}

export const replacedSoulsKey = "replaced soul";
export const settingsKey = "settings";
/** Characters of an unreadable value that are shown to the person. */
const maxShownCharacters = 4096;

const replacedSoul = v.object({
  ...namedSoul.entries,
  settings: v.optional(v.unknown()),
  replacedAtMs: v.number(),
  isPinned: v.exactOptional(v.boolean()),
});

export type SoulStore = ReturnType<typeof createSoulStore>;

/** The promises never reject. The state of the storage says whether what was written will last. */
export function createSoulStore(storage: HostStorage, texts: CurrentTexts) {
  return {
    read: (): Promise<StoredSoul> =>
      storage.get(soulKey).then(
        (stored) => readSoul(stored, texts()),
        () => ({ is: "unreadable", stored: "", why: texts().host.cannotRead }),
      ),
    write: (kept: NamedSoul): Promise<void> => storage.set(soulKey, { ...kept }),
    /** Writes if nothing is stored yet. This is atomic, also between tabs. */
    writeIfNone: (kept: NamedSoul): Promise<void> =>
      storage.update(soulKey, (there) => (there === undefined ? { ...kept } : there)),
    /** The souls that were replaced, without those that cannot be read. */
    readReplaced: async (): Promise<readonly ReplacedSoul[]> =>
      parseReplacedSouls(await storage.get(replacedSoulsKey)),
    /** Replaces the list of replaced souls by what `change` makes of it. This is atomic, also between tabs. */
    changeReplaced: (
      change: (replaced: readonly ReplacedSoul[]) => readonly ReplacedSoul[],
    ): Promise<void> =>
      storage.update(replacedSoulsKey, (stored) => change(parseReplacedSouls(stored))),
    /** A setting that cannot be read has its initial value. */
    readSettings: async (): Promise<Settings> => parseSettings(await storage.get(settingsKey)),
    // Preserves preferences of version 0.2 whose migration has failed so far.
    writeSettings: (next: Settings): Promise<void> =>
      storage.update(settingsKey, (stored) => ({ ...Object(stored), ...next })),
  };
}

function readSoul(stored: unknown, texts: Texts): StoredSoul {
  if (stored === undefined) return { is: "none" };
  if (v.is(namedSoul, stored))
    return { is: "kept", kept: { soul: stored.soul, name: stored.name } };
  return { is: "unreadable", stored: printable(stored), why: texts.host.notASoul };
}

/** Earlier versions of the page stored only one soul, without a list. */
function parseReplacedSouls(stored: unknown): readonly ReplacedSoul[] {
  return [stored].flat().flatMap((one) => {
    const parsed = v.safeParse(replacedSoul, one);
    if (!parsed.success) return [];
    return [{ ...parsed.output, settings: parseSettings(parsed.output.settings) }];
  });
}

function printable(stored: unknown): string {
  const text = typeof stored === "string" ? stored : (JSON.stringify(stored) ?? String(stored));
  return text.slice(0, maxShownCharacters);
}

/** The refusal holds what is stored, as far as it can be shown, and a sentence that says what is wrong. */
export type LoadedIdentity = Outcome<Identity, { readonly stored: string; readonly why: string }>;

/** The identity that is stored in this browser. The first time, it is minted and stored. */
export async function loadIdentity(
  store: SoulStore,
  random: Random,
  texts: Texts,
): Promise<LoadedIdentity> {
  let read = await store.read();
  let minted: Identity | undefined;
  if (read.is === "none") {
    minted = mintIdentity(random.bytes(32));
    await store.writeIfNone(namedSoulOf(minted));
    // Another tab may have stored its soul first. The stored one counts.
    read = await store.read();
  }
  if (read.is === "none") return refuse({ stored: "", why: texts.host.cannotRead });
  if (read.is === "unreadable") return refuse({ stored: read.stored, why: read.why });
  if (read.kept.soul === minted?.soulText) return accept(minted);
  const identity = identityOf(read.kept, texts);
  return identity.ok ? identity : refuse({ stored: read.kept.soul, why: identity.refusal });
}

export const namedSoulOf = ({ soulText, name }: Identity): NamedSoul => ({ soul: soulText, name });

/** How long a person can get a replaced soul back. */
const keepReplacedMs = 86_400_000;
const maxReplaced = 50;

/** The souls that were replaced in the last day or are pinned, the newest one first. Deletes all others. */
export async function recentlyReplaced(
  store: SoulStore,
  nowMs: number,
): Promise<readonly ReplacedSoul[]> {
  const isRecent = ({ replacedAtMs, isPinned }: ReplacedSoul): boolean =>
    isPinned || Math.abs(nowMs - replacedAtMs) < keepReplacedMs;
  const replaced = await store.readReplaced();
  if (!replaced.every(isRecent)) await store.changeReplaced((all) => all.filter(isRecent));
  return replaced.filter(isRecent);
}

/** Keeps a soul that `next` replaces. Refuses if an older one would have to be deleted for it. */
export async function keepReplaced(
  store: SoulStore,
  replaced: ReplacedSoul,
  next: NamedSoul,
  texts: Texts,
): Promise<Outcome<undefined>> {
  const isOther = (one: NamedSoul): boolean => !isSameSoul(one, replaced);
  const recent = await recentlyReplaced(store, replaced.replacedAtMs);
  if (recent.filter((one) => isOther(one) && !isSameSoul(one, next)).length >= maxReplaced) {
    return refuse(texts.host.tooManyReplaced(maxReplaced));
  }
  const isPinned = recent.some((soul) => soul.isPinned && !isOther(soul));
  const entry = { ...replaced, ...(isPinned && { isPinned }) };
  await store.changeReplaced((all) => [entry, ...all.filter(isOther)]);
  return accept(undefined);
}

export const isSameIdentity = (a: Identity, b: Identity): boolean =>
  isSameSoul(namedSoulOf(a), namedSoulOf(b));

export const isSameSoul = (a: NamedSoul, b: NamedSoul): boolean =>
  a.soul === b.soul && a.name === b.name;
