/** Copies, summarises, exports and deletes stored user data without a running nara. */

import type { DeviceStore } from "../../app/base/app-ports.ts";
import { exportSnapshot } from "../../app/services/backup.ts";
import { cachePrefixOf } from "../../app/services/cached-naras.ts";
import { dreams } from "../../app/services/dreams/dreams.ts";
import { meetings, openedPresents } from "../../app/services/dreams/presents.ts";
import { markEstablished } from "../../app/services/established-name.ts";
import { listFriends } from "../../app/services/friends/contacts.ts";
import { albumItems, residentPostcards } from "../../app/services/user-data/album.ts";
import { adoptCookie, unlistDevice } from "../../app/services/user-data/device-list.ts";
import { preferences } from "../../app/services/user-data/preferences.ts";
import { deviceKeyName } from "../../app/user-data/devices.ts";
import { splitKey, syncSetting } from "../../app/user-data/records.ts";
import { createUserData, devicePrefixOf, type UserData } from "../../app/user-data/user-data.ts";
import type { Failure, StorageError } from "../../nara/base/failure.ts";
import type { Clock, Log } from "../../nara/base/ports.ts";
import { err, ok, type Result } from "../../nara/base/result.ts";
import { type Identity, identityOf } from "../../nara/identity/identity.ts";
import type { RestoredIdentity } from "./recovery-cookie.ts";
import { isKeyOfReplaced, namedSoulOf, type SoulStore } from "./soul-store.ts";
import type { HostStorage } from "./storage.ts";

export interface StoredUserDataDeps {
  readonly storage: HostStorage;
  readonly naraFactory: { publicKeyOf(identity: Identity): string };
  readonly clock: Clock;
  readonly log: Log;
}

/** Everything that the album shows. The meetings determine which presents are due. */
const album = [albumItems, residentPostcards, dreams, openedPresents, meetings];

/**
 * The collections that survive a rename. Friends, letters and the stashed text stay with the old
 * nara, because they are bound to its key.
 */
const copiedOnRename = [preferences, syncSetting, ...album].map(({ name }) => name);

/**
 * Copies user data to a renamed nara. User data is stored per public key, and a rename changes the
 * key.
 */
export async function copyForRename(
  deps: StoredUserDataDeps,
  from: Identity,
  to: Identity,
): Promise<Result<void, StorageError>> {
  const source = openUserData(deps, from);
  const loaded = await source.load();
  if (!loaded.ok) return loaded;
  const records = [...source.records.values()].filter(({ key }) =>
    copiedOnRename.includes(splitKey(key)[0]),
  );
  return openUserData(deps, to).merge(records);
}

/** Details that help the user recognise a nara. */
export interface UserDataSummary {
  readonly nickname: string | undefined;
  readonly friendCount: number;
}

export async function summariseUserData(
  deps: StoredUserDataDeps,
  identity: Identity,
): Promise<Result<UserDataSummary, StorageError>> {
  const userData = openUserData(deps, identity);
  const loaded = await userData.load();
  if (!loaded.ok) return loaded;
  return ok({
    nickname: userData.get(preferences, "nickname")?.nickname || undefined,
    friendCount: listFriends(userData).length,
  });
}

/** Records that the user has brought this nara, so that its name is not replaced without asking. */
export const markNameEstablished = async (deps: StoredUserDataDeps, identity: Identity) =>
  markEstablished(openUserData(deps, identity), identity.name);

/** Takes this device off the nara's list. Resolves with whether there is a change to upload. */
export async function unlistStoredDevice(
  deps: StoredUserDataDeps,
  identity: Identity,
): Promise<boolean> {
  const userData = openUserData(deps, identity);
  const saved = await userData.update((transaction) => unlistDevice(userData, transaction));
  return (
    saved.ok && userData.local.has(deviceKeyName) && userData.get(syncSetting, "enabled") === true
  );
}

/** Makes this device a new one, which no earlier sign-out concerns. */
export function becomeNewDevice(deps: StoredUserDataDeps, identity: Identity): Promise<unknown> {
  const userData = openUserData(deps, identity);
  return userData.update((transaction) => {
    unlistDevice(userData, transaction);
    if (userData.local.has(deviceKeyName)) transaction.setLocal(deviceKeyName, undefined);
  });
}

export const resumeDevice = (
  deps: StoredUserDataDeps,
  identity: RestoredIdentity,
): Promise<unknown> =>
  openUserData(deps, identity).update((transaction) =>
    adoptCookie(transaction, identity, identity.cookieKey),
  );

export const exportUserData = async (
  deps: StoredUserDataDeps,
  identity: Identity,
): Promise<Result<string, StorageError>> =>
  exportSnapshot(openUserData(deps, identity), deps.naraFactory.publicKeyOf(identity));

export const deleteUserData = ({ storage, naraFactory }: StoredUserDataDeps, identity: Identity) =>
  deletePrefix(storage, devicePrefixOf(naraFactory.publicKeyOf(identity)));

/**
 * Deletes what a replaced nara has cached about others, because nothing would update it. If that
 * fails, the cache stays until the user signs out.
 */
export const deleteCache = ({ storage, naraFactory }: StoredUserDataDeps, identity: Identity) =>
  deletePrefix(storage, cachePrefixOf(naraFactory.publicKeyOf(identity)));

const deletePrefix = (
  storage: DeviceStore,
  prefix: string,
): Promise<Result<void, Failure<"remove-failed">>> =>
  storage
    .list(prefix)
    .then((entries) => storage.write(Array.from(entries, ([key]) => [key, undefined])))
    .then(ok, () => err({ code: "remove-failed" }));

/** Deletes all that the device stores, except the naras that were replaced. Resolves with success. */
export async function clearExceptReplaced(
  { storage, naraFactory, store }: StoredUserDataDeps & { readonly store: SoulStore },
  current: Identity,
): Promise<boolean> {
  // The archive also lists the current nara, if that was replaced and brought back.
  if (!(await store.removeReplaced(namedSoulOf(current))).ok) return false;
  const souls = await store.readReplaced();
  if (!souls.ok) return false;
  const replaced = souls.value.map(identityOf).flatMap((found) => (found.ok ? [found.value] : []));
  const prefixes = replaced.map((identity) => devicePrefixOf(naraFactory.publicKeyOf(identity)));
  return storage.clear(
    (key) => isKeyOfReplaced(key, replaced) || prefixes.some((prefix) => key.startsWith(prefix)),
  );
}

const openUserData = (
  { storage, naraFactory, clock, log }: StoredUserDataDeps,
  identity: Identity,
): UserData =>
  createUserData({
    device: storage,
    publicKey: naraFactory.publicKeyOf(identity),
    clock,
    warn: (text) => log({ level: "warn", service: "host", text }),
  });
