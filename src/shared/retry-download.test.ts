import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { retryDownload } from "./retry-download.ts";

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

test("a download is retried until it succeeds", async () => {
  const attempt = vi.fn().mockRejectedValueOnce(1).mockRejectedValueOnce(2).mockResolvedValue("ok");
  const result = retryDownload(attempt, new AbortController().signal);
  await vi.runAllTimersAsync();
  expect(await result).toBe("ok");
  expect(attempt).toHaveBeenCalledTimes(3);
});

test("retries back off, and stop when the signal aborts", async () => {
  const attempt = vi.fn().mockRejectedValue(1);
  const controller = new AbortController();
  const result = retryDownload(attempt, controller.signal);
  await vi.advanceTimersByTimeAsync(3_600_000);
  controller.abort();
  await vi.runAllTimersAsync();
  expect(await result).toBeUndefined();
  expect(attempt.mock.calls.length).toBeLessThan(45);
});

test("aborting also resolves while an attempt hangs", async () => {
  const controller = new AbortController();
  const result = retryDownload(() => new Promise(() => {}), controller.signal);
  controller.abort();
  expect(await result).toBeUndefined();
});
