import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { createSystemClock, createYieldToEventLoop } from "./clock.ts";

beforeEach(() => {
  vi.useFakeTimers();
});

afterEach(() => {
  vi.useRealTimers();
});

/** Wall and monotonic time that the test sets. */
function createTestTime() {
  const time = { wallMs: 1_700_000_000_000, monotonicMs: 5000.25 };
  const advance = (ms: number) => {
    time.monotonicMs += ms;
    time.wallMs = Math.floor(time.wallMs + ms);
  };
  return {
    time,
    advance,
    source: { wallMs: () => time.wallMs, monotonicMs: () => time.monotonicMs },
  };
}

test("two times read at the same instant differ, and the second one is later", () => {
  const { source } = createTestTime();
  const clock = createSystemClock(source);
  expect([clock.nowNs(), clock.nowNs(), clock.nowNs()]).toEqual([
    1_700_000_000_000_000_000n,
    1_700_000_000_000_000_001n,
    1_700_000_000_000_000_002n,
  ]);
});

test("the fraction of a millisecond comes from the monotonic clock", () => {
  const { time, source } = createTestTime();
  const clock = createSystemClock(source);
  time.monotonicMs += 0.123456;
  expect(clock.nowNs()).toBe(1_700_000_000_000_123_456n);
});

test("after a sleep in which the monotonic clock stood still, the time follows the wall clock", () => {
  const { time, advance, source } = createTestTime();
  const clock = createSystemClock(source);
  time.wallMs += 8 * 3_600_000;
  expect(clock.nowNs()).toBe(BigInt(time.wallMs) * 1_000_000n);
  advance(1.5);
  expect(clock.nowNs()).toBe(BigInt(1_700_000_000_000 + 8 * 3_600_000) * 1_000_000n + 1_500_000n);
});

test("a small correction of the wall clock does not make the time go back", () => {
  const { time, source } = createTestTime();
  const clock = createSystemClock(source);
  const before = clock.nowNs();
  time.wallMs -= 300;
  expect(clock.nowNs()).toBe(before + 1n);
});

test("when the wall clock is set back by an hour, the time follows it", () => {
  const { time, source } = createTestTime();
  const clock = createSystemClock(source);
  clock.nowNs();
  time.wallMs -= 3_600_000;
  expect(clock.nowNs()).toBe(BigInt(time.wallMs) * 1_000_000n);
});

test("the system clock differs by less than a second from Date, and advances", () => {
  vi.useRealTimers();
  const clock = createSystemClock();
  const offBy = clock.nowNs() - BigInt(Date.now()) * 1_000_000n;
  expect(Math.abs(Number(offBy))).toBeLessThan(1e9);
  expect(clock.nowNs()).toBeLessThan(clock.nowNs());
  expect(clock.monotonicMs()).toBeLessThanOrEqual(clock.monotonicMs());
});

test("a task runs once, when its delay is over", () => {
  const task = vi.fn();
  createSystemClock().after(1000, task);
  vi.advanceTimersByTime(999);
  expect(task).not.toHaveBeenCalled();
  vi.advanceTimersByTime(5000);
  expect(task).toHaveBeenCalledTimes(1);
});

test("a cancelled task does not run, and cancelling late is harmless", () => {
  const task = vi.fn();
  const cancel = createSystemClock().after(1000, task);
  cancel();
  vi.advanceTimersByTime(2000);
  expect(task).not.toHaveBeenCalled();
  cancel();
});

test("a delay can last for months, and can be cancelled before its end", () => {
  const day = 86_400_000;
  const clock = createSystemClock();
  const task = vi.fn();
  const cancelled = vi.fn();
  clock.after(60 * day, task);
  const cancel = clock.after(60 * day, cancelled);
  vi.advanceTimersByTime(59 * day);
  expect(task).not.toHaveBeenCalled();
  cancel();
  vi.advanceTimersByTime(day);
  expect(task).toHaveBeenCalledTimes(1);
  expect(cancelled).not.toHaveBeenCalled();
});

test("a negative delay runs the task soon, but not immediately", () => {
  const task = vi.fn();
  createSystemClock().after(-5, task);
  expect(task).not.toHaveBeenCalled();
  vi.advanceTimersByTime(0);
  expect(task).toHaveBeenCalledTimes(1);
});

/**
 * An event loop that runs its turns when the test says so, and a clock that only work moves
 * forward.
 */
function createLoop() {
  vi.useRealTimers();
  let nowMs = 0;
  const turns: (() => void)[] = [];
  const longest = { ms: 0, turns: 0 };
  const yieldToEventLoop = createYieldToEventLoop({
    monotonicMs: () => nowMs,
    nextTurn: (task) => void turns.push(task),
  });
  /** Resolves when all promises that need no turn have been handled. */
  const promisesHandled = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));
  return {
    yieldToEventLoop,
    longest,
    async work(parts: number, partMs: number): Promise<void> {
      for (let part = 0; part < parts; part++) {
        await yieldToEventLoop();
        nowMs += partMs;
      }
    },
    /** Runs turns until none is requested, and records the longest one. */
    async run(): Promise<void> {
      let startMs = 0;
      for (;;) {
        await promisesHandled();
        longest.ms = Math.max(longest.ms, nowMs - startMs);
        startMs = nowMs;
        const next = turns.shift();
        if (next === undefined) return;
        longest.turns++;
        next();
      }
    },
  };
}

test("a long task ends its turn after every slice", async () => {
  const loop = createLoop();
  const work = loop.work(1000, 1);
  await loop.run();
  await work;
  expect(loop.longest.ms).toBe(8);
  expect(loop.longest.turns).toBe(125);
});

test("any number of long tasks share one slice in each turn", async () => {
  for (const workers of [2, 10, 100]) {
    const loop = createLoop();
    const all = Promise.all(Array.from({ length: workers }, () => loop.work(20, 3)));
    await loop.run();
    await all;
    // A part that has begun cannot be interrupted.
    expect(loop.longest.ms).toBeLessThanOrEqual(8 + 3);
  }
});

test("all tasks get their parts in the order in which they asked", async () => {
  const loop = createLoop();
  const done: string[] = [];
  const names = ["alice", "bob", "carol"];
  const all = Promise.all(names.map((name) => loop.work(5, 3).then(() => done.push(name))));
  await loop.run();
  await all;
  expect(done).toEqual(names);
  expect(loop.longest.ms).toBe(9);
});

test("a short task does not wait for another turn", async () => {
  const loop = createLoop();
  await loop.work(7, 1);
  expect(loop.longest.turns).toBe(0);
});

test("a slice begins anew after a pause", async () => {
  const loop = createLoop();
  await loop.work(1, 20);
  await loop.run();
  await loop.work(1, 20);
  expect(loop.longest.turns).toBe(1);
});
