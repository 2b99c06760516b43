/**
 * The API between a nara and its own server (docs/reference/server-api.md). It runs on the tunnel,
 * whose handshake has authenticated the caller, so every method acts on the caller's own data.
 *
 * Each method is declared once here, and both ends validate against its schemas. All methods except
 * `pats.take` are idempotent, so a request whose response was lost can be retried.
 */
import * as v from "valibot";
import { maxWrappedSoulBytes } from "./limits.ts";
import type { Outcome } from "./outcome.ts";
import {
  keySchema,
  quietHoursSchema,
  signedMailSchema,
  timeSchema,
  tokenSchema,
} from "./schemas.ts";

export const apiLimits = {
  /** Base64 characters of one sealed mail: the longest letter plus the card of its sender. */
  mailBytes: 16_384,
  /** The same for a friend request, which has no text. */
  friendRequestBytes: 4096,
  /** Base64 characters of an encrypted invitation with the longest nickname. */
  invitationBytes: 2048,
  mailsPerRequest: 10,
  /** Mails that can wait in one mailbox. */
  mailboxSize: 500,
  /** Twice the limits of one device, because the lists of several devices are merged. */
  senders: 200,
  tickets: 40,
  revokedPerTicket: 100,
  namesPerRequest: 16,
  /** Base64 characters of one encrypted segment of user data. */
  segmentBytes: 96 * 1024,
  /** The sync quota of one user. */
  segments: 256,
  /** Push subscriptions of one user. A further one evicts the least recently used. */
  pushDevices: 8,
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

/** What a push notification may say about a mail. The server can read it. */
export const notices = ["letter", "move", "accepted"] as const;
export type Notice = (typeof notices)[number];

/**
 * | result | meaning |
 * |---|---|
 * | sent | it is in the mailbox, possibly since an earlier request |
 * | full | the mailbox, the server or the sender's quota has no capacity now |
 * | no-mailbox | the recipient has no mailbox on this server |
 * | rejected | the recipient accepts no mail from this sender |
 * | erased | the recipient has been erased |
 */
export const sendResults = ["sent", "full", "no-mailbox", "rejected", "erased"] as const;
export type SendResult = (typeof sendResults)[number];

const pushEndpoint = text(2048);
export const pushDeviceSchema = v.object({
  /** From `PushSubscription.toJSON` (Push API §8). */
  subscription: v.object({
    endpoint: pushEndpoint,
    keys: v.object({ p256dh: text(100), auth: text(100) }),
  }),
  /** For the quiet hours, such as "Europe/Madrid". */
  timeZone: text(64),
  language: text(35),
});
export type PushDevice = v.InferOutput<typeof pushDeviceSchema>;

export const apiMethods = {
  /** Creates or replaces the list of who may write to the caller. */
  "mailbox.update": {
    params: v.object({
      senders: upTo(apiLimits.senders, keySchema),
      /** Senders whom the caller has blocked. Their mail is rejected. */
      muted: upTo(apiLimits.senders, keySchema),
      /** Each admits the holders of one invitation, except the removed friends in `revoked`. */
      tickets: upTo(
        apiLimits.tickets,
        v.object({
          ticket: sha256,
          expiresAtMs: timeSchema,
          revoked: upTo(apiLimits.revokedPerTicket, keySchema),
          /** For `invitation.read`. */
          encrypted: v.optional(base64(apiLimits.invitationBytes)),
        }),
      ),
    }),
    result: empty,
  },
  /** Returns one result for each mail. Mail is deduplicated by sender and id. */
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
   * Leaves a friend request, even if the recipient has no mailbox. It replaces the caller's earlier one, is
   * fetched like other mail, and causes no push notification.
   */
  "mail.sendFriendRequest": {
    params: v.object({
      to: keySchema,
      id: tokenSchema,
      sealed: base64(apiLimits.friendRequestBytes),
    }),
    result: v.picklist(["sent", "full"]),
  },
  /** Returns the encrypted invitation behind a short link. Null if it is unknown, withdrawn or expired. */
  "invitation.read": {
    params: v.object({ name: text(255), ticket: sha256 }),
    result: v.nullable(v.string()),
  },
  /** Returns waiting mail that is not in `skip`. Fewer than `mailsPerRequest` means that there is no more. */
  "mail.fetch": {
    params: v.object({ skip: slots }),
    result: v.array(v.object({ slot: text(100), sealed: v.string(), receivedAtMs: timeSchema })),
  },
  /** Deletes mail from the caller's mailbox. */
  "mail.acknowledge": { params: v.object({ slots }), result: empty },
  /** Returns and resets the number of pats from visitors and from readers of embeds. */
  "pats.take": { params: empty, result: v.number() },

  /** Returns the ids of the caller's segments (user-data/replication.ts), and extends their lifetime. */
  "sync.list": { params: empty, result: v.array(tokenSchema) },
  /** Returns null if the segment no longer exists. */
  "sync.read": { params: v.object({ id: tokenSchema }), result: v.nullable(v.string()) },
  /** Stores a segment, and only then deletes those that it replaces. Quotas count the net growth. */
  "sync.append": {
    params: v.object({
      id: tokenSchema,
      data: base64(apiLimits.segmentBytes),
      replaces: upTo(2 * apiLimits.segments, tokenSchema),
    }),
    result: empty,
  },
  /** Stores or renews a wrapped soul under the hash of its recovery key. Null deletes it. */
  "recovery.set": {
    params: v.object({ id: sha256, wrappedSoul: v.nullable(base64(maxWrappedSoulBytes)) }),
    result: empty,
  },

  /**
   * Erases the caller (docs/explanation/erasure.md). The relay then closes its tunnel with `erasedReason`,
   * which may overtake the response.
   */
  "nara.erase": { params: empty, result: empty },

  /** Removes subscriptions, then adds or renews one. The quiet hours apply to all devices. */
  "push.update": {
    params: v.object({
      unsubscribe: upTo(apiLimits.pushDevices, pushEndpoint),
      subscribe: v.optional(pushDeviceSchema),
      quietHours: v.optional(quietHoursSchema),
    }),
    /** `serverKey` is the VAPID public key. `error` says why `subscribe` will not be notified. */
    result: v.object({ serverKey: v.string(), error: v.optional(v.picklist(["gone", "quota"])) }),
  },

  /** Reports an item to the operator. The server verifies that `reported` has signed it. */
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
        v.object({ type: v.literal("profile"), nickname: v.string() }),
      ]),
      comment: text(2000),
    }),
    result: empty,
  },

  /** Returns the keys for which these names are reserved, in any village. Free names are left out. */
  "directory.owners": {
    params: names,
    result: v.array(v.object({ name: v.string(), publicKey: keySchema })),
  },
  /** Returns those of these naras that live in another village. Their embeds reveal just as much. */
  "directory.presence": {
    params: names,
    result: v.array(
      v.object({
        publicKey: keySchema,
        isOnline: v.boolean(),
        aura: v.object({ primary: v.string(), secondary: v.string() }),
        trend: v.string(),
        trendEmoji: v.string(),
      }),
    ),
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
 * | error | meaning |
 * |---|---|
 * | unavailable | no connection, a timeout, a rate limit or a failing store. Retry with backoff |
 * | quota | the quota of the user or the client IP is used up, or the server's table is full |
 * | unsupported | the server has no such method, or its operator has turned it off |
 * | invalid | the request or the response does not match its schema |
 */
export const apiErrors = ["unavailable", "quota", "unsupported", "invalid"] as const;
export type ApiError = (typeof apiErrors)[number];

/** The client port. */
export interface ServerApi {
  /** `unsupported`: there is no such API, as on a static host or a server without tunnels. */
  state(): "connected" | "disconnected" | "unsupported";
  onStateChange(listener: () => void): () => void;
  /** While disconnected, waits a few seconds for a connection. Times out, and never rejects. */
  request<Method extends ApiMethod>(
    method: Method,
    params: ApiParams<Method>,
  ): Promise<Outcome<ApiResult<Method>, ApiError>>;
  /** Calls `listener` when the server reports new mail. */
  onMail(listener: () => void): () => void;
  /** While the user is looking at the nara, new mail causes no push notification. Initially false. */
  setFocused(isFocused: boolean): void;
}

export const noServer: ServerApi = {
  state: () => "unsupported",
  onStateChange: () => () => {},
  request: async () => ({ ok: false, refusal: "unsupported" }),
  onMail: () => () => {},
  setFocused: () => {},
};
