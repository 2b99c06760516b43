/**
 * Selects the waiting messages that are dropped when a nara cannot keep up.
 *
 * Outdated and repeated messages are dropped first. The others are divided into groups: by kind, by
 * whether the author's key is known, and into long and short ones. The largest group loses every other
 * message, until enough is free. So a flood mostly displaces messages of its own group. A group of
 * strangers counts as 16 times its size, so it loses messages long before a group of known naras does.
 */
import { maxFrameBytes } from "../base/limits.ts";
import type { Arrival } from "./behaviour.ts";

interface InboxLimits {
  readonly messages: number;
  /** UTF-16 units of all texts together. */
  readonly characters: number;
}

/**
 * The limits of each of the two rooms of an inbox. Several connections may send 2000 messages at the same time
 * (src/server/base/limits.ts), and a message may have 256 KB. One process may have two hundred naras, each with its own inbox.
 */
export const inboxLimits: InboxLimits = { messages: 5_000, characters: 2 * maxFrameBytes };

/**
 * This share of the room is free after dropping, so that not every new message causes another
 * selection.
 */
const freedShare = 1 / 4;
/**
 * A group of strangers counts as this many times its size. If all of them were dropped first, a flood
 * in the name of a known nara could keep out the hey_there of every newcomer.
 */
const strangerWeight = 16;

export interface WaitingMessage {
  readonly kind: string;
  readonly text: string;
  /** It contains nothing new. */
  readonly isNeedless: boolean;
}

/** Whether the key of a name is known. */
export type IsKnownName = (name: string) => boolean;

const topicWithName = /^nara\/(?:peer|ledger)\/([^/]+)/;
/** Precedes the receiver of a howdy. */
const howdyReceiverKey = '"To":';

/**
 * Whether a message was sent to this nara, or names it. This only searches the text, so it can be wrong: then the
 * message waits in the other room.
 */
export function isForOrAbout(name: string, text: string, arrival: Arrival): boolean {
  if (arrival.path === "mesh") return true;
  if (topicWithName.exec(arrival.topic)?.[1] === name) return true;
  // A howdy lists many naras, so there only its receiver counts.
  const isHowdy = text.includes(howdyReceiverKey);
  return text.includes((isHowdy ? howdyReceiverKey : "") + JSON.stringify(name));
}

/** @returns positions in `waiting` of the messages to drop */
export function findLeastUseful(
  waiting: readonly WaitingMessage[],
  limits: InboxLimits,
  isKnown: IsKnownName,
): ReadonlySet<number> {
  const dropped = findOutdated(waiting);
  const groups = divideIntoGroups(waiting, dropped, isKnown);
  const keptShare = 1 - freedShare;
  const isTooFull = (): boolean =>
    waiting.length - dropped.size > limits.messages * keptShare ||
    groups.reduce((sum, group) => sum + group.characters, 0) > limits.characters * keptShare;
  while (isTooFull()) {
    const largest = groups.reduce((one, other) => (sizeOf(other) > sizeOf(one) ? other : one));
    const { positions } = largest;
    for (const [index, position] of positions.entries()) if (index % 2 === 0) dropped.add(position);
    largest.positions = positions.filter((_, index) => index % 2 === 1);
    largest.characters = largest.positions.reduce(
      (sum, at) => sum + (waiting[at]?.text.length ?? 0),
      0,
    );
  }
  return dropped;
}

interface Group {
  readonly weight: number;
  /** Positions of its messages in `waiting`. */
  positions: number[];
  /** UTF-16 units of their texts. */
  characters: number;
}

/** Usual events and our own howdys are shorter than this. */
const shortCharacters = 4096;
/** Memory that a message needs besides its text. */
const overheadCharacters = 100;
const sizeOf = ({ weight, positions, characters }: Group): number =>
  weight * (characters + overheadCharacters * positions.length);

/** Messages that contain nothing new, and copies of other messages. */
function findOutdated(waiting: readonly WaitingMessage[]): Set<number> {
  const outdated = new Set<number>();
  const texts = new Set<string>();
  for (const [position, { text, isNeedless }] of waiting.entries()) {
    if (isNeedless || texts.has(text)) outdated.add(position);
    texts.add(text);
  }
  return outdated;
}

function divideIntoGroups(
  waiting: readonly WaitingMessage[],
  outdated: ReadonlySet<number>,
  isKnown: IsKnownName,
): readonly Group[] {
  const groups = new Map<string, Group>();
  for (const [position, { kind, text }] of waiting.entries()) {
    if (outdated.has(position)) continue;
    const author = claimedAuthorOf(text);
    const isOfStranger = author === undefined || !isKnown(author);
    const key = `${kind} ${isOfStranger} ${text.length > shortCharacters}`;
    const weight = isOfStranger ? strangerWeight : 1;
    const group = groups.get(key) ?? { weight, positions: [], characters: 0 };
    group.positions.push(position);
    group.characters += text.length;
    groups.set(key, group);
  }
  return [...groups.values()];
}

/**
 * The name in the message, which is not verified. Howdys and newspapers begin with `From`, events
 * have an `emitter`, and runtime messages have a `from`.
 */
const claimedAuthorOf = (text: string): string | undefined =>
  /"(?:From|emitter|from)":"([^"\\]{1,252})"/.exec(text)?.[1];
