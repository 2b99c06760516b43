/**
 * The types of the view: everything that a page can show about a nara. The view is plain data, so
 * it can be sent between threads by structured clone. Fields named `…AtMs` are Unix milliseconds.
 * view-parts.ts combines these types into `NaraView`.
 */

import type { Appearance, Barrio, OnlineState } from "../../nara/base/appearance.ts";
import type { NaraName, TextBy } from "../../nara/base/authorship.ts";
import type { TeaseReason } from "../../nara/events/quips.ts";
import type { NaraKind } from "../../nara/identity/nara-kind.ts";
import type { Support } from "../../nara/neighbours/extensions.ts";
import type { CharacterId } from "../base/characters.ts";

export type {
  Appearance,
  Aura,
  Barrio,
  OnlineState,
  Personality,
} from "../../nara/base/appearance.ts";
export type { DropCount } from "../../nara/base/drops.ts";
export type { TransportChoice, TransportMode } from "../../nara/mesh/transport-mode.ts";
export type { PlazaView } from "../../nara/runtime/plaza-connection.ts";
export type {
  BallotOutcome,
  BallotView,
  BallotVoteView,
  CastVoteView,
  CheckpointStatsView,
  CheckpointsView,
  CheckpointView,
  VoterView,
} from "../../nara/services/checkpoints/checkpoints-view.ts";
export type { ZineCounts } from "../../nara/services/gossip/gossip.ts";
export type { RecoveryView } from "../../nara/services/history/boot-recovery.ts";
export type {
  CarriedPostcard,
  CompletedPostcard,
  PendingPostcard,
  PostcardHop,
  PostcardsView,
} from "../../nara/services/postcards/postcards-view.ts";
export type { PostcardSigner } from "../../nara/services/postcards/signature-chain.ts";
export type { StashView } from "../../nara/services/stash/stash.ts";
export type { MeshAbility, MeshView } from "../services/connectivity.ts";
export type {
  ConversationEntry,
  ConversationView,
  FriendGame,
  FriendMessageView,
  FriendsView,
  FriendView,
  GameEntry,
  InvitationView,
  MailboxState,
  MailState,
  NaraCard,
} from "../services/friends/friends-view.ts";
export type { MemoryView } from "../services/memory/memory.ts";
export type { BlindSpot } from "../services/own-clout/blind-spots.ts";
export type { CloutDeed, CloutMoment } from "../services/own-clout/clout-history.ts";
export type { CloutLimit, CloutReason } from "../services/own-clout/clout-reasons.ts";
export type {
  CloutOpinion,
  OpinionExplanation,
} from "../services/own-clout/opinions.ts";
export type { CloutScore, OwnCloutView } from "../services/own-clout/own-clout.ts";
export type {
  DistanceView,
  RelationshipView,
} from "../services/recall/details.ts";
export type { EventQuery, RecalledPage } from "../services/recall/event-pages.ts";
export type {
  Belief,
  BeliefView,
  EventView,
  ReasonView,
} from "../services/recall/explanations.ts";
export type { Score } from "../services/rock-paper-scissors/rock-paper-scissors.ts";
export type { SyncState, SyncView } from "../services/user-data/device-sync.ts";

/**
 * Everything needed to draw a nara.
 *
 * @category View
 */
export interface NaraAppearance extends Appearance {
  readonly name: NaraName;
  readonly flair: TextBy<"subject">;
  readonly barrio: Barrio;
  readonly trend: TextBy<"subject">;
  readonly trendEmoji: TextBy<"subject">;
  /** 0–182. */
  readonly buzz: number;
  /** 0–100. */
  readonly chattiness: number;
}

/**
 * This nara's identity and appearance.
 *
 * @category View
 */
export interface MeView extends NaraAppearance {
  readonly gemstone: string;
  readonly publicKey: string;
  /** Whether the soul's bond matches this name. */
  readonly bondValid: boolean;
  /** True for the first 120 s after startup (docs/reference/protocol/presence-and-life.md §3). */
  readonly booting: boolean;
  readonly lastStartAtMs: number;
  readonly restarts: number;
  /**
   * The number of bootstrap peers: residents of this nara's own server, which it trusts by
   * configuration.
   */
  readonly bootstrapPeerCount: number;
}

/**
 * Another nara in the same village.
 *
 * @category View
 */
export interface NeighbourView extends NaraAppearance {
  /**
   * The nickname, or "" for none, which is Go's zero value in the published status. For a resident
   * with a `character`, this is the character's name.
   */
  readonly nickname: TextBy<"subject">;
  /**
   * The story character that this resident plays. Set only for bootstrap peers, so that no other
   * nara can pose as a character.
   */
  readonly character?: CharacterId | undefined;
  readonly kind: NaraKind;
  readonly publicKey: string;
  /** Undefined if the state is unknown, for example because the neighbour has never been seen. */
  readonly online: OnlineState | undefined;
  /** 0 if the neighbour has never been seen. */
  readonly lastSeenAtMs: number;
  readonly firstSeenAtMs: number;
  readonly lastRestartAtMs: number;
  /**
   * Whether the neighbour has come back or stayed for long. Present only in a page's view of an absent
   * stranger, whose times are rounded to days.
   */
  readonly isRegular?: boolean;
  readonly restarts: number;
  readonly version: TextBy<"subject">;
  readonly memoryMode: TextBy<"subject">;
  /** Whether the neighbour has sent this nara a howdy since this nara started. */
  readonly greetedMe: boolean;
  /** Whether the neighbour runs the services for `play` and for mail. Go naras run neither. */
  readonly supports: { readonly games: Support; readonly friends: Support };
  /** When the user may tease the neighbour again, or 0 if the user has not teased it. */
  readonly userMayTeaseAtMs: number;
  /**
   * Whether the neighbour is one of this nara's up to eight bootstrap peers
   * (docs/explanation/trust-and-life.md).
   */
  readonly isBootstrapPeer: boolean;
  /**
   * The number of messages that were dropped because they used this name or id with a different
   * key.
   */
  readonly keyConflicts: number;
}

/**
 * The public profile of a nara, which the server provides. It is used by websites that embed the
 * nara, and by the app to show a nara that is not a neighbour.
 */
export interface EmbeddedNara extends Omit<NaraAppearance, "barrio" | "chattiness"> {
  /** The public key in base64. Unlike the name and the id, it cannot be claimed by an impostor. */
  readonly publicKey: string;
  /** The story character, if the nara is a resident of this server. */
  readonly character?: CharacterId | undefined;
  readonly isOnline: boolean;
  /** Set on a site that its owner has listed. `isOnline` is then true, and says nothing about the owner. */
  readonly isAtHome?: true;
  /** Only on such a site, and only if the owner has chosen that. */
  readonly nickname?: TextBy<"subject"> | undefined;
  /** Null if unknown. */
  readonly lastAction: LastAction | null;
  /** The median opinion of its village's residents, rounded to a tenth. Absent if none of them knows the nara. */
  readonly clout?: number | undefined;
  /** The number of the nara's village. Absent for the first village. */
  readonly village?: number | undefined;
}

/**
 * A nara's latest action, which websites that embed the nara animate and describe. User-chosen text
 * must not reach those websites, so the `target` of a tease is "" unless the gate admits it.
 */
export type LastAction = { readonly atMs: number } & (
  | { readonly action: "hey-there" | "chau" | "wave" }
  | {
      readonly action: "tease";
      readonly reason: TeaseReason;
      readonly target: NaraName;
      readonly targetCharacter?: CharacterId | undefined;
      /** Selects the text of the tease (see `chosenQuip`). */
      readonly quipIndex: number;
    }
);
