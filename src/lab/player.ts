/**
 * Plays a recording in real time.
 *
 * Commands, frames and short slices of simulation share one serial queue, so a command never waits
 * long and never sees a run in motion. Real time decides only where a slice ends, which cannot
 * change a run. While time stands still, nothing is scheduled.
 */

import pLimit from "p-limit";
import { clamp } from "../nara/base/clamp.ts";
import type { Clock } from "../nara/base/ports.ts";
import { err, errorMessage, ok } from "../nara/base/result.ts";
import type { LabFrame, Playback, PlayerApi } from "./contract/player-api.ts";
import {
  type CastName,
  eventActions,
  type LabAction,
  type LabScript,
  labLimits,
} from "./contract/script.ts";
import type { LabFocus, SentMessage } from "./contract/snapshot.ts";
import { experiments } from "./experiments/experiments.ts";
import { createInspection } from "./inspection.ts";
import { encodeLink, type LabLink, parseLink } from "./link.ts";
import { createRecording, type Recording } from "./recording.ts";
import { createRun, type LabRun } from "./run/run.ts";
import { openingMs } from "./run/scenario.ts";

export interface PlayerDeps {
  /** The real clock. */
  readonly clock: Omit<Clock, "nowNs">;
  readonly build: number;
  /** Backpressure: the next frame is not built until the returned promise has resolved. */
  onFrame(frame: LabFrame): Promise<void> | void;
  /** Reports an error that no frame can show. */
  onError(error: unknown): void;
}

const defaultSpeed = 3;
const chaosSpeed = 30;
/** Free play skips the greetings. Unlike other replays, this one does not end in a pause. */
const opening: Playback = { state: "replaying", toMs: openingMs };
/** A frame's traffic is limited by kind, so that frequent messages do not displace rare ones. */
const messagesPerKind = 24;
const realTime = {
  sliceMs: 10,
  /** The wait after the run has caught up with real time. */
  idleMs: 50,
  frameMs: 100,
  /** A longer delay is never made up for. */
  maxLagMs: 200,
};
const virtualTime = {
  /** Timers that are this close together run without a look at the real clock. */
  strideMs: 20,
  /** Ends a step on a silent network. */
  maxStepMs: 60_000,
};

