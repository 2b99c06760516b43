/** The state of a run as plain data, including what no single nara can see. */

import type { TracedEvent } from "../../app/view/trace-view.ts";
import type { NeighbourView } from "../../app/view/view.ts";
import type { DropReason } from "../../nara/base/drops.ts";
import type { ErrorsOf } from "../../nara/base/failure.ts";
import type { TracedMessage } from "../../nara/base/tracer.ts";
import type { MemoryTier } from "../../nara/ledger/eviction-tiers.ts";
import type { CommandsOf } from "../../nara/runtime/service-api.ts";
import type { TracedOrigin } from "../../nara/runtime/trace.ts";
import type { BallotError } from "../../nara/services/checkpoints/checkpoints-view.ts";
import type { ProtocolService } from "../../nara/services/service-list.ts";
import type { CreatureAppearance } from "../../shared/creature/drawing.ts";
import type { CastName, ExperimentId, LabAction } from "./script.ts";

/** What the user looks at. It never affects the run. */
export interface LabFocus {
  /** The id of the followed event, or null for none. Default: the latest that an action has made. */
  readonly event?: string | null | undefined;
  /** The nara about which beliefs are compared. Default: the one that the latest action concerned. */
  readonly subject?: CastName | undefined;
}

export interface RunSnapshot {
  readonly nowMs: number;
  /** The Unix time of the naras at the start of the run. */
  readonly epochMs: number;
  readonly naras: readonly NaraTruth[];
  readonly network: NetworkTruth;
  /** Every partition and outage of the plaza. `untilMs` is absent while it lasts. */
  readonly disruptions: readonly {
    readonly type: "partition" | "plazaOff";
    readonly fromMs: number;
    readonly untilMs?: number;
  }[];
  /** The latest entries, newest first. */
  readonly journal: readonly JournalEntry[];
  /** Undefined if no event is followed, or if its history is not known. */
  readonly spread: EventSpread | undefined;
  readonly subject: CastName;
  /** What each running nara, other than the subject, believes about the subject. */
  readonly beliefs: readonly HeldBelief[];
  /** Undefined in free play. */
  readonly guide: GuideState | undefined;
  /** The latest chaos, if there has been any. */
  readonly chaos: ChaosState | undefined;
}

export interface ChaosState {
  /** When its last fault is repaired. */
  readonly healsAtMs: number;
  /** How many of the naras' beliefs about each other were right. Oldest first. */
  readonly scores: readonly {
    readonly atMs: number;
    readonly right: number;
    readonly total: number;
  }[];
}

/** A nara's ledger, in numbers of events. A tier without events may be absent. */
export interface MemoryTruth {
  readonly held: Partial<Record<MemoryTier, number>>;
  /** What the ledger has evicted for lack of space since the nara started. */
  readonly forgotten: Partial<Record<MemoryTier, number>>;
  /** The tier of the latest eviction, while the ledger is full. */
  readonly forgetting?: MemoryTier | undefined;
  /** The naras that have just helped to refill the ledger. */
  readonly remindedBy: readonly CastName[];
}

/** What is really the case for one nara. */
export interface NaraTruth {
  readonly name: CastName;
  readonly appearance: CreatureAppearance;
  readonly state: "running" | "stopped" | "crashed";
  /** When it entered that state. */
  readonly sinceMs: number;
  readonly restarts: number;
  readonly uptimeS: number;
  readonly heldEvents: number;
  readonly maxEvents: number;
  readonly memory: MemoryTruth;
  readonly note: string | undefined;
  /** The running naras that hold a copy of its stash. */
  readonly confidants: readonly CastName[];
}

export interface NetworkTruth {
  readonly isPlazaOn: boolean;
  readonly lossPercent: number;
  readonly latencyMs: number;
  /** The naras that are cut off from the others. Empty without a partition. */
  readonly separated: readonly CastName[];
}

/** A value is undefined if the holder has no belief about it. */
export interface HeldBelief {
  readonly holder: CastName;
  readonly online: NeighbourView["online"];
  readonly restarts: number | undefined;
  readonly uptimeS: number | undefined;
  readonly clout: number;
}

/** Naras notice a start or a stop with a delay, so an uptime is never exact. */
export const uptimeToleranceS = 60;

/** The history of one event in the whole network. */
export interface EventSpread {
  readonly event: TracedEvent;
  /** Oldest first. A nara's last entry is its current state. Without one, it has never heard. */
  readonly fates: readonly EventFate[];
}

export type EventFate = { readonly atMs: number; readonly nara: CastName } & (
  | ({ readonly type: "stored" } & EventRoute)
  | ({ readonly type: "ignored" | "rejected"; readonly reason: DropReason } & Pick<
      TracedEvent,
      "objection"
    > &
      EventRoute)
  | { readonly type: "forgotten"; readonly cause: "evicted" | "shutdown" }
  /** A newer event of its series has taken its place. */
  | { readonly type: "replaced" }
);

interface EventRoute {
  readonly path: TracedOrigin["path"];
  /** The nara that really delivered the event. */
  readonly from: CastName | undefined;
}

/** Something that is worth a line in the lab's log, apart from the followed event's fates. */
export type JournalEntry = { readonly key: string; readonly atMs: number } & JournalFact;

export type JournalFact =
  | { readonly type: "action"; readonly action: LabAction; readonly by: "user" | "chaos" }
  /** A nara has refused a command, or could not complete it. `error` is for the user. */
  | { readonly type: "failure"; readonly nara: CastName; readonly error: LabError }
  /** A nara has emitted an event that is neither routine nor a repeat. */
  | { readonly type: "event"; readonly nara: CastName; readonly event: TracedEvent }
  | { readonly type: "unreachable"; readonly nara: CastName; readonly peer: CastName };

/** A message that a nara has sent. `message.peer` is its recipient. */
export interface SentMessage {
  readonly from: CastName;
  readonly message: TracedMessage;
  /** True if the partition is in its way. */
  readonly isBlocked: boolean;
}

/** The questions on which beliefs can be compared. */
export type BeliefQuestion = Exclude<keyof HeldBelief, "holder">;

/** The one thing that the map and its panel show. */
export type Topic = BeliefQuestion | "spread" | "memory" | "stash";

/** The progress of an experiment. It is part of the run, so a replay restores it. */
export interface GuideState {
  readonly experiment: ExperimentId;
  /** The number of the current step, from 1. Step 0 is the warm-up, which needs no button. */
  readonly step: number;
  /**
   * `ready`: the step waits for its button. `running`: the button was pressed, and the step's
   * condition is not true yet. `finished`: the conclusion is shown. `abandoned`: the user has
   * interfered, or the condition has not come true, so the texts no longer apply.
   */
  readonly phase: "ready" | "running" | "finished" | "abandoned";
  /** The multiple of real time at which the step is best watched. */
  readonly speed: number;
  /** What the current text is about. */
  readonly topic: Topic;
  /** The kinds of messages that matter to the step, by their first word. */
  readonly messages: readonly string[];
  readonly subject: CastName;
  /** The measurements of the previous step, which the current text quotes. */
  readonly figures: readonly number[];
}

/** Why a command or a vote of a nara has failed. */
export type LabError = ErrorsOf<CommandsOf<ProtocolService>> | BallotError;
