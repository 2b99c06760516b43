import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { guardClicks } from "./click-guard.ts";

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

test("a window that was covered until the first click of a double-click ignores the second one", () => {
  const page = new EventTarget();
  let isReady = true;
  const stop = guardClicks(page as Window, (next) => {
    isReady = next;
  });
  expect(isReady).toBe(false);
  vi.advanceTimersByTime(1000);
  expect(isReady).toBe(true);
  page.dispatchEvent(new Event("focus"));
  expect(isReady).toBe(false);
  vi.advanceTimersByTime(999);
  expect(isReady).toBe(false);
  stop();
  vi.advanceTimersByTime(1000);
  expect(isReady).toBe(false);
});

test("the button stays inactive while the user keeps clicking or pressing keys", () => {
  const page = new EventTarget();
  let isReady = true;
  guardClicks(page as Window, (next) => {
    isReady = next;
  });
  for (const event of ["click", "keydown", "click", "click"]) {
    vi.advanceTimersByTime(600);
    page.dispatchEvent(new Event(event));
    expect(isReady).toBe(false);
  }
  vi.advanceTimersByTime(1000);
  page.dispatchEvent(new Event("click"));
  expect(isReady).toBe(true);
});
