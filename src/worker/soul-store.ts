/**
 * Stores the soul, its name, the souls that were replaced, and the settings. Stored values are checked
 * when they are read. An invalid soul is reported, and not repaired or overwritten.
 */

import * as v from "valibot";
import { errorMessage } from "../nara/base/error-message.ts";
import { accept, type Outcome, refuse } from "../nara/base/outcome.ts";
import { type CurrentTexts, type Texts, withDetail } from "../nara/base/texts.ts";
import { createValuesInMemory, type KeyValues } from "./key-values.ts";
import { parseSettings, type Settings } from "./settings.ts";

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
}

/** Refusals are sentences for a person. The promises never reject. */
export interface SoulStore {
  read(): Promise<StoredSoul>;
  write(kept: NamedSoul): Promise<Outcome<undefined>>;
  /** Writes if nothing is stored yet. This is atomic, also between tabs. */
  writeIfNone(kept: NamedSoul): Promise<Outcome<undefined>>;
  /** The souls that were replaced, without those that cannot be read. */
  readReplaced(): Promise<readonly ReplacedSoul[]>;
  /** Replaces the list of replaced souls by what `change` makes of it. This is atomic, also between tabs. */
  changeReplaced(
    change: (replaced: readonly ReplacedSoul[]) => readonly ReplacedSoul[],
  ): Promise<Outcome<undefined>>;
  /** A setting that cannot be read has its initial value. */
  readSettings(): Promise<Settings>;
  writeSettings(settings: Settings): Promise<Outcome<undefined>>;
}

const soulKey = "soul";
const replacedSoulsKey = "replaced soul";
const settingsKey = "settings";
/** Characters of an unreadable value that are shown to the person. */
const maxShownCharacters = 4096;

const namedSoul = v.object({ soul: v.string(), name: v.string() });
const replacedSoul = v.object({
  ...namedSoul.entries,
  settings: v.optional(v.unknown()),
  replacedAtMs: v.number(),
});

export function createSoulStore(values: KeyValues, texts: CurrentTexts): SoulStore {
  const tryToWrite = async (work: () => Promise<unknown>): Promise<Outcome<undefined>> => {
    const outcome = await attempt(work);
    return outcome.ok
      ? accept(undefined)
      : refuse(withDetail(texts(), texts().host.cannotWrite, outcome.refusal));
  };
  return {
    read: async () => {
      const stored = await attempt(() => values.get(soulKey));
      if (!stored.ok) {
        const why = withDetail(texts(), texts().host.cannotRead, stored.refusal);
        return { is: "unreadable", stored: "", why };
      }
      return readSoul(stored.value, texts());
    },
    write: (kept) => tryToWrite(() => values.set(soulKey, { ...kept })),
    writeIfNone: (kept) =>
      tryToWrite(() =>
        values.update(soulKey, (there) => (there === undefined ? { ...kept } : there)),
      ),
    readReplaced: async () => {
      const stored = await attempt(() => values.get(replacedSoulsKey));
      return stored.ok ? parseReplacedSouls(stored.value) : [];
    },
    changeReplaced: (change) =>
      tryToWrite(() =>
        values.update(replacedSoulsKey, (stored) => change(parseReplacedSouls(stored))),
      ),
    readSettings: async () => {
      const stored = await attempt(() => values.get(settingsKey));
      return parseSettings(stored.ok ? stored.value : undefined);
    },
    writeSettings: (next) => tryToWrite(() => values.set(settingsKey, { ...next })),
  };
}

/** For guests: if the browser forbids a frame to store anything, its nara lives as long as the frame. */
export function withMemoryInstead(values: KeyValues): KeyValues {
  const inMemory = createValuesInMemory();
  const chosen = values.get(soulKey).then(
    () => values,
    () => inMemory,
  );
  return {
    get: async (key) => (await chosen).get(key),
    set: async (key, value) => (await chosen).set(key, value),
    update: async (key, change) => (await chosen).update(key, change),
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

async function attempt<T>(work: () => Promise<T>): Promise<Outcome<T>> {
  try {
    return accept(await work());
  } catch (error) {
    return refuse(errorMessage(error));
  }
}
