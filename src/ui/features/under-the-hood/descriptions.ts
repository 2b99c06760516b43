/**
 * Pure functions that produce the texts and values of the inspector ("Under the hood"): the origin
 * of events, the state of the mesh, beliefs (values that a nara derives from events), votes and
 * checkpoints, uptime per day, and the legend of a flair (the emoji badges that a nara publishes).
 */

import type {
  BallotView,
  BallotVoteView,
  Belief,
  BeliefView,
  CastVoteView,
  CheckpointView,
  DropCount,
  EventView,
  MeshView,
  OnlinePeriod,
  OnlineState,
  ShownArrival,
} from "../../../app/view/view.ts";
import type { Catalogue } from "../../../locales/catalogue.ts";
import { withSign } from "../../../locales/formats.ts";
import type { DropReason } from "../../../nara/base/drops.ts";
import { charactersOf } from "../../../nara/codec/written-text.ts";
import type { RestoreReport } from "../../../nara/sync/dump.ts";
import { maxWaitForFirstReportMs, minCheckpointIntervalS } from "../../../worker/protocol.ts";

/**
 * Describes how an event is authenticated: by its signers, or, if it is unsigned, by the peers that
 * vouch for it.
 */
export const proofText = (
  texts: Catalogue["event"],
  { signed, author, vouchers }: EventView,
): string => {
  if (signed) return author === undefined ? texts.signedBySeveral : texts.signedBy(author);
  return vouchers.length === 0 ? texts.notSigned : texts.relayedBy(vouchers);
};

/** Describes how an event reached the user's nara. */
export const arrivalText = (
  texts: Catalogue["event"],
  arrival: ShownArrival | undefined,
): string => {
  if (arrival === undefined) return texts.arrival.forgotten;
  return arrival.path === "zine" || arrival.path === "sync"
    ? texts.arrival[arrival.path](arrival.from)
    : texts.arrival[arrival.path];
};

/**
 * Describes the progress of fetching missed events, or the last result. Returns "" if no fetch has
 * run yet.
 */
export function recoveryText(
  texts: Catalogue["recovery"],
  { recoveryProgress, lastRecovery }: Pick<MeshView, "recoveryProgress" | "lastRecovery">,
): string {
  if (recoveryProgress !== null) return texts.progress(recoveryProgress.eventCount);
  if (lastRecovery === null) return "";
  const { eventCount, sources } = lastRecovery;
  return sources.length === 0 ? texts.nothingMissed : texts.fetched(eventCount, sources.length);
}

/** The default port of a mesh address (docs/reference/protocol/mesh-runtime-checkpoints.md §1). */
const meshPort = 7433;

/**
 * Returns the entry URL of a nara's web API, which dashboards read (docs/reference/server.md, Web
 * API).
 *
 * @param address the nara's mesh address, with or without a port.
 */
export const webApiUrl = (address: string): string =>
  `http://${address.includes(":") ? address : `${address}:${meshPort}`}/narae.json`;

/**
 * Counts the invalid lines and rejected events of an import by reason, the most frequent reason
 * first.
 */
export function countImportRejections({ bad, dropped }: RestoreReport): readonly DropCount[] {
  const counts = new Map<DropReason, number>();
  for (const [reason, count] of [...Object.entries(bad), ...Object.entries(dropped)]) {
    counts.set(reason as DropReason, (counts.get(reason as DropReason) ?? 0) + count);
  }
  return [...counts]
    .map(([reason, count]) => ({ reason, count }))
    .sort((a, b) => b.count - a.count || (a.reason < b.reason ? -1 : 1));
}

/**
 * Formats a value as a status, time, duration or number, depending on `belief`.
 *
 * @param belief the property of a nara that the value describes, such as its uptime or clout
 * @param value what one event says about that property. Times and durations are in seconds, and 0
 *   means unknown. Undefined if the event is not counted separately, for example because a
 *   checkpoint already covers it.
 */
export const valueText = (
  texts: Catalogue["opinions"],
  common: Catalogue["common"],
  belief: Belief,
  value: number | undefined,
  nowMs: number,
): string => {
  if (value === undefined) return texts.inSummary;
  switch (belief) {
    case "online":
      return value > 0 ? texts.online : texts.notOnline;
    case "start-time":
    case "last-restart":
      return value > 0 ? common.timeAgo(nowMs, value * 1000) : texts.unknown;
    case "restarts":
      return String(value);
    case "uptime":
      return value > 0 ? common.duration(value * 1000) : texts.unknown;
    case "clout":
      return withSign(value);
  }
};

/**
 * Formats the current value of a belief.
 *
 * @param all all beliefs about the same nara, which are needed to tell "never restarted" from
 *   "unknown".
 */
