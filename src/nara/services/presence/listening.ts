/**
 * Finds out when this nara could not receive messages: while the machine slept, and while the plaza
 * was closed. Somebody may have left, come back or restarted in this time. So afterwards this nara
 * knows less than others, and must not tell them who is online or missing.
 * (docs/reference/protocol/presence-and-life.md, Traps; docs/reference/differences.md, Presence)
 */
import { msOf, nsOfMs, secondsOf } from "../../base/nanoseconds.ts";
import { evidenceDelayMs, missingAfterS } from "../../neighbours/evidence.ts";
import type { PresenceState } from "./state.ts";

export interface Listening {
  /** The plaza has opened, for the first time or again. */
  plazaOpened(): void;
  /** To be called once a second. */
  check(): void;
  /** Since when this nara has received everything, Unix seconds. */
  sinceS(): number;
  /** This nara has missed messages until a moment ago, and asks others for them now. */
  hasJustReturned(): boolean;
  /** This nara has missed messages in the last five minutes. The time before its start does not count. */
  hasMissedMessages(): boolean;
  /** The time since which messages may be missing, Unix nanoseconds; undefined unless `hasMissedMessages`. */
  missedSinceNs(): bigint | undefined;
  /** This nara has not listened for long enough yet, so the silence of others means nothing. */
  isPaused(): boolean;
  /**
   * Every online nara has had time to send evidence. So a silent nara that does not answer a call is
   * missing.
   */
  mayCallSilent(): boolean;
}

export interface ListeningParts {
  /** The machine slept. It may have lost its connections without notice. */
  onWoke(): void;
  /** This nara can receive messages again. @param sinceNs when it could not, Unix nanoseconds */
  onMissedMessages(sinceNs: bigint): void;
}

/**
 * If a check comes later than this, the machine slept (presence-and-life, Traps: tick > 10 s late).
 */
const sleptMs = 11_000;
/**
 * After a shorter sleep, zines contain all missed events. Browsers may also run timers only once a
 * minute, which looks like a sleep.
 */
const minSleepToCatchUpMs = 120_000;
/** Time for the machine to restore its connections, or to notice that they are lost. */
const connectingMs = 5_000;
/** In this time, everybody sends evidence, and it arrives. */
const evidenceSentMs = evidenceDelayMs(1) + 5_000;
/** After this time, a nara that missed messages knows again what the others know. */
export const catchingUpMs = 60_000;

export function createListening(
  state: Pick<PresenceState, "nara" | "own" | "gossipsOnly">,
  { onWoke, onMissedMessages }: ListeningParts,
): Listening {
  const { nara, own } = state;
  const { clock } = nara;
  let checkedAtMs = clock.monotonicMs();
  let checkedAtNs = clock.nowNs();
  let listensSinceMs = checkedAtMs;
  let returnedAtMs = Number.NEGATIVE_INFINITY;
  let missedMessagesAtMs = Number.NEGATIVE_INFINITY;
  let hasBeenOpen = false;
  /** The last check at which no messages were missed, Unix nanoseconds. */
  let completeUntilNs = checkedAtNs;
  /** The time from which messages are missing, Unix nanoseconds. */
  let missedFromNs: bigint | undefined;

  /** Whether this nara has received everything for this time. */
  const listensFor = (ms: number): boolean =>
    !own.booting() && clock.monotonicMs() >= listensSinceMs + ms;

  const canReceive = (): boolean => nara.plazaIsOpen() || state.gossipsOnly;

  /** Time since the last check. Some browsers stop the monotonic clock while the machine sleeps. */
  const sinceCheckMs = (): number =>
    Math.max(clock.monotonicMs() - checkedAtMs, msOf(clock.nowNs() - checkedAtNs));

  /** Whether the machine slept until now. The next check is still to come. */
  const isWaking = (): boolean => sinceCheckMs() > sleptMs;

  const hasMissedMessages = (): boolean =>
    isWaking() || clock.monotonicMs() < missedMessagesAtMs + missingAfterS * 1000;

  return {
    plazaOpened() {
      listensSinceMs = clock.monotonicMs();
      if (hasBeenOpen) missedMessagesAtMs = listensSinceMs;
      hasBeenOpen = true;
    },
    check() {
      const elapsedMs = sinceCheckMs();
      const lastCheckNs = clock.nowNs() - nsOfMs(Math.round(elapsedMs));
      checkedAtMs = clock.monotonicMs();
      checkedAtNs = clock.nowNs();
      const hasSlept = elapsedMs > sleptMs;
      const isCutOff = hasBeenOpen && !canReceive();
      if (hasSlept || !canReceive()) listensSinceMs = checkedAtMs;
      if (hasSlept || isCutOff) returnedAtMs = missedMessagesAtMs = checkedAtMs;
      if (!hasMissedMessages()) completeUntilNs = checkedAtNs;
      if (elapsedMs >= minSleepToCatchUpMs || isCutOff) missedFromNs ??= lastCheckNs;
      if (hasSlept) onWoke();
      if (missedFromNs === undefined || checkedAtMs < returnedAtMs + connectingMs) return;
      onMissedMessages(missedFromNs);
      missedFromNs = undefined;
    },
    sinceS() {
      const forMs = isWaking() ? 0 : clock.monotonicMs() - listensSinceMs;
      return secondsOf(clock.nowNs() - nsOfMs(Math.round(forMs)));
    },
    hasJustReturned: () => isWaking() || clock.monotonicMs() < returnedAtMs + catchingUpMs,
    hasMissedMessages,
    missedSinceNs: () => (hasMissedMessages() ? completeUntilNs : undefined),
    isPaused: () => !listensFor(missingAfterS * 1000),
    mayCallSilent: () => listensFor(evidenceSentMs),
  };
}
