/**
 * Replays recorded plaza messages of the Go reference to a nara of this port (the listener) under
 * virtual time, and records the effect of each message.
 */

import { isDeepStrictEqual } from "node:util";
import type { DropReason } from "../../src/nara/base/drops.ts";
import { decodeGo, encodeGo } from "../../src/nara/codec/go-types.ts";
import { fromUtf8, utf8 } from "../../src/nara/codec/utf8.ts";
import type { Nara } from "../../src/nara/nara.ts";
import {
  type DocumentedSignature,
  documentedSignatureOf,
} from "../support/documented-signatures.ts";
import { createNetwork } from "../support/network.ts";

export interface RecordedMessage {
  /** Time since the recording began. */
  readonly ms: number;
  /** The wall clock, in Unix ms. */
  readonly at: number;
  readonly topic: string;
  readonly retain: boolean;
  readonly payload: string;
}

/** A replayed message and its effect on the listener. */
export interface ReplayedMessage extends RecordedMessage {
  readonly documented: DocumentedSignature;
  /** The reasons of all drops that the listener counted while it handled this message. */
  readonly drops: readonly DropReason[];
  readonly before: Knowledge;
  readonly after: Knowledge;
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
/** Returns whether messages on this topic are liveness evidence about their author. */
export const isLivenessEvidence = (topic: string): boolean =>
  events.includes(topic) || topic === howdyTopic || isNewspaper(topic);
const isSubscribed = (topic: string): boolean =>
  isLivenessEvidence(topic) ||
  topic === journeyTopic ||
  Object.values(checkpointTopics).includes(topic);

/**
 * The listener starts this long before the recording, because a nara reports on others only after
 * this uptime (docs/reference/protocol/presence-and-life.md §3).
 */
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
  const keys = keysIn(recording);
  const received: ReplayedMessage[] = [];
  for (const message of recording) {
    await clock.advance(upBeforeMs + message.ms - clock.monotonicMs());
    const before = knowledgeOf(listener);
    const dropsBefore = countsOf(listener);
    broker.inject(message.topic, utf8(message.payload), { retained: message.retain });
    await clock.advance(0);
    const after = knowledgeOf(listener);
    if (!isSubscribed(message.topic)) {
      if (!isDeepStrictEqual(after, before)) {
        throw new Error(
          `${message.topic} at ${message.ms} ms changed the state of a nara that it was not addressed to`,
        );
      }
      continue;
    }
    const documented = documentedSignatureOf(
      message.topic,
      message.payload,
      (name) => keys.byName.get(name) ?? "",
      (id) => keys.byId.get(id) ?? "",
    );
    const drops = newDrops(dropsBefore, countsOf(listener));
    received.push({ ...message, documented, drops, before, after });
  }
  const end = knowledgeOf(listener);
  // A recording may end right after a proposal, so wait until the listener has voted.
  await clock.advance(voteJitterMs);
  const published = (topic: string, from: string): readonly string[] =>
    broker.traffic
      .filter((entry) => entry.topic === topic && entry.from === from)
      .map(({ payload }) => fromUtf8(payload));
  return { received, end, listener, published, errors: network.errors };
}

/**
 * Collects the keys of all authors in advance, because a message may precede the first newspaper of
 * its author.
 */
function keysIn(recording: readonly RecordedMessage[]) {
  const byName = new Map<string, string>();
  const byId = new Map<string, string>();
  for (const { topic, payload } of recording) {
    if (!isLivenessEvidence(topic) || topic === "nara/plaza/social") continue;
    const { author, id, publicKey } = documentedSignatureOf(topic, payload, () => "");
    if (!byName.has(author)) byName.set(author, publicKey);
    if (!byId.has(id)) byId.set(id, publicKey);
  }
  return { byName, byId };
}

/**
 * Returns the liveness evidence that the listener accepted: messages that changed their author's
 * online state, or caused no drop.
 *
 * A howdy must have changed the state, because naras also send howdys only to publish their id. A
 * drop alone does not prove a rejection, because it may belong to an earlier message that was
 * waiting for an id.
 */
export const accepted = (received: readonly ReplayedMessage[]): readonly ReplayedMessage[] =>
  received.filter(({ topic, drops, documented, before, after }) => {
    const hasEffect =
      find(before, documented.author)?.online !== find(after, documented.author)?.online;
    return isLivenessEvidence(topic) && (hasEffect || (topic !== howdyTopic && drops.length === 0));
  });

export type Knowledge = ReturnType<typeof knowledgeOf>;

/** Returns a snapshot of what a nara knows, with one flat record for each neighbour. */
const knowledgeOf = (nara: Nara) => ({
  ...nara.view(),
  neighbours: nara.neighbours().map(({ name, status, life }) => {
    const { online, restarts, startTimeS, lastSeenS, lastRestartS } = life;
    return { ...status, name, online, restarts, startTimeS, lastSeenS, lastRestartS };
  }),
  /** The proof of each event in the ledger, by id. */
  proofs: Object.fromEntries(
    nara.runtime.ledger.events().map(({ id }) => [id, nara.runtime.ledger.trustOf(id)?.proof]),
  ),
});

export const find = ({ neighbours }: Knowledge, name: string) =>
  neighbours.find((neighbour) => neighbour.name === name);

type DropCounts = ReadonlyMap<DropReason, number>;

/** Returns the drop counts so far, except for the echoes of the nara's own messages. */
const countsOf = ({ runtime }: Nara): DropCounts =>
  new Map(
    runtime.drops
      .all()
      .filter(({ reason }) => reason !== "own_echo")
      .map(({ reason, count }) => [reason as DropReason, count]),
  );

/** Returns the reasons of the drops between two counts, with one entry for each drop. */
const newDrops = (before: DropCounts, after: DropCounts): readonly DropReason[] =>
  [...after].flatMap(([reason, count]) =>
    Array.from({ length: count - (before.get(reason) ?? 0) }, () => reason),
  );

export function reencode<Value>(
  type: Parameters<typeof decodeGo<Value>>[0],
  text: string,
): string | false {
  const decoded = decodeGo(type, text);
  return decoded.ok && encodeGo(type, decoded.value);
}
