import { createRoot } from "solid-js";
import { expect, test } from "vitest";
import { sampleView } from "../../../testing/sample-view.ts";
import { type Absence, watchHiddenTime } from "./absence.ts";

const minuteMs = 60_000;

/** A page that a person can hide for some minutes. */
function openPage() {
  const page = Object.assign(new EventTarget(), {
    visibilityState: "visible" as DocumentVisibilityState,
  });
  let nowMs = 1e12;
  const client = {
    host: () => ({ status: "running", village: "" }) as const,
    view: sampleView(3, nowMs),
  };
  const absences: Absence[] = [];
  createRoot(() =>
    watchHiddenTime(
      page,
      client,
      (absence) => absences.push(absence),
      () => nowMs,
    ),
  );
  const show = (state: DocumentVisibilityState): void => {
    page.visibilityState = state;
    page.dispatchEvent(new Event("visibilitychange"));
  };
  const hideFor = (minutes: number): void => {
    show("hidden");
    nowMs += minutes * minuteMs;
    show("visible");
  };
  return { absences, hideFor };
}

test("a page that was hidden for five minutes counts as an absence, a shorter time does not", () => {
  const { absences, hideFor } = openPage();
  hideFor(4);
  expect(absences).toEqual([]);
  hideFor(5);
  const fromMs = 1e12 + 4 * minuteMs;
  const toMs = fromMs + 5 * minuteMs;
  expect(absences).toMatchObject([{ hidden: { fromMs, toMs }, returnedAtMs: toMs }]);
  expect(absences[0]?.hidden?.before).toHaveLength(3);
});
