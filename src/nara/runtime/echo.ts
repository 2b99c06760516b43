/**
 * An echo is a message that a nara publishes to itself alone. It takes the way of all others: through the broker,
 * the socket and the inbox. If it is lost or late, they are too (life/listening.ts).
 */
import type { Clock } from "../base/ports.ts";

export interface Echoes {
  /** Sends an echo, unless the last one is too young. To be called every few seconds while the answer matters. */
  send(): void;
  /** Takes a message on the topic of this nara. @returns false if it is no echo */
  receive(text: string): boolean;
}

export interface EchoesParts {
  readonly clock: Pick<Clock, "monotonicMs">;
  /** Publishes on the topic of this nara. @returns false if it cannot or may not publish */
  publish(text: string): boolean;
  /** See `Inbox.handled`. */
  inboxHandled(): Promise<void>;
  /** An echo has not come back before the next one. */
  onLost(): void;
}

const echoPauseMs = 10_000;
const echoForm = /^{"echo":(\d{1,15})}$/;

export function createEchoes({ clock, publish, inboxHandled, onLost }: EchoesParts): Echoes {
  let last = { number: 0, sentAtMs: -Infinity, isBack: true };

  const passInbox = async (number: number): Promise<void> => {
    await inboxHandled();
    if (number === last.number) last = { ...last, isBack: true };
  };

  return {
    send() {
      if (clock.monotonicMs() - last.sentAtMs < echoPauseMs) return;
      if (!last.isBack) onLost();
      const number = last.number + 1;
      last = { number, sentAtMs: clock.monotonicMs(), isBack: false };
      if (!publish(JSON.stringify({ echo: number }))) void passInbox(number);
    },
    receive(text) {
      const [, number] = echoForm.exec(text) ?? [];
      if (number !== undefined) void passInbox(Number(number));
      return number !== undefined;
    },
  };
}
