/**
 * The RPC API between a nara and its own server (docs/reference/tunnel.md §6). Requests travel
 * through the nara's WebSocket tunnel, whose handshake authenticates the caller, so every method
 * acts on the caller's own data.
 *
 * Each method is declared once here, and both ends validate against its schemas. All methods
 * are idempotent, so a request whose response was lost can be retried.
 *
 * Terms:
 * - A mail is an end-to-end encrypted ("sealed") message between friends, such as a letter.
 * - A ticket is the hash of an invitation's secret. It lets an invitee send mail to the inviter
 *   before they are friends.
 * - A segment is an encrypted chunk of the user data that a user's devices synchronise.
 */

import * as v from "valibot";
import { maxWrappedSoulBytes } from "../../nara/base/limits.ts";
import type { Result } from "../../nara/base/result.ts";
import { keySchema, wholeNumber } from "../../nara/base/schemas.ts";
import { mailLimits } from "./mail-limits.ts";
import { type ChangedFingerprints, fingerprintsSchema, removalsSchema } from "./removals.ts";
import { quietHoursSchema, signedMailSchema, timeSchema, tokenSchema } from "./schemas.ts";
import { villageMethods } from "./village-api.ts";

export const apiLimits = {
  /**
   * Maximum base64 length of a sealed mail. It fits the longest letter plus the sender's profile.
   */
  mailBytes: 16_384,
  /** Maximum base64 length of a sealed friend request, which has no text. */
  friendRequestBytes: 4096,
  /** Maximum base64 length of an encrypted invitation. It fits the longest nickname. */
  invitationBytes: 2048,
  mailsPerRequest: 10,
  /** Maximum number of mails waiting in one mailbox. */
  mailboxSize: 500,
  /**
   * Maximum lengths of the lists in `mailbox.update`. Each limit is twice the limit of a single
   * device, because the lists of a user's devices are merged.
   */
  senders: 200,
  tickets: 40,
  revokedPerTicket: 100,
  namesPerRequest: 16,
  /** Maximum base64 length of a segment. */
  segmentBytes: 96 * 1024,
  /** Maximum number of segments per user. */
  segments: 256,
  /** Maximum number of push subscriptions per user, with LRU eviction. */
  pushDevices: 8,
  /** Maximum number of sites per nara. It is twice the limit of a single device too. */
  sites: 20,
  /** The number of removed sites whose ids the server remembers. */
  removedSites: 100,
  patsPerTally: 1e9,
};

const upTo = <Item extends v.GenericSchema>(maxLength: number, item: Item) =>
  v.pipe(v.array(item), v.maxLength(maxLength));
const text = (maxLength: number) => v.pipe(v.string(), v.maxLength(maxLength));
const base64 = (maxLength: number) => v.pipe(text(maxLength), v.regex(/^[A-Za-z0-9+/]+={0,2}$/));
const sha256 = v.pipe(v.string(), v.regex(/^[0-9a-f]{64}$/));
const empty = v.object({});
const names = v.object({ names: upTo(apiLimits.namesPerRequest, text(255)) });
/** A slot identifies a mail within its mailbox. */
const slots = upTo(apiLimits.mailboxSize, text(100));

/**
 * Stands in a result for an item that the server could not read. The item is not absent, and the
 * failure may be temporary or permanent. `unreadable` is its slot, id or name.
 */
const unreadableSchema = v.object({ unreadable: v.string() });
export type Unreadable = v.InferOutput<typeof unreadableSchema>;
export const isUnreadable = (item: unknown): item is Unreadable => v.is(unreadableSchema, item);
const orUnreadable = <Item extends v.GenericSchema>(item: Item) =>
  v.union([item, unreadableSchema]);

/**
 * The kinds of push notification that a mail can trigger. The kind is not encrypted, so the server
 * can read it.
 */
export const notices = ["letter", "move", "accepted"] as const;
export type Notice = (typeof notices)[number];

