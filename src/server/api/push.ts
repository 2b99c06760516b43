/**
 * Sends Web Push notifications about new mail to all devices of a user who is not looking at the
 * page (docs/explanation/friends.md).
 *
 * - At most one delivery runs per sender and device. Newer mail replaces the content of that
 *   delivery.
 * - After the push service accepts a notification, further notifications for that sender and device
 *   are suppressed for an hour. A failed attempt suppresses nothing.
 * - Every attempt is charged to the sender's client IP. Retries are held in memory, and are lost on
 *   restart.
 * - A subscription is checked when it arrives. Once stored, only its push service can declare it gone.
 */

import * as v from "valibot";
import { generateRequestDetails, generateVAPIDKeys } from "web-push";
import { quietHoursSchema } from "../../app/base/schemas.ts";
import {
  type ApiParams,
  apiLimits,
  type PushDevice,
  pushDeviceSchema,
} from "../../app/base/server-api.ts";
import { msOf } from "../../nara/base/nanoseconds.ts";
import type { Clock } from "../../nara/base/ports.ts";
import { err, ok, type Result } from "../../nara/base/result.ts";
import { backoffMs, retry } from "../../nara/base/retry.ts";
import { validItemsOf } from "../../nara/base/schemas.ts";
import { sha256Hex } from "../../nara/codec/sha256.ts";
import { isQuiet, type QuietHours } from "../../nara/identity/preferences.ts";
import type { PushPayload } from "../../shared/server-contract.ts";
import type { ServerContext } from "../base/context.ts";
import { limits } from "../base/limits.ts";
import { growthOf } from "../store/capacity.ts";
import { ignoreStoreError, storeBackoff } from "../store/failures.ts";
import {
  compareAndSwap,
  createKeyQueues,
  decodeEntry,
  decodeJson,
  encodeJson,
  type Store,
  StoreError,
  type WriteResult,
} from "../store/store.ts";
import { tables } from "../store/tables.ts";
import { readVapidKeys, vapidEntry } from "../store/vapid-keys.ts";
import { type ApiCaller, type ApiHandlers, currentMonth, setAside } from "./handler.ts";
import type { UnseenMail } from "./mail.ts";

export type PushNotifierDeps = WebPushDeps & Pick<ServerContext, "metrics" | "random" | "warn">;

interface PushDelivery {
  /** A hash of recipient, sender and endpoint. */
  readonly id: string;
  readonly endpoint: string;
  mail: UnseenMail & { readonly arrivedAtMs: number };
  /** Interrupts the current backoff delay. */
  wake?(): void;
}

