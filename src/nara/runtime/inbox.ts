/**
 * The inbox keeps received texts until they are decoded, verified in batches, and handled in order
 * of arrival.
 *
 * The inbox has two rooms: one for messages that were sent to this nara or name it, and one for all others.
 * If a room is full, its least useful messages are dropped (inbox-drops.ts). So a message about this nara is
 * never dropped to make room for others. Its room needs a limit too, because anybody can write any name into
 * a message.
 *
 * A message from the plaza that names an unknown id waits until the id is known (postponed.ts).
 */

import type { DropReason } from "../base/drops.ts";
import { errorMessage } from "../base/outcome.ts";
import type { Clock } from "../base/ports.ts";
import type { Keyring } from "../trust/keyring.ts";
import type { Arrival } from "./behaviour.ts";
import { findLeastUseful, inboxLimits, isForOrAbout } from "./inbox-drops.ts";
import type { Refused, Verdict } from "./pipelines.ts";
import { createPostponed, type PostponedMessage } from "./postponed.ts";
import type { AnyBehaviour } from "./registry.ts";

export interface Inbox {
  /**
   * Resolves when the message was accepted or dropped.
   *
   * @param behaviour of this kind of message, or the reason why there is none
   */
  receive(behaviour: AnyBehaviour | DropReason, text: string, arrival: Arrival): Promise<Verdict>;
  /** Resolves when all messages that have arrived until now were handled or dropped. */
  handled(): Promise<void>;
  /** Resolves when no message is waiting. Messages that wait for an id do not count. */
  settled(): Promise<void>;
}

/** A text that was decoded. Its signatures are being verified. */
export interface OpenedText {
  readonly type: "opened";
  /** The name of its author, which is not verified yet. */
  readonly from: string;
  /** Waits for the verification, and then handles or refuses the message. */
  finish(): Promise<Verdict>;
}
export type OpenResult = OpenedText | Refused;

export interface InboxParts {
  readonly clock: Pick<Clock, "monotonicMs" | "yieldToEventLoop">;
  readonly keyring: Keyring;
  readonly myName: string;
  /** Whether a message contains nothing new. */
  isNeedless(behaviour: AnyBehaviour, text: string): boolean;
  /** Decodes a text and starts its verification. */
  open(behaviour: AnyBehaviour, text: string, arrival: Arrival): OpenResult;
  /** Counts and logs the result for a message. */
  onVerdict(verdict: Verdict): void;
}

/** Texts that are decoded and verified together. */
const batchSize = 64;
/**
 * A batch ends after this many characters. Reading them takes several milliseconds, and what was read can
 * need twenty times their memory until it is handled.
 */
const batchCharacters = 32_000;

/** What waits in one room. */
interface InboxRoom {
  messages: number;
  /** UTF-16 units. */
  characters: number;
}

interface Waiting {
  readonly room: InboxRoom;
  readonly behaviour: AnyBehaviour;
  readonly text: string;
  readonly arrival: Arrival;
  /** Messages are numbered in order of arrival. */
  readonly number: number;
  /** Monotonic milliseconds. */
  readonly arrivedAtMs: number;
  readonly settle: (verdict: Verdict) => void;
}

type WaitingForId = Waiting & PostponedMessage;

