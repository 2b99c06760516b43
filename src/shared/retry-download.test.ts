import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { onDownloadFailed, retryDownload, tryDownload } from "./retry-download.ts";

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers().unstubAllGlobals());

test("a download is retried until it succeeds", async () => {
  const attempt = vi.fn().mockRejectedValueOnce(1).mockRejectedValueOnce(2).mockResolvedValue("ok");
  retryDownload(attempt, new AbortController().signal);
  await vi.runAllTimersAsync();
  expect(attempt).toHaveBeenCalledTimes(3);
});

test("retries back off, and stop when the signal aborts", async () => {
  const attempt = vi.fn().mockRejectedValue(1);
  const controller = new AbortController();
  retryDownload(attempt, controller.signal);
  await vi.advanceTimersByTimeAsync(3_600_000);
  controller.abort();
  await vi.runAllTimersAsync();
  expect(attempt.mock.calls.length).toBeLessThan(3_600_000 / 15_000 + 5);
});

test("a slow download starts a recovery, which its arrival aborts", async () => {
  const scope = new EventTarget();
  vi.stubGlobal("addEventListener", scope.addEventListener.bind(scope));
  vi.stubGlobal("dispatchEvent", scope.dispatchEvent.bind(scope));
  const signals: AbortSignal[] = [];
  onDownloadFailed((signal) => signals.push(signal));
  const result = tryDownload(new Promise((resolve) => setTimeout(resolve, 30_000, "late")));
  await vi.advanceTimersByTimeAsync(20_000);
  expect(await result).toBeUndefined();
  expect(signals.map(({ aborted }) => aborted)).toEqual([false]);
  await vi.runAllTimersAsync();
  expect(signals.map(({ aborted }) => aborted)).toEqual([true]);
});
