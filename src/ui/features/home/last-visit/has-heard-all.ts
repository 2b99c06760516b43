import type { MeshView, TimelineEntry } from "../../../../nara/view/view.ts";
import type { Absence } from "./absence.ts";

/** If no neighbour has answered for this time, no more answers are expected. */
const afterAnswerMs = 10_000;
/** A nara that stayed online asks nobody. */
const afterHidingMs = 20_000;
/** Without a mesh, nobody answers. */
const longestWaitMs = 90_000;

/** Whether no more news of the absence is expected, so that the note may say that there is none. */
export const hasHeardAll = (
  { returnedAtMs, hidden }: Absence,
  { caughtUpAtMs }: Pick<MeshView, "caughtUpAtMs">,
  nowMs: number,
): boolean => {
  if (caughtUpAtMs >= returnedAtMs) return nowMs - caughtUpAtMs >= afterAnswerMs;
  return nowMs - returnedAtMs >= (hidden === null ? longestWaitMs : afterHidingMs);
};

/** The events from before the return. Zines and the recovery also bring some, at any time. */
export const idsBefore = (
  timeline: readonly Pick<TimelineEntry, "id" | "atMs">[],
  returnedAtMs: number,
): readonly string[] => timeline.filter(({ atMs }) => atMs < returnedAtMs).map(({ id }) => id);
