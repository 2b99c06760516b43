/**
 * Gives the pages copies of the nara's life and memories while there are several pages. If the host ends
 * without notice, the next one gets a copy from a page and continues the nara (docs/explanation/hosts.md).
 */
import type { Clock } from "../nara/base/ports.ts";
import type { NaraRunner } from "./nara-runner.ts";
import type { NaraCopy, PagePort } from "./protocol.ts";

export interface NaraCopiesParts {
  readonly clock: Clock;
  readonly runner: Pick<NaraRunner, "copy" | "inTurn">;
  /** No copies are made while there are none. */
  receivers(): readonly PagePort[];
}

const periodMs = 60_000;
/** Copies of a large memory are made less often, so that they take at most half a percent of the time. */
const pausePerWork = 200;

export function createNaraCopies({ clock, runner, receivers }: NaraCopiesParts): {
  /** To be called after a page said hello. @param copy the one that the page has */
  receiveHello(page: PagePort, copy: NaraCopy | undefined): void;
} {
  let isCopying = false;
  let latest: NaraCopy | undefined;

  const copyNow = async (): Promise<void> => {
    const startedMs = clock.monotonicMs();
    // Waits until the nara has started.
    await runner.inTurn(async () => {});
    const copy = await runner.copy();
    if (copy !== undefined) {
      latest = copy;
      for (const page of receivers()) page.post({ type: "copy", copy });
    }
    const tookMs = clock.monotonicMs() - startedMs;
    clock.after(Math.max(periodMs, pausePerWork * tookMs), keepCopying);
  };

  const keepCopying = (): void => {
    isCopying = receivers().length > 0;
    if (isCopying) void copyNow();
    else latest = undefined;
  };

  return {
    receiveHello: (page, copy) => {
      if (latest !== undefined) page.post({ type: "copy", copy: latest });
      if (isCopying || receivers().length === 0) return;
      isCopying = true;
      if (copy === undefined) {
        void copyNow();
        return;
      }
      // The nara may still be importing this copy, so a new one would be incomplete.
      latest = copy;
      clock.after(periodMs, keepCopying);
    },
  };
}
