/** Measures long tasks and frame intervals. Works only in Chromium. */
import type { Locator, Page } from "@playwright/test";

/** The fields of an event in Chromium's trace that are used here. Times are in µs. */
interface TraceEvent {
  readonly name: string;
  readonly pid: number;
  readonly tid: number;
  readonly args?: { readonly name?: string };
  /** The thread's CPU time, which, unlike wall time, is not inflated on a busy machine. */
  readonly tdur?: number;
}

/**
 * Starts tracing. The returned function stops tracing, and resolves to the durations in ms of all
 * main-thread tasks that took at least 50 ms, longest first.
 */
export async function recordLongTasks(page: Page): Promise<() => Promise<readonly number[]>> {
  const browser = page.context().browser();
  if (browser === null) {
    throw new Error("this page has no browser to trace");
  }
  await browser.startTracing(page, { categories: ["toplevel"] });
  return async () => {
    const trace = (await browser.stopTracing()).toString();
    const { traceEvents } = JSON.parse(trace) as { readonly traceEvents: readonly TraceEvent[] };
    const threadOf = ({ pid, tid }: TraceEvent): string => `${pid} ${tid}`;
    const mainThreads = new Set(
      traceEvents
        .filter(({ name, args }) => name === "thread_name" && args?.name === "CrRendererMain")
        .map(threadOf),
    );
    return traceEvents
      .filter((event) => event.name.endsWith("RunTask") && mainThreads.has(threadOf(event)))
      .map(({ tdur = 0 }) => tdur / 1000)
      .filter((ms) => ms >= 50)
      .sort((a, b) => b - a);
  };
}

/** Scrolls to the end, and returns the frame intervals in ms, shortest first. */
export async function scrollToEnd(scroller: Locator, pxPerFrame: number): Promise<number[]> {
  const gaps = await scroller.evaluate(async (element, step) => {
    const times: number[] = [];
    let last = performance.now();
    for (;;) {
      const before = element.scrollTop;
      element.scrollTop += step;
      await new Promise(requestAnimationFrame);
      times.push(performance.now() - last);
      last = performance.now();
      if (element.scrollTop === before) return times;
    }
  }, pxPerFrame);
  return gaps.sort((a, b) => a - b);
}
