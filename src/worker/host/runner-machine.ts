/**
 * Drives the nara runner through its states (runner-states.ts), and owns all of its resources.
 *
 * | resource | is released |
 * |---|---|
 * | timers and subscriptions | when their state is left, which aborts its signal |
 * | the nara | when any state but `running` is entered |
 * | the handover | when `on-other-device` is left |
 * | locks | after each queued task, unless the state names them, and never before the nara has stopped |
 *
 * All events are sent from one serial queue, except `start` and `stop`. A stop cannot wait, because
 * the worker may be terminated immediately.
 */

import type { Handover } from "../../app/device/handover.ts";
import type { Cancel, Clock, Log } from "../../nara/base/ports.ts";
import { waitAtMost } from "../../nara/base/retry.ts";
import type { Locks } from "../base/locks.ts";
import { createWorkQueue } from "../base/work-queue.ts";
import type { HostedNara } from "../hosted-nara/hosted-nara.ts";
import { nextState, type RunnerEvent, type RunnerState, type StopMode } from "./runner-states.ts";

export interface RunnerMachine {
  state(): RunnerState;
  /** Returns a signal that aborts when the current state is left. */
  signal(): AbortSignal;
  /**
   * Makes the transition synchronously. Resolves when the nara has stopped, if it had to, and the
   * machine has reached a state in which it waits.
   */
  send(event: RunnerEvent): Promise<void>;
  /** Runs a task after all earlier tasks. Resolves with undefined if the task throws. */
  enqueue<Output>(task: () => Promise<Output>): Promise<Output | undefined>;
  /** Acquires a lock without waiting, unless it is held already. Returns whether it is held. */
  tryLock(lock: string): Promise<boolean>;
  /** Acquires a lock as soon as it is free. Returns a function that cancels the wait. */
  waitForLock(lock: string, onAcquired: () => void): Cancel;
  /** Starts a nara, and takes responsibility for stopping it. */
  startNara(nara: HostedNara): void;
  /** Starts a handover, and takes responsibility for stopping it. */
  startHandover(handover: Handover): void;
  /** Sends `stop`. Resolves when the nara has stopped and the locks have been released. */
  stop(): Promise<void>;
}

interface MachineDeps {
  readonly clock: Clock;
  readonly log: Log;
  readonly locks: Locks;
}

interface MachineHooks {
  /** Does the work of a state. The resulting event is sent, unless `signal` has aborted. */
  perform(state: RunnerState, signal: AbortSignal): Promise<RunnerEvent | undefined>;
  onTransition(state: RunnerState): void;
}

/** Timeout for a nara to say chau and disconnect. */
const stopTimeoutMs = 3000;

export function createRunnerMachine(
  { clock, log, locks }: MachineDeps,
  hooks: MachineHooks,
): RunnerMachine {
  const queue = createWorkQueue((stack) => log({ level: "error", service: "host", text: stack }));
  const heldLocks = new Map<string, Cancel>();
  let state: RunnerState = { status: "stopped" };
  let stateScope = new AbortController();
  /** Stops the nara or the handover that has been started. */
  let stopStarted: ((stopMode: StopMode) => Promise<void>) | undefined;
  let naraStopped = Promise.resolve();

  const send = async (event: RunnerEvent): Promise<void> => {
    const next = nextState(state, event);
    if (next === state) return;
    state = next;
    // An internal transition: the state's work continues.
    if (event.type === "configured" || event.type === "reported") return hooks.onTransition(next);
    stateScope.abort();
    stateScope = new AbortController();
    const { signal } = stateScope;
    if (next.status !== "running") releaseNara("stopMode" in event ? event.stopMode : "chau");
    const work = hooks.perform(next, signal);
    hooks.onTransition(next);
    const [outcome] = await Promise.all([work, naraStopped]);
    if (outcome !== undefined && !signal.aborted) await send(outcome);
  };

  const releaseNara = (stopMode: StopMode): void => {
    if (stopStarted === undefined) return;
    naraStopped = stopStarted(stopMode).catch((error: unknown) =>
      log({ level: "error", service: "host", text: String(error) }),
    );
    stopStarted = undefined;
  };

  const releaseLocks = async (): Promise<void> => {
    const retained = "lock" in state ? state.lock : undefined;
    await naraStopped;
    for (const [lock, release] of heldLocks) {
      if (lock === retained) continue;
      heldLocks.delete(lock);
      release();
    }
  };

  return {
    state: () => state,
    signal: () => stateScope.signal,
    send,
    enqueue: (task) => queue.run(() => task().finally(releaseLocks)),
    async tryLock(lock) {
      const release = heldLocks.get(lock) ?? (await locks.tryAcquire(lock));
      if (release !== undefined) heldLocks.set(lock, release);
      return release !== undefined;
    },
    waitForLock: (lock, onAcquired) =>
      locks.acquire(lock, (release) => {
        heldLocks.set(lock, release);
        onAcquired();
      }),
    startNara(nara) {
      stopStarted = (stopMode) => stopNara(nara, stopMode, clock);
      nara.start();
    },
    startHandover(handover) {
      stopStarted = async () => void (await waitAtMost(clock, stopTimeoutMs, handover.stop()));
      handover.start();
    },
    async stop() {
      await Promise.all([send({ type: "stop" }), heldLocks.size > 0 && queue.run(releaseLocks)]);
    },
  };
}

async function stopNara(nara: HostedNara, stopMode: StopMode, clock: Clock): Promise<void> {
  if (stopMode === "by-caller") return;
  await waitAtMost(
    clock,
    stopTimeoutMs,
    stopMode === "chau" ? nara.stop() : nara.stopWithoutChau(),
  );
}
