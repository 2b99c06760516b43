/**
 * The send path: signs and sends this nara's events and messages, and matches responses to pending
 * requests.
 */

import type { Personality } from "../base/appearance.ts";
import { maxFutureNs } from "../base/limits.ts";
import type { Cancel, Clock, KeyPair, Logger } from "../base/ports.ts";
import { err, errorMessage, ok, type Result } from "../base/result.ts";
import { retry } from "../base/retry.ts";
import { perMinute, TokenBucket } from "../base/token-bucket.ts";
import { utf8 } from "../codec/utf8.ts";
import { serviceEvent } from "../events/service-event.ts";
import {
  type EventKindName,
  encodeSyncEvent,
  newSyncEvent,
  type Payloads,
  type SyncEvent,
  type SyncEventOf,
  signSyncEvent,
  validateEvent,
} from "../events/sync-event.ts";
import { alreadyChecked } from "../ledger/event-trust.ts";
import type { Mesh } from "../mesh/mesh.ts";
import { findSupport } from "../neighbours/extensions.ts";
import { storesEvent } from "../trust/personality-filter.ts";
import {
  type AnyBehaviour,
  type Behaviour,
  behaviourKey,
  type Draft,
  type EmitError,
  type EmitStageDeps,
  type EventBehaviour,
  frozen,
  invalidPayload,
  isLocal,
  type Message,
  namePrefix,
  type Registry,
  type RequestError,
  type RequestResult,
  type Self,
} from "./behaviour.ts";
import type { NetworkState } from "./network-state.ts";
import { type PlazaConnection, peerTopic } from "./plaza-connection.ts";
import type { EmitEventOptions, EmitOptions, Recipient, ServiceContext } from "./service.ts";
import { isExtension } from "./stages.ts";
import {
  describeUndeclared,
  encodePayload,
  type ServiceEvent,
  type ServiceEventKind,
  toServiceEvent,
} from "./stored-event.ts";

export interface EmitterDeps {
  readonly me: Self;
  readonly keyPair: KeyPair;
  readonly clock: Pick<Clock, "nowNs" | "monotonicMs" | "after">;
  /** Determines which of the nara's own events are stored in its ledger. */
  readonly personality: Personality;
  readonly networkState: NetworkState;
  readonly registry: Registry;
  readonly requests: PendingRequests;
  readonly connection: Pick<PlazaConnection, "publish">;
  readonly mesh: Pick<Mesh, "peers" | "client" | "address" | "unreachableReason">;
  readonly log: Logger;
  readonly dispatch: EmitStageDeps["dispatch"];
  /** Returns whether the nara is in read-only mode, in which it sends nothing but responses. */
  isReadOnly(): boolean;
  /**
   * Returns whether the nara is stopping. It then emits no event except its chau, because a later
   * event would make it appear online again.
   */
  isStopping(): boolean;
}

export type Emitter = Pick<ServiceContext, "emit" | "sign" | "publish" | "request">;

/**
 * Retries a failed delivery for 37.5 s in total. A peer that has just started rejects messages
 * until it has learned the sender's key from a howdy or a newspaper.
 */
const sendBackoff = { firstMs: 2500, maxRetries: 4 };

/** The number of service events that a nara may emit in a minute, of all kinds together. */
export const serviceEventsPerMinute = 30;

const own = { path: "own" } as const;

const fail = (code: EmitError["code"], message: string) => err<EmitError>({ code, message });

