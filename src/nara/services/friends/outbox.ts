/**
 * Sends messages and receipts with at-least-once delivery: a message is resent until its receipt
 * arrives, and the recipient deduplicates by id. Without a mailbox, mail goes directly to a friend
 * who is online.
 *
 * | last result | next attempt |
 * |---|---|
 * | sent | after an hour or a reconnect, because the server may have lost it |
 * | full, no-mailbox | with exponential backoff, after a reconnect, or when the friend sends mail |
 * | rejected, erased | only at the next start or when the friend sends mail. The friend's list may have been stale |
 */

import { msOf } from "../../base/nanoseconds.ts";
import { backoffMs } from "../../base/retry.ts";
import { apiLimits, type SendResult } from "../../base/server-api.ts";
import { browserBadge } from "../../identity/flair.ts";
import { createBackgroundTask } from "../../runtime/background-task.ts";
import { namePrefix } from "../../runtime/behaviour.ts";
import type { ServiceContext } from "../../runtime/service.ts";
import { type Friend, isBlocked, listFriends } from "./contacts.ts";
import {
  type Conversations,
  compareMessages,
  messageRecordId,
  messageStates,
} from "./conversations.ts";
import { isOnlineHere } from "./far-friends.ts";
import { ticketOf } from "./invitation.ts";
import { directMail, type Mail, type NaraCard, newToken, noticeOf, toWireContent } from "./mail.ts";
import type { Mailbox } from "./mailbox.ts";

export interface OutboxDeps {
  readonly mailbox: Mailbox;
  readonly conversations: Conversations;
  myCard(): NaraCard;
}

type Recipient = Pick<NaraCard, "key" | "name">;
type Outgoing = Pick<Mail, "id" | "atMs" | "sequence" | "content">;

interface Attempt {
  readonly friendKey: string;
  readonly result: SendResult;
  /** Monotonic milliseconds. */
  readonly atMs: number;
  /** How many attempts in a row had the same result before this one. */
  readonly repeats: number;
}

const backoff = { firstMs: 30_000, maxMs: 3_600_000 };
const directTimeoutMs = 5000;
/** This many ids fit into the size of one letter. */
const idsPerReceipt = 200;

export type MailOutbox = ReturnType<typeof createOutbox>;

