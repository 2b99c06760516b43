/** Says who has written each text of an event or an activity (gate/gate.ts). */

import { cleanText } from "../../nara/codec/written-text.ts";
import type { EventFacts, Participants } from "../../nara/events/event-facts.ts";
import { eventTypes } from "../../nara/events/event-facts.ts";
import { hasQuips } from "../../nara/events/quips.ts";
import { decodeSyncEvent, namesIn } from "../../nara/events/sync-event.ts";
import { isValidPeerName } from "../../nara/identity/names.ts";
import type { LedgerEvent } from "../../nara/runtime/event-queries.ts";
import type { ServiceEvent } from "../../nara/runtime/stored-event.ts";
import type { TracedOrigin } from "../../nara/runtime/trace.ts";
import { type Author, nothing } from "../gate/author.ts";
import type { Judge } from "../gate/gate.ts";
import {
  type Admitted,
  admit,
  admitEach,
  type Rules,
  type TextRule,
  unchecked,
  verbatim,
  verbatimIn,
  withFields,
} from "../gate/shown.ts";
import { maskedName } from "../gate/standing.ts";
import { shownTimeOf } from "../gate/visit-times.ts";
import type { Activity, ActivityBase, EventActivity } from "./activity.ts";
import { admitCarriedCard, admitOwnCard, knownStamp } from "./shown-postcards.ts";

const admitMail = verbatimIn("friendKey", "id");

/** The sender chooses the id of an event until it is verified. */
export const eventId: TextRule<never> = (id) => (/^[\da-f]+$/.test(id) ? verbatim(id) : nothing);

export const mentionEach = (names: readonly string[], judge: Judge) =>
  admitEach(names, (name) => (name ? judge.mention(name) : nothing));

export const admitOrigin = (origin: TracedOrigin, judge: Judge) =>
  admit(origin, { from: judge.mention });

// ── Events ────────────────────────────────────────────────────────────────────────────────────

const authorOf = ({ actor, observer = actor }: Participants, isProven: boolean, judge: Judge) =>
  isProven ? judge.authorOf({ name: observer }) : judge.unproven();

const haveAPlace = (names: readonly (string | undefined)[], judge: Judge): boolean =>
  names.every((name) => !name || judge.mayName(name));

/** A reason that selects none of the protocol's jokes is free text. */
function withFoldedReason<Facts extends EventFacts>(facts: Facts, { visibility }: Author): Facts {
  if (
    (facts.type !== "tease" && facts.type !== "gossip") ||
    !facts.reason ||
    hasQuips(facts.reason)
  )
    return facts;
  const text = visibility.text === "removed" ? "" : cleanText(facts.reason);
  if (visibility.text === "shown" && text !== "")
    return text === facts.reason ? facts : { ...facts, reason: text };
  const reason = facts.type === "tease" ? "random" : "";
  return { ...facts, reason, ...(text !== "" && { foldedReason: text }) };
}

const factRules = (author: Author, isProven: boolean, judge: Judge): Rules<EventFacts> => ({
  actor: judge.mention,
  target: judge.mention,
  observer: judge.mention,
  // `withFoldedReason` has replaced it.
  reason: unchecked,
  foldedReason: author.opened,
  stamp: knownStamp,
  via: author.matching(/^(zine|mesh|ping|sync)$/),
  // The ledger holds only kinds that this nara has declared. The trace also shows dropped events.
  serviceKind: (kind) => verbatim(isProven ? kind : maskedName),
});

/**
 * Admits the facts of an event, or returns undefined if a participant has no place.
 *
 * @param rulesOfRest the rules for the fields that the record has beyond its facts
 */
export function admitFacts<Facts extends EventFacts>(
  facts: Facts,
  isProven: boolean,
  judge: Judge,
  rulesOfRest: (author: Author) => NoInfer<Omit<Rules<Facts>, keyof Rules<EventFacts>>>,
): Admitted<Facts> | undefined {
  if (!haveAPlace([facts.actor, facts.target, facts.observer], judge)) return undefined;
  const author = authorOf(facts, isProven, judge);
  const rules = { ...factRules(author, isProven, judge), ...rulesOfRest(author) };
  return admit(withFoldedReason(facts, author), rules as Rules<Facts>);
}

