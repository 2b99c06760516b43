/**
 * The relay's connection to the plaza. It collects the mesh addresses that naras announce in their
 * hey_theres. Only verified hey_theres count. (docs/reference/protocol/presence-and-life.md §2)
 */

import type { Clock, Crypto, Plaza, PlazaFrame, Random } from "../../nara/base/ports.ts";
import { fromUtf8, utf8 } from "../../nara/codec/utf8.ts";
import { chauTopic } from "../../nara/events/chau.ts";
import { heyThereTopic } from "../../nara/events/hey-there.ts";
import { encodeSyncEvent, type SyncEventOf } from "../../nara/events/sync-event.ts";
import { createPlazaConnection } from "../../nara/runtime/plaza-connection.ts";
import { createTokenBucket } from "../entry/token-bucket.ts";
import { type AnnouncedNaras, createAnnouncedNaras } from "./announced-naras.ts";
import { authorityOfMeshIp } from "./authority.ts";
import { createRateBudgets } from "./budgets.ts";
import { readIntroduction } from "./introductions.ts";
import {
  heyTheresPerKnownNara,
  heyTheresPerSecond,
  maxAnnouncements,
  maxIntroductionBytes,
} from "./limits.ts";
import type { NaraKey } from "./nara-checks.ts";

export interface Announcements extends AnnouncedNaras {
  /** Whether the relay is subscribed to the plaza. */
  isConnected(): boolean;
  /** Publishes the chau of a nara. It is lost while the relay is not connected. */
  publishChau(chau: SyncEventOf<"chau">): void;
  stop(): Promise<void>;
}

export interface AnnouncementsParts {
  readonly plaza: Plaza;
  readonly clock: Clock;
  readonly crypto: Crypto;
  readonly random: Random;
  /** How many naras are remembered. */
  readonly maxNaras?: number;
}

/** Connects to the plaza, and reconnects whenever the connection is lost. */
export function createAnnouncements(parts: AnnouncementsParts): Announcements {
  const { plaza, clock, crypto, random } = parts;
  const maxNaras = parts.maxNaras ?? maxAnnouncements;
  const nowMs = (): number => clock.monotonicMs();
  const naras = createAnnouncedNaras(nowMs, maxNaras);
  const verifyBudget = createTokenBucket(heyTheresPerSecond, 10 * heyTheresPerSecond, nowMs);
  const budgetPerNara = createRateBudgets(nowMs, heyTheresPerKnownNara, maxNaras);
  let isSubscriptionRefused = false;

  /**
   * Limits how many signatures are verified. A known nara has a small budget of its own. So a flood
   * of hey_theres cannot hide that it has moved, even if all of their signatures are valid.
   */
  const mayVerify = (nara: NaraKey): boolean =>
    verifyBudget.take(1) ||
    (naras.isKnown(nara) && budgetPerNara.of(`${nara.publicKey} ${nara.name}`).take(1));

  const onHeyThere = async ({ payload, retained }: PlazaFrame): Promise<void> => {
    if (retained || payload.length > maxIntroductionBytes) return;
    const introduction = readIntroduction(fromUtf8(payload), clock.nowNs());
    if (introduction?.event.kind !== "hey-there") return;
    const { event, author, claim } = introduction;
    const address = authorityOfMeshIp(event.payload.MeshIP)?.text;
    // A hey_there without an address only matters if it tells that a known nara has left its
    // address.
    const isUseful = (): boolean =>
      naras.isNewer(author, event.tsNs) && (address !== undefined || naras.isKnown(author));
    // Verifying takes the most time, so only useful hey_theres take from its budget.
    if (!isUseful() || !mayVerify(author)) return;
    const [proven] = await crypto.verify([claim()]);
    // A newer hey_there may have been verified in the meantime.
    if (proven !== true || !isUseful()) return;
    if (address === undefined) naras.forget(author);
    else naras.keep({ ...author, meshIp: address }, event.tsNs);
  };

  const connection = createPlazaConnection({
    plaza,
    clock,
    random,
    clientId: "nara-relay",
    filters: [heyThereTopic],
    onFrame: (frame) => void onHeyThere(frame),
    onState: ({ state }) => {
      if (state === "connecting") isSubscriptionRefused = false;
    },
    onSubscribeRefused: () => {
      isSubscriptionRefused = true;
    },
    onOpen: () => {},
  });
  connection.start();

  return {
    ...naras,
    isConnected: () => !isSubscriptionRefused && connection.state().state === "open",
    publishChau: (chau) => void connection.publish(chauTopic, utf8(encodeSyncEvent(chau)), 0),
    stop: connection.stop,
  };
}
