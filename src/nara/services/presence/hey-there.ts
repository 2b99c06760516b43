/** Sending and receiving a hey_there (docs/reference/protocol/presence-and-life.md §2). */
import type { Neighbour } from "../../neighbours/neighbourhood.ts";
import {
  isReplay,
  type PresenceChange,
  type Receiver,
  seenAlive,
  stranger,
} from "./presence-change.ts";

// ── Sending ─────────────────────────────────────────────────────────────────────────────────

/** How much a hey_there of this nara adds to its buzz (§2). */
export const buzzOfMyHeyThere = 2;
/** Shortest time between two hey_theres of one nara (§2). */
const minPauseMs = 5_000;

/** @param lastMs monotonic time of the last hey_there; undefined if there was none */
export function maySendHeyThere(lastMs: number | undefined, nowMs: number): boolean {
  return lastMs === undefined || nowMs - lastMs > minPauseMs;
}

/** The payload of the event. `ID` and `Signature` must be present, but no signature covers them. */
export function heyTherePayload(me: {
  readonly name: string;
  readonly publicKey: string;
  readonly id: string;
  /** "" unless the nara answers pings (§2, Traps). */
  readonly meshIp: string;
}): {
  readonly From: string;
  readonly PublicKey: string;
  readonly MeshIP: string;
  readonly ID: string;
  readonly Signature: "";
} {
  return { From: me.name, PublicKey: me.publicKey, MeshIP: me.meshIp, ID: me.id, Signature: "" };
}

// ── Receiving ───────────────────────────────────────────────────────────────────────────────

/** A hey_there whose signature was verified with the pinned key of its author. */
export interface ReceivedHeyThere {
  readonly from: string;
  /** Base64. */
  readonly publicKey: string;
  /** "" if it contains none. The known address stays then. */
  readonly meshIp: string;
  /** The signature does not cover the id, so it is only used if no id is known. */
  readonly id: string;
  /** The time of the event, in Unix seconds. */
  readonly sentAtS: number;
}

/** How much the hey_there of another nara adds to the buzz (§2). */
const buzzOfHeyThere = 1;

/**
 * Marks the author as online. A hey_there from well before the author's last sign of life is a copy
 * that somebody sent again. It changes nothing, but it is kept in the ledger and answered with a
 * howdy. (docs/reference/protocol/presence-and-life.md §2, hey_there in; docs/reference/differences.md, Presence)
 */
export function receiveHeyThere(
  known: Neighbour | undefined,
  heyThere: ReceivedHeyThere,
  receiver: Receiver,
): PresenceChange {
  if (known?.isMet === true && isReplay(heyThere.sentAtS, known)) {
    return { neighbour: known, buzz: buzzOfHeyThere, reports: [] };
  }
  const before = known ?? stranger(heyThere.from);
  const author: Neighbour = {
    ...before,
    isMet: true,
    status: {
      ...before.status,
      publicKey: heyThere.publicKey,
      id: chooseId(before, heyThere.id),
      meshIp: heyThere.meshIp || before.status.meshIp,
      meshEnabled: heyThere.meshIp !== "" || before.status.meshEnabled,
    },
  };
  const change = seenAlive(author, known !== undefined, heyThere.sentAtS, receiver);
  return { ...change, buzz: change.buzz + buzzOfHeyThere };
}

/** An id that only others have told is replaced by the one in the hey_there. */
const chooseId = (before: Neighbour, received: string): string =>
  before.isMet ? before.status.id || received : received || before.status.id;