export function createEmitter(deps: EmitterDeps): Emitter {
  const { me, keyPair, clock, registry, requests, connection, mesh, log, isReadOnly } = deps;
  const { keyring, ledger, lives, ignoredEvents, tracer, dropEvent } = deps.networkState;

  const hasMeshRoute = (to: string): boolean =>
    mesh.unreachableReason() === undefined && mesh.peers.addressesOf(to).length > 0;

  const tools: EmitStageDeps = {
    keyPair,
    dispatch: deps.dispatch,
    publish(topic, text, qos, { kind, to }) {
      if (!connection.publish(topic, utf8(text), qos)) return false;
      tracer.record?.({ type: "sent", message: { kind, transport: "plaza", peer: to } });
      return true;
    },
    sendToPeer(to, message, { envelope, isRetried, alsoOverPlaza }) {
      const text = envelope.encode(message);
      if (alsoOverPlaza && !hasMeshRoute(to) && tools.publish(peerTopic(to), text, 0, message))
        return;
      let sendError: string | undefined;
      const send = async (): Promise<boolean> => {
        sendError = await mesh.client.sendMessage(to, text, message.kind);
        return sendError === undefined;
      };
      void (isRetried ? retry(send, { ...sendBackoff, clock }) : send()).then(() => {
        if (sendError === undefined) return;
        if (isRetried) log.warn(`Failed to deliver ${message.kind} to ${to}: ${sendError}`);
        requests.cancel(requestKey(message.id, to), {
          code: "not-sent",
          message: sendError,
        });
      });
    },
  };

  const validateEmit = (behaviour: AnyBehaviour, isResponse: boolean) => {
    if (!registry.has(behaviour))
      return fail("undeclared", `no service declares ${behaviour.kind}`);
    if (isResponse || isLocal(behaviour)) return undefined;
    return isReadOnly() ? fail("read-only", "this nara is in read-only mode") : undefined;
  };

  /** Rejects an extension for a neighbour that has neither requested it nor supports it. */
  const validateRecipient = (behaviour: Behaviour, { to, inReplyTo }: Draft) => {
    const { networkState } = deps;
    if (to === undefined || inReplyTo !== undefined || !isExtension(behaviour)) return undefined;
    if (networkState.neighbourStore.get(to) === undefined) return undefined;
    const support = findSupport(networkState, to, behaviour.kind);
    // Without a mesh route, the message can take only the peer topic, which no Go nara reads.
    return support === "supported" || (support === "unknown" && !hasMeshRoute(to))
      ? undefined
      : fail("unsupported", `${to} has not announced support for ${behaviour.kind}`);
  };

  const validatePayload = ({ kind, envelope }: Behaviour, payload: unknown) => {
    const problem = envelope.validate?.(payload);
    return problem === undefined ? undefined : invalidPayload(kind, problem);
  };

  const publish = <Kind extends EventKindName>(
    { kind, plaza }: EventBehaviour<Kind>,
    event: SyncEventOf<Kind>,
    { audience }: EmitEventOptions = {},
  ): void => {
    if (plaza === undefined || isReadOnly()) return;
    const topic = (audience === "ours" && plaza.ownTopic) || plaza.filter;
    if (connection.publish(topic, utf8(encodeSyncEvent(event as SyncEvent)), plaza.qos))
      tracer.record?.({ type: "sent", message: { kind, transport: "plaza", eventId: event.id } });
  };

  const sign: Emitter["sign"] = (behaviour, payload, { atNs = clock.nowNs() } = {}) => {
    const draft = newSyncEvent(behaviour.kind, atNs, payload) as SyncEvent;
    const [rejection, problem] = [validateEmit(behaviour, false), validateEvent(draft)];
    if (rejection !== undefined) return rejection;
    if (problem !== undefined) return fail("invalid-payload", problem);
    return ok(signSyncEvent(draft, me.name, keyPair) as SyncEventOf<typeof behaviour.kind>);
  };

  const emitEvent = <Kind extends EventKindName>(
    behaviour: EventBehaviour<Kind>,
    payload: Partial<Payloads[Kind]>,
    options: EmitEventOptions,
  ): Result<SyncEventOf<Kind>, EmitError> => {
    if (deps.isStopping() && behaviour.kind !== "chau")
      return fail("stopped", "this nara has stopped");
    const signed = sign(behaviour, payload, options);
    if (!signed.ok) return signed;
    const event = signed.value as SyncEvent;
    lives.recordEvent(event);
    if (storesEvent(deps.personality, event)) {
      const added = ledger.add(alreadyChecked(event));
      if (added.ok) {
        tracer.record?.({ type: "stored", event, origin: own, isProven: true });
        deps.networkState.eventListeners.notify(event);
      } else {
        dropEvent(added.error, event, own);
        // What this nara has no room to remember must still reach the others. A service event
        // cannot, because it spreads only from the ledger.
        if (added.error === "duplicate" || event.kind === "service")
          return fail("not-stored", `the ledger has rejected the event (${added.error})`);
      }
    } else {
      tracer.record?.({ type: "dropped", reason: "filtered", event, origin: own, isProven: true });
      if (ignoredEvents.isWanted(event)) ignoredEvents.add(event);
    }
    if (behaviour.plaza?.isPublished?.(signed.value.payload) !== false) {
      publish(behaviour, signed.value, options);
    }
    return signed;
  };

  const serviceEventBudget = new TokenBucket(perMinute(serviceEventsPerMinute), clock);

  /** Returns the time, but later than this nara's latest service event, so that their order holds. */
  const nextServiceEventNs = (): bigint => {
    const nowNs = clock.nowNs();
    const latestNs = ledger.serviceEventsBy(me.publicKey).at(-1)?.tsNs ?? 0n;
    return latestNs >= nowNs && latestNs < nowNs + maxFutureNs ? latestNs + 1n : nowNs;
  };

  const emitServiceEvent = (
    declared: ServiceEventKind,
    payload: unknown,
  ): Result<ServiceEvent, EmitError> => {
    const { kind, version } = declared;
    if (!deps.networkState.serviceKinds.has(declared))
      return fail("undeclared", describeUndeclared(declared));
    const fields = encodePayload(declared, payload);
    if (!fields.ok) return fields;
    if (mesh.address() === undefined && !deps.isStopping())
      return fail("no-mesh", `${kind} needs the mesh, to which this nara is not connected`);
    if (!serviceEventBudget.take())
      return fail("rate-limited", `a nara may emit ${serviceEventsPerMinute} events a minute`);
    const emitted = emitEvent(
      serviceEvent,
      { kind, version, author: me.name, public_key: me.publicKey, ...fields.value },
      { atNs: nextServiceEventNs() },
    );
    return emitted.ok ? ok(toServiceEvent(declared, emitted.value)) : emitted;
  };

  /**
   * Returns the value of the signed field `toId`: normally the recipient's id, but the recipient's
   * name if that id is known to belong to a different nara.
   *
   * Ids are public, so a malicious recipient can announce a victim's id as its own. If the message
   * were addressed to that id, the recipient could forward it to the victim, which would accept it.
   */
  const recipientIdOf = ({ name, id }: Recipient): string | undefined => {
    if (id === undefined) return undefined;
    const isForeign = id.startsWith(namePrefix) || (keyring.nameOfId(id) ?? name) !== name;
    return isForeign ? namePrefix + name : id;
  };

  const draftOf = <Payload>(
    behaviour: Behaviour<Payload>,
    payload: Payload,
    { to, inReplyTo }: EmitOptions,
  ): Draft<Payload> => ({
    kind: behaviour.kind,
    version: behaviour.version,
    tsNs: clock.nowNs(),
    from: me.name,
    fromId: me.id,
    to: to?.name,
    toId: to && recipientIdOf(to),
    inReplyTo,
    payload,
  });

  const emitMessage = <Payload>(
    behaviour: Behaviour<Payload>,
    draft: Draft<Payload>,
  ): Result<Message<Payload>, EmitError> => {
    const rejection =
      validateEmit(behaviour, draft.inReplyTo !== undefined) ?? validateRecipient(behaviour, draft);
    if (rejection !== undefined) return rejection;
    const id = behaviour.envelope.id(draft);
    let message: Message = frozen({ ...draft, id, contentKey: undefined, signature: "" });
    try {
      for (const stage of behaviour.emit)
        message = frozen(stage.run({ message, behaviour, tools }));
    } catch (error) {
      log.warn(`Failed to send ${behaviour.kind}: ${errorMessage(error)}`, error);
      return fail("not-sent", errorMessage(error));
    }
    // The cast is safe, because stages only add fields to a message and never change its payload.
    return ok(message as Message<Payload>);
  };

  const emit = (
    behaviour: AnyBehaviour | ServiceEventKind,
    payload: unknown,
    options: EmitOptions & EmitEventOptions = {},
  ) => {
    if (behaviour.type === "service-event") return emitServiceEvent(behaviour, payload);
    // The cast is safe, because the overloads of `emit` pair each behaviour with its payload type.
    if (behaviour.type === "event") return emitEvent(behaviour, payload as never, options);
    return (
      validatePayload(behaviour, payload) ??
      emitMessage(behaviour, draftOf(behaviour, payload, options))
    );
  };

  return {
    emit: emit as Emitter["emit"],
    sign,
    publish,
    request(behaviour, payload, { to, timeoutMs }) {
      const rejection = validatePayload(behaviour, payload);
      if (rejection !== undefined)
        return Promise.resolve(err({ code: "not-sent", message: rejection.error.message }));
      const draft = draftOf(behaviour, payload, { to });
      const id = requestKey(behaviour.envelope.id(draft), to.name);
      // Register the request before sending it, because a peer in the same process may respond
      // synchronously.
      const pendingResponse = requests.expect(id, behaviour.response, timeoutMs);
      const sent = emitMessage(behaviour, draft);
      if (!sent.ok) requests.cancel(id, { code: "not-sent", message: sent.error.message });
      // The cast is safe, because only a response of the declared version resolves the request.
      return pendingResponse as Promise<RequestResult<never>>;
    },
  };
}

