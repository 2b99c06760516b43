/**
 * Lists this device among the user's devices, gives it a recovery cookie, and signs others out
 * (user-data/devices.ts). A device learns of its own sign-out in device-sync.ts.
 */
import { bytesToHex } from "@noble/hashes/utils.js";
import { msOf } from "../../../nara/base/nanoseconds.ts";
import { err, ok } from "../../../nara/base/result.ts";
import { sha256Hex } from "../../../nara/codec/sha256.ts";
import type { Identity } from "../../../nara/identity/identity.ts";
import { createBackgroundTask } from "../../../nara/runtime/background-task.ts";
import { builtInService } from "../../../nara/runtime/service.ts";
import { command, shortText } from "../../../nara/runtime/service-api.ts";
import { appPorts } from "../../base/app-ports.ts";
import type { DeviceKind } from "../../base/device-kind.ts";
import {
  deviceKeyName,
  devices,
  findSignedOut,
  orderKeyOf,
  orderSignOut,
  ownDeviceId,
  signOutOrders,
} from "../../user-data/devices.ts";
import { syncSetting } from "../../user-data/records.ts";
import { type Transaction, type UserData, userDataService } from "../../user-data/user-data.ts";
import { notificationsService } from "../notifications.ts";
import { deviceSyncService, wrappedSouls } from "./device-sync.ts";
import { derivedKeyOf, recoveryKeysService } from "./recovery-keys.ts";

export interface DeviceView extends DeviceKind {
  readonly id: string;
  readonly lastUsedAtMs: number;
  readonly isThis: boolean;
  /** True if the user has signed it out, but the server has not confirmed that yet. */
  readonly isLeaving: boolean;
}

/** How exact the last use is. Each change is an upload. */
const lastUseStepMs = 15 * 60_000;

export const deviceListService = builtInService({
  name: "device-list",
  needs: {
    userData: userDataService,
    ports: appPorts,
    sync: deviceSyncService,
    recoveryKeys: recoveryKeysService,
    notifications: notificationsService,
  },
  setup(nara, { userData, ports, sync, recoveryKeys, notifications }) {
    const nowMs = (): number => msOf(nara.clock.nowNs());

    /** Adds or renews this device's record, and returns its key. */
    const list = (transaction: Transaction): string => {
      const key = userData.local.get(deviceKeyName) ?? bytesToHex(nara.random.bytes(32));
      if (!userData.local.has(deviceKeyName)) transaction.setLocal(deviceKeyName, key);
      const id = sha256Hex(key);
      const { lastUsedAtMs: listedAtMs = 0, pushEndpoint } = userData.get(devices, id) ?? {};
      transaction.set(devices, id, {
        ...ports.deviceKind,
        lastUsedAtMs: Math.abs(nowMs() - listedAtMs) < lastUseStepMs ? listedAtMs : nowMs(),
        // An installed iOS app gets a copy of Safari's cookie, so the two share this record.
        pushEndpoint: notifications.views.notifications().endpoint ?? pushEndpoint,
      });
      return key;
    };
    const renew = (): void => {
      if (sync.hasPulled() && userData.get(syncSetting, "enabled"))
        void userData.update((transaction) => void list(transaction));
    };

    /** A signed-out device's record stays until the server has the order, and has ended its notifications. */
    const endingNotifications = createBackgroundTask(nara, async () => {
      for (const id of findSignedOut(userData)) {
        const device = userData.get(devices, id);
        if (device === undefined) continue;
        if (sync.isPending(orderKeyOf({ device: id, by: ownDeviceId(userData) ?? "" })))
          return false;
        const unsubscribe = device.pushEndpoint === undefined ? [] : [device.pushEndpoint];
        const ended = await ports.server.request("push.update", { unsubscribe });
        if (!ended.ok && ended.error !== "unsupported") return false;
        if (!(await userData.update((transaction) => transaction.delete(devices, id))).ok)
          return false;
      }
      return true;
    });

    const signOutDevice = async (device: string) => {
      if (device === ownDeviceId(userData) || !userData.ids(devices).includes(device))
        return err({ code: "unknown-device" });
      const ordered = await sync.changeOnServer((transaction) => {
        orderSignOut(userData, transaction, { device, by: sha256Hex(list(transaction)) });
        transaction.delete(wrappedSouls, device);
        // The device may still have the cookie that all devices of an earlier release share.
        transaction.delete(wrappedSouls, sha256Hex(derivedKeyOf(nara.identity, "cookie")));
      });
      if (!ordered.ok) return ordered;
      return (await endingNotifications.run()) ? ordered : err({ code: "change-pending" });
    };

    const view = (): readonly DeviceView[] => {
      const [ownId = "", signedOut] = [ownDeviceId(userData), findSignedOut(userData)];
      const others = userData
        .entries(devices)
        .filter(([id]) => id !== ownId)
        .map(([id, { pushEndpoint: _, ...device }]) => ({
          ...device,
          id,
          isThis: false,
          isLeaving: signedOut.has(id),
        }))
        .sort((a, b) => b.lastUsedAtMs - a.lastUsedAtMs);
      const lastUsedAtMs = userData.get(devices, ownId)?.lastUsedAtMs ?? 0;
      return [
        { ...ports.deviceKind, id: ownId, lastUsedAtMs, isThis: true, isLeaving: false },
        ...others,
      ];
    };

    sync.onPulled(() => {
      renew();
      void endingNotifications.run();
    });
    notifications.onEndpointChange(renew);
    userData.watch(syncSetting, renew);
    for (const changed of [devices, signOutOrders])
      userData.watch(changed, () => nara.viewChanged());
    return {
      stop: endingNotifications.stop,
      views: {
        /** This device, and then the others by their last use. */
        devices: view,
      },
      commands: {
        /** Returns the key for this device's recovery cookie. Enables sync, unless it is disabled. */
        addCookieKey: command({
          takes: [],
          sends: false,
          run: () =>
            userData.transact((transaction) =>
              ok(recoveryKeys.add(transaction, list(transaction))),
            ),
        }),
        /** Succeeds when the server has the order, and has ended the device's cookie and notifications. */
        signOutDevice: command({ takes: [shortText], sends: false, run: signOutDevice }),
      },
    };
  },
});

/** Takes this device and its cookie off the list. */
export function unlistDevice(userData: UserData, transaction: Transaction): void {
  const id = ownDeviceId(userData);
  if (id !== undefined)
    for (const listed of [devices, wrappedSouls]) transaction.delete(listed, id);
}

/** Lets a browser whose storage was evicted go on as the device that its cookie names. */
export function adoptCookie(transaction: Transaction, identity: Identity, key: string): void {
  if (key !== derivedKeyOf(identity, "cookie")) transaction.setLocal(deviceKeyName, key);
}
