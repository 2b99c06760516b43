/**
 * The receiving side of mail. `createMailbox` maintains the allowlist of senders for this nara's
 * mailbox on the server. `createMailReceiver` fetches, applies and acknowledges incoming mail.
 */

import { msOf } from "../../../nara/base/nanoseconds.ts";
import { err, ok, type Result } from "../../../nara/base/result.ts";
import { createBackgroundTask } from "../../../nara/runtime/background-task.ts";
import { createItemGuard } from "../../../nara/runtime/item-guard.ts";
import { fingerprintOf } from "../../base/removals.ts";
import type { SignedMail } from "../../base/schemas.ts";
import {
  type ApiParams,
  apiLimits,
  awaitsConnection,
  isUnreadable,
} from "../../base/server-api.ts";
import { recordKey } from "../../user-data/records.ts";
import type { Transaction, UserData } from "../../user-data/user-data.ts";
import type { Sync } from "../user-data/device-sync.ts";
import {
  deleteRequestFrom,
  type FriendsContext,
  findFriend,
  friendRequests,
  friendships,
  invitations,
  isBlocked,
  listFriends,
  listOpenInvitations,
  listRequests,
  maxRequests,
  profiles,
  redemptions,
  refusesFriendRequests,
  verifyCard,
} from "./contacts.ts";
import {
  type Conversations,
  messageRecordId,
  messageStates,
  messages,
  sequenceFloors,
} from "./conversations.ts";
import { encryptInvitation, ticketOf } from "./invitation.ts";
import { type Mail, type NaraCard, parseMail } from "./mail.ts";

/**
 * The state of this nara's mailbox on the server.
 *
 * | state | meaning |
 * |---|---|
 * | open | the server accepts mail for this nara |
 * | full | the server has no capacity for the latest allowlist, so new friends cannot send mail yet |
 * | unreachable | the server does not respond, or is too busy to admit the nara yet |
 * | none | there is no server, so mail is delivered only while both friends are online |
 *
 * @category View
 */
export type MailboxState = "open" | "full" | "unreachable" | "none";

/**
 * Keeps the server's allowlist up to date: the keys of friends, and the tickets (hashed secrets) of
 * open invitations. Each update replaces the whole list, so the device pulls the synced user data
 * first. A stale list would lock out a friend who was added on another device.
 */
export interface Mailbox {
  /** Sends the allowlist if it has changed. Failures are retried in the background. */
  update(): Promise<MailboxState>;
  /** Forces the next update to resend the allowlist, in case the server has lost it. */
  invalidate(): void;
  state(): MailboxState;
  stop(): void;
}

/** A friend whose record cannot be read must not be taken for a removed one. */
function mayLackFriends({ userData, device }: FriendsContext, sync: Sync): boolean {
  const isOnlyCopy = ["off", "unsupported"].includes(sync.views.sync().state);
  return (
    sync.hasGaps() ||
    (isOnlyCopy && device?.hasUnreadableParts === true) ||
    userData.unreadable
      .names()
      .some((name) => name.startsWith(`record ${recordKey(friendships, "")}`))
  );
}

export function createMailbox(nara: FriendsContext, sync: Sync, myCard: () => NaraCard): Mailbox {
  const { userData, server } = nara;
  let lastResult: Exclude<MailboxState, "none"> = "open";
  let sentJson: string | undefined;

  /** A user who has never created or accepted an invitation gets no mailbox on the server. */
  const isInUse = (): boolean =>
    userData.ids(friendships).length > 0 || userData.ids(invitations).length > 0;

  const buildAllowlist = (): ApiParams<"mailbox.update"> => {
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
      // `revoked` lists the removed friends who had redeemed the invitation. Omit an invitation if
      // that list exceeds the server's limit.
      .filter(({ revoked }) => revoked.length <= apiLimits.revokedPerTicket)
      .slice(-apiLimits.tickets);
    const muted = senders.filter((key) => isBlocked(userData, key));
    return { mode: mayLackFriends(nara, sync) ? "merge" : "replace", senders, tickets, muted };
  };

  const send = async (): Promise<typeof lastResult> => {
    if (!(await sync.ensurePulled())) return "unreachable";
    const params = buildAllowlist();
    if (!isInUse() || JSON.stringify(params) === sentJson) return "open";
    const response = await server.request("mailbox.update", params);
    sentJson = response.ok ? JSON.stringify(params) : undefined;
    if (response.ok) return "open";
    return response.error === "quota" ? "full" : "unreachable";
  };

  const task = createBackgroundTask(nara, async () => {
    if (server.state() === "unsupported") return true;
    const before = lastResult;
    lastResult = await send();
    if (lastResult !== before) nara.viewChanged();
    return lastResult === "open";
  });

  const state = (): MailboxState =>
    (
      ({
        connected: lastResult,
        busy: "unreachable",
        disconnected: "unreachable",
        unsupported: "none",
      }) as const
    )[server.state()];

  return {
    update: (): Promise<MailboxState> => task.run().then(state),
    invalidate(): void {
      sentJson = undefined;
    },
    state,
    stop: task.stop,
  };
}