export function beliefText(
  texts: Catalogue["opinions"],
  common: Catalogue["common"],
  { belief, value, online }: BeliefView,
  all: readonly BeliefView[],
  nowMs: number,
): string {
  if (belief === "online") return texts.statuses[online ?? "NOT_SEEN"];
  const isKnown = (wanted: Belief): boolean =>
    all.some((candidate) => candidate.belief === wanted && candidate.value > 0);
  const hasNeverRestarted = isKnown("start-time") && !isKnown("restarts");
  return belief === "last-restart" && hasNeverRestarted
    ? texts.never
    : valueText(texts, common, belief, value, nowMs);
}

type CheckpointTexts = Catalogue["checkpoints"];

/** Describes the progress or the result of a checkpoint vote. */
export const ballotStatus = (texts: CheckpointTexts, ballot: BallotView): string => {
  const { votes, expected, outcome, round } = ballot;
  if (outcome?.status === "agreed") {
    const group = largestGroup(ballot);
    return (group.every(isInFavour) ? texts.agreed : texts.agreedOtherwise)(group.length);
  }
  if (outcome !== null) return texts.failed(outcome.reason);
  return (round === 1 ? texts.firstRound : texts.secondRound)(votes.length, expected);
};

/**
 * Formats the remaining time of a vote, such as "42 s left". Returns "" once the vote has ended.
 */
export const timeLeft = (
  texts: CheckpointTexts,
  { endsAtMs, outcome }: BallotView,
  nowMs: number,
): string =>
  outcome === null ? texts.secondsLeft(Math.max(0, Math.ceil((endsAtMs - nowMs) / 1000))) : "";

/**
 * Returns the earliest time at which the user's nara may propose its next checkpoint, or 0 if it
 * has none yet.
 *
 * @param chain the nara's checkpoints, newest first.
 */
export const nextVoteAtMs = ([latest]: readonly Pick<CheckpointView, "asOfMs">[]): number =>
  latest === undefined ? 0 : latest.asOfMs + minCheckpointIntervalS * 1000;

/**
 * Describes how long the user must wait before proposing a checkpoint. Returns "" if no wait is
 * known.
 */
export const waitText = (
  texts: CheckpointTexts,
  chain: readonly Pick<CheckpointView, "asOfMs">[],
  lastStartAtMs: number,
  minutesUntil: (atMs: number) => number,
): string => {
  const afterCheckpoint = minutesUntil(nextVoteAtMs(chain));
  if (afterCheckpoint > 0) return texts.nextVoteIn(afterCheckpoint);
  // The first vote must wait until neighbours have reported the nara's start. The page cannot see
  // those reports, so show the longest possible wait.
  const afterStart = minutesUntil(lastStartAtMs + maxWaitForFirstReportMs);
  return afterStart > 0 && chain.length === 0 ? texts.firstVoteWithin(afterStart) : "";
};

/**
 * Returns true if a vote includes the start time of the nara that it is about. A vote without a
 * start time is never counted, even if it agrees with the proposal.
 */
const hasStartTime = ({ signed }: BallotVoteView): boolean => signed.firstSeenAtMs > 0;

export const isInFavour = (vote: BallotVoteView): boolean => vote.agrees && hasStartTime(vote);

/** Describes a neighbour's vote. */
export const voteText = (texts: CheckpointTexts, vote: BallotVoteView): string => {
  if (!hasStartTime(vote)) return texts.doesNotCount;
  return vote.agrees ? texts.agrees : texts.disagrees(texts.stats(vote.signed));
};

/** Describes the vote that the user's nara cast on another nara's checkpoint. */
export const ownVoteText = (
  texts: CheckpointTexts,
  { round, agreed, signed }: CastVoteView,
  ago: string,
): string => (agreed ? texts.ownVoteFor : texts.ownVoteAgainst)(ago, round, texts.stats(signed));

/** Describes the checkpoint that precedes the given checkpoint in the nara's chain. */
export const previousText = (
  texts: CheckpointTexts,
  { previousId }: CheckpointView,
  chain: readonly CheckpointView[],
): string => {
  if (previousId === undefined) return texts.isFirst;
  const previous = chain.find(({ id }) => id === previousId);
  return previous === undefined ? texts.previousUnknown : texts.previous(previous.asOfMs);
};

/** Returns the largest group of votes that signed identical values. */
const largestGroup = ({ votes }: BallotView): readonly BallotVoteView[] => {
  const groups = new Map<string, BallotVoteView[]>();
  for (const vote of votes.filter(hasStartTime)) {
    const key = JSON.stringify(vote.signed);
    groups.set(key, [...(groups.get(key) ?? []), vote]);
  }
  return [...groups.values()].sort((a, b) => b.length - a.length)[0] ?? [];
};

export interface AwakeDay {
  /** The start of the day, in the local time zone. */
  readonly startMs: number;
  readonly awakeMs: number;
  /** The online periods, as fractions of the day from 0 to 1. */
  readonly spans: readonly { readonly from: number; readonly to: number }[];
}

const shownDays = 7;

