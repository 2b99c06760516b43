/** Sums up what happened while a person was away: at most seven lines, the most personal first. */

import { nsOfMs } from "../base/nanoseconds.ts";
import type { Clock } from "../base/ports.ts";
import type { CurrentTexts, Texts } from "../base/texts.ts";
import { socialAction } from "../events/social.ts";
import { actorOf, type SyncEvent, targetOf } from "../events/sync-event.ts";
import { newestFirst } from "../events/time-order.ts";
import type { Ledger } from "../ledger/ledger-types.ts";
import type { Projections } from "../projections/projections.ts";
import type { IgnoredTeases } from "../trust/ignored-teases.ts";
import { descriptionOf } from "./event-entries.ts";
import type { AwayLine, AwayQuery } from "./view.ts";

export interface AwayParts {
  readonly clock: Pick<Clock, "nowNs">;
  readonly ledger: Pick<Ledger, "newest">;
  readonly projections: Pick<Projections, "online">;
  readonly ignoredTeases: Pick<IgnoredTeases, "all">;
  readonly texts: CurrentTexts;
}

/** What is known about the time in which a person was away. */
export interface AwayFacts extends Pick<AwayQuery, "myName" | "before" | "seenIds"> {
  /** The events of that time, the newest first. */
  readonly events: readonly SyncEvent[];
  /** Whether it is online now. */
  isOnline(name: string): boolean;
}

type Line = Omit<AwayLine, "topic">;

const maxLines = 7;
/** Naras that teased this one have a line each, up to this number. */
const maxTeasers = 3;
/** Names in one line. The others are counted. */
const maxNames = 3;
/** Restarts and further teases are only added while the list is shorter than this. */
const enoughLines = 3;

/** The newest events of the time in which a person was away. Older ones are not summed up. */
const maxEventsWhileAway = 5000;
export function whileAwayFromLedger(
  { fromMs, toMs, ...query }: AwayQuery,
  { clock, ledger, projections, ignoredTeases, texts }: AwayParts,
): readonly AwayLine[] {
  const fromNs = nsOfMs(fromMs);
  const upToNs = nsOfMs(toMs);
  const remembered = ledger.newest(
    maxEventsWhileAway,
    ({ kind, tsNs }) => kind !== "ping" && tsNs > fromNs,
    { upToNs },
  );
  const ignored = ignoredTeases.all().filter(({ tsNs }) => tsNs > fromNs && tsNs <= upToNs);
  const events = newestFirst([...remembered, ...ignored]);
  const isOnline = (name: string): boolean =>
    projections.online.statusOf(name, clock.nowNs()) === "ONLINE";
  return whileAway({ ...query, events, isOnline }, texts());
}

