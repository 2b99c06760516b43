/** Replays recorded messages of the reference to our nara, under virtual time, and records what the nara does with each. */

import type { DropReason } from "../../src/nara/base/drops.ts";
import { decodeGo, encodeGo } from "../../src/nara/codec/go-types.ts";
import { fromUtf8, utf8 } from "../../src/nara/codec/utf8.ts";
import type { Nara } from "../../src/nara/nara.ts";
import type { NeighbourView, TimelineEntry } from "../../src/nara/view/view.ts";
import type { NaraView } from "../../src/nara/view/view-parts.ts";
import { type DocumentedSignature, documentedSignatureOf } from "../support/documented.ts";
import { createNetwork } from "../support/network.ts";

export interface RecordedMessage {
  /** Time since the recording began. */
  readonly ms: number;
  /** Wall clock, ms. */
  readonly at: number;
  readonly topic: string;
  readonly retain: boolean;
  readonly payload: string;
}

/** One message, and its result. */
export interface ReplayedMessage extends RecordedMessage {
  readonly word: DocumentedSignature;
  /** The reasons for which the nara dropped something meanwhile. */
  readonly drops: readonly DropReason[];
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
    const drops = newDrops(dropsBefore, countsOf(listener));
    heard.push({ ...message, word, drops, before, after });
  }
  const end = listener.view();
  // A recording may end right after a proposal, while the listener still waits to vote.
  await clock.advance(voteJitterMs);
  const said = (topic: string, from: string): readonly string[] =>
    broker.traffic
      .filter((entry) => entry.topic === topic && entry.from === from)
      .map(({ payload }) => fromUtf8(payload));
  return { heard, end, told, listener, said, errors: network.errors };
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

/**
 * The heartbeats that had an effect, or caused no drop. A howdy needs the effect, because naras also send one only
 * to publish their id. A drop alone proves nothing: it may belong to an earlier message that has waited for an id.
 */
export const accepted = (heard: readonly ReplayedMessage[]): readonly ReplayedMessage[] =>
  heard.filter(({ topic, drops, word, before, after }) => {
    const hasEffect = find(before, word.author)?.online !== find(after, word.author)?.online;
    return isSignOfLife(topic) && (hasEffect || (topic !== howdyTopic && drops.length === 0));
  });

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
