import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { createSystemClock, createYieldToEventLoop } from "./clock.ts";

beforeEach(() => {
  vi.useFakeTimers();
});

afterEach(() => {
  vi.useRealTimers();
});

/** Creates a time source whose wall clock and monotonic clock the test controls. */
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

test("nowNs is strictly increasing, even within the same instant", () => {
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

test("after a system sleep that paused the monotonic clock, the time follows the wall clock", () => {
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

test("a task runs once, after its delay", () => {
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
 * Creates a fake event loop that the test runs turn by turn. Its clock advances only through
 * simulated work.
 */
function createLoop() {
  vi.useRealTimers();
  let nowMs = 0;
  const turns: (() => void)[] = [];
  const stats = { ms: 0, turns: 0 };
  const yieldToEventLoop = createYieldToEventLoop({
    monotonicMs: () => nowMs,
    nextTurn: (task) => void turns.push(task),
  });
  /** Resolves when the microtask queue is empty. */
  const flushMicrotasks = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));
  return {
    yieldToEventLoop,
    longest: stats,
    async work(steps: number, stepMs: number): Promise<void> {
      for (let step = 0; step < steps; step++) {
        await yieldToEventLoop();
        nowMs += stepMs;
      }
    },
    /** Runs turns until none is scheduled, and records their number and the longest duration. */
    async run(): Promise<void> {
      let startMs = 0;
      for (;;) {
        await flushMicrotasks();
        stats.ms = Math.max(stats.ms, nowMs - startMs);
        startMs = nowMs;
        const next = turns.shift();
        if (next === undefined) return;
        stats.turns++;
        next();
      }
    },
  };
}

test("a long task yields after each time slice", async () => {
  const loop = createLoop();
  const work = loop.work(1000, 1);
  await loop.run();
  await work;
  expect(loop.longest.ms).toBe(8);
  expect(loop.longest.turns).toBe(125);
});

test("concurrent tasks share one time slice per turn", async () => {
  for (const workers of [2, 10, 100]) {
    const loop = createLoop();
    const all = Promise.all(Array.from({ length: workers }, () => loop.work(20, 3)));
    await loop.run();
    await all;
    // A running step cannot be preempted, so it may overrun the slice.
    expect(loop.longest.ms).toBeLessThanOrEqual(8 + 3);
  }
});

test("tasks are resumed in FIFO order", async () => {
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

test("a new time slice starts after an idle period", async () => {
  const loop = createLoop();
  await loop.work(1, 20);
  await loop.run();
  await loop.work(1, 20);
  expect(loop.longest.turns).toBe(1);
});
