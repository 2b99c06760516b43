/** How the library stores a nara's identity, in `dataDir`, `database` or a `device`. */
import * as v from "valibot";
import { createSystemRandom } from "../adapters/random.ts";
import type { DeviceStore } from "../app/base/app-ports.ts";
import { parseJsonAs } from "../nara/base/schemas.ts";
import {
  type Identity,
  identityOf,
  mintIdentity,
  withNextName,
} from "../nara/identity/identity.ts";
import { PersistenceError } from "./persistence-error.ts";

/** The place that holds an identity as JSON. */
interface IdentitySlot {
  /** Names the place at the start of an error message. */
  readonly label: string;
  read(): Promise<string | undefined>;
  write(json: string): Promise<void>;
}

/** Determines the identity of a nara that has storage. */
export interface IdentityOptions {
  /** The identity that the storage must have. By default, an empty one gets a new identity. */
  readonly given?: Identity | undefined;
  /** Creates that new identity. Default: a random one. */
  readonly mint?: () => Identity;
}

interface LoadOptions extends IdentityOptions {
  /** Whether a store that no other nara shares has data. If so, an empty slot has lost its identity. */
  readonly hasOwnData?: () => Promise<boolean>;
}

const identitySchema = v.object({ soul: v.string(), name: v.string() });
const deviceKey = "identity";

export const identitySlotIn = (device: DeviceStore, deviceLabel: string): IdentitySlot => ({
  label: `The entry "${deviceKey}" of ${deviceLabel}`,
  read: async () => new Map(await device.list(deviceKey)).get(deviceKey),
  write: (json) => device.write([[deviceKey, json]]),
});

/**
 * Returns the identity in a slot, and a function that replaces it. Fills an empty slot.
 *
 * @throws if the slot fails, or if its identity is lost, corrupt or not the given one
 */
export async function loadIdentity(
  { label, read, write }: IdentitySlot,
  {
    given,
    mint = () => mintIdentity(createSystemRandom().bytes(32)),
    hasOwnData,
  }: LoadOptions = {},
) {
  const saveIdentity = ({ name, soulText }: Identity): Promise<void> =>
    write(JSON.stringify({ name, soul: soulText }));
  const json = await read();
  if (json === undefined) {
    if (given === undefined && (await hasOwnData?.()))
      throw new PersistenceError(
        "storage-corrupt",
        `${label} is missing, but its nara's data exists. Restore it from a backup, or pass "soul".`,
      );
    const identity = given ?? mint();
    await saveIdentity(identity);
    return { identity, saveIdentity };
  }
  const fields = parseJsonAs(identitySchema, json);
  const stored = fields && identityOf(fields);
  if (!stored?.ok)
    throw new PersistenceError("storage-corrupt", `${label} is corrupt. Restore it from a backup.`);
  if (given !== undefined && !isSameNara(given, stored.value))
    throw new PersistenceError(
      "storage-mismatch",
      `${label} belongs to ${stored.value.name}, which does not match "soul".`,
    );
  return { identity: stored.value, saveIdentity };
}

/** The stored nara may have taken a fallback name since the program was given its soul. */
const isSameNara = (given: Identity | undefined, stored: Identity): boolean =>
  given !== undefined && (given.id === stored.id || isSameNara(withNextName(given), stored));
