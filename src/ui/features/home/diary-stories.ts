/** Words the activities for the diary. Each story is one row, and may stand for several activities. */

import type { Catalogue } from "../../../locales/catalogue.ts";
import type { ViewName } from "../../../shared/addresses.ts";
import type { Activity, ActivityOf } from "../../base/activity.ts";
import { subjectOf } from "../../base/friend-names.ts";
import { isNotableOwnIdea, type NaraKind } from "../../base/names.ts";
import { withJoke } from "../../base/spoken-lines.ts";
import { dayOf } from "../../base/time.ts";
import { answerLink } from "../post/journey.ts";

export interface Story {
  /** Stories with the same id tell the same thing, and only the latest one is shown. */
  readonly id: string;
  readonly atMs: number;
  /** Who takes part. The row shows the face of the first one. */
  readonly naras: readonly string[];
  /** It contains real names. */
  readonly text: string;
  /** The second line, in the words of the page or of a nara. */
  readonly detail: string;
  /** The second line, if a person may have written it. */
  readonly message?: string;
  readonly link: { readonly view: ViewName; readonly subject?: string; readonly search?: string };
  readonly isAboutMe: boolean;
  /** Another person did it, and not a nara by itself. */
  readonly isByPerson: boolean;
  /** News from friends or readers that the user has not seen yet. */
  readonly isUnread?: boolean;
  /** It waits until the user opens a letter or chooses a hand. */
  readonly isWaiting?: boolean;
}

export interface StoryContext {
  readonly catalogue: Catalogue;
  readonly myName: string;
  /** What residents call my nara in their postcards. */
  readonly myShownName: string;
  readonly startedAtMs: number;
  kindOf(name: string): NaraKind;
}

/** The latest first. There is always at least one: my nara has woken up. */
export function storiesOf(
  activities: readonly Activity[],
  context: StoryContext,
): readonly Story[] {
  const { catalogue, myName, startedAtMs, kindOf } = context;
  const start: Story = {
    ...catalogue.diary.start(myName),
    id: "start",
    atMs: startedAtMs,
    naras: [myName],
    link: { view: "me" },
    isAboutMe: false,
    isByPerson: false,
  };
  const stories = new Map([[start.id, start]]);
  for (const activity of activities.toSorted((a, b) => a.atMs - b.atMs)) {
    const wording = wordingOf(activity, activities, context);
    if (wording === undefined) continue;
    const { id, atMs, actor, target, isMine, mail } = activity;
    const subject = mail ? subjectOf({ key: mail.friendKey }) : actor === myName ? target : actor;
    const story: Story = {
      id,
      atMs,
      naras: target === undefined ? [actor] : [actor, target],
      detail: "",
      link: subject === undefined ? { view: "me" } : { view: "nara", subject },
      isAboutMe: isMine,
      isByPerson: mail !== undefined || kindOf(actor) === "person",
      isUnread: mail?.isUnread ?? false,
      ...wording,
    };
    stories.set(story.id, story);
  }
  return [...stories.values()].sort((a, b) => b.atMs - a.atMs);
}

const hourMs = 3_600_000;

/**
 * The most important first. A story about my nara or from a person counts as one hour later than it was,
 * and one that is both as a day later. So a person who returns first reads what friends have done.
 */
export const byImportance = (stories: readonly Story[]): readonly Story[] => {
  const weight = ({ atMs, isAboutMe, isByPerson }: Story): number =>
    atMs + (isAboutMe && isByPerson ? 24 * hourMs : isAboutMe || isByPerson ? hourMs : 0);
  return stories.toSorted((one, other) => weight(other) - weight(one));
};

export const letterStoryId = (friendKey: string): string => `letter ${friendKey}`;

/** The text of a story, and what differs from the defaults in `storiesOf`. */
type StoryWording = Pick<Story, "text"> & Partial<Story>;

