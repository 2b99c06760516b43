/**
 * Applies the server's stranger policy to everything that the worker sends to its pages: the view
 * (all that a page may know about the nara), its deltas, the trace, and command results. A
 * stranger is any nara other than the user's own, its friends and the server's residents.
 *
 * The types are exhaustive: each new view part or command result must either get a filter or be
 * listed as unfiltered, and each new string in filtered data must be classified (text-fields.ts).
 * Nicknames that the page has cached are hidden by the page itself
 * (ui/naras/names.ts, ui/naras/neighbour-list.ts).
 *
 * | content from a stranger | policy `folded` | policy `hidden` |
 * |---|---|---|
 * | postcard | the text moves to `foldedMessage`, which is shown after a tap | dropped |
 * | postcard stamp (an emoji) that the protocol does not define | replaced | replaced |
 * | nickname, version, text in the flair (a nara's string of emoji) | shown | removed |
 * | reason for a tease | shown | replaced with a stock joke |
 * | unverified dropped event in the trace | shown | only its kind and the reason remain |
 * | custom (not generated) name | shown | the nara, its trend and its events are dropped; other mentions are masked |
 *
 * A postcard whose author cannot be verified counts as a stranger's, regardless of who forwarded
 * it.
 */

import { type Activity, namesOf, type ServiceFacts } from "../../app/activity/activity.ts";
import type { AlbumItem } from "../../app/services/user-data/album.ts";
import type { TraceBatch } from "../../app/view/trace-view.ts";
import type {
  CarriedPostcard,
  NaraAppearance,
  NeighbourView,
  PostcardHop,
  PostcardsView,
} from "../../app/view/view.ts";
import type { BaseView, NaraView, NaraViewDelta } from "../../app/view/view-parts.ts";
import type { EventFacts } from "../../nara/events/event-facts.ts";
import { stamps } from "../../nara/events/gestures.ts";
import { founderOf } from "../../nara/identity/appearance.ts";
import { isGeneratedName, isVillageResidentName } from "../../nara/identity/names.ts";
import { withoutContent } from "../../nara/runtime/trace.ts";
import type { PageView } from "../hosted-nara/hosted-nara.ts";
import type { Strangers } from "../hosted-nara/strangers.ts";
import type { CommandName, CommandResults } from "./commands.ts";
import { mapNames, type TextFields } from "./text-fields.ts";

type Rules = Omit<Strangers, "onChange">;

export function filterView<View extends BaseView>(view: View, strangers: Rules): View {
  const { neighbours, drops, ...parts } = view;
  return {
    ...view,
    ...filterParts(parts, strangers),
    neighbours: neighbours.flatMap((neighbour) => filterNeighbour(neighbour, strangers) ?? []),
  };
}

export function filterDelta(delta: NaraViewDelta, strangers: Rules): NaraViewDelta {
  const filtered = { ...delta, ...filterParts(delta, strangers) };
  if (delta.neighbours === undefined) return filtered;
  const changes = [...delta.neighbours].map(
    ([name, neighbour]) =>
      [name, (neighbour && filterNeighbour(neighbour, strangers)) ?? null] as const,
  );
  return { ...filtered, neighbours: new Map(changes) };
}

export function filterResult(command: string, result: unknown, strangers: Rules): unknown {
  if (strangers.policy() === "shown") return result;
  const { listAlbumItems } = resultFilters;
  const applied = strangers.policy() === "folded" ? { listAlbumItems } : resultFilters;
  const filter = (applied as Partial<Record<string, AnyFilter>>)[command];
  return filter === undefined ? result : apply(filter, result, strangers);
}

export function filterTrace(batch: TraceBatch, strangers: Rules): TraceBatch {
  if (strangers.policy() !== "hidden") return batch;
  const entries = batch.entries.flatMap((entry): TraceBatch["entries"] => {
    if ("message" in entry) {
      if (isHidden(entry.message.peer ?? "", strangers)) return [];
      // The sender chooses the id of an event that is not verified yet.
      const eventId = entry.message.eventId?.match(/^[\da-f]+$/)?.[0];
      return [{ ...entry, message: { ...entry.message, eventId } }];
    }
    // Anybody may have written any field of an unverified event, even in the name of a friend.
    if (entry.type === "dropped" && entry.event.isHearsay) return [withoutContent(entry)];
    return filterActivities([entry.event], strangers).map(({ source, ...event }) => ({
      ...entry,
      event,
    }));
  });
  return { ...batch, entries: maskNames(entries, traceFields, strangers) };
}

/**
 * The view parts that a delta replaces as a whole, and which therefore have the same shape in views
 * and deltas.
 */
type WholeParts = Partial<Omit<PageView, "neighbours" | "drops">>;

