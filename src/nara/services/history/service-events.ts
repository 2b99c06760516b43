/**
 * Spreads the events that services declare (runtime/stored-event.ts). They never go to a Go nara, in a
 * zine, or in the specification's sync modes. Any other peer counts as interested until its Status lists
 * the kinds that it stores.
 *
 * The author sends a new event to the primary resident, or among equal peers to a few interested
 * ones, until it is confirmed. After the resident, a few other interested peers get it once. The
 * changes feed reaches all others.
 */
import pLimit from "p-limit";
import { BoundedMap } from "../../base/bounded-map.ts";
import { detach } from "../../base/listeners.ts";
import { err, ok, type Result } from "../../base/result.ts";
import { backoffMs } from "../../base/retry.ts";
import { createRateLimit } from "../../base/token-bucket.ts";
import { labelOf, serviceEvent } from "../../events/service-event.ts";
import type { SyncEventOf } from "../../events/sync-event.ts";
import { unknownKindStatus } from "../../mesh/wire/http.ts";
import { createBackgroundTask } from "../../runtime/background-task.ts";
import { serviceEventsPerMinute } from "../../runtime/emitter.ts";
import type { ServiceContext } from "../../runtime/service.ts";
import type { Peers } from "./peers.ts";

export interface ServiceEventDelivery {
  /** Resolves when the delivery of a recent event of this nara has ended, which may be never. */
  deliveryOf(id: string): Promise<DeliveryResult>;
  /** Resolves when the deliveries of all new events have ended. */
  flush(): Promise<unknown>;
}

/**
 * | error | meaning |
 * |---|---|
 * | `unknown-kind` | the residents do not store this kind or version |
 * | `refused` | they do, but have dropped this event, for example because their memory is full |
 * | `forgotten` | this nara no longer holds the event, for example because it was replaced |
 */
export type DeliveryResult = Result<void, "unknown-kind" | "refused" | "forgotten">;

type OwnEvent = SyncEventOf<"service">;

const maxReceivers = 16;
/** A nara that has just started is not known to its peers yet, so the first retry is quick. */
const retryDelayMs = (retries: number) => backoffMs({ firstMs: 250, maxMs: 4000 }, retries);
/** The number of this nara's latest events whose delivery is remembered. */
const maxDeliveries = 1000;
/** The number of authors whose rate is tracked. */
const maxAuthors = 5000;

/** @param isChecked returns false while the server has yet to say which key owns the name */
export function createServiceEventDelivery(
  nara: ServiceContext,
  peers: Peers,
  isChecked: (name: string) => boolean,
): ServiceEventDelivery {
  const { me, ingestion } = nara;
  const { client } = nara.mesh;
  const deliveries = new BoundedMap<string, Promise<DeliveryResult>>(maxDeliveries);

  const receiversOf = ({ payload }: OwnEvent): readonly string[] =>
    peers
      .withFeed()
      .filter((name) => peers.mayStore(name, [labelOf(payload)]))
      .slice(0, maxReceivers);

  /** Resolves as soon as one peer has stored the event, and with undefined if none has. */
  const sendToPeers = (event: OwnEvent): Promise<DeliveryResult | undefined> =>
    new Promise((resolve) => {
      const requests = receiversOf(event).map(async (name) => {
        const sent = await client.sendEvent(name, event);
        if (sent.ok && sent.value) resolve(ok(undefined));
      });
      void Promise.allSettled(requests).then(() => resolve(undefined));
    });

  /** Bounded, so that silent peers leave requests free for the resident. */
  const spreading = pLimit(maxReceivers);

  /** Resolves with undefined if a retry may succeed. */
  const sendToResident = async (
    name: string,
    event: OwnEvent,
  ): Promise<DeliveryResult | undefined> => {
    const sent = await client.sendEvent(name, event);
    if (!sent.ok && sent.error.status !== unknownKindStatus) return undefined;
    for (const other of receiversOf(event))
      if (other !== name) detach(spreading(client.sendEvent, other, event), nara.log);
    if (!sent.ok) return err("unknown-kind");
    return sent.value ? ok(undefined) : err("refused");
  };

  /** Resolves with undefined if a retry may succeed. */
  const deliver = async (event: OwnEvent): Promise<DeliveryResult | undefined> => {
    if (!nara.ledger.has(event.id)) return err("forgotten");
    const primary = peers.primary();
    return primary === undefined ? sendToPeers(event) : sendToResident(primary, event);
  };

  /** The undelivered events, oldest first, each with the function that reports its outcome. */
  const outbox = new Map<OwnEvent, (delivery: DeliveryResult) => void>();
  /** One task for each label, so that a kind without receivers delays no other. */
  const senders = new Map<string, ReturnType<typeof createBackgroundTask>>();

  const finish = (event: OwnEvent, delivery: DeliveryResult): void => {
    outbox.get(event)?.(delivery);
    outbox.delete(event);
  };

  /** Sends one kind's events in turn, so that a burst or an outage has one retry loop, not hundreds. */
  const sendQueued = async (label: string): Promise<boolean> => {
    for (const event of outbox.keys()) {
      if (labelOf(event.payload) !== label) continue;
      const delivery = await deliver(event);
      if (delivery === undefined) return false;
      finish(event, delivery);
    }
    return true;
  };

  nara.onEvent((event) => {
    const isNew = event.emitter === me.name && ingestion.arrivalOf(event.id) === undefined;
    if (event.kind !== "service" || !isNew) return;
    nara.heyThereNeeded.notify();
    // The ledger thus bounds the outbox, even while its oldest event cannot be delivered.
    for (const queued of outbox.keys())
      if (!nara.ledger.has(queued.id)) finish(queued, err("forgotten"));
    const label = labelOf(event.payload);
    const isSending = [...outbox.keys()].some(({ payload }) => labelOf(payload) === label);
    deliveries.set(event.id, new Promise((resolve) => outbox.set(event, resolve)));
    const sender =
      senders.get(label) ??
      createBackgroundTask(nara, () => sendQueued(label), undefined, retryDelayMs);
    senders.set(label, sender);
    if (!isSending) void sender.run();
  });

  const isWithinRate = createRateLimit(nara.clock, maxAuthors);
  ingestion.setValidator(serviceEvent, ({ emitter }, { path }) => {
    // This nara has asked for these events, within its own budget.
    if (path === "sync" || path === "import") return undefined;
    if (path !== "direct") return "wrong_topic";
    // Whoever confirms an event may store it for longer than the server reserves its author's name, and
    // pages take a resident's keys for the server's. The author retries until the server has answered.
    if (peers.primary() === undefined && !isChecked(emitter)) return "unknown_sender";
    return isWithinRate(emitter, 2 * serviceEventsPerMinute) ? undefined : "rate_limited";
  });

  return {
    deliveryOf: async (id) => deliveries.get(id) ?? err("forgotten"),
    flush: () => Promise.all(deliveries.values()),
  };
}
