/**
 * Tells the server what it needs for push notifications (docs/explanation/notifications.md): this
 * device's subscription, the user's quiet hours, and whether the user is looking at the nara. The last
 * two affect all devices, so a device without a subscription reports them too.
 */

import * as v from "valibot";
import { accept, type Outcome } from "../base/outcome.ts";
import type { Cancel } from "../base/ports.ts";
import { waitAtMost } from "../base/retry.ts";
import { parseJsonAs } from "../base/schemas.ts";
import { apiLimits, type PushDevice, pushDeviceSchema } from "../base/server-api.ts";
import { createBackgroundTask } from "../runtime/background-task.ts";
import { builtInService } from "../runtime/service.ts";
import { command } from "../runtime/service-api.ts";
import { preferences } from "./user-data/preferences.ts";

export interface NotificationsView {
  /** The endpoint of this device's subscription. Undefined while notifications are off. */
  readonly endpoint: string | undefined;
  /**
   * Why the subscription does not work. `gone`: the push service has dropped it, so the page must
   * replace it. `quota`: the server cannot store it now, and it is sent again later.
   */
  readonly error: "gone" | "quota" | undefined;
  /** The VAPID key that browsers subscribe with. Undefined until the server has responded. */
  readonly serverKey: string | undefined;
  readonly isFocused: boolean;
}

const localName = "push";
const quotaRetryMs = 3_600_000;
/** How long a command waits for the server. The update then continues in the background. */
const commandTimeoutMs = 3000;

export const notificationsService = builtInService({
  name: "notifications",
  setup(nara) {
    const { userData, server } = nara;
    const storedDevice = () => parseJsonAs(pushDeviceSchema, userData.local.get(localName));
    const storedEndpoint = () => storedDevice()?.subscription.endpoint;
    /** Not persisted: the browser unsubscribes too, so the server would get a 410 for these. */
    const obsoleteEndpoints = new Set<string>();
    let error: NotificationsView["error"];
    let serverKey: string | undefined;
    let isFocused = false;
    let stopListening: Cancel | undefined;

    const updateServer = async (): Promise<boolean> => {
      if (server.state() !== "connected") return true;
      if (!(await userData.load()).ok) return false;
      const subscribe = storedDevice();
      const unsubscribe = [...obsoleteEndpoints].slice(-apiLimits.pushDevices);
      // Undefined leaves the server's value alone, because a new device may not have synced yet.
      const quietHours = userData.get(preferences, "quietHours")?.quietHours;
      const response = await server.request("push.update", { subscribe, unsubscribe, quietHours });
      if (!response.ok) return response.refusal !== "unavailable";
      for (const endpoint of unsubscribe) obsoleteEndpoints.delete(endpoint);
      serverKey = response.value.serverKey;
      if (subscribe?.subscription.endpoint === storedEndpoint()) error = response.value.error;
      nara.viewChanged();
      return true;
    };
    const task = createBackgroundTask(nara, updateServer, () =>
      error === "quota" ? quotaRetryMs : undefined,
    );

    /** @param choose runs inside the transaction, so it sees all earlier commands */
    const setDevice = async (choose: () => PushDevice | undefined): Promise<Outcome<void>> => {
      const saved = await userData.transact(({ setLocal }) => {
        const device = choose();
        setLocal(localName, device && JSON.stringify(device));
        return accept(storedEndpoint());
      });
      if (!saved.ok) return saved;
      const previous = saved.value;
      if (previous !== undefined && previous !== storedEndpoint()) {
        obsoleteEndpoints.add(previous);
        error = undefined;
      }
      nara.viewChanged();
      await waitAtMost(nara, commandTimeoutMs, task.run());
      return accept(undefined);
    };

    return {
      start() {
        userData.watch(preferences, (names) => {
          if (names.includes("quietHours")) void task.run();
        });
        stopListening = server.onStateChange(task.run);
        void task.run();
        // The stored subscription has been loaded by now.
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
        /** Replaces the subscription, unless the user has turned notifications off meanwhile. */
        renewPush: command({
          takes: [pushDeviceSchema],
          sends: false,
          run: (device: PushDevice) => setDevice(() => storedDevice() && device),
        }),
        /** Removes this device's subscription, here and at the server. Also succeeds offline. */
        unsubscribePush: command({
          takes: [],
          sends: false,
          run: () => setDevice(() => undefined),
        }),
        /** While the user is looking at the nara, no device is notified. */
        setFocused: command({
          takes: [v.boolean()],
          sends: false,
          run(focused: boolean) {
            isFocused = focused;
            server.setFocused(focused);
            nara.viewChanged();
            return accept(undefined);
          },
        }),
      },
    };
  },
});
