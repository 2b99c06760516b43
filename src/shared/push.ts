/** What the page, the server and the service worker tell each other for notifications. Both texts are JSON. */
import type { QuietHours } from "../nara/identity/manners.ts";
import type { Notice } from "../nara/services/friends/messages.ts";

/** From the page to the server, as `push` of the mailbox. */
export interface PushWish {
  /** From `PushSubscription.toJSON` (Push API §8). */
  readonly subscription: PushSubscriptionText;
  readonly quietHours: QuietHours | null;
  /** Of the quiet hours, such as "Europe/Madrid". */
  readonly timeZone: string;
  readonly language: string;
}

export interface PushSubscriptionText {
  readonly endpoint: string;
  readonly keys: { readonly p256dh: string; readonly auth: string };
}

/** From the server to the service worker. It is encrypted, so the push service cannot read it (RFC 8291). */
export interface PushedNews {
  readonly notice: Notice;
  readonly from: { readonly key: string; readonly name: string };
  readonly toKey: string;
  readonly language: string;
}
