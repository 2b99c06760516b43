/**
 * Stores sealed mail until its recipient acknowledges it (docs/explanation/friends.md).
 *
 * - A mailbox belongs to a public key. Only the senders that it lists, and the holders of its tickets, can write to it.
 * - The key of a mail is `RECIPIENT SENDER ID`. The last two are its slot.
 * - Friend requests need no mailbox. Their key is `RECIPIENT request SENDER ID`, so they admit no other mail.
 * - The stored formats are those of version 0.2, whose entries therefore need no migration.
 */

import * as v from "valibot";
import { msOf } from "../../nara/base/nanoseconds.ts";
import { accept, refuse } from "../../nara/base/outcome.ts";
import type { Cancel, Clock } from "../../nara/base/ports.ts";
import { backoffMs } from "../../nara/base/retry.ts";
import {
  type ApiMethod,
  type ApiParams,
  type ApiResult,
  apiLimits,
  type Notice,
  type SendResult,
} from "../../nara/base/server-api.ts";
import { limits } from "../base/limits.ts";
import type { Bus } from "../cluster/bus.ts";
import type { NaraSet } from "../erasure/purge.ts";
import { dayOf, growthOf } from "../store/capacity.ts";
import {
  createKeyQueues,
  decodeJson,
  encodeJson,
  type Store,
  tables,
  type WriteResult,
} from "../store/store.ts";
import {
  type ApiCaller,
  type ApiHandlers,
  type Correspondent,
  currentMonth,
  type Register,
  responseTo,
} from "./handler.ts";

export interface UnseenMail {
  readonly to: Correspondent;
  /** Ticket holders have no key here. They could be Sybil identities, so they all count as one sender. */
  readonly from: { readonly name: string; readonly key?: string };
  readonly notice: Notice;
  /** The rate limit of the sender's client IP. */
  readonly mayRequest: ApiCaller["mayRequest"];
  /** The push subscription that version 0.2 stored in the mailbox, until its owner updates that. It is unvalidated. */
  readonly legacyPush?: string | undefined;
}

export interface MailDeps {
  /** The key that has proven this name. */
  ownerOf(name: string): Promise<string | undefined>;
  readonly store: Store;
  readonly clock: Pick<Clock, "nowNs">;
  readonly notifications: Pick<MailNotifications, "send">;
  readonly register: Register;
  readonly refusesFriendRequests?: boolean | undefined;
  readonly erasures: Pick<NaraSet, "hasKey">;
  /** Called for new mail while its recipient is away. It must not reject. */
  readonly notify?: ((mail: UnseenMail) => Promise<unknown>) | undefined;
}

const keys = v.nullish(v.array(v.string()), []);
const ticketSchema = v.object({
  ticket: v.string(),
  expires_ms: v.number(),
  refused: keys,
  encrypted: v.optional(v.string()),
});
const mailboxSchema = v.object({
  name: v.string(),
  mailbox: v.object({
    senders: keys,
    muted: keys,
    tickets: v.nullish(v.array(ticketSchema), []),
    push: v.optional(v.string()),
  }),
});
type StoredMailbox = v.InferOutput<typeof mailboxSchema>;
const mailSchema = v.object({ slot: v.string(), sealed: v.string(), left_ms: v.number() });
type OutgoingMail = ApiParams<"mail.send">["mails"][number];

