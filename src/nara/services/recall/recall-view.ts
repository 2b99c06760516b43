/** What the recall service tells pages: the part `memory` of the view, and the results of its commands. */
import type { EventKindName } from "../../events/sync-event.ts";
import type { MemoryMode } from "../../identity/host.ts";
import type { OnlineState } from "../../identity/looks.ts";
import type { ForgetReason } from "../../ledger/ledger-types.ts";
import type { Friends } from "../../projections/projections.ts";
import type { TimelineNote } from "../../runtime/service.ts";
import type { IntakeSource } from "../../trust/gate.ts";
import type { CloutPlace } from "../own-clout/own-clout-view.ts";

/** The kind of an event, or what else a line of the timeline is about. */
export type TimelineKind = EventKindName | TimelineNote["kind"] | "plaza" | "key-conflict";

/** One line of the timeline (docs/reference/protocol/ui-and-api.md §b, event table). */
export interface TimelineEntry {
  readonly id: string;
  readonly kind: TimelineKind;
  readonly atMs: number;
  readonly icon: string;
  readonly text: string;
  readonly detail: string;
  /** The nara that the line is about, for its link and colour; "" for none. */
  readonly about: string;
  /** False for hearsay: an event that its author did not sign. */
  readonly signed: boolean;
  /** Whether the line tells an event. Other lines are never in the nara's memory. */
  readonly isEvent: boolean;
  /** Whether my nara did it, or it happened to my nara. */
  readonly isMine: boolean;
  /** What happened exactly, for kinds that tell different things: "tease", "restart", "MISSING". */
  readonly action?: string;
  /** The nara that did it or noticed it. Only events have it. */
  readonly actor?: string;
  /** The nara to which it was done. Only events have it. */
  readonly target?: string;
  /** Only teases have it: the nara teased by itself, and its person did not ask for it. */
  readonly isOwnIdea?: boolean;
  /** Only games have it: my nara has begun the game, so its owner has chosen the hand. */
  readonly isChallenger?: boolean;
  /** Only checkpoints have it: how long the voters say that the nara was awake in total. */
  readonly uptimeS?: number;
}

/** How many events the nara remembers, and how many it has forgotten since its start. */
export interface MemoryView {
  readonly mode: MemoryMode;
  /** Largest number of events. */
  readonly capacity: number;
  readonly held: number;
  /** Number of events that their author has not signed. Other naras vouch for them. */
  readonly hearsay: number;
  /** Kinds with remembered or forgotten events, in alphabetical order. */
  readonly kinds: readonly MemoryOfKind[];
}

export interface MemoryOfKind {
  /** Name of the kind. */
  readonly kind: EventKindName;
  readonly held: number;
  /** Reasons with a count of 0 are missing. */
  readonly forgotten: { readonly [Reason in LossReason]?: number };
}

/** Nothing is lost if a newer or better proven event says the same. */
export type LossReason = Exclude<ForgetReason, "ping_retention" | "replaced">;

/** A search in the memory. */
export interface MemoryQuery {
  /** Names of kinds. An empty list means all. */
  readonly kinds: readonly string[];
  /** A part of the name of the actor, the target or the emitter; "" for all naras. */
  readonly name: string;
  /** A part of the text of the event, in any case; "" for all texts. */
  readonly words: string;
  /** The keys of the page's jokes that contain `words`. The nara does not have the texts of jokes. */
  readonly jokeKeys?: readonly string[] | undefined;
  /** The cursor of the page before; "" for the first page. */
  readonly cursor: string;
  /** Largest number of lines. */
  readonly limit: number;
}

/** One event, and everything that the nara knows about it. */
export interface EventView extends TimelineEntry {
  /** The nara that signed it; "" if it is unsigned, or a checkpoint. */
  readonly author: string;
  /** Naras that vouch for an unsigned event. */
  readonly vouchers: readonly string[];
  /** How it arrived. Undefined if the nara has forgotten it. */
  readonly arrival: ShownArrival | undefined;
  /** What the nara believes because of it. */
  readonly effects: readonly EventEffect[];
  /** JSON, as naras send it. */
  readonly source: string;
}

