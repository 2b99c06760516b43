/**
 * The receive path. Every message from the plaza, and every service message from the mesh, is
 * routed to its behaviour and queued in the inbox. It then passes these steps in order:
 *
 * | step | event (`openEvent`) | other message (`openMessage`) |
 * |---|---|---|
 * | decode | `decodeSyncEvent` | the behaviour's envelope |
 * | pre-check | drops own, duplicate and unwanted events | the `prepare` step of each stage |
 * | verify | trust/event-verifier.ts | the stage `verified` |
 * | rate limit and deduplicate | a limit per author, then the id again | the stages `once` and `rateLimited` |
 * | store | trust/ingestion.ts | only the author's key, in the stage `pin` |
 * | dispatch | the handlers of its kind | the pending request, or the handlers of its kind and version |
 *
 * An event is deduplicated twice, because a copy may be accepted while the event is being verified.
 * Lists of events, such as zines, bypass the inbox: the mesh decodes them and passes them directly
 * to the ingestion.
 */

import type { Personality } from "../base/appearance.ts";
import { BoundedMap } from "../base/bounded-map.ts";
import type { DropReason } from "../base/drops.ts";
import { maxFrameBytes } from "../base/limits.ts";
import { createListeners, type Listeners } from "../base/listeners.ts";
import {
  type Crypto,
  type Logger,
  noSharing,
  type PlazaFrame,
  type Ports,
  type SignatureClaim,
} from "../base/ports.ts";
import { err, ok, type Result } from "../base/result.ts";
import { createRateLimit } from "../base/token-bucket.ts";
import { fromUtf8 } from "../codec/utf8.ts";
import {
  actorOf,
  decodeSyncEvent,
  kindOf,
  type SyncEvent,
  targetOf,
} from "../events/sync-event.ts";
import { readWireMessage } from "../mesh/wire/protocol.ts";
import { createEventVerifier } from "../trust/event-verifier.ts";
import { createIngestion, type IngestedEvent } from "../trust/ingestion.ts";
import {
  type AnyBehaviour,
  type Arrival,
  type Behaviour,
  behaviourKey,
  type EventBehaviour,
  frozen,
  type Message,
  type ReceiveContext,
  type ReceiveStage,
  type ReceiveStageDeps,
  type Registry,
  type Self,
} from "./behaviour.ts";
import type { PendingRequests } from "./emitter.ts";
import {
  createInbox,
  dropped,
  type OpenedText,
  type ReceiveResult,
  type Rejection,
} from "./inbox.ts";
import { payloadVersionOf } from "./message-patterns.ts";
import type { NetworkState } from "./network-state.ts";
import { createEchoes, peerTopic } from "./plaza-connection.ts";
import type { EventArrival, Preview } from "./service.ts";
import type { TracedMessage } from "./trace.ts";

export interface ReceiverDeps {
  readonly me: Self;
  readonly ports: Pick<Ports, "clock" | "crypto" | "sharing" | "erasures">;
  readonly personality: Personality;
  readonly networkState: NetworkState;
  readonly registry: Registry;
  readonly requests: Pick<PendingRequests, "resolve">;
  readonly log: Logger;
  /** Called when an event arrives over the mesh and the key of its author is unknown. */
  readonly onMissingKey?: ((name: string) => void) | undefined;
}

export type HandlerArguments = [SyncEvent, EventArrival] | [Message];

/** The capacity of the deduplication cache, which supplements the ids in the ledger. */
const maxVerifiedIds = 30_000;
/** The maximum number of rate-limit counters. There is one per author and kind. */
const maxRateKeys = 5000;
/**
 * The length of the message prefix from which a `Preview` decides whether the message is redundant.
 * It fits two names of 252 bytes each.
 */
const previewBytes = 1024;