export function createOutbox(nara: ServiceContext, deps: OutboxDeps) {
  const { userData, server, clock } = nara;
  const { mailbox, conversations } = deps;
  /** The last attempt for each undelivered message, by id. */
  const attempts = new Map<string, Attempt>();
  /** The ids of the messages that need a receipt, by the key of their sender. */
  const owedReceipts = new Map<string, Set<string>>();

  const compose = (friendKey: string, content: Mail["content"]): Outgoing => ({
    id: newToken(nara.random),
    atMs: msOf(clock.nowNs()),
    sequence: conversations.sequenceOf(friendKey),
    content,
  });

  /** Picks the fields one by one, because a stored message also has local ones. */
  const seal = (toKey: string, { id, atMs, sequence, content }: Outgoing, secret?: string) => {
    const mail = {
      id,
      atMs,
      sequence,
      content: toWireContent(content),
      secret: secret ?? "",
      from: deps.myCard(),
    };
    return nara.airmail.seal(toKey, JSON.stringify(mail));
  };

  const callDirectly = async ({ key, name }: Recipient, mail: Outgoing, secret?: string) => {
    const sealed = await seal(key, mail, secret);
    if (sealed === undefined) return false;
    const to = nara.contact(name) ?? { name, id: namePrefix + name };
    return (await nara.call(directMail, { sealed }, { to, timeoutMs: directTimeoutMs })).ok;
  };

  /** Anybody can forge an invitation from a Go nara, which would log warnings about unknown messages. */
  const acceptsDirectMail = ({ card, secret }: Friend): boolean =>
    isOnlineHere(nara, card) && (secret === undefined || isInBrowser(card));
  const isInBrowser = (to: Recipient): boolean =>
    nara
      .neighbours()
      .some(({ name, status }) => name === to.name && status.flair.includes(browserBadge));

  const sendRequest = async (
    to: Recipient,
    content: Mail["content"],
  ): Promise<"sent" | "full" | "unreachable"> => {
    const mail = compose(to.key, content);
    if (isOnlineHere(nara, to) && isInBrowser(to) && (await callDirectly(to, mail))) return "sent";
    const sealed = await seal(to.key, mail);
    if (sealed === undefined) return "unreachable";
    const response = await server.request("mail.sendFriendRequest", {
      to: to.key,
      id: mail.id,
      sealed,
    });
    return response.ok ? response.value : "unreachable";
  };

  /** @returns one result for each mail; undefined if the server has not responded */
  const sendToServer = async ({ card, secret }: Friend, batch: readonly Outgoing[]) => {
    const ticket = secret === undefined ? undefined : ticketOf(secret);
    const mails = [];
    for (const mail of batch) {
      const sealed = await seal(card.key, mail, secret);
      // The friend's key is not a point on the curve.
      if (sealed === undefined) return batch.map((): SendResult => "rejected");
      mails.push({
        to: card.key,
        id: mail.id,
        ticket,
        notice: noticeOf[mail.content.type],
        sealed,
      });
    }
    const response = await server.request("mail.send", { mails });
    return response.ok ? response.value : undefined;
  };

  const recordResults = (friendKey: string, batch: Outgoing[], results: readonly SendResult[]) =>
    userData.update((transaction) => {
      const { byId, undelivered } = conversations.with(friendKey);
      for (const [index, { id }] of batch.entries()) {
        const [message, result] = [byId.get(id), results[index]];
        // The receipt can overtake the server's response.
        if (result === undefined || message === undefined || !undelivered.has(message)) continue;
        const previous = attempts.get(id);
        const repeats = previous?.result === result ? previous.repeats + 1 : 0;
        attempts.set(id, { friendKey, result, atMs: clock.monotonicMs(), repeats });
        transaction.set(messageStates, messageRecordId(friendKey, id), result);
      }
    });

  const isDue = (friend: Friend, { id }: Outgoing): boolean => {
    const attempt = attempts.get(id);
    if (attempt === undefined) return true;
    if (isFinal(attempt)) return false;
    const canGoDirectly = attempt.result === "no-mailbox" && acceptsDirectMail(friend);
    const delayMs =
      attempt.result === "sent"
        ? backoff.maxMs
        : backoffMs(backoff, canGoDirectly ? 0 : attempt.repeats);
    return clock.monotonicMs() - attempt.atMs >= delayMs;
  };

  /** The receipts come first, so that letters cannot take the last slots of the mailbox from them. */
  const dueMailFor = (friend: Friend): Outgoing[] => {
    const { key } = friend.card;
    const receipts = chunks([...(owedReceipts.get(key) ?? [])], idsPerReceipt).map((ids) =>
      compose(key, { type: "receipt", ids }),
    );
    const due = [...conversations.with(key).undelivered].filter((mail) => isDue(friend, mail));
    return [...receipts, ...due.sort(compareMessages)];
  };

  /** @returns false if the server has not responded */
  const sendTo = async (friend: Friend, hasServer: boolean): Promise<boolean> => {
    const { card, secret } = friend;
    let isReachable = acceptsDirectMail(friend);
    for (const batch of chunks(dueMailFor(friend), apiLimits.mailsPerRequest)) {
      const results = hasServer
        ? await sendToServer(friend, batch)
        : batch.map((): SendResult => "no-mailbox");
      if (results === undefined) return false;
      await recordResults(card.key, batch, results);
      for (const [index, mail] of batch.entries()) {
        if (isReachable && results[index] === "no-mailbox")
          isReachable = await callDirectly(card, mail, secret);
        // A receipt gets one attempt. If it is lost, the message comes again.
        if (mail.content.type === "receipt")
          for (const id of mail.content.ids) owedReceipts.get(card.key)?.delete(id);
      }
    }
    return true;
  };

  const sendAll = async (): Promise<boolean> => {
    // The own mailbox comes first, so that it accepts the receipts and replies.
    const state = await mailbox.update();
    if (state === "unreachable") return false;
    forgetAttempts(({ friendKey }) => conversations.with(friendKey).undelivered.size === 0);
    if (nara.settings.manners.readOnly) return true;
    for (const friend of listFriends(userData).filter(({ card }) => !isBlocked(userData, card.key)))
      if (!(await sendTo(friend, state !== "none"))) return false;
    return true;
  };
  const task = createBackgroundTask(nara, sendAll, () =>
    attempts.size > 0 ? backoff.firstMs : undefined,
  );

  const forgetAttempts = (matches: (attempt: Attempt) => boolean): void => {
    for (const [id, attempt] of attempts) if (matches(attempt)) attempts.delete(id);
  };

  return {
    /** Sends everything that is due. Failures are retried in the background. */
    flush: task.run,
    sendReceipt(friendKey: string, messageId: string): void {
      owedReceipts.set(friendKey, (owedReceipts.get(friendKey) ?? new Set()).add(messageId));
      void task.run();
    },
    /** Sends a friend request once: directly to a neighbour who responds, and otherwise through the server. */
    sendRequest,
    heardFrom(key: string): void {
      forgetAttempts(({ friendKey, result }) => friendKey === key && result !== "sent");
      // Mail often arrives in bursts, and the receipts for some of these messages may be among it.
      if (conversations.with(key).undelivered.size > 0) nara.after(1000, task.run);
    },
    reconnected: () => forgetAttempts((attempt) => !isFinal(attempt)),
    stop: task.stop,
  };
}

const isFinal = ({ result }: Attempt): boolean => result === "rejected" || result === "erased";

const chunks = <Item>(items: readonly Item[], size: number): Item[][] =>
  Array.from({ length: Math.ceil(items.length / size) }, (_, index) =>
    items.slice(index * size, (index + 1) * size),
  );
