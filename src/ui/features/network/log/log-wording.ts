/** Puts the items of the event log into words. */

import { isOneOf, namesOf } from "../../../../app/activity/activity.ts";
import type { Journey } from "../../../../app/activity/journeys.ts";
import { isWholeDay } from "../../../../app/gate/days.ts";
import type { EventView, Personality } from "../../../../app/view/view.ts";
import type { Catalogue } from "../../../../locales/catalogue.ts";
import { describeEvent, jokeOf } from "../../../../locales/event-wording.ts";
import { withSign } from "../../../../locales/formats.ts";
import { type Phrase, phrase, plain, type ShownText } from "../../../../locales/phrase.ts";
import type { EventFacts } from "../../../../nara/events/event-facts.ts";
import type { TracedOrigin } from "../../../../nara/runtime/trace.ts";
import type { ShownName } from "../../../../shared/display-name.ts";
import { isNotableOwnIdea, type NaraNames } from "../../../naras/names.ts";
import type { NetworkTexts } from "../base/network-texts.ts";
import { type Group, togetherIn } from "./log-groups.ts";
import type { DroppedItem, LoggedEvent, LogItem } from "./log-items.ts";

export interface LogWording {
  readonly texts: NetworkTexts["log"];
  readonly catalogue: Pick<Catalogue, "common" | "dates" | "events" | "jokes">;
  readonly names: Pick<NaraNames, "shownName" | "kindOf">;
  /** The nara whose log this is. */
  readonly me: { readonly name: string; readonly personality: Personality };
}

/** Returns the words of a folded row after its time. The log draws and searches the same. */
export const describeRow = (
  row: LogItem | Group,
  wording: LogWording,
): { sentence: Phrase; quote?: ShownText | undefined; note: ShownText } =>
  "items" in row
    ? { sentence: describeGroup(row, wording), note: describeGroupOutcome(row, wording) }
    : {
        sentence: describeItem(row, wording),
        quote: quoteItem(row, wording),
        note: describeOutcome(row, wording),
      };

/** Returns a row's time of day. The day is in the heading above. */
export const describeTime = (atMs: number, { texts, catalogue }: LogWording): string =>
  isWholeDay(atMs) ? texts.sometime : catalogue.dates.timeWithSeconds(atMs);

/** Returns the sentence of an item's row. */
export function describeItem(item: LogItem, wording: LogWording): Phrase {
  const { texts, names } = wording;
  if (item.event === undefined) {
    if (item.outcome === "ignored") return plain(texts.unsignedHistory.sentence);
    const { kind, peer } = item.message;
    return (item.outcome === "sent" ? texts.sentMessage : texts.message)(
      kind,
      peer === undefined ? undefined : names.shownName(peer),
    );
  }
  const sentence = describeWithObserver(item.event, wording);
  const doubts = { stored: texts.hearsay, ignored: texts.overheard, rejected: texts.claim };
  return item.event.isHearsay ? doubts[item.outcome](sentence) : sentence;
}

/** Describes an event, and names its observer unless a nara reports on itself. */
export const describeWithObserver = (
  facts: EventFacts,
  { texts, catalogue: { events }, names }: Pick<LogWording, "texts" | "catalogue" | "names">,
): Phrase =>
  describeEvent(
    namesOf(facts).length > 1 ? { ...events, ...texts.reports } : events,
    facts.type === "tease" ? { ...facts, isOwnIdea: isNotableOwnIdea(facts, names.kindOf) } : facts,
    names.shownName,
  );

/** Returns the sentence of a group's row. */
export function describeGroup(group: Group, wording: LogWording): Phrase {
  if (group.journey !== undefined) return describeJourney(group.journey, group.items, wording);
  const together = togetherIn(group);
  return together === undefined
    ? describeItem(group.lead, wording)
    : plain(wording.texts.together[together.type](together.count));
}

function describeJourney(
  journey: Journey,
  items: Group["items"],
  { texts, catalogue, names }: LogWording,
): Phrase {
  const { actor, state, isHearsay } = journey.summary;
  const type = state === "home" ? "postcard-return" : "postcard-lost";
  const sentence =
    state === "travelling"
      ? texts.travelling(names.shownName(actor))
      : describeEvent(catalogue.events, { type, actor, target: actor }, names.shownName);
  const doubt = items.some(({ outcome }) => outcome === "stored") ? texts.hearsay : texts.overheard;
  return isHearsay ? doubt(sentence) : sentence;
}

/** The round-trip times between the distance classes (docs/reference/protocol/ui-and-api.md §b). */
const distanceLimitsMs = [10, 50, 150, 300];

/** Returns what the actor has said, if anything. The words of a rejected event may be forged. */
export function quoteItem(
  { event, outcome }: LogItem,
  { texts, catalogue, names }: LogWording,
): ShownText | undefined {
  if (event === undefined || outcome === "rejected") return undefined;
  if (event.type === "stamp") return event.stamp;
  if (event.type !== "tease" && event.type !== "gossip") return undefined;
  if (event.foldedReason !== undefined) return texts.folded;
  const joke = jokeOf(catalogue.jokes, event, names.shownName);
  return String(joke) === "" ? undefined : texts.quote(joke);
}