/** Undefined for activities that only the scene shows. */
function wordingOf(
  activity: Activity,
  all: readonly Activity[],
  context: StoryContext,
): StoryWording | undefined {
  const { catalogue, myName, kindOf } = context;
  const { diary: texts, friendNews } = catalogue;
  const { actor, mail } = activity;
  const day = dayOf(activity.atMs);
  const subject = mail ? subjectOf({ key: mail.friendKey }) : actor;
  const act = (type: "tease" | "wave" | "stamp", target: string, isOwnIdea = false): string =>
    actor === myName && !isOwnIdea
      ? texts.byYou[type](target)
      : texts.byOther[type](actor, target === myName ? null : target);

  switch (activity.type) {
    case "howdy":
    case "arrival":
    case "goodbye":
      return presenceWording(activity.type, activity, all, context);
    case "tease": {
      const isOwnIdea = isNotableOwnIdea(activity, kindOf);
      const joke = texts.quoted(
        withJoke(catalogue.jokes, { action: "tease", detail: activity.joke }),
      );
      const text = act("tease", activity.target, isOwnIdea);
      if (isOwnIdea) return { text, detail: texts.ownIdea(joke), isByPerson: false };
      // A joke that residents tell several times a day has one row.
      const id = activity.isOwnIdea ? `tease ${joke} ${activity.isMine} ${day}` : activity.id;
      return { id, text, detail: joke };
    }
    case "wave": {
      const id = `wave ${subject} ${activity.target} ${day}`;
      return { id, text: act("wave", activity.target), detail: mail ? friendNews.wave : "" };
    }
    case "stamp":
      return { text: act("stamp", activity.target), detail: activity.stamp };
    case "postcard-home": {
      const { id, message } = activity.card;
      return { text: texts.postcardHome, message, link: { view: "postcard", subject: id } };
    }
    case "postcard-carried": {
      const { message, from } = activity.card;
      // My nara carries every postcard, also those for others. Post opens the latest of each writer.
      const namesMe = [myName, context.myShownName].some((name) => message.includes(name));
      const isAboutMe = namesMe || kindOf(actor) === "person";
      const text = (from.role === "author" ? texts.postcardFrom : texts.postcardPassedOn)(actor);
      return { id: `postcard ${actor}`, text, message, link: answerLink(actor), isAboutMe };
    }
    case "game": {
      if (!activity.isPlayedByUser) return undefined;
      const { mine, theirs, outcome } = activity.game;
      const { detail } = texts.game(actor, mine, theirs, outcome);
      const id = mail ? activity.id : `game ${actor} ${day}`;
      return { id, text: texts.gameWith(actor), detail, link: { view: "game", subject } };
    }
    case "my-turn":
      return { ...friendNews.myTurn(actor), link: { view: "game", subject }, isWaiting: true };
    case "trend": {
      if (activity.words === undefined) return undefined;
      const { founder, ...words } = activity.words;
      return { ...words, naras: [myName, founder], isAboutMe: false };
    }
    case "letter":
      return {
        id: letterStoryId(mail?.friendKey ?? actor),
        text: friendNews.letter(actor),
        detail: activity.isSealed ? friendNews.sealed : friendNews.read,
        link: { view: "letters", subject },
        isUnread: false,
        isWaiting: activity.isSealed,
      };
    case "new-friend":
      return { id: `accept ${subject}`, ...friendNews.accepted(actor) };
    case "pats": {
      const ofDay = onSameDay(activity, all);
      const count = ofDay.reduce((sum, pats) => sum + pats.count, 0);
      const isUnread = ofDay.some((pats) => pats.isUnread);
      return { id: `pats ${day}`, ...friendNews.pats(count), isByPerson: true, isUnread };
    }
    default:
      return undefined;
  }
}

/** Each person who greeted, came or left has a row. What all others did on one day is one row. */
function presenceWording(
  type: keyof Catalogue["diary"]["presence"],
  activity: Activity,
  all: readonly Activity[],
  { catalogue: { diary, common }, kindOf }: StoryContext,
): StoryWording {
  const { actor } = activity;
  const day = dayOf(activity.atMs);
  const { one, many, detail } = diary.presence[type];
  const single = { text: one(actor), detail, isAboutMe: false };
  if (kindOf(actor) === "person") return { ...single, id: `presence ${actor} ${day}` };
  const id = `${type} ${day}`;
  const actors = onSameDay(activity, all).map((other) => other.actor);
  const naras = [...new Set(actors.reverse())].filter((name) => kindOf(name) !== "person");
  if (naras.length === 1) return { ...single, id };
  const link = { view: "neighbours" } as const;
  return { ...single, id, naras, text: many(naras.length), detail: common.listNames(naras), link };
}

/** The activities of the same type on the same day, including this one. */
const onSameDay = <Type extends Activity["type"]>(
  { type, atMs }: ActivityOf<Type>,
  all: readonly Activity[],
): readonly ActivityOf<Type>[] => {
  const startMs = new Date(atMs).setHours(0, 0, 0, 0);
  const endMs = new Date(atMs).setHours(24, 0, 0, 0);
  return all.filter(
    (other): other is ActivityOf<Type> =>
      other.type === type && other.atMs >= startMs && other.atMs < endMs,
  );
};
