/**
 * The user's devices, and the orders with which one signs another out (docs/explanation/user-data.md).
 * Both are user data, so the server can read neither. A device has a random key, which is also its
 * recovery cookie. Its id is the hash of that key.
 *
 * Invariants:
 * 1. An order that the server has is never changed or deleted. A device that signs in again takes a new key.
 * 2. An order counts once the server has it. A device uploads only after it has pulled, and the server
 *    serves one device at a time. So of two devices that sign each other out, the first stays.
 * 3. In case two uploads cross all the same, an order ranks after all that the server had before it, and
 *    is void if an earlier one has signed that device out.
 */
import * as v from "valibot";
import { validItemsOf, wholeNumber } from "../../nara/base/schemas.ts";
import { sha256Hex } from "../../nara/codec/sha256.ts";
import { deviceKindSchema } from "../base/device-kind.ts";
import { timeSchema } from "../base/schemas.ts";
import { collection, type DataRecord, recordKey, splitKey } from "./records.ts";
import type { Transaction, UserData } from "./user-data.ts";

/** By id. `pushEndpoint` lets another device end this one's notifications. */
export const devices = collection(
  "devices",
  v.object({
    ...deviceKindSchema.entries,
    lastUsedAtMs: timeSchema,
    pushEndpoint: v.optional(v.string()),
  }),
  { isAutomatic: true },
);

const orderSchema = v.object({ device: v.string(), by: v.string(), rank: wholeNumber(0) });
type SignOutOrder = v.InferOutput<typeof orderSchema>;
export const signOutOrders = collection("sign-outs", orderSchema);

/** The name of this device's key among the local values, which are neither synced nor exported. */
export const deviceKeyName = "device key";

/** Undefined until this device is listed, and always for a program. */
export function ownDeviceId(userData: UserData): string | undefined {
  const key = userData.local.get(deviceKeyName);
  return key === undefined ? undefined : sha256Hex(key);
}

/** Returns the ids of the devices that these orders sign out. */
function signedOutBy(orders: readonly SignOutOrder[]): ReadonlySet<string> {
  const signedOut = new Set<string>();
  const ranked = orders.toSorted((a, b) => a.rank - b.rank || (a.by < b.by ? -1 : 1));
  for (const { device, by } of ranked) if (!signedOut.has(by)) signedOut.add(device);
  return signedOut;
}

const listOrders = (userData: UserData): SignOutOrder[] =>
  userData.entries(signOutOrders).map(([, order]) => order);

/** Returns the ids of the devices that are signed out, or will be once all changes are uploaded. */
export const findSignedOut = (userData: UserData): ReadonlySet<string> =>
  signedOutBy(listOrders(userData));

export const listOrderKeys = (userData: UserData): string[] =>
  userData.ids(signOutOrders).map((id) => recordKey(signOutOrders, id));

/** @param records any records of the server's copy, among them all orders */
export function isSignedOutIn(records: readonly DataRecord[], id: string | undefined): boolean {
  const orders = records.filter(({ key }) => splitKey(key)[0] === signOutOrders.name);
  const values = orders.map(({ value }) => value);
  return id !== undefined && signedOutBy(v.parse(validItemsOf(orderSchema), values)).has(id);
}

export const orderKeyOf = ({ device, by }: Omit<SignOutOrder, "rank">): string =>
  recordKey(signOutOrders, `${device} ${by}`);

export function orderSignOut(
  userData: UserData,
  transaction: Transaction,
  order: Omit<SignOutOrder, "rank">,
): void {
  const id = splitKey(orderKeyOf(order))[1];
  if (userData.get(signOutOrders, id) === undefined)
    transaction.set(signOutOrders, id, { ...order, rank: topRank(listOrders(userData)) + 1 });
}

/** Moves this device's orders that the server lacks behind those that it has got meanwhile. */
export function rerankOrders(
  userData: UserData,
  transaction: Transaction,
  isUploaded: (key: string) => boolean,
): void {
  const rank = topRank(listOrders(userData).filter((order) => isUploaded(orderKeyOf(order))));
  for (const [id, order] of userData.entries(signOutOrders))
    if (order.by === ownDeviceId(userData) && !isUploaded(orderKeyOf(order)) && order.rank <= rank)
      transaction.set(signOutOrders, id, { ...order, rank: rank + 1 });
}

const topRank = (orders: readonly SignOutOrder[]): number =>
  Math.max(0, ...orders.map(({ rank }) => rank));