export function whileAway(
  { myName, events: all, before, seenIds, isOnline }: AwayFacts,
  texts: Texts,
): readonly AwayLine[] {
  const { away } = texts;
  const events = all.filter(({ id }) => !seenIds?.includes(id));
  const lineAbout = (event: SyncEvent, icon: string, text: string): Line => ({
    eventId: event.id,
    icon,
    text,
    detail: isTease(event) ? descriptionOf(event, texts).detail : "",
  });
  /** One line for all of them, or none. */
  const oneLineForAll = (
    found: ReadonlyMap<string, NonEmptyEvents>,
    icon: string,
    say: (names: string, isOne: boolean) => string,
  ): readonly Line[] => {
    const [latest] = [...found.values()][0] ?? [];
    if (latest === undefined) return [];
    const names = away.list([...found.keys()].slice(0, maxNames), found.size - maxNames);
    return [lineAbout(latest, icon, say(names, found.size === 1))];
  };

  const known = new Set(before.map(({ name }) => name));
  const wereOnline = new Set(before.filter(({ isOnline }) => isOnline).map(({ name }) => name));
  const teases = events.filter(isTease);
  /** The naras that did this to mine. */
  const didToMe = (action: string): Map<string, NonEmptyEvents> =>
    byName(
      events.filter(
        (event) =>
          event.kind === "social" &&
          socialAction(event.payload) === action &&
          targetOf(event) === myName,
      ),
      actorOf,
    );

  const teasesOfMe = [...didToMe("tease")]
    .slice(0, maxTeasers)
    .map(([name, [latest, ...earlier]]) =>
      lineAbout(latest, "😈", away.teasedYou(name, earlier.length + 1)),
    );
  const checkpoints = events
    .filter((event) => event.kind === "checkpoint" && targetOf(event) === myName)
    .slice(0, 1)
    .map((event) => lineAbout(event, "📸", away.agreed));
  const arrivals = byName(
    events.filter((event) => event.kind === "hey-there" && actorOf(event) !== myName),
    actorOf,
  );
  const departures = byName(events.filter(isLeaving), subjectOf);
  const here = filterByName(arrivals, isOnline);
  const gone = filterByName(departures, (name) => !isOnline(name));
  const newcomers = filterByName(here, (name) => !known.has(name));
  const returned = filterByName(here, (name) => known.has(name) && !wereOnline.has(name));
  const leavers = filterByName(gone, (name) => wereOnline.has(name));
  const visitors = filterByName(arrivals, (name) => gone.has(name) && !wereOnline.has(name));
  const restarted = filterByName(here, (name) => wereOnline.has(name));
  const mine = withTopic("me", [
    ...teasesOfMe,
    ...oneLineForAll(didToMe("wave"), "👋", away.waved),
    ...oneLineForAll(didToMe("stamp"), "💌", away.stamped),
    ...checkpoints,
    ...oneLineForAll(didToMe("offline"), "👀", away.noticed),
  ]);
  const changes = withTopic("neighbours", [
    ...oneLineForAll(newcomers, "🌱", away.areNew),
    ...oneLineForAll(returned, "🌤️", away.areBack),
    ...oneLineForAll(leavers, "🌙", away.left),
    ...oneLineForAll(visitors, "🐾", away.visited),
  ]);
  const amongKnown = teases.filter(
    (event) => known.has(actorOf(event)) && known.has(targetOf(event)),
  );
  // One line for each target, so that the note tells of different naras.
  const gossip = [...byName(amongKnown, targetOf)]
    .slice(0, Math.max(1, enoughLines - mine.length - changes.length))
    .map(([name, [latest]]) => lineAbout(latest, "😈", away.teased(actorOf(latest), name)));
  const lines = [...mine, ...withTopic("village", gossip), ...changes];
  const passing = withTopic("passing", oneLineForAll(restarted, "🌅", away.wokeUp)).slice(
    0,
    Math.max(0, enoughLines - lines.length),
  );
  return [...lines, ...passing].slice(0, maxLines);
}

const withTopic = (topic: AwayLine["topic"], lines: readonly Line[]): readonly AwayLine[] =>
  lines.map((line) => ({ ...line, topic }));

const isTease = (event: SyncEvent): boolean =>
  event.kind === "social" && event.payload.type === "tease";

const isLeaving = (event: SyncEvent): boolean =>
  event.kind === "chau" ||
  (event.kind === "observation" &&
    event.payload.type === "status-change" &&
    event.payload.online_state === "MISSING");

/** The nara that left, not the one that noticed it. */
const subjectOf = (event: SyncEvent): string =>
  event.kind === "chau" ? actorOf(event) : targetOf(event);

type NonEmptyEvents = readonly [SyncEvent, ...SyncEvent[]];

/** Groups the events by name, and keeps their order. */
function byName(
  events: readonly SyncEvent[],
  nameOf: (event: SyncEvent) => string,
): Map<string, NonEmptyEvents> {
  const found = new Map<string, NonEmptyEvents>();
  for (const event of events) {
    const earlier = found.get(nameOf(event));
    found.set(nameOf(event), earlier === undefined ? [event] : [...earlier, event]);
  }
  return found;
}

const filterByName = (
  found: ReadonlyMap<string, NonEmptyEvents>,
  isWanted: (name: string) => boolean,
): ReadonlyMap<string, NonEmptyEvents> => new Map([...found].filter(([name]) => isWanted(name)));
