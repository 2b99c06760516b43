/**
 * The mail handlers of the server API. The server stores end-to-end encrypted mail until its
 * recipient acknowledges it (docs/explanation/friends.md).
 *
 * - A mailbox is the access list of a public key. It admits the senders that it lists, and the
 *   holders of a ticket, which is a token derived from an invitation.
 * - Mail is stored under the key `RECIPIENT SENDER ID`. The part after the recipient is called its
 *   slot.
 * - Friend requests need no mailbox. They are stored under `RECIPIENT request SENDER ID`, so that a
 *   pending request does not entitle its sender to send mail.
 * - Mail from a blocked nara stays stored, but is not delivered until an unblock.
 */

import * as v from "valibot";
import { type MailLimit, maxFriends } from "../../app/base/mail-limits.ts";
import {
  type ApiMethod,
  type ApiParams,
  type ApiResult,
  apiLimits,
  type SendResult,
} from "../../app/base/server-api.ts";
import { memoize } from "../../nara/base/bounded-map.ts";
import { msOf } from "../../nara/base/nanoseconds.ts";
import type { Cancel, Clock } from "../../nara/base/ports.ts";
import { err, ok } from "../../nara/base/result.ts";
import { backoffMs } from "../../nara/base/retry.ts";
import type { Blocklist } from "../../relay/admission/blocklist.ts";
import type { PushPayload } from "../../shared/server-contract.ts";
import type { Door } from "../access/door.ts";
import { limits } from "../base/limits.ts";
import type { Bus } from "../cluster/bus.ts";
import type { NaraSet } from "../erasure/tombstones.ts";
import { dayOf, growthOf } from "../store/capacity.ts";
import { ignoreStoreError, onStoreError } from "../store/failures.ts";
import {
  createKeyQueues,
  decodeEntry,
  decodeJson,
  encodeJson,
  type Store,
  type WriteResult,
} from "../store/store.ts";
import { tables } from "../store/tables.ts";
import {
  type ApiCaller,
  type ApiHandlers,
  currentMonth,
  type RenewRegistration,
  type SetAsideDeps,
  setAside,
  toWriteResponse,
  type VerifiedNara,
} from "./handler.ts";

/** New mail that may warrant a push notification. */
export interface UnseenMail {
  readonly to: VerifiedNara;
  /**
   * `key` is omitted if the sender is not a friend yet. Notifications are throttled per key, and
   * such senders could be Sybil identities, so they all count as one sender.
   */
  readonly from: { readonly name: string; readonly key?: string };
  readonly notice: PushPayload["notice"];
  /** The rate limit of the sender's client IP. */
  readonly mayRequest: ApiCaller["mayRequest"];
  /** Returns whether the sender has been blocked or erased by now. */
  isSenderRemoved?(): boolean;
  /** Asks the recipient's nara whether a page has the focus by now. */
  isFocused?(): Promise<boolean>;
}

export interface MailDeps extends SetAsideDeps {
  /** Returns the public key that has proven ownership of a name. */
  ownerOf(name: string): Promise<string | undefined>;
  readonly store: Store;
  readonly clock: Pick<Clock, "nowNs">;
  readonly notifications: Pick<MailNotifications, "send">;
  readonly renewRegistration: RenewRegistration;
  readonly rejectsFriendRequests?: boolean | undefined;
  /** The members of a closed village are no strangers to each other. */
  readonly door?: Pick<Door, "passOf"> | undefined;
  readonly erasures: Pick<NaraSet, "hasKey">;
  readonly blocklist: Pick<Blocklist, "hasNara">;
  /** Called for new mail unless the recipient's page has the focus. It must not reject. */
  readonly notify?: ((mail: UnseenMail) => Promise<unknown>) | undefined;
}

const keys = v.array(v.string());
const ticketSchema = v.object({
  ticket: v.string(),
  expires_ms: v.number(),
  refused: keys,
  encrypted: v.optional(v.string()),
});
const mailboxSchema = v.object({
  name: v.string(),
  is_restored: v.optional(v.boolean()),
  mailbox: v.object({
    senders: keys,
    muted: keys,
    tickets: v.array(ticketSchema),
  }),
});
type StoredMailbox = v.InferOutput<typeof mailboxSchema>;
const decodeMailbox = (stored: Uint8Array | undefined) =>
  decodeEntry(tables.mailboxes, mailboxSchema, stored);

/**
 * Marks a mailbox from a backup until its owner's next update. Its lists may be out of date, so it
 * gives no final refusal, after which a friend would stop sending.
 */
export function markMailboxRestored(stored: Uint8Array): Uint8Array {
  const mailbox = decodeJson(v.looseObject({}), stored);
  return mailbox === undefined ? stored : encodeJson({ ...mailbox, is_restored: true });
}