export function createReceiver(deps: ReceiverDeps) {
  const { me, networkState, registry, requests, log } = deps;
  const { clock, crypto, erasures, sharing = noSharing } = deps.ports;
  const { keyring, drops, tracer, dropEvent } = networkState;
  const { tierOf } = networkState.trust;
  /** The handlers of each behaviour, by `behaviourKey`. */
  const handlers = new Map<string, Listeners<HandlerArguments>>();
  const previews = new Map<string, Preview>();
  const verifiedIds = new BoundedMap<string, true>(maxVerifiedIds);
  /** The traced messages that handlers still hold, and may yet drop. */
  const dispatched = new WeakMap<Message, TracedMessage>();
  const countMessage = createRateLimit(clock, maxRateKeys);
  const verifier = createBatchVerifier(crypto);

  const isWithinRate: ReceiveStageDeps["isWithinRate"] = (
    key,
    perMinute,
    sentNs = clock.nowNs(),
  ) => {
    const isOld = clock.nowNs() - sentNs > 60_000_000_000n;
    return countMessage(isOld ? `old ${key}` : key, perMinute);
  };

  const dropMessage = (reason: DropReason, { path }: Arrival, kind = "unknown"): Rejection => {
    drops.count(reason);
    tracer.record?.({ type: "dropped", reason, message: { kind, transport: path } });
    return dropped(reason);
  };

  // ── Route ───────────────────────────────────────────────────────────────────────────────────

  const receiveFrame = ({ topic, payload, retained }: PlazaFrame): void => {
    // The naras of one process share one `Arrival` object per payload. That object is the cache key
    // for the decoded message, so each payload is decoded only once.
    const arrival = sharing.once<Arrival>("arrival", payload, () => ({
      path: "plaza",
      topic,
      retained,
    }));
    const behaviour = registry.ofTopic(topic);
    if (payload.length > maxFrameBytes) dropMessage("too_large", arrival, behaviour?.kind);
    else if (topic === peerTopic(me.name)) receiveOnPeerTopic(fromUtf8(payload), arrival);
    else if (behaviour === undefined) dropMessage("wrong_topic", arrival);
    else if (isRedundantByPrefix(behaviour, payload))
      dropMessage("redundant", arrival, behaviour.kind);
    else void inbox.add(behaviour, fromUtf8(payload), arrival);
  };

  const receiveOnPeerTopic = (text: string, arrival: Arrival): void => {
    if (!echoes.receive(text)) void receiveRuntimeMessage(text, arrival);
  };

  /**
   * Routes a message in the generic envelope by its `kind` field, because such a message has no
   * topic of its own.
   */
  const receiveRuntimeMessage = async (text: string, arrival: Arrival): Promise<ReceiveResult> => {
    const found = findBehaviour(text);
    if (!found.ok) return dropMessage(found.error, arrival);
    const behaviour = found.value;
    if (arrival.path === "plaza" && !behaviour.alsoOverPlaza)
      return dropMessage("wrong_topic", arrival, behaviour.kind);
    return inbox.add(behaviour, text, arrival);
  };

  /** Finds the behaviour for the kind and version that a message in the generic envelope names. */
  const findBehaviour = (text: string): Result<Behaviour, DropReason> => {
    const read = readWireMessage(text);
    if (!read.ok) return read;
    const versions = registry.versionsOf(read.value.kind);
    if (versions.length === 0) return err("unknown_kind");
    const behaviour = versions.find(({ version }) => version === payloadVersionOf(read.value));
    return behaviour === undefined ? err("unsupported_version") : ok(behaviour);
  };

  /**
   * Checks only the prefix of a message for redundancy, which avoids decoding a long payload as
   * UTF-8.
   */
  const isRedundantByPrefix = ({ kind }: AnyBehaviour, payload: Uint8Array): boolean => {
    const preview = previews.get(kind);
    if (preview === undefined) return false;
    const prefix = fromUtf8(payload.subarray(0, previewBytes));
    preview.onArrival(prefix);
    return preview.isRedundant(prefix);
  };

  // ── Queue ───────────────────────────────────────────────────────────────────────────────────

  const recordLoss = (): void => {
    if (!networkState.trust.policy().timesOutPeersUnderLoad)
      networkState.offlineTracker.recordLoss();
  };

  const inbox = createInbox({
    clock,
    keyring,
    tierOf,
    myName: me.name,
    isRedundant: ({ behaviour, text }) => previews.get(behaviour.kind)?.isRedundant(text) === true,
    open: ({ behaviour, text, arrival }) =>
      behaviour.type === "event"
        ? openEvent(behaviour, text, arrival)
        : openMessage(behaviour, text, arrival),
    onRejected(result, { behaviour: { kind }, arrival }) {
      if (result.type === "failed") return log.error(`${kind}: ${result.error}`, result.cause);
      if (result.reason === "inbox_full") recordLoss();
      if (result.event === undefined) dropMessage(result.reason, arrival, kind);
      else dropEvent(result.reason, result.event, fromPlaza);
    },
  });
  const echoes = createEchoes(clock, inbox.handled, recordLoss);

  // ── Events: decode, pre-check, verify, limit, store, dispatch ───────────────────────────────

  const openEvent = (
    { kind, plaza }: EventBehaviour,
    text: string,
    arrival: Arrival,
  ): OpenedText | Rejection => {
    const decoded = sharing.once("event", arrival, () => decodeSyncEvent(text));
    if (!decoded.ok) return dropped(decoded.error);
    const event = decoded.value;
    if (event.kind !== kind || plaza === undefined)
      return { type: "dropped", reason: "wrong_topic", event };
    if (arrival.path === "plaza" && arrival.retained)
      return { type: "dropped", reason: "retained", event };
    const author = authorOf(event);
    // Run the checks that are cheaper than signature verification first. The event is still
    // unverified, so they must not change any state.
    const reason =
      (author === me.name && isOwnEcho(event) ? "own_echo" : undefined) ??
      (verifiedIds.has(event.id) ? "duplicate" : undefined) ??
      // The cast is safe, because the event's kind was checked above.
      plaza.dropReason?.(event.payload as never) ??
      ingestion.unwantedReason(event);
    if (reason !== undefined) return { type: "dropped", reason, event };

    const admitVerified = (): DropReason | undefined => {
      if (!isWithinRate(`${kind} ${author}`, plaza.perMinute, event.tsNs)) return "rate_limited";
      if (verifiedIds.has(event.id)) return "duplicate";
      verifiedIds.set(event.id, true);
      tracer.record?.({
        type: "received",
        message: { kind, transport: "plaza", peer: signerOf(event), eventId: event.id },
      });
      return undefined;
    };
    // Verification starts now. The remaining steps run in order of arrival, when the inbox calls `finish`.
    const storeAndDispatch = ingestion.begin(event, fromPlaza, admitVerified);
    return {
      type: "opened",
      from: author,
      async finish() {
        const error = await storeAndDispatch();
        return error === undefined
          ? accepted
          : { type: "dropped", reason: error.reason, missingId: error.missingId, event };
      },
    };
  };

  /** Returns the author of a verified event, unless that name is pinned to another key by now. */
  const signerOf = (event: SyncEvent): string | undefined => {
    if (event.kind === "checkpoint") return undefined;
    const key = kindOf(event).embeddedKey?.(event.payload);
    return key && (keyring.keyOf(event.emitter) ?? key) !== key ? undefined : event.emitter;
  };

  /**
   * Returns whether an event with this nara as its author is only the broker's echo of an event
   * that this nara has published. Two kinds can be new to this nara: a checkpoint about it, and its
   * chau, which the server may publish as a last will.
   */
  const isOwnEcho = (event: SyncEvent): boolean =>
    (event.kind !== "checkpoint" && event.kind !== "chau") ||
    ingestion.unwantedReason(event) !== undefined;

  const ingestion = createIngestion({
    ...networkState,
    verifier: createEventVerifier({
      me: me.name,
      clock,
      crypto: verifier,
      keyring,
      tierOf,
      onUnknown: deps.onMissingKey,
    }),
    me: me.name,
    personality: deps.personality,
    clock,
    sharing,
    erasures,
    tierOf,
    countDrop: dropEvent,
    onStored: (event, origin, isProven) =>
      tracer.record?.({ type: "stored", event, origin, isProven }),
    onIngested(ingested) {
      networkState.eventListeners.notify(ingested.event);
      dispatchEvent(ingested);
    },
    onUnstoredGreeting: (greeting) => dispatchEvent(greeting),
  });

  const dispatchEvent = ({ event, source, claimedId }: IngestedEvent): void => {
    handlers.get(event.kind)?.notify([event, { source, claimedId }]);
  };

  // ── Other messages: decode, run the stages, dispatch ────────────────────────────────────────

  const tools: ReceiveStageDeps = {
    me,
    clock,
    directory: networkState.directory,
    verifiedIds,
    isBlocked: (name, key) => networkState.eventGate.isBlocked(name, key),
    isWithinRate,
    verify: async (claim) => (await verifier.verify([claim]))[0] ?? false,
  };

  const openMessage = (
    routed: Behaviour,
    text: string,
    arrival: Arrival,
  ): OpenedText | Rejection => {
    const { kind } = routed;
    // A topic identifies only the kind. The version is read here, so that a flood of broadcasts is
    // not parsed before the inbox has admitted it.
    const isAmbiguous = routed.plaza !== undefined && registry.versionsOf(kind).length > 1;
    const found = isAmbiguous ? findBehaviour(text) : ok(routed);
    if (!found.ok) return dropped(found.error);
    const behaviour = found.value;
    const { envelope, receive: stages } = behaviour;
    const topic = arrival.path === "plaza" ? arrival.topic : undefined;
    const decoded = sharing.once(behaviourKey(behaviour), arrival, () =>
      envelope.decode(text, { topic, atNs: clock.nowNs() }),
    );
    if (!decoded.ok) return dropped(decoded.error);
    const { message, signedBytes } = decoded.value;
    if (message.kind !== kind) return dropped("wrong_topic");
    const context: ReceiveContext = { message: frozen(message), signedBytes, arrival, tools };
    return (
      prepareStages(stages, context) ?? {
        type: "opened",
        from: message.from,
        finish: async () =>
          (await runStages(stages, context)) ?? dispatchMessage(context, behaviour),
      }
    );
  };

  /** Describes a message that has passed its stages. Some, such as ledger requests, are unsigned. */
  const describeReceived = ({ message, arrival, verification }: ReceiveContext): TracedMessage => {
    const { kind, from } = message;
    const isProven = verification !== undefined && verification.publicKey === keyring.keyOf(from);
    return { kind, transport: arrival.path, peer: isProven ? from : undefined };
  };

  const dispatchMessage = (context: ReceiveContext, behaviour: Behaviour): ReceiveResult => {
    const { message } = context;
    if (tracer.record !== undefined) {
      const traced = describeReceived(context);
      dispatched.set(message, traced);
      tracer.record({ type: "received", message: traced });
    }
    const isResponse = message.inReplyTo !== undefined;
    if (isResponse && requests.resolve(message, behaviour)) return accepted;
    const listeners = handlers.get(behaviourKey(behaviour));
    // As in the reference, a message without a version is decoded, but has no handler.
    if (message.version !== behaviour.version || listeners === undefined)
      return dropped(isResponse ? "stale" : "no_handler");
    listeners.notify([message]);
    return accepted;
  };

  return {
    ingestion,
    receiveFrame,
    /** Registers a handler for one kind of event, or one version of a kind of message. */
    on(behaviour: AnyBehaviour, handler: (...args: HandlerArguments) => void): void {
      const key = behaviourKey(behaviour);
      const listeners = handlers.get(key) ?? createListeners(log);
      listeners.add((args) => handler(...args));
      handlers.set(key, listeners);
    },
    dropDispatched(message: Message, reason: DropReason, eventCount?: number): void {
      drops.count(reason, eventCount);
      const traced = dispatched.get(message);
      if (traced) tracer.record?.({ type: "dropped", reason, message: { ...traced, eventCount } });
    },
    /** Calls the handlers of a local message, which bypasses the inbox and the stages. */
    dispatchLocal: (message: Message, behaviour: Behaviour): void =>
      handlers.get(behaviourKey(behaviour))?.notify([message]),
    /** Handles a service message that was received over the mesh. */
    receiveFromPeer: (text: string) => receiveRuntimeMessage(text, { path: "mesh" }),
    preview: ({ kind }: AnyBehaviour, preview: Preview) => void previews.set(kind, preview),
    sendEcho: echoes.send,
    handled: inbox.handled,
    settled: inbox.settled,
  };
}

