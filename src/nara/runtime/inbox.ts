/**
 * The bounded queue for incoming messages. Processing has two phases. First, a batch is "opened":
 * its messages are decoded, and their signatures are verified in parallel. Then each message is
 * "finished": it is handled in order of arrival.
 *
 * - When the queue is full, the least useful messages are shed (`rankOf`).
 * - A message from the plaza that refers to an unknown nara id is postponed until a newspaper
 *   announces that id.
 * - An exception fails only the message that caused it.
 */
import type { DropError, DropReason } from "../base/drops.ts";
import { maxFrameBytes, maxPostponed, maxPostponedUnits, newspaperWaitMs } from "../base/limits.ts";
import type { Clock } from "../base/ports.ts";
import { errorMessage } from "../base/result.ts";
import type { TierOf } from "../base/tiers.ts";
import type { SyncEvent } from "../events/sync-event.ts";
import type { Keyring } from "../trust/keyring.ts";
import type { AnyBehaviour, Arrival } from "./behaviour.ts";

/** The result of processing a received message. */
export type ReceiveResult = { readonly type: "accepted" } | Rejection;
export type Rejection =
  | ({ readonly type: "dropped"; readonly event?: SyncEvent } & DropError)
  | { readonly type: "failed"; readonly error: string; readonly cause: unknown };

export const dropped = (reason: DropReason, missingId?: string): Rejection => ({
  type: "dropped",
  reason,
  missingId,
});

export interface ReceivedText {
  readonly behaviour: AnyBehaviour;
  readonly text: string;
  readonly arrival: Arrival;
}

/** A decoded message whose signatures are being verified. */
export interface OpenedText {
  readonly type: "opened";
  /** The claimed name of the author, which is not verified yet. */
  readonly from: string;
  /** Waits for the verification, and then handles or drops the message. */
  finish(): Promise<ReceiveResult>;
}

export interface InboxOptions {
  readonly clock: Pick<Clock, "monotonicMs" | "yieldToEventLoop">;
  readonly keyring: Pick<Keyring, "keyOf" | "keyOfId">;
  readonly tierOf: TierOf;
  readonly myName: string;
  /** Returns whether a message is redundant, so that it can be dropped without being decoded. */
  isRedundant(received: ReceivedText): boolean;
  /** Decodes a text and starts its verification. */
  open(received: ReceivedText): OpenedText | Rejection;
  /** Called for each message that is dropped or fails. Must not throw. */
  onRejected(result: Rejection, received: ReceivedText): void;
}

/**
 * The capacity of the inbox. The total size is limited as well as the count, because a message may
 * be 256 KB long, and a server process may run two hundred naras, each with its own inbox.
 */
export const inboxLimits = { messages: 5_000, characters: 4 * maxFrameBytes };
/**
 * The low watermark: shedding reduces the inbox to this share of its capacity, so that the next
 * message does not trigger it again.
 */
const shareAfterShedding = 3 / 4;
/** Longer messages are shed earlier (`rankOf`). Typical messages are shorter. */
const shortCharacters = 4096;
const batchSize = 64;
/**
 * The size limit of a batch. Decoding this many characters takes several milliseconds, and the
 * decoded messages can take twenty times as much memory as their text.
 */
const batchCharacters = 32_000;

interface Waiting extends ReceivedText {
  /** The sequence number, in order of arrival. */
  readonly number: number;
  /** By the monotonic clock. */
  readonly arrivedAtMs: number;
  readonly settle: (result: ReceiveResult) => void;
}

interface Postponed {
  readonly entry: Waiting;
  readonly from: string;
  readonly missingId: string;
  /** The result to report if the id does not become known in time. */
  readonly result: Rejection;
}