export function createMailHandlers(
  deps: MailDeps,
): ApiHandlers<Extract<ApiMethod, `mail${string}` | "invitation.read">> {
  const { store, clock, notifications } = deps;
  const mailboxes = store.table(tables.mailboxes);
  const mails = store.table(tables.mail);
  /** A mutex for each mailbox, because its content is counted before it is changed. */
  const { inOrder } = createKeyQueues();

  const storeMail = async (
    caller: ApiCaller,
    { to, id, ticket, sealed }: OutgoingMail,
    { mailbox }: StoredMailbox,
  ): Promise<WriteResult | "rejected"> => {
    const nowMs = msOf(clock.nowNs());
    const sender = caller.key;
    if (mailbox.muted.includes(sender)) return "rejected";
    const listed = new Set(mailbox.senders);
    const hasTicket = mailbox.tickets.some(
      (held) => held.ticket === ticket && held.expires_ms > nowMs && !held.refused.includes(sender),
    );
    const slot = `${sender} ${id}`;
    const waiting = await mails.list(`${to} `);
    const waitingFrom = waiting.map((key) => key.split(" ")[1] ?? "");
    // A sender who used the invitation before it expired may send more mail while the first one is still unread.
    if (!listed.has(sender) && !hasTicket && !waitingFrom.includes(sender)) return "rejected";
    if (waiting.includes(`${to} ${slot}`)) return "exists";
    const isFull =
      waiting.length >= limits.post.mailbox ||
      waitingFrom.filter((key) => key === sender).length >= limits.post.sender ||
      (!listed.has(sender) &&
        waitingFrom.filter((key) => !listed.has(key)).length >= limits.post.invited);
    return isFull ? "full" : writeMail(caller, to, slot, sealed);
  };

  const storeFriendRequest = async (
    caller: ApiCaller,
    { to, id, sealed }: ApiParams<"mail.sendFriendRequest">,
  ): Promise<WriteResult> => {
    const slot = `request ${caller.key} ${id}`;
    const waiting = (await mails.list(`${to} `)).filter((key) => key.startsWith(`${to} request `));
    if (waiting.includes(`${to} ${slot}`)) return "exists";
    const earlier = waiting.find((key) => key.includes(` ${caller.key} `));
    if (earlier === undefined && waiting.length >= limits.post.friendRequests) return "full";
    if (earlier !== undefined && !(await deleteMail(caller, earlier))) return "failed";
    return writeMail(caller, to, slot, sealed);
  };

  const writeMail = ({ quota }: ApiCaller, to: string, slot: string, sealed: string) => {
    const value = encodeJson({ slot, sealed, left_ms: msOf(clock.nowNs()) });
    return quota.write("mail", growthOf(undefined, value), () =>
      mails.create(`${to} ${slot}`, value),
    );
  };

  const announce = async (to: string, unseen: UnseenMail | undefined): Promise<void> => {
    const isFocused = await notifications.send(to);
    if (!isFocused && unseen !== undefined) await deps.notify?.(unseen);
  };

  /** Resolves with whether the mail is gone. */
  const deleteMail = async ({ quota }: ApiCaller, key: string): Promise<boolean> => {
    const stored = await mails.get(key);
    if (!(await mails.delete(key))) return stored === undefined;
    // The recipient's IP gets the refund. Each letter is answered by a receipt, so both sides stay balanced.
    const mail = decodeJson(mailSchema, stored);
    if (stored && mail && dayOf(mail.left_ms) === dayOf(msOf(clock.nowNs())))
      quota.refund("mail", growthOf(undefined, stored));
    return true;
  };

  return {
    async "mailbox.update"({ senders, muted, tickets: current }, caller) {
      const { key, name, quota } = caller;
      const tickets = current.map(({ ticket, expiresAtMs, revoked, encrypted }) => ({
        ticket,
        expires_ms: expiresAtMs,
        refused: revoked,
        encrypted,
      }));
      // The value changes once a month, so that an otherwise identical update renews the entry.
      const month = currentMonth(clock);
      const value = encodeJson({ name, month, mailbox: { senders, tickets, muted } });
      const result = await inOrder(key, async () => {
        const stored = await mailboxes.get(key);
        if (stored !== undefined && Buffer.compare(stored, value) === 0) return "stored";
        return quota.write("mailboxes", growthOf(stored, value), () => mailboxes.put(key, value));
      });
      if (result === "stored") deps.register(caller);
      return responseTo(result);
    },

    async "mail.send"(params, caller) {
      const results: SendResult[] = [];
      const recipients = new Map<string, UnseenMail | undefined>();
      for (const mail of params.mails) {
        const stored = await mailboxes.get(mail.to);
        if (!caller.mayRequest(costOf(stored))) break;
        if (deps.erasures.hasKey(mail.to)) {
          results.push("erased");
          continue;
        }
        const mailbox = decodeJson(mailboxSchema, stored);
        const result = mailbox && (await inOrder(mail.to, () => storeMail(caller, mail, mailbox)));
        if (result === "failed") break;
        const isSent = result === "stored" || result === "exists";
        results.push(isSent ? "sent" : (result ?? "no-mailbox"));
        // A duplicate is announced too, because the server that stored it may have failed before it did so.
        const unseen =
          mailbox && result === "stored" ? toUnseenMail(caller, mail, mailbox) : undefined;
        if (isSent) recipients.set(mail.to, recipients.get(mail.to) ?? unseen);
      }
      for (const [to, unseen] of recipients) caller.waitUntil(announce(to, unseen));
      return results.length === params.mails.length ? accept(results) : refuse("unavailable");
    },

    async "mail.sendFriendRequest"(request, caller) {
      if (deps.refusesFriendRequests) return refuse("unsupported");
      if (!caller.mayRequest(limits.cost.lookUp)) return refuse("unavailable");
      const result = await inOrder(request.to, () => storeFriendRequest(caller, request));
      if (result === "failed") return refuse("unavailable");
      if (result === "full") return accept("full");
      caller.waitUntil(notifications.send(request.to));
      return accept("sent");
    },

    async "invitation.read"({ name, ticket }, caller) {
      const key = await deps.ownerOf(name);
      const stored = key === undefined ? undefined : await mailboxes.get(key);
      if (!caller.mayRequest(limits.cost.lookUp + costOf(stored))) return refuse("unavailable");
      const held = decodeJson(mailboxSchema, stored)?.mailbox.tickets.find(
        (other) => other.ticket === ticket && other.expires_ms > msOf(clock.nowNs()),
      );
      return accept(held?.encrypted ?? null);
    },

    async "mail.fetch"({ skip }, { key: owner }) {
      const skipped = new Set(skip.map((slot) => `${owner} ${slot}`));
      const page: ApiResult<"mail.fetch"> = [];
      for (const key of await mails.list(`${owner} `)) {
        const mail = skipped.has(key) ? undefined : decodeJson(mailSchema, await mails.get(key));
        if (mail) page.push({ slot: mail.slot, sealed: mail.sealed, receivedAtMs: mail.left_ms });
        if (page.length === apiLimits.mailsPerRequest) break;
      }
      return accept(page);
    },

    async "mail.acknowledge"({ slots }, caller) {
      if (!caller.mayRequest(slots.length)) return refuse("unavailable");
      for (const slot of slots)
        if (!(await deleteMail(caller, `${caller.key} ${slot}`))) return refuse("unavailable");
      return accept({});
    },
  };
}

