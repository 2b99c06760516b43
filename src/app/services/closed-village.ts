/**
 * Follows the closed village in which the nara lives, and lets the user found, join, leave and keep one
 * (docs/explanation/server.md). The server decides everything. After a move, the host restarts the nara.
 */

import * as v from "valibot";
import type { Cancel } from "../../nara/base/ports.ts";
import { err, ok, type Result } from "../../nara/base/result.ts";
import { encodeSyncEvent } from "../../nara/events/sync-event.ts";
import { createBackgroundTask } from "../../nara/runtime/background-task.ts";
import { builtInService } from "../../nara/runtime/service.ts";
import { command, shortText } from "../../nara/runtime/service-api.ts";
import { appPorts } from "../base/app-ports.ts";
import type { ApiError } from "../base/server-api.ts";
import {
  type ClosedVillage,
  type KeeperAction,
  keeperActionSchema,
  type VillageOutcome,
} from "../base/village-api.ts";
import { collection } from "../user-data/records.ts";
import { userDataService } from "../user-data/user-data.ts";
import { gateService } from "./gate.ts";
import { keptPostcardsService } from "./kept-postcards/kept-postcards.ts";

export interface ClosedVillageView {
  /** Null in an open village, and until the server has answered. */
  readonly current: ClosedVillage | null;
  /** False until the server has said so. */
  readonly isInOpenVillage: boolean;
  readonly isPinnedUnread: boolean;
  /** The village that the nara has lost without asking for that, until the user has been told. */
  readonly lost: { readonly name: string; readonly isClosed: boolean } | null;
  /** Whether the server is private, and has refused this nara. */
  readonly needsInvitation: boolean;
}

const automatic = { isAutomatic: true };
/** Has the single id `last`. It shows on any device that the nara has lost its village. */
const homes = collection(
  "closed-village",
  v.object({ number: v.number(), name: v.string() }),
  automatic,
);
/** Has the single id `last`, whose value is the id of the pinned postcard that the user has read. */
const readPins = collection("read-pins", v.string(), automatic);

/** The server announces changes. Polling covers lost announcements, and brings new faces. */
const pollIntervalMs = 120_000;

