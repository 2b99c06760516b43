/**
 * Converts activities (typed records of what has happened) into the stories of the diary. A story
 * is one row of the diary, and may summarise several activities. A "person" is a nara that belongs
 * to a human, as opposed to a resident or another program.
 */

import {
  type Activity,
  type ActivityOf,
  isGestureTo,
  namesOf,
} from "../../../app/activity/activity.ts";
import { isWholeDay } from "../../../app/gate/days.ts";
import type { Catalogue } from "../../../locales/catalogue.ts";
import { jokeOf } from "../../../locales/event-wording.ts";
import type { Phrase, ShownText } from "../../../locales/phrase.ts";
import { jokeKeyOf } from "../../../nara/events/quips.ts";
import type { ViewName } from "../../../shared/addresses.ts";
import type { NameResolver } from "../../../shared/display-name.ts";
import { subjectOf } from "../../contacts/friend-names.ts";
import type { MailId } from "../../contacts/read-marks.ts";
import { dayOf } from "../../context/time.ts";
import { hasUser, isNotableOwnIdea, type NaraKind } from "../../naras/names.ts";
import { replyLink } from "../post/journey.ts";

export interface Story {
  /** The deduplication key. Of several stories with the same id, only the latest is shown. */
  readonly id: string;
  readonly atMs: number;
  /** The names of the naras involved. The row shows the face of the first. */
  readonly naras: readonly string[];
  /** The first line. */
  readonly text: ShownText;
  /** The second line. */
  readonly detail: ShownText;
  /**
   * Text that a user may have written, such as the message of a postcard. It is shown instead of
   * `detail`.
   */
  readonly message?: string;
  /** A tease whose text is shown only after a tap. */
  readonly folded?: ActivityOf<"tease">;
  readonly link: { readonly view: ViewName; readonly subject?: string; readonly search?: string };
  readonly isAboutMe: boolean;
  /** True if a human caused the story, false if a nara acted autonomously. */
  readonly isByUser: boolean;
  /** True if a resident or another program caused the story, and the user took no part. */
  readonly isByProgram?: boolean;
  /** True if another person, or their nara, caused the story. */
  readonly isByPerson?: boolean;
  /**
   * True if the user has not seen the story yet. Only activities of friends and pats can be unread.
   * A pat is a greeting from a visitor of a website that embeds the user's nara.
   */
  readonly isUnread?: boolean;
  /** The unread mail that the story tells of. Letters are omitted, because they stay sealed. */
  readonly unreadMail?: readonly MailId[];
  /**
   * True while the story needs an action from the user: opening a letter or making a move in a
   * game.
   */
  readonly isWaiting?: boolean;
}

export interface StoryContext {
  readonly catalogue: Catalogue;
  readonly myName: string;
  readonly shownName: NameResolver;
  readonly startedAtMs: number;
  kindOf(name: string): NaraKind;
  /** Returns whether the actor is neither a friend nor a regular. */
  isFromNewcomer(activity: Activity): boolean;
}

/**
 * Builds the stories for the activities, newest first. The result always includes a story about the
 * start of the user's nara.
 */
export function buildStories(
  activities: readonly Activity[],
  context: StoryContext,
): readonly Story[] {
  const { catalogue, myName, startedAtMs, kindOf } = context;
  const start: Story = {
    ...catalogue.diary.start(context.shownName(myName)),
    id: "start",
    atMs: startedAtMs,
    naras: [myName],
    link: { view: "me" },
    isAboutMe: false,
    isByUser: false,
  };
  const stories = new Map([[start.id, start]]);
  // What is known only by its day says no more than that a stranger was there (gate/visit-times.ts).
  const told = activities.filter(({ isMine, atMs }) => isMine || !isWholeDay(atMs));
  const quoted = selectQuotedTeases(told);
  const flood = findFlood(told, context);
  for (const activity of told.toSorted((a, b) => a.atMs - b.atMs)) {
    const wording = flood.has(activity)
      ? describeFlood(activity, context)
      : describeActivity(activity, told, quoted, context);
    if (wording === undefined) continue;
    const { id, atMs, actor, target, isMine, mail } = activity;
    const subject = mail ? subjectOf({ key: mail.friendKey }) : actor === myName ? target : actor;
    const story: Story = {
      id,
      atMs,
      naras: namesOf(activity),
      detail: "",
      link: subject === undefined ? { view: "me" } : { view: "nara", subject },
      isAboutMe: isMine,
      isByUser: mail !== undefined || kindOf(actor) === "person",
      isByProgram: mail === undefined && hasUser(kindOf(actor)) === false,
      isByPerson: mail !== undefined || kindOf(actor) === "person",
      isUnread: mail?.isUnread ?? false,
      ...wording,
    };
    const unreadMail = [
      ...(stories.get(story.id)?.unreadMail ?? []),
      ...(mail?.isUnread && activity.type !== "letter" ? [mail] : []),
    ];
    stories.set(story.id, { ...story, unreadMail });
  }
  return [...stories.values()].sort((a, b) => b.atMs - a.atMs);
}

