/** Signs and sends the events and messages of this nara. */

import { accept, errorMessage, type Outcome, refuse } from "../base/outcome.ts";
import type { Cancel, Clock, KeyPair, Logger } from "../base/ports.ts";
import { retry } from "../base/retry.ts";
import { utf8 } from "../codec/utf8.ts";
import {
  type EventKindName,
  encodeSyncEvent,
  newSyncEvent,
  type Payloads,
  type SyncEvent,
  type SyncEventOf,
  signSyncEvent,
  whyInvalid,
} from "../events/sync-event.ts";
import type { Personality } from "../identity/looks.ts";
import { alreadyChecked } from "../ledger/event-trust.ts";
import type { Mesh } from "../mesh/mesh.ts";
import { remembers } from "../trust/personality-filter.ts";
import {
  type AnyBehaviour,
  type Behaviour,
  type CallOutcome,
  type CallRefusal,
  type Draft,
  type EmitTools,
  type EventBehaviour,
  frozen,
  type Message,
  namePrefix,
  type Registry,
  type Self,
} from "./behaviour.ts";
import type { Memory } from "./memory.ts";
import { type PlazaConnection, peerTopic } from "./plaza-connection.ts";
import type { Addressee, EmitEventOptions, EmitOptions, ServiceContext } from "./service.ts";

export interface EmitterDeps {
  readonly me: Self;
  readonly keyPair: KeyPair;
  readonly clock: Pick<Clock, "nowNs" | "after">;
  /** Decides which of its own events the nara remembers. */
  readonly personality: Personality;
  readonly memory: Memory;
  readonly registry: Registry;
  readonly calls: Calls;
  readonly connection: Pick<PlazaConnection, "publish">;
  readonly mesh: Pick<Mesh, "peers" | "client">;
  readonly log: Logger;
  /** In read-only mode, a nara only sends answers. */
  isReadOnly(): boolean;
  /** A nara that stops says chau. A later event would show others that it is online again. */
  isStopping(): boolean;
}

export type Emitter = Pick<ServiceContext, "emit" | "sign" | "publish" | "call">;

/**
 * A refused message is retried for 37.5 s. In this time, a nara that has just started receives
 * the howdys and newspapers that contain the keys of others.
 */
const sendBackoff = { firstMs: 2500, maxRetries: 4 };

