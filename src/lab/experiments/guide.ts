/**
 * The state machine that leads a run through an experiment. A text reports what the previous step's
 * condition has verified. The guide gives up when that no longer follows from the experiment alone.
 */
import type { ExperimentId, LabAction } from "../contract/script.ts";
import type { GuideState, RunSnapshot } from "../contract/snapshot.ts";
import { experiments } from "./experiments.ts";

export interface Guide {
  /** Returns the same object until the state changes. */
  state(): GuideState;
  /** Starts the step that is ready, if any, and returns the actions that the run must perform. */
  startStep(nowMs: number): readonly LabAction[] | undefined;
  /** Returns whether the step that is ready consists of exactly this action. */
  expects(action: LabAction): boolean;
  /** Checks a running step's condition. Call this every virtual second, with the default focus. */
  check(snapshot: () => RunSnapshot): void;
  /** Call this when the user has performed an action of their own. */
  abandon(): void;
}

/**
 * How long the user watches a step, at its speed, before the guide gives up. A step can miss its
 * moment, for example if the user has let a rumour grow too old for zines.
 */
const stepTimeoutMs = 30_000;

export function createGuide(experiment: ExperimentId): Guide {
  const { steps, subject, topic } = experiments[experiment];
  const { speed } = steps[0];
  let state: GuideState = {
    experiment,
    step: 0,
    phase: "running",
    speed,
    subject,
    topic,
    messages: [],
    figures: [],
  };
  let startedAtMs = 0;

  const abandon = (): void => {
    if (state.phase === "ready" || state.phase === "running")
      state = { ...state, phase: "abandoned" };
  };

  return {
    state: () => state,
    abandon,
    expects(action) {
      const [expected, ...others] =
        state.phase === "ready" ? (steps[state.step]?.actions ?? []) : [];
      // A list of keys fixes their order, which may differ between a live action and a link.
      const toJson = (value: unknown) => JSON.stringify(value, Object.keys(action));
      return others.length === 0 && toJson(expected) === toJson(action);
    },
    startStep(nowMs) {
      const step = steps[state.step];
      if (state.phase !== "ready" || step === undefined) return undefined;
      startedAtMs = nowMs;
      state = { ...state, messages: [], ...step.shows, phase: "running" };
      return step.actions;
    },
    check(snapshot) {
      const [step, next] = steps.slice(state.step);
      if (state.phase !== "running" || step === undefined) return;
      const run = snapshot();
      if (step.until(run)) {
        const figures = step.figures?.(run) ?? [];
        const phase = next === undefined ? "finished" : "ready";
        state = { ...state, step: state.step + 1, phase, speed: (next ?? step).speed, figures };
      } else if (run.nowMs - startedAtMs >= stepTimeoutMs * step.speed) {
        abandon();
      }
    },
  };
}