function filterParts(parts: WholeParts, strangers: Rules): WholeParts {
  if (strangers.policy() === "shown") return {};
  const { postcards, activities } = partFilters;
  const applied = strangers.policy() === "folded" ? { postcards, activities } : partFilters;
  const filters = Object.entries(applied) as [keyof WholeParts, AnyFilter][];
  return Object.fromEntries(
    filters
      .filter(([name]) => parts[name] !== undefined)
      .map(([name, filter]) => [name, apply(filter, parts[name], strangers)]),
  );
}

interface Filter<Value> {
  /** Drops hidden naras, and removes strangers' free text. */
  clean?(value: Value, strangers: Rules): Value;
  /**
   * A hidden `name` that remains after `clean` is masked. A string is `other` if no stranger can
   * choose it, or if `clean` deals with it.
   */
  readonly fields: TextFields<Value>;
}
type AnyFilter = { clean?(value: unknown, strangers: Rules): unknown; readonly fields: unknown };

const apply = ({ clean, fields }: AnyFilter, value: unknown, strangers: Rules): unknown =>
  maskNames(clean ? clean(value, strangers) : value, fields as TextFields<unknown>, strangers);

const auraFields = { primary: "other", secondary: "other" } as const;
const appearanceFields = {
  name: "other",
  id: "other",
  publicKey: "other",
  aura: auraFields,
  flair: "other",
  barrio: { name: "other", emoji: "other" },
  trend: "other",
  trendEmoji: "other",
} as const;
const factFields = {
  actor: "name",
  target: "name",
  observer: "name",
  reason: "other",
  foldedReason: "other",
  stamp: "other",
  via: "other",
  serviceKind: "other",
} as const;
const activityFields = {
  ...factFields,
  id: "other",
  mail: { friendKey: "other", id: "other" },
} as const;
const originFields = { from: "name" } as const;
const returnedCardFields = {
  id: "other",
  message: "other",
  hops: { nara: "name", stamp: "other", signature: "other" },
} as const;
const carriedCardFields = {
  ...returnedCardFields,
  from: { name: "other", key: "other" },
  foldedMessage: "other",
  signedCard: "other",
  answer: "other",
} as const;
const neighbourFields: TextFields<NeighbourView> = {
  ...appearanceFields,
  nickname: "other",
  version: "other",
  memoryMode: "other",
};
const traceFields: TextFields<TraceBatch["entries"]> = {
  message: { kind: "other", peer: "name", eventId: "other" },
  event: { ...activityFields, source: "other" },
  origin: originFields,
};

/** View parts that need no filter, because they never contain free text from strangers. */
type UnfilteredPart =
  | "presents"
  | "album"
  | "clout"
  | "dreams"
  | "friends"
  | "games"
  | "gesturesReadUntilMs"
  | "memory"
  | "notifications"
  | "outbox"
  | "ownName"
  | "plant"
  | "plaza"
  | "preferences"
  | "recoveryKeys"
  | "sync"
  | "unreadableRecords";

const partFilters: {
  readonly [Name in Exclude<keyof WholeParts, UnfilteredPart>]: Filter<NaraView[Name]>;
} = {
  postcards: {
    clean: filterPostcards,
    fields: {
      underWay: { id: "other", message: "other", takenBy: "name", seenBy: "name" },
      home: returnedCardFields,
      carriedCards: carriedCardFields,
    },
  },
  me: { clean: filterTrend, fields: { ...appearanceFields, gemstone: "other" } },
  activities: {
    clean: filterFeed,
    fields: {
      ...activityFields,
      // Mail is shown under a friend's name even if that name has since passed to a stranger.
      actor: "other",
      target: "other",
      game: { name: "other" },
      carriers: "name",
      founder: "name",
      rumour: { actor: "name", target: "name" },
      card: carriedCardFields,
    },
  },
  mesh: {
    fields: {
      address: "other",
      error: { detail: "other" },
      recoveryProgress: { sources: "name" },
      lastRecovery: { sources: "name" },
    },
  },
  stash: { fields: { confidants: "name" } },
  checkpoints: {
    fields: {
      ballot: { votes: { name: "name" }, outcome: { id: "other" } },
      castVotes: { subject: "name" },
    },
  },
};

/**
 * Commands whose results need no filter. Each result is an export, or concerns only the user's own
 * naras, the user's friends, a nara that the user has selected, or guests without free text.
 */
type UnfilteredCommand =
  | "acceptInvitation"
  | "describeCheckpointReadiness"
  | "describeMemory"
  | "describeRelationship"
  | "addCookieKey"
  | "addLinkKey"
  | "addPasskey"
  | "answerPostcard"
  | "compareOpinions"
  | "conversationWith"
  | "countGuestClout"
  | "exportBackup"
  | "exportEvents"
  | "exportSoul"
  | "exportUserData"
  | "greetFriend"
  | "historyWith"
  | "importEvents"
  | "inspectSoul"
  | "invite"
  | "listDreams"
  | "listSleepingGuests"
  | "markRead"
  | "play"
  | "playWithFriend"
  | "previewRename"
  | "readBackup"
  | "readLastVisit"
  | "readNote"
  | "removeFriend"
  | "listReplacedNaras"
  | "report"
  | "sendDream"
  | "sendPostcard"
  | "setFocused"
  | "tease"
  | "unwrapSoul"
  | "wave"
  | "wrapSoul"
  | "writeLetter";

