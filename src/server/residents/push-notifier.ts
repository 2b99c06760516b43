/**
 * Tells people of their mail by Web Push (RFC 8030). A notification says who has written, and what kind of
 * mail it is. The server knows no more than that.
 */
import * as v from "valibot";
import { generateRequestDetails, generateVAPIDKeys } from "web-push";
import { msOf } from "../../nara/base/nanoseconds.ts";
import { fromUtf8, utf8 } from "../../nara/codec/utf8.ts";
import { isQuiet } from "../../nara/identity/manners.ts";
import type { PushedNews, PushWish } from "../../shared/push.ts";
import type { ServerContext } from "../base/context.ts";
import { limits } from "../base/limits.ts";
import type { PushEgress } from "../relay/push-egress.ts";
import type { Store } from "../store/store.ts";
import type { PostNotifier } from "./post-office.ts";

export interface PushNotifierParts extends Pick<ServerContext, "clock" | "metrics"> {
  readonly store: Store;
  readonly send: PushEgress;
  readonly publicUrl: readonly string[];
}

const dayMinutes = 24 * 60;
const minute = v.pipe(v.number(), v.integer(), v.minValue(0), v.maxValue(dayMinutes - 1));
const wishSchema: v.GenericSchema<string, PushWish> = v.pipe(
  v.string(),
  v.parseJson(),
  v.object({
    subscription: v.object({
      // For Google's former service, the library would write a warning into the log.
      endpoint: v.pipe(v.string(), v.excludes("android.googleapis.com/gcm/")),
      keys: v.object({ p256dh: v.string(), auth: v.string() }),
    }),
    quietHours: v.nullable(v.object({ fromMinute: minute, toMinute: minute })),
    timeZone: v.string(),
    language: v.pipe(v.string(), v.maxLength(35)),
  }),
);
const keysSchema = v.pipe(
  v.string(),
  v.parseJson(),
  v.object({ publicKey: v.string(), privateKey: v.string() }),
);

/** Push services require a contact (RFC 8292 §2.1), also from a server without a public URL. */
const noContact = "mailto:nobody@example.com";

export async function openPushNotifier(parts: PushNotifierParts): Promise<PostNotifier> {
  const { clock, metrics, store, send, publicUrl } = parts;
  const notified = store.table({ name: "notified", ...limits.store.notified });
  const subject = publicUrl.find((url) => url.startsWith("https:")) ?? noContact;
  const vapidDetails = { subject, ...(await keysIn(store)) };

  /** Undefined in quiet hours. @throws if the text, its time zone or its keys are invalid */
  const requestFor = ({ to, from, notice, push }: Parameters<PostNotifier["notify"]>[0]) => {
    const wish = v.parse(wishSchema, push);
    const minutes = minutesUntilQuiet(wish, msOf(clock.nowNs()));
    if (minutes === 0) return undefined;
    const news: PushedNews = { notice, from, toKey: to.key, language: wish.language };
    // A phone that is off now must not get it later in its quiet hours.
    const options = { vapidDetails, TTL: minutes * 60, urgency: "high" } as const;
    return generateRequestDetails(wish.subscription, JSON.stringify(news), options);
  };

  return {
    publicKey: vapidDetails.publicKey,
    async notify(mail) {
      const pair = `${mail.to.key} ${mail.from.key}`;
      // Encrypting takes time, so this is asked first. Only `create` decides.
      if ((await notified.get(pair)) !== undefined) return undefined;
      let request: ReturnType<typeof requestFor>;
      try {
        request = requestFor(mail);
      } catch {
        return "dead";
      }
      if (request === undefined) return undefined;
      if ((await notified.create(pair, new Uint8Array())) !== "stored") return undefined;
      const status = await send(request);
      if (status !== undefined && status >= 300) metrics.refuse("push: not accepted");
      return status === 404 || status === 410 ? "dead" : undefined;
    },
  };
}

/** The first start creates them. With new keys, each page subscribes again at its next visit. */
async function keysIn(store: Store): Promise<v.InferOutput<typeof keysSchema>> {
  const table = store.table({ name: "push-keys", ...limits.store.pushKeys });
  const keys = generateVAPIDKeys();
  // Of servers that start together, the first one decides.
  await table.create("vapid", utf8(JSON.stringify(keys)));
  const stored = v.safeParse(keysSchema, fromUtf8((await table.get("vapid")) ?? new Uint8Array()));
  if (stored.success) return stored.output;
  await table.put("vapid", utf8(JSON.stringify(keys)));
  return keys;
}

/** 0 in quiet hours, and at most a day. */
function minutesUntilQuiet({ quietHours, timeZone }: PushWish, nowMs: number): number {
  if (quietHours === null) return dayMinutes;
  const time = new Date(nowMs).toLocaleTimeString("en-GB", { timeZone, hourCycle: "h23" });
  const [hours = 0, minutes = 0] = time.split(":").map(Number);
  const now = hours * 60 + minutes;
  return isQuiet({ quietHours }, now) ? 0 : (quietHours.fromMinute - now + dayMinutes) % dayMinutes;
}
