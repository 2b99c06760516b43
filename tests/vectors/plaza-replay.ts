/**
 * Replays recorded messages of the reference to our nara, under virtual time. The expected result
 * of each message is computed here from the protocol and our stricter rules, without the code of
 * the nara. Only its votes also depend on what the nara has learned about the proposer.
 */

import type { DropReason } from "../../src/nara/base/drops.ts";
import { decodeGo, encodeGo } from "../../src/nara/codec/go-types.ts";
import { fromUtf8, utf8 } from "../../src/nara/codec/utf8.ts";
import type { Nara } from "../../src/nara/nara.ts";
import type { NeighbourView, TimelineEntry } from "../../src/nara/view/view.ts";
import type { NaraView } from "../../src/nara/view/view-parts.ts";
import { type DocumentedSignature, documentedSignatureOf, tsIn } from "../support/documented.ts";
import { createNetwork } from "../support/network.ts";
import { createWaitingMessages } from "./plaza-waiting.ts";

export interface RecordedMessage {
  /** Time since the recording began. */
  readonly ms: number;
  /** Wall clock, ms. */
  readonly at: number;
  readonly topic: string;
  readonly retain: boolean;
  readonly payload: string;
}

/** One message, its expected result and its result. */
export interface ReplayedMessage extends RecordedMessage {
  readonly word: DocumentedSignature;
  /** The expected result: a drop reason, or "accepted". */
  readonly expected: string;
  /** Whether it has new information. A late howdy of a known nara has none. */
  readonly moves: boolean;
  /** Expected drop reasons of messages that waited for an id in this message. */
  readonly late: readonly string[];
  /** The actual result. */
  readonly verdict: string;
  readonly before: NaraView;
  readonly after: NaraView;
}

export const events = ["nara/plaza/hey_there", "nara/plaza/chau", "nara/plaza/social"];
export const howdyTopic = "nara/plaza/howdy";
export const journeyTopic = "nara/plaza/journey_complete";
export const checkpointTopics = {
  propose: "nara/checkpoint/propose",
  vote: "nara/checkpoint/vote",
  final: "nara/checkpoint/final",
};
export const isNewspaper = (topic: string): boolean => topic.startsWith("nara/newspaper/");
export const isLedger = (topic: string): boolean => topic.startsWith("nara/ledger/");
/** Messages that show that their author is online. */
export const isSignOfLife = (topic: string): boolean =>
  events.includes(topic) || topic === howdyTopic || isNewspaper(topic);
const isHeard = (topic: string): boolean =>
  isSignOfLife(topic) || topic === journeyTopic || Object.values(checkpointTopics).includes(topic);

/** After this time a nara may report others (docs/reference/protocol/presence-and-life.md §3). */
const upBeforeMs = 600_000;
/** A nara waits up to this long before it votes (docs/reference/protocol/mesh-runtime-checkpoints.md §5). */
const voteJitterMs = 3000;

export type Replayed = Awaited<ReturnType<typeof replay>>;

export async function replay(recording: readonly RecordedMessage[]) {
  const first = recording[0] ?? { at: 0, ms: 0 };
  const network = createNetwork({
    startNs: BigInt(first.at - first.ms - upBeforeMs) * 1_000_000n,
  });
  const { clock, broker } = network;
  const listener = network.join("the-listener");
  const told: TimelineEntry[] = [];
  listener.watch(({ timeline = [] }) => void told.push(...timeline));
  const rules = createRules((name) =>
    [...listener.runtime.ledger.targeting("observation", name)].some(
      ({ payload }) => payload.start_time > 0n,
    ),
  );
  const keys = keysIn(recording);
  const heard: ReplayedMessage[] = [];
  for (const message of recording) {
    await clock.advance(upBeforeMs + message.ms - clock.monotonicMs());
    const before = listener.view();
    const dropsBefore = countsOf(listener);
    broker.inject(message.topic, utf8(message.payload), { retained: message.retain });
    await clock.advance(0);
    const after = listener.view();
    if (!isHeard(message.topic)) {
      if (JSON.stringify(after) !== JSON.stringify(before)) {
        throw new Error(`${message.topic} at ${message.ms} ms was heard by somebody it is not for`);
      }
      continue;
    }
    const word = documentedSignatureOf(
      message.topic,
      message.payload,
      (name) => keys.byName.get(name) ?? "",
      (id) => keys.byId.get(id) ?? "",
    );
    const judged = rules.judge(message, word, before);
    const drops = without(newDrops(dropsBefore, countsOf(listener)), judged.late);
    const verdict = drops.join(" and ") || "accepted";
    heard.push({ ...message, ...judged, word, verdict, before, after });
  }
  const end = listener.view();
  // A recording may end right after a proposal, while the listener still waits to vote.
  await clock.advance(voteJitterMs);
  const said = (topic: string, from: string): readonly string[] =>
    broker.traffic
      .filter((entry) => entry.topic === topic && entry.from === from)
      .map(({ payload }) => fromUtf8(payload));
  const { answered, maybeAnswered, settledIds } = rules;
  const { errors } = network;
  return { heard, end, told, listener, said, errors, answered, maybeAnswered, settledIds };
}

