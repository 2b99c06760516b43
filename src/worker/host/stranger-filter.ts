/**
 * Applies the policy for strangers to everything that a host sends to its pages: the view, its deltas and
 * the results of commands. The types require a decision for each new part of the view and each new result.
 * The page also hides the nicknames that it remembers by itself (ui/base/names.ts, ui/base/neighbour-list.ts).
 *
 * | a stranger's… | `folded` | `hidden` |
 * |---|---|---|
 * | postcard | its text moves to `foldedMessage` | dropped |
 * | stamp that is not one of the protocol's | replaced | replaced |
 * | nickname, version, text in its flair, reason for a tease | | removed, or replaced by a stock joke |
 * | self-chosen name | | the nara, its trend and all events with it are dropped. Elsewhere the name is masked |
 *
 * A postcard without a proven author is a stranger's, whoever has passed it on.
 */

import { jokeKeyOfReason, stamps } from "../../nara/events/gestures.ts";
import { founderOf } from "../../nara/identity/looks.ts";
import { isGeneratedName, isVillageResidentName } from "../../nara/identity/names.ts";
import type { Souvenir } from "../../nara/services/user-data/album.ts";
import type {
  CarriedPostcard,
  NaraLooks,
  NeighbourView,
  PostcardHop,
  PostcardsView,
  TimelineEntry,
} from "../../nara/view/view.ts";
import type { NaraView, NaraViewDelta } from "../../nara/view/view-parts.ts";
import type { PageView } from "../hosted-nara/hosted-nara.ts";
import type { Strangers } from "../hosted-nara/strangers.ts";
import type { CommandName, CommandResults } from "./commands.ts";

type Rules = Omit<Strangers, "onChange">;

export function filterView<View extends NaraView>(view: View, strangers: Rules): View {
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
  if (strangers.policy() !== "hidden") return result;
  const filter = (resultFilters as Partial<Record<string, Filter<unknown>>>)[command];
  return filter === undefined ? result : filter(result, strangers);
}

/** The parts that are the same in a view and in a delta. */
type WholeParts = Partial<Omit<PageView, "neighbours" | "drops">>;

function filterParts(parts: WholeParts, strangers: Rules): WholeParts {
  const { postcards } = parts;
  if (strangers.policy() === "shown") return {};
  if (strangers.policy() === "folded")
    return postcards ? { postcards: filterPostcards(postcards, strangers) } : {};
  const filters = Object.entries(partFilters) as [keyof WholeParts, Filter<unknown>][];
  return Object.fromEntries(
    filters
      .filter(([name]) => parts[name] !== undefined)
      .map(([name, filter]) => [name, filter(parts[name], strangers)]),
  );
}

type Filter<Value> = (value: Value, strangers: Rules) => Value;

/** These contain no free text of strangers, or their service omits it. */
type UnfilteredPart =
  | "acquaintances"
  | "album"
  | "clockSkewMs"
  | "clout"
  | "dreams"
  | "friends"
  | "games"
  | "memory"
  | "notifications"
  | "outbox"
  | "plant"
  | "plaza"
  | "preferences"
  | "recoveryKeys"
  | "sync";

const partFilters: {
  readonly [Name in Exclude<keyof WholeParts, UnfilteredPart>]: Filter<NaraView[Name]>;
} = {
  postcards: filterPostcards,
  me: filterTrend,
  timeline: filterEntries,
  mesh: maskNames,
  stash: maskNames,
  checkpoints: maskNames,
};

/** These results are about the user's own naras, about friends or about a nara that the user named, or are exports. */
type UnfilteredCommand =
  | "acceptInvitation"
  | "describeAcquaintance"
  | "addCookieKey"
  | "addLinkKey"
  | "addPasskey"
  | "answerPostcard"
  | "conversationWith"
  | "exportEvents"
  | "exportSoul"
  | "exportUserData"
  | "greetFriend"
  | "historyWith"
  | "importEvents"
  | "inspectSoul"
  | "invite"
  | "listDreams"
  | "markRead"
  | "play"
  | "playWithFriend"
  | "previewRename"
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
  [Name in CommandName]: keyof NonNullable<CommandResults[Name]> extends never ? never : Name;
}[CommandName];

