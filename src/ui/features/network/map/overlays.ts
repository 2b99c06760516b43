/** Describes the three things that the user can start from the map, as marks and as text. */
import type { BallotView, BallotVoteView } from "../../../../app/view/view.ts";
import type { Catalogue } from "../../../../locales/catalogue.ts";
import { errorText } from "../../../../nara/base/failure.ts";
import type { NetworkTexts } from "../base/network-texts.ts";
import type { NetworkSource } from "../base/source.ts";
import type { SignalDeps } from "./signals.ts";
import type { Badge, SkyLink } from "./sky/model.ts";

type WatchedView = NetworkSource["view"];
type BallotTexts = NetworkTexts["map"]["checkpoint"];

export interface Overlay {
  readonly status: string;
  /** Further sentences, which are shown on demand. */
  readonly details: readonly string[];
  /** By the name of the nara. */
  readonly badges: ReadonlyMap<string, Badge>;
  readonly links: readonly SkyLink[];
  /** The naras that the links visit in turn, if they form a round trip from the centre. */
  readonly route?: readonly string[];
  /** When the result came in, in Unix milliseconds. Absent while the overlay shows a current state. */
  readonly endedAtMs?: number | undefined;
}

/** The map is live, so a result leaves it after this time. The Post page and the details keep it. */
const resultTtlMs = 60_000;

export const isOutdated = ({ endedAtMs }: Overlay, nowMs: number): boolean =>
  endedAtMs !== undefined && nowMs - endedAtMs > resultTtlMs;

export const emptyOverlay: Overlay = { status: "", details: [], badges: new Map(), links: [] };

/** Shows the latest postcard. Its full route is known only once it is home. */
export function postcardOverlay(
  { underWay: [pending], home: [returned] }: Pick<WatchedView["postcards"], "underWay" | "home">,
  { me, texts: { postcard: texts }, shownName }: SignalDeps,
): Overlay {
  const tone = "social";
  if (pending && pending.sentAtMs >= (returned?.sentAtMs ?? 0)) {
    const first = pending.takenBy === undefined ? [] : [pending.takenBy];
    const confirmers = [...first, ...pending.seenBy];
    const progress = confirmers.length > 0 ? texts.underWay : texts.unconfirmed;
    return {
      status: pending.isLost ? texts.lost : progress,
      details: [],
      badges: new Map(confirmers.map((name) => [name, { text: texts.carrier, tone }])),
      links: first.map((to) => ({ from: me, to, tone })),
    };
  }
  if (returned === undefined) return emptyOverlay;
  const route = returned.hops.map(({ nara }) => nara);
  const carriers = route.filter((name) => name !== me);
  return {
    status: texts.home(route.length),
    details: carriers.map((name, index) => `${texts.stop(index + 1)}: ${shownName(name)}`),
    badges: new Map(carriers.map((name, index) => [name, { text: texts.stop(index + 1), tone }])),
    links: [...carriers, me].map((to, index) => ({ from: carriers[index - 1] ?? me, to, tone })),
    route: carriers,
    endedAtMs: returned.homeAtMs,
  };
}

export function stashOverlay(
  { confidants, wanted, exists }: Pick<WatchedView["stash"], "confidants" | "wanted" | "exists">,
  { me, texts: { stash: texts }, shownName }: SignalDeps,
): Overlay {
  if (!exists) return emptyOverlay;
  const tone = "milestone";
  return {
    status: confidants.length > 0 ? texts.held(confidants.length, wanted) : texts.unconfirmed,
    details: confidants.map((name) => `${texts.confidant}: ${shownName(name)}`),
    badges: new Map(confidants.map((name) => [name, { text: texts.confidant, tone }])),
    links: confidants.map((to) => ({ from: me, to, tone })),
  };
}

export function ballotOverlay(
  ballot: BallotView | null,
  { me, texts: { checkpoint: texts }, shownName }: SignalDeps,
  errors: Catalogue["errors"],
): Overlay {
  if (ballot === null) return emptyOverlay;
  const badgeOf = (vote: BallotVoteView): Badge => ({
    text: texts.verdicts[verdictOf(vote)],
    tone: verdictTones[verdictOf(vote)],
  });
  const describe = (vote: BallotVoteView): string => {
    const figures = verdictOf(vote) === "agrees" ? "" : ` (${texts.stats(vote.signed)})`;
    return `${shownName(vote.name)}: ${badgeOf(vote).text}${figures}`;
  };
  return {
    status: ballotStatus(ballot, texts, errors),
    details: [texts.proposed(texts.stats(ballot.proposed)), ...ballot.votes.map(describe)],
    badges: new Map(ballot.votes.map((vote) => [vote.name, badgeOf(vote)])),
    links: ballot.votes.map((vote) => ({ from: vote.name, to: me, tone: badgeOf(vote).tone })),
    endedAtMs: ballot.endedAtMs ?? undefined,
  };
}

const verdictTones = { agrees: "presence", disagrees: "social", notCounted: "ping" } as const;

/** A vote without a start time is never counted, even if it agrees with the proposal. */
function verdictOf({ agrees, signed }: BallotVoteView): keyof typeof verdictTones {
  if (signed.firstSeenAtMs === 0) return "notCounted";
  return agrees ? "agrees" : "disagrees";
}

function ballotStatus(
  { votes, expected, outcome, round }: BallotView,
  texts: BallotTexts,
  errors: Catalogue["errors"],
) {
  if (outcome === null)
    return (round === 1 ? texts.firstRound : texts.secondRound)(votes.length, expected);
  if (outcome.status === "failed") return texts.failed(errorText(errors, outcome.error));
  const group = largestGroup(votes.filter((vote) => verdictOf(vote) !== "notCounted"));
  const isAsProposed = group.every(({ agrees }) => agrees);
  return (isAsProposed ? texts.agreed : texts.agreedOtherwise)(outcome.signers);
}

/** Returns the largest group of votes that signed identical values. */
function largestGroup(votes: readonly BallotVoteView[]): readonly BallotVoteView[] {
  const groups = new Map<string, BallotVoteView[]>();
  for (const vote of votes) {
    const key = JSON.stringify(vote.signed);
    groups.set(key, [...(groups.get(key) ?? []), vote]);
  }
  return [...groups.values()].sort((a, b) => b.length - a.length)[0] ?? [];
}
