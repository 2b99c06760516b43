/**
 * Accesses stored user data without a running nara: to copy it on a rename, to summarise it, to
 * delete it after an erasure, and to migrate it from version 0.2.
 */

import * as v from "valibot";
import type { Clock, Log } from "../../nara/base/ports.ts";
import type { Result } from "../../nara/base/result.ts";
import type { CurrentTexts } from "../../nara/base/texts.ts";
import { type Identity, identityOf } from "../../nara/identity/identity.ts";
import { defaultPreferences } from "../../nara/identity/preferences.ts";
import { friendships } from "../../nara/services/friends/contacts.ts";
import {
  type AlbumItem,
  albumItemSchema,
  albumItems,
} from "../../nara/services/user-data/album.ts";
import { preferences } from "../../nara/services/user-data/preferences.ts";
import { splitKey, syncSetting } from "../../nara/user-data/records.ts";
import { createUserData, devicePrefixOf, type UserData } from "../../nara/user-data/user-data.ts";
import { parseSettings } from "./settings.ts";
import { replacedSoulsKey, type SoulStore, settingsKey } from "./soul-store.ts";
import { type HostStorage, namedSoul } from "./storage.ts";

export interface StoredUserDataDeps {
  readonly storage: HostStorage;
  readonly store: SoulStore;
  readonly naraFactory: Promise<{ publicKeyOf(identity: Identity): string }>;
  readonly clock: Clock;
  readonly texts: CurrentTexts;
  readonly log: Log;
}

/**
 * The collections that survive a rename. Friends, letters and the stashed text stay with the old
 * nara, because they are bound to its key.
 */
const copiedOnRename = [preferences, albumItems, syncSetting].map(({ name }) => name);

/**
 * Copies user data to a renamed nara. User data is stored per public key, and a rename changes the
 * key.
 */
export async function copyForRename(
  deps: StoredUserDataDeps,
  from: Identity,
  to: Identity,
): Promise<Result<void>> {
  const source = await openUserData(deps, from);
  const loaded = await source.load();
  if (!loaded.ok) return loaded;
  const records = [...source.records.values()].filter(({ key }) =>
    copiedOnRename.includes(splitKey(key)[0]),
  );
  return (await openUserData(deps, to)).merge(records);
}

/** Returns details that help the user recognise a nara. Unreadable data is treated as empty. */
export async function summariseUserData(deps: StoredUserDataDeps, identity: Identity) {
  const userData = await openUserData(deps, identity);
  await userData.load();
  return {
    nickname: userData.get(preferences, "nickname")?.nickname || undefined,
    friendCount: userData.ids(friendships).length,
  };
}

/** Deletes a nara's user data. Never rejects: a failure is reported through the storage state. */
export async function deleteUserData(
  { storage, naraFactory }: StoredUserDataDeps,
  identity: Identity,
): Promise<void> {
  const prefix = devicePrefixOf((await naraFactory).publicKeyOf(identity));
  await storage
    .list(prefix)
    .then((entries) => storage.write(Array.from(entries, ([key]) => [key, undefined])))
    .catch(() => {});
}

const oldAlbumKey = "souvenirs";
const oldSettings = v.object({ manners: v.record(v.string(), v.unknown()) });
const oldReplacedSoul = v.object({ ...namedSoul.entries, settings: oldSettings });

/**
 * Migrates data from version 0.2, which stored the preferences in the settings, and shared one
 * album between all naras of a browser.
 *
 * The current nara gets the whole album, because that is what the user saw. Each replaced nara gets
 * its own album items. The old entries are deleted last, so that a failed migration is retried on
 * the next start.
 */
export async function migrateDevice(deps: StoredUserDataDeps, current: Identity): Promise<void> {
  const { storage, store } = deps;
  const settings = await storage.get(settingsKey);
  const storedAlbum = await storage.get(oldAlbumKey);
  if (!v.is(oldSettings, settings) && storedAlbum === undefined) return;
  const album = [storedAlbum].flat().filter((entry) => v.is(albumItemSchema, entry));
  const replaced = [await storage.get(replacedSoulsKey)].flat();
  // Abort if the storage is unhealthy, because a failed read is indistinguishable from a missing
  // entry.
  if (storage.state() !== "working") return;

  if (!(await migrateNara(deps, current, settings, album)).ok) return;
  for (const soul of replaced.filter((entry) => v.is(oldReplacedSoul, entry))) {
    const identity = identityOf(soul);
    if (!identity.ok || identity.value.id === current.id) continue;
    const own = album.filter(({ nara }) => nara.id === identity.value.id);
    if (!(await migrateNara(deps, identity.value, soul.settings, own)).ok) return;
  }
  // Rewrite the old entries through their parsers, which drop the migrated preferences.
  await store.changeReplaced((souls) => souls);
  await storage.update(settingsKey, parseSettings);
  await storage.set(oldAlbumKey, undefined);
}

/**
 * Writes one nara's migrated records. They get timestamp 0, so that any later change wins. Default
 * values are skipped, because storing any record turns on the sync with the server.
 */
async function migrateNara(
  deps: StoredUserDataDeps,
  identity: Identity,
  settings: unknown,
  album: readonly AlbumItem[],
): Promise<Result<void>> {
  const stored = v.is(oldSettings, settings) ? settings.manners : {};
  return (await openUserData(deps, identity)).update((transaction) => {
    for (const [name, initial] of Object.entries(defaultPreferences)) {
      const parsed = v.safeParse(preferences.schema, { [name]: stored[name] });
      if (parsed.success && stored[name] !== initial)
        transaction.set(preferences, name, parsed.output, 0);
    }
    for (const item of album) transaction.set(albumItems, item.id, item, 0);
  });
}

const openUserData = async (
  { storage, naraFactory, clock, texts, log }: StoredUserDataDeps,
  identity: Identity,
): Promise<UserData> =>
  createUserData({
    device: storage,
    publicKey: (await naraFactory).publicKeyOf(identity),
    clock,
    texts,
    warn: (text) => log({ level: "warn", service: "host", text }),
  });
