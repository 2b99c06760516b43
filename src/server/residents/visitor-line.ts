/** One line of the file of visitors (visitors.ts). */
import { decodeSyncEvent, encodeSyncEvent, type SyncEvent } from "../../nara/events/sync-event.ts";
import type { LifeFacts } from "../../nara/projections/opinion.ts";

export interface Visitor {
  readonly onlineMinutes: number;
  /** The latest one. */
  readonly event: SyncEvent;
  /** Without it, residents must believe what others say about its life. */
  readonly life: LifeFacts | undefined;
  /** When the line was written, Unix seconds. Undefined if that is unknown. */
  readonly savedAtS?: number;
}

/**
 * Nobody counts restarts while the server is down. So after this time, a stored life may be outdated.
 */
const maxDowntimeS = 3600;

/** `MINUTES [SAVED_AT,START,RESTARTS,LAST_RESTART] EVENT`, with times in Unix seconds. */
export function lineOf({ onlineMinutes, life, event }: Visitor, nowS: number): string {
  const figures = life && [nowS, life.startTimeS, life.restarts, life.lastRestartS].join();
  return [onlineMinutes, figures, encodeSyncEvent(event)]
    .filter((part) => part !== undefined)
    .join(" ");
}

/**
 * Older files may lack the minutes and the life.
 *
 * @param isValidAfterAnyDowntime whether the life of this nara is used after any downtime
 * @returns undefined if the line is damaged
 */
export function readVisitor(
  line: string,
  nowS: number,
  isValidAfterAnyDowntime: (name: string) => boolean,
): [string, Visitor] | undefined {
  const [, minutes = "0", figures, text = ""] =
    /^(?:(\d+) )?(?:(\d{1,10}(?:,\d{1,10}){3}) )?(.*)$/.exec(line) ?? [];
  const event = decodeSyncEvent(text);
  if (!event.ok) return undefined;
  const [savedAtS = 0, startTimeS = 0, restarts = 0, lastRestartS = 0] = (figures ?? "")
    .split(",")
    .map(Number);
  const isStillTrue =
    nowS - savedAtS <= maxDowntimeS || isValidAfterAnyDowntime(event.value.emitter);
  const life =
    figures !== undefined && isStillTrue ? { startTimeS, restarts, lastRestartS } : undefined;
  return [
    event.value.emitter,
    { onlineMinutes: Number(minutes), event: event.value, life, ...(life && { savedAtS }) },
  ];
}