export interface MailReceiverDeps {
  readonly sync: Sync;
  readonly mailbox: Mailbox;
  readonly conversations: Conversations;
  onMailFrom(friendKey: string): void;
  sendReceipt(friendKey: string, messageId: string): void;
}

/** Mail that has been processed on this device, but not yet acknowledged. */
interface StoredMail {
  /** The mail's slot in the server's mailbox. Undefined for directly delivered mail. */
  readonly slot: string | undefined;
  /**
   * The stored message. Undefined for receipts, friend requests and invalid mail, which can be
   * acknowledged without waiting for sync.
   */
  readonly message?: { readonly friendKey: string; readonly id: string };
}

/**
 * Receives mail from the server's mailbox, or directly from an online friend.
 * Invariant: a message is acknowledged (to the server, and with a receipt to its sender) only after
 * it is durable. A message is durable once sync has uploaded it or, if sync is off, once this
 * device has persisted it. The user can see the message earlier.
 */
export function createMailReceiver(nara: FriendsContext, deps: MailReceiverDeps) {
  const { userData, server } = nara;
  const { sync, mailbox, conversations } = deps;
  const unacknowledged = new Map<string, StoredMail>();
  const guard = createItemGuard(nara, "incoming mail");
  const slotsOf = (mails: Iterable<StoredMail>): string[] =>
    [...mails].flatMap(({ slot }) => slot ?? []).slice(-apiLimits.mailboxSize);

  /** Decrypts, verifies and applies one mail. After an error, the mail must be retried. */
  const receive = async (
    sealed: string,
    receivedAtMs: number,
    slot?: string,
  ): Promise<Result<void>> => {
    const discard = (): Result<void> => {
      if (slot !== undefined) unacknowledged.set(slot, { slot });
      return ok(undefined);
    };
    const opened = await nara.sealedBox.open(sealed);
    const mail = opened && parseMail(opened.signed.text);
    if (mail === undefined || mail.from.key !== opened?.fromKey) {
      nara.drops.count("malformed");
      return discard();
    }
    if (mail.content.type === "ask" && refusesFriendRequests(nara)) return discard();
    const { key: friendKey, name } = mail.from;
    // A friend is identified by key, even if another nara has since taken the name.
    const isKnown = findFriend(userData, friendKey)?.card.name === name;
    const verdict = isKnown ? "valid" : await verifySender(nara, mail);
    if (verdict === "unavailable") return err("its sender cannot be looked up");
    // The sender's name may not be in the server's directory yet. An honest sender gets no receipt
    // and retries later, by which time the server has registered the name.
    if (verdict !== "valid") return discard();
    const { signed } = opened;
    const needsReceipt = await userData.transact((transaction) =>
      ok(applyMail(mail, { userData, conversations, transaction, receivedAtMs, signed })),
    );
    if (!needsReceipt.ok) return err("it cannot be saved");
    if (findFriend(userData, friendKey)) deps.onMailFrom(friendKey);
    else if (mayLackFriends(nara, sync) && mail.content.type !== "ask")
      return err("its sender may be a friend in the unreadable part of the user data");
    if (!needsReceipt.value) return discard();
    const message = { friendKey, id: mail.id };
    unacknowledged.set(slot ?? messageRecordId(friendKey, mail.id), { slot, message });
    return ok(undefined);
  };

  const acknowledging = createBackgroundTask(nara, async () => {
    const stored = [...unacknowledged];
    if (stored.length === 0) return true;
    const result = await sync.flush();
    if (result === "offline") return false;
    // Messages that are not durable stay in the mailbox, where the user's other devices can fetch
    // them.
    const safe = stored.filter(([, { message }]) => result === "durable" || message === undefined);
    const slots = slotsOf(safe.map(([, mail]) => mail));
    if (slots.length > 0 && !(await server.request("mail.acknowledge", { slots })).ok) return false;
    for (const [key, { message }] of safe) {
      unacknowledged.delete(key);
      if (message !== undefined) deps.sendReceipt(message.friendKey, message.id);
    }
    return true;
  });

  const fetchAll = async (): Promise<boolean> => {
    // A sender may be a friend that was added on another device, so the synced user data is needed,
    // which `update` pulls. The mail that is already waiting does not depend on the allowlist.
    if ((await mailbox.update()) === "none") return true;
    if (!sync.hasPulled()) return false;
    const setAside: StoredMail[] = [];
    for (let count = 0; count < apiLimits.mailboxSize; count += apiLimits.mailsPerRequest) {
      const skip = slotsOf([...unacknowledged.values(), ...setAside]);
      const page = await server.request("mail.fetch", { skip });
      if (!page.ok) return false;
      for (const mail of page.value) {
        if (awaitsConnection(server.state())) return false;
        const slot = isUnreadable(mail) ? mail.unreadable : mail.slot;
        const isReceived = await guard.attempt(slot, async () =>
          isUnreadable(mail)
            ? err("the server cannot read it")
            : receive(mail.sealed, mail.receivedAtMs, slot),
        );
        if (!isReceived) setAside.push({ slot });
      }
      if (page.value.length < apiLimits.mailsPerRequest) break;
    }
    return setAside.length === 0;
  };
  const acknowledge = (): void => void acknowledging.run();
  const fetching = createBackgroundTask(nara, () => fetchAll().finally(acknowledge));

  return {
    /** Fetches the waiting mail. Failures are retried in the background. */
    fetch: fetching.run,
    /** Processes directly delivered mail. Resolves to false if it cannot be processed now. */
    receiveDirect: async (sealed: string): Promise<boolean> =>
      (await sync.isCleared()) &&
      guard.attempt("direct", () => receive(sealed, msOf(nara.clock.nowNs()))).finally(acknowledge),
    stop(): void {
      fetching.stop();
      acknowledging.stop();
    },
  };
}

