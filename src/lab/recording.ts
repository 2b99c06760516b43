/**
 * A script and a run that follows it, without any notion of real time. Live and replayed actions
 * take the same path, so a replay cannot differ from the original. Calls must not overlap.
 */
import { err, ok, type Result } from "../nara/base/result.ts";
import type { LabActionError, LabFrame } from "./contract/player-api.ts";
import { type LabAction, type LabScript, labLimits } from "./contract/script.ts";
import type { LabLink } from "./link.ts";
import type { LabRun } from "./run/run.ts";

export interface Recording {
  /** Returns the current run, which `rewind` replaces. */
  run(): LabRun;
  state(): Pick<LabFrame, "script" | "endMs" | "verdict">;
  /** Returns what a link needs to reproduce the present. */
  moment(): Pick<LabLink, "script" | "atMs" | "checksum">;
  /** Whether the run has reached a time, and performed the actions up to that time. */
  hasReached(ms: number): boolean;
  /** Performs the next action if it is due. Otherwise, advances towards `toMs`, but not past it. */
  proceed(toMs: number): Promise<void>;
  /** Performs a new action, which replaces the script's future. */
  record(action: LabAction): Promise<Result<void, LabActionError>>;
  rewind(): Promise<void>;
}

/** @param link the moment at which the run is compared with a checksum */
export async function createRecording(
  { actions, ...setup }: LabScript,
  createRun: (setup: Omit<LabScript, "actions">) => LabRun,
  link?: Pick<LabLink, "atMs" | "checksum">,
): Promise<Recording> {
  let run: LabRun;
  let performed = 0;
  let endMs = link?.atMs ?? 0;
  let unverified = link;
  let verdict: LabFrame["verdict"];

  const nextActionMs = (): number => actions[performed]?.atMs ?? Infinity;
  const hasReached = (ms: number): boolean => run.nowMs() >= ms && nextActionMs() > ms;

  async function advanceTo(ms: number): Promise<void> {
    await run.advanceTo(ms);
    endMs = Math.max(endMs, run.nowMs());
    if (unverified === undefined || !hasReached(unverified.atMs)) return;
    verdict = run.checksum() === unverified.checksum ? "reproduced" : "diverged";
    unverified = undefined;
  }

  /** An action that throws counts as performed, so that a link reproduces the failure. */
  async function perform(action: LabAction, onPerformed?: () => void) {
    let result: Result<void, LabActionError> = ok(undefined);
    try {
      result = await run.apply(action);
    } finally {
      if (result.ok) {
        onPerformed?.();
        performed += 1;
      }
    }
    // The action may complete the moment of a link.
    if (result.ok) await advanceTo(run.nowMs());
    return result;
  }

  function discardFuture(newVerdict?: "damaged"): void {
    actions = actions.slice(0, performed);
    endMs = run.nowMs();
    unverified = undefined;
    verdict = newVerdict;
  }

  function rewind(): Promise<void> {
    run = createRun(setup);
    performed = 0;
    return advanceTo(0);
  }

  await rewind();
  return {
    run: () => run,
    state: () => ({ script: { ...setup, actions }, endMs, verdict }),
    moment: () => ({
      script: { ...setup, actions: actions.slice(0, performed) },
      // A run that has thrown may stand between two milliseconds.
      atMs: Math.ceil(run.nowMs()),
      checksum: run.checksum(),
    }),
    hasReached,
    rewind,
    async proceed(toMs) {
      const next = actions[performed];
      if (next === undefined || next.atMs > run.nowMs())
        await advanceTo(
          Math.min(toMs, nextActionMs(), unverified?.atMs ?? labLimits.maxDurationMs),
        );
      else if (!(await perform(next.action)).ok) discardFuture("damaged");
    },
    async record(action) {
      if (performed >= labLimits.maxActions) return err("tooManyActions");
      return perform(action, () => {
        discardFuture();
        actions.push({ atMs: run.nowMs(), action });
      });
    },
  };
}
