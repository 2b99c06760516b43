/**
 * The receive path. Everything from the plaza, and each runtime message from the mesh, is routed to its
 * behaviour, waits in the inbox, and then passes these steps in order:
 *
 * | step | event (`openEvent`) | other message (`openMessage`) |
 * |---|---|---|
 * | decode | `decodeSyncEvent` | the behaviour's envelope |
 * | pre-check | own echoes, known ids, unwanted events | the `prepare` step of each stage |
 * | verify | trust/gate.ts | the stage `verified` |
 * | limit and deduplicate | a rate limit per author, then the id again | the stages `once` and `rateLimited` |
 * | store | trust/intake.ts: keyring, lives and ledger | only a key, in the stage `pinsKey` |
 * | dispatch | the handlers of its kind | the call that waits for it, or the handlers |
 *
 * The id of an event is checked twice, because a copy may be accepted while the event is being verified.
 * Lists of events, such as zines, are decoded by the mesh and join this path at the intake.
 */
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
import { createRateLimit } from "../base/token-bucket.ts";
import { fromUtf8 } from "../codec/utf8.ts";
import { actorOf, decodeSyncEvent, type SyncEvent, targetOf } from "../events/sync-event.ts";
import type { Personality } from "../identity/looks.ts";
import { readWireMessage } from "../mesh/wire/protocol.ts";
import { createEventGate } from "../trust/gate.ts";
import { createIntake, type TakenEvent } from "../trust/intake.ts";
import {
  type AnyBehaviour,
  type Arrival,
  type Behaviour,
  type EventBehaviour,
  frozen,
  type Message,
  type ReceiveContext,
  type ReceiveStage,
  type Registry,
  type Self,
  type StageTools,
} from "./behaviour.ts";
import type { Calls } from "./emitter.ts";
import { createInbox, dropped, type OpenedText, type Refused, type Verdict } from "./inbox.ts";
import type { Memory } from "./memory.ts";
import { createEchoes, peerTopic } from "./plaza-connection.ts";
import type { EventArrival, Preview } from "./service.ts";

export interface ReceiverDeps {
  readonly me: Self;
  readonly ports: Pick<Ports, "clock" | "crypto" | "sharing" | "erasures">;
  readonly personality: Personality;
  readonly memory: Memory;
  readonly registry: Registry;
  readonly calls: Pick<Calls, "answer">;
  readonly log: Logger;
  /** An event has arrived over the mesh, and the key of its author is unknown. */
  readonly onMissingKey?: ((name: string) => void) | undefined;
}

export type HandlerArguments = [SyncEvent, EventArrival] | [Message];

/** Verified ids that are remembered to detect duplicates, besides those in the ledger. */
const maxVerifiedIds = 30_000;
/** Authors whose rate is limited at the same time. */
const maxRateKeys = 5000;
/** Length of the part that a `Preview` gets. It contains two names of 252 bytes each. */
const previewBytes = 1024;

