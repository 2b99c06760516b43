/** Puts the items of the event log into words. */
import * as v from "valibot";
import type { EventView, Personality } from "../../../../app/view/view.ts";
import type { Catalogue } from "../../../../locales/catalogue.ts";
import { withSign } from "../../../../locales/formats.ts";
import type { TracedOrigin } from "../../../../nara/runtime/trace.ts";
import { storesSocial } from "../../../../worker/protocol.ts";
import type { NaraNames } from "../../../naras/names.ts";
import type { NetworkTexts } from "../base/network-texts.ts";
import type { DroppedItem, LoggedEvent, LogItem } from "./log-items.ts";

export interface LogWording {
  readonly texts: NetworkTexts["log"];
  readonly catalogue: Pick<Catalogue, "common" | "dates" | "drops" | "jokes">;
  readonly names: Pick<NaraNames, "shownName" | "namesMatching">;
  /** The nara whose log this is. */
  readonly me: { readonly name: string; readonly personality: Personality };
}

/** Returns the sentence of a row. It contains real names, which `NamesIn` replaces. */
export function describeItem(item: LogItem, { texts }: Pick<LogWording, "texts">): string {
  if (item.event === undefined) return texts.message(item.message.kind, item.message.peer);
  const { action, actor = "", target = "", text, signed } = item.event;
  const report = Object.entries(texts.reports).find(([key]) => key === action)?.[1];
  const sentence = report && actor !== target ? report(actor, target) : text;
  if (signed) return sentence;
  return { stored: texts.hearsay, ignored: texts.unchecked, rejected: texts.claim }[item.outcome](
    sentence,
  );
}

/** Returns the note at the end of a row: how the item arrived, or why it was dropped. */
export function describeOutcome(item: LogItem, wording: LogWording): string {
  const { texts, names } = wording;
  if (item.outcome !== "stored") return texts[item.outcome](describeReason(item, wording));
  const { arrival } = item.event;
  return arrival ? texts.paths[arrival.path](senderOf(arrival, names)) : "";
}

/** Returns in a few words why an item was dropped. */
export function describeReason(item: DroppedItem, { texts, catalogue, me }: LogWording): string {
  const trait = findObjectingTrait(item, me.personality);
  return trait ? texts.traits[trait] : catalogue.drops.meanings[item.reason];
}

/** Explains why a dropped item had no effect. */
export function explainDrop(
  item: DroppedItem,
  { texts, catalogue, names, me }: LogWording,
): string {
  const trait = findObjectingTrait(item, me.personality);
  return trait
    ? texts.effects.filtered(names.shownName(me.name), trait, me.personality[trait])
    : texts.effects.dropped(catalogue.drops.meanings[item.reason]);
}

const socialSource = v.pipe(
  v.string(),
  v.parseJson(),
  v.object({ social: v.object({ type: v.string(), reason: v.optional(v.string(), "") }) }),
);
const averagePersonality: Personality = { chill: 50, agreeableness: 50, sociability: 50 };

/** Returns the trait with which an otherwise average nara would have filtered the event too. */
function findObjectingTrait({ reason, event }: DroppedItem, personality: Personality) {
  if (reason !== "filtered") return undefined;
  if (event?.kind === "observation") return "chill";
  const parsed = v.safeParse(socialSource, event?.source);
  if (!parsed.success) return undefined;
  const { social } = parsed.output;
  return (["chill", "agreeableness", "sociability"] as const).find(
    (trait) =>
      !storesSocial(
        { ...averagePersonality, [trait]: personality[trait] },
        social.type,
        social.reason,
      ),
  );
}

/** Describes how an event first arrived, and how its copies did. */
export function describeRoute(
  arrival: TracedOrigin | undefined,
  copies: readonly TracedOrigin[],
  { texts, names }: LogWording,
): string {
  const first = arrival ? texts.paths[arrival.path](senderOf(arrival, names)) : texts.unknownPath;
  const later = copies.flatMap((copy) =>
    copy.path === "own" ? [] : texts.laterPaths[copy.path](senderOf(copy, names)),
  );
  return later.length === 0 ? first : texts.thenAgain(first, later);
}

const senderOf = (origin: TracedOrigin, names: LogWording["names"]): string =>
  "from" in origin ? names.shownName(origin.from) : "";

/** Describes what proves an event's authorship. `vouchers` relayed an unsigned event. */
export function describeSignature(
  { signed, kind, actor = "" }: LoggedEvent,
  vouchers: readonly string[],
  { texts: { signatures }, names }: LogWording,
): string {
  if (signed)
    return kind === "checkpoint" ? signatures.voted : signatures.valid(names.shownName(actor));
  return vouchers.length === 0
    ? signatures.unproven
    : signatures.vouched(vouchers.map(names.shownName));
}

/** Describes what an event contributes to one belief. */
export function describeEffect(
  { about, belief, value }: EventView["effects"][number],
  { texts: { effects }, catalogue: { common, dates }, names, me }: LogWording,
): string {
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
  return `${effects.beliefs[belief](name)}: ${describeValue()}`;
}