export function createEmitter(deps: EmitterDeps): Emitter {
  const { me, keyPair, clock, registry, calls, connection, mesh, log, isReadOnly } = deps;
  const { keyring, ledger, lives, ignoredTeases, drops } = deps.memory;

  const tools: EmitTools = {
    keyPair,
    publish: (topic, text, qos) => connection.publish(topic, utf8(text), qos),
    sendToPeer(message, { envelope, isRetried, alsoOverPlaza }) {
      const text = envelope.encode(message);
      const hasNoAddress = alsoOverPlaza && mesh.peers.addressesOf(message.to).length === 0;
      if (hasNoAddress && tools.publish(peerTopic(message.to), text, 0)) return;
      let why: string | undefined;
      const send = async (): Promise<boolean> => {
        why = await mesh.client.sendMessage(message.toId, text, message.to);
        return why === undefined;
      };
      void (isRetried ? retry(send, { ...sendBackoff, clock }) : send()).then(() => {
        if (why === undefined) return;
        if (isRetried) log.warn(`${message.kind} did not reach ${message.to}: ${why}`);
        calls.cancel(callId(message.id, message.to), { type: "not-sent", why });
      });
    },
  };

  const refusalToEmit = (behaviour: AnyBehaviour, isAnswer: boolean): string | undefined => {
    if (registry.ofKind(behaviour.kind) !== behaviour)
      return `no service declares ${behaviour.kind}`;
    return !isAnswer && isReadOnly() ? "this nara is in read-only mode" : undefined;
  };

  const publish: Emitter["publish"] = ({ plaza }, event) => {
    if (plaza === undefined || isReadOnly()) return;
    tools.publish(plaza.filter, encodeSyncEvent(event as SyncEvent), plaza.qos);
  };

  const sign: Emitter["sign"] = (behaviour, payload, { atNs = clock.nowNs() } = {}) => {
    const draft = newSyncEvent(behaviour.kind, atNs, payload) as SyncEvent;
    const refusal = refusalToEmit(behaviour, false) ?? whyInvalid(draft);
    if (refusal !== undefined) return refuse(refusal);
    return accept(signSyncEvent(draft, me.name, keyPair) as SyncEventOf<typeof behaviour.kind>);
  };

  const emitEvent = <Kind extends EventKindName>(
    behaviour: EventBehaviour<Kind>,
    payload: Partial<Payloads[Kind]>,
    options: EmitEventOptions,
  ): Outcome<SyncEventOf<Kind>> => {
    if (deps.isStopping() && behaviour.kind !== "chau") return refuse("this nara is stopping");
    const signed = sign(behaviour, payload, options);
    if (!signed.ok) return signed;
    const event = signed.value as SyncEvent;
    lives.takeEvent(event);
    if (remembers(deps.personality, event)) {
      const added = ledger.add(alreadyChecked(event));
      if (!added.ok) {
        drops.count(added.refusal);
        return added;
      }
      deps.memory.eventListeners.notify(event);
    } else if (ignoredTeases.isWanted(event)) {
      ignoredTeases.add(event);
    }
    if (behaviour.plaza?.isPublished?.(signed.value.payload) !== false) {
      publish(behaviour, signed.value);
    }
    return signed;
  };

  /** The value of `toId`. It must not point to another nara, which would accept a forwarded copy. */
  const signedReceiver = ({ name, id }: Addressee): string =>
    id.startsWith(namePrefix) || (keyring.nameOfId(id) ?? name) !== name ? namePrefix + name : id;

  const draftOf = <Payload>(
    behaviour: Behaviour<Payload>,
    payload: Payload,
    { to, inReplyTo }: EmitOptions,
  ): Draft<Payload> => ({
    kind: behaviour.kind,
    version: 1,
    tsNs: clock.nowNs(),
    from: me.name,
    fromId: me.id,
    to: to?.name ?? "",
    toId: to === undefined ? "" : signedReceiver(to),
    inReplyTo: inReplyTo ?? "",
    payload,
  });

  const emitMessage = <Payload>(
    behaviour: Behaviour<Payload>,
    draft: Draft<Payload>,
  ): Outcome<Message<Payload>> => {
    const why = refusalToEmit(behaviour, draft.inReplyTo !== "");
    if (why !== undefined) return refuse(why);
    const id = behaviour.envelope.id(draft);
    let message: Message = frozen({ ...draft, id, contentKey: "", signature: "" });
    try {
      for (const stage of behaviour.emit)
        message = frozen(stage.run({ message, behaviour, tools }));
    } catch (error) {
      log.warn(`${behaviour.kind} was not sent: ${errorMessage(error)}`);
      return refuse(errorMessage(error));
    }
    // A stage only replaces a message by a more complete copy, so its payload keeps its type.
    return accept(message as Message<Payload>);
  };

  const emit = (
    behaviour: AnyBehaviour,
    payload: unknown,
    options: EmitOptions & EmitEventOptions = {},
  ) =>
    behaviour.type === "event"
      ? // `ServiceContext.emit` pairs each behaviour with its payload.
        emitEvent(behaviour, payload as never, options)
      : emitMessage(behaviour, draftOf(behaviour, payload, options));

  return {
    emit: emit as Emitter["emit"],
    sign,
    publish,
    call(behaviour, payload, { to, timeoutMs }) {
      const draft = draftOf(behaviour, payload, { to });
      const id = callId(behaviour.envelope.id(draft), to.name);
      // Register the call before sending. Within one process, the answer may arrive while the
      // message is being sent.
      const answer = calls.expect(id, behaviour.answer.kind, timeoutMs);
      const sent = emitMessage(behaviour, draft);
      if (!sent.ok) calls.cancel(id, { type: "not-sent", why: sent.refusal });
      // Only a message of the expected kind ends the call, so its payload has the type of that kind.
      return answer as Promise<CallOutcome<never>>;
    },
  };
}

/** The id of a message does not cover its receiver, so equal calls to two peers can have the same one. */
const callId = (messageId: string, peerName: string): string => `${messageId} ${peerName}`;

/**
 * A call is a message to one peer that expects an answer. The answer must come from this peer and
 * have the declared kind. The reference accepts answers from anybody
 * (docs/reference/differences.md, Runtime messages).
 */
export type Calls = ReturnType<typeof createCalls>;

interface Pending {
  readonly kind: string;
  readonly settle: (outcome: CallOutcome) => void;
  readonly stopTimer: Cancel;
}

export function createCalls(clock: Pick<Clock, "after">) {
  const pending = new Map<string, Pending>();

  const settle = (id: string, outcome: CallOutcome): void => {
    const call = pending.get(id);
    if (call === undefined) return;
    pending.delete(id);
    call.stopTimer();
    call.settle(outcome);
  };

  return {
    /** Waits for an answer of this kind to the call `id`. Must be called before the message is sent. */
    expect: (id: string, kind: string, timeoutMs: number) =>
      new Promise<CallOutcome>((resolve) => {
        const stopTimer = clock.after(timeoutMs, () => settle(id, refuse({ type: "timed-out" })));
        pending.set(id, { kind, settle: resolve, stopTimer });
      }),
    /** Passes a verified answer to the call that waits for it. Returns false if there is none. */
    answer(message: Message): boolean {
      const id = callId(message.inReplyTo, message.from);
      if (pending.get(id)?.kind !== message.kind) return false;
      settle(id, accept(message));
      return true;
    },
    cancel: (id: string, refusal: CallRefusal) => settle(id, refuse(refusal)),
    /** Ends all calls that wait for an answer. */
    cancelAll() {
      for (const id of [...pending.keys()]) settle(id, refuse({ type: "stopped" }));
    },
  };
}