export function createReceiver(deps: ReceiverDeps) {
  const { me, memory, registry, calls, log } = deps;
  const { clock, crypto, erasures, sharing = noSharing } = deps.ports;
  const { keyring, drops } = memory;
  const { tierOf } = memory.trust;
  const noteSkew = memory.clockSkew.note;
  /** The handlers of each kind of event or message. */
  const handlers = new Map<string, Listeners<HandlerArguments>>();
  const previews = new Map<string, Preview>();
  const verifiedIds = new BoundedMap<string, true>(maxVerifiedIds);
  const countMessage = createRateLimit(clock, maxRateKeys);
  const verifier = createBatchVerifier(crypto);

  const isWithinRate: StageTools["isWithinRate"] = (key, perMinute, sentNs = clock.nowNs()) => {
    const isOld = clock.nowNs() - sentNs > 60_000_000_000n;
    return countMessage(isOld ? `old ${key}` : key, perMinute);
  };

  // ── Route ───────────────────────────────────────────────────────────────────────────────────

  const receiveFrame = ({ topic, payload, retained }: PlazaFrame): void => {
    // All naras that get these bytes get the same object, by which they share what they decode.
    const arrival = sharing.once<Arrival>("arrival", payload, () => ({
      path: "plaza",
      topic,
      retained,
    }));
    const behaviour = registry.ofTopic(topic);
    if (payload.length > maxFrameBytes) drops.count("too_large");
    else if (topic === peerTopic(me.name)) receiveOnPeerTopic(fromUtf8(payload), arrival);
    else if (behaviour === undefined) drops.count("wrong_topic");
    else if (isNeedlessByBeginning(behaviour, payload)) drops.count("needless");
    else void inbox.add(behaviour, fromUtf8(payload), arrival);
  };

  const receiveOnPeerTopic = (text: string, arrival: Arrival): void => {
    if (!echoes.receive(text)) void receiveRuntimeMessage(text, arrival);
  };

  /** A runtime message has no topic of its own, so it is routed by its `kind`. */
  const receiveRuntimeMessage = async (text: string, arrival: Arrival): Promise<Verdict> => {
    const drop = (reason: DropReason): Verdict => {
      drops.count(reason);
      return dropped(reason);
    };
    const read = readWireMessage(text);
    if (!read.ok) return drop(read.refusal);
    const behaviour = registry.ofKind(read.value.kind);
    if (behaviour?.type !== "message") return drop("unknown_kind");
    if (arrival.path === "plaza" && !behaviour.alsoOverPlaza) return drop("wrong_topic");
    return inbox.add(behaviour, text, arrival);
  };

  /** A fast path that avoids converting a long message to text. */
  const isNeedlessByBeginning = ({ kind }: AnyBehaviour, payload: Uint8Array): boolean => {
    const preview = previews.get(kind);
    if (preview === undefined) return false;
    const beginning = fromUtf8(payload.subarray(0, previewBytes));
    preview.onArrival(beginning);
    return preview.isNeedless(beginning);
  };

  // ── Queue ───────────────────────────────────────────────────────────────────────────────────

  const noteLoss = (): void => {
    if (!memory.trust.policy().judgesUnderLoad) memory.listening.noteLoss();
  };

  const inbox = createInbox({
    clock,
    keyring,
    tierOf,
    myName: me.name,
    isNeedless: ({ behaviour, text }) => previews.get(behaviour.kind)?.isNeedless(text) === true,
    open: ({ behaviour, text, arrival }) =>
      behaviour.type === "event"
        ? openEvent(behaviour, text, arrival)
        : openMessage(behaviour, text, arrival),
    onRefused(verdict, kind) {
      if (verdict.type === "failed") return log.error(`${kind}: ${verdict.error}`);
      if (verdict.reason === "inbox_full") noteLoss();
      drops.count(verdict.reason);
    },
  });
  const echoes = createEchoes(clock, inbox.handled, noteLoss);

  // ── Events: decode, pre-check, verify, limit, store, dispatch ───────────────────────────────

  const openEvent = (
    { kind, plaza }: EventBehaviour,
    text: string,
    arrival: Arrival,
  ): OpenedText | Refused => {
    const decoded = sharing.once("event", arrival, () => decodeSyncEvent(text));
    if (!decoded.ok) return dropped(decoded.refusal);
    const event = decoded.value;
    if (event.kind !== kind || plaza === undefined) return dropped("wrong_topic");
    if (arrival.path === "plaza" && arrival.retained) return dropped("retained");
    const author = authorOf(event);
    // These checks are cheaper than a verification, and can only refuse.
    const reason =
      (author === me.name && isOwnEcho(event) ? "own_echo" : undefined) ??
      (verifiedIds.has(event.id) ? "duplicate" : undefined) ??
      // The kind was compared above, so this is the payload that belongs to it.
      plaza.whyRefused?.(event.payload as never) ??
      intake.whyNotWanted(event);
    if (reason !== undefined) return dropped(reason);

    const admitVerified = (): DropReason | undefined => {
      if (!isWithinRate(`${kind} ${author}`, plaza.perMinute, event.tsNs)) return "rate_limited";
      if (verifiedIds.has(event.id)) return "duplicate";
      verifiedIds.set(event.id, true);
      return undefined;
    };
    // Verification starts now. The remaining steps run in order of arrival, when the inbox calls `finish`.
    const storeAndDispatch = intake.begin(event, { path: "plaza" }, admitVerified);
    return {
      type: "opened",
      from: author,
      async finish() {
        const refusal = await storeAndDispatch();
        return refusal === undefined ? accepted : dropped(refusal.reason, refusal.missingId);
      },
    };
  };

  /** Others sign checkpoints about this nara, and a relay may publish its chau. So those may be news. */
  const isOwnEcho = (event: SyncEvent): boolean =>
    (event.kind !== "checkpoint" && event.kind !== "chau") ||
    intake.whyNotWanted(event) !== undefined;

  const intake = createIntake({
    ...memory,
    gate: createEventGate({
      me: me.name,
      clock,
      crypto: verifier,
      keyring,
      tierOf,
      noteSkew,
      onUnknown: deps.onMissingKey,
    }),
    me: me.name,
    personality: deps.personality,
    clock,
    sharing,
    erasures,
    tierOf,
    countDrop: drops.count,
    onTaken: (taken) => dispatchEvent(taken),
  });

  const dispatchEvent = ({ event, source, claimedId }: TakenEvent): void => {
    memory.eventListeners.notify(event);
    handlers.get(event.kind)?.notify([event, { source, claimedId }]);
  };

  // ── Other messages: decode, run the stages, dispatch ────────────────────────────────────────

  const tools: StageTools = {
    me,
    clock,
    keyring,
    verifiedIds,
    noteSkew,
    isWithinRate,
    verify: async (claim) => (await verifier.verify([claim]))[0] ?? false,
  };

  const openMessage = (
    { kind, envelope, receive: stages }: Behaviour,
    text: string,
    arrival: Arrival,
  ): OpenedText | Refused => {
    const topic = arrival.path === "plaza" ? arrival.topic : "";
    const decoded = sharing.once(kind, arrival, () =>
      envelope.decode(text, { topic, atNs: clock.nowNs() }),
    );
    if (!decoded.ok) return dropped(decoded.refusal);
    const { message, signedBytes } = decoded.value;
    if (message.kind !== kind) return dropped("wrong_topic");
    const context: ReceiveContext = { message: frozen(message), signedBytes, arrival, tools };
    return (
      prepareStages(stages, context) ?? {
        type: "opened",
        from: message.from,
        finish: async () => (await runStages(stages, context)) ?? dispatchMessage(message),
      }
    );
  };

  const dispatchMessage = (message: Message): Verdict => {
    const isResponse = message.inReplyTo !== "";
    if (isResponse && calls.answer(message)) return accepted;
    const handlersOfKind = handlers.get(message.kind);
    if (message.version !== 1 || handlersOfKind === undefined)
      return dropped(isResponse ? "stale" : "no_handler");
    handlersOfKind.notify([message]);
    return accepted;
  };

  return {
    intake,
    verifier,
    receiveFrame,
    /** Registers a handler for one kind of event or message. */
    on({ kind }: AnyBehaviour, handler: (...args: HandlerArguments) => void): void {
      const handlersOfKind = handlers.get(kind) ?? createListeners(log);
      handlersOfKind.add((args) => handler(...args));
      handlers.set(kind, handlersOfKind);
    },
    /** Handles a runtime message that was received over the mesh. */
    receiveFromPeer: (text: string) => receiveRuntimeMessage(text, { path: "mesh" }),
    preview: ({ kind }: AnyBehaviour, preview: Preview) => void previews.set(kind, preview),
    sendEcho: echoes.send,
    handled: inbox.handled,
    settled: inbox.settled,
  };
}

