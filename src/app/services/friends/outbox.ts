/**
 * Sends messages and receipts to friends. Delivery is at-least-once: a message is resent until its
 * receipt arrives, and the recipient deduplicates by id. If a friend has no mailbox on the server,
 * mail is sent directly while the friend is online.
 *
 * | last result | next attempt |
 * |---|---|
 * | sent | after an hour or a reconnect, because the server may have lost the mail |
 * | sent-directly | after 30 seconds or a reconnect, or when the friend sends mail |
 * | a limit, such as `full` | with exponential backoff, after a reconnect, or when the friend sends mail |
 * | no-mailbox | as soon as the friend is seen online, and then like `sent-directly`; otherwise like `full` |
 * | rejected | never, because the sender has been told that the message was not delivered |
 * | unconfirmed, erased | only after a restart or when the friend sends mail, in case the friend's allowlist was stale |
 * | a failed request | with backoff, and in a request of its own, so that a bad message cannot block others |
 *
 * The server's refusal says nothing about earlier copies, whose receipt may be lost. A message is
 * therefore `rejected` only if the refused copy was its first, and otherwise `unconfirmed`.
 */

import { msOf } from "../../../nara/base/nanoseconds.ts";
import { err, ok, type Result } from "../../../nara/base/result.ts";
import { backoffMs } from "../../../nara/base/retry.ts";
import { createBackgroundTask } from "../../../nara/runtime/background-task.ts";
import { namePrefix } from "../../../nara/runtime/behaviour.ts";
import { createItemGuard } from "../../../nara/runtime/item-guard.ts";
import { directMail } from "../../base/direct-mail.ts";
import {
  type ApiResult,
  apiLimits,
  awaitsConnection,
  type SendResult,
} from "../../base/server-api.ts";
import {
  deletedFriends,
  type Friend,
  type FriendsContext,
  findFriend,
  isBlocked,
  listFriends,
} from "./contacts.ts";
import {
  type Conversations,
  compareMessages,
  mayAbandon,
  messageRecordId,
  messageStates,
  unsentMark,
} from "./conversations.ts";
import { ticketOf } from "./invitation.ts";
import { type Mail, type NaraCard, newToken, noticeOf } from "./mail.ts";
import type { Mailbox } from "./mailbox.ts";
import { isOnlineHere } from "./remote-friends.ts";

export interface OutboxDeps {
  readonly mailbox: Mailbox;
  readonly conversations: Conversations;
  myCard(): NaraCard;
}

type MailRecipient = Pick<NaraCard, "key" | "name">;
type Outgoing = Pick<Mail, "id" | "atMs" | "sequence" | "content">;
type FriendRequestResult = ApiResult<"mail.sendFriendRequest"> | "unreachable";

/**
 * A friend that has just appeared learns this nara's key only from its howdy, which can take three
 * seconds. The first attempts are spread over a longer time.
 */
const promptAttempts = { max: 3, delayMs: 2000 };

interface Attempt {
  readonly friendKey: string;
  readonly result: SendResult | "unconfirmed" | "sent-directly";
  /** Monotonic milliseconds. */
  readonly atMs: number;
  /** The number of consecutive earlier attempts with the same result. */
  readonly repeats: number;
}

const backoff = { firstMs: 30_000, maxMs: 3_600_000 };
const directTimeoutMs = 5000;
/** Chosen so that a receipt is no larger than a letter may be. */
const idsPerReceipt = 200;

/** Sends mail to friends, and resends it until its receipt arrives. */
export interface MailOutbox {
  /** Sends everything that is due. Failures are retried in the background. */
  flush(): Promise<boolean>;
  /** Queues the receipt for a friend's message. */
  sendReceipt(friendKey: string, messageId: string): void;
  /**
   * Sends a friend request without retries: directly if the recipient is a reachable neighbour,
   * and otherwise through the server.
   */
  sendRequest(to: MailRecipient, content: Mail["content"]): Promise<FriendRequestResult>;
  /** Retries failed deliveries to a friend whose mail has just arrived. */
  heardFrom(key: string): void;
  /** Sends the mail that is waiting for this neighbour, if it is a friend and is reachable. */
  neighbourChanged(key: string): void;
  /** Resets the backoff of all mail that has not failed permanently. */
  reconnected(): void;
  stop(): void;
}