const mailSchema = v.object({ slot: v.string(), sealed: v.string(), left_ms: v.number() });
type OutgoingMail = ApiParams<"mail.send">["mails"][number];

export function createMailHandlers(
  deps: MailDeps,
): ApiHandlers<Extract<ApiMethod, `mail${string}` | "invitation.read">> {
  const { store, clock, notifications } = deps;
  const mailboxes = store.table(tables.mailboxes);
  const mails = store.table(tables.mail);
  /** A mutex per mailbox, because the pending mail is counted before more is added. */
  const { enqueue } = createKeyQueues();

  const readMail = async (key: string) =>
    decodeEntry(tables.mail, mailSchema, await mails.get(key));
  const encodeMail = (slot: string, sealed: string) =>
    encodeJson({ slot, sealed, left_ms: msOf(clock.nowNs()) });

  /** Handles mail that is already pending. It replaces a stored copy that cannot be read. */
  const storeDuplicate = (to: string, slot: string, sealed: string): Promise<WriteResult> =>
    readMail(`${to} ${slot}`).then(
      () => "exists",
      onStoreError(() => mails.put(`${to} ${slot}`, encodeMail(slot, sealed))),
    );

  const storeMail = async (
    caller: ApiCaller,
    { to, id, ticket, sealed }: OutgoingMail,
    { mailbox }: StoredMailbox,
  ): Promise<WriteResult | MailLimit | "rejected" | "erased"> => {
    const nowMs = msOf(clock.nowNs());
    const sender = caller.key;
    if (mailbox.muted.includes(sender)) return "rejected";
    const listed = new Set(mailbox.senders);
    const hasTicket = mailbox.tickets.some(
      (invitation) =>
        invitation.ticket === ticket &&
        invitation.expires_ms > nowMs &&
        !invitation.refused.includes(sender),
    );
    const slot = `${sender} ${id}`;
    const pending = await mails.list(`${to} `);
    const pendingSenders = pending.map((key) => key.split(" ")[1] ?? "");
    // A sender who used an invitation before it expired may keep sending while any of their mail is
    // still pending.
    if (!listed.has(sender) && !hasTicket && !pendingSenders.includes(sender)) return "rejected";
    if (pending.includes(`${to} ${slot}`)) return storeDuplicate(to, slot, sealed);
    // Whoever has mail pending will become a friend when the recipient fetches it.
    const friends = new Set([...listed, ...pendingSenders.filter((key) => key !== "request")]);
    if (!friends.has(sender) && friends.size >= maxFriends) return "too-many-friends";
    const isFull =
      pending.length >= limits.mail.mailbox ||
      pendingSenders.filter((key) => key === sender).length >= limits.mail.sender ||
      (!listed.has(sender) &&
        pendingSenders.filter((key) => !listed.has(key)).length >= limits.mail.invited);
    return isFull ? "full" : writeMail(caller, to, slot, sealed);
  };

  const storeFriendRequest = async (
    caller: ApiCaller,
    { to, id, sealed }: ApiParams<"mail.sendFriendRequest">,
  ): Promise<WriteResult | "quota" | "server-full" | "erased"> => {
    const slot = `request ${caller.key} ${id}`;
    const pending = (await mails.list(`${to} `)).filter((key) => key.startsWith(`${to} request `));
    if (pending.includes(`${to} ${slot}`)) return storeDuplicate(to, slot, sealed);
    const earlier = pending.find((key) => key.includes(` ${caller.key} `));
    if (earlier === undefined && pending.length >= limits.mail.friendRequests) return "full";
    if (earlier !== undefined) await deleteMail(caller, earlier);
    return writeMail(caller, to, slot, sealed);
  };

  const writeMail = async ({ quota }: ApiCaller, to: string, slot: string, sealed: string) => {
    const value = encodeMail(slot, sealed);
    // The store would discard mail for an erased key, but report it as stored.
    if (deps.erasures.hasKey(to)) return "erased";
    let limit: "quota" | "server-full" = "quota";
    const result = await quota.write("mail", growthOf(undefined, value), () => {
      limit = "server-full";
      return mails.create(`${to} ${slot}`, value);
    });
    return result === "full" ? limit : result;
  };

  /** A block may name only the sender's name, which its own mailbox holds. */
  const isFromBlocked = async (sender: string): Promise<boolean> => {
    const mailbox = await mailboxes.get(sender).then(decodeMailbox).catch(ignoreStoreError);
    return deps.blocklist.hasNara(sender, mailbox?.name ?? sender);
  };

  const announce = async (
    { name, key }: VerifiedNara,
    to: string,
    unseen: UnseenMail | undefined,
  ): Promise<void> => {
    const isSenderRemoved = () => deps.blocklist.hasNara(name, key) || deps.erasures.hasKey(key);
    const isFocused = () => notifications.send(to);
    if (!(await isFocused()) && unseen !== undefined)
      await deps.notify?.({ ...unseen, isFocused, isSenderRemoved });
  };

  const deleteMail = async ({ quota }: ApiCaller, key: string): Promise<void> => {
    // The value only determines the refund, so unreadable mail can be deleted too.
    const stored = await mails.get(key).catch(ignoreStoreError);
    if (!(await mails.delete(key)) || stored === undefined) return;
    // Refund the daily write quota. The refund goes to the recipient's IP, although the sender's IP
    // was charged. This evens out, because the recipient answers every letter with a receipt, whose
    // deletion refunds the sender's IP.
    const mail = decodeJson(mailSchema, stored);
    if (mail && dayOf(mail.left_ms) === dayOf(msOf(clock.nowNs())))
      quota.refund("mail", growthOf(undefined, stored));
  };

  return {
    async "mailbox.update"({ mode, senders, muted, tickets: current }, caller) {
      const { key, name, quota } = caller;
      const tickets = current.map(({ ticket, expiresAtMs, revoked, encrypted }) => ({
        ticket,
        expires_ms: expiresAtMs,
        refused: revoked,
        encrypted,
      }));
      // The value changes once a month, so that an otherwise identical update renews the entry.
      const month = currentMonth(clock);
      const lists = { senders, tickets, muted };
      const result = await enqueue(key, async () => {
        const reading = mailboxes.get(key);
        // A replacement does not depend on the stored lists, so it repairs an unreadable mailbox.
        const stored = await (mode === "merge" ? reading : reading.catch(ignoreStoreError));
        const earlier = mode === "merge" ? decodeMailbox(stored)?.mailbox : undefined;
        const value = encodeJson({
          name,
          month,
          mailbox: earlier ? mergeLists(earlier, lists) : lists,
        });
        if (stored !== undefined && Buffer.compare(stored, value) === 0) return "stored";
        return quota.write("mailboxes", growthOf(stored, value), () => mailboxes.put(key, value));
      });
      if (result === "stored") deps.renewRegistration(caller);
      return toWriteResponse(result);
    },

    async "mail.send"(params, caller) {
      const recipients = new Map<string, UnseenMail | undefined>();
      const sendOne = async (mail: OutgoingMail): Promise<SendResult | "failed" | "throttled"> => {
        const stored = await mailboxes.get(mail.to);
        if (!caller.mayRequest(costOf(stored))) return "throttled";
        if (deps.erasures.hasKey(mail.to)) return "erased";
        const mailbox = decodeMailbox(stored);
        if (mailbox === undefined) return "no-mailbox";
        const result = await enqueue(mail.to, () => storeMail(caller, mail, mailbox));
        if (result === "rejected" && mailbox.is_restored) return "no-mailbox";
        if (result !== "stored" && result !== "exists") return result;
        // Send a notification for duplicate mail too, because the server that stored the original
        // may have crashed before notifying.
        const unseen = result === "stored" ? toUnseenMail(caller, mail, mailbox) : undefined;
        recipients.set(mail.to, recipients.get(mail.to) ?? unseen);
        return "sent";
      };
      const results: SendResult[] = [];
      for (const mail of params.mails) {
        const result = await sendOne(mail).catch(setAside(deps, "mail", "failed"));
        if (result === "throttled") break;
        if (result !== "failed") results.push(result);
      }
      for (const [to, unseen] of recipients) caller.waitUntil(announce(caller, to, unseen));
      return results.length === params.mails.length ? ok(results) : err("unavailable");
    },

    async "mail.sendFriendRequest"(request, caller) {
      if (deps.rejectsFriendRequests && !(await deps.door?.passOf(caller.village, request.to)))
        return err("unsupported");
      if (!caller.mayRequest(limits.cost.lookUp)) return err("unavailable");
      const result = await enqueue(request.to, () => storeFriendRequest(caller, request));
      if (result === "failed") return err("unavailable");
      if (result !== "stored" && result !== "exists") return ok(result);
      caller.waitUntil(notifications.send(request.to));
      return ok("sent");
    },

    async "invitation.read"({ name, ticket }, caller) {
      const key = await deps.ownerOf(name);
      const isHidden = key === undefined || deps.blocklist.hasNara(name, key);
      const stored = isHidden ? undefined : await mailboxes.get(key);
      if (!caller.mayRequest(limits.cost.lookUp + costOf(stored))) return err("unavailable");
      const invitation = decodeMailbox(stored)?.mailbox.tickets.find(
        (candidate) => candidate.ticket === ticket && candidate.expires_ms > msOf(clock.nowNs()),
      );
      return ok(invitation?.encrypted ?? null);
    },

    async "mail.fetch"({ skip }, { key: owner }) {
      const skipped = new Set(skip);
      const isBlocked = memoize(limits.mail.mailbox, isFromBlocked);
      const page: ApiResult<"mail.fetch"> = [];
      for (const key of await mails.list(`${owner} `)) {
        const slot = key.slice(owner.length + 1);
        if (skipped.has(slot) || (await isBlocked(slot.split(" ").at(-2) ?? ""))) continue;
        const item = await readMail(key).then(
          (mail) => mail && { slot, sealed: mail.sealed, receivedAtMs: mail.left_ms },
          setAside(deps, "mail", { unreadable: slot }),
        );
        if (item !== undefined) page.push(item);
        if (page.length === apiLimits.mailsPerRequest) break;
      }
      return ok(page);
    },

    async "mail.acknowledge"({ slots }, caller) {
      if (!caller.mayRequest(slots.length)) return err("unavailable");
      const deletions = [];
      for (const slot of slots)
        deletions.push(
          await deleteMail(caller, `${caller.key} ${slot}`).catch(setAside(deps, "mail", "failed")),
        );
      return deletions.includes("failed") ? err("unavailable") : ok({});
    },
  };
}

