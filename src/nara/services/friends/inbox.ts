/**
 * Receives mail, from the server's mailbox or directly from a friend who is online.
 *
 * Invariant: a message is acknowledged, to the server and with a receipt to its sender, only after it
 * is in the synced copy. Without sync, it must be on the device. The user sees it before that.
 */
import { msOf } from "../../base/nanoseconds.ts";
import { accept } from "../../base/outcome.ts";
import { apiLimits } from "../../base/server-api.ts";
import { createBackgroundTask } from "../../runtime/background-task.ts";
import type { ServiceContext } from "../../runtime/service.ts";
import type { SyncService } from "../user-data/sync.ts";
import { applyMail } from "./apply-mail.ts";
import { findFriend, verifyCard } from "./contacts.ts";
import { type Conversations, messageRecordId } from "./conversations.ts";
import { parseMail } from "./mail.ts";
import type { Mailbox } from "./mailbox.ts";

export interface MailInbox {
  /** Fetches the waiting mail. Failures are retried in the background. */
  fetch(): Promise<unknown>;
  /** Resolves with false if the mail could not be processed now. */
  receiveDirect(sealed: string): Promise<boolean>;
  stop(): void;
}

export interface InboxDeps {
  readonly sync: SyncService;
  readonly mailbox: Mailbox;
  readonly conversations: Conversations;
  hidesStrangers(): boolean;
  onMailFrom(friendKey: string): void;
  sendReceipt(friendKey: string, messageId: string): void;
}

/** Mail that is on the device, but not acknowledged yet. */
interface StoredMail {
  /** Undefined for mail that came directly. */
  readonly slot: string | undefined;
  /** Undefined for receipts and invalid mail, which need not wait for sync. */
  readonly message?: { readonly friendKey: string; readonly id: string };
}

export function createInbox(nara: ServiceContext, deps: InboxDeps): MailInbox {
  const { userData, server } = nara;
  const { sync, mailbox, conversations } = deps;
  const unacknowledged = new Map<string, StoredMail>();
  const slotsOf = (mails: Iterable<StoredMail>): string[] =>
    [...mails].flatMap(({ slot }) => slot ?? []).slice(-apiLimits.mailboxSize);

  /** @returns false if the directory or the device has failed, so that the mail must be retried */
  const receive = async (sealed: string, receivedAtMs: number, slot?: string): Promise<boolean> => {
    const discard = (): true => {
      if (slot !== undefined) unacknowledged.set(slot, { slot });
      return true;
    };
    const opened = await nara.airmail.open(sealed);
    const mail = opened && parseMail(opened.signed.text);
    if (mail === undefined || mail.from.key !== opened?.fromKey) {
      nara.countDrop("malformed");
      return discard();
    }
    if (mail.content.type === "ask" && deps.hidesStrangers()) return discard();
    const { key: friendKey, name } = mail.from;
    // A friend is known by key, even if another nara has taken the name since.
    const isKnown = findFriend(userData, friendKey)?.card.name === name;
    const verdict = isKnown ? "valid" : await verifyCard(nara, mail.from);
    if (verdict === "unavailable") return false;
    // Without a receipt, an honest sender retries after it has connected, and so has claimed its name.
    if (verdict !== "valid") return discard();
    const { signed } = opened;
    const needsReceipt = await userData.transact((transaction) =>
      accept(applyMail(mail, { userData, conversations, transaction, receivedAtMs, signed })),
    );
    if (!needsReceipt.ok) return false;
    if (findFriend(userData, friendKey)) deps.onMailFrom(friendKey);
    if (!needsReceipt.value) return discard();
    const message = { friendKey, id: mail.id };
    unacknowledged.set(slot ?? messageRecordId(friendKey, mail.id), { slot, message });
    return true;
  };

  const acknowledging = createBackgroundTask(nara, async () => {
    const stored = [...unacknowledged];
    if (stored.length === 0) return true;
    const result = await sync.running.flush();
    if (result === "offline") return false;
    // Messages that are not durable stay in the mailbox, where the user's other devices find them.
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
    // This also pulls the user data, which may contain the sender or the invitation.
    const state = await mailbox.update();
    if (state === "unreachable") return false;
    if (state === "none") return true;
    for (let count = 0; count < apiLimits.mailboxSize; count += apiLimits.mailsPerRequest) {
      const page = await server.request("mail.fetch", { skip: slotsOf(unacknowledged.values()) });
      if (!page.ok) return false;
      for (const { sealed, receivedAtMs, slot } of page.value)
        if (!(await receive(sealed, receivedAtMs, slot))) return false;
      if (page.value.length < apiLimits.mailsPerRequest) break;
    }
    return true;
  };
  const acknowledge = (): void => void acknowledging.run();
  const fetching = createBackgroundTask(nara, () => fetchAll().finally(acknowledge));

  return {
    fetch: fetching.run,
    receiveDirect: (sealed) => receive(sealed, msOf(nara.clock.nowNs())).finally(acknowledge),
    stop() {
      fetching.stop();
      acknowledging.stop();
    },
  };
}