export const admitLedgerEvent = (event: LedgerEvent, judge: Judge) =>
  admitFacts(event, event.verification === "signed", judge, () => ({ id: eventId }));

/** The payload is the service's own. */
export function admitServiceEvent(event: ServiceEvent, judge: Judge) {
  const author = judge.authorOf({ name: event.author, key: event.authorKey });
  if (author.visibility.place === "no") return undefined;
  return admit(event, { id: eventId, author: author.name, authorKey: verbatim });
}

/** The fields that some screens add to an event. */
interface EventDetails {
  readonly arrival?: TracedOrigin | undefined;
  /** The event's JSON. */
  readonly source?: string | undefined;
}

export function admitEvent<Event extends EventActivity & EventDetails>(
  event: Event,
  judge: Judge,
  rulesOfRest: NoInfer<Omit<Rules<Event>, keyof Rules<EventActivity & EventDetails>>>,
): Admitted<Event> | undefined {
  const atMs = shownTimeOf(event, event.atMs, judge);
  // The JSON has the exact time, and cannot change without breaking its signature.
  const timed =
    atMs === event.atMs ? event : { ...event, atMs, ...(event.source && { source: "" }) };
  return admitFacts(timed, !event.isHearsay, judge, (author) => {
    const rules: Omit<Rules<EventActivity & EventDetails>, keyof Rules<EventFacts>> = {
      id: eventId,
      mail: admitMail,
      arrival: (origin) => admitOrigin(origin, judge),
      source: (json) => (namesOnlyShown(json, judge) ? author.opened(withEscapes(json)) : nothing),
    };
    return { ...rules, ...rulesOfRest } as Omit<Rules<Event>, keyof Rules<EventFacts>>;
  });
}

/** An event's JSON names more naras than its facts do, such as the signer of a rejected event. */
function namesOnlyShown(json: string, judge: Judge): boolean {
  const event = decodeSyncEvent(json);
  return event.ok && haveAPlace(namesIn(event.value).filter(isValidPeerName), judge);
}

/** Escapes invisible characters, such as direction overrides. The JSON parses to the same value. */
const withEscapes = (json: string): string =>
  json.replace(/\p{Cf}/gu, (character) =>
    character.replace(/./g, (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, "0")}`),
  );

// ── Activities ────────────────────────────────────────────────────────────────────────────────

export function admitActivity(activity: Activity, judge: Judge): Admitted<Activity> | undefined {
  const { mail, actor, atMs } = activity;
  if (mail && !judge.authorOf({ name: actor, key: mail.friendKey }).hasPlace) return undefined;
  if (isEventFacts(activity)) {
    const timed = withFields(activity, { atMs: shownTimeOf(activity, atMs, judge) });
    return admitFacts(timed, !activity.isHearsay, judge, () => ({ id: verbatim, mail: admitMail }));
  }
  const { mention } = judge;
  const about = [actor, activity.target, activity.observer];
  if (activity.type === "trend") about.push(activity.founder);
  if (activity.type === "zine") about.push(activity.rumour.actor, activity.rumour.target);
  if (!haveAPlace(about, judge)) return undefined;
  const base = {
    id: verbatim,
    mail: admitMail,
    actor: mention,
    target: mention,
    observer: mention,
  };
  switch (activity.type) {
    case "postcard":
      return admit(activity, { ...base, carriers: (names) => mentionEach(names, judge) });
    case "postcard-home":
      return admit(activity, { ...base, card: (card) => admitOwnCard(card, judge) });
    case "postcard-carried": {
      const card = admitCarriedCard(activity.card, judge);
      return card && admit(activity, { ...base, card: () => card });
    }
    default:
      return admit(activity, {
        ...base,
        founder: mention,
        game: (game) => admit(game, { name: mention }),
        rumour: (rumour) => admit(rumour, { actor: mention, target: mention }),
        // Only the user lists sites.
        site: (site) => verbatim(cleanText(site)),
      });
  }
}

const isEventFacts = (activity: Activity): activity is ActivityBase & EventFacts =>
  activity.type in eventTypes;