/**
 * The keys of all authors in the recording. A message may arrive before the first newspaper of its
 * author.
 */
function keysIn(recording: readonly RecordedMessage[]) {
  const byName = new Map<string, string>();
  const byId = new Map<string, string>();
  for (const { topic, payload } of recording) {
    if (!isSignOfLife(topic) || topic === "nara/plaza/social") continue;
    const { author, id, publicKey } = documentedSignatureOf(topic, payload, () => "");
    if (!byName.has(author)) byName.set(author, publicKey);
    if (!byId.has(id)) byId.set(id, publicKey);
  }
  return { byName, byId };
}

/** The reasons without the expected ones, each removed once. */
function without(reasons: readonly DropReason[], excused: readonly string[]): readonly string[] {
  const left = [...excused];
  return reasons.filter((reason) => {
    const at = left.indexOf(reason);
    if (at >= 0) left.splice(at, 1);
    return at < 0;
  });
}

/** Minimum time between two checkpoints about the same nara (docs/reference/differences.md). */
const restS = 600;
/** A nara votes only within this time after a proposal (§5). It counts in whole seconds. */
const voteWindowS = 60;
/** Older proposals are dropped. */
const audibleS = 120;

/**
 * Computes the expected results (docs/reference/protocol/presence-and-life.md §2, docs/reference/differences.md).
 *
 * @param knowsStartOf whether the listener has a report of the start of this nara by now
 */
