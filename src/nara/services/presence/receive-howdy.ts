/**
 * Receiving a howdy whose signature was verified with the pinned key of its sender. The signature
 * covers only `From`, `To` and `Seq`, so anybody can send it again with another content. It shows
 * that a nara exists that this one has not met. About a nara that it has met, the howdy says nothing
 * new, except for missing parts of its Status. The neighbours in it are hearsay.
 * (docs/reference/protocol/presence-and-life.md §1, §2; docs/reference/differences.md, Presence)
 */

import { fillBlanks, mergeLife, plausibleLife } from "../../neighbours/life-record.ts";
import { hasToldStatus, type Neighbour } from "../../neighbours/neighbourhood.ts";
import type { NaraStatus } from "../../neighbours/status.ts";
import type { Howdy, HowdyNeighbour } from "./howdy.ts";
import { mergeStatus } from "./merge-status.ts";
import { type PresenceChange, type Receiver, seenAlive, stranger } from "./presence-change.ts";
import type { StartTimeVote } from "./start-time-votes.ts";

interface HowdyChange extends PresenceChange {
  /**
   * The start time that the sender remembers of this nara; undefined if the howdy contains none.
   */
  readonly vote: StartTimeVote | undefined;
  /** The new records of the neighbours that the howdy names. */
  readonly hearsay: readonly Neighbour[];
}

/** How much a howdy adds to the buzz (docs/reference/protocol/presence-and-life.md §2). */
const buzzOfHowdy = 1;

/** @param findNeighbour returns the record of a name before this howdy */
export function receiveHowdy(
  howdy: Howdy,
  receiver: Receiver,
  findNeighbour: (name: string) => Neighbour | undefined,
): HowdyChange {
  const known = findNeighbour(howdy.from);
  const before = known ?? stranger(howdy.from);
  const isToMe = howdy.to === receiver.myName;
  const sender: Neighbour = {
    ...before,
    isMet: true,
    greetedMe: before.greetedMe || isToMe,
    status: hasToldStatus(before) ? before.status : statusAfterHowdy(before, howdy.me),
  };
  const change = before.isMet
    ? { neighbour: sender, buzz: 0, reports: [] }
    : seenAlive(sender, known !== undefined, receiver.nowS, receiver);
  return {
    ...change,
    buzz: change.buzz + buzzOfHowdy,
    vote: isToMe ? voteIn(howdy) : undefined,
    hearsay: isToMe ? hearsayIn(howdy, receiver, findNeighbour) : [],
  };
}

function statusAfterHowdy(before: Neighbour, me: NaraStatus): NaraStatus {
  // A nara that only gossips sends no howdys, so this mode is forged. It would keep a crashed nara online for an hour.
  const transportMode = me.transportMode === "gossip" ? "" : me.transportMode;
  const merged = mergeStatus(before.status, { ...me, transportMode, observations: null });
  const { id, meshIp, meshEnabled } = before.status;
  if (!before.isMet) return merged;
  return {
    ...merged,
    id: id || merged.id,
    ...(meshIp === "" ? {} : { meshIp, meshEnabled }),
  };
}

function voteIn({ you, me }: Howdy): StartTimeVote | undefined {
  if (you.startTimeS === 0) return undefined;
  return { startTimeS: you.startTimeS, weightS: me.hostStats.uptimeS };
}

function hearsayIn(
  howdy: Howdy,
  receiver: Receiver,
  findNeighbour: (name: string) => Neighbour | undefined,
): readonly Neighbour[] {
  return howdy.neighbours
    .filter(({ name }) => name !== receiver.myName && name !== howdy.from)
    .map((told) =>
      addHearsay(findNeighbour(told.name) ?? stranger(told.name), told, receiver.nowS),
    );
}

function addHearsay(before: Neighbour, told: HowdyNeighbour, nowS: number): Neighbour {
  const toldLife = plausibleLife(told.life, nowS);
  if (before.isMet) {
    return { ...before, life: fillBlanks(before.life, toldLife) };
  }
  const { status } = before;
  return {
    ...before,
    life: mergeLife(before.life, toldLife),
    status: {
      ...status,
      publicKey: status.publicKey || told.publicKey,
      id: status.id || told.id,
      meshIp: status.meshIp || told.meshIp,
      meshEnabled: status.meshEnabled || told.meshIp !== "",
    },
  };
}