type CommandWithResult = {
  [Name in CommandName]: CommandResults[Name] extends void ? never : Name;
}[CommandName];

const resultFilters: {
  readonly [Name in Exclude<CommandWithResult, UnfilteredCommand>]: Filter<CommandResults[Name]>;
} = {
  describeUptime: {
    clean: (uptime, strangers) => ({
      ...uptime,
      changes: filterActivities(uptime.changes, strangers),
    }),
    fields: { changes: activityFields },
  },
  listCheckpoints: {
    fields: { id: "other", previousId: "other", voters: { name: "name", id: "other" } },
  },
  describeLife: {
    clean: ({ scores, teases, ...rest }, strangers) => ({
      ...rest,
      scores: scores && dropHidden(scores, strangers),
      teases: filterActivities(teases, strangers),
    }),
    fields: {
      bestFriends: { from: { name: "name" }, to: { name: "name" } },
      scores: { name: "name" },
      teases: activityFields,
    },
  },
  listDistances: { clean: dropHidden, fields: { name: "name" } },
  recallEvents: {
    clean: (page, strangers) => ({ ...page, entries: filterActivities(page.entries, strangers) }),
    fields: { entries: { ...activityFields, arrival: originFields }, cursor: "other" },
  },
  explainEvent: {
    clean(event, strangers) {
      const [shown] = event ? filterActivities([event], strangers) : [];
      if (shown === undefined) return null;
      const { author } = shown;
      const source = author === undefined || strangers.isStrangerName(author) ? "" : shown.source;
      return { ...shown, source };
    },
    fields: {
      ...activityFields,
      author: "name",
      vouchers: "name",
      effects: { about: "name" },
      arrival: originFields,
      source: "other",
    },
  },
  explainBeliefs: {
    clean: (beliefs, strangers) =>
      beliefs.map((belief) => ({
        ...belief,
        reasons: filterActivities(belief.reasons, strangers),
      })),
    fields: { reasons: activityFields },
  },
  listClout: { clean: dropHidden, fields: { name: "name" } },
  listOpinionsOfMe: { clean: dropHidden, fields: { name: "name" } },
  explainOpinion: {
    clean: (opinion, strangers) => ({
      ...opinion,
      contrast: opinion.contrast && dropHidden([opinion.contrast], strangers)[0],
      events: filterExplained(opinion.events, strangers),
    }),
    fields: { contrast: { name: "name" }, events: { id: "other", facts: factFields } },
  },
  listAlbumItems: {
    clean: (album, strangers) => album.map((item) => filterAlbumItem(item, strangers)),
    fields: {
      id: "other",
      text: "other",
      authorKey: "other",
      nara: { name: "other", id: "other", aura: auraFields },
      marks: { nara: "other", aura: auraFields, stamp: "other", signature: "other" },
    },
  },
  inspectInvitation: {
    clean: (invitation, strangers) =>
      strangers.isStrangerKey(invitation.from.key)
        ? { ...invitation, from: { ...invitation.from, nickname: "" } }
        : invitation,
    // Keep the inviter's name, because the user has already seen it in the invitation link.
    fields: {
      code: "other",
      from: { name: "other", nickname: "other", key: "other", id: "other", aura: auraFields },
    },
  },
};

function filterPostcards(postcards: PostcardsView, strangers: Rules): PostcardsView {
  return {
    ...postcards,

    home: postcards.home.map((card) => withKnownStamps(card)),
    carriedCards: postcards.carriedCards.flatMap((card) => filterCard(card, strangers)),
  };
}

function filterCard(carried: CarriedPostcard, strangers: Rules): CarriedPostcard[] {
  const card = withKnownStamps(carried);
  if (card.from.role === "author" && !strangers.isStrangerKey(card.from.key)) return [card];
  if (strangers.policy() === "hidden") return [];
  // Do not fold a card that the user has replied to, and has therefore already read.
  return [card.answer === undefined ? { ...card, message: "", foldedMessage: card.message } : card];
}

const withKnownStamps = <Card extends { readonly hops: readonly PostcardHop[] }>(
  card: Card,
): Card => ({ ...card, hops: card.hops.map(withKnownStamp) });

const withKnownStamp = <Hop extends { readonly stamp: string }>(hop: Hop): Hop =>
  stamps.some((stamp) => stamp === hop.stamp) ? hop : { ...hop, stamp: stamps[0] };