/**
 * The outcome of sending one mail.
 *
 * | result | meaning |
 * |---|---|
 * | sent | the mail is in the mailbox, possibly from an earlier request |
 * | one of `mailLimits` | the mail was not stored, but may be later |
 * | no-mailbox | the recipient has no mailbox on this server |
 * | rejected | the recipient does not accept mail from this sender |
 * | erased | the recipient's data has been erased from this server |
 */
export const sendResults = ["sent", ...mailLimits, "no-mailbox", "rejected", "erased"] as const;
export type SendResult = (typeof sendResults)[number];

const pushEndpoint = text(2048);
/** Only `subscription` is essential, so an invalid value elsewhere is replaced with a default. */
export const pushDeviceSchema = v.object({
  /** From `PushSubscription.toJSON` (Push API §8). */
  subscription: v.object({
    endpoint: pushEndpoint,
    keys: v.object({ p256dh: text(100), auth: text(100) }),
  }),
  /** IANA time zone, such as "Europe/Madrid", in which the quiet hours apply. */
  timeZone: v.fallback(text(64), ""),
  /** Minutes east of UTC, for a zone that the server does not know, such as "Etc/Unknown". */
  utcOffsetMin: v.optional(v.fallback(wholeNumber(-1440, 1440), 0)),
  language: v.fallback(text(35), ""),
});
export type PushDevice = v.InferOutput<typeof pushDeviceSchema>;

const remotePresenceSchema = v.object({
  publicKey: keySchema,
  isOnline: v.boolean(),
  aura: v.object({ primary: v.string(), secondary: v.string() }),
  trend: v.string(),
  trendEmoji: v.string(),
});
export type RemotePresence = v.InferOutput<typeof remotePresenceSchema>;

/** A host name, as `parseSite` returns it. */
export const siteSchema = v.pipe(v.string(), v.regex(/^[\w.:[\]-]{1,253}$/));
/** The pats from the site with the id `listing`, or all others. `atMs` is the time of the last one. */
export const tallySchema = v.object({
  id: tokenSchema,
  listing: v.optional(tokenSchema),
  count: wholeNumber(0, apiLimits.patsPerTally),
  atMs: timeSchema,
});
const patsSchema = v.object({
  sites: upTo(apiLimits.sites, v.object({ id: tokenSchema, site: siteSchema })),
  /** The ids of sites that are no longer listed. */
  removed: upTo(apiLimits.removedSites, tokenSchema),
  tallies: upTo(apiLimits.sites + apiLimits.removedSites + 1, tallySchema),
  /** Whether the sites show the nara's nickname. The latest choice wins. */
  nickname: v.optional(v.object({ isShown: v.boolean(), atMs: timeSchema })),
});

