/** The format in which the library stores a nara's identity, in `dataDir` or in a `device`. */
import * as v from "valibot";
import type { DeviceStore } from "../app/base/app-ports.ts";
import { parseJsonAs } from "../nara/base/schemas.ts";
import { type Identity, identityOf } from "../nara/identity/identity.ts";

const identitySchema = v.object({ soul: v.string(), name: v.string() });
const deviceKey = "identity";

export const serialiseIdentity = ({ name, soulText }: Identity): string =>
  JSON.stringify({ name, soul: soulText });

/** Returns undefined if the JSON is corrupt. */
export function parseStoredIdentity(json: string): Identity | undefined {
  const fields = parseJsonAs(identitySchema, json);
  const parsed = fields && identityOf(fields);
  return parsed?.ok ? parsed.value : undefined;
}

/**
 * Returns the identity in a device. If it has none, stores and returns `fallback`.
 *
 * @throws if the device fails, or if its identity is corrupt
 */
export async function loadDeviceIdentity(
  device: DeviceStore,
  fallback: Identity,
): Promise<Identity> {
  const json = new Map(await device.list(deviceKey)).get(deviceKey);
  if (json === undefined) await saveDeviceIdentity(device, fallback);
  const identity = json === undefined ? fallback : parseStoredIdentity(json);
  if (identity === undefined) throw new Error(`The entry "${deviceKey}" of the device is corrupt.`);
  return identity;
}

export const saveDeviceIdentity = (device: DeviceStore, identity: Identity): Promise<void> =>
  device.write([[deviceKey, serialiseIdentity(identity)]]);
