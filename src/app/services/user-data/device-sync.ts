/**
 * Synchronises the user data with its encrypted copy on the server (docs/explanation/user-data.md).
 * Sync runs after each burst of changes, after each reconnect, and every five minutes. Every run
 * checks the server's list of segments, which it gets either from an upload or from a pull.
 *
 * A device that has been signed out (user-data/devices.ts) finds that out when it pulls. So on each
 * connection, it uploads nothing and stays off the plaza until it has pulled.
 */

import pLimit from "p-limit";
import * as v from "valibot";
import { createListeners } from "../../../nara/base/listeners.ts";
import { msOf } from "../../../nara/base/nanoseconds.ts";
import type { Cancel, Random } from "../../../nara/base/ports.ts";
import { err, ok } from "../../../nara/base/result.ts";
import { waitAtMost } from "../../../nara/base/retry.ts";
import type { Identity } from "../../../nara/identity/identity.ts";
import { createBackgroundTask } from "../../../nara/runtime/background-task.ts";
import { createItemGuard } from "../../../nara/runtime/item-guard.ts";
import { type ApiOf, builtInService } from "../../../nara/runtime/service.ts";
import { command } from "../../../nara/runtime/service-api.ts";
import { appPorts } from "../../base/app-ports.ts";
import { createTextCipher } from "../../base/ciphers.ts";
import { ownDeviceId } from "../../user-data/devices.ts";
import { collection, syncSetting } from "../../user-data/records.ts";
import {
  createReplication,
  type ReplicationDeps,
  type SyncResult,
} from "../../user-data/replication.ts";
import { type Transaction, userDataService } from "../../user-data/user-data.ts";

/**
 * The state of sync.
 *
 * | state | meaning |
 * |---|---|
 * | empty | the user has not created any data yet |
 * | syncing | changes are being exchanged |
 * | waiting | the server is busy. Sync starts when the nara has been admitted |
 * | synced | the server has everything that this device has |
 * | incomplete | changes are uploaded, but part of the server's copy is unreadable, so this device may lack data |
 * | offline | the server or the device's storage is failing. Sync is retried |
 * | quota | the server has no capacity for the latest changes. They are still stored on the device |
 * | off | the user has disabled sync, and the server's copy has been deleted |
 * | unsupported | there is no server, or it does not offer sync |
 *
 * @category View
 */
export type SyncState =
  | "empty"
  | "syncing"
  | "waiting"
  | "synced"
  | "incomplete"
  | "offline"
  | "quota"
  | "off"
  | "unsupported";

/**
 * The result of a flush. `durable`: the changes are on the server or, without sync, persisted on
 * the device. `volatile`: there is neither sync nor device storage.
 */
type FlushResult = "durable" | "volatile" | "offline" | "quota";

/**
 * What this run has restored from the server's copy. `nothing`: there was no copy when the nara first
 * asked, whatever it has uploaded since. `partial`: a part of the copy is unreadable.
 *
 * @category View
 */
export type RestoreState = "pending" | "complete" | "partial" | "nothing";

/**
 * The state of the server's encrypted copy of the user data.
 *
 * @category View
 */
export interface SyncView {
  readonly state: SyncState;
  readonly restored: RestoreState;
  /** False if the user has disabled sync, even if the server has not been told yet. */
  readonly isEnabled: boolean;
  /** Whether the user has created any data. */
  readonly hasUserData: boolean;
  /** When sync last succeeded, in Unix milliseconds. Undefined if it has not since startup. */
  readonly syncedAtMs: number | undefined;
}

/**
 * Copies of the soul, each encrypted with a recovery key (a cookie, link or passkey). The record id
 * is the SHA-256 hash of that key. The copies are stored as user data, so that every device can
 * renew them on the server, or restore them if the server has lost them.
 */
export const wrappedSouls = collection("wrapped-souls", v.string());

/** Changes within this time share an upload, such as a letter and its delivery states. */
const batchMs = 500;
const intervalMs = 300_000;
/** The interval while a segment is unreadable, which may be temporary. */
const gapIntervalMs = 30_000;
/** How long shutdown waits for the last changes to be uploaded. */
const flushTimeoutMs = 2000;
/** How long a device that may have been signed out waits for the plaza: while pulls fail, and then while they are slow. */
const checkTimeoutsMs = { failing: 10_000, slow: 50_000 };

export type Sync = ApiOf<typeof deviceSyncService>;