/**
 * Removes a stranger's free text from a neighbour. Returns undefined if the neighbour must be
 * hidden entirely.
 */
function filterNeighbour(neighbour: NeighbourView, strangers: Rules): NeighbourView | undefined {
  if (strangers.policy() !== "hidden") return neighbour;
  if (isHidden(neighbour.name, strangers)) return undefined;
  const shown = maskNames(filterTrend(neighbour, strangers), neighbourFields, strangers);
  if (!strangers.isStrangerKey(neighbour.publicKey)) return shown;
  return {
    ...shown,
    nickname: "",
    version: "",
    memoryMode: "",
    id: base58Id.test(shown.id) ? shown.id : "",
    flair: shown.flair.replace(exceptEmoji, ""),
  };
}

const base58Id = /^[1-9A-HJ-NP-Za-km-z]{42,44}$/;
const exceptEmoji = /(?!\p{VS}|\u200d)\P{Extended_Pictographic}/gu;

/**
 * Removes a nara's trend (a fashion that naras join) if the trend's founder is hidden. The trend's
 * name contains the founder's name, and even a trusted nara may have joined the trend.
 */
function filterTrend<Appearance extends NaraAppearance>(
  appearance: Appearance,
  strangers: Rules,
): Appearance {
  return isHidden(founderOf(appearance.trend), strangers)
    ? { ...appearance, trend: "" }
    : appearance;
}

function filterFeed(activities: readonly Activity[], strangers: Rules): Activity[] {
  return activities.flatMap((activity): Activity[] => {
    if (activity.type === "postcard-home")
      return [{ ...activity, card: withKnownStamps(activity.card) }];
    if (activity.type === "postcard-carried")
      return filterCard(activity.card, strangers).map((card) => ({ ...activity, card }));
    const isShown = activity.mail !== undefined || strangers.policy() !== "hidden";
    return isShown ? [activity] : filterActivities([activity], strangers);
  });
}

function filterActivities<Item extends (EventFacts | ServiceFacts) & Pick<Activity, "isHearsay">>(
  items: readonly Item[],
  strangers: Rules,
): Item[] {
  return items.flatMap((item) => {
    if (namesOf(item).some((name) => isHidden(name, strangers))) return [];
    if (!item.isHearsay && !strangers.isStrangerName(item.actor)) return item;
    if ("reason" in item) return { ...item, reason: item.type === "tease" ? "random" : "" };
    if (item.type === "service" && item.isHearsay) return { ...item, serviceKind: "?" };
    return item.type === "seen" ? { ...item, via: "" } : item;
  });
}

/** Filters the events that explain an opinion. Bare facts carry no proof of their author. */
function filterExplained<Item extends { readonly facts: EventFacts | undefined }>(
  items: readonly Item[],
  strangers: Rules,
): Item[] {
  return items.flatMap((item) =>
    item.facts
      ? filterActivities([{ ...item.facts, isHearsay: true }], strangers).map((facts) => ({
          ...item,
          facts,
        }))
      : item,
  );
}

/**
 * Filters an album item. An item of kind `stamp` quotes the postcard that the user replied to,
 * which a stranger may have written.
 */
function filterAlbumItem(item: AlbumItem, strangers: Rules): AlbumItem {
  const { kind, authorKey, nara } = item;
  const hidesQuote =
    strangers.policy() === "hidden" &&
    kind === "stamp" &&
    (authorKey === undefined || strangers.isStrangerKey(authorKey));
  // Never mask `nara.name`. It is the name that the user's own nara had at the time, which may look
  // like a stranger's after a rename.
  const marks = item.marks
    .map((mark) =>
      mark.nara === nara.name ? mark : { ...mark, nara: masked(mark.nara, strangers) },
    )
    .map((mark) => (kind === "postcard" ? withKnownStamp(mark) : mark));
  return { ...item, marks, text: hidesQuote ? "" : item.text };
}

/**
 * Returns whether a name is a stranger's custom name. Generated names are safe to show, because
 * they consist of words from a fixed list.
 */
const isHidden = (name: string, strangers: Rules): boolean =>
  strangers.policy() === "hidden" &&
  name !== "" &&
  !isGeneratedName(name) &&
  !isVillageResidentName(name) &&
  strangers.isStrangerName(name);

function dropHidden<Item extends { readonly name: string }>(
  items: readonly Item[],
  strangers: Rules,
): Item[] {
  return items.filter(({ name }) => !isHidden(name, strangers));
}

/** Masking suits lists whose length matters, such as the hops of a postcard. */
const masked = (name: string, strangers: Rules): string => (isHidden(name, strangers) ? "?" : name);

const maskNames = <Value>(
  value: Value,
  fields: NoInfer<TextFields<Value>>,
  strangers: Rules,
): Value => mapNames(value, fields, (name) => masked(name, strangers));