const fromPlaza = { path: "plaza" } as const;
const accepted: ReceiveResult = { type: "accepted" };

/**
 * Returns the author of an event. A checkpoint has no single signer, so its subject counts as its
 * author.
 */
const authorOf = (event: SyncEvent): string => event.emitter || actorOf(event) || targetOf(event);

function prepareStages(
  stages: readonly ReceiveStage[],
  context: ReceiveContext,
): Rejection | undefined {
  try {
    for (const stage of stages) {
      const error = stage.prepare?.(context);
      if (error !== undefined) return dropped(error.reason, error.missingId);
    }
    return undefined;
  } catch {
    // Drop the message instead of logging the exception. The message is not verified yet, so
    // anybody could otherwise flood the log.
    return dropped("malformed");
  }
}

async function runStages(
  stages: readonly ReceiveStage[],
  context: ReceiveContext,
): Promise<Rejection | undefined> {
  for (const stage of stages) {
    const error = await stage.run?.(context);
    if (error !== undefined) return dropped(error.reason, error.missingId);
  }
  return undefined;
}

/**
 * Creates a verifier that collects the signatures submitted in one tick, and verifies them as a
 * batch.
 */
function createBatchVerifier(crypto: Pick<Crypto, "verify">): Pick<Crypto, "verify"> {
  let batch: SignatureClaim[] = [];
  let results: Promise<readonly boolean[]> | undefined;

  return {
    async verify(claims) {
      const start = batch.length;
      for (const claim of claims) batch.push(claim);
      results ??= Promise.resolve().then(() => {
        const all = batch;
        batch = [];
        results = undefined;
        return crypto.verify(all);
      });
      return (await results).slice(start, start + claims.length);
    },
  };
}