const resultFilters: {
  readonly [Name in Exclude<CommandWithResult, UnfilteredCommand>]: Filter<CommandResults[Name]>;
} = {
  listCheckpoints: maskNames,
  describeLife: maskNames,
  listDistances: dropHidden,
  recallEvents: (page, strangers) => ({ ...page, entries: filterEntries(page.entries, strangers) }),
  explainEvent(event, strangers) {
    const [shown] = event ? filterEntries([event], strangers) : [];
    if (shown === undefined) return null;
    const source = strangers.isStrangerName(shown.author) ? "" : shown.source;
    return maskNames({ ...shown, source }, strangers);
  },
  explainBeliefs: (beliefs, strangers) =>
    beliefs.map((belief) => ({ ...belief, reasons: filterEntries(belief.reasons, strangers) })),
  describeClout: (clout, strangers) => ({
    ...clout,
    opinionsOfMe: dropHidden(clout.opinionsOfMe, strangers),
    steps: dropHidden(clout.steps, strangers).map((step) => ({
      ...step,
      changes: step.changes.filter(({ names }) => !names.some((name) => isHidden(name, strangers))),
    })),
  }),
  readLastVisit: (visit, strangers) =>
    visit && {
      ...visit,
      neighbours: dropHidden(visit.neighbours, strangers),
      news: filterEntries(visit.news, strangers),
    },
  listSouvenirs: (album, strangers) => album.map((souvenir) => filterSouvenir(souvenir, strangers)),
  // The inviter's name stays, because it is part of the link that the user has opened.
  inspectInvitation: (invitation, strangers) =>
    strangers.isStrangerKey(invitation.from.key)
      ? { ...invitation, from: { ...invitation.from, nickname: "" } }
      : invitation,
};

function filterPostcards(postcards: PostcardsView, strangers: Rules): PostcardsView {
  const hidesStrangers = strangers.policy() === "hidden";
  const mask = <Value>(value: Value): Value =>
    hidesStrangers ? maskNames(value, strangers) : value;
  const filterHops = <Card extends { readonly hops: readonly PostcardHop[] }>(card: Card) => ({
    ...card,
    hops: mask(card.hops.map(withKnownStamp)),
  });
  const filterCard = (card: CarriedPostcard): CarriedPostcard | [] => {
    if (card.from.role === "author" && !strangers.isStrangerKey(card.from.key)) return card;
    if (hidesStrangers) return [];
    // The user had to unfold the card to answer it.
    return card.answer === "" ? { ...card, message: "", foldedMessage: card.message } : card;
  };
  return {
    ...postcards,
    underWay: mask(postcards.underWay),
    home: postcards.home.map(filterHops),
    carriedCards: postcards.carriedCards.flatMap(filterCard).map(filterHops),
  };
}

const withKnownStamp = <Hop extends { readonly stamp: string }>(hop: Hop): Hop =>
  stamps.some((stamp) => stamp === hop.stamp) ? hop : { ...hop, stamp: stamps[0] };

/** Undefined if the page must not know of this nara. */
function filterNeighbour(neighbour: NeighbourView, strangers: Rules): NeighbourView | undefined {
  if (strangers.policy() !== "hidden") return neighbour;
  if (isHidden(neighbour.name, strangers)) return undefined;
  const shown = filterTrend(neighbour, strangers);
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

/** A trend is named after its founder, and any nara may follow it. */
function filterTrend<Looks extends NaraLooks>(looks: Looks, strangers: Rules): Looks {
  return isHidden(founderOf(looks.trend), strangers) ? { ...looks, trend: "" } : looks;
}

function filterEntries<Entry extends TimelineEntry>(
  entries: readonly Entry[],
  strangers: Rules,
): Entry[] {
  return entries.flatMap((entry) => {
    const { id, kind, action, signed, about, actor = "", target = "" } = entry;
    if ([about, actor, target].some((name) => isHidden(name, strangers))) return [];
    if (signed && !strangers.isStrangerName(actor)) return entry;
    if (action === "tease") return { ...entry, detail: jokeKeyOfReason("random", id) ?? "" };
    return action === "other" || kind === "seen" ? { ...entry, detail: "" } : entry;
  });
}

/** A stamp's souvenir quotes the postcard that the user answered. */
function filterSouvenir(souvenir: Souvenir, strangers: Rules): Souvenir {
  const { kind, authorKey, nara } = souvenir;
  const quotesStranger =
    kind === "stamp" && (authorKey === undefined || strangers.isStrangerKey(authorKey));
  // `nara` is the user's nara as it was then, which may have had another name.
  const marks = souvenir.marks
    .map((mark) => (mark.nara === nara.name ? mark : maskNames(mark, strangers)))
    .map((mark) => (kind === "postcard" ? withKnownStamp(mark) : mark));
  return { ...souvenir, marks, text: quotesStranger ? "" : souvenir.text };
}

/** A generated name consists of known words. Any other name is free text. */
const isHidden = (name: string, strangers: Rules): boolean =>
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

/** The properties that hold a nara's name, or a list of names, in the data that {@link maskNames} gets. */
const nameProperty =
  /^(name|nara|subject|from|author|about|takenBy|seenBy|vouchers|confidants|sources)$/;

/** For data in which a nara must still be counted, such as the stops of a postcard. */
function maskNames<Value>(value: Value, strangers: Rules): Value {
  const mask = (member: unknown, property: string): unknown => {
    if (typeof member === "string")
      return nameProperty.test(property) && isHidden(member, strangers) ? "?" : member;
    if (Array.isArray(member)) return member.map((item) => mask(item, property));
    if (typeof member !== "object" || member === null) return member;
    return Object.fromEntries(Object.entries(member).map(([key, item]) => [key, mask(item, key)]));
  };
  return mask(value, "") as Value;
}
