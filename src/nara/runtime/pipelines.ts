/**
 * Runs the emit stages and the receive stages of a behaviour.
 *
 * Received messages are processed in batches. First, all messages of a batch are decoded and
 * prepared, so that their signatures are verified in parallel. Then each message passes its stages
 * in order of arrival.
 */

import type { Refusal } from "../base/drops.ts";
import { accept, errorMessage, type Outcome, refuse } from "../base/outcome.ts";
import {
  type Behaviour,
  type Draft,
  drop,
  fail,
  frozen,
  type Message,
  proceed,
  type ReceiveContext,
  type StageResult,
  type StageTools,
} from "./behaviour.ts";

/** Computes the id, and runs the emit stages. */
export function runEmit<Payload>(
  behaviour: Behaviour<Payload>,
  draft: Draft<Payload>,
  tools: StageTools,
): Outcome<Message<Payload>, Exclude<StageResult, { type: "continue" }>> {
  let message: Message<Payload> = frozen({
    ...draft,
    id: behaviour.envelope.id(draft),
    contentKey: "",
    signature: "",
  });
  for (const stage of behaviour.emit) {
    let result: StageResult;
    try {
      result = stage.run({ message, behaviour, tools });
    } catch (error) {
      result = fail(`${stage.name}: ${errorMessage(error)}`);
    }
    if (result.type !== "continue") return refuse(result);
    // Stages only replace a message by a more complete copy, so the type of the payload stays the
    // same.
    if (result.message !== undefined) message = frozen(result.message as Message<Payload>);
  }
  return accept(message);
}

/** What happened to a received text. */
export type Verdict = { readonly type: "accepted" } | Refused;

export type Refused =
  | ({ readonly type: "dropped"; readonly kind: string } & Refusal)
  | { readonly type: "failed"; readonly error: string; readonly kind: string };

/** Calls `prepare` of all receive stages for one message of a batch. */
export function prepare(context: ReceiveContext): StageResult {
  for (const stage of context.behaviour.receive) {
    const result = runSafely(() => stage.prepare?.(context) ?? proceed);
    if (result.type !== "continue") return result;
  }
  return proceed;
}

/** Runs the receive stages in order. */
export async function runReceive(context: ReceiveContext): Promise<Outcome<Message, Refused>> {
  const { behaviour } = context;
  let current = context;
  for (const stage of behaviour.receive) {
    let result: StageResult;
    try {
      result = (await stage.run?.(current)) ?? proceed;
    } catch (error) {
      result = fail(`${stage.name}: ${errorMessage(error)}`);
    }
    if (result.type === "drop") {
      const { reason, missingId } = result;
      return refuse({ type: "dropped", reason, kind: behaviour.kind, missingId });
    }
    if (result.type === "fail") {
      return refuse({ type: "failed", error: result.error, kind: behaviour.kind });
    }
    if (result.message !== undefined) {
      current = { ...current, message: frozen(result.message) };
    }
  }
  return accept(current.message);
}

/** An unexpected message must never cause an exception in the pipeline. */
function runSafely(step: () => StageResult): StageResult {
  try {
    return step();
  } catch {
    return drop("malformed");
  }
}
