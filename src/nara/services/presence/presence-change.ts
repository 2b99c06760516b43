/**
 * What all messages of presence have in common: they show that their author was online at some
 * time.
 */

import { isAbsent, noLife } from "../../neighbours/life-record.ts";
import type { Neighbour } from "../../neighbours/neighbourhood.ts";
import { zeroStatus } from "../../neighbours/status.ts";
import type { LifeFacts } from "../../projections/opinion.ts";
import { markOnline, type PresenceReport } from "./mark-online.ts";

/** The nara that receives a message. */
export interface Receiver {
  readonly myName: string;
  readonly nowS: number;
  readonly booting: boolean;
  /** What the events in its ledger say about the author. */
  readonly opinion: LifeFacts;
}

/** What a verified message changes. */
export interface PresenceChange {
  /** The new record of the author; undefined if the author does not become known. */
  readonly neighbour: Neighbour | undefined;
  /** How much it adds to the buzz of this nara. */
  readonly buzz: number;
  readonly reports: readonly PresenceReport[];
}

/** The record of a nara about which nothing is known. */
export const stranger = (name: string): Neighbour => ({
  name,
  status: { ...zeroStatus, observations: null },
  life: noLife,
  noticedRestarts: 0,
  isMet: false,
  greetedMe: false,
});

/**
 * Clocks may differ by this much, as for events from the future (docs/reference/differences.md, Presence).
 */
export const clockToleranceS = 60;

/**
 * Whether a message was sent well before the last sign of life of its author. It then says nothing
 * new, and anybody may have sent it again.
 */
export const isReplay = (sentAtS: number, { life }: Neighbour): boolean =>
  sentAtS < life.lastSeenS - clockToleranceS;

/** No message is on its way for longer than this. */
const maxTransitS = 5;

/**
 * Whether an undated message comes right after the chau of its author. Then it was sent before the
 * chau, and the author is not back.
 */
export const wasOvertakenByChau = (known: Neighbour | undefined, nowS: number): boolean =>
  known?.life.online === "OFFLINE" && nowS - known.life.lastSeenS <= maxTransitS;

/**
 * A message has proved that its author was online at `seenAtS`.
 *
 * @param author its record, with everything that the message says
 * @param isKnown whether there was a record before
 */
export function seenAlive(
  author: Neighbour,
  isKnown: boolean,
  seenAtS: number,
  receiver: Receiver,
): PresenceChange {
  const marked = markOnline({
    name: author.name,
    isMe: false,
    isKnown,
    life: author.life,
    seenAtS,
    nowS: receiver.nowS,
    booting: receiver.booting,
    opinion: receiver.opinion,
  });
  // The count before this return may come from a howdy. Reports must still be able to correct that part.
  const certainRestarts = Math.max(receiver.opinion.restarts, author.noticedRestarts);
  const noticedRestarts = isAbsent(author.life)
    ? Math.min(marked.life.restarts, certainRestarts + 1)
    : author.noticedRestarts;
  return {
    neighbour: marked.isKnown ? { ...author, life: marked.life, noticedRestarts } : undefined,
    buzz: marked.buzz,
    reports: marked.reports,
  };
}