/** Parsing a large mailbox counts as several requests. */
const costOf = (mailbox: Uint8Array | undefined): number =>
  1 + (mailbox?.length ?? 0) / limits.api.perRequestBytes;

/** Returns undefined if the mail must not cause a push notification. */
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
    legacyPush: mailbox.push || undefined,
  };
}

type MailNotifications = ReturnType<typeof createMailNotifications>;

const timeoutMs = 5000;
/** During a failover of the bus, a connected nara looks like an absent one, so every miss is retried. */
const backoff = { firstMs: 1000, maxRetries: 6 };
const subjectOf = (key: string): string => `mail for ${key}`;

/** Tells a connected nara that it has new mail, over the bus, at whichever server its tunnel is. */
export function createMailNotifications(bus: Bus, clock: Pick<Clock, "after">) {
  /** At most one timer for each recipient. */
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
    if (attempt === backoff.maxRetries || isStopped || retries.size >= limits.server.remembered)
      return false;
    cancelRetry(key);
    retries.set(
      key,
      clock.after(backoffMs(backoff, attempt), () => void send(key, attempt + 1)),
    );
    return false;
  };

  return {
    /** Resolves after the first attempt, with whether the user is looking at the nara. */
    send: (key: string) => send(key, 0),
    /** @param deliver resolves with the focus flag, or undefined if the nara did not respond */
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