export async function openPushNotifier(deps: PushNotifierDeps) {
  const { clock, store, metrics, random, warn } = deps;
  const client = await openWebPushClient(deps);
  const subscriptions = createPushSubscriptions(store, clock);
  const notified = store.table(tables.notified);
  const deliveries = new Map<string, PushDelivery>();
  const nowMs = (): number => msOf(clock.nowNs());
  const lifetime = new AbortController();

  const attempt = async ({ id, endpoint, mail }: PushDelivery): Promise<PushResult> => {
    const { to, from, notice, arrivedAtMs } = mail;
    if ((await notified.get(id)) !== undefined || mail.isSenderRemoved?.())
      return { type: "suppressed" };
    if (!mail.mayRequest(limits.cost.push))
      return { type: "transient", reason: "the sender's rate limit" };
    // The device may have unsubscribed since the last attempt.
    const target = (await subscriptions.list(to.key)).find(
      (device) => endpointOf(device) === endpoint,
    );
    if (target === undefined) return { type: "expired" };
    const payload = { notice, from, toKey: to.key, language: target.language };
    const result = await client.push(target, payload, arrivedAtMs);
    metrics.add("push_attempts", 1, result.type);
    if (result.type === "accepted") await notified.put(id, new Uint8Array());
    if (result.type === "gone")
      await subscriptions.markGone(to.key, endpoint).catch(ignoreStoreError);
    return result;
  };

  /** The path of an endpoint is a secret (RFC 8030 §8.3), so only its host is logged. */
  const logFailure = ({ endpoint }: PushDelivery, reason: string, consequence: string): void => {
    const host = URL.canParse(endpoint) ? new URL(endpoint).host : "an invalid address";
    warn("push", `a notification to ${host} failed (${reason}); ${consequence}`);
  };

  const sleep = (delivery: PushDelivery, delayMs: number) =>
    new Promise<void>((resolve) => {
      const cancel = clock.after(delayMs, resolve);
      delivery.wake = () => resolve(cancel());
    });

  /**
   * Sends a delivery's current mail, and retries until it succeeds, fails permanently, or is
   * replaced by newer mail.
   */
  const sendWithRetries = async (delivery: PushDelivery): Promise<void> => {
    const { mail } = delivery;
    const isCurrent = (): boolean => delivery.mail === mail && !lifetime.signal.aborted;
    for (let retries = 0; isCurrent(); retries++) {
      // A device shows every push, so do not send one to a user who has returned in the meantime.
      if (retries > 0 && (await mail.isFocused?.())) return;
      const result = await attempt(delivery).catch(
        setAside<PushResult>(deps, "push", { type: "transient", reason: "a storage failure" }),
      );
      if (result.type === "gone") logFailure(delivery, result.reason, "the subscription is gone");
      if (result.type === "rejected") logFailure(delivery, result.reason, "giving up");
      if (result.type !== "transient") return;
      const { reason, retryAtMs = nowMs() } = result;
      const mayRetry =
        retries < limits.push.retries &&
        deliveries.size <= limits.push.retrying &&
        retryAtMs < mail.arrivedAtMs + limits.push.ttlMs;
      logFailure(delivery, reason, mayRetry ? "retrying" : "giving up");
      if (!mayRetry) return;
      // Newer mail interrupts the backoff, but the push service's `Retry-After` is always honoured.
      const delayMs = backoffMs({ firstMs: limits.push.firstRetryMs }, retries, random);
      if (isCurrent()) await sleep(delivery, delayMs);
      while (!lifetime.signal.aborted && nowMs() < retryAtMs)
        await sleep(delivery, retryAtMs - nowMs());
    }
  };

  const deliver = async (mail: PushDelivery["mail"], endpoint: string): Promise<void> => {
    const id = sha256Hex(
      JSON.stringify([
        mail.to.key,
        mail.notice === "pinned" ? mail.notice : mail.from.key,
        endpoint,
      ]),
    );
    const running = deliveries.get(id);
    if (running !== undefined) {
      running.mail = mail;
      return running.wake?.();
    }
    const delivery: PushDelivery = { id, endpoint, mail };
    deliveries.set(id, delivery);
    let handled: UnseenMail | undefined;
    while (delivery.mail !== handled) {
      handled = delivery.mail;
      await sendWithRetries(delivery);
    }
    deliveries.delete(id);
  };

  return {
    handlers: {
      async "push.update"(changes, caller) {
        const isUsable = !changes.subscribe || isUsableSubscription(changes.subscribe);
        const subscribe = isUsable ? changes.subscribe : undefined;
        const result = await subscriptions.update(caller, { ...changes, subscribe });
        if (result === "failed" || result === "exists") return err("unavailable");
        const errors = { stored: undefined, gone: "gone", full: "quota" } as const;
        return ok({ serverKey: client.publicKey, error: isUsable ? errors[result] : "unusable" });
      },
    } satisfies ApiHandlers<"push.update">,
    /**
     * Notifies all of the recipient's devices. Resolves when the deliveries that this call started
     * have ended, including retries. Never rejects.
     */
    async notify(unseen: UnseenMail): Promise<void> {
      const mail = { ...unseen, arrivedAtMs: nowMs() };
      const deliverToAll = async (): Promise<boolean> => {
        const targets = await subscriptions
          .list(mail.to.key)
          .catch(setAside(deps, "push", undefined));
        if (targets === undefined) return false;
        await Promise.all(targets.map((target) => deliver(mail, endpointOf(target))));
        return true;
      };
      const maxRetries = limits.push.retries;
      await retry(deliverToAll, {
        ...storeBackoff,
        clock,
        maxRetries,
        signal: lifetime.signal,
      });
    },
    stop() {
      lifetime.abort();
      for (const delivery of deliveries.values()) delivery.wake?.();
    },
  };
}

/** One invalid value must not hide the user's other subscriptions. */
const entrySchema = v.object({
  quietHours: v.fallback(quietHoursSchema, null),
  devices: validItemsOf(v.object({ ...pushDeviceSchema.entries, isGone: v.boolean() })),
});
/** A device's push subscription, with the hours during which its user wants no notifications. */
export interface PushTarget extends PushDevice {
  readonly quietHours: QuietHours | null;
}

