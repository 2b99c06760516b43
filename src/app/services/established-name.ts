/**
 * A name is established once others may know the nara by it. If such a name is taken, only the user
 * may replace it (docs/explanation/relay.md).
 */

import type { StorageError } from "../../nara/base/failure.ts";
import { ok, type Result } from "../../nara/base/result.ts";
import { isGeneratedName } from "../../nara/identity/names.ts";
import type { UserData } from "../user-data/user-data.ts";
import { friendships } from "./friends/contacts.ts";
import { wrappedSouls } from "./user-data/device-sync.ts";

const localKey = "established name";

/** Records on this device that the server has granted the name, or that the user has brought it. */
export const markEstablished = (
  userData: UserData,
  name: string,
): Promise<Result<void, StorageError>> =>
  userData.update((transaction) => {
    if (userData.local.get(localKey) !== name) transaction.setLocal(localKey, name);
  });

/**
 * Returns whether a name may be replaced without asking. Not every device has the record of
 * `markEstablished`, so friends and recovery keys count too. So does data that cannot be read.
 */
export async function isProvisional(userData: UserData, name: string): Promise<boolean> {
  const isEstablished = await userData.transact(() =>
    ok(
      userData.local.get(localKey) === name ||
        userData.ids(friendships).length > 0 ||
        userData.ids(wrappedSouls).length > 0,
    ),
  );
  return isGeneratedName(name) && isEstablished.ok && !isEstablished.value;
}