export const deviceSyncService = builtInService({
  name: "device-sync",
  needs: { userData: userDataService, ports: appPorts },
  setup(nara, { userData, ports }) {
    const { server } = ports;
    const cipher = cipherOf(nara.identity, nara.random);
    const onGap = createItemGuard(nara, "a sync segment").setAside;
    const recoveryGuard = createItemGuard(nara, "a recovery key");
    const request: typeof server.request = async (method, params) =>
      hasPulled || method === "sync.list" || method === "sync.read"
        ? server.request(method, params)
        : err("unavailable");
    const { random } = nara;
    const replication = createReplication({ userData, server: { request }, cipher, random, onGap });
    /** Notified after each attempt to pull. */
    const pulls = createListeners<void>(nara.log);
    const isEnabled = (): boolean | undefined => userData.get(syncSetting, "enabled");
    /** The wrapped souls that have been sent to the server on the current connection. */
    const registered = new Map<string, string | null>();
    let state: SyncState = "syncing";
    let syncedAtMs: number | undefined;
    let hasPulled = false;
    let isSignedOut = false;
    let lostConnections = 0;
    let restored: RestoreState = "pending";
    let cancelBatch: Cancel | undefined;
    let unsubscribe: Cancel | undefined;

    const enter = (next: SyncState): void => {
      state = next;
      if (next === "synced") syncedAtMs = msOf(nara.clock.nowNs());
      nara.viewChanged();
    };

    const register = async (id: string): Promise<SyncResult> => {
      const wrappedSoul = isEnabled() ? (userData.get(wrappedSouls, id) ?? null) : null;
      if (registered.get(id) === wrappedSoul) return ok(undefined);
      const response = await request("recovery.set", { id, wrappedSoul });
      if (response.ok) return ok(void registered.set(id, wrappedSoul));
      if (hasPulled) recoveryGuard.setAside(id, response.error);
      return response;
    };
    const registerWrappedSouls = async (): Promise<SyncResult> =>
      (await pLimit(8).map(userData.ids(wrappedSouls), register)).findLast((it) => !it.ok) ??
      ok(undefined);

    const closeBatch = (): void => {
      cancelBatch?.();
      cancelBatch = undefined;
    };

    const upload = async (): Promise<SyncState> => {
      // The records that a pull has just merged need no run of their own.
      closeBatch();
      const isOn = isEnabled();
      if (isOn === undefined) {
        const requested = await replication.requestRepairs();
        if (!requested.ok) return stateAfter(requested.error);
        return replication.hasGaps() ? "incomplete" : "empty";
      }
      // Run both steps before checking for errors, so that a quota error in one does not block the
      // other.
      const renewed = await registerWrappedSouls();
      const pushed = await (isOn ? replication.push() : replication.deleteCopy());
      if (!pushed.ok) return stateAfter(pushed.error);
      if (!renewed.ok) return stateAfter(renewed.error);
      if (!isOn) return "off";
      if (replication.hasGaps()) return "incomplete";
      return cancelBatch === undefined ? "synced" : "syncing";
    };

    const findRestored = (): RestoreState => {
      // While sync is off, the server's copy holds nothing to restore.
      if (!replication.hasCopy() || isEnabled() === false) return "nothing";
      return replication.hasGaps() ? "partial" : "complete";
    };

    const signOut = (): SyncState => {
      [hasPulled, isSignedOut] = [false, true];
      task.stop();
      pulls.notify();
      ports.onSignedOut();
      return "offline";
    };

    const exchange = async (): Promise<SyncState> => {
      closeBatch();
      // One device is connected at a time, so the copy has normally not changed since the last run.
      if (hasPulled && state === "syncing" && isEnabled() && replication.hasPending()) {
        const result = await upload();
        if (replication.matchesServer()) return result;
        hasPulled = false;
      }
      const lostBefore = lostConnections;
      const pulled = await replication.pull();
      if (!pulled.ok && pulled.error === "signed-out") return signOut();
      // Another device may have been connected in between.
      const isInterrupted = lostConnections > lostBefore;
      hasPulled = pulled.ok ? !isInterrupted : pulled.error === "unsupported";
      pulls.notify();
      if (hasPulled && (restored === "pending" || restored === "partial"))
        restored = findRestored();
      if (!pulled.ok) return stateAfter(pulled.error);
      return hasPulled ? upload() : "offline";
    };

    const task = createBackgroundTask(
      nara,
      async () => {
        if (state === "waiting" && server.state() !== "busy") enter("syncing");
        const result = await exchange();
        enter(server.state() === "busy" ? "waiting" : result);
        return result !== "offline";
      },
      () => {
        if (state === "unsupported" || state === "empty") return undefined;
        return state === "incomplete" ? gapIntervalMs : intervalMs;
      },
    );

    const ensurePulled = async (): Promise<boolean> => {
      // A run that was waiting for the connection may be pulling already.
      if (!hasPulled && server.state() === "connected") await task.settled();
      if (!hasPulled) await task.run();
      return hasPulled;
    };

    const isCleared = async (): Promise<boolean> =>
      ownDeviceId(userData) === undefined || hasPulled || ensurePulled();

    /** A failing server must not keep a nara off the plaza for long, so this gives up in the end. */
    nara.plaza.beforeOpen(async () => {
      if (hasPulled || isSignedOut || ownDeviceId(userData) === undefined) return !isSignedOut;
      let hasFailed = false;
      let stopWaiting!: Cancel;
      const checked = new Promise<void>((resolve) => {
        stopWaiting = pulls.add(() => {
          if (hasPulled || isSignedOut) resolve();
          hasFailed ||= server.state() === "connected";
        });
      });
      void ensurePulled();
      await waitAtMost(nara, checkTimeoutsMs.failing, checked);
      // Until one of two devices has yielded, each ends the other's connection.
      const isContested = restored === "pending" && lostConnections > 0;
      if (isContested || (server.state() === "connected" && !hasFailed))
        await waitAtMost(nara, checkTimeoutsMs.slow, checked);
      stopWaiting();
      return !isSignedOut;
    });

    const flush = async (): Promise<FlushResult> => {
      if (!(await task.run())) return "offline";
      if (state === "off" || state === "unsupported")
        return userData.isPersistent ? "durable" : "volatile";
      // If no user data is pending, the quota error came from uploading a wrapped soul.
      return state === "quota" && replication.hasPending() ? "quota" : "durable";
    };

    const flushRecords = async (): Promise<FlushResult> => {
      const result = await flush();
      // The failure may concern only a recovery key, which must not hold up mail.
      if (result !== "offline" || !hasPulled) return result;
      const isDurable = isEnabled() ? !replication.hasPending() : userData.isPersistent;
      return isDurable ? "durable" : result;
    };

    const syncNow = async () => {
      const result = await flush();
      // Fail even if only a wrapped soul exceeded the quota. The caller may have just added a
      // recovery key, which does not work without its wrapped soul.
      if (state === "quota") return err({ code: "sync-quota" });
      if (result === "durable" && state !== "off" && state !== "unsupported") return ok(undefined);
      const codes = {
        durable: "only-on-device",
        offline: "not-connected",
        quota: "sync-quota",
        volatile: "not-stored",
      } as const;
      return err({ code: codes[result] });
    };

    return {
      /**
       * Pulls the server's copy unless that has happened on the current connection. Resolves to
       * whether the copy has been merged.
       */
      ensurePulled,
      /** Returns whether the server's copy has been merged on the current connection. */
      hasPulled: (): boolean => hasPulled,
      /** Returns whether this device may lack records, because a segment is unreadable. */
      hasGaps: replication.hasGaps,
      /** Syncs all changes made so far, and resolves with the result for the user's records. */
      flush: flushRecords,
      /** Calls a listener after each successful pull. Call it in `setup`. */
      onPulled: (listener: () => void): Cancel => pulls.add(() => hasPulled && listener()),
      /** Resolves to whether this device is known not to be signed out. */
      isCleared,
      /** Returns whether the server lacks the current version of a record. */
      isPending: replication.isPending,
      /** Makes a change that is pointless unless the server has it. It is not made while offline. */
      async changeOnServer(change: (transaction: Transaction) => void) {
        if ((await flushRecords()) === "offline") return err({ code: "not-connected" });
        if (!isEnabled()) return err({ code: "only-on-device" });
        const saved = await userData.update(change);
        const synced = saved.ok ? await syncNow() : saved;
        return synced.ok || synced.error.code !== "not-connected"
          ? synced
          : err({ code: "change-pending" });
      },
      async start() {
        // Load first, so that later services start with the user's data. If loading fails, the sync
        // task retries it.
        await userData.load();
        userData.onChange(() => {
          if (isEnabled() && (state === "synced" || state === "empty")) enter("syncing");
          else nara.viewChanged();
          cancelBatch ??= nara.after(batchMs, task.run);
        });
        let isConnected = server.state() === "connected";
        unsubscribe = server.onStateChange(() => {
          if (isConnected) lostConnections += 1;
          isConnected = server.state() === "connected";
          hasPulled = false;
          registered.clear();
          void (server.state() === "connected" ? ensurePulled() : task.run());
        });
        void task.run();
      },
      async stop() {
        unsubscribe?.();
        const hasChanges = cancelBatch !== undefined || (isEnabled() && replication.hasPending());
        if (server.state() === "connected" && hasChanges)
          await waitAtMost(nara, flushTimeoutMs, task.run());
        task.stop();
      },
      views: {
        sync: (): SyncView => ({
          state,
          restored,
          isEnabled: isEnabled() ?? true,
          hasUserData: isEnabled() !== undefined,
          syncedAtMs,
        }),
      },
      commands: {
        /** Succeeds when the server has all changes made so far. Fails without sync. */
        syncNow: command({ takes: [], sends: false, run: syncNow }),
        /**
         * Enables or disables sync on all devices. Disabling it deletes the user data and the
         * recovery entries on the server.
         */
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

const stateAfter = (error: Extract<SyncResult, { ok: false }>["error"]): SyncState =>
  error === "quota" || error === "unsupported" ? error : "offline";

const cipherOf = ({ soul }: Identity, random: Random) =>
  createTextCipher(soul.seed, "nara:sync:v1", random);

/** Checks for a nara that is not running whether this device may still act for it. */
export async function checkDevice(
  identity: Identity,
  deps: Pick<ReplicationDeps, "userData" | "server"> & { readonly random: Random },
): Promise<SyncResult> {
  if (!(await deps.userData.load()).ok) return err("storage");
  if (ownDeviceId(deps.userData) === undefined) return ok(undefined);
  const cipher = cipherOf(identity, deps.random);
  const pulled = await createReplication({ ...deps, cipher, onGap() {} }).pull();
  return pulled.ok || pulled.error !== "unsupported" ? pulled : ok(undefined);
}
