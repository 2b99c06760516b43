/**
 * Stores the soul, its name, the souls that were replaced, and the settings. Stored values are checked
 * when they are read. An invalid soul is reported, and not repaired or overwritten.
 */

import * as v from "valibot";
import type { CurrentTexts, Texts } from "../nara/base/texts.ts";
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

/** The promises never reject. The state of the storage says whether what was written will last. */
export interface SoulStore {
  read(): Promise<StoredSoul>;
  write(kept: NamedSoul): Promise<void>;
  /** Writes if nothing is stored yet. This is atomic, also between tabs. */
  writeIfNone(kept: NamedSoul): Promise<void>;
  /** The souls that were replaced, without those that cannot be read. */
  readReplaced(): Promise<readonly ReplacedSoul[]>;
  /** Replaces the list of replaced souls by what `change` makes of it. This is atomic, also between tabs. */
  changeReplaced(
    change: (replaced: readonly ReplacedSoul[]) => readonly ReplacedSoul[],
  ): Promise<void>;
  /** A setting that cannot be read has its initial value. */
  readSettings(): Promise<Settings>;
  writeSettings(settings: Settings): Promise<void>;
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

export function createSoulStore(storage: HostStorage, texts: CurrentTexts): SoulStore {
  return {
    read: () =>
      storage.get(soulKey).then(
        (stored) => readSoul(stored, texts()),
        () => ({ is: "unreadable", stored: "", why: texts().host.cannotRead }),
      ),
    write: (kept) => storage.set(soulKey, { ...kept }),
    writeIfNone: (kept) =>
      storage.update(soulKey, (there) => (there === undefined ? { ...kept } : there)),
    readReplaced: async () => parseReplacedSouls(await storage.get(replacedSoulsKey)),
    changeReplaced: (change) =>
      storage.update(replacedSoulsKey, (stored) => change(parseReplacedSouls(stored))),
    readSettings: async () => parseSettings(await storage.get(settingsKey)),
    // Preserves preferences of version 0.2 whose migration has failed so far.
    writeSettings: (next) =>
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
