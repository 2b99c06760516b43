import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { retryDownload } from "./retry-download.ts";

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

test("attempts go on until one succeeds", async () => {
  const attempt = vi.fn().mockRejectedValueOnce(1).mockRejectedValueOnce(2).mockResolvedValue("ok");
  const result = retryDownload(attempt, new AbortController().signal);
  await vi.runAllTimersAsync();
  expect(await result).toBe("ok");
  expect(attempt).toHaveBeenCalledTimes(3);
});

test("attempts become rare, and end with the signal", async () => {
  const attempt = vi.fn().mockRejectedValue(1);
  const wanted = new AbortController();
  const result = retryDownload(attempt, wanted.signal);
  await vi.advanceTimersByTimeAsync(3_600_000);
  wanted.abort();
  await vi.runAllTimersAsync();
  expect(await result).toBeUndefined();
  expect(attempt.mock.calls.length).toBeLessThan(45);
});

test("the signal also ends the wait for an attempt that hangs", async () => {
  const wanted = new AbortController();
  const result = retryDownload(() => new Promise(() => {}), wanted.signal);
  wanted.abort();
  expect(await result).toBeUndefined();
});