/** A deleted nara owns no name any more, but its letters are still delivered. */
async function verifySender(nara: FriendsContext, { from, content }: Mail) {
  const verdict = await verifyCard(nara, from);
  if (verdict !== "unknown" || content.type === "ask") return verdict;
  const fingerprints = [from.name, from.key].map(fingerprintOf);
  const found = await nara.server.request("directory.removals", { fingerprints });
  if (!found.ok) return found.error === "unsupported" ? verdict : "unavailable";
  return fingerprints.every((it) => found.value.deleted.includes(it)) ? "valid" : verdict;
}

export interface MailContext {
  readonly userData: UserData;
  readonly conversations: Conversations;
  readonly transaction: Transaction;
  /**
   * When the server received the mail, or when this nara did for direct mail. Unix milliseconds.
   */
  readonly receivedAtMs: number;
  /** The mail as its sender signed it. */
  readonly signed: SignedMail;
}

/**
 * Applies incoming mail to the user data. Idempotent. Apart from friend requests, only mail from
 * friends is accepted, and only a valid invitation makes a sender a friend. Mail from blocked naras
 * is discarded.
 *
 * @param mail Mail whose signature and sender name have already been verified.
 * @returns Whether the sender needs a receipt, which is also true for a duplicate.
 */
function applyMail(mail: Mail, context: MailContext): boolean {
  const { userData, conversations, transaction, receivedAtMs } = context;
  const { id, from, content, sequence } = mail;
  if (isBlocked(userData, from.key)) return false;
  if (content.type === "ask") {
    const others = listRequests(userData).filter((request) => request.from.key !== from.key);
    // Strip the nickname, because a stranger must not be able to deliver free text.
    const request = {
      from: { ...from, nickname: "" },
      secret: content.secret,
      expiresAtMs: content.expiresAtMs,
    };
    transaction.set(friendRequests, "all", [...others, request].slice(-maxRequests));
    return false;
  }
  if (!findFriend(userData, from.key) && !redeemInvitation(mail, context)) return false;
  transaction.set(profiles, from.key, from);
  const { byId } = conversations.with(from.key);
  if (content.type === "receipt") {
    for (const delivered of content.ids.filter((messageId) => byId.get(messageId)?.isMine))
      transaction.set(messageStates, messageRecordId(from.key, delivered), "delivered");
    if (sequence > conversations.sequenceOf(from.key))
      transaction.set(sequenceFloors, from.key, sequence);
    return false;
  }
  if (byId.has(id)) return true;
  const message = { sequence, atMs: Math.min(mail.atMs, receivedAtMs), isMine: false, content };
  const proof = content.type === "letter" && { signed: context.signed };
  transaction.set(messages, messageRecordId(from.key, id), { ...message, ...proof });
  return true;
}

/**
 * Adds the sender as a friend if the mail carries a valid invitation secret. Returns whether it
 * did.
 */
function redeemInvitation({ from, secret }: Mail, context: MailContext): boolean {
  const { userData, transaction, receivedAtMs } = context;
  const invitation = secret === undefined ? undefined : userData.get(invitations, secret);
  const redemption = `${secret} ${from.key}`;
  const isValid =
    invitation !== undefined &&
    receivedAtMs <= invitation.expiresAtMs &&
    (invitation.askedKey ?? from.key) === from.key &&
    !userData.get(redemptions, redemption);
  // The server enforces `maxFriends`. Whom it has admitted was told so, and must not be dropped here.
  if (!isValid || listFriends(userData).length >= apiLimits.senders) return false;
  transaction.set(redemptions, redemption, true);
  transaction.set(friendships, from.key, { card: from, sinceMs: receivedAtMs });
  deleteRequestFrom(userData, transaction, from.key);
  for (const [id, { askedKey }] of userData.entries(invitations))
    if (askedKey === from.key) transaction.delete(invitations, id);
  return true;
}
