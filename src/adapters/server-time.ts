/**
 * The time of a device, corrected by the time of its server. Naras reject messages with a wrong time,
 * and many devices have a wrong clock. Until the server has answered, the time is that of the device.
 */
import { createListeners } from "../nara/base/listeners.ts";
import type { Cancel, Clock } from "../nara/base/ports.ts";
import type { TimeSource } from "./clock.ts";

export type ServerTime = ReturnType<typeof createServerTime>;

export interface ServerTimeDeps extends Pick<Clock, "after"> {
  readonly device: TimeSource;
  /** Unix milliseconds; undefined if the server does not answer. Never rejects. */
  askServer(): Promise<number | undefined>;
}

/** A smaller difference does no harm, and the server tells only whole seconds. */
const toleranceMs = 3000;
const requestTimeoutMs = 10_000;
const askAgainAfterMs = 5000;

export function createServerTime({ device, askServer, after }: ServerTimeDeps) {
  const changes = createListeners<{ readonly isFirstAnswer: boolean }>();
  /** It changes when somebody sets the clock, and in some browsers during a sleep. */
  const originMs = (): number => device.wallMs() - device.monotonicMs();
  let checkedOriginMs = originMs();
  let offsetMs = 0;
  let answers = 0;
  let requests = 0;
  let cancelRetry: Cancel = () => {};
  let markKnown = (): void => {};
  const known = new Promise<void>((resolve) => {
    markKnown = resolve;
  });
  const hasJumped = (): boolean => Math.abs(originMs() - checkedOriginMs) > toleranceMs;

  const check = async (): Promise<void> => {
    cancelRetry();
    checkedOriginMs = originMs();
    const request = ++requests;
    const askedAtMs = device.monotonicMs();
    const serverMs = await askServer();
    if (request !== requests) return;
    if (hasJumped()) return check();
    if (serverMs === undefined) {
      cancelRetry = after(askAgainAfterMs, () => void check());
      return;
    }
    answers += 1;
    markKnown();
    const oneWayMs = (device.monotonicMs() - askedAtMs) / 2;
    const measuredMs = Math.round(serverMs + oneWayMs - device.wallMs());
    const fits = (ms: number): boolean => Math.abs(measuredMs - ms) < toleranceMs + oneWayMs;
    if (fits(offsetMs)) return;
    offsetMs = fits(0) ? 0 : measuredMs;
    changes.notify({ isFirstAnswer: answers === 1 });
  };

  return {
    wallMs() {
      if (hasJumped()) void check();
      return device.wallMs() + offsetMs;
    },
    monotonicMs: device.monotonicMs,
    /** What is added to the time of the device. */
    offsetMs: () => offsetMs,
    /** Asks the server. This also happens when the clock of the device jumps. Never rejects. */
    check,
    /** Resolves when the server has answered for the first time. */
    known,
    /** @param listener is called when the offset has changed */
    onChange: changes.add,
  };
}

/** Reads the `Date` of any answer, also of an error. It is rounded down, so the middle of its second is the best guess. */
export async function fetchTime(
  url: string,
  onHeaders?: (headers: Headers) => void,
): Promise<number | undefined> {
  const signal = AbortSignal.timeout(requestTimeoutMs);
  const answer = await fetch(url, { method: "HEAD", cache: "no-store", signal }).catch(() => {});
  if (answer) onHeaders?.(answer.headers);
  const dateMs = Date.parse(answer?.headers.get("date") ?? "");
  return Number.isNaN(dateMs) ? undefined : dateMs + 500;
}