/** The number of rows that the gestures of newcomers to the user's nara may take on one day. */
const maxNewcomerRows = 5;

/** Returns the gestures of newcomers to the user's nara on the days on which they are too many. */
function findFlood(activities: readonly Activity[], context: StoryContext): ReadonlySet<Activity> {
  const byDay = new Map<number, Activity[]>();
  for (const activity of activities) {
    if (!isGestureTo(activity, context.myName) || context.kindOf(activity.actor) === "resident")
      continue;
    const day = dayOf(activity.atMs);
    if (context.isFromNewcomer(activity)) byDay.set(day, [...(byDay.get(day) ?? []), activity]);
  }
  // The waves of one nara share a row anyway.
  const countRows = (gestures: readonly Activity[]): number =>
    new Set(gestures.map(({ type, actor, id }) => (type === "wave" ? actor : id))).size;
  return new Set([...byDay.values()].filter((ofDay) => countRows(ofDay) > maxNewcomerRows).flat());
}

const describeFlood = ({ atMs }: Activity, { catalogue }: StoryContext): StoryWording => ({
  id: `flood ${dayOf(atMs)}`,
  text: catalogue.diary.flood,
  link: { view: "network" },
  isByUser: false,
});

/**
 * Selects one tease for each joke, so that the diary tells no joke twice. Teases that involve the
 * user come first, then those that a person has sent, and then the latest.
 */
function selectQuotedTeases(activities: readonly Activity[]): ReadonlySet<Activity> {
  const rank = ({ isMine, isOwnIdea }: ActivityOf<"tease">) =>
    (isMine ? 2 : 0) + (isOwnIdea ? 0 : 1);
  const teases = activities
    .filter((activity) => activity.type === "tease")
    .sort((a, b) => rank(a) - rank(b) || a.atMs - b.atMs);
  return new Set(new Map(teases.map((tease) => [jokeKeyOf(tease), tease])).values());
}

const hourMs = 3_600_000;

/**
 * Sorts stories by importance, highest first, so that a returning user first sees what friends have
 * done. A story's score is its time plus a bonus:
 * - one day if both `isAboutMe` and `isByUser` are true;
 * - one hour if only one of them is true.
 */
export const sortByImportance = (stories: readonly Story[]): readonly Story[] => {
  const weight = ({ atMs, isAboutMe, isByUser }: Story): number =>
    atMs + (isAboutMe && isByUser ? 24 * hourMs : isAboutMe || isByUser ? hourMs : 0);
  return stories.toSorted((a, b) => weight(b) - weight(a));
};

export const letterStoryId = (friendKey: string): string => `letter ${friendKey}`;

/** The text of a story, and the fields that override the defaults in `buildStories`. */
type StoryWording = Pick<Story, "text"> & Partial<Story>;

