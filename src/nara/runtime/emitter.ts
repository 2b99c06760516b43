/** Signs and sends the events and messages of this nara. */
import type { DropCounters } from "../base/drops.ts";
import { accept, type Outcome, refuse } from "../base/outcome.ts";
import type { Cancel, Clock } from "../base/ports.ts";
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
import type { Ledger } from "../ledger/ledger.ts";
import { alreadyChecked } from "../ledger/ledger-types.ts";
import type { IgnoredTeases } from "../trust/intake.ts";
import { remembers } from "../trust/personality-filter.ts";
import {
  type Behaviour,
  type Draft,
  type EventBehaviour,
  type Message,
  namePrefix,
  type StageTools,
} from "./behaviour.ts";
import type { Logger } from "./log.ts";
import { runEmit } from "./pipelines.ts";
import type { PlazaConnection } from "./plaza-connection.ts";
import type { AnyBehaviour, Registry } from "./registry.ts";
import type { Addressee, EmitEventOptions, EmitOptions, ServiceContext } from "./service.ts";

export interface EmitterParts {
  readonly clock: Pick<Clock, "nowNs">;
  readonly tools: StageTools;
  readonly registry: Registry;
  readonly ledger: Ledger;
  /** Decides which of its own events the nara remembers. */
  readonly personality: Personality;
  readonly ignoredTeases: IgnoredTeases;
  readonly calls: Calls;
  readonly drops: DropCounters;
  readonly log: Logger;
  /** In read-only mode, a nara only sends answers. */
  isReadOnly(): boolean;
  /** A nara that stops says chau. A later event would show others that it is online again. */
  isStopping(): boolean;
  publish: PlazaConnection["publish"];
  /** Called for each event that this nara emits. */
  onEmitted(event: SyncEvent): void;
}

export type Emitter = Pick<ServiceContext, "emit" | "sign" | "publish" | "call">;

export function createEmitter(parts: EmitterParts): Emitter {
  const { clock, tools, registry, ledger, calls, drops, isReadOnly } = parts;
  const { me, keyPair } = tools;

  const refusalToEmit = (behaviour: AnyBehaviour, isAnswer: boolean): string | undefined => {
    if (!registry.has(behaviour)) return `no service declares ${behaviour.kind}`;
    return !isAnswer && isReadOnly() ? "this nara is in read-only mode" : undefined;
  };

  const publish: Emitter["publish"] = ({ plaza }, event) => {
    if (plaza === undefined || isReadOnly()) return;
    parts.publish(plaza.filter, utf8(encodeSyncEvent(event as SyncEvent)), plaza.qos);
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
    if (parts.isStopping() && behaviour.kind !== "chau") return refuse("this nara is stopping");
    const signed = sign(behaviour, payload, options);
    if (!signed.ok) return signed;
    const event = signed.value as SyncEvent;
    parts.onEmitted(event);
    if (remembers(parts.personality, event)) {
      const added = ledger.add(alreadyChecked(event));
      if (!added.ok) {
        drops.count(added.refusal);
        return added;
      }
    } else if (parts.ignoredTeases.isWanted(event)) {
      parts.ignoredTeases.add(event);
    }
    if (behaviour.plaza?.isPublished?.(signed.value.payload) !== false) {
      publish(behaviour, signed.value);
    }
    return signed;
  };

  /** The value of `toId`. It must not point to another nara, which would accept a forwarded copy. */
  const signedReceiver = ({ name, id }: Addressee): string =>
    id.startsWith(namePrefix) || (tools.keyring.nameOfId(id) ?? name) !== name
      ? namePrefix + name
      : id;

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
    const outcome = runEmit(behaviour, draft, tools);
    if (outcome.ok) return outcome;
    const { refusal } = outcome;
    if (refusal.type === "drop") {
      drops.count(refusal.reason);
      return refuse(refusal.reason);
    }
    parts.log.warn(`${behaviour.kind} was not sent: ${refusal.error}`);
    return refuse(refusal.error);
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

export type CallRefusal =
  | { readonly type: "timed-out" }
  | { readonly type: "not-sent"; readonly why: string }
  | { readonly type: "stopped" };

export type CallOutcome<Answer = unknown> = Outcome<Message<Answer>, CallRefusal>;

/** The id of a message does not cover its receiver, so equal calls to two peers can have the same one. */
export const callId = (messageId: string, peerName: string): string => `${messageId} ${peerName}`;

/**
 * A call is a message to one peer that expects an answer. The answer must come from this peer and
 * have the declared kind. The reference accepts answers from anybody
 * (docs/reference/differences.md, Runtime messages).
 */
export interface Calls {
  /** Waits for an answer of this kind to the call `id`. Must be called before the message is sent. */
  expect(id: string, kind: string, timeoutMs: number): Promise<CallOutcome>;
  /** Passes a verified answer to the call that waits for it. Returns false if there is none. */
  answer(message: Message): boolean;
  cancel(id: string, refusal: CallRefusal): void;
  cancelAll(): void;
}

interface Pending {
  readonly kind: string;
  readonly settle: (outcome: CallOutcome) => void;
  readonly stopTimer: Cancel;
}

export function createCalls(clock: Clock): Calls {
  const pending = new Map<string, Pending>();

  const settle = (id: string, outcome: CallOutcome): void => {
    const call = pending.get(id);
    if (call === undefined) return;
    pending.delete(id);
    call.stopTimer();
    call.settle(outcome);
  };

  return {
    expect: (id, kind, timeoutMs) =>
      new Promise((resolve) => {
        const stopTimer = clock.after(timeoutMs, () => settle(id, refuse({ type: "timed-out" })));
        pending.set(id, { kind, settle: resolve, stopTimer });
      }),
    answer(message) {
      const id = callId(message.inReplyTo, message.from);
      if (pending.get(id)?.kind !== message.kind) return false;
      settle(id, accept(message));
      return true;
    },
    cancel: (id, refusal) => settle(id, refuse(refusal)),
    cancelAll() {
      for (const id of [...pending.keys()]) settle(id, refuse({ type: "stopped" }));
    },
  };
}
