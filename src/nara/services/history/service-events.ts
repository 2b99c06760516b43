/**
 * Spreads the events that services declare (runtime/stored-event.ts). They never go to a Go nara, in a
 * zine, or in the specification's sync modes. Any other peer counts as interested until its Status lists
 * the kinds that it stores.
 *
 * - The author sends a new event directly to a few interested peers, bootstrap peers first.
 * - Anti-entropy reaches all others. It runs separately from that of the built-in kinds, because few
 *   peers may share a kind, and because a page needs all of these events and not only a window.
 */
import { BoundedMap } from "../../base/bounded-map.ts";
import { detach } from "../../base/listeners.ts";
import { retry, sleep } from "../../base/retry.ts";
import { createRateLimit } from "../../base/token-bucket.ts";
import { labelOf, serviceEvent } from "../../events/service-event.ts";
import type { SyncEventOf } from "../../events/sync-event.ts";
import { serviceEventsPerMinute } from "../../runtime/emitter.ts";
import { changesRequest } from "../../sync/changes.ts";
import { type AntiEntropyDeps, createAntiEntropy } from "./anti-entropy.ts";

export interface ServiceEventSync {
  /**
   * Fetches the events that peers hold, and starts polling. Resolves once that has succeeded.
   *
   * @param howdysMs the time within which the peers that share a kind introduce themselves
   */
  recover(howdysMs: number): Promise<void>;
  /** Fetches what is new, and resolves with whether all of it has arrived. */
  pollNow(): Promise<boolean>;
  /** Resolves with whether a peer has confirmed that it stores a recent event of this nara. */
  deliveryOf(id: string): Promise<boolean>;
  /** Resolves when each new event has reached a peer, or the attempts have ended. */
  flush(): Promise<unknown>;
}

const maxReceivers = 16;
/** Lasts about half a minute. A nara that has just started is not known to its peers yet. */
const sendBackoff = { firstMs: 250, maxMs: 4000, maxRetries: 10 };
const recoveryBackoff = { firstMs: 2000, maxMs: 60_000 };
/** The longest time between two polls, and thus about the longest delay within a village. */
const maxPeriodMs = 60_000;
/** The number of this nara's latest events whose delivery is remembered. */
const maxDeliveries = 1000;
/** The number of authors whose rate is tracked. */
const maxAuthors = 5000;

export function createServiceEventSync(
  deps: Pick<AntiEntropyDeps, "nara" | "run" | "peers" | "onIngested">,
): ServiceEventSync {
  const { nara } = deps;
  const { me, ingestion, serviceKinds } = nara;
  const deliveries = new BoundedMap<string, Promise<boolean>>(maxDeliveries);

  /** Returns undefined until the nara's Status is known. */
  const findLabels = (name: string): readonly string[] | undefined =>
    name === me.name ? serviceKinds.labels() : nara.neighbourStore.get(name)?.status.extensions;

  const peersFor = (labels: readonly string[]): readonly string[] =>
    labels.length === 0
      ? []
      : deps.peers().filter((name) => findLabels(name)?.some((it) => labels.includes(it)) ?? true);
  const peers = () => peersFor(serviceKinds.labels());

  const antiEntropy = createAntiEntropy({
    ...deps,
    peers,
    findInterests: findLabels,
    filter: () => ({ ...changesRequest.zero(), service_kinds: serviceKinds.labels() }),
    maxPeriodMs,
  });
  const pollNow = async (): Promise<boolean> =>
    peers().length === 0 || ((await antiEntropy.pollNow()) && !antiEntropy.isBehind());

  /** Resolves with true as soon as one peer has stored the event. */
  const send = (event: SyncEventOf<"service">): Promise<boolean> =>
    new Promise((resolve) => {
      const receivers = peersFor([labelOf(event.payload)]).slice(0, maxReceivers);
      const requests = receivers.map(async (name) => {
        const sent = await nara.mesh.client.sendEvent(name, event);
        if (sent.ok && sent.value) resolve(true);
      });
      void Promise.allSettled(requests).then(() => resolve(false));
    });

  /** Retries until a peer has stored the event, or a newer one has replaced it. */
  const deliver = async (event: SyncEventOf<"service">): Promise<boolean> => {
    let isStored = false;
    const attempt = async (): Promise<boolean> => {
      if (!nara.ledger.has(event.id)) return true;
      isStored = await send(event);
      return isStored;
    };
    await retry(attempt, { ...sendBackoff, clock: nara });
    return isStored;
  };

  nara.onEvent((event) => {
    const isNew = event.emitter === me.name && ingestion.arrivalOf(event.id) === undefined;
    if (event.kind !== "service" || !isNew) return;
    const delivery = deliver(event);
    deliveries.set(event.id, delivery);
    detach(delivery, nara.log);
  });

  const isWithinRate = createRateLimit(nara.clock, maxAuthors);
  ingestion.setValidator(serviceEvent, ({ emitter }, { path }) => {
    // This nara has asked for these events, within its own budget.
    if (path === "sync" || path === "import") return undefined;
    if (path !== "direct") return "wrong_topic";
    return isWithinRate(emitter, 2 * serviceEventsPerMinute) ? undefined : "rate_limited";
  });

  return {
    async recover(howdysMs) {
      if (serviceKinds.labels().length === 0) return;
      antiEntropy.start();
      await Promise.all([pollNow(), sleep(nara, howdysMs)]);
      await retry(pollNow, { ...recoveryBackoff, clock: nara });
    },
    pollNow,
    deliveryOf: async (id) => deliveries.get(id) ?? false,
    flush: () => Promise.all(deliveries.values()),
  };
}