export function createInbox(deps: InboxOptions) {
  const { clock, keyring } = deps;
  let waiting: Waiting[] = [];
  let characters = 0;
  let postponed: readonly Postponed[] = [];
  let receivedCount = 0;
  let processing: Promise<void> | undefined;
  const waiters: { readonly number: number; readonly resolve: () => void }[] = [];

  const processAll = async (): Promise<void> => {
    while (waiting.length > 0) {
      const needsSeveralBatches = waiting.length > batchSize || characters > batchCharacters;
      if (needsSeveralBatches) await clock.yieldToEventLoop();
      const batch = takeBatch().map((entry) => ({ entry, opened: open(entry) }));
      for (const { entry, opened } of batch) {
        if (opened.type !== "opened") settle(entry, opened);
        else settleOrPostpone(entry, opened.from, await opened.finish().catch(failed));
        releasePostponed();
        resolveWaiters(entry.number);
      }
    }
    processing = undefined;
    resolveWaiters(receivedCount);
  };

  const enqueue = (entry: Waiting): void => {
    waiting.push(entry);
    characters += entry.text.length;
  };

  const takeBatch = (): readonly Waiting[] => {
    const charactersBefore = characters;
    let count = 0;
    for (const { text } of waiting) {
      characters -= text.length;
      if (++count === batchSize || charactersBefore - characters > batchCharacters) break;
    }
    return waiting.splice(0, count);
  };

  const open = (entry: Waiting): OpenedText | Rejection => {
    try {
      return deps.isRedundant(entry) ? dropped("redundant") : deps.open(entry);
    } catch (error) {
      return failed(error);
    }
  };

  const settle = (entry: Waiting, result: ReceiveResult): void => {
    if (result.type !== "accepted") deps.onRejected(result, entry);
    entry.settle(result);
  };

  /**
   * Settles a message, or postpones it if it was dropped only for an unknown id. Anybody can send
   * such messages, so their number, size and waiting time are bounded.
   */
  const settleOrPostpone = (entry: Waiting, from: string, result: ReceiveResult): void => {
    const mayWait =
      result.type === "dropped" &&
      // Never postpone a mesh message, because its sender is waiting for the HTTP response.
      entry.arrival.path === "plaza" &&
      entry.text.length <= maxPostponedUnits;
    if (!mayWait || !result.missingId || postponed.some((old) => old.entry.text === entry.text)) {
      settle(entry, result);
      return;
    }
    postponed = [...postponed, { entry, from, missingId: result.missingId, result }];
    if (postponed.length <= maxPostponed) return;
    const evicted = postponed.find((old) => keyring.keyOf(old.from) === undefined) ?? postponed[0];
    postponed = postponed.filter((old) => old !== evicted);
    if (evicted !== undefined) settle(evicted.entry, evicted.result);
  };

  /**
   * Drops postponed messages that have expired, and requeues those whose id has become known. A
   * requeued message passes all checks again.
   */
  const releasePostponed = (): void => {
    if (postponed.length === 0) return;
    const nowMs = clock.monotonicMs();
    postponed = postponed.filter(({ entry, missingId, result }) => {
      if (nowMs - entry.arrivedAtMs > newspaperWaitMs) settle(entry, result);
      else if (keyring.keyOfId(missingId) !== undefined) enqueue(entry);
      else return true;
      return false;
    });
  };

  const resolveWaiters = (handledNumber: number): void => {
    while (waiters[0] !== undefined && waiters[0].number <= handledNumber)
      waiters.shift()?.resolve();
  };

  /**
   * Ranks a message for load shedding. The lowest ranks are shed first: redundant messages, then
   * long messages for other naras, then messages from new, untrusted naras. So Sybil identities
   * cannot displace the heartbeats of established naras.
   */
  const rankOf = (entry: Waiting): number => {
    if (deps.isRedundant(entry)) return 0;
    if (entry.text.length > shortCharacters && !isAddressedTo(deps.myName, entry)) return 1;
    const author = claimedAuthorOf(entry.text);
    return author === undefined || deps.tierOf(author) === "new" ? 2 : 3;
  };

  const exceeds = (count: number, share: number): boolean =>
    count > inboxLimits.messages * share || characters > inboxLimits.characters * share;

  /** Sheds messages down to the low watermark. Within a rank, the newest are shed first. */
  const shed = (): void => {
    const ranked = waiting.map((entry) => ({ entry, rank: rankOf(entry) })).reverse();
    const remaining = new Set(waiting);
    for (const { entry } of ranked.sort((a, b) => a.rank - b.rank)) {
      if (!exceeds(remaining.size, shareAfterShedding)) break;
      remaining.delete(entry);
      characters -= entry.text.length;
      settle(entry, dropped("inbox_full"));
    }
    waiting = [...remaining];
  };

  return {
    /** Enqueues a message. Resolves when it has been accepted or dropped. */
    add: (behaviour: AnyBehaviour, text: string, arrival: Arrival) =>
      new Promise<ReceiveResult>((resolve) => {
        const number = ++receivedCount;
        const arrivedAtMs = clock.monotonicMs();
        enqueue({ behaviour, text, arrival, number, arrivedAtMs, settle: resolve });
        if (exceeds(waiting.length, 1)) shed();
        processing ??= Promise.resolve().then(processAll);
      }),
    /** Resolves when all messages that have arrived so far have been processed. */
    handled: () =>
      new Promise<void>((resolve) => {
        if (processing === undefined) resolve();
        else waiters.push({ number: receivedCount, resolve });
      }),
    /** Resolves when the queue is empty. Postponed messages do not count. */
    async settled(): Promise<void> {
      while (processing !== undefined) await processing;
    },
  };
}

const failed = (error: unknown): Rejection => ({
  type: "failed",
  error: errorMessage(error),
  cause: error,
});

/**
 * Returns whether a message is addressed to the given nara. That is true of all mesh messages, of
 * messages on that nara's private topics, and of howdys to that nara.
 */
const isAddressedTo = (name: string, { text, arrival }: ReceivedText): boolean =>
  arrival.path === "mesh" ||
  /^nara\/(?:peer|ledger)\/([^/]+)/.exec(arrival.topic)?.[1] === name ||
  text.includes(`"To":${JSON.stringify(name)}`);

/**
 * Extracts the unverified author's name without parsing the JSON. The field is `From` in howdys and
 * newspapers, `emitter` in events, and `from` in runtime messages.
 */
const claimedAuthorOf = (text: string): string | undefined =>
  /"(?:From|emitter|from)":"([^"\\]{1,252})"/.exec(text)?.[1];