export const apiMethods = {
  ...villageMethods,
  /** Creates the caller's mailbox, or replaces its access lists. */
  "mailbox.update": {
    params: v.object({
      /**
       * The default is `replace`. A device that lacks some of its user's data uses `merge`, which
       * retains the senders and tickets that it does not list.
       */
      mode: v.optional(v.picklist(["replace", "merge"])),
      senders: upTo(apiLimits.senders, keySchema),
      /** Senders whom the caller has blocked. Their mail is rejected. */
      muted: upTo(apiLimits.senders, keySchema),
      /**
       * A ticket admits mail from anyone who has the invitation. `revoked` lists the exceptions:
       * the keys of removed friends.
       */
      tickets: upTo(
        apiLimits.tickets,
        v.object({
          ticket: sha256,
          expiresAtMs: timeSchema,
          revoked: upTo(apiLimits.revokedPerTicket, keySchema),
          /** The encrypted invitation, which `invitation.read` returns. */
          encrypted: v.optional(base64(apiLimits.invitationBytes)),
        }),
      ),
    }),
    result: empty,
  },
  /** Sends mails and returns one result for each. Mail is deduplicated by sender and id. */
  "mail.send": {
    params: v.object({
      mails: upTo(
        apiLimits.mailsPerRequest,
        v.object({
          to: keySchema,
          id: tokenSchema,
          ticket: v.optional(sha256),
          notice: v.optional(v.picklist(notices)),
          sealed: base64(apiLimits.mailBytes),
        }),
      ),
    }),
    result: v.array(v.picklist(sendResults)),
  },
  /**
   * Sends a friend request, even if the recipient has no mailbox. It replaces the caller's earlier
   * friend request to that recipient. The recipient fetches it like other mail, but gets no push
   * notification.
   */
  "mail.sendFriendRequest": {
    params: v.object({
      to: keySchema,
      id: tokenSchema,
      sealed: base64(apiLimits.friendRequestBytes),
    }),
    result: v.picklist(["sent", "full", "quota", "server-full", "erased"]),
  },
  /**
   * Returns the encrypted invitation behind a short link, or null if it is unknown, withdrawn or
   * expired.
   */
  "invitation.read": {
    params: v.object({ name: text(255), ticket: sha256 }),
    result: v.nullable(v.string()),
  },
  /**
   * Returns waiting mail, except the slots in `skip`. A result with fewer than `mailsPerRequest`
   * entries is the last page.
   */
  "mail.fetch": {
    params: v.object({ skip: slots }),
    result: v.array(
      orUnreadable(v.object({ slot: text(100), sealed: v.string(), receivedAtMs: timeSchema })),
    ),
  },
  /** Deletes mail from the caller's mailbox. */
  "mail.acknowledge": { params: v.object({ slots }), result: empty },
  /**
   * Merges the caller's list of sites into the server's, and returns that with the tallies of its
   * pats. A pat is a tap on the nara by someone who views it on a public page or an embedding
   * website. Without capacity for the list, the result has the earlier one.
   */
  "pats.sync": { params: patsSchema, result: patsSchema },

  /** Returns the ids of the caller's segments (user-data/replication.ts), and renews their TTL. */
  "sync.list": { params: empty, result: v.array(tokenSchema) },
  /** Returns the data of a segment, or null if the segment no longer exists. */
  "sync.read": {
    params: v.object({ id: tokenSchema }),
    result: v.nullable(orUnreadable(v.string())),
  },
  /**
   * Stores a segment, then deletes the segments in `replaces`. Only the net growth counts against
   * the quota. Returns the ids of the caller's segments after the change.
   */
  "sync.append": {
    params: v.object({
      id: tokenSchema,
      data: base64(apiLimits.segmentBytes),
      replaces: upTo(2 * apiLimits.segments, tokenSchema),
    }),
    result: v.object({ ids: v.array(tokenSchema) }),
  },
  /**
   * Stores or renews an encrypted soul under the hash of its recovery key. A null `wrappedSoul`
   * deletes the entry.
   */
  "recovery.set": {
    params: v.object({ id: sha256, wrappedSoul: v.nullable(base64(maxWrappedSoulBytes)) }),
    result: empty,
  },

  /**
   * Erases the caller's data from the server (docs/explanation/server.md). The server then closes
   * the tunnel with `erasedReason`, possibly before the response arrives.
   */
  "nara.erase": { params: empty, result: empty },

  /**
   * Removes the push subscriptions in `unsubscribe`, then adds or renews `subscribe`. The quiet
   * hours apply to all of the user's devices.
   */
  "push.update": {
    params: v.object({
      unsubscribe: upTo(apiLimits.pushDevices, pushEndpoint),
      subscribe: v.optional(pushDeviceSchema),
      quietHours: v.optional(quietHoursSchema),
    }),
    /**
     * `serverKey` is the VAPID public key. `error` is set if the subscription in `subscribe` will
     * get no notifications.
     */
    result: v.object({
      serverKey: v.string(),
      error: v.optional(v.picklist(["gone", "quota", "unusable"])),
    }),
  },

  /**
   * Reports abusive content to the operator. The server verifies that the `reported` nara signed
   * the content.
   */
  "report.send": {
    params: v.object({
      reported: v.object({ name: text(255), key: keySchema }),
      item: v.variant("type", [
        /** `text` is used only if the signature is missing or invalid. */
        v.object({
          type: v.literal("letter"),
          text: v.string(),
          signed: v.optional(signedMailSchema),
        }),
        v.object({ type: v.literal("postcard"), signedCard: v.string() }),
        /** A kept postcard or a social event in its wire format. The text of the latter is its reason. */
        v.object({ type: v.literal("event"), signedEvent: v.string() }),
        v.object({ type: v.literal("profile"), nickname: v.string() }),
      ]),
      comment: text(2000),
      /** Sends the report to the keepers of the caller's village, instead of to the operator. */
      isForKeepers: v.optional(v.boolean()),
    }),
    result: empty,
  },

  /**
   * Returns the public key for which each name is reserved, across all villages. Unreserved names
   * are omitted.
   */
  "directory.owners": {
    params: names,
    result: v.array(orUnreadable(v.object({ name: v.string(), publicKey: keySchema }))),
  },
  /**
   * Returns the online state and appearance of the named naras that live in other villages. This
   * data is public.
   */
  "directory.presence": {
    params: names,
    result: v.array(orUnreadable(remotePresenceSchema)),
  },
  /** Returns which of these names and keys are blocked or deleted (removals.ts). */
  "directory.removals": {
    params: v.object({ fingerprints: fingerprintsSchema }),
    result: removalsSchema,
  },
};

