/**
 * Tells the server who may write to this nara. The list is replaced as a whole, so a device pulls the
 * user data first. Otherwise it would lock out a friend who was added on another device.
 */
import { msOf } from "../../base/nanoseconds.ts";
import { type ApiParams, apiLimits } from "../../base/server-api.ts";
import { createBackgroundTask } from "../../runtime/background-task.ts";
import type { ServiceContext } from "../../runtime/service.ts";
import type { Sync } from "../user-data/sync.ts";
import {
  friendships,
  invitations,
  isBlocked,
  listFriends,
  listOpenInvitations,
} from "./contacts.ts";
import { encryptInvitation, ticketOf } from "./invitation.ts";
import type { NaraCard } from "./mail.ts";

/**
 * | state | meaning |
 * |---|---|
 * | open | the server accepts mail for this nara |
 * | full | the server has no capacity for the latest list, so new friends cannot write yet |
 * | unreachable | the server does not respond |
 * | none | there is no server. Mail arrives only while both friends are online |
 */
export type PostOfficeState = "open" | "full" | "unreachable" | "none";

export type Mailbox = ReturnType<typeof createMailbox>;

export function createMailbox(nara: ServiceContext, sync: Sync, myCard: () => NaraCard) {
  const { userData, server } = nara;
  let lastResult: Exclude<PostOfficeState, "none"> = "open";
  let sentJson: string | undefined;

  /** A user who has never made or accepted an invitation gets no mailbox on the server. */
  const isInUse = (): boolean =>
    userData.ids(friendships).length > 0 || userData.ids(invitations).length > 0;

  const buildList = (): ApiParams<"mailbox.update"> => {
    const friends = listFriends(userData).slice(0, apiLimits.senders);
    const senders = friends.map(({ card }) => card.key);
    const tickets = listOpenInvitations(userData, msOf(nara.clock.nowNs()))
      .map(({ secret, expiresAtMs, askedKey, redeemedBy }) => ({
        ticket: ticketOf(secret),
        expiresAtMs,
        revoked: redeemedBy.filter((key) => !senders.includes(key)),
        encrypted:
          askedKey === undefined
            ? encryptInvitation({ from: myCard(), secret, expiresAtMs })
            : undefined,
      }))
      // An invitation that has brought this many unwanted senders stops working.
      .filter(({ revoked }) => revoked.length <= apiLimits.revokedPerTicket)
      .slice(-apiLimits.tickets);
    return { senders, tickets, muted: senders.filter((key) => isBlocked(userData, key)) };
  };

  const send = async (): Promise<typeof lastResult> => {
    if (!(await sync.ensurePulled())) return "unreachable";
    const params = buildList();
    if (!isInUse() || JSON.stringify(params) === sentJson) return "open";
    const response = await server.request("mailbox.update", params);
    sentJson = response.ok ? JSON.stringify(params) : undefined;
    if (response.ok) return "open";
    return response.refusal === "quota" ? "full" : "unreachable";
  };

  const task = createBackgroundTask(nara, async () => {
    if (server.state() === "unsupported") return true;
    const before = lastResult;
    lastResult = await send();
    if (lastResult !== before) nara.viewChanged();
    return lastResult === "open";
  });

  const state = (): PostOfficeState =>
    (({ connected: lastResult, disconnected: "unreachable", unsupported: "none" }) as const)[
      server.state()
    ];

  return {
    /** Sends the list if it has changed. Failures are retried in the background. */
    update: (): Promise<PostOfficeState> => task.run().then(state),
    /** The server may have lost the list, so the next update sends it again. */
    invalidate(): void {
      sentJson = undefined;
    },
    state,
    stop: task.stop,
  };
}
