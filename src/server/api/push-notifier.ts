/**
 * Notifies all devices of an absent user about new mail (docs/explanation/notifications.md).
 *
 * - For each sender and device, one delivery runs at a time. Newer mail replaces its content.
 * - Only an accepted message starts the hour without further notifications, so a failure suppresses nothing.
 * - Every attempt is charged to the sender's client IP. Retries are in memory, and a restart drops them.
 */

import { msOf } from "../../nara/base/nanoseconds.ts";
import { accept, refuse } from "../../nara/base/outcome.ts";
import { sha256Hex } from "../../nara/codec/sha256.ts";
import type { ServerContext } from "../base/context.ts";
import { limits } from "../base/limits.ts";
import { tables } from "../store/tables.ts";
import type { ApiHandlers } from "./handler.ts";
import type { UnseenMail } from "./mail.ts";
import { createPushSubscriptions, endpointOf } from "./push-subscriptions.ts";
import { openWebPushClient, type PushResult, type WebPushDeps } from "./web-push-client.ts";

export type PushNotifierDeps = WebPushDeps & Pick<ServerContext, "metrics" | "random" | "warn">;

export interface PushNotifier {
  readonly handlers: ApiHandlers<"push.update">;
  /** Resolves when the deliveries that it started have ended, including their retries. Never rejects. */
  notify(mail: UnseenMail): Promise<void>;
  stop(): void;
}

interface PushDelivery {
  /** A hash of recipient, sender and endpoint. */
  readonly id: string;
  readonly endpoint: string;
  mail: UnseenMail & { readonly arrivedAtMs: number };
  /** Ends the current wait early. */
  wake?(): void;
}

export async function openPushNotifier(deps: PushNotifierDeps): Promise<PushNotifier> {
  const { clock, store, metrics, random, warn } = deps;
  const client = await openWebPushClient(deps);
  const subscriptions = createPushSubscriptions(store, clock);
  const notified = store.table(tables.notified);
  const deliveries = new Map<string, PushDelivery>();
  const nowMs = (): number => msOf(clock.nowNs());
  let isStopped = false;

  const attempt = async ({ id, endpoint, mail }: PushDelivery): Promise<PushResult> => {
    const { to, from, notice, arrivedAtMs } = mail;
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
    if (result.type === "gone") await subscriptions.markGone(to.key, endpoint);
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

  /** Sends the current mail of a delivery, until that succeeds, fails for good, or is replaced. */
  const sendWithRetries = async (delivery: PushDelivery): Promise<void> => {
    const { mail } = delivery;
    const isCurrent = (): boolean => delivery.mail === mail && !isStopped;
    for (let retries = 0; isCurrent(); retries++) {
      const result = await attempt(delivery);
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
      // Newer mail cuts the backoff short, but not the delay that the push service has asked for.
      const backoffMs = limits.push.firstRetryMs * 2 ** retries * (0.5 + random.fraction() / 2);
      if (isCurrent()) await sleep(delivery, backoffMs);
      while (!isStopped && nowMs() < retryAtMs) await sleep(delivery, retryAtMs - nowMs());
    }
  };

  const deliver = async (mail: PushDelivery["mail"], endpoint: string): Promise<void> => {
    const id = sha256Hex(JSON.stringify([mail.to.key, mail.from.key, endpoint]));
    const running = deliveries.get(id);
    if (running !== undefined) {
      running.mail = mail;
      return running.wake?.();
    }
    const delivery: PushDelivery = { id, endpoint, mail };
    deliveries.set(id, delivery);
    let handled: UnseenMail | undefined;
    while (delivery.mail !== handled && (await notified.get(id)) === undefined) {
      handled = delivery.mail;
      await sendWithRetries(delivery);
    }
    deliveries.delete(id);
  };

  return {
    handlers: {
      async "push.update"(changes, caller) {
        const result = await subscriptions.update(caller, changes);
        if (result === "failed" || result === "exists") return refuse("unavailable");
        const errors = { stored: undefined, gone: "gone", full: "quota" } as const;
        return accept({ serverKey: client.publicKey, error: errors[result] });
      },
    },
    async notify({ legacyPush, ...unseen }) {
      const mail = { ...unseen, arrivedAtMs: nowMs() };
      if (legacyPush !== undefined) await subscriptions.migrate(mail.to.key, legacyPush);
      const targets = await subscriptions.list(mail.to.key);
      await Promise.all(targets.map((target) => deliver(mail, endpointOf(target))));
    },
    stop() {
      isStopped = true;
      for (const delivery of deliveries.values()) delivery.wake?.();
    },
  };
}