/** Returns the wording of an activity, or undefined if the diary does not list it. */
function describeActivity(
  activity: Activity,
  all: readonly Activity[],
  quoted: ReadonlySet<Activity>,
  context: StoryContext,
): StoryWording | undefined {
  const { catalogue, myName, kindOf, shownName } = context;
  const { diary: texts, friendNews } = catalogue;
  const { actor, mail } = activity;
  const name = shownName(actor);
  const day = dayOf(activity.atMs);
  const subject = mail ? subjectOf({ key: mail.friendKey }) : actor;
  const describeAction = (
    type: "tease" | "wave" | "stamp",
    target: string,
    isOwnIdea = false,
  ): Phrase =>
    actor === myName && !isOwnIdea
      ? texts.byYou[type](shownName(target))
      : texts.byOther[type](name, target === myName ? null : shownName(target));

  switch (activity.type) {
    case "howdy":
    case "arrival":
    case "goodbye":
      return describePresence(activity.type, activity, all, context);
    case "tease": {
      const isOwnIdea = isNotableOwnIdea(activity, kindOf);
      const joke = texts.quoted(jokeOf(catalogue.jokes, activity, shownName));
      const text = describeAction("tease", activity.target, isOwnIdea);
      if (activity.foldedReason !== undefined) return { text, folded: activity };
      // Without its joke, a tease is worth a row only if a person has sent it.
      if (!quoted.has(activity)) return activity.isOwnIdea ? undefined : { text };
      return isOwnIdea
        ? { text, detail: texts.ownIdea(joke), isByUser: false }
        : { text, detail: joke };
    }
    case "wave": {
      const id = `wave ${subject} ${activity.target} ${day}`;
      return {
        id,
        text: describeAction("wave", activity.target),
        detail: mail ? friendNews.wave : "",
      };
    }
    case "stamp":
      return { text: describeAction("stamp", activity.target), detail: activity.stamp };
    case "postcard-home": {
      const { id, message } = activity.card;
      return { text: texts.postcardHome, message, link: { view: "postcard", subject: id } };
    }
    case "postcard-carried": {
      const { message, from } = activity.card;
      // Keep one story per sender, because the story's link opens only that sender's latest
      // postcard.
      const mentionsMe = [myName, shownName(myName)].some((mine) => message.includes(mine));
      const isAboutMe = mentionsMe || kindOf(actor) === "person";
      const text = (from.role === "author" ? texts.postcardFrom : texts.postcardPassedOn)(name);
      return { id: `postcard ${actor}`, text, message, link: replyLink(actor), isAboutMe };
    }
    case "game": {
      if (!activity.isPlayedByUser) return undefined;
      const detail = texts.game(activity.game);
      const id = mail ? activity.id : `game ${actor} ${day}`;
      const link = { view: "game", subject } as const;
      return { id, text: texts.gameWith(name), detail, link, isByProgram: false };
    }
    case "my-turn":
      return { ...friendNews.myTurn(name), link: { view: "game", subject }, isWaiting: true };
    case "trend": {
      const founder = activity.founder ? shownName(activity.founder) : undefined;
      const text = catalogue.scene.sentences.ownTrend[activity.step](founder);
      return { text, detail: texts.trend[activity.step], isAboutMe: false };
    }
    case "note-recovered":
      return { ...texts.noteRecovered, id: `note-recovered ${day}`, link: { view: "notebook" } };
    case "letter":
      return {
        id: letterStoryId(mail?.friendKey ?? actor),
        text: friendNews.letter(name),
        detail: activity.isSealed ? friendNews.sealed : friendNews.read,
        link: { view: "letters", subject },
        isUnread: false,
        isWaiting: activity.isSealed,
      };
    case "new-friend":
      return { id: `accept ${subject}`, ...friendNews.accepted(name) };
    case "pats": {
      const { site } = activity;
      const ofDay = onSameDay(activity, all).filter((pats) => pats.site === site);
      const isUnread = ofDay.some((pats) => pats.isUnread);
      const id = `pats ${day} ${site}`;
      return { id, ...describePats(ofDay, catalogue), isByUser: true, isUnread };
    }
    default:
      return undefined;
  }
}

/** Sums up pats that all have the same site, or none. */
export function describePats(
  pats: readonly ActivityOf<"pats">[],
  { friendNews }: Catalogue,
): Pick<Story, "text" | "detail"> {
  const count = pats.reduce((sum, batch) => sum + batch.count, 0);
  const site = pats[0]?.site;
  return site ? { text: friendNews.readers(count, site), detail: "" } : friendNews.pats(count);
}

/**
 * Returns the wording of a howdy, arrival or goodbye. Each person gets one row per day. All other
 * naras share one row per type and day.
 */
function describePresence(
  type: keyof Catalogue["diary"]["presence"],
  activity: Activity,
  all: readonly Activity[],
  { catalogue: { diary, common }, kindOf, shownName }: StoryContext,
): StoryWording {
  const { actor } = activity;
  const day = dayOf(activity.atMs);
  const { one, many, detail } = diary.presence[type];
  const single = { text: one(shownName(actor)), detail, isAboutMe: false };
  if (kindOf(actor) === "person") return { ...single, id: `presence ${actor} ${day}` };
  const id = `${type} ${day}`;
  const actors = onSameDay(activity, all).map((sameDay) => sameDay.actor);
  const naras = [...new Set(actors.reverse())].filter((name) => kindOf(name) !== "person");
  if (naras.length === 1) return { ...single, id };
  const link = { view: "neighbours" } as const;
  return {
    ...single,
    id,
    naras,
    text: many(naras.length),
    detail: common.listNames(naras.map(shownName)),
    link,
  };
}

/**
 * Returns all activities that have the same type and local date as the given activity, including
 * the activity itself.
 */
const onSameDay = <Type extends Activity["type"]>(
  { type, atMs }: ActivityOf<Type>,
  all: readonly Activity[],
): readonly ActivityOf<Type>[] => {
  const startMs = new Date(atMs).setHours(0, 0, 0, 0);
  const endMs = new Date(atMs).setHours(24, 0, 0, 0);
  return all.filter(
    (candidate): candidate is ActivityOf<Type> =>
      candidate.type === type && candidate.atMs >= startMs && candidate.atMs < endMs,
  );
};
