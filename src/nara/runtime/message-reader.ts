/**
 * Reads runtime messages, howdys and other messages that are not events. Passes them to the call
 * that waits for them, or to their handlers.
 */
import type { Clock, Sharing } from "../base/ports.ts";
import {
  type Arrival,
  type Behaviour,
  frozen,
  type Message,
  type StageTools,
} from "./behaviour.ts";
import type { Calls } from "./emitter.ts";
import type { Handlers } from "./handlers.ts";
import type { OpenResult } from "./inbox.ts";
import { prepare, runReceive, type Verdict } from "./pipelines.ts";

export interface MessageReaderParts {
  readonly clock: Pick<Clock, "nowNs">;
  readonly tools: StageTools;
  readonly calls: Pick<Calls, "answer">;
  readonly handlers: Handlers<[Message]>;
  readonly sharing: Sharing;
}

export type MessageReader = (behaviour: Behaviour, text: string, arrival: Arrival) => OpenResult;

export function createMessageReader(parts: MessageReaderParts): MessageReader {
  const { clock, tools, calls, handlers, sharing } = parts;

  /** Passes an answer to the call that waits for it, and all other messages to their handlers. */
  const dispatch = (message: Message): Verdict => {
    if (message.inReplyTo === "" || !calls.answer(message)) {
      const { kind, version } = message;
      if (version !== 1 || !handlers.has(kind)) {
        // An answer is stale if no call waits for it any more.
        return { type: "dropped", reason: message.inReplyTo === "" ? "no_handler" : "stale", kind };
      }
      handlers.deliver(kind, message);
    }
    return { type: "accepted" };
  };

  return (behaviour, text, arrival) => {
    const { kind, envelope } = behaviour;
    const topic = arrival.path === "plaza" ? arrival.topic : "";
    const decoded = sharing.once(kind, arrival, () =>
      envelope.decode(text, { topic, atNs: clock.nowNs() }),
    );
    if (!decoded.ok) return { type: "dropped", reason: decoded.refusal, kind };
    const { message, signedBytes } = decoded.value;
    if (message.kind !== kind) return { type: "dropped", reason: "wrong_topic", kind };
    const context = { message: frozen(message), signedBytes, behaviour, arrival, tools };
    const prepared = prepare(context);
    if (prepared.type === "drop") return { type: "dropped", reason: prepared.reason, kind };
    if (prepared.type === "fail") return { type: "failed", error: prepared.error, kind };
    return {
      type: "opened",
      from: message.from,
      async finish() {
        const received = await runReceive(context);
        return received.ok ? dispatch(received.value) : received.refusal;
      },
    };
  };
}
