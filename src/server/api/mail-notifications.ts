/** Tells a connected nara that it has new mail, over the bus, at whichever server its tunnel is. */
import type { Cancel, Clock } from "../../nara/base/ports.ts";
import { limits } from "../base/limits.ts";
import type { Bus, BusSubscription } from "../cluster/bus.ts";

export interface MailNotifications {
  /** Resolves after the first attempt, with whether the user is looking at the nara. */
  send(key: string): Promise<boolean>;
  /** @param deliver resolves with the focus flag, or undefined if the nara did not respond */
  subscribe(key: string, deliver: () => Promise<boolean | undefined>): BusSubscription;
  stop(): void;
}

export interface MailNotificationsDeps {
  readonly bus: Bus;
  readonly clock: Pick<Clock, "after">;
}

const timeoutMs = 5000;
/** During a failover of the bus, a connected nara looks like an absent one, so every miss is retried. */
const retryDelaysMs = [1000, 2000, 4000, 8000, 16_000, 32_000];
const subjectOf = (key: string): string => `mail for ${key}`;

export function createMailNotifications({ bus, clock }: MailNotificationsDeps): MailNotifications {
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
    const delayMs = retryDelaysMs[attempt];
    if (delayMs === undefined || isStopped || retries.size >= limits.server.remembered)
      return false;
    cancelRetry(key);
    retries.set(
      key,
      clock.after(delayMs, () => void send(key, attempt + 1)),
    );
    return false;
  };

  return {
    send: (key) => send(key, 0),
    subscribe: (key, deliver) =>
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
