/**
 * Returns the maximum event loop delay in ms while `task` runs, measured with a MessageChannel. A
 * page's message to its worker would wait just as long.
 */
export async function maxEventLoopDelayMs(task: () => Promise<unknown>): Promise<number> {
  const { port1, port2 } = new MessageChannel();
  let longestMs = 0;
  let lastMs = performance.now();
  port1.onmessage = () => {
    const nowMs = performance.now();
    longestMs = Math.max(longestMs, nowMs - lastMs);
    lastMs = nowMs;
    port2.postMessage(undefined);
  };
  port2.postMessage(undefined);
  await task();
  port1.close();
  return Math.max(longestMs, performance.now() - lastMs);
}
