/**
 * The contents of the nara cache (nara-cache.ts), and their stored form. Each record and removal
 * is one entry of the `DeviceStore`, so the cost of a write does not depend on how much is cached.
 * The service worker reads them too.
 */

import * as v from "valibot";
import { parseJsonAs } from "../../nara/base/schemas.ts";
import { appearanceEntries } from "../../nara/identity/appearance-schema.ts";
import { kindByFlair, type NaraKind } from "../../nara/identity/nara-kind.ts";
import type { DeviceStore } from "../base/app-ports.ts";
import { characters } from "../base/characters.ts";
import type { NaraReference } from "../gate/standing.ts";

const finite = v.pipe(v.number(), v.finite());

const cachedNaraSchema = v.object({
  name: v.string(),
  publicKey: v.string(),
  ...appearanceEntries,
  /** The browser badge, or "". The rest of a flair changes too often. */
  flair: v.optional(v.string(), ""),
  nickname: v.optional(v.string(), ""),
  character: v.optional(v.picklist(characters)),
  firstSeenAtMs: v.optional(finite, 0),
  lastSeenAtMs: v.optional(finite, 0),
});
export type CachedNara = v.InferOutput<typeof cachedNaraSchema>;

export const kindOfRecord = (record: CachedNara): NaraKind =>
  record.character === undefined ? kindByFlair(record) : "resident";

/** A nara retains an absent neighbour for as long (nara/life/lives.ts). */
const maxAbsenceMs = 7 * 86_400_000;

export const isRecent = ({ lastSeenAtMs }: CachedNara, nowMs: number): boolean =>
  nowMs - lastSeenAtMs < maxAbsenceMs;

const removalSchema = v.object({
  name: v.string(),
  key: v.optional(v.string()),
  reason: v.picklist(["deleted", "blocked"]),
  atMs: finite,
});
export type Removal = v.InferOutput<typeof removalSchema>;

/** Why the server has removed a nara: its user has deleted it, or the operator has blocked it. */
export type RemovalReason = Removal["reason"];

export type KnownNara = Pick<Removal, "name" | "key">;

export const removalIdOf = ({ name, key }: KnownNara): string =>
  key === undefined ? `removed name ${name}` : `removed key ${key}`;

/** Holds removals in the order in which they were set, and finds them by key or by name. */
export function indexRemovals(initial: readonly Removal[] = []) {
  const byId = new Map<string, Removal>();
  /** Several keys can have had one name. */
  const byName = new Map<string, readonly Removal[]>();

  const set = (id: string, removal: Removal | undefined): void => {
    const before = byId.get(id);
    if (before !== undefined) {
      const others = byName.get(before.name)?.filter((it) => it !== before) ?? [];
      if (others.length > 0) byName.set(before.name, others);
      else byName.delete(before.name);
    }
    byId.delete(id);
    if (removal === undefined) return;
    byId.set(id, removal);
    byName.set(removal.name, [...(byName.get(removal.name) ?? []), removal]);
  };
  for (const removal of initial) set(removalIdOf(removal), removal);

  return {
    byId: byId as ReadonlyMap<string, Removal>,
    set,
    removalOf({ name = "", key }: NaraReference): RemovalReason | undefined {
      if (key === undefined) return byName.get(name)?.at(-1)?.reason;
      const found = byId.get(removalIdOf({ name, key })) ?? byId.get(removalIdOf({ name }));
      return found?.reason;
    },
  };
}

/** Returns the prefix of all entries of one nara's cache. */
export const cachePrefixOf = (publicKey: string): string => `cache of ${publicKey} `;

/**
 * Reads a nara's cache, with the oldest removal first. A malformed entry is skipped.
 *
 * @throws if the store cannot be read
 */
export async function readCache(device: Pick<DeviceStore, "list">, publicKey: string) {
  const texts = Array.from(await device.list(cachePrefixOf(publicKey)), ([, text]) => text);
  return {
    naras: texts.flatMap((text) => parseJsonAs(cachedNaraSchema, text) ?? []),
    removals: texts
      .flatMap((text) => parseJsonAs(removalSchema, text) ?? [])
      .sort((a, b) => a.atMs - b.atMs),
  };
}

/** Parses the cache that pages of an earlier release have left in local storage. */
export function parsePageCache(text: string): CachedNara[] {
  const entries = parseJsonAs(v.array(v.array(v.string())), text) ?? [];
  return entries.flatMap(([id = "", json]) => {
    const [publicKey, ...name] = id.split(" ");
    const nara = { ...parseJsonAs(v.looseObject({}), json), publicKey, name: name.join(" ") };
    const parsed = v.safeParse(cachedNaraSchema, nara);
    return parsed.success ? parsed.output : [];
  });
}