function createRules(knowsStartOf: (name: string) => boolean) {
  const greetings = new Map<string, { atMs: number; answeredBy: Set<string> }>();
  const texts = new Set<string>();
  /** The time of the last accepted checkpoint about each nara. */
  const settledAtS = new Map<string, number>();
  const settledIds = new Set<string>();
  const proposalSignatures = new Set<string>();
  const answered: RecordedMessage[] = [];
  const maybeAnswered: RecordedMessage[] = [];
  const waiting = createWaitingMessages<RecordedMessage>();

  /** The result of a proposal or a checkpoint when its ids are known. */
  const settle = (message: RecordedMessage, atMs: number): string => {
    const { topic, payload } = message;
    if (topic === checkpointTopics.final) {
      const { id, checkpoint } = JSON.parse(payload);
      settledAtS.set(checkpoint.subject, checkpoint.as_of_time);
      settledIds.add(id);
      return "accepted";
    }
    const { subject, observation, signature, as_of_time: asOfS } = JSON.parse(payload);
    const ageS = atMs / 1000 - asOfS;
    if (ageS > audibleS) return "stale";
    // The round is not signed, so two rounds in one second with the same figures are one proposal.
    if (proposalSignatures.has(signature)) return "duplicate";
    proposalSignatures.add(signature);
    if (asOfS - (settledAtS.get(subject) ?? 0) < restS) return "rate_limited";
    const hasFigures = settledAtS.has(subject) || knowsStartOf(subject);
    if (!hasFigures && !isNearZero(observation)) return "accepted";
    if (ageS + voteJitterMs / 1000 <= voteWindowS) answered.push(message);
    else if (Math.floor(ageS) <= voteWindowS) maybeAnswered.push(message);
    return "accepted";
  };

  const reasonFor = (
    message: RecordedMessage,
    word: DocumentedSignature,
    known: NeighbourView | undefined,
  ): string => {
    const { ms, at, topic, retain, payload } = message;
    if (retain) return "retained";
    // The listener did not send the postcard, and the vote is not about it.
    if (topic === journeyTopic || topic === checkpointTopics.vote) return "not_for_me";
    if (!word.isValid) return "invalid_signature";
    if (topic === checkpointTopics.final || topic === checkpointTopics.propose) {
      waiting.add(message, idsIn(message));
      return "accepted";
    }
    if (topic === "nara/plaza/social" && known === undefined) return "unknown_sender";
    if (known !== undefined && known.publicKey !== word.publicKey) return "key_conflict";
    if (texts.has(payload)) return "duplicate";
    texts.add(payload);
    if (events.includes(topic)) {
      if (Number(BigInt(tsIn(payload)) / 1_000_000n) > at + 60_000) return "future";
    }
    if (topic === "nara/plaza/hey_there") {
      greetings.set(word.author, { atMs: ms, answeredBy: new Set() });
    }
    if (topic !== howdyTopic) return "accepted";
    const greeting = greetings.get(JSON.parse(payload).To);
    if (greeting === undefined || ms - greeting.atMs >= 30_000) return "stale";
    if (greeting.answeredBy.has(word.author)) return "duplicate";
    greeting.answeredBy.add(word.author);
    return "accepted";
  };

  return {
    /** Proposals on which the listener votes. */
    answered,
    /** Proposals that are so old that the random delay decides whether the listener votes. */
    maybeAnswered,
    /** Ids of the checkpoints that it accepts. */
    settledIds,
    judge(message: RecordedMessage, word: DocumentedSignature, before: NaraView): Judged {
      const known = find(before, word.author);
      const reason = reasonFor(message, word, known);
      // Naras publish their id with an unsolicited howdy. It is accepted and has no new
      // information.
      const isNoNews = reason === "stale" && known !== undefined;
      if (isNewspaper(message.topic) && reason === "accepted") waiting.learn(word.id);
      const { ready, givenUp } = waiting.release(message.ms);
      const outcomes = ready.map((one) => ({ one, outcome: settle(one, message.at) }));
      const own = outcomes.find(({ one }) => one === message)?.outcome ?? reason;
      return {
        expected: isNoNews ? "accepted" : own,
        moves: reason === "accepted",
        late: [
          ...givenUp,
          ...outcomes.flatMap(({ one, outcome }) => (one === message ? [] : [outcome])),
        ],
      };
    },
  };
}

type Judged = Pick<ReplayedMessage, "expected" | "moves" | "late">;

/** A nara that knows nothing about the proposer votes only on such figures (docs/reference/differences.md). */
const isNearZero = ({ restarts = 0, total_uptime = 0, start_time = 0 }): boolean =>
  start_time === 0 && restarts <= 5 && total_uptime <= 60;

/** Ids that must be known before a proposal or a checkpoint can be checked. */
function idsIn({ topic, payload }: RecordedMessage): readonly string[] {
  const said = JSON.parse(payload);
  if (topic === checkpointTopics.propose) return [said.attester_id];
  return [said.checkpoint.subject_id, ...said.checkpoint.voter_ids];
}

/** Accepted signs of life with new information. */
export const accepted = (heard: readonly ReplayedMessage[]): readonly ReplayedMessage[] =>
  heard.filter(
    ({ topic, verdict, moves }) => isSignOfLife(topic) && verdict === "accepted" && moves,
  );

export const find = (view: NaraView, name: string): NeighbourView | undefined =>
  view.neighbours.find((neighbour) => neighbour.name === name);

type DropCounts = ReadonlyMap<DropReason, number>;

/** All drops so far, without the nara's own messages that the broker sends back. */
const countsOf = ({ runtime }: Nara): DropCounts =>
  new Map(
    runtime.drops
      .all()
      .filter(({ reason }) => reason !== "own_echo")
      .map(({ reason, count }) => [reason as DropReason, count]),
  );

/** Drop reasons since `before`, one entry for each drop. */
const newDrops = (before: DropCounts, after: DropCounts): readonly DropReason[] =>
  [...after].flatMap(([reason, count]) =>
    Array.from({ length: count - (before.get(reason) ?? 0) }, () => reason),
  );

export function printedAgain<Value>(
  type: Parameters<typeof decodeGo<Value>>[0],
  text: string,
): string | false {
  const decoded = decodeGo(type, text);
  return decoded.ok && encodeGo(type, decoded.value);
}