const endpointOf = ({ subscription }: PushDevice): string => subscription.endpoint;

/**
 * Stores each user's push subscriptions in one entry, in LRU order. If the push service reports a
 * subscription as gone, the subscription is kept as a tombstone, because the browser would
 * otherwise register it again.
 */
function createPushSubscriptions(store: Store, clock: Pick<Clock, "nowNs">) {
  const table = store.table(tables.pushSubscriptions);
  /** A mutex per user on this server. Compare-and-swap guards against writes by other servers. */
  const { enqueue } = createKeyQueues();

  const update = async (
    { key, quota }: ApiCaller,
    { subscribe, unsubscribe, quietHours }: ApiParams<"push.update">,
  ): Promise<WriteResult | "gone"> => {
    const stored = await table.get(key);
    // The owner replaces a damaged entry. Their other devices subscribe again at their next visit.
    const before = (stored && decodeJson(entrySchema, stored)) ?? { quietHours: null, devices: [] };
    const remaining = before.devices.filter((device) => !unsubscribe.includes(endpointOf(device)));
    const renewed = remaining.find(
      (device) => subscribe && endpointOf(device) === endpointOf(subscribe),
    );
    const isGone = renewed?.isGone ?? false;
    const devices = remaining
      .filter((device) => device !== renewed)
      .concat(subscribe ? { ...subscribe, isGone } : [])
      .slice(-apiLimits.pushDevices);
    if (devices.length === 0) {
      if (stored !== undefined) await table.delete(key);
      return "stored";
    }
    const value = encodeJson({
      devices,
      quietHours: quietHours === undefined ? before.quietHours : quietHours,
      month: currentMonth(clock),
    });
    if (stored === undefined || Buffer.compare(stored, value) !== 0) {
      const write = () => compareAndSwap(table, key, stored, value);
      const result = await quota.write("pushSubscriptions", growthOf(stored, value), write);
      if (result !== "stored") return result;
    }
    return isGone ? "gone" : "stored";
  };

  return {
    update: (caller: ApiCaller, changes: ApiParams<"push.update">) =>
      enqueue(caller.key, () => update(caller, changes)),

    /** Returns a user's subscriptions, without tombstones. */
    async list(key: string): Promise<PushTarget[]> {
      const { devices = [], quietHours = null } =
        decodeEntry(tables.pushSubscriptions, entrySchema, await table.get(key)) ?? {};
      return devices.flatMap(({ isGone, ...device }) => (isGone ? [] : { ...device, quietHours }));
    },

    /**
     * Turns a subscription into a tombstone. A failed write is harmless, because the next
     * notification repeats the write.
     */
    markGone: (key: string, endpoint: string) =>
      enqueue(key, async () => {
        const stored = await table.get(key);
        const entry = decodeEntry(tables.pushSubscriptions, entrySchema, stored);
        const device = entry?.devices.find((candidate) => endpointOf(candidate) === endpoint);
        if (stored === undefined || device === undefined) return;
        device.isGone = true;
        await table.replace(key, stored, encodeJson(entry));
      }),
  };
}

export interface PushResponse {
  readonly status: number;
  readonly retryAfter?: string | undefined;
}

/**
 * Sends an HTTP request to a push service. It never rejects, and its error reasons never quote the
 * request.
 */
export type PushEgress = (
  request: ReturnType<typeof generateRequestDetails>,
) => Promise<Result<PushResponse, { readonly reason: string; readonly isTransient: boolean }>>;

export interface WebPushDeps {
  readonly clock: Clock;
  readonly store: Store;
  readonly send: PushEgress;
  readonly publicUrl: readonly string[];
}

/** The outcome of one attempt. `retryAtMs` is in Unix milliseconds. */
export type PushResult =
  | { readonly type: "accepted" | "expired" | "suppressed" }
  | { readonly type: "gone" | "rejected"; readonly reason: string }
  | {
      readonly type: "transient";
      readonly reason: string;
      readonly retryAtMs?: number | undefined;
    };

/**
 * The fallback for servers without a public URL, because push services require a contact (RFC 8292
 * §2.1).
 */
const noContact = "mailto:nobody@example.com";
const dayMinutes = 24 * 60;

/**
 * Opens a client that sends Web Push messages (RFC 8030), encrypted (RFC 8291) and signed with
 * VAPID (RFC 8292).
 */