type AccessLists = StoredMailbox["mailbox"];

/** Adds the earlier senders and tickets that the current lists do not mention, up to the limits. */
function mergeLists(earlier: AccessLists, current: AccessLists): AccessLists {
  const isUnlisted = (key: string): boolean => !current.senders.includes(key);
  const tickets = earlier.tickets.filter(({ ticket }) =>
    current.tickets.every((other) => other.ticket !== ticket),
  );
  return {
    senders: [...current.senders, ...earlier.senders.filter(isUnlisted)].slice(
      0,
      apiLimits.senders,
    ),
    tickets: [...current.tickets, ...tickets].slice(0, apiLimits.tickets),
    muted: [...current.muted, ...earlier.muted.filter(isUnlisted)].slice(0, apiLimits.senders),
  };
}

/** Returns the rate limit weight of reading a mailbox, which grows with its size. */
const costOf = (mailbox: Uint8Array | undefined): number =>
  1 + (mailbox?.length ?? 0) / limits.api.perRequestBytes;

/**
 * Returns the data for a push notification, or undefined if the sender has not requested a
 * notification.
 */
function toUnseenMail(
  { name, key, mayRequest }: ApiCaller,
  { to, notice }: OutgoingMail,
  { name: recipient, mailbox }: StoredMailbox,
): UnseenMail | undefined {
  if (notice === undefined) return undefined;
  const isFriend = mailbox.senders.includes(key);
  return {
    to: { key: to, name: recipient },
    from: isFriend ? { name, key } : { name },
    notice: isFriend ? notice : "accepted",
    mayRequest,
  };
}

