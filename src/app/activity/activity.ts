/**
 * Activities say what has happened around a nara, as typed facts without any wording. The diary,
 * the scenes, the log, the lab, the embeds and the library all consume them.
 */
import type { NaraName } from "../../nara/base/authorship.ts";
import type { EventFacts, Participants } from "../../nara/events/event-facts.ts";
import type { EventKindName } from "../../nara/events/sync-event.ts";
import type {
  CarriedPostcard,
  CompletedPostcard,
} from "../../nara/services/postcards/postcards-view.ts";
import type { TrendChange } from "../../nara/services/trends.ts";
import type { GameResult } from "../base/hands.ts";

/**
 * Something that has happened, discriminated by `type`.
 *
 * @category Events
 */
export type Activity = ActivityBase & (EventFacts | ServiceFacts);
export type ActivityOf<Type extends Activity["type"]> = Activity & { readonly type: Type };

/**
 * The activity that one event describes. Its id is the event's.
 *
 * @category Events
 */
export type EventActivity = ActivityBase & EventFacts & { readonly kind: EventKindName };

/**
 * What all activities have in common.
 *
 * @category Events
 */
export interface ActivityBase {
  readonly id: string;
  readonly atMs: number;
  /** Whether this nara takes part, other than as an observer. */
  readonly isMine: boolean;
  /** True if no verified signature proves the activity, so that it may be made up. */
  readonly isHearsay?: boolean;
  /** Present if the activity arrived as mail from a friend. */
  readonly mail?: { readonly friendKey: string; readonly id: string; readonly isUnread: boolean };
}

/**
 * What services know beyond single events.
 *
 * @category Events
 */
export type ServiceFacts = Participants &
  (
    | { readonly type: "howdy" | "note-recovered" | "new-friend" | "my-turn" }
    | {
        /** The journey of the actor's postcard, as others tell it. The observer vouches for `state`. */
        readonly type: "postcard";
        /** The known carriers. Their order is not a route, because their clocks differ. */
        readonly carriers: readonly NaraName[];
        readonly state: "travelling" | "home" | "lost";
      }
    | { readonly type: "postcard-home"; readonly card: CompletedPostcard }
    | { readonly type: "postcard-carried"; readonly card: CarriedPostcard }
    | {
        /** The actor is the opponent. */
        readonly type: "game";
        readonly game: GameResult;
        /** False if this nara was challenged, because it then chooses its hand by itself. */
        readonly isPlayedByUser: boolean;
      }
    | ({ readonly type: "trend" } & TrendChange)
    | {
        /** The actor's zine has brought news of a tease between two other naras. */
        readonly type: "zine";
        readonly rumour: { readonly actor: NaraName; readonly target: NaraName };
      }
    | {
        readonly type: "letter";
        /** True while any letter from this friend is unread. */
        readonly isSealed: boolean;
      }
    | {
        /** A pat is a click on the nara by an anonymous visitor of a page that shows it. */
        readonly type: "pats";
        readonly count: number;
        /** The visitors' website, if the user has listed it. */
        readonly site?: string | undefined;
        readonly isUnread: boolean;
      }
  );

export const isOneOf = <Type extends Activity["type"]>(
  activity: Activity,
  types: readonly Type[],
): activity is ActivityOf<Type> => types.some((type) => type === activity.type);

/** What one nara can leave for another. */
export type Gesture = ActivityOf<"tease" | "wave" | "stamp">;

/** The maximum number of senders whose gestures are pinned in the feed. */
export const maxGestureSenders = 40;

/** Returns whether an activity is a gesture to the nara `name` that somebody chose to make. */
export const isGestureTo = (activity: Activity, name: string): activity is Gesture =>
  activity.target === name &&
  activity.actor !== name &&
  !activity.isHearsay &&
  (activity.type === "tease" ? !activity.isOwnIdea : isOneOf(activity, ["wave", "stamp"]));

/** Returns the names that the facts mention, starting with their source. Hops are not included. */
export function namesOf(facts: EventFacts | ServiceFacts): readonly string[] {
  const names = [facts.observer, facts.actor, facts.target];
  if (facts.type === "postcard") names.push(...facts.carriers);
  if (facts.type === "trend") names.push(facts.founder);
  if (facts.type === "zine") names.push(facts.rumour.actor, facts.rumour.target);
  return [...new Set(names)].flatMap((name) => name || []);
}
