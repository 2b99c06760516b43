/**
 * Sends the server what it needs for push notifications (docs/explanation/friends.md): this
 * device's subscription, the user's quiet hours, and whether a page has focus. Quiet hours and
 * focus affect all of the user's devices, so a device without a subscription reports them too.
 */

import * as v from "valibot";
import { createListeners } from "../../nara/base/listeners.ts";
import type { Cancel } from "../../nara/base/ports.ts";
import { ok } from "../../nara/base/result.ts";
import { waitAtMost } from "../../nara/base/retry.ts";
import { parseJsonAs } from "../../nara/base/schemas.ts";
import { createBackgroundTask } from "../../nara/runtime/background-task.ts";
import { service } from "../../nara/runtime/service.ts";
import { command } from "../../nara/runtime/service-api.ts";
import { appPorts } from "../base/app-ports.ts";
import { apiLimits, type PushDevice, pushDeviceSchema } from "../base/server-api.ts";
import { userDataService } from "../user-data/user-data.ts";
import { deviceSyncService } from "./user-data/device-sync.ts";
import { preferences } from "./user-data/preferences.ts";

export interface NotificationsView {
  /** The endpoint of this device's subscription. Undefined while notifications are off. */
  readonly endpoint: string | undefined;
  /**
   * Why the subscription does not work. `gone`: the push service has expired it, so the page must
   * renew it. `quota`: the server has no capacity for it, and it is resent later. `unusable`: the
   * server has refused it, because nothing can be sent to its endpoint or encrypted for its keys.
   */
  readonly error: "gone" | "quota" | "unusable" | undefined;
  /** The server's public VAPID key (RFC 8292). Undefined until the server has responded. */
  readonly serverKey: string | undefined;
  readonly isFocused: boolean;
}

const deviceKey = "push";
const quotaRetryMs = 3_600_000;
/** How long a command waits for the server. The update then continues in the background. */
const commandTimeoutMs = 3000;

export const notificationsService = service({
  name: "notifications",
  needs: { userData: userDataService, ports: appPorts, sync: deviceSyncService },
  setup(nara, { userData, ports, sync }) {
    const { server } = ports;
    const storedDevice = () => parseJsonAs(pushDeviceSchema, userData.local.get(deviceKey));
    const storedEndpoint = () => storedDevice()?.subscription.endpoint;
    /**
     * Endpoints to remove from the server. Losing this set is harmless: the browser has
     * unsubscribed too, so the next push fails with HTTP 410, and the server then removes the
     * endpoint.
     */
    const obsoleteEndpoints = new Set<string>();
    const endpointChanges = createListeners<void>();
    let error: NotificationsView["error"];
    let serverKey: string | undefined;
    let isFocused = false;
    let stopListening: Cancel | undefined;

    const updateServer = async (): Promise<boolean> => {
      if (server.state() !== "connected") return true;
      if (!(await userData.load()).ok) return false;
      // A device that has been signed out must not subscribe again.
      if (!(await sync.isCleared())) return false;
      const subscribe = storedDevice();
      const unsubscribe = [...obsoleteEndpoints].slice(-apiLimits.pushDevices);
      // On a new device that has not synced yet, the quiet hours are undefined. The server then
      // keeps its stored value.
      const quietHours = userData.get(preferences, "quietHours")?.quietHours;
      const response = await server.request("push.update", { subscribe, unsubscribe, quietHours });
      if (!response.ok) return response.error !== "unavailable";
      for (const endpoint of unsubscribe) obsoleteEndpoints.delete(endpoint);
      serverKey = response.value.serverKey;
      if (subscribe?.subscription.endpoint === storedEndpoint()) error = response.value.error;
      nara.viewChanged();
      return true;
    };
    const task = createBackgroundTask(nara, updateServer, () =>
      error === "quota" ? quotaRetryMs : undefined,
    );

    /**
     * Stores this device's subscription, and updates the server.
     *
     * @param choose Returns the new subscription. It runs inside the transaction, so it sees the
     *   effects of all earlier commands.
     */
    const setDevice = async (choose: () => PushDevice | undefined) => {
      const saved = await userData.transact(({ setLocal }) => {
        const device = choose();
        setLocal(deviceKey, device && JSON.stringify(device));
        return ok(storedEndpoint());
      });
      if (!saved.ok) return saved;
      const previous = saved.value;
      if (previous !== undefined && previous !== storedEndpoint()) {
        obsoleteEndpoints.add(previous);
        error = undefined;
      }
      endpointChanges.notify();
      nara.viewChanged();
      await waitAtMost(nara, commandTimeoutMs, task.run());
      return ok(undefined);
    };

    return {
      onEndpointChange: endpointChanges.add,
      start() {
        userData.watch(preferences, (names) => {
          if (names.includes("quietHours")) void task.run();
        });
        stopListening = server.onStateChange(task.run);
        void task.run();
        // Refresh the view, because the stored subscription has been loaded by now.
        nara.viewChanged();
      },
      stop() {
        stopListening?.();
        task.stop();
      },
      views: {
        notifications: (): NotificationsView => ({
          endpoint: storedEndpoint(),
          error,
          serverKey,
          isFocused,
        }),
      },
      commands: {
        /** Turns notifications on for this device. */
        subscribePush: command({
          takes: [pushDeviceSchema],
          sends: false,
          run: (device: PushDevice) => setDevice(() => device),
        }),
        /**
         * Replaces the subscription, unless the user has turned notifications off in the meantime.
         */
        renewPush: command({
          takes: [pushDeviceSchema],
          sends: false,
          run: (device: PushDevice) => setDevice(() => storedDevice() && device),
        }),
        /** Removes this device's subscription locally and on the server. Also succeeds offline. */
        unsubscribePush: command({
          takes: [],
          sends: false,
          run: () => setDevice(() => undefined),
        }),
        /**
         * Reports whether a page has focus. While one does, the server notifies none of the user's
         * devices.
         */
        setFocused: command({
          takes: [v.boolean()],
          sends: false,
          run(focused: boolean) {
            isFocused = focused;
            server.setFocused(focused);
            nara.viewChanged();
            return ok(undefined);
          },
        }),
      },
    };
  },
});
