/** Streams the events that enter a ledger to a reader that may be slower than the network. */
import * as v from "valibot";
import type { Cancel } from "../base/ports.ts";
import { validate } from "../base/validate.ts";

/**
 * The options of `nara.follow`.
 *
 * @category Events
 */
export interface FollowOptions {
  /** Ends the iteration, without an error. */
  readonly signal?: AbortSignal | undefined;
  /** How many unread events may wait. Beyond that, the oldest are dropped. Default: 1,000. */
  readonly bufferSize?: number | undefined;
}

/**
 * Takes the place of events that a slow reader has missed. Pass its times to `nara.events` to get
 * those that the ledger still has, along with any others of that period.
 *
 * @category Events
 */
export interface MissedEvents {
  readonly type: "missed";
  readonly count: number;
  /** The earliest `atMs` of the missed events. */
  readonly sinceMs: number;
  /** The latest `atMs` of the missed events. */
  readonly untilMs: number;
}

export const positiveInteger = v.optional(
  v.custom((count) => Number.isInteger(count) && Number(count) > 0, "must be a positive integer"),
);

const optionsSchema = {
  signal: v.optional(v.instance(AbortSignal, "must be an AbortSignal")),
  bufferSize: positiveInteger,
} satisfies Record<keyof FollowOptions, v.GenericSchema>;

/**
 * Subscribes at once, and not only at the first read.
 *
 * @param stopped aborts when the nara has stopped. The reader still gets the buffered events
 */
export function followEvents<Event extends { readonly atMs: number }>(
  subscribe: (listener: (event: Event) => void) => Cancel,
  stopped: AbortSignal,
  options: FollowOptions,
): AsyncIterableIterator<Event | MissedEvents> {
  validate(optionsSchema, options);
  const { signal, bufferSize = 1000 } = options;
  const reader = new AbortController();
  const ended = AbortSignal.any([stopped, reader.signal, signal ?? []].flat());
  const buffer: Event[] = [];
  let missed: MissedEvents | undefined;
  let wakeReader = (): void => {};

  const unsubscribe = subscribe((event) => {
    buffer.push(event);
    const dropped = buffer.length > bufferSize && buffer.shift();
    if (dropped) missed = addMissed(missed, dropped.atMs);
    wakeReader();
  });
  const close = (): void => {
    ended.removeEventListener("abort", close);
    unsubscribe();
    wakeReader();
  };
  ended.addEventListener("abort", close);
  if (ended.aborted) close();

  async function* read() {
    try {
      while (!signal?.aborted) {
        const next = missed ?? buffer.shift();
        missed = undefined;
        if (next !== undefined) yield next;
        else if (ended.aborted) return;
        else
          await new Promise<void>((resolve) => {
            wakeReader = resolve;
          });
      }
    } finally {
      close();
    }
  }
  return withCleanup(read(), () => reader.abort());
}

/** Makes `return` clean up at once. A generator alone cannot while it waits, or before it starts. */
export function withCleanup<Item>(
  generator: AsyncGenerator<Item, void>,
  cleanUp: () => void,
): AsyncIterableIterator<Item> {
  const finish = generator.return.bind(generator);
  generator.return = () => {
    cleanUp();
    return finish();
  };
  return generator;
}

function addMissed(earlier: MissedEvents | undefined, atMs: number): MissedEvents {
  const { count = 0, sinceMs = atMs, untilMs = atMs } = earlier ?? {};
  return {
    type: "missed",
    count: count + 1,
    sinceMs: Math.min(sinceMs, atMs),
    untilMs: Math.max(untilMs, atMs),
  };
}
