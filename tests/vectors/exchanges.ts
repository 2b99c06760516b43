/** Helpers for the tests of recorded HTTP exchanges. */

/** A recorded request from one nara to another, and its response. */
export interface HttpExchange {
  readonly type: "exchange";
  /** The responding nara's wall clock, in Unix ms. */
  readonly at: number;
  readonly server: string;
  readonly method: string;
  readonly path: string;
  readonly query: string;
  readonly headers: { readonly [name: string]: string };
  readonly body: string;
  readonly status: number;
  readonly response_headers: { readonly [name: string]: string };
  readonly response_body: string;
}

/**
 * Parses a JSON object, or returns `{}`. Nanosecond timestamps become strings, because a double
 * cannot represent them exactly.
 */
export function jsonOf(text: string): { readonly [key: string]: unknown } {
  try {
    const read: unknown = JSON.parse(text.replace(/"ts": ?(\d{16,})/g, '"ts":"$1"'));
    return typeof read === "object" && read !== null ? { ...read } : {};
  } catch {
    return {};
  }
}

/** Returns a clock that is frozen at `nowNs`, and whose timers fire immediately. */
export const stoppedAt = (nowNs: bigint) => ({
  nowNs: () => nowNs,
  monotonicMs: () => Number(nowNs / 1_000_000n),
  after: (_delayMs: number, task: () => void) => {
    queueMicrotask(task);
    return () => {};
  },
  yieldToEventLoop: async () => {},
});