/** `own`: the nara has said it itself. */
export type ShownArrival = IntakeSource | { readonly path: "own" };

export interface EventEffect extends Pick<ReasonView, "value"> {
  readonly about: string;
  readonly belief: Belief;
}

export interface MemoryPage {
  /** The newest first, by the time in the events. */
  readonly entries: readonly TimelineEntry[];
  /** The cursor for the next page; "" if there are no older events. */
  readonly cursor: string;
  /** Number of matching events on all pages. */
  readonly total: number;
}

/** How far away a neighbour is. */
export interface DistanceView {
  readonly name: string;
  /** The usual round trip, in ms. */
  readonly rttMs: number;
  /** It was not measured, but follows from the places of both on the map of round trips. */
  readonly isEstimated: boolean;
  /** Its direction on that map, in radians; 0 if its place is unknown. */
  readonly direction: number;
}

/** What my nara and another one have done together. */
export interface AcquaintanceView {
  /** The earliest remembered event in which both appear, except reports; 0 if there is none. */
  readonly sinceMs: number;
  /** Remembered teases between the two. */
  readonly teases: { readonly byMe: number; readonly ofMe: number };
  /** Postcards of my nara that it has passed on. */
  readonly postcardsPassedOn: number;
  /** What it thinks of my nara, in points of clout: its answer, or a guess; 0 if that is unknown. */
  readonly opinionOfMe: number;
}

/** How a nara lives, my own or another one. */
export interface LifeView {
  /** The nara that teases it most, and the one that it teases most. Not for a tie or a single tease. */
  readonly bestFriends: Friends;
  /** Its place on the ladder of clout; 0 if it has no clout. */
  readonly place: number;
  /** When it was online in the last days, the oldest first. */
  readonly online: readonly OnlinePeriod[];
}

export interface OnlinePeriod {
  readonly fromMs: number;
  /** Undefined if it is still online. */
  readonly toMs: number | undefined;
}

/** How popular all naras are. */
export interface CloutView {
  /** This nara, its online neighbours, and all others with clout; the highest first. */
  readonly steps: readonly CloutStep[];
  /** What online neighbours think of this nara, the highest first. */
  readonly opinionsOfMe: readonly CloutOpinion[];
}

/** What one neighbour thinks of a nara. */
export interface CloutOpinion {
  /** The name of the neighbour. */
  readonly name: string;
  readonly points: number;
  /** The neighbour has not answered. */
  readonly isGuess: boolean;
}

export interface CloutStep extends CloutPlace {
  /** What changed `points` most. */
  readonly changes: readonly CloutChange[];
}

/** One or several events with the same text that changed the clout of a nara. */
export interface CloutChange {
  /** The id of the latest event. */
  readonly id: string;
  readonly text: string;
  /** The naras in the text. */
  readonly names: readonly string[];
  readonly points: number;
  /** The points depend on whether this nara likes it. */
  readonly isMatterOfTaste: boolean;
}

/** The beliefs about a nara that can be explained. */
export type Belief = "online" | "start-time" | "restarts" | "last-restart" | "uptime" | "clout";

/** What the nara believes about another one, and the events behind it. */
export interface BeliefView {
  readonly belief: Belief;
  /**
   * Unix seconds for times, seconds for uptime, points for clout, a count for restarts; 0 if it is
   * unknown. For "online", 1 means online.
   */
  readonly value: number;
  /** For "online", the state. "" for all other beliefs. */
  readonly online: OnlineState;
  /** The value before the latest events, and who says so. Undefined for clout, and if nobody knows the past. */
  readonly summary:
    | {
        readonly source: "own" | "guides" | "reports";
        readonly value: number;
        readonly untilMs: number;
      }
    | undefined;
  /** The newest first. At most {@link maxReasonsShown}. */
  readonly reasons: readonly ReasonView[];
  /** Number of events behind it, also those that are not shown. */
  readonly total: number;
}

/** Largest number of events that a page gets for one belief. */
export const maxReasonsShown = 60;

export interface ReasonView extends TimelineEntry {
  /** The points of clout that it adds, or the figure of the life after it. Undefined if the summary contains it. */
  readonly value: number | undefined;
}
