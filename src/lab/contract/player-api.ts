/** What the lab's page can ask of the player in its worker, and what the player reports. */
import type { TraceBatch } from "../../app/view/trace-view.ts";
import type { NaraView } from "../../app/view/view-parts.ts";
import type { Failure } from "../../nara/base/failure.ts";
import type { Result } from "../../nara/base/result.ts";
import type { CastName, ExperimentId, LabAction, LabScript } from "./script.ts";
import type { LabFocus, RunSnapshot, SentMessage } from "./snapshot.ts";

/** Multiples of real time. */
export const speeds = [0.1, 1, 3, 10, 30, 100, Number.POSITIVE_INFINITY] as const;

export interface PlayerApi {
  /** Starts free play, and fast-forwards to its first rumour. */
  start(setup: Pick<LabScript, "seed" | "naraCount">): Promise<void>;
  startExperiment(experiment: ExperimentId): Promise<void>;
  /** Starts to replay a link's fragment, and pauses at its moment. An error changes nothing. */
  open(fragment: string): Promise<Result<void, LabLinkError>>;
  /** Returns the URL fragment, without "#", that reproduces this moment. */
  link(): Promise<string>;
  play(): Promise<void>;
  pause(): Promise<void>;
  /** Advances to the next message, and pauses. */
  step(): Promise<void>;
  setSpeed(speed: number): Promise<void>;
  /** Starts to move to a time up to `endMs`. Going back replays the run from its start. */
  seek(toMs: number): Promise<void>;
  /**
   * Performs an action now, and discards the actions that lay in the future. Repeating the last
   * action while its effect lasts does nothing.
   */
  act(action: LabAction): Promise<Result<void, LabActionError>>;
  /** Changes the given parts of the focus. */
  focus(change: LabFocus): Promise<void>;
  /** Chooses the nara whose own view and trace the frames include. */
  inspect(nara: CastName | undefined): Promise<void>;
  /** Runs a read-only command of a nara. A nara that is down answers with what it knew. */
  query(
    nara: CastName,
    command: string,
    input: readonly unknown[],
  ): Promise<Result<unknown, Failure>>;
  /** Time stands still while the page is hidden. */
  setVisible(isVisible: boolean): Promise<void>;
}

export type LabLinkError = "damaged" | "oversized" | "outdated";

/** Why an action was not performed. `notApplicable`: for example, its nara is not running. */
export type LabActionError = "notApplicable" | "tooManyActions" | "replaying";

export type Playback =
  /** `ended`: the run has reached its maximum duration. */
  | { readonly state: "playing" | "paused" | "ended" }
  | { readonly state: "replaying"; readonly toMs: number }
  | { readonly state: "failed"; readonly error: string };

/** The player reports a frame after each command, and about ten a second while time passes. */
export interface LabFrame extends RunSnapshot {
  readonly script: LabScript;
  readonly playback: Playback;
  readonly speed: number;
  /** The latest time that this script has reached. */
  readonly endMs: number;
  /**
   * Whether the replay of a link has matched its checksum. `damaged`: it stopped at an action that
   * was not applicable. Undefined without a link, before its moment, and after a new action.
   */
  readonly verdict: "reproduced" | "diverged" | "damaged" | undefined;
  /** A bounded sample of the messages since the previous frame. */
  readonly traffic: readonly SentMessage[];
  readonly inspected: InspectedNara | undefined;
}

/** The data for one nara's own Network page. */
export interface InspectedNara {
  /** Changes whenever the nara is another instance, as after a restart or a replay. */
  readonly key: string;
  readonly name: CastName;
  readonly view: Pick<
    NaraView,
    "me" | "neighbours" | "plaza" | "mesh" | "memory" | "checkpoints" | "postcards" | "stash"
  >;
  /** The batches since the previous frame. */
  readonly trace: readonly TraceBatch[];
}