export function createPlayer({ clock, build, onFrame, onError }: PlayerDeps): PlayerApi {
  const queue = pLimit(1);
  const traffic = new Map<string, SentMessage[]>();
  const readInspected = createInspection(clock, () => isMoving() || requestFrame());
  let recording: Recording | undefined;
  let playback: Playback = { state: "paused" };
  let speed = defaultSpeed;
  let focus: LabFocus = {};
  let inspected: CastName | undefined;
  let isVisible = true;
  /** The real time to which the run's present corresponds. */
  let pacedToMs = 0;
  let nextFrameMs = 0;

  const isMoving = (): boolean => isVisible && ["playing", "replaying"].includes(playback.state);

  function loaded(): Recording {
    if (recording === undefined) throw new Error("The lab has no run yet.");
    return recording;
  }

  /** Plays or pauses, unless the run cannot continue. */
  function enter(state: "playing" | "paused"): void {
    if (playback.state === "failed") return;
    playback = { state: loaded().hasReached(labLimits.maxDurationMs) ? "ended" : state };
    pacedToMs = clock.monotonicMs();
  }

  /** Plays free play and the running steps of an experiment, and pauses between the steps. */
  function followGuide(): void {
    const guide = loaded().run().guide();
    speed = guide?.speed ?? defaultSpeed;
    enter(guide === undefined || guide.phase === "running" ? "playing" : "paused");
  }

  function createWatchedRun(setup: Omit<LabScript, "actions">): LabRun {
    const run = createRun(setup);
    traffic.clear();
    run.onMessage((sent) => {
      const sample = traffic.get(sent.message.kind) ?? [];
      if (playback.state !== "replaying" && sample.length < messagesPerKind)
        traffic.set(sent.message.kind, [...sample, sent]);
    });
    return run;
  }

  async function load(script: LabScript, link?: LabLink): Promise<void> {
    recording = await createRecording(script, createWatchedRun, link);
    focus = link?.focus ?? {};
    speed = defaultSpeed;
    playback = link ? { state: "replaying", toMs: link.atMs } : { state: "paused" };
    if (link === undefined) followGuide();
  }

  /** Advances from timer to timer until `isDone`, `toMs`, or a change of the guide's state. */
  async function advance(toMs: number, strideMs: number, isDone: () => boolean): Promise<void> {
    const { run, hasReached, proceed, state } = loaded();
    const [firstGuide, firstVerdict] = [run().guide(), state().verdict];
    while (!hasReached(Math.min(toMs, labLimits.maxDurationMs)) && !isDone()) {
      await proceed(Math.min(toMs, Math.max(run().nextDueMs() ?? toMs, run().nowMs() + strideMs)));
      if (state().verdict === "damaged" && firstVerdict !== "damaged") return enter("paused");
      if (playback.state !== "replaying" && run().guide() !== firstGuide) return followGuide();
    }
  }

  /** Simulates for one slice, and returns whether the run has caught up with real time. */
  async function playSlice(): Promise<boolean> {
    if (!isMoving()) return false;
    const { run, hasReached } = loaded();
    const [startMs, fromMs] = [clock.monotonicMs(), run().nowMs()];
    const lagMs = clamp(startMs - pacedToMs, Number.EPSILON, realTime.maxLagMs);
    const slicePlayback = playback;
    const toMs =
      playback.state === "replaying" ? playback.toMs : fromMs + Math.floor(lagMs * speed);
    await advance(
      toMs,
      virtualTime.strideMs,
      () => clock.monotonicMs() > startMs + realTime.sliceMs,
    );
    if (playback !== slicePlayback) return false;
    pacedToMs = startMs - lagMs + (run().nowMs() - fromMs) / speed;
    if (hasReached(playback.state === "replaying" ? toMs : labLimits.maxDurationMs)) {
      speed = run().guide()?.speed ?? speed;
      enter(playback === opening ? "playing" : "paused");
    }
    return hasReached(toMs);
  }

  function buildFrame(): LabFrame {
    const { run, state } = loaded();
    const frame = {
      ...run().snapshot(focus),
      ...state(),
      playback,
      speed,
      traffic: [...traffic.values()].flat(),
      inspected: readInspected(run(), inspected),
    };
    traffic.clear();
    return frame;
  }

  /** Ends a run that has thrown. Its link still works, as do going back and starting anew. */
  function fail(error: unknown): void {
    playback = { state: "failed", error: errorMessage(error) };
    if (recording === undefined) onError(error);
  }

  const requestFrame = coalesce(async () => {
    if (recording !== undefined) await onFrame(await queue(buildFrame));
  }, onError);

  const runLoop = coalesce(async () => {
    while (isMoving()) {
      const hasCaughtUp = await queue(() => playSlice().catch(fail));
      if (!isMoving()) return requestFrame();
      if (clock.monotonicMs() >= nextFrameMs) {
        nextFrameMs = clock.monotonicMs() + realTime.frameMs;
        requestFrame();
      }
      if (hasCaughtUp) await new Promise<void>((resolve) => clock.after(realTime.idleMs, resolve));
      else await clock.yieldToEventLoop();
    }
  }, onError);

  /** Queues a change of the player's state, and reports the result in a frame. */
  const command =
    <Input extends unknown[], Output>(change: (...input: Input) => Output | Promise<Output>) =>
    (...input: Input): Promise<Output> =>
      queue(async () => {
        try {
          return await change(...input);
        } catch (error) {
          fail(error);
          throw error;
        } finally {
          requestFrame();
          runLoop();
        }
      });

  return {
    start: command(async ({ seed, naraCount }) => {
      await load({ seed, naraCount, scenario: "freePlay", actions: [] });
      playback = opening;
    }),
    startExperiment: command((experiment) => {
      const { seed, naraCount } = experiments[experiment];
      return load({ seed, naraCount, scenario: experiment, actions: [] });
    }),
    open: command(async (fragment) => {
      const link = await parseLink(fragment, build);
      if (!link.ok) return link;
      if (link.value.build !== build) return err("outdated" as const);
      return ok(await load(link.value.script, link.value));
    }),
    link: () => queue(() => encodeLink({ build, ...loaded().moment(), focus })),
    play: command(() => enter("playing")),
    pause: command(() => enter("paused")),
    step: command(async () => {
      enter("paused");
      if (playback.state !== "paused") return;
      traffic.clear();
      await advance(loaded().run().nowMs() + virtualTime.maxStepMs, 1, () => traffic.size > 0);
      enter("paused");
    }),
    setSpeed: command((newSpeed) => {
      speed = newSpeed;
      pacedToMs = clock.monotonicMs();
    }),
    seek: command(async (ms) => {
      const { run, state, rewind } = loaded();
      const toMs = clamp(Math.round(ms), 0, state().endMs);
      const mustRewind = toMs < run().nowMs() || playback.state === "failed";
      playback = { state: "replaying", toMs };
      if (mustRewind) await rewind();
    }),
    act: command(async (action) => {
      if (playback.state === "replaying") return err("replaying" as const);
      if (playback.state === "failed") return err("notApplicable" as const);
      const { run, record, moment } = loaded();
      const guide = run().guide();
      const result = await record(action);
      // The page may send an action again before a frame has shown its effect.
      if (!result.ok && result.error === "notApplicable" && endsWith(moment().script, action))
        return ok(undefined);
      if (result.ok && eventActions.includes(action.type)) focus = { ...focus, event: undefined };
      if (result.ok && action.type === "chaos") {
        focus = { event: null };
        speed = Math.max(speed, chaosSpeed);
        enter("playing");
      }
      if (run().guide() === guide) return result;
      if (run().guide()?.phase === "running") {
        // The step's text refers to the default focus.
        focus = {};
        followGuide();
      } else {
        // The user has left the experiment, so nothing would end its fast-forward or its pause.
        speed = Math.min(speed, defaultSpeed);
        if (guide?.phase === "ready") enter("playing");
      }
      return result;
    }),
    focus: command((change) => {
      focus = { ...focus, ...change };
    }),
    inspect: command((name) => {
      inspected = name;
    }),
    query: (name, commandName, input) =>
      queue(() => loaded().run().query(name, commandName, input)),
    setVisible: command((isNowVisible) => {
      isVisible = isNowVisible;
      pacedToMs = clock.monotonicMs();
    }),
  };
}

const endsWith = ({ actions }: LabScript, action: LabAction): boolean =>
  JSON.stringify(actions.at(-1)?.action) === JSON.stringify(action);

/** Returns a trigger for `task`. Any number of calls while the task runs make it run once more. */
function coalesce(task: () => Promise<void>, onError: (error: unknown) => void): () => void {
  const queue = pLimit(1);
  return () => {
    if (queue.pendingCount === 0) queue(task).catch(onError);
  };
}