export type MailNotifications = ReturnType<typeof createMailNotifications>;

const timeoutMs = 5000;
/**
 * Every failed new-mail notification is retried, because a connected nara appears to be offline
 * during a bus failover.
 */
const backoff = { firstMs: 1000, maxRetries: 6 };
const subjectOf = (key: string): string => `mail for ${key}`;

/**
 * Sends new-mail notifications over the bus, so that they reach a nara on whichever server it is
 * connected to.
 */
export function createMailNotifications(bus: Bus, clock: Pick<Clock, "after">) {
  /** The retry timers, at most one per recipient. */
  const retries = new Map<string, Cancel>();
  let isStopped = false;

  const cancelRetry = (key: string): void => {
    retries.get(key)?.();
    retries.delete(key);
  };
  const send = async (key: string, attempt: number): Promise<boolean> => {
    cancelRetry(key);
    const response = await bus.request(subjectOf(key), new Uint8Array(), timeoutMs);
    if (response.ok) return response.value[0] === 1;
    if (attempt === backoff.maxRetries || isStopped || retries.size >= limits.server.cacheEntries)
      return false;
    cancelRetry(key);
    retries.set(
      key,
      clock.after(backoffMs(backoff, attempt), () => void send(key, attempt + 1)),
    );
    return false;
  };

  return {
    /**
     * Notifies a recipient. Resolves after the first attempt, with whether the recipient's page has
     * the focus.
     */
    send: (key: string) => send(key, 0),
    /**
     * Subscribes to a nara's notifications.
     * @param deliver resolves with whether the page has the focus, or with undefined if the nara
     *   did not respond
     */
    subscribe: (key: string, deliver: () => Promise<boolean | undefined>) =>
      bus.subscribe(subjectOf(key), async () => {
        const isFocused = await deliver();
        return isFocused === undefined ? undefined : Uint8Array.of(Number(isFocused));
      }),
    stop() {
      isStopped = true;
      for (const key of retries.keys()) cancelRetry(key);
    },
  };
}
