/**
 * The sentences and figures of the inspector: the origin of events, the mesh, beliefs, votes and checkpoints,
 * uptime by day, and flair.
 */

import type { Catalogue } from "../../../locales/catalogue.ts";
import { withSign } from "../../../locales/formats.ts";
import type { DropReason } from "../../../nara/base/drops.ts";
import { charactersOf } from "../../../nara/codec/written-text.ts";
import type { RestoreReport } from "../../../nara/sync/dump.ts";
import type {
  AnswerView,
  BallotView,
  BallotVoteView,
  Belief,
  BeliefView,
  CheckpointView,
  DropCount,
  EventView,
  MeshView,
  OnlinePeriod,
  OnlineState,
  ShownArrival,
} from "../../../nara/view/view.ts";
import { maxWaitForFirstReportMs, minCheckpointIntervalS } from "../../../worker/protocol.ts";

/** Names the author of the event or the naras that passed it on, and says whether it is signed. */
export const proofText = (
  texts: Catalogue["event"],
  { signed, author, vouchers }: EventView,
): string => {
  if (signed) return author === "" ? texts.signedBySeveral : texts.signedBy(author);
  return vouchers.length === 0 ? texts.notSigned : texts.toldBy(vouchers);
};

/** How the event came to my nara. */
export const arrivalText = (
  texts: Catalogue["event"],
  arrival: ShownArrival | undefined,
): string => {
  if (arrival === undefined) return texts.arrival.forgotten;
  return arrival.path === "zine" || arrival.path === "sync"
    ? texts.arrival[arrival.path](arrival.from)
    : texts.arrival[arrival.path];
};

/** The progress of fetching missed events, or its last result; "" before the first time. */
export function recoveryText(
  texts: Catalogue["recovery"],
  { recoveryProgress, lastRecovery }: Pick<MeshView, "recoveryProgress" | "lastRecovery">,
): string {
  if (recoveryProgress !== null) return texts.progress(recoveryProgress.eventCount);
  if (lastRecovery === null) return "";
  const { eventCount, sources } = lastRecovery;
  return sources.length === 0 ? texts.nothingMissed : texts.fetched(eventCount, sources.length);
}

/** Port of addresses without a port (docs/reference/protocol/mesh-runtime-checkpoints.md §1). */
const meshPort = 7433;

/** The URL that dashboards read first (docs/reference/server.md, Web API). @param address the mesh address. */
export const webApiUrl = (address: string): string =>
  `http://${address.includes(":") ? address : `${address}:${meshPort}`}/narae.json`;

/** The most frequent reason first. Includes lines that are not events. */
export function importRefusals({ bad, refused }: RestoreReport): readonly DropCount[] {
  const counts = new Map<DropReason, number>();
  for (const [reason, count] of [...Object.entries(bad), ...Object.entries(refused)]) {
    counts.set(reason as DropReason, (counts.get(reason as DropReason) ?? 0) + count);
  }
  return [...counts]
    .map(([reason, count]) => ({ reason, count }))
    .sort((one, other) => other.count - one.count || (one.reason < other.reason ? -1 : 1));
}

/** @param value undefined for an event that a summary contains */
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

/** The value of a belief. @param all the beliefs about the same nara */
export function beliefText(
  texts: Catalogue["opinions"],
  common: Catalogue["common"],
  { belief, value, online }: BeliefView,
  all: readonly BeliefView[],
  nowMs: number,
): string {
  if (belief === "online") return texts.statuses[online];
  const isKnown = (wanted: Belief): boolean =>
    all.some((one) => one.belief === wanted && one.value > 0);
  const hasNeverRestarted = isKnown("start-time") && !isKnown("restarts");
  return belief === "last-restart" && hasNeverRestarted
    ? texts.never
    : valueText(texts, common, belief, value, nowMs);
}

type CheckpointTexts = Catalogue["checkpoints"];

/** The progress or the result of a vote. */
export const ballotStatus = (texts: CheckpointTexts, ballot: BallotView): string => {
  const { votes, expected, outcome, round } = ballot;
  if (outcome?.is === "agreed") {
    const group = largestGroup(ballot);
    return (group.every(isInFavour) ? texts.agreed : texts.agreedOtherwise)(group.length);
  }
  if (outcome !== null) return texts.failed(outcome.why);
  return (round === 1 ? texts.firstRound : texts.secondRound)(votes.length, expected);
};

/** "42 s left"; "" after the vote. */
export const timeLeft = (
  texts: CheckpointTexts,
  { endsAtMs, outcome }: BallotView,
  nowMs: number,
): string =>
  outcome === null ? texts.secondsLeft(Math.max(0, Math.ceil((endsAtMs - nowMs) / 1000))) : "";

/** When my nara may ask for the next checkpoint. @param chain its checkpoints, the latest first */
export const nextVoteAtMs = ([latest]: readonly Pick<CheckpointView, "asOfMs">[]): number =>
  latest === undefined ? 0 : latest.asOfMs + minCheckpointIntervalS * 1000;

/** How long the person must wait before asking for a checkpoint; "" if the page knows no such time. */
export const waitText = (
  texts: CheckpointTexts,
  chain: readonly Pick<CheckpointView, "asOfMs">[],
  lastStartAtMs: number,
  minutesUntil: (atMs: number) => number,
): string => {
  const afterCheckpoint = minutesUntil(nextVoteAtMs(chain));
  if (afterCheckpoint > 0) return texts.nextVoteIn(afterCheckpoint);
  // The page does not know whether the neighbours have reported the start already.
  const afterStart = minutesUntil(lastStartAtMs + maxWaitForFirstReportMs);
  return afterStart > 0 && chain.length === 0 ? texts.firstVoteWithin(afterStart) : "";
};