const accepted: Verdict = { type: "accepted" };

/** Nobody signs a checkpoint as a whole. Its subject counts as its author. */
const authorOf = (event: SyncEvent): string => event.emitter || actorOf(event) || targetOf(event);

function prepareStages(
  stages: readonly ReceiveStage[],
  context: ReceiveContext,
): Refused | undefined {
  try {
    for (const stage of stages) {
      const refusal = stage.prepare?.(context);
      if (refusal !== undefined) return dropped(refusal.reason, refusal.missingId);
    }
    return undefined;
  } catch {
    // The message is not verified yet, so an exception is the sender's fault, and must not fill the log.
    return dropped("malformed");
  }
}

async function runStages(
  stages: readonly ReceiveStage[],
  context: ReceiveContext,
): Promise<Refused | undefined> {
  for (const stage of stages) {
    const refusal = await stage.run?.(context);
    if (refusal !== undefined) return dropped(refusal.reason, refusal.missingId);
  }
  return undefined;
}

/** Collects the signatures that are requested in one turn of the event loop, and verifies them together. */
function createBatchVerifier(crypto: Pick<Crypto, "verify">): Pick<Crypto, "verify"> {
  let batch: SignatureClaim[] = [];
  let verdicts: Promise<readonly boolean[]> | undefined;

  return {
    async verify(claims) {
      const start = batch.length;
      for (const claim of claims) batch.push(claim);
      verdicts ??= Promise.resolve().then(() => {
        const all = batch;
        batch = [];
        verdicts = undefined;
        return crypto.verify(all);
      });
      return (await verdicts).slice(start, start + claims.length);
    },
  };
}