export function createInbox(parts: InboxParts): Inbox {
  const { clock, isNeedless, keyring } = parts;
  const isKnown = (name: string): boolean => keyring.keyOf(name) !== undefined;
  const waiting: Waiting[] = [];
  const roomAboutMe: InboxRoom = { messages: 0, characters: 0 };
  const roomAboutOthers: InboxRoom = { messages: 0, characters: 0 };
  let received = 0;
  let processing: Promise<void> | undefined;
  const postponed = createPostponed<WaitingForId>(keyring);
  let waiters: readonly { readonly number: number; readonly resolve: () => void }[] = [];

  const enqueue = (entry: Waiting): void => {
    waiting.push(entry);
    entry.room.messages += 1;
    entry.room.characters += entry.text.length;
  };

  /** Removes the oldest messages from the queue. */
  const dequeue = (count: number): readonly Waiting[] => {
    const entries = waiting.splice(0, count);
    for (const { room, text } of entries) {
      room.messages -= 1;
      room.characters -= text.length;
    }
    return entries;
  };

  const open = ({ behaviour, text, arrival }: Waiting): OpenResult => {
    const { kind } = behaviour;
    try {
      return isNeedless(behaviour, text)
        ? { type: "dropped", reason: "needless", kind }
        : parts.open(behaviour, text, arrival);
    } catch (error) {
      return { type: "failed", error: `could not be read: ${errorMessage(error)}`, kind };
    }
  };

  const finish = ({ settle }: Pick<Waiting, "settle">, verdict: Verdict): void => {
    parts.onVerdict(verdict);
    settle(verdict);
  };

  const resolveWaiters = (handledNumber: number): void => {
    const reached = waiters.filter(({ number }) => number <= handledNumber);
    if (reached.length === 0) return;
    waiters = waiters.filter(({ number }) => number > handledNumber);
    for (const { resolve } of reached) resolve();
  };

  /**
   * Keeps a message that was only refused because an id is unknown. Returns false for all other
   * messages. Messages from the mesh are not kept, because their sender waits for an answer.
   */
  const postpone = (entry: Waiting, { from }: OpenedText, verdict: Verdict): boolean => {
    if (verdict.type !== "dropped" || verdict.missingId === undefined) return false;
    if (entry.arrival.path !== "plaza") return false;
    const { missingId, reason } = verdict;
    dropAll(postponed.keep({ ...entry, missingId, reason, from }));
    return true;
  };

  const dropAll = (messages: readonly WaitingForId[]): void => {
    for (const message of messages) {
      const { reason, behaviour } = message;
      finish(message, { type: "dropped", reason, kind: behaviour.kind });
    }
  };

  /** Puts postponed messages back into the queue if their id has become known. */
  const releasePostponed = (): void => {
    const { ready, expired } = postponed.release(clock.monotonicMs());
    dropAll(expired);
    for (const entry of ready) enqueue(entry);
  };

  const processAll = async (): Promise<void> => {
    while (waiting.length > 0) {
      const characters = roomAboutMe.characters + roomAboutOthers.characters;
      const needsSeveralBatches = waiting.length > batchSize || characters > batchCharacters;
      if (needsSeveralBatches) await clock.yieldToEventLoop();
      const batch = dequeue(batchLength(waiting)).map((entry) => ({ entry, opened: open(entry) }));
      for (const { entry, opened } of batch) {
        const verdict = opened.type === "opened" ? await opened.finish() : opened;
        if (opened.type !== "opened" || !postpone(entry, opened, verdict)) finish(entry, verdict);
        releasePostponed();
        resolveWaiters(entry.number);
      }
    }
    processing = undefined;
    resolveWaiters(received);
  };

  const dropLeastUseful = (room: InboxRoom): void => {
    const inRoom = waiting.filter((entry) => entry.room === room);
    const candidates = inRoom.map((entry) => ({
      // Messages from the mesh have their own groups, so a flood on the plaza hardly displaces them.
      kind: `${entry.arrival.path} ${entry.behaviour.kind}`,
      text: entry.text,
      isNeedless: isNeedless(entry.behaviour, entry.text),
    }));
    const dropped = findLeastUseful(candidates, inboxLimits, isKnown);
    const droppedEntries = new Set(inRoom.filter((_, position) => dropped.has(position)));
    for (const entry of dequeue(waiting.length)) {
      const { kind } = entry.behaviour;
      if (!droppedEntries.has(entry)) enqueue(entry);
      else finish(entry, { type: "dropped", reason: "inbox_full", kind });
    }
  };

  return {
    receive: (behaviour, text, arrival) =>
      new Promise((settle) => {
        if (typeof behaviour === "string") {
          finish({ settle }, { type: "dropped", reason: behaviour, kind: "" });
          return;
        }
        received += 1;
        const arrivedAtMs = clock.monotonicMs();
        const room = isForOrAbout(parts.myName, text, arrival) ? roomAboutMe : roomAboutOthers;
        enqueue({ room, behaviour, text, arrival, number: received, arrivedAtMs, settle });
        if (room.messages > inboxLimits.messages || room.characters > inboxLimits.characters)
          dropLeastUseful(room);
        processing ??= Promise.resolve().then(processAll);
      }),
    handled: () =>
      new Promise((resolve) => {
        if (processing === undefined) resolve();
        else waiters = [...waiters, { number: received, resolve }];
      }),
    async settled() {
      while (processing !== undefined) await processing;
    },
  };
}

function batchLength(waiting: readonly Waiting[]): number {
  let characters = 0;
  const last = waiting.findIndex(({ text }, at) => {
    characters += text.length;
    return at + 1 === batchSize || characters > batchCharacters;
  });
  return last < 0 ? waiting.length : last + 1;
}
