/**
 * Keeps the server's encrypted copy of the user data up to date (docs/explanation/sync.md). It syncs
 * after each change, after each reconnect, and every few minutes.
 */

import * as v from "valibot";
import { msOf } from "../../base/nanoseconds.ts";
import { accept, type Outcome, refuse } from "../../base/outcome.ts";
import type { Cancel } from "../../base/ports.ts";
import { waitAtMost } from "../../base/retry.ts";
import { createTextCipher } from "../../identity/seal.ts";
import { createBackgroundTask } from "../../runtime/background-task.ts";
import { type ApiOf, builtInService } from "../../runtime/service.ts";
import { command } from "../../runtime/service-api.ts";
import { collection, syncSetting } from "../../user-data/records.ts";
import { createReplication, type SyncResult } from "../../user-data/replication.ts";

/**
 * | state | meaning |
 * |---|---|
 * | empty | the user has not named or made anything yet |
 * | syncing | changes are being exchanged |
 * | synced | the server has everything that this device has |
 * | offline | the server or the device's storage is failing. Sync is retried |
 * | quota | the server has no capacity for the latest changes. They are safe on the device |
 * | off | the user has turned sync off, and the server's copy is deleted |
 * | unsupported | there is no server, or its operator has turned sync off |
 */
export type SyncState =
  | "empty"
  | "syncing"
  | "synced"
  | "offline"
  | "quota"
  | "off"
  | "unsupported";

/** `durable`: the changes are in the synced copy or, without sync, on the device. `volatile`: there is neither. */
type FlushResult = "durable" | "volatile" | "offline" | "quota";

export interface SyncView {
  readonly state: SyncState;
  /** False if the user has turned sync off, even if the server does not know it yet. */
  readonly isEnabled: boolean;
  /** Whether the user has named or made anything. Unlike `empty`, it is also known without a server. */
  readonly hasUserData: boolean;
  /** When the state was last `synced` since the nara started, in Unix milliseconds. */
  readonly syncedAtMs: number | undefined;
}

/**
 * The soul, encrypted with a recovery key, under the SHA-256 of that key. These are user data so that
 * every device renews the server's entries, and restores them if the server has lost them.
 */
export const wrappedSouls = collection("wrapped-souls", v.string());

const intervalMs = 300_000;
/** How long a stopping nara waits for its last changes to be uploaded. */
const flushTimeoutMs = 2000;

export type Sync = ApiOf<typeof syncService>;

export const syncService = builtInService({
  name: "sync",
  setup(nara) {
    const { userData, server } = nara;
    const cipher = createTextCipher(nara.identity.soul.seed, "nara:sync:v1", nara.random);
    const replication = createReplication({ userData, server, cipher, random: nara.random });
    const isEnabled = (): boolean | undefined => userData.get(syncSetting, "enabled");
    /** The wrapped souls that were sent on this connection. */
    const registered = new Map<string, string | null>();
    let state: SyncState = "syncing";
    let syncedAtMs: number | undefined;
    let hasPulled = false;
    let unsubscribe: Cancel | undefined;

    const enter = (next: SyncState): void => {
      state = next;
      if (next === "synced") syncedAtMs = msOf(nara.clock.nowNs());
      nara.viewChanged();
    };

    const registerWrappedSouls = async (): Promise<SyncResult> => {
      for (const id of userData.ids(wrappedSouls)) {
        const wrappedSoul = isEnabled() ? (userData.get(wrappedSouls, id) ?? null) : null;
        if (registered.get(id) === wrappedSoul) continue;
        const response = await server.request("recovery.set", { id, wrappedSoul });
        if (!response.ok) return response;
        registered.set(id, wrappedSoul);
      }
      return accept(undefined);
    };

    const exchange = async (): Promise<SyncState> => {
      const pulled = await replication.pull();
      hasPulled = pulled.ok || pulled.refusal === "unsupported";
      if (!pulled.ok) return stateAfter(pulled.refusal);
      const isOn = isEnabled();
      if (isOn === undefined) return "empty";
      // Both steps always run, so that a quota on one does not hold up the other.
      const renewed = await registerWrappedSouls();
      const pushed = await (isOn ? replication.push() : replication.deleteCopy());
      if (!pushed.ok) return stateAfter(pushed.refusal);
      if (!renewed.ok) return stateAfter(renewed.refusal);
      return isOn ? "synced" : "off";
    };

    const task = createBackgroundTask(
      nara,
      async () => {
        enter(await exchange());
        return state !== "offline";
      },
      () => (state === "unsupported" || state === "empty" ? undefined : intervalMs),
    );

    const flush = async (): Promise<FlushResult> => {
      if (!(await task.run())) return "offline";
      if (state === "off" || state === "unsupported")
        return userData.isPersistent ? "durable" : "volatile";
      // The quota may have rejected only a recovery key.
      return state === "quota" && replication.hasPending() ? "quota" : "durable";
    };

    const syncNow = async (): Promise<Outcome<void>> => {
      const result = await flush();
      const { refusals, userData: texts } = nara.texts();
      // Unlike mail, a new passkey or link also depends on its recovery key.
      if (result === "durable") return state === "quota" ? refuse(texts.quota) : accept(undefined);
      const errors = {
        offline: refusals.notConnected,
        quota: texts.quota,
        volatile: texts.notStored,
      };
      return refuse(errors[result]);
    };

    return {
      /** Resolves with whether this device has merged the server's copy on the current connection. */
      async ensurePulled(): Promise<boolean> {
        if (!hasPulled) await task.run();
        return hasPulled;
      },
      /** Syncs all changes so far, and resolves with the outcome. */
      flush,
      async start() {
        // Later services start with the user's data. If it cannot be read, the task retries.
        await userData.load();
        userData.onChange(() => {
          if (isEnabled() && (state === "synced" || state === "empty")) enter("syncing");
          void task.run();
        });
        unsubscribe = server.onStateChange(() => {
          hasPulled = false;
          registered.clear();
          void task.run();
        });
        void task.run();
      },
      async stop() {
        unsubscribe?.();
        if (server.state() === "connected" && isEnabled() && replication.hasPending())
          await waitAtMost(nara, flushTimeoutMs, task.run());
        task.stop();
      },
      views: {
        sync: (): SyncView => ({
          state,
          isEnabled: isEnabled() ?? true,
          hasUserData: isEnabled() !== undefined,
          syncedAtMs,
        }),
      },
      commands: {
        /** Resolves when the server has all changes so far. Without sync, the device must have them. */
        syncNow: command({ takes: [], sends: false, run: syncNow }),
        /** Applies to all devices. Turning sync off deletes the server's copy and its recovery keys. */
        setSyncEnabled: command({
          takes: [v.boolean()],
          sends: false,
          run: (enabled: boolean) =>
            userData.update((transaction) => transaction.set(syncSetting, "enabled", enabled)),
        }),
      },
    };
  },
});

const stateAfter = (error: Extract<SyncResult, { ok: false }>["refusal"]): SyncState =>
  error === "quota" || error === "unsupported" ? error : "offline";