export type ApiMethod = keyof typeof apiMethods;
export type ApiParams<Method extends ApiMethod> = v.InferOutput<
  (typeof apiMethods)[Method]["params"]
>;
export type ApiResult<Method extends ApiMethod> = v.InferOutput<
  (typeof apiMethods)[Method]["result"]
>;

/**
 * The errors of an API request.
 *
 * | error | meaning |
 * |---|---|
 * | unavailable | no connection, a timeout, a rate limit or a storage outage. Retry with backoff |
 * | quota | the quota of the user or the client IP is used up, or the server's table is full |
 * | unsupported | the server has no such method, or its operator has disabled it |
 * | invalid | the request or the response does not match its schema |
 */
export const apiErrors = ["unavailable", "quota", "unsupported", "invalid"] as const;
export type ApiError = (typeof apiErrors)[number];

/** Returns whether requests fail until the nara has connected. */
export const awaitsConnection = (state: ReturnType<ServerApi["state"]>): boolean =>
  state === "disconnected" || state === "busy";

/** The client side of the API, which the browser worker or Node process provides to its nara. */
export interface ServerApi {
  /**
   * Returns the connection state. `unsupported` means that there is no API, because the nara has no
   * relay, or its relay offers none. A failure is always `disconnected`. `busy` means that the nara
   * is waiting for its turn to connect.
   */
  state(): "connected" | "busy" | "disconnected" | "unsupported";
  onStateChange(listener: () => void): () => void;
  /**
   * Sends a request. If disconnected, first waits a few seconds for a connection. Failures,
   * including timeouts, are returned as errors; the promise never rejects.
   */
  request<Method extends ApiMethod>(
    method: Method,
    params: ApiParams<Method>,
  ): Promise<Result<ApiResult<Method>, ApiError>>;
  /** Returns whether the server is private, and has refused the nara. */
  needsInvitation?(): boolean;
  /** Connects to such a server again, with a village's code or the wish to be erased. */
  knock?(request: { readonly link: string } | { readonly erases: true }): void;
  /** Calls `listener` when the server reports new mail, a pat, or a change of the nara's closed village. */
  onMail(listener: () => void): () => void;
  /** Calls `listener` when the server reports that naras have been deleted, blocked or unblocked. */
  onRemovals(listener: (changed: ChangedFingerprints) => void): () => void;
  /**
   * Tells the server whether the user is looking at the app, which suppresses push notifications
   * for new mail. Initially false.
   */
  setFocused(isFocused: boolean): void;
}

/** The null implementation, for a nara without a server. */
export const noServer: ServerApi = {
  state: () => "unsupported",
  onStateChange: () => () => {},
  request: async () => ({ ok: false, error: "unsupported" }),
  onMail: () => () => {},
  onRemovals: () => () => {},
  setFocused: () => {},
};
