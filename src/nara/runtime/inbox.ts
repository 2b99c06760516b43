/**
 * The bounded queue in front of the receiver. It opens messages in batches, so that their signatures
 * are verified in parallel, and then finishes them one by one in order of arrival.
 *
 * - If it is full, it sheds the least useful messages (`rankOf`).
 * - A message from the plaza that names an unknown id is postponed until a newspaper brings the id.
 * - An exception fails the message that caused it, and no other.
 */
import type { DropReason, Refusal } from "../base/drops.ts";
import { maxFrameBytes, maxPostponed, maxPostponedUnits, newspaperWaitMs } from "../base/limits.ts";
import { errorMessage } from "../base/outcome.ts";
import type { Clock } from "../base/ports.ts";
import type { TierOf } from "../base/tiers.ts";
import type { Keyring } from "../trust/keyring.ts";
import type { AnyBehaviour, Arrival } from "./behaviour.ts";

/** What happened to a received message. */
export type Verdict = { readonly type: "accepted" } | Refused;
export type Refused =
  | ({ readonly type: "dropped" } & Refusal)
  | { readonly type: "failed"; readonly error: string };

export const dropped = (reason: DropReason, missingId?: string): Refused => ({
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
  /** The name of its author, which is not verified yet. */
  readonly from: string;
  /** Waits for the verification, and then handles or refuses the message. */
  finish(): Promise<Verdict>;
}

export interface InboxOptions {
  readonly clock: Pick<Clock, "monotonicMs" | "yieldToEventLoop">;
  readonly keyring: Pick<Keyring, "keyOf" | "keyOfId">;
  readonly tierOf: TierOf;
  readonly myName: string;
  /** Whether a message contains nothing new. */
  isNeedless(received: ReceivedText): boolean;
  /** Decodes a text and starts its verification. */
  open(received: ReceivedText): OpenedText | Refused;
  /** Must not throw. */
  onRefused(verdict: Refused, kind: string): void;
}

/**
 * Several connections may send 2000 messages at the same time (src/server/base/limits.ts), and a message
 * may have 256 KB. One process may have two hundred naras, each with its own inbox.
 */
export const inboxLimits = { messages: 5_000, characters: 4 * maxFrameBytes };
/** Shedding empties the inbox to this share of its limits, so that the next message causes no more of it. */
const shareAfterShedding = 3 / 4;
/** Usual events and our own howdys are shorter than this. */
const shortCharacters = 4096;
const batchSize = 64;
/**
 * A batch ends after this many characters. Decoding them takes several milliseconds, and the result can
 * need twenty times their memory until it is handled.
 */
const batchCharacters = 32_000;

interface Waiting extends ReceivedText {
  /** Messages are numbered in order of arrival. */
  readonly number: number;
  /** Monotonic. */
  readonly arrivedAtMs: number;
  readonly settle: (verdict: Verdict) => void;
}

interface Postponed {
  readonly entry: Waiting;
  readonly from: string;
  readonly missingId: string;
  /** The verdict if the id does not become known in time. */
  readonly verdict: Refused;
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

  const open = (entry: Waiting): OpenedText | Refused => {
    try {
      return deps.isNeedless(entry) ? dropped("needless") : deps.open(entry);
    } catch (error) {
      return failed(error);
    }
  };

  const settle = (entry: Waiting, verdict: Verdict): void => {
    if (verdict.type !== "accepted") deps.onRefused(verdict, entry.behaviour.kind);
    entry.settle(verdict);
  };

  /** Anybody can send messages with unknown ids, so their number, length and waiting time are limited. */
  const settleOrPostpone = (entry: Waiting, from: string, verdict: Verdict): void => {
    const mayWait =
      verdict.type === "dropped" &&
      // A sender on the mesh waits for the response.
      entry.arrival.path === "plaza" &&
      entry.text.length <= maxPostponedUnits;
    if (!mayWait || !verdict.missingId || postponed.some((old) => old.entry.text === entry.text)) {
      settle(entry, verdict);
      return;
    }
    postponed = [...postponed, { entry, from, missingId: verdict.missingId, verdict }];
    if (postponed.length <= maxPostponed) return;
    const evicted = postponed.find((old) => keyring.keyOf(old.from) === undefined) ?? postponed[0];
    postponed = postponed.filter((old) => old !== evicted);
    if (evicted !== undefined) settle(evicted.entry, evicted.verdict);
  };

  /** A message whose id has become known is queued again, and passes all checks again. */
  const releasePostponed = (): void => {
    if (postponed.length === 0) return;
    const nowMs = clock.monotonicMs();
    postponed = postponed.filter(({ entry, missingId, verdict }) => {
      if (nowMs - entry.arrivedAtMs > newspaperWaitMs) settle(entry, verdict);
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
   * Low ranks are shed first: redundant messages, then long ones for other naras, then those of new naras.
   * So Sybil identities cannot displace the liveness evidence of naras that have stayed.
   */
  const rankOf = (entry: Waiting): number => {
    if (deps.isNeedless(entry)) return 0;
    if (entry.text.length > shortCharacters && !isAddressedTo(deps.myName, entry)) return 1;
    const author = claimedAuthorOf(entry.text);
    return author === undefined || deps.tierOf(author) === "new" ? 2 : 3;
  };

  const exceeds = (count: number, share: number): boolean =>
    count > inboxLimits.messages * share || characters > inboxLimits.characters * share;

  /** Within a rank, the newest messages are shed first. */
  const shed = (): void => {
    const ranked = waiting.map((entry) => ({ entry, rank: rankOf(entry) })).reverse();
    const kept = new Set(waiting);
    for (const { entry } of ranked.sort((left, right) => left.rank - right.rank)) {
      if (!exceeds(kept.size, shareAfterShedding)) break;
      kept.delete(entry);
      characters -= entry.text.length;
      settle(entry, dropped("inbox_full"));
    }
    waiting = [...kept];
  };

  return {
    /** Resolves when the message was accepted or refused. */
    add: (behaviour: AnyBehaviour, text: string, arrival: Arrival) =>
      new Promise<Verdict>((resolve) => {
        const number = ++receivedCount;
        const arrivedAtMs = clock.monotonicMs();
        enqueue({ behaviour, text, arrival, number, arrivedAtMs, settle: resolve });
        if (exceeds(waiting.length, 1)) shed();
        processing ??= Promise.resolve().then(processAll);
      }),
    /** Resolves when all messages that have arrived until now were accepted or refused. */
    handled: () =>
      new Promise<void>((resolve) => {
        if (processing === undefined) resolve();
        else waiters.push({ number: receivedCount, resolve });
      }),
    /** Resolves when no message is waiting. Postponed ones do not count. */
    async settled(): Promise<void> {
      while (processing !== undefined) await processing;
    },
  };
}

const failed = (error: unknown): Refused => ({ type: "failed", error: errorMessage(error) });

/** Whether a message came over the mesh, on a topic of this nara, or is a howdy to it. */
const isAddressedTo = (name: string, { text, arrival }: ReceivedText): boolean =>
  arrival.path === "mesh" ||
  /^nara\/(?:peer|ledger)\/([^/]+)/.exec(arrival.topic)?.[1] === name ||
  text.includes(`"To":${JSON.stringify(name)}`);

/**
 * The unverified name in a message. Howdys and newspapers begin with `From`, events have an `emitter`,
 * and runtime messages have a `from`.
 */
const claimedAuthorOf = (text: string): string | undefined =>
  /"(?:From|emitter|from)":"([^"\\]{1,252})"/.exec(text)?.[1];
