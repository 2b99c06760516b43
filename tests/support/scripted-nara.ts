/**
 * A scripted nara is only a name and a key pair. It builds the signed messages that a test asks
 * for, and receives nothing. Tests use it for honest peers and for Sybil identities.
 */

import type { Crypto, KeyPair } from "../../src/nara/base/ports.ts";
import { encodeBase64 } from "../../src/nara/codec/base64.ts";
import { utf8 } from "../../src/nara/codec/utf8.ts";
import { naraObservation } from "../../src/nara/events/checkpoint.ts";
import type { ObservationPayload } from "../../src/nara/events/observation.ts";
import { heartbeatPayload, type SocialPayload } from "../../src/nara/events/social.ts";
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

export interface ScriptedNara {
  /** Base64. */
  readonly publicKey: string;
  /** Returns the encoded hey_there, as it is published on the plaza. */
  heyThere(nowNs: bigint, meshIp?: string): Uint8Array;
  chau(nowNs: bigint): Uint8Array;
  heartbeat(nowNs: bigint): Uint8Array;
  /** Returns a signed social event, of which this nara is the actor. */
  social(fields: Partial<SocialPayload>, nowNs: bigint): SyncEvent;
  /** Returns a signed observation about another nara. */
  observation(fields: Partial<ObservationPayload>, nowNs: bigint): SyncEvent;
  howdyTo(name: string, neighbours?: Howdy["neighbours"]): Uint8Array;
  /** Returns an encoded newspaper that claims the given id. */
  newspaper(id?: string, uptimeS?: number, transportMode?: string, flair?: string): Uint8Array;
  /**
   * Returns a checkpoint proposal with implausible values: the nara is a minute old and has
   * restarted 1,000 times.
   */
  proposal(id: string, nowNs: bigint): Uint8Array;
}

/**
 * @param seed determines the key pair, so that two naras can have the same name and different keys.
 */
export function createScriptedNara(
  name: string,
  crypto: Pick<Crypto, "keyPair">,
  seed = name,
): ScriptedNara {
  const keyPair: KeyPair = crypto.keyPair(utf8(seed.padEnd(32, ".")).slice(0, 32));
  const publicKey = encodeBase64(keyPair.publicKey);
  const myStatus = { ...zeroStatus, version: "1", publicKey };
  const payload = { From: name, PublicKey: publicKey };
  const sign = (event: SyncEvent): SyncEvent => signSyncEvent(event, name, keyPair);
  const signedText = (event: SyncEvent): Uint8Array => utf8(encodeSyncEvent(sign(event)));
  return {
    publicKey,
    heyThere: (nowNs, meshIp = "") =>
      signedText(newSyncEvent("hey-there", nowNs, { ...payload, MeshIP: meshIp })),
    chau: (nowNs) => signedText(newSyncEvent("chau", nowNs, payload)),
    heartbeat: (nowNs) => signedText(newSyncEvent("social", nowNs, heartbeatPayload(name))),
    social: (fields, nowNs) => sign(newSyncEvent("social", nowNs, { actor: name, ...fields })),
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
        subject: name,
        subject_id: id,
        attester: name,
        attester_id: id,
        version: attestationVersion,
        as_of_time,
        round: 1n,
        last_seen_checkpoint_id: "",
        signature: "",
        observation: { ...naraObservation.zero(), restarts: 1000n, start_time: as_of_time - 60n },
      };
      const header = { kind: proposal.kind, id: "", from: name, tsNs: nowNs, signature: "" };
      const message = { ...onlyInRuntimeMessages, ...header, payload };
      const signature = encodeBase64(keyPair.sign(proposal.envelope.signedBytes(message)));
      return utf8(proposal.envelope.encode({ ...message, signature }));
    },
  };
}
