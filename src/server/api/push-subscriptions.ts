/**
 * Stores the push subscriptions of each user in one entry, least recently used first. A subscription that
 * is gone stays as a tombstone until its device replaces it, because browsers keep offering the dead one.
 */

import * as v from "valibot";
import type { Clock } from "../../nara/base/ports.ts";
import { parseJsonAs, quietHoursSchema } from "../../nara/base/schemas.ts";
import {
  type ApiParams,
  apiLimits,
  type PushDevice,
  pushDeviceSchema,
} from "../../nara/base/server-api.ts";
import { growthOf } from "../store/daily-quota.ts";
import { createKeyQueues } from "../store/key-queues.ts";
import type { Store, WriteResult } from "../store/store.ts";
import { decodeJson, encodeJson } from "../store/stored-json.ts";
import { tables } from "../store/tables.ts";
import { type ApiCaller, currentMonth } from "./handler.ts";

const entrySchema = v.object({
  quietHours: quietHoursSchema,
  devices: v.array(v.object({ ...pushDeviceSchema.entries, isGone: v.boolean() })),
});
const targetSchema = v.object({ ...pushDeviceSchema.entries, quietHours: quietHoursSchema });
/** A device with its user's quiet hours. Version 0.2 stored one of these in the mailbox. */
export type PushTarget = v.InferOutput<typeof targetSchema>;

export const endpointOf = ({ subscription }: PushDevice): string => subscription.endpoint;

export function createPushSubscriptions(store: Store, clock: Pick<Clock, "nowNs">) {
  const table = store.table(tables.pushSubscriptions);
  /** A mutex for each user at this server. Compare-and-swap guards against other servers. */
  const { inOrder } = createKeyQueues();

  const update = async (
    { key, quota }: ApiCaller,
    { subscribe, unsubscribe, quietHours }: ApiParams<"push.update">,
  ): Promise<WriteResult | "gone"> => {
    const stored = await table.get(key);
    const before = decodeJson(entrySchema, stored) ?? { quietHours: null, devices: [] };
    const remaining = before.devices.filter((device) => !unsubscribe.includes(endpointOf(device)));
    const renewed = remaining.find(
      (device) => subscribe && endpointOf(device) === endpointOf(subscribe),
    );
    const isGone = renewed?.isGone ?? false;
    const devices = remaining
      .filter((device) => device !== renewed)
      .concat(subscribe ? { ...subscribe, isGone } : [])
      .slice(-apiLimits.pushDevices);
    if (devices.length === 0) return !stored || (await table.delete(key)) ? "stored" : "failed";
    const value = encodeJson({
      devices,
      quietHours: quietHours === undefined ? before.quietHours : quietHours,
      month: currentMonth(clock),
    });
    if (stored === undefined || Buffer.compare(stored, value) !== 0) {
      const write = () => (stored ? table.replace(key, stored, value) : table.create(key, value));
      const result = await quota.write("pushSubscriptions", growthOf(stored, value), write);
      if (result !== "stored") return result;
    }
    return isGone ? "gone" : "stored";
  };

  return {
    update: (caller: ApiCaller, changes: ApiParams<"push.update">) =>
      inOrder(caller.key, () => update(caller, changes)),

    /** The subscriptions that are not gone. */
    async list(key: string): Promise<PushTarget[]> {
      const { devices = [], quietHours = null } =
        decodeJson(entrySchema, await table.get(key)) ?? {};
      return devices.flatMap(({ isGone, ...device }) => (isGone ? [] : { ...device, quietHours }));
    },

    /** If the write fails, the next notification finds the subscription gone again. */
    markGone: (key: string, endpoint: string) =>
      inOrder(key, async () => {
        const stored = await table.get(key);
        const entry = decodeJson(entrySchema, stored);
        const device = entry?.devices.find((candidate) => endpointOf(candidate) === endpoint);
        if (stored === undefined || device === undefined) return;
        device.isGone = true;
        await table.replace(key, stored, encodeJson(entry));
      }),

    /** Takes over a subscription of version 0.2, unless the user has an entry. These are finite, so no quota applies. */
    async migrate(key: string, legacyJson: string): Promise<void> {
      const legacy = parseJsonAs(targetSchema, legacyJson);
      if (legacy === undefined) return;
      const { quietHours, ...device } = legacy;
      await table.create(key, encodeJson({ quietHours, devices: [{ ...device, isGone: false }] }));
    },
  };
}
