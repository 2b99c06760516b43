/**
 * `/dm`: one event that its author sends directly to this nara (docs/reference/protocol/events-and-ledger.md
 * §7).
 */

import type { DropReason } from "../../base/drops.ts";
import { maxFrameBytes } from "../../base/limits.ts";
import { secondsOf } from "../../base/nanoseconds.ts";
import { decodeGoStream } from "../../codec/go-types.ts";
import { fromWire, wireEvent } from "../../events/sync-event.ts";
import { methodNotAllowed, notTheSender, successAnswer, textAnswer } from "../wire/answers.ts";
import { costOfEvents } from "./cost-of-events.ts";
import type { Endpoint, EndpointParts } from "./endpoint.ts";

type DmParts = Pick<EndpointParts, "me" | "keyring" | "intake" | "onSignOfLife" | "countDrop">;

/** The reasons that mean that the author did not sign the event in this form. */
const wrongSignatureReasons: ReadonlySet<DropReason> = new Set([
  "id_mismatch",
  "invalid_signature",
  "key_conflict",
  "id_conflict",
]);

export function dmEndpoint(parts: DmParts): Endpoint {
  const { me, keyring, intake, countDrop } = parts;

  const refused = (reason: DropReason, text: string) => {
    countDrop(reason);
    return textAnswer(403, text);
  };

  return {
    path: "/dm",
    isAuthenticated: true,
    onlyReads: false,
    maxBodyBytes: maxFrameBytes,
    cost: costOfEvents,
    async answer({ method, body, sender }) {
      if (method !== "POST") return methodNotAllowed();
      const wire = decodeGoStream(wireEvent, body);
      if (!wire.ok) return textAnswer(400, "Invalid JSON");
      const { emitter, sig } = wire.value;
      if (emitter === "" || sig === "") {
        countDrop("unsigned");
        return textAnswer(400, "Unsigned event rejected");
      }
      if (keyring.keyOf(emitter) === undefined) return refused("unknown_sender", "Unknown emitter");
      const event = fromWire(wire.value);
      if (!event.ok) return refused(event.refusal, "Invalid signature");
      let isProven = false;
      const addToLedger = intake.begin(event.value, { path: "direct" }, () => {
        isProven = true;
        return emitter === sender ? undefined : "not_its_author";
      });
      const refusal = (await addToLedger())?.reason;
      if (refusal !== undefined && wrongSignatureReasons.has(refusal)) {
        return refused(refusal, "Invalid signature");
      }
      if (refusal !== undefined) countDrop(refusal);
      if (isProven && emitter !== sender) return notTheSender();
      const { kind, tsNs } = event.value;
      // No signature covers the emitter or the time of a checkpoint, so it is no sign of life.
      if (isProven && kind !== "chau" && kind !== "checkpoint")
        parts.onSignOfLife(sender, secondsOf(tsNs));
      return successAnswer(me.name, refusal === undefined);
    },
  };
}
