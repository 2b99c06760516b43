/**
 * Sending and receiving a chau, the last message of a nara (docs/reference/protocol/presence-and-life.md §2).
 */

import type { LifeRecord } from "../../neighbours/life-record.ts";
import type { Neighbour } from "../../neighbours/neighbourhood.ts";
import {
  clockToleranceS,
  isReplay,
  type PresenceChange,
  type Receiver,
} from "./presence-change.ts";

// ── Sending ─────────────────────────────────────────────────────────────────────────────────

/** The payload of the event. `ID` and `Signature` must be present, but no signature covers them. */
export function chauPayload(me: {
  readonly name: string;
  readonly publicKey: string;
  readonly id: string;
}): {
  readonly From: string;
  readonly PublicKey: string;
  readonly ID: string;
  readonly Signature: "";
} {
  return { From: me.name, PublicKey: me.publicKey, ID: me.id, Signature: "" };
}

/** What a nara remembers about itself after its own chau (§2, Chau out). */
export const afterMyChau = (own: LifeRecord): LifeRecord => ({ ...own, online: "OFFLINE" });

// ── Receiving ───────────────────────────────────────────────────────────────────────────────

/** A chau whose signature was verified with the pinned key of its author. */
export interface ReceivedChau {
  readonly from: string;
  /** The signature does not cover the id, so it is only used if no id is known. */
  readonly id: string;
  /** Base64. The key that verified the signature. */
  readonly publicKey: string;
  /** The time of the event, in Unix seconds. */
  readonly sentAtS: number;
}

interface ChauChange extends PresenceChange {
  /** The author was online until now. This nara then emits a social observation `offline`. */
  readonly leftNow: boolean;
}

/** How much a chau adds to the buzz (§2). */
const buzzOfChau = 2;

/**
 * Marks the author as OFFLINE. A chau of an unknown nara does not make it known. A chau from well
 * before the author's last sign of life is a copy that somebody sent again, and changes nothing.
 * The ledger keeps the event in all cases. (docs/reference/protocol/presence-and-life.md §2, Chau in;
 * docs/reference/differences.md, Presence)
 */
export function receiveChau(
  known: Neighbour | undefined,
  chau: ReceivedChau,
  receiver: Receiver,
): ChauChange {
  if (known === undefined) {
    return { neighbour: undefined, buzz: buzzOfChau, reports: [], leftNow: false };
  }
  const { life } = known;
  const isOld = isReplay(chau.sentAtS, known);
  // The chau may have waited in the connection while this nara slept.
  const isLate = chau.sentAtS < receiver.nowS - clockToleranceS;
  const lastSeenS = isLate ? chau.sentAtS : receiver.nowS;
  return {
    neighbour: {
      ...known,
      isMet: true,
      status: { ...known.status, publicKey: chau.publicKey, id: known.status.id || chau.id },
      life: isOld ? life : { ...life, online: "OFFLINE", lastSeenS },
    },
    buzz: buzzOfChau,
    reports: [],
    leftNow: !isOld && life.online === "ONLINE" && !receiver.booting,
  };
}
