/**
 * A small stash service with the messages of the reference's sample service, to test the runtime
 * (docs/reference/protocol/mesh-runtime-checkpoints.md §4).
 */

import type { GoType, ValueOf } from "../../src/nara/codec/go-types.ts";
import { type Behaviour, behaviour } from "../../src/nara/runtime/behaviour.ts";
import { runtimeMessage } from "../../src/nara/runtime/message-patterns.ts";
import { builtInService, type Service } from "../../src/nara/runtime/service.ts";
import { byId, once, signed, toPeer, verified } from "../../src/nara/runtime/stages.ts";
import { stashPayloads } from "../../src/nara/services/stash/messages.ts";

export const payloads = stashPayloads;

/**
 * Declares a nara-to-nara message that applies only the reference's checks, without this port's
 * stricter ones.
 */
export function lenientRequest<Payload>(
  kind: string,
  payload: GoType<Payload>,
): Behaviour<Payload> {
  return behaviour(kind, {
    envelope: runtimeMessage(payload),
    emit: [signed, toPeer],
    receive: [verified(byId), once],
  });
}

export const stashAck = lenientRequest("stash:ack", payloads["stash:ack"]);
export const stashStore = {
  ...lenientRequest("stash:store", payloads["stash:store"]),
  response: stashAck,
};

export type SampleStorePayload = ValueOf<(typeof payloads)["stash:store"]>;

/** Creates a service that stores and acknowledges every stash. */
export function sampleStash(): {
  readonly service: Service;
  readonly kept: Map<string, SampleStorePayload>;
} {
  const kept = new Map<string, SampleStorePayload>();
  return {
    kept,
    service: builtInService({
      name: "stash",
      messages: [stashStore, stashAck],
      setup(nara) {
        nara.onRequest(stashStore, (message) => {
          kept.set(message.fromId, message.payload);
          return {
            owner_id: message.payload.owner_id,
            stored_at: Number(nara.clock.nowNs() / 1_000_000_000n),
            success: true,
            reason: "",
          };
        });
        return {};
      },
    }),
  };
}
