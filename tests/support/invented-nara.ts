/**
 * A nara that somebody invented: it has a name and a key, says what it is told to, and hears
 * nothing.
 */

import type { Crypto, KeyPair } from "../../src/nara/base/ports.ts";
import { encodeBase64 } from "../../src/nara/codec/base64.ts";
import { utf8 } from "../../src/nara/codec/utf8.ts";
import { naraObservation } from "../../src/nara/events/checkpoint.ts";
import type { ObservationPayload } from "../../src/nara/events/observation.ts";
import { evidencePayload } from "../../src/nara/events/social.ts";
import {
  encodeSyncEvent,
  newSyncEvent,
  type SyncEvent,
  signSyncEvent,
} from "../../src/nara/events/sync-event.ts";
import { noLife } from "../../src/nara/neighbours/life-record.ts";
import { zeroStatus } from "../../src/nara/neighbours/status.ts";
import { onlyInRuntimeMessages } from "../../src/nara/runtime/behaviour.ts";
import { attestationVersion, proposal } from "../../src/nara/services/checkpoints/messages.ts";
import { encodeHowdy, type Howdy, howdyText } from "../../src/nara/services/presence/howdy.ts";
import {
  encodeNewspaper,
  newspaperStatusText,
} from "../../src/nara/services/presence/newspaper.ts";

export interface InventedNara {
  /** Base64. */
  readonly publicKey: string;
  /** As it goes to the plaza. */
  heyThere(nowNs: bigint): Uint8Array;
  chau(nowNs: bigint): Uint8Array;
  signOfLife(nowNs: bigint): Uint8Array;
  /** What it says about another nara. */
  observation(fields: Partial<ObservationPayload>, nowNs: bigint): SyncEvent;
  howdyTo(name: string, neighbours?: Howdy["neighbours"]): Uint8Array;
  /** @param id the id that it claims */
  newspaper(id?: string, uptimeS?: number, transportMode?: string, flair?: string): Uint8Array;
  /** Proposes a checkpoint about itself: it is a minute old, and has restarted a thousand times. */
  proposal(id: string, nowNs: bigint): Uint8Array;
}

/** @param seed different seeds give different keys */
export function inventedNara(
  name: string,
  crypto: Pick<Crypto, "keyPair">,
  seed = name,
): InventedNara {
  const keyPair: KeyPair = crypto.keyPair(utf8(seed.padEnd(32, ".")).slice(0, 32));
  const publicKey = encodeBase64(keyPair.publicKey);
  const myStatus = { ...zeroStatus, version: "1", publicKey };
  const payload = { From: name, PublicKey: publicKey };
  const sign = (event: SyncEvent): SyncEvent => signSyncEvent(event, name, keyPair);
  const signedText = (event: SyncEvent): Uint8Array => utf8(encodeSyncEvent(sign(event)));
  return {
    publicKey,
    heyThere: (nowNs) => signedText(newSyncEvent("hey-there", nowNs, payload)),
    chau: (nowNs) => signedText(newSyncEvent("chau", nowNs, payload)),
    signOfLife: (nowNs) => signedText(newSyncEvent("social", nowNs, evidencePayload(name))),
    observation: (fields, nowNs) =>
      sign(newSyncEvent("observation", nowNs, { observer: name, ...fields })),
    howdyTo(to, neighbours = []) {
      const unsigned: Howdy = {
        from: name,
        to,
        seq: 1,
        you: noLife,
        neighbours,
        me: myStatus,
        signature: "",
      };
      const signature = encodeBase64(keyPair.sign(utf8(howdyText(unsigned))));
      return utf8(encodeHowdy({ ...unsigned, signature }));
    },
    newspaper(id = "", uptimeS = 0, transportMode = "", flair = myStatus.flair) {
      const hostStats = { ...myStatus.hostStats, uptimeS };
      const statusText = newspaperStatusText({ ...myStatus, id, hostStats, transportMode, flair });
      const signature = encodeBase64(keyPair.sign(utf8(statusText)));
      return utf8(encodeNewspaper({ from: name, statusText, signature }));
    },
    proposal(id, nowNs) {
      const as_of_time = nowNs / 1_000_000_000n;
      const payload = {
        ...{ subject: name, subject_id: id, attester: name, attester_id: id },
        ...{ version: attestationVersion, as_of_time, round: 1n },
        ...{ last_seen_checkpoint_id: "", signature: "" },
        observation: { ...naraObservation.zero(), restarts: 1000n, start_time: as_of_time - 60n },
      };
      const header = { kind: proposal.kind, id: "", from: name, tsNs: nowNs, signature: "" };
      const message = { ...onlyInRuntimeMessages, ...header, payload };
      const signature = encodeBase64(keyPair.sign(proposal.envelope.signedBytes(message)));
      return utf8(proposal.envelope.encode({ ...message, signature }));
    },
  };
}
