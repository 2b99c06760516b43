/**
 * A call is a message to one peer that expects an answer. The answer must come from this peer and
 * have the declared kind. The reference accepts answers from anybody
 * (docs/reference/differences.md, Runtime messages).
 */
import { accept, type Outcome, refuse } from "../base/outcome.ts";
import type { Cancel, Clock } from "../base/ports.ts";
import type { Message } from "./message.ts";

export type CallRefusal =
  | { readonly type: "timed-out" }
  | { readonly type: "not-sent"; readonly why: string }
  | { readonly type: "stopped" };

export type CallOutcome<Answer = unknown> = Outcome<Message<Answer>, CallRefusal>;

/** The id of a message does not cover its receiver, so equal calls to two peers can have the same one. */
export const callId = (messageId: string, peerName: string): string => `${messageId} ${peerName}`;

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
