import { createRoot } from "solid-js";
import { expect, test } from "vitest";
import { type Absence, watchHiddenTime } from "./page-visibility.ts";

test("a person was away if the page was hidden for five minutes or more", () => {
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
