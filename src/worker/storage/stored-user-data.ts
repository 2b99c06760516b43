/** The user data of naras that are not running: to describe them, before a rename, after an erasure, and to migrate version 0.2. */

import * as v from "valibot";
import type { Outcome } from "../../nara/base/outcome.ts";
import type { Clock, Log } from "../../nara/base/ports.ts";
import type { CurrentTexts } from "../../nara/base/texts.ts";
import { type Identity, identityOf } from "../../nara/identity/identity.ts";
import { openManners } from "../../nara/identity/manners.ts";
import { friendships } from "../../nara/services/friends/contacts.ts";
import { type Souvenir, souvenirSchema, souvenirs } from "../../nara/services/user-data/album.ts";
import { preferences } from "../../nara/services/user-data/preferences.ts";
import { splitKey, syncSetting } from "../../nara/user-data/records.ts";
import { createUserData, devicePrefixOf, type UserData } from "../../nara/user-data/user-data.ts";
import { parseSettings } from "./settings.ts";
import { replacedSoulsKey, type SoulStore, settingsKey } from "./soul-store.ts";
import { type HostStorage, namedSoul } from "./storage.ts";

export interface StoredUserDataDeps {
  readonly storage: HostStorage;
  readonly store: SoulStore;
  readonly maker: Promise<{ publicKeyOf(identity: Identity): string }>;
  readonly clock: Clock;
  readonly texts: CurrentTexts;
  readonly log: Log;
}

/** Friends and letters are bound to the old key, so they stay with the old nara, as does its note. */
const copiedOnRename = [preferences, souvenirs, syncSetting].map(({ name }) => name);

/** A renamed nara has another key, and therefore other user data. */
export async function copyForRename(
  deps: StoredUserDataDeps,
  from: Identity,
  to: Identity,
): Promise<Outcome<void>> {
  const source = await openUserData(deps, from);
  const loaded = await source.load();
  if (!loaded.ok) return loaded;
  const records = [...source.records.values()].filter(({ key }) =>
    copiedOnRename.includes(splitKey(key)[0]),
  );
  return (await openUserData(deps, to)).merge(records);
}

/** What a user recognises a nara by. Unreadable data counts as empty. */
export async function summariseUserData(deps: StoredUserDataDeps, identity: Identity) {
  const userData = await openUserData(deps, identity);
  await userData.load();
  return {
    nickname: userData.get(preferences, "nickname")?.nickname ?? "",
    friendCount: userData.ids(friendships).length,
  };
}

/** A failure shows in the state of the storage. */
export async function deleteUserData(
  { storage, maker }: StoredUserDataDeps,
  identity: Identity,
): Promise<void> {
  const prefix = devicePrefixOf((await maker).publicKeyOf(identity));
  await storage
    .list(prefix)
    .then((entries) => storage.write(Array.from(entries, ([key]) => [key, undefined])))
    .catch(() => {});
}

const oldAlbumKey = "souvenirs";
const oldSettings = v.object({ manners: v.record(v.string(), v.unknown()) });
const oldReplacedSoul = v.object({ ...namedSoul.entries, settings: oldSettings });

/**
 * Version 0.2 stored the preferences among the settings, and one album for all naras of the browser.
 * The current nara gets the whole album, as the user saw it, and replaced naras get their own souvenirs.
 * The old entries are deleted last, so after a failure the next start migrates them again.
 */
export async function migrateDevice(deps: StoredUserDataDeps, current: Identity): Promise<void> {
  const { storage, store } = deps;
  const settings = await storage.get(settingsKey);
  const storedAlbum = await storage.get(oldAlbumKey);
  if (!v.is(oldSettings, settings) && storedAlbum === undefined) return;
  const album = [storedAlbum].flat().filter((entry) => v.is(souvenirSchema, entry));
  const replaced = [await storage.get(replacedSoulsKey)].flat();
  // A failed read looks like a missing entry.
  if (storage.state() !== "working") return;

  if (!(await migrateNara(deps, current, settings, album)).ok) return;
  for (const soul of replaced.filter((entry) => v.is(oldReplacedSoul, entry))) {
    const identity = identityOf(soul);
    if (!identity.ok || identity.value.id === current.id) continue;
    const own = album.filter(({ nara }) => nara.id === identity.value.id);
    if (!(await migrateNara(deps, identity.value, soul.settings, own)).ok) return;
  }
  // Parsing drops the preferences.
  await store.changeReplaced((souls) => souls);
  await storage.update(settingsKey, parseSettings);
  await storage.set(oldAlbumKey, undefined);
}

/** The timestamp 0 loses against every later change. Defaults are skipped, so they do not turn sync on. */
async function migrateNara(
  deps: StoredUserDataDeps,
  identity: Identity,
  settings: unknown,
  album: readonly Souvenir[],
): Promise<Outcome<void>> {
  const manners = v.is(oldSettings, settings) ? settings.manners : {};
  return (await openUserData(deps, identity)).update((transaction) => {
    for (const [name, initial] of Object.entries(openManners)) {
      const parsed = v.safeParse(preferences.schema, { [name]: manners[name] });
      if (parsed.success && manners[name] !== initial)
        transaction.set(preferences, name, parsed.output, 0);
    }
    for (const souvenir of album) transaction.set(souvenirs, souvenir.id, souvenir, 0);
  });
}

const openUserData = async (
  { storage, maker, clock, texts, log }: StoredUserDataDeps,
  identity: Identity,
): Promise<UserData> =>
  createUserData({
    device: storage,
    publicKey: (await maker).publicKeyOf(identity),
    clock,
    texts,
    warn: (text) => log({ level: "warn", service: "host", text }),
  });
