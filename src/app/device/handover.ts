/**
 * Sends what a device still has after another device has taken the nara over: unsynced user data,
 * unsent mail and waiting postcards (docs/explanation/user-data.md). It runs sync and the mail outbox
 * without a plaza or a mesh, so neighbours notice nothing, and it fetches no mail.
 *
 * The server allows one connection per soul. Connecting therefore displaces the running device,
 * which reconnects and pulls what has been uploaded. A device with nothing to send does not connect.
 * Otherwise it retries until the server has confirmed everything.
 */

import { noMesh, noPlaza, type Ports } from "../../nara/base/ports.ts";
import { createNara, type NaraDeps } from "../../nara/nara.ts";
import { createBackgroundTask } from "../../nara/runtime/background-task.ts";
import { builtInService, provide } from "../../nara/runtime/service.ts";
import {
  type DeviceStore,
  hpkePort,
  type KeyValueStore,
  provideAppPorts,
} from "../base/app-ports.ts";
import type { Hpke } from "../base/hpke.ts";
import type { ServerApi } from "../base/server-api.ts";
import { isBlocked, listFriends } from "../services/friends/contacts.ts";
import { createMailSender, mailSenderNeeds } from "../services/friends/mail-sender.ts";
import { preferencesService } from "../services/user-data/preferences.ts";
import { syncSetting } from "../user-data/records.ts";
import { hasUnsyncedRecords } from "../user-data/replication.ts";
import type { UserData } from "../user-data/user-data.ts";
import { handOverPostcards } from "./stored-postcards.ts";

export interface HandoverStatus {
  /** True if the user has turned sync off, or the server offers none. Only mail is then sent. */
  readonly isSyncOff: boolean;
  /**
   * What the server still lacks. `changes` and, without sync, `mail` are being sent or wait for a
   * connection. `quota` stands for changes that the server has no capacity for.
   */
  readonly unsent?: "changes" | "mail" | "quota" | undefined;
}

export interface HandoverOptions extends Pick<NaraDeps, "earlierLife"> {
  /** False if the server is known to offer no sync. */
  readonly mayOfferSync: boolean;
  onStatus(status: HandoverStatus): void;
  /** Called in place of sending anything, if another device has signed this one out. */
  onSignedOut?(): void;
}

export interface HandoverDeps extends HandoverOptions, Pick<NaraDeps, "identity"> {
  readonly ports: Omit<Ports, "plaza" | "mesh">;
  readonly device: DeviceStore | undefined;
  /** The user data of the stopped nara, if it has no `device`. */
  readonly inMemory?: Pick<UserData, "records" | "local"> | undefined;
  /** Holds the postcard outbox, if the host has one. */
  readonly values?: KeyValueStore;
  readonly hpke: Hpke;
  readonly server: ServerApi;
  /** Opens the connection of `server`, which must then reconnect by itself. Called at most once. */
  connect(): void;
  /** Closes that connection for good. Must be idempotent. */
  disconnect(): void;
}

export interface Handover {
  start(): void;
  /** Ends the handover, which also ends by itself. Unsent changes stay on the device. */
  stop(): Promise<void>;
}

export function createHandover(deps: HandoverDeps): Handover {
  const stop = (): Promise<void> => {
    deps.disconnect();
    return nara.stopWithoutChau();
  };
  const nara = createNara({
    identity: deps.identity,
    ...(deps.earlierLife && { earlierLife: deps.earlierLife }),
    ports: { ...deps.ports, plaza: noPlaza, mesh: noMesh },
    services: [
      provideAppPorts(deps),
      provide(hpkePort, deps.hpke),
      preferencesService,
      handoverService(deps, () => void stop()),
    ],
  });
  return { start: () => void nara.start(), stop };
}

const handoverService = (deps: HandoverDeps, onEnd: () => void) =>
  builtInService({
    name: "handover",
    needs: mailSenderNeeds,
    setup(nara, needs) {
      const { userData, sync } = needs;
      const { conversations, mailbox, outbox } = createMailSender(nara, needs);
      let hasConnected = false;

      const isSyncOff = (): boolean =>
        !deps.mayOfferSync ||
        sync.views.sync().state === "unsupported" ||
        userData.get(syncSetting, "enabled") === false;
      const report = (unsent: HandoverStatus["unsent"]): void =>
        deps.onStatus({ isSyncOff: isSyncOff(), unsent });
      const end = (unsent?: "quota"): boolean => {
        report(unsent);
        onEnd();
        return true;
      };

      const hasUnsentMail = (): boolean =>
        listFriends(userData).some(
          ({ card: { key } }) =>
            !isBlocked(userData, key) &&
            [...conversations.with(key).undelivered].some(
              (message) => conversations.stateOf(key, message) === "pending",
            ),
        );
      // Unsynced records count even if sync is off, because another device may have turned it on.
      const hasUnsent = (): boolean =>
        hasUnsentMail() || (deps.mayOfferSync && hasUnsyncedRecords(userData));

      /** Without sync, the postcards stay in the outbox, because no other device can get them. */
      const collect = async (): Promise<boolean> =>
        (await userData.load()).ok &&
        (isSyncOff() ||
          deps.values === undefined ||
          handOverPostcards(deps.values, userData, nara.me.id).catch(() => false));

      const task = createBackgroundTask(nara, async () => {
        if ((await collect()) && !hasConnected && !hasUnsent()) return end();
        if (!isSyncOff()) report("changes");
        else report(hasUnsentMail() ? "mail" : undefined);
        if (!hasConnected && hasUnsent()) {
          hasConnected = true;
          deps.connect();
        }
        if (!(await sync.ensurePulled())) return false;
        // The pull may have turned sync on.
        const isCollected = await collect();
        // Mail goes first, because sending it changes its stored state.
        const isMailSent = await outbox.flush();
        const synced = await sync.flush();
        if (!isCollected || !isMailSent || synced === "offline") return false;
        return end(synced === "quota" ? synced : undefined);
      });

      return {
        start() {
          const { inMemory } = deps;
          if (inMemory !== undefined) {
            void userData.merge([...inMemory.records.values()]);
            void userData.update(({ setLocal }) => {
              for (const entry of inMemory.local) setLocal(...entry);
            });
          }
          deps.server.onStateChange(task.run);
          void task.run();
        },
        stop() {
          for (const part of [task, outbox, mailbox]) part.stop();
        },
      };
    },
  });
