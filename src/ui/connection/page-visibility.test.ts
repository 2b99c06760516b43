import { createRoot } from "solid-js";
import { expect, test, vi } from "vitest";
import type { NaraClient } from "./nara-client.ts";
import { type Absence, createTakeOver, watchHiddenTime } from "./page-visibility.ts";

test("an absence is reported if the page was hidden for five minutes or more", () => {
  const page = Object.assign(new EventTarget(), {
    visibilityState: "visible" as DocumentVisibilityState,
  });
  const absences: Absence[] = [];
  let nowMs = 0;
  createRoot(() =>
    watchHiddenTime(
      page,
      (absence) => absences.push(absence),
      () => nowMs,
    ),
  );
  for (const hiddenMs of [299_000, 300_000]) {
    page.visibilityState = "hidden";
    page.dispatchEvent(new Event("visibilitychange"));
    nowMs += hiddenMs;
    page.visibilityState = "visible";
    page.dispatchEvent(new Event("visibilitychange"));
  }
  expect(absences).toEqual([{ leftAtMs: 299_000, returnedAtMs: 599_000 }]);
});

type Host = ReturnType<NaraClient["host"]>;
const running: Host = { status: "running" };
const replaced: Host = { status: "on-other-device", name: "alice", isSyncOff: false };

function openPage(first: Host) {
  let host = first;
  const page = Object.assign(new EventTarget(), {
    visibilityState: "visible" as DocumentVisibilityState,
  });
  const request = vi.fn();
  let nowMs = 0;
  const check = createTakeOver({ host: () => host, request, nowMs: () => nowMs }, page as Document);
  check();
  const setHost = (next: Host): void => {
    host = next;
    check();
  };
  const resumeAfterAnHour = (): void => {
    for (const state of ["hidden", "visible"] as const) {
      nowMs += 3_600_000;
      page.visibilityState = state;
      page.dispatchEvent(new Event("visibilitychange"));
    }
  };
  return { request, setHost, resumeAfterAnHour };
}

test("a freshly loaded page takes the nara over from another device", () => {
  expect(openPage(replaced).request).toHaveBeenCalledWith("useHere", []);
});

test("an open page yields to another device, and takes over when it is resumed", () => {
  const { request, setHost, resumeAfterAnHour } = openPage(running);
  setHost(replaced);
  expect(request).not.toHaveBeenCalled();
  resumeAfterAnHour();
  expect(request).toHaveBeenCalledOnce();
});

test("a phone that learns of another device only after resuming takes over once", () => {
  const { request, setHost, resumeAfterAnHour } = openPage(running);
  resumeAfterAnHour();
  for (const host of [replaced, running, replaced]) setHost(host);
  expect(request).toHaveBeenCalledOnce();
});