/**
 * Splits online periods into the last seven days, oldest first. Leading days without any online
 * period are omitted.
 */
export const awakeDays = (periods: readonly OnlinePeriod[], nowMs: number): readonly AwakeDay[] => {
  const today = new Date(nowMs);
  const startOf = (daysAgo: number): number =>
    new Date(today.getFullYear(), today.getMonth(), today.getDate() - daysAgo).getTime();
  const days = Array.from({ length: shownDays }, (_, index) => {
    const daysAgo = shownDays - 1 - index;
    return awakeOn(periods, startOf(daysAgo), startOf(daysAgo - 1), nowMs);
  });
  const first = days.findIndex(({ spans }) => spans.length > 0);
  return first < 0 ? [] : days.slice(first);
};

const awakeOn = (
  periods: readonly OnlinePeriod[],
  startMs: number,
  endMs: number,
  nowMs: number,
): AwakeDay => {
  const onThisDay = periods
    .map(({ fromMs, toMs }) => ({
      from: Math.max(fromMs, startMs),
      to: Math.min(toMs ?? nowMs, endMs),
    }))
    .filter(({ from, to }) => to > from);
  const fractionOfDay = (atMs: number): number => (atMs - startMs) / (endMs - startMs);
  return {
    startMs,
    awakeMs: onThisDay.reduce((sum, { from, to }) => sum + to - from, 0),
    spans: onThisDay.map(({ from, to }) => ({ from: fractionOfDay(from), to: fractionOfDay(to) })),
  };
};

export interface FlairMark {
  readonly mark: string;
  readonly meaning: string;
}

/**
 * The maximum number of emojis that are explained. The reference implementation produces flairs of
 * about twenty.
 */
const maxMarks = 32;

/**
 * Returns the legend of a flair (docs/reference/protocol/identity.md §4). The legend lists each
 * emoji once, in order of appearance. Purely decorative emojis share one entry, which describes
 * them as things that the nara likes (`texts.liking`).
 */
export function legendOf(
  texts: Catalogue["flair"],
  common: Catalogue["common"],
  nara: {
    readonly name: string;
    readonly flair: string;
    readonly trend: string;
    readonly trendEmoji: string;
  },
): readonly FlairMark[] {
  const meanings = new Map(Object.entries(texts.marks));
  const marks = firstMarks(nara.flair, maxMarks);
  const legend = marks.map((mark, index) => ({ mark, meaning: meaningOf(mark, index) }));
  const distinct = legend.filter(({ mark }, index) => marks.indexOf(mark) === index);
  const likings = distinct.filter(({ meaning }) => meaning === texts.liking);
  const allLikings = { mark: likings.map(({ mark }) => mark).join(""), meaning: texts.liking };
  return distinct
    .filter((line) => likings.indexOf(line) < 1)
    .map((line) => (line === likings[0] ? allLikings : line));

  function meaningOf(mark: string, index: number): string {
    const known = meanings.get(mark);
    if (known !== undefined) return known;
    if (index === 0) return texts.gemstone;
    if (nara.trend !== "" && mark === nara.trendEmoji) return common.trend(nara.trend, nara.name);
    return texts.liking;
  }
}

/**
 * Pairs of badges for the oldest and the youngest nara. A flair can contain both badges of a pair.
 * That is contradictory, so both are then hidden.
 */
const opposites = [
  ["🧓", "🐤"],
  ["👑", "🐦"],
] as const;
/** The badge for the most restarts. As long as no nara has restarted, all naras tie and get it. */
const mostRestarts = "🔁";
/**
 * The badge for an unknown age. It may remain in a flair for minutes after the age has become
 * known.
 */
const unknownAge = "🤔";

/** The badges that apply only while a nara is online. */
const marksWhileOnline = [unknownAge, "🧓", "👑", "🐤", "🐦", "💬", "📈", "🆒", "📡", "🌙"];

interface NaraWithFlair {
  readonly flair: string;
  readonly restarts: number;
  /** Undefined or 0 if the age of the nara is unknown. */
  readonly firstSeenAtMs?: number;
  /** Undefined for the user's own nara. */
  readonly online?: OnlineState | undefined;
}

/** Returns the flair without its meaningless or outdated badges. */
export const shownFlair = (nara: NaraWithFlair): string =>
  [
    ...(nara.online === "OFFLINE" || nara.online === "MISSING" ? marksWhileOnline : []),
    ...opposites.filter((pair) => pair.every((mark) => nara.flair.includes(mark))).flat(),
    ...(nara.firstSeenAtMs ? [unknownAge] : []),
    ...(nara.restarts > 0 ? [] : [mostRestarts]),
  ].reduce((flair, mark) => flair.replaceAll(mark, ""), nara.flair);

/** Returns the first `count` emojis of a flair. */
const firstMarks = (flair: string, count: number): readonly string[] =>
  charactersOf(flair).slice(0, count);