/** A vote without a start time does not count, even if the proposal has none either. */
const hasStartTime = ({ signed }: BallotVoteView): boolean => signed.firstSeenAtMs > 0;

export const isInFavour = (vote: BallotVoteView): boolean => vote.agrees && hasStartTime(vote);

/** How a neighbour voted. */
export const voteText = (texts: CheckpointTexts, vote: BallotVoteView): string => {
  if (!hasStartTime(vote)) return texts.doesNotCount;
  return vote.agrees ? texts.agrees : texts.disagrees(texts.figures(vote.signed));
};

/** How my nara voted about another one. */
export const ownVoteText = (
  texts: CheckpointTexts,
  { round, agreed, signed }: AnswerView,
  ago: string,
): string => (agreed ? texts.ownVoteFor : texts.ownVoteAgainst)(ago, round, texts.figures(signed));

/** Names the checkpoint before this one. */
export const previousText = (
  texts: CheckpointTexts,
  { previousId }: CheckpointView,
  chain: readonly CheckpointView[],
): string => {
  if (previousId === "") return texts.isFirst;
  const previous = chain.find(({ id }) => id === previousId);
  return previous === undefined ? texts.previousUnknown : texts.previous(previous.asOfMs);
};

/** The votes for the result that got the most votes. */
const largestGroup = ({ votes }: BallotView): readonly BallotVoteView[] => {
  const groups = new Map<string, BallotVoteView[]>();
  for (const vote of votes.filter(hasStartTime)) {
    const key = JSON.stringify(vote.signed);
    groups.set(key, [...(groups.get(key) ?? []), vote]);
  }
  return [...groups.values()].sort((a, b) => b.length - a.length)[0] ?? [];
};

export interface AwakeDay {
  /** The beginning of the day in this time zone. */
  readonly startMs: number;
  readonly awakeMs: number;
  /** Parts of the day, from 0 to 1. */
  readonly spans: readonly { readonly from: number; readonly to: number }[];
}

const shownDays = 7;

/** The last week, today last. Days before the first period are left out. */
export const awakeDays = (periods: readonly OnlinePeriod[], nowMs: number): readonly AwakeDay[] => {
  const today = new Date(nowMs);
  const startOf = (daysAgo: number): number =>
    new Date(today.getFullYear(), today.getMonth(), today.getDate() - daysAgo).getTime();
  const days = Array.from({ length: shownDays }, (_, at) => {
    const daysAgo = shownDays - 1 - at;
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
  const part = (atMs: number): number => (atMs - startMs) / (endMs - startMs);
  return {
    startMs,
    awakeMs: onThisDay.reduce((sum, { from, to }) => sum + to - from, 0),
    spans: onThisDay.map(({ from, to }) => ({ from: part(from), to: part(to) })),
  };
};

export interface FlairMark {
  readonly mark: string;
  readonly meaning: string;
}

/** The most emojis that are explained. The reference makes flairs of about twenty. */
const maxMarks = 32;

/**
 * Finds the meaning of each emoji in a flair (docs/reference/protocol/identity.md §4;
 * docs/reference/differences.md).
 * The emojis in order, each once. All that the nara likes share one line.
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
  const legend = marks.map((mark, at) => ({ mark, meaning: meaningOf(mark, at) }));
  const distinct = legend.filter(({ mark }, at) => marks.indexOf(mark) === at);
  const likings = distinct.filter(({ meaning }) => meaning === texts.liking);
  const allLikings = { mark: likings.map(({ mark }) => mark).join(""), meaning: texts.liking };
  return distinct
    .filter((line) => likings.indexOf(line) < 1)
    .map((line) => (line === likings[0] ? allLikings : line));

  function meaningOf(mark: string, at: number): string {
    const known = meanings.get(mark);
    if (known !== undefined) return known;
    if (at === 0) return texts.gemstone;
    if (nara.trend !== "" && mark === nara.trendEmoji) return common.trend(nara.trend, nara.name);
    return texts.liking;
  }
}

/** A nara without rivals gets both badges of a pair, the oldest and the youngest. */
const opposites = [
  ["🧓", "🐤"],
  ["👑", "🐦"],
] as const;
/** All naras get it as long as none has restarted. */
const mostRestarts = "🔁";
/** It may stay in a flair for minutes after the age has become known. */
const unknownAge = "🤔";

/** These are only true while a nara is online. */
const marksWhileOnline = [unknownAge, "🧓", "👑", "🐤", "🐦", "💬", "📈", "🆒", "📡", "🌙"];

interface NaraWithFlair {
  readonly flair: string;
  readonly restarts: number;
  /** Undefined or 0 if the age of the nara is unknown. */
  readonly firstSeenAtMs?: number;
  /** Undefined for the nara of this page. */
  readonly online?: OnlineState;
}

/** The flair without the marks that mean nothing, or are out of date. */
export const shownFlair = (nara: NaraWithFlair): string =>
  [
    ...(nara.online === "OFFLINE" || nara.online === "MISSING" ? marksWhileOnline : []),
    ...opposites.filter((pair) => pair.every((mark) => nara.flair.includes(mark))).flat(),
    ...(nara.firstSeenAtMs ? [unknownAge] : []),
    ...(nara.restarts > 0 ? [] : [mostRestarts]),
  ].reduce((flair, mark) => flair.replaceAll(mark, ""), nara.flair);

/** The first emojis of a flair. */
const firstMarks = (flair: string, count: number): readonly string[] =>
  charactersOf(flair).slice(0, count);