/**
 * Returns the key of a pending request. It includes the peer's name, because identical requests to
 * two peers can have the same message id.
 */
const requestKey = (messageId: string, peerName: string): string => `${messageId} ${peerName}`;

/**
 * Tracks the requests that await a response. A response must come from the peer that received the
 * request, and must have the declared kind and version. The reference accepts a response from
 * anybody (docs/reference/differences.md, Runtime messages).
 */
export interface PendingRequests {
  /**
   * Waits for a response of the given behaviour to the request `id`. Must be called before the
   * request is sent.
   */
  expect(id: string, response: Behaviour, timeoutMs: number): Promise<RequestResult>;
  /**
   * Resolves the pending request that a verified response belongs to. Returns false if there is
   * no such request.
   */
  resolve(message: Message, behaviour: Behaviour): boolean;
  cancel(id: string, error: RequestError): void;
  /** Fails all pending requests. */
  cancelAll(): void;
}

interface Pending {
  readonly responseKey: string;
  readonly settle: (result: RequestResult) => void;
  readonly stopTimer: Cancel;
}

export function createPendingRequests(clock: Pick<Clock, "after">): PendingRequests {
  const pending = new Map<string, Pending>();

  const settle = (id: string, result: RequestResult): void => {
    const request = pending.get(id);
    if (request === undefined) return;
    pending.delete(id);
    request.stopTimer();
    request.settle(result);
  };

  return {
    expect: (id, response, timeoutMs) =>
      new Promise<RequestResult>((resolve) => {
        const stopTimer = clock.after(timeoutMs, () =>
          settle(id, err({ code: "timed-out", message: "call timed out" })),
        );
        pending.set(id, { responseKey: behaviourKey(response), settle: resolve, stopTimer });
      }),
    resolve(message, behaviour) {
      if (message.inReplyTo === undefined) return false;
      const id = requestKey(message.inReplyTo, message.from);
      if (pending.get(id)?.responseKey !== behaviourKey(behaviour)) return false;
      settle(id, ok(message));
      return true;
    },
    cancel: (id, error) => settle(id, err(error)),
    cancelAll() {
      for (const id of [...pending.keys()])
        settle(id, err({ code: "stopped", message: "the nara stops" }));
    },
  };
}
