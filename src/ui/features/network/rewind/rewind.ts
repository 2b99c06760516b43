/**
 * The moment that the Network page shows. It has three speeds: the strip follows the finger at once,
 * the panels as fast as the nara responds, and the selection when the finger rests.
 */

import { createEffect, createMemo, createSignal, on, onCleanup } from "solid-js";
import { dayMs } from "../../../../app/gate/days.ts";
import type { TimelineView } from "../../../../app/services/recall/timeline.ts";
import { afterNextFrame } from "../../../base/start-queue.ts";
import { createQueryWith } from "../../../context/query.ts";
import type { NetworkSource, PanelProps, Past } from "../base/source.ts";
import { createPacer } from "./pacer.ts";

export interface Rewind {
  /** Responds to queries about opinions with those of `past`. */
  readonly source: NetworkSource;
  timeline(): TimelineView | undefined;
  error(): string | undefined;
  /** Whether the nara still lacks older events that its neighbours have. */
  isIncomplete(): boolean;
  /** The moment on the strip, or undefined for the present. */
  atMs(): number | undefined;
  /** The moment in the panels. */
  past(): Past | undefined;
  /** @param isFinal whether the user has let go */
  moveTo(atMs: number | undefined, isFinal?: boolean): void;
}

const pollIntervalMs = 10_000;
/** Safari allows 100 changes of the URL in 30 seconds. */
const restMs = 400;

/** These take the moment as a further argument. */
const pastCommands: Readonly<Record<string, string>> = {
  compareOpinions: "replayOpinions",
  explainOpinion: "replayOpinion",
};

export function createRewind(props: PanelProps): Rewind {
  const { source } = props;
  // A page has only the latest interactions until it asks for everybody's clout.
  const scores = createQueryWith(source, "listClout", () => [], {
    pollIntervalMs: 3 * pollIntervalMs,
    key: "name",
  });
  const isIncomplete = createMemo(
    () => !scores.value() && [undefined, "not-connected"].includes(scores.errorCode()),
  );
  // The timeline reads the whole ledger, so the log's first page goes ahead of it.
  const [isPainted, setPainted] = createSignal(false);
  afterNextFrame(window, () => setPainted(true));
  const timelineQuery = createMemo(
    on(isPainted, (isDue) =>
      isDue
        ? createQueryWith(source, "describeTimeline", () => [], {
            pollIntervalMs,
            refetchOn: () => [
              isIncomplete(),
              Math.floor(4 * Math.log2(1 + source.view.memory.held)),
            ],
          })
        : undefined,
    ),
  );
  const timeline = () => timelineQuery()?.value();

  const [finger, setFinger] = createSignal<{ readonly atMs: number | undefined }>();
  const atMs = createMemo(() => (finger() ?? props.selection).atMs);
  const [shownMs, setShownMs] = createSignal(atMs());
  const pacer = createPacer<number | undefined>(
    setShownMs,
    () => new Promise(requestAnimationFrame),
  );
  createEffect(on(atMs, pacer.push, { defer: true }));

  let timer: number | undefined;
  onCleanup(() => clearTimeout(timer));
  const select = (): void => {
    timer = undefined;
    if (atMs() === props.selection.atMs) setFinger(undefined);
    else props.onSelect({ atMs: atMs() });
  };
  createEffect(
    on(
      () => props.selection.atMs,
      () => timer === undefined && setFinger(undefined),
    ),
  );

  const request = (name: string, input: readonly unknown[]) => {
    const send = source.request as (name: string, input: readonly unknown[]) => Promise<unknown>;
    // The present may have to wait for other naras, and must not hold the finger up.
    if (shownMs() === undefined) return send(name, input);
    const past = pastCommands[name];
    const response = past ? send(past, [...input, shownMs()]) : send(name, input);
    pacer.track(response);
    return response;
  };
  const stateAt = (momentMs: number): Past["state"] => {
    const { fromMs, hasForgotten } = timeline() ?? {};
    if (isIncomplete() || fromMs === undefined) return "incomplete";
    if (momentMs < fromMs) return "forgotten";
    // An event keeps about half of its weight for a day.
    return hasForgotten && momentMs < fromMs + dayMs ? "partial" : "remembered";
  };

  return {
    source: { ...source, request: request as NetworkSource["request"] },
    timeline,
    error: () => timelineQuery()?.error(),
    isIncomplete,
    atMs,
    past: createMemo(() => {
      const momentMs = shownMs();
      return momentMs === undefined ? undefined : { atMs: momentMs, state: stateAt(momentMs) };
    }),
    moveTo(momentMs, isFinal) {
      setFinger({ atMs: momentMs });
      clearTimeout(timer);
      if (isFinal) select();
      else timer = window.setTimeout(select, restMs);
    },
  };
}
