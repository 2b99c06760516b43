/** Sends one Web Push message (RFC 8030), encrypted (RFC 8291) and signed (RFC 8292), and interprets the response. */

import * as v from "valibot";
import { generateRequestDetails, generateVAPIDKeys } from "web-push";
import { msOf } from "../../nara/base/nanoseconds.ts";
import type { Outcome } from "../../nara/base/outcome.ts";
import type { Clock } from "../../nara/base/ports.ts";
import { isQuiet } from "../../nara/identity/manners.ts";
import type { PushPayload } from "../../shared/push.ts";
import { limits } from "../base/limits.ts";
import type { Store } from "../store/store.ts";
import { decodeJson, encodeJson } from "../store/stored-json.ts";
import { tables } from "../store/tables.ts";
import { endpointOf, type PushTarget } from "./push-subscriptions.ts";

export interface PushResponse {
  readonly status: number;
  readonly retryAfter?: string | undefined;
}

/** The port for requests to push services. It never rejects, and a reason contains no part of the request. */
export type PushEgress = (
  request: ReturnType<typeof generateRequestDetails>,
) => Promise<Outcome<PushResponse, { readonly reason: string; readonly isTransient: boolean }>>;

export interface WebPushDeps {
  readonly clock: Clock;
  readonly store: Store;
  readonly send: PushEgress;
  readonly publicUrl: readonly string[];
}

/** Times are Unix milliseconds. */
export type PushResult =
  | { readonly type: "accepted" | "expired" }
  | { readonly type: "gone" | "rejected"; readonly reason: string }
  | {
      readonly type: "transient";
      readonly reason: string;
      readonly retryAtMs?: number | undefined;
    };

const keysSchema = v.object({ publicKey: v.string(), privateKey: v.string() });
/** Push services require a contact (RFC 8292 §2.1), also from a server without a public URL. */
const noContact = "mailto:nobody@example.com";
const dayMinutes = 24 * 60;

export async function openWebPushClient({ clock, store, send, publicUrl }: WebPushDeps) {
  const subject = publicUrl.find((url) => url.startsWith("https:")) ?? noContact;
  const vapidDetails = { subject, ...(await loadVapidKeys(store)) };

  /** @param createdAtMs when the mail arrived. The TTL counts from then, also for a retry */
  const push = async (
    target: PushTarget,
    payload: PushPayload,
    createdAtMs: number,
  ): Promise<PushResult> => {
    // For Google's former service, the library would write a warning into the log.
    if (endpointOf(target).includes("android.googleapis.com/gcm/"))
      return { type: "gone", reason: "a discontinued service" };
    let request: Parameters<PushEgress>[0];
    try {
      const TTL = Math.ceil(
        (createdAtMs + ttlMsOf(target, createdAtMs) - msOf(clock.nowNs())) / 1000,
      );
      if (TTL <= 0) return { type: "expired" };
      const options = { vapidDetails, TTL, urgency: "high" } as const;
      request = generateRequestDetails(target.subscription, JSON.stringify(payload), options);
    } catch {
      return { type: "gone", reason: "an invalid endpoint, key or time zone" };
    }
    const response = await send(request);
    if (response.ok) return interpret(response.value, msOf(clock.nowNs()));
    const { reason, isTransient } = response.refusal;
    return { type: isTransient ? "transient" : "rejected", reason };
  };
  return { publicKey: vapidDetails.publicKey, push };
}

function interpret({ status, retryAfter = "" }: PushResponse, nowMs: number): PushResult {
  const reason = `status ${status}`;
  if (status >= 200 && status < 300) return { type: "accepted" };
  if (status === 404 || status === 410) return { type: "gone", reason };
  if (status !== 408 && status !== 429 && status < 500) return { type: "rejected", reason };
  // The header is a number of seconds or a date (RFC 9110 §10.2.3).
  const atMs = /^\d+$/.test(retryAfter)
    ? nowMs + 1000 * Number(retryAfter)
    : Date.parse(retryAfter);
  return { type: "transient", reason, retryAtMs: Number.isNaN(atMs) ? undefined : atMs };
}

/**
 * The TTL ends when the quiet hours begin, so that a phone that is off now is not woken during them.
 *
 * @throws if the time zone is unknown
 */
function ttlMsOf({ quietHours, timeZone }: PushTarget, atMs: number): number {
  if (quietHours === null || quietHours.fromMinute === quietHours.toMinute)
    return limits.push.ttlMs;
  const time = new Date(atMs).toLocaleTimeString("en-GB", { timeZone, hourCycle: "h23" });
  const [hours = 0, minutes = 0] = time.split(":").map(Number);
  const minute = hours * 60 + minutes;
  if (isQuiet({ quietHours }, minute)) return 0;
  return ((quietHours.fromMinute - minute + dayMinutes) % dayMinutes) * 60_000;
}

/** The first start creates them. With new keys, each page subscribes again at its next visit. */
async function loadVapidKeys(store: Store): Promise<v.InferOutput<typeof keysSchema>> {
  const table = store.table(tables.pushKeys);
  const keys = generateVAPIDKeys();
  // If several servers start together, the first write wins.
  await table.create("vapid", encodeJson(keys));
  const stored = decodeJson(keysSchema, await table.get("vapid"));
  if (stored === undefined) await table.put("vapid", encodeJson(keys));
  return stored ?? keys;
}
