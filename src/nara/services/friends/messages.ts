/**
 * The messages between a nara, its post office and its friends (docs/explanation/friends.md). The reference has
 * none of them. Keys are base64, and `sealed` is airmail (runtime/airmail.ts) with a `Mail` in it.
 */
import { bool, list, pointer, safeInt, struct, text, type ValueOf } from "../../codec/go-types.ts";
import { plazaLimits } from "../../codec/json-reader.ts";
import { meshRequest } from "../../runtime/message-patterns.ts";
import { maxFriends, maxInvitations, maxSealedBytes } from "./limits.ts";

/** So many of the longest letters fit into one message. */
export const mailsPerCall = 10;

const options = {
  perMinute: 120,
  maxAgeMs: 60_000,
  onError: "drop",
  limits: { ...plazaLimits, stringBytes: maxSealedBytes },
} as const;

/** Who may leave mail for a nara, and how its person hears of it. */
export const mailboxType = struct({
  senders: list(text, maxFriends),
  /** Each admits the holders of one invitation, except the former friends who came with it. */
  tickets: list(struct({ ticket: text, expires_ms: safeInt, refused: list(text) }), maxInvitations),
  /** The senders whose mail causes no notification. */
  muted: list(text, maxFriends),
  /** How to notify the person, for the server alone; "" for not at all. */
  push: text,
});
export type Mailbox = ValueOf<typeof mailboxType>;

export const waitingMailType = struct({ slot: text, sealed: text, left_ms: safeInt });
export type WaitingMail = ValueOf<typeof waitingMailType>;

/** Opens or changes the own mailbox, deletes the slots in `done`, and fetches the oldest mail. */
export const collect = meshRequest(
  "post:collect",
  struct({ mailbox: pointer(mailboxType), done: list(text, mailsPerCall) }),
  {
    ...options,
    answer: meshRequest(
      "post:collected",
      struct({ mails: list(waitingMailType, mailsPerCall), pats: safeInt, push_key: text }),
      options,
    ),
  },
);

/** What a notification may say about a mail. The post office can read it. */
export const notices = ["letter", "move", "accepted"] as const;
export type Notice = (typeof notices)[number];

const leftMailType = struct({ to: text, id: text, ticket: text, notice: text, sealed: text });
export type LeftMail = ValueOf<typeof leftMailType>;

/**
 * | result | meaning |
 * |---|---|
 * | kept | it waits in the mailbox, now or since an earlier call |
 * | full | the mailbox or the post office has no room for it now |
 * | no-mailbox | the receiver has never been at this post office, or the server has lost its store |
 * | refused | the receiver takes no mail from this sender |
 */
export const leavingResults = ["kept", "full", "no-mailbox", "refused"] as const;
export type LeavingResult = (typeof leavingResults)[number];

/** Leaves mail for others. The answer has one `LeavingResult` for each. */
export const leave = meshRequest(
  "post:leave",
  struct({ mails: list(leftMailType, mailsPerCall) }),
  {
    ...options,
    answer: meshRequest("post:left", struct({ results: list(text, mailsPerCall) }), options),
  },
);

/** The post office says that there is new mail. If the person looks at the page, it sends no notification. */
export const bell = meshRequest("post:bell", struct({}), {
  ...options,
  answer: meshRequest("post:door", struct({ in_front: bool }), options),
});

/** The server looks up each name, so this bounds the work of one call. */
export const namesPerCall = 16;

const farNaraType = struct({
  key: text,
  awake: bool,
  primary: text,
  secondary: text,
  trend: text,
  trend_emoji: text,
});
export type FarNara = ValueOf<typeof farNaraType>;

/**
 * Asks which of these naras live in other villages of the server, and whether they are awake. Each embed tells as
 * much. The rate is enough to ask twice a minute about the most friends.
 */
export const find = meshRequest("post:find", struct({ names: list(text, namesPerCall) }), {
  ...options,
  perMinute: 30,
  answer: meshRequest("post:found", struct({ naras: list(farNaraType, namesPerCall) }), options),
});

/** Mail for a nara that is online, without a post office. */
export const handOver = meshRequest("friends:mail", struct({ sealed: text }), {
  ...options,
  alsoOverPlaza: true,
  answer: meshRequest("friends:taken", struct({}), { ...options, alsoOverPlaza: true }),
});