/** Returns the remark that an unfolded event shows, if it has one. */
export function remarkOn(event: LoggedEvent, { texts }: LogWording): ShownText | undefined {
  switch (event.type) {
    case "restart":
      return texts.restart(event.restarts);
    case "checkpoint":
      return texts.checkpoint(event.restarts, Math.floor(event.uptimeS / 3600));
    case "ping": {
      const distance = distanceLimitsMs.filter((limit) => event.rttMs >= limit).length;
      return texts.ping(event.rttMs.toFixed(1), distance);
    }
    case "seen":
      return event.via && texts.seen(event.via);
    default:
      return Object.entries(texts.remarks).find(([type]) => type === event.type)?.[1];
  }
}

/** Returns the note at the end of a row: why the item was dropped, or that it was sent. */
export function describeOutcome(item: LogItem, wording: LogWording): ShownText {
  const { texts } = wording;
  if (item.outcome === "ignored" && item.event === undefined) return texts.unsignedHistory.note;
  if (item.event?.objection)
    return texts.notRemembered(texts.traits[item.event.objection], isOwnAction(item.event));
  if ("reason" in item) return texts[item.outcome](texts.dropMeanings[item.reason]);
  if (item.event === undefined) return texts.transports[item.message.transport];
  return isOwnAction(item.event) ? texts.remembered : "";
}

/** Returns whether the nara has sent this gesture or postcard, as opposed to reporting on others. */
const isOwnAction = (event: LoggedEvent): boolean =>
  event.arrival?.path === "own" &&
  (isOneOf(event, ["tease", "wave", "stamp"]) ||
    (event.type === "postcard-return" && event.actor === event.target));

/** Returns the note at the end of a group's row: how much of the happening the nara remembers. */
function describeGroupOutcome({ items, lead }: Group, wording: LogWording): ShownText {
  const count = items.filter(({ outcome }) => outcome === "stored").length;
  const item = items.find(({ event }) => isOwnAction(event)) ?? lead;
  return count === 0 ? describeOutcome(item, wording) : wording.texts.rememberedCount(count);
}

/** Returns in a few words why an item was dropped. */
export const describeReason = (
  reason: DroppedItem["reason"],
  objection: LoggedEvent["objection"],
  { texts }: Pick<LogWording, "texts">,
): string => (objection ? texts.traits[objection] : texts.dropMeanings[reason]);

/** Explains why a dropped item had no effect. */
export function explainDrop(item: DroppedItem, { texts, names, me }: LogWording): ShownText {
  if (item.reason === "unsigned_history") return texts.unsignedHistory.effect;
  const trait = item.event?.objection;
  return trait
    ? texts.effects.filtered(names.shownName(me.name), trait, me.personality[trait])
    : texts.effects.dropped(texts.dropMeanings[item.reason]);
}

/** Describes how an event first arrived, and how its copies did. */
export function describeRoute(
  arrival: TracedOrigin | undefined,
  copies: readonly TracedOrigin[],
  { texts, names }: LogWording,
): ShownText {
  const first = arrival ? texts.paths[arrival.path](senderOf(arrival, names)) : texts.unknownPath;
  const later = copies.flatMap((copy) =>
    copy.path === "own" ? [] : plain(texts.laterPaths[copy.path](senderOf(copy, names))),
  );
  return later.length === 0 ? first : texts.thenAgain(first, later);
}

const senderOf = (origin: TracedOrigin, names: LogWording["names"]): ShownName =>
  names.shownName("from" in origin ? origin.from : "");

/** Describes what proves an event's authorship. `vouchers` relayed an unsigned event. */
export function describeSignature(
  { isHearsay, kind, actor, observer: author = actor }: LoggedEvent,
  vouchers: readonly string[],
  { texts: { signatures }, names }: LogWording,
): ShownText {
  if (!isHearsay)
    return kind === "checkpoint" ? signatures.voted : signatures.valid(names.shownName(author));
  return vouchers.length === 0
    ? signatures.unproven
    : signatures.vouched(vouchers.map(names.shownName));
}

/** Describes what an event contributes to one belief. */
export function describeEffect(
  { about, belief, value }: EventView["effects"][number],
  { texts: { effects }, catalogue: { common, dates }, names, me }: LogWording,
): ShownText {
  const name = names.shownName(about);
  if (belief === "clout")
    return effects.clout(name, withSign(value ?? 0), names.shownName(me.name));
  const describeValue = (): string => {
    if (value === undefined) return effects.inSummary;
    if (belief === "online") return value > 0 ? effects.online : effects.offline;
    if (belief === "restarts") return common.count(value);
    if (value === 0) return effects.unknown;
    return belief === "uptime" ? common.duration(value * 1000) : dates.dateAndTime(value * 1000);
  };
  return phrase`${effects.beliefs[belief](name)}: ${plain(describeValue())}`;
}
