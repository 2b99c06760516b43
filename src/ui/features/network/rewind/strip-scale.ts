/** Converts between places on the strip and moments. An undefined moment is the present. */

import type { TimelineView } from "../../../../app/services/recall/timeline.ts";
import { clamp } from "../../../../nara/base/clamp.ts";
import { dayMs } from "../../../context/time.ts";

/** The width of the forgotten time, in bars. */
export const forgottenBars = 10;
const minuteMs = 60_000;
/** Over a longer time, a pixel is about a minute or more. */
const maxSpanInSecondsMs = 3 * 3_600_000;

export function scaleOf({ fromMs, toMs, counts, hasForgotten }: TimelineView) {
  const barMs = Math.max(1, toMs - fromMs) / counts.length;
  const minMs = Math.max(0, fromMs - (hasForgotten ? forgottenBars * barMs : 0));
  const unitMs = toMs - fromMs > maxSpanInSecondsMs ? minuteMs : 1000;
  const stepMs = Math.ceil(barMs / unitMs) * unitMs;
  const snap = (atMs: number): number | undefined => {
    const rounded = Math.ceil(Math.max(minMs, atMs) / unitMs) * unitMs;
    return rounded < toMs ? rounded : undefined;
  };
  return {
    /** Returns the place of a moment, from 0 to 1. */
    shareOf: (atMs = toMs): number => clamp((atMs - minMs) / (toMs - minMs || 1), 0, 1),
    momentAt: (share: number) => snap(minMs + share * (toMs - minMs)),
    /** Returns where a key moves a moment (WAI-ARIA slider pattern), or null for other keys. */
    move(key: string, atMs = toMs): number | undefined | null {
      const pageMs = Math.min(dayMs, 8 * stepMs);
      const steps: Readonly<Record<string, number>> = {
        ArrowLeft: -stepMs,
        ArrowDown: -stepMs,
        ArrowRight: stepMs,
        ArrowUp: stepMs,
        PageDown: -pageMs,
        PageUp: pageMs,
        Home: -Infinity,
        End: Infinity,
      };
      const step = steps[key];
      return step === undefined ? null : snap(Math.floor(atMs / unitMs) * unitMs + step);
    },
  };
}