export const closedVillageService = builtInService({
  name: "closed-village",
  needs: {
    userData: userDataService,
    ports: appPorts,
    gate: gateService,
    post: keptPostcardsService,
  },
  setup(nara, { userData, ports: { server }, gate, post }) {
    const { mesh } = nara;
    let current: ClosedVillage | null = null;
    let lost: ClosedVillageView["lost"] = null;
    let memberKeys: ReadonlySet<string> = new Set();
    /** The user has asked to move, so losing the village is no news. */
    let isMoving = false;

    /** A list that is cut short cannot show who is missing, and the door has admitted everybody who is there. */
    const isMember = (key: string): boolean =>
      memberKeys.has(key) || (current !== null && current.memberCount > memberKeys.size);

    const mayPost = (key: string): boolean =>
      !mesh.isVillageClosed() || key === nara.me.publicKey || isMember(key);

    const setVillage = (village: ClosedVillage | null): void => {
      const keys = new Set(village?.members.map(({ key }) => key));
      const hasOtherMembers = [...keys].sort().join() !== [...memberKeys].sort().join();
      [current, memberKeys] = [village, keys];
      if (hasOtherMembers) {
        gate.useMembers(isMember);
        post.setAuthorRule(mayPost);
      }
      nara.viewChanged();
    };

    const forgetHome = () => userData.update((transaction) => transaction.delete(homes, "last"));

    const read = async (): Promise<boolean> => {
      const home = userData.get(homes, "last");
      if (server.state() !== "connected" || isMoving || !(mesh.isVillageClosed() || home))
        return true;
      const response = await server.request("village.read", { former: home?.number });
      if (!response.ok) return response.error === "unsupported";
      const { village, isFormerClosed } = response.value;
      // A tunnel may outlast its membership by a moment. The nara then starts again.
      if (isMoving || (village === null && mesh.isVillageClosed())) return true;
      lost = village === null && home ? { name: home.name, isClosed: isFormerClosed } : null;
      setVillage(village);
      if (village && (village.number !== home?.number || village.name !== home.name))
        await userData.update(({ set }) =>
          set(homes, "last", { number: village.number, name: village.name }),
        );
      return true;
    };
    const task = createBackgroundTask(nara, read, () => (current ? pollIntervalMs : undefined));

    const toResult = (response: Result<VillageOutcome, ApiError>) => {
      if (!response.ok) return err({ code: "village-unavailable" });
      return response.value === "done" ? ok(undefined) : err({ code: response.value });
    };

    /** The old home is forgotten first, because the nara may be restarted as soon as the server has answered. */
    const move = async (request: () => Promise<Result<VillageOutcome, ApiError>>) => {
      isMoving = true;
      if (userData.get(homes, "last")) await forgetHome();
      const result = toResult(await request());
      nara.after(result.ok ? 1000 : 0, () => {
        isMoving = false;
        void task.run();
      });
      return result;
    };

    const manage = async (action: KeeperAction) => {
      const request = () => server.request("village.manage", action);
      if (action.type === "close") return move(request);
      const result = toResult(await request());
      await task.run();
      return result;
    };

    const needsInvitation = (): boolean => server.needsInvitation?.() === true;

    /** A request waits a few seconds for the connection that the link has opened. */
    const inspect = async (code: string) => {
      if (needsInvitation()) server.knock?.({ link: code });
      const response = await server.request("village.inspect", { code });
      if (response.ok && response.value !== null) return ok(response.value);
      return err({ code: response.ok || needsInvitation() ? "dead-link" : "village-unavailable" });
    };

    const pin = async (id: string) => {
      const event = nara.ledger.get(id);
      if (event === undefined) return err({ code: "forgotten-postcard" });
      return manage({ type: "pin", signedEvent: encodeSyncEvent(event) });
    };

    post.setAuthorRule(mayPost);
    post.onWithdrawn((id) => current?.pinned?.id === id && void manage({ type: "unpin" }));
    userData.watch(readPins, nara.viewChanged);

    // Without a welcome, the plaza falls back to the first village, where a member must not appear.
    const welcomed = new Promise<void>((resolve) => {
      mesh.onChange(() => mesh.address() !== undefined && resolve());
    });
    nara.plaza.beforeOpen(async () => {
      if (mesh.address() !== undefined) return true;
      await userData.load();
      if (userData.get(homes, "last")) await welcomed;
      return true;
    });

    let subscriptions: readonly Cancel[] = [];
    return {
      /** Returns whether this device last knew the nara in a closed village that is not its present one. */
      hasOtherHome: (home = userData.get(homes, "last")): boolean =>
        home !== undefined && !(mesh.isVillageClosed() && mesh.village() === home.number),
      start() {
        subscriptions = [
          server.onStateChange(() => void task.run()),
          server.onMail(() => mesh.isVillageClosed() && task.runSoon(200)),
          mesh.onChange(nara.viewChanged),
          userData.watch(homes, () => mesh.isVillageClosed() || task.runSoon(200)),
        ];
        void task.run();
      },
      stop() {
        for (const cancel of subscriptions) cancel();
        task.stop();
      },
      views: {
        closedVillage: (): ClosedVillageView => ({
          current: needsInvitation() ? null : current,
          isInOpenVillage: mesh.unreachableReason() === undefined && !mesh.isVillageClosed(),
          isPinnedUnread: !!current?.pinned && current.pinned.id !== userData.get(readPins, "last"),
          lost: userData.get(homes, "last") ? lost : null,
          needsInvitation: needsInvitation(),
        }),
      },
      commands: {
        foundVillage: command({
          takes: [shortText],
          sends: false,
          run: (name: string) => move(() => server.request("village.found", { name })),
        }),
        /** Describes the village behind a code. On a private server, it also enters. */
        inspectVillage: command({ takes: [shortText], sends: false, run: inspect }),
        joinVillage: command({
          takes: [shortText],
          sends: false,
          run: (code: string) => move(() => server.request("village.join", { code })),
        }),
        /** Moves to the open village of the named nara, or else to any. */
        moveToOpenVillage: command({
          takes: [v.optional(shortText)],
          sends: false,
          run: (near?: string) => move(() => server.request("village.move", { near })),
        }),
        manageVillage: command({ takes: [keeperActionSchema], sends: false, run: manage }),
        pinPostcard: command({ takes: [shortText], sends: false, run: pin }),
        markPinnedRead: command({
          takes: [shortText],
          sends: false,
          run: (id: string) => userData.update(({ set }) => set(readPins, "last", id)),
        }),
        /** Confirms that the user has been told of `lost`. */
        forgetLostVillage: command({
          takes: [],
          sends: false,
          run: () => forgetHome().finally(nara.viewChanged),
        }),
      },
    };
  },
});
