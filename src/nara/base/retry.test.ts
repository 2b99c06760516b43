import { expect, test } from "vitest";
import { createVirtualClock } from "../../simulation/virtual-clock.ts";
import { backoffMs, type RetryOptions, retry } from "./retry.ts";

const backoff = { firstMs: 1000, maxMs: 5000 };

/** Runs `retry` for a virtual minute. Only attempt number `succeedsAt` (1-based) succeeds. */
async function run(options: Partial<RetryOptions>, succeedsAt?: number) {
  const clock = createVirtualClock();
  const startMs = clock.monotonicMs();
  const attemptsMs: number[] = [];
  const attempt = async () => attemptsMs.push(clock.monotonicMs() - startMs) === succeedsAt;
  const result = retry(attempt, { ...backoff, clock, ...options });
  await clock.pass({ seconds: 60 });
  return { succeeded: await result, attemptsMs };
}

test("the delay doubles up to its maximum, until an attempt succeeds", async () => {
  expect(await run({}, 5)).toEqual({ succeeded: true, attemptsMs: [0, 1000, 3000, 7000, 12_000] });
});

test("retry gives up after maxRetries", async () => {
  expect(await run({ maxRetries: 2 })).toEqual({ succeeded: false, attemptsMs: [0, 1000, 3000] });
});

test("no attempt follows a cancellation during the delay", async () => {
  const [clock, controller] = [createVirtualClock(), new AbortController()];
  let attempts = 0;
  const result = retry(async () => ++attempts > 1, {
    ...backoff,
    clock,
    signal: controller.signal,
  });
  clock.after(500, () => controller.abort());
  await clock.pass({ seconds: 60 });
  expect([await result, attempts]).toEqual([false, 1]);
});

test("jitter never exceeds the maximum, however many retries were made", () => {
  expect(backoffMs(backoff, 5000, { fraction: () => 0 })).toBe(2500);
  expect(backoffMs(backoff, 5000, { fraction: () => 1 })).toBe(5000);
});
