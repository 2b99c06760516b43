/**
 * The types of the view: everything that a page shows about a nara. It is plain data that can be
 * copied between threads. Times are milliseconds of the wall clock (`…AtMs`). view-parts.ts
 * combines these types.
 */
import type { TeaseReason } from "../events/quips.ts";
import type { Aura, Barrio, CharacterId, OnlineState, Personality } from "../identity/looks.ts";

export type { DropCount } from "../base/drops.ts";
export type { Aura, Barrio, OnlineState, Personality } from "../identity/looks.ts";
export type { TransportChoice, TransportMode } from "../mesh/transport-mode.ts";
export type { PlazaView } from "../runtime/plaza-connection.ts";
export type {
  AnswerView,
  BallotOutcome,
  BallotView,
  BallotVoteView,
  CheckpointsView,
  CheckpointView,
  FiguresView,
  VoterView,
} from "../services/checkpoints/checkpoints-view.ts";
export type { MeshAbility, MeshView } from "../services/connectivity.ts";
export type {
  ConversationEntry,
  ConversationView,
  FriendGame,
  FriendsView,
  FriendView,
  GameEntry,
  InvitationView,
  MailState,
  MomentView,
  NaraCard,
  PostOfficeState,
} from "../services/friends/friends-view.ts";
export type { ZineCounts } from "../services/gossip/gossip.ts";
export type { RecoveryView } from "../services/history/history.ts";
export type { CloutOpinion, CloutStep, CloutView } from "../services/own-clout/clout-ladder.ts";
export type { OwnCloutView } from "../services/own-clout/own-clout.ts";
export type { Accountable } from "../services/postcards/chain.ts";
export type {
  CarriedPostcard,
  PostcardHome,
  PostcardHop,
  PostcardsView,
  PostcardUnderWay,
} from "../services/postcards/postcards-view.ts";
export type {
  AcquaintanceView,
  DistanceView,
  LifeView,
  OnlinePeriod,
} from "../services/recall/details.ts";
export type { TimelineEntry } from "../services/recall/event-entries.ts";
export type {
  Belief,
  BeliefView,
  EventView,
  ReasonView,
  ShownArrival,
} from "../services/recall/explanations.ts";
export type {
  LossReason,
  MemoryOfKind,
  MemoryPage,
  MemoryQuery,
  MemoryView,
} from "../services/recall/recall.ts";
export type { Score } from "../services/rock-paper-scissors/rock-paper-scissors.ts";
export type { StashView } from "../services/stash/stash.ts";
export type { SyncState, SyncView } from "../services/user-data/sync.ts";

/** What is needed to draw a nara, this one or another one. */
export interface NaraLooks {
  readonly name: string;
  /** Empty if unknown. */
  readonly id: string;
  readonly aura: Aura;
  readonly personality: Personality;
  readonly flair: string;
  readonly barrio: Barrio;
  readonly trend: string;
  readonly trendEmoji: string;
  /** 0–182. */
  readonly buzz: number;
  /** 0–100. */
  readonly chattiness: number;
}

export interface MeView extends NaraLooks {
  readonly gemstone: string;
  readonly publicKey: string;
  /** The soul was made for this name. */
  readonly bondValid: boolean;
  /** True for the first 120 s (docs/reference/protocol/presence-and-life.md §3). */
  readonly booting: boolean;
  readonly lastStartAtMs: number;
  readonly restarts: number;
  /** How many guides its relay has named. */
  readonly guideCount: number;
}

export interface NeighbourView extends NaraLooks {
  /** "" for none. For a resident with a character, it is the character's name. */
  readonly nickname: string;
  /** Only guides have one, so a stranger cannot claim it. */
  readonly character?: CharacterId | undefined;
  readonly publicKey: string;
  readonly online: OnlineState;
  /** 0 if it was never seen. */
  readonly lastSeenAtMs: number;
  readonly firstSeenAtMs: number;
  readonly lastRestartAtMs: number;
  readonly restarts: number;
  readonly version: string;
  readonly memoryMode: string;
  /** It has sent this nara a howdy since its start. */
  readonly greetedMe: boolean;
  /** When the owner may tease it again; 0 if the owner has not teased it. */
  readonly ownerMayTeaseAtMs: number;
  /** It is one of the up to eight residents that guide this nara (docs/explanation/trust-and-life.md). */
  readonly isGuide: boolean;
  /** How often somebody has used this name or id with another key. These messages were refused. */
  readonly keyConflicts: number;
}

/**
 * What the server tells about a nara to websites on which it is embedded, and to pages that have not
 * met it.
 */
export interface EmbeddedNara extends Omit<NaraLooks, "barrio" | "chattiness"> {
  /** Base64. Anybody can claim a name and an id, but not a key. */
  readonly publicKey: string;
  readonly isOnline: boolean;
  /** Null if unknown. */
  readonly lastAction: LastAction | null;
  /** The number of its village. Absent for the first one. */
  readonly village?: number | undefined;
}

/**
 * What a nara did, as facts. A frame plays them, and puts them into words of its language. The target of a tease
 * is "" unless it has a generated name.
 */
export type LastAction = { readonly atMs: number } & (
  | { readonly action: "hey-there" | "chau" | "wave" }
  | {
      readonly action: "tease";
      readonly reason: TeaseReason;
      readonly target: string;
      /** See `chosenQuip`. */
      readonly quipIndex: number;
    }
);