export async function openWebPushClient({ clock, store, send, publicUrl }: WebPushDeps) {
  const subject = publicUrl.find((url) => url.startsWith("https:")) ?? noContact;
  const vapidDetails = { subject, ...(await loadVapidKeys(store)) };

  /**
   * Makes one attempt.
   * @param createdAtMs when the mail arrived. The TTL counts from then, even for a retry
   */
  const push = async (
    target: PushTarget,
    payload: PushPayload,
    createdAtMs: number,
  ): Promise<PushResult> => {
    const TTL = Math.ceil(
      (createdAtMs + ttlMsOf(target, createdAtMs) - msOf(clock.nowNs())) / 1000,
    );
    if (TTL <= 0) return { type: "expired" };
    const options = { vapidDetails, TTL, urgency: "high" } as const;
    const request = buildRequest(target, JSON.stringify(payload), options);
    if (request === undefined) return { type: "rejected", reason: "an invalid endpoint or key" };
    const response = await send(request);
    if (response.ok) return classifyResponse(response.value, msOf(clock.nowNs()));
    const { reason, isTransient } = response.error;
    return { type: isTransient ? "transient" : "rejected", reason };
  };
  return { publicKey: vapidDetails.publicKey, push };
}

/** Encrypts a message for a device. Returns undefined if its endpoint or keys are unusable. */
function buildRequest(
  { subscription }: PushDevice,
  text: string,
  options: Parameters<typeof generateRequestDetails>[2],
): Parameters<PushEgress>[0] | undefined {
  const { endpoint } = subscription;
  // The GCM service is discontinued, and the library would print a warning for it.
  if (!URL.canParse(endpoint) || endpoint.includes("android.googleapis.com/gcm/")) return undefined;
  try {
    return generateRequestDetails(subscription, text, options);
  } catch {
    return undefined;
  }
}

const isUsableSubscription = (device: PushDevice): boolean =>
  buildRequest(device, "test", {}) !== undefined;

function classifyResponse({ status, retryAfter = "" }: PushResponse, nowMs: number): PushResult {
  const reason = `status ${status}`;
  if (status >= 200 && status < 300) return { type: "accepted" };
  if (status === 404 || status === 410) return { type: "gone", reason };
  if (status !== 408 && status !== 429 && status < 500) return { type: "rejected", reason };
  // `Retry-After` is either a number of seconds or a date (RFC 9110 §10.2.3).
  const atMs = /^\d+$/.test(retryAfter)
    ? nowMs + 1000 * Number(retryAfter)
    : Date.parse(retryAfter);
  return { type: "transient", reason, retryAtMs: Number.isNaN(atMs) ? undefined : atMs };
}

/**
 * Returns a notification's TTL. The notification expires when the user's quiet hours begin, so that
 * a phone that reconnects during the quiet hours does not ring.
 */
function ttlMsOf(target: PushTarget, atMs: number): number {
  const { quietHours } = target;
  if (quietHours === null || quietHours.fromMinute === quietHours.toMinute)
    return limits.push.ttlMs;
  const minute = minuteOfDayOn(target, atMs);
  if (isQuiet({ quietHours }, minute)) return 0;
  return ((quietHours.fromMinute - minute + dayMinutes) % dayMinutes) * 60_000;
}

/** Returns a device's local time. A browser may report a zone that this server's ICU data lacks. */
function minuteOfDayOn({ timeZone, utcOffsetMin = 0 }: PushDevice, atMs: number): number {
  try {
    const time = new Date(atMs).toLocaleTimeString("en-GB", { timeZone, hourCycle: "h23" });
    const [hours = 0, minutes = 0] = time.split(":").map(Number);
    return hours * 60 + minutes;
  } catch {
    return (Math.floor(atMs / 60_000) + utcOffsetMin) % dayMinutes;
  }
}

/**
 * Loads the VAPID key pair, and creates it on first use. If the keys change, each page resubscribes
 * at its next visit.
 */
async function loadVapidKeys(store: Store) {
  // An existing pair stays, so if several servers start together, the first write wins.
  await store.table(tables.pushKeys).create(vapidEntry.key, encodeJson(generateVAPIDKeys()));
  const keys = await readVapidKeys(store);
  if (keys === undefined) throw new StoreError("the keys for push notifications cannot be written");
  return keys;
}
