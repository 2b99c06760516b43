/**
 * Short declarations for the usual kinds of messages. The runtime signs and checks them, so that a
 * service only has to name the payload. Unusual kinds list their stages themselves (behaviour.ts).
 *
 * | declaration | the message |
 * |---|---|
 * | `meshRequest` | is sent to one nara over the mesh. With `alsoOverPlaza`, naras without a mesh get it, too |
 * | `ephemeral` | is published on the plaza, and nobody remembers it |
 * | `local` | goes from one service to another one in the same nara |
 *
 * Messages that naras remember are events. `storedEvent` declares them (events/event-kind.ts).
 */
import type { GoType } from "../codec/go-types.ts";
import type { JsonLimits } from "../codec/json-reader.ts";
import {
  type Behaviour,
  type BehaviourWithAnswer,
  behaviour,
  drop,
  type ErrorStrategy,
  type ReceiveStage,
} from "./behaviour.ts";
import { runtimeMessage } from "./runtime-message.ts";
import {
  byName,
  forMe,
  notFromFuture,
  notMyOwn,
  notOlderThan,
  notRetained,
  once,
  pinsId,
  rateLimited,
  signed,
  toListeners,
  toPeer,
  toPlaza,
  verified,
} from "./stages.ts";

interface CheckOptions {
  /** Messages of one author that are accepted in a minute. */
  readonly perMinute: number;
  /** Older messages are dropped. Default: no limit. */
  readonly maxAgeMs?: number;
}

interface MeshOptions extends CheckOptions {
  /** Only for payloads that are larger than usual. */
  readonly limits?: JsonLimits;
  readonly onError?: ErrorStrategy;
  readonly alsoOverPlaza?: boolean;
}

const checks = ({
  perMinute,
  maxAgeMs = Number.POSITIVE_INFINITY,
}: CheckOptions): readonly ReceiveStage[] => [
  ...[notRetained, notMyOwn, forMe, verified(byName), notFromFuture, pinsId, once],
  rateLimited(perMinute),
  notOlderThan(maxAgeMs),
];

/** With an `answer`, services send the message with `nara.call`, and receive it with `nara.answer`. */
export function meshRequest<Payload, Answer>(
  kind: string,
  payload: GoType<Payload>,
  options: MeshOptions & { readonly answer: Behaviour<Answer> },
): BehaviourWithAnswer<Payload, Answer>;
export function meshRequest<Payload>(
  kind: string,
  payload: GoType<Payload>,
  options: MeshOptions,
): Behaviour<Payload>;
export function meshRequest<Payload>(
  kind: string,
  payload: GoType<Payload>,
  options: MeshOptions & { readonly answer?: Behaviour },
) {
  return behaviour(kind, {
    ...options,
    envelope: runtimeMessage({ 1: payload }, options.limits),
    emit: [signed, toPeer],
    receive: checks(options),
  });
}

/** @param options `first`: a cheap check that comes before all others */
export const ephemeral = <Payload>(
  kind: string,
  payload: GoType<Payload>,
  options: CheckOptions & { readonly topic: string; readonly first?: ReceiveStage },
): Behaviour<Payload> =>
  behaviour(kind, {
    envelope: runtimeMessage({ 1: payload }),
    plaza: { filter: options.topic, topic: () => options.topic, qos: 0 },
    emit: [signed, toPlaza],
    receive: [...(options.first ? [options.first] : []), ...checks(options)],
  });

export const local = <Payload>(kind: string, payload: GoType<Payload>): Behaviour<Payload> =>
  behaviour(kind, {
    envelope: runtimeMessage({ 1: payload }),
    emit: [toListeners],
    receive: [{ name: "local", prepare: () => drop("unknown_kind") }],
  });