export function createOutbox(nara: FriendsContext, deps: OutboxDeps): MailOutbox {
  const { userData, server, clock } = nara;
  const { mailbox, conversations } = deps;
  /** The last attempt for each undelivered message, by id. */
  const attempts = new Map<string, Attempt>();
  /** The consecutive failures to reach each friend directly, since it was last offline. */
  const directFailures = new Map<string, number>();
  /** The ids of the messages that need a receipt, by the sender's public key. */
  const owedReceipts = new Map<string, Set<string>>();
  const guard = createItemGuard(nara, "outgoing mail");
  /** The ids of the messages whose last request failed. */
  const failed = new Set<string>();

  const compose = (friendKey: string, content: Mail["content"]): Outgoing => ({
    id: newToken(nara.random),
    atMs: msOf(clock.nowNs()),
    sequence: conversations.sequenceOf(friendKey),
    content,
  });

  /**
   * Signs and encrypts mail. The fields are copied explicitly, because a stored message also has
   * local fields that must not be sent.
   */
  const seal = (toKey: string, { id, atMs, sequence, content }: Outgoing, secret?: string) => {
    const mail = { id, atMs, sequence, content, secret, from: deps.myCard() };
    return nara.sealedBox.seal(toKey, JSON.stringify(mail));
  };

  const sendDirectly = async ({ key, name }: MailRecipient, mail: Outgoing, secret?: string) => {
    const sealed = await seal(key, mail, secret);
    if (sealed === undefined) return false;
    const to = nara.contact(name) ?? { name, id: namePrefix + name };
    return (await nara.request(directMail, { sealed }, { to, timeoutMs: directTimeoutMs })).ok;
  };

  const acceptsDirectMail = (to: MailRecipient): boolean =>
    isOnlineHere(nara, to) && nara.supportOf(to.name, directMail) === "supported";

  const sendRequest = async (
    to: MailRecipient,
    content: Mail["content"],
  ): Promise<FriendRequestResult> => {
    const mail = compose(to.key, content);
    if (acceptsDirectMail(to) && (await sendDirectly(to, mail))) return "sent";
    const sealed = await seal(to.key, mail);
    if (sealed === undefined) return "unreachable";
    const response = await server.request("mail.sendFriendRequest", {
      to: to.key,
      id: mail.id,
      sealed,
    });
    return response.ok ? response.value : "unreachable";
  };

  /** Sends a batch to the friend's mailbox. Returns one result per mail. */
  const sendToServer = async (
    { card, secret }: Friend,
    batch: readonly Outgoing[],
  ): Promise<Result<SendResult[]>> => {
    const ticket = secret === undefined ? undefined : ticketOf(secret);
    const mails = [];
    for (const mail of batch) {
      const sealed = await seal(card.key, mail, secret);
      // Encryption fails only if the friend's key is not a valid curve point.
      if (sealed === undefined) return ok(batch.map(() => "rejected"));
      mails.push({
        to: card.key,
        id: mail.id,
        ticket,
        notice: noticeOf[mail.content.type],
        sealed,
      });
    }
    return server.request("mail.send", { mails });
  };

  const recordAttempt = (friendKey: string, id: string, result: Attempt["result"]): void => {
    const previous = attempts.get(id);
    const repeats = previous?.result === result ? previous.repeats + 1 : 0;
    attempts.set(id, { friendKey, result, atMs: clock.monotonicMs(), repeats });
  };

  /**
   * Clears the unsent marks of a batch before it leaves, so that a crash cannot leave a false one.
   * Returns the ids that had a mark.
   */
  const takeUnsentMarks = (friendKey: string, batch: readonly Outgoing[]) =>
    userData.transact(({ setLocal }) => {
      const ids = batch
        .map(({ id }) => id)
        .filter((id) => userData.local.has(unsentMark(friendKey, id)));
      for (const id of ids) setLocal(unsentMark(friendKey, id), undefined);
      return ok(ids);
    });

  const recordResults = (
    friendKey: string,
    batch: readonly Outgoing[],
    results: readonly SendResult[],
    unsentIds: readonly string[],
  ) =>
    userData.update((transaction) => {
      const { byId, undelivered } = conversations.with(friendKey);
      if (results.includes("erased") && !userData.get(deletedFriends, friendKey))
        transaction.set(deletedFriends, friendKey, true);
      for (const [index, { id }] of batch.entries()) {
        const [message, result] = [byId.get(id), results[index]];
        // The receipt can arrive before the server's response.
        if (result === undefined || message === undefined || !undelivered.has(message)) continue;
        // A stored state means that another device has sent a copy.
        const isFirstCopy =
          unsentIds.includes(id) && conversations.stateOf(friendKey, message) === "pending";
        const mayStillArrive = !isFirstCopy || !mayAbandon(message);
        const state = result === "rejected" && mayStillArrive ? "unconfirmed" : result;
        recordAttempt(friendKey, id, state);
        transaction.set(messageStates, messageRecordId(friendKey, id), state);
      }
    });

  const isDue = (friend: Friend, { id }: Outgoing): boolean => {
    const attempt = attempts.get(id);
    if (attempt === undefined) return true;
    if (isFinal(attempt)) return false;
    const canGoDirectly =
      attempt.result === "sent-directly" ||
      (attempt.result === "no-mailbox" && acceptsDirectMail(friend.card));
    const delayMs =
      attempt.result === "sent"
        ? backoff.maxMs
        : backoffMs(backoff, canGoDirectly ? 0 : attempt.repeats);
    return clock.monotonicMs() - attempt.atMs >= delayMs;
  };

  /**
   * Returns the mail that is due for a friend. Receipts come first, so that letters cannot take the
   * last free slots of the mailbox.
   */
  const dueMailFor = (friend: Friend): Outgoing[] => {
    const { key } = friend.card;
    const receipts = chunks([...(owedReceipts.get(key) ?? [])], idsPerReceipt).map((ids) =>
      compose(key, { type: "receipt", ids }),
    );
    const due = [...conversations.with(key).undelivered].filter((mail) => isDue(friend, mail));
    return [...receipts, ...due.sort(compareMessages)];
  };

  /** Sends the mail that waits for a friend without a mailbox. */
  const sendWaiting = (key: string): void => {
    const isWaiting = ({ friendKey, result }: Attempt): boolean =>
      friendKey === key && result === "no-mailbox";
    if (![...attempts.values()].some(isWaiting) && !owedReceipts.get(key)?.size) return;
    forgetAttempts(isWaiting);
    void task.run();
  };

  const recordDirectResult = (key: string, mail: Outgoing, isDelivered: boolean): void => {
    if (isDelivered) {
      directFailures.delete(key);
      if (mail.content.type !== "receipt") recordAttempt(key, mail.id, "sent-directly");
      return;
    }
    const failures = (directFailures.get(key) ?? 0) + 1;
    directFailures.set(key, failures);
    if (failures < promptAttempts.max) nara.after(promptAttempts.delayMs, () => sendWaiting(key));
  };

  /**
   * A receipt is sent only once. If it is lost, the friend resends the message, which triggers a
   * new receipt.
   */
  const clearOwedReceipts = (key: string, { content }: Outgoing): void => {
    if (content.type === "receipt") for (const id of content.ids) owedReceipts.get(key)?.delete(id);
  };

  /** Groups mail into requests. Mail whose last request failed comes last, and goes alone. */
  const toBatches = (due: readonly Outgoing[]): Outgoing[][] => {
    const others = due.filter(({ id }) => !failed.has(id));
    const retried = due.filter(({ id }) => failed.has(id));
    return [...chunks(others, apiLimits.mailsPerRequest), ...chunks(retried, 1)];
  };

  /** Sends all due mail to one friend. Returns false if a request to the server failed. */
  const sendTo = async (friend: Friend, hasServer: boolean): Promise<boolean> => {
    const { card, secret } = friend;
    let isResponding = true;
    const sendBatch = async (batch: Outgoing[]): Promise<Result<unknown>> => {
      const unsentIds = await takeUnsentMarks(card.key, batch);
      if (!unsentIds.ok) return err("its state cannot be saved");
      const response = hasServer
        ? await sendToServer(friend, batch)
        : ok(batch.map((): SendResult => "no-mailbox"));
      if (!response.ok) return response;
      const results = response.value;
      await recordResults(card.key, batch, results, unsentIds.value);
      for (const [index, mail] of batch.entries()) {
        if (results[index] === "no-mailbox") {
          if (!isResponding || !acceptsDirectMail(card)) continue;
          isResponding = await sendDirectly(card, mail, secret);
          recordDirectResult(card.key, mail, isResponding);
        }
        clearOwedReceipts(card.key, mail);
      }
      return response;
    };

    let isComplete = true;
    for (const batch of toBatches(dueMailFor(friend))) {
      if (awaitsConnection(server.state())) return false;
      const ids = batch.filter(({ content }) => content.type !== "receipt").map(({ id }) => id);
      const isSent = await guard.attempt(ids[0] ?? card.key, () => sendBatch(batch));
      for (const id of ids) {
        if (isSent) failed.delete(id);
        else failed.add(id);
      }
      isComplete &&= isSent;
    }
    return isComplete;
  };

  const sendAll = async (): Promise<boolean> => {
    // Update this nara's own mailbox first, so that it accepts the receipts and replies.
    const state = await mailbox.update();
    if (state === "unreachable") return false;
    forgetAttempts(({ friendKey }) => conversations.with(friendKey).undelivered.size === 0);
    if (nara.settings.preferences.readOnly) return true;
    let isComplete = true;
    for (const friend of listFriends(userData).filter(({ card }) => !isBlocked(userData, card.key)))
      if (!(await sendTo(friend, state !== "none"))) isComplete = false;
    return isComplete;
  };
  const task = createBackgroundTask(nara, sendAll, () =>
    attempts.size > 0 ? backoff.firstMs : undefined,
  );

  const forgetAttempts = (matches: (attempt: Attempt) => boolean): void => {
    for (const [id, attempt] of attempts) if (matches(attempt)) attempts.delete(id);
  };

  return {
    flush: task.run,
    sendReceipt(friendKey: string, messageId: string): void {
      owedReceipts.set(friendKey, (owedReceipts.get(friendKey) ?? new Set()).add(messageId));
      void task.run();
    },
    sendRequest: (to, content) => sendRequest(to, content).catch(() => "unreachable"),
    heardFrom(key: string): void {
      forgetAttempts(({ friendKey, result }) => friendKey === key && result !== "sent");
      // Wait a second before resending, because mail often arrives in bursts that may include the
      // missing receipts.
      if (conversations.with(key).undelivered.size > 0) nara.after(1000, task.run);
    },
    neighbourChanged(key: string): void {
      const friend = findFriend(userData, key);
      const isReachable = friend !== undefined && acceptsDirectMail(friend.card);
      if (!isReachable) directFailures.delete(key);
      else if (!directFailures.has(key)) sendWaiting(key);
    },
    reconnected: () => forgetAttempts((attempt) => !isFinal(attempt)),
    stop: task.stop,
  };
}

const isFinal = ({ result }: Attempt): boolean =>
  result === "rejected" || result === "unconfirmed" || result === "erased";

const chunks = <Item>(items: readonly Item[], size: number): Item[][] =>
  Array.from({ length: Math.ceil(items.length / size) }, (_, index) =>
    items.slice(index * size, (index + 1) * size),
  );
