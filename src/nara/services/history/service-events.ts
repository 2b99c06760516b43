/**
 * Spreads the events that services declare (runtime/stored-event.ts). They never go to a Go nara, in a
 * zine, or in the specification's sync modes. Any other peer counts as interested until its Status lists
 * the kinds that it stores.
 *
 * - The author sends a new event to the primary resident, or among equal peers to a few interested
 *   ones, until it is confirmed. After the resident, a few other interested peers get it once.
 * - Anti-entropy reaches all others. It runs separately from that of the built-in kinds, because few
 *   peers may share a kind, and because a page needs all of these events and not only a window.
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
import { changesRequest } from "../../sync/changes.ts";
import {
  type AntiEntropy,
  type AntiEntropyDeps,
  createAntiEntropy,
  findPrimaryResident,
} from "./anti-entropy.ts";

export interface ServiceEventSync extends Pick<AntiEntropy, "catchUp" | "disputedNames"> {
  /** Starts polling periodically. */
  start(): void;
  /**
   * Fetches what is new, and resolves with whether all of it has arrived.
   *
   * @param peersKnown resolves when the peers that share a kind have introduced themselves. Only an
   *   equal peer waits for that
   */
  readAll(peersKnown?: Promise<void>): Promise<boolean>;
  /** Returns whether the residents have said that they do not store one of this nara's kinds. */
  hasUnknownKind(): boolean;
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
/** The longest time between two polls, and thus about the longest delay within a village. */
const maxPeriodMs = 60_000;
/** The number of this nara's latest events whose delivery is remembered. */
const maxDeliveries = 1000;
/** The number of authors whose rate is tracked. */
const maxAuthors = 5000;

export function createServiceEventSync(
  deps: Pick<AntiEntropyDeps, "nara" | "run" | "peers" | "isChecked" | "onIngested">,
): ServiceEventSync {
  const { nara } = deps;
  const { me, ingestion, serviceKinds } = nara;
  const { client } = nara.mesh;
  const deliveries = new BoundedMap<string, Promise<DeliveryResult>>(maxDeliveries);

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

  const readAll: ServiceEventSync["readAll"] = async (peersKnown) => {
    if (serviceKinds.labels().length === 0) return true;
    const primary = findPrimaryResident(nara);
    if (primary !== undefined) return antiEntropy.readAll([primary]);
    // The peers that are known already supply their events in the meantime.
    if (peersKnown !== undefined) await Promise.all([antiEntropy.pollNow(), peersKnown]);
    return peers().length === 0 || antiEntropy.readAll();
  };

  const receiversOf = ({ payload }: OwnEvent): readonly string[] =>
    peersFor([labelOf(payload)]).slice(0, maxReceivers);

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
    const primary = findPrimaryResident(nara);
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
    if (findPrimaryResident(nara) === undefined && !deps.isChecked(emitter))
      return "unknown_sender";
    return isWithinRate(emitter, 2 * serviceEventsPerMinute) ? undefined : "rate_limited";
  });

  return {
    start() {
      if (serviceKinds.labels().length > 0) antiEntropy.start();
    },
    readAll,
    catchUp: () => (findPrimaryResident(nara) === undefined ? antiEntropy.catchUp() : readAll()),
    disputedNames: antiEntropy.disputedNames,
    hasUnknownKind() {
      const primary = findPrimaryResident(nara);
      return primary !== undefined && antiEntropy.lacksKinds(primary);
    },
    deliveryOf: async (id) => deliveries.get(id) ?? err("forgotten"),
    flush: () => Promise.all(deliveries.values()),
  };
}
