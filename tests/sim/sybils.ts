/**
 * A Sybil attack: one attacker runs many identities, because keys cost nothing. The Sybils are
 * present on the plaza and the mesh, and respond to requests like real naras. They collude to
 * report the same lies about honest naras, and to sign false checkpoints.
 */
import { encodeBase64 } from "../../src/nara/codec/base64.ts";
import { utf8 } from "../../src/nara/codec/utf8.ts";
import { attestationText, type CheckpointPayload } from "../../src/nara/events/checkpoint.ts";
import type { ObservationPayload } from "../../src/nara/events/observation.ts";
import { heartbeatPayload } from "../../src/nara/events/social.ts";
import {
  encodeSyncEvent,
  newSyncEvent,
  type SyncEvent,
  signSyncEvent,
} from "../../src/nara/events/sync-event.ts";
import { zeroStatus } from "../../src/nara/neighbours/status.ts";
import {
  encodeNewspaper,
  newspaperStatusText,
} from "../../src/nara/services/presence/newspaper.ts";
import { addEvent } from "../../src/nara/testing/add-event.ts";
import { createMeshNara } from "../../src/nara/testing/mesh-nara.ts";
import type { SimulatedNara } from "../../src/simulation/simulated-nara.ts";
import type { World } from "./world.ts";

export interface Sybils {
  readonly names: ReadonlySet<string>;
  /** Publishes a hey_there from every Sybil. */
  greet(): void;
  /** Publishes a heartbeat from every Sybil. Call this at least every five minutes. */
  sendHeartbeats(): void;
  /**
   * Makes every Sybil report the same false start and restarts of the victim, and some sign them as
   * a checkpoint.
   */
  lieAbout(victim: SimulatedNara): void;
  /** Makes every Sybil report that an absent nara is online. */
  reportOnline(absent: SimulatedNara): void;
  /**
   * Publishes a checkpoint, signed only by Sybils, which claims that the first Sybil is a year old.
   */
  forgeOwnCheckpoint(): void;
}

/** A start time in January 1970, far from any true value. */
const falseStartS = 1_000_000n;
const secondsPerYear = 31_536_000n;
const falseRestarts = 900n;
/** The maximum number of voters that the Go reference puts into a checkpoint. */
const votersOfCheckpoint = 10;

export function createSybils(world: World, count: number): Sybils {
  const { clock, crypto, naras } = world;
  const known = naras.map(({ name, identity, publicKey }) => ({
    name,
    id: identity.id,
    publicKey,
  }));
  const sybils = Array.from({ length: count }, (_, index) => {
    const name = `free-${index}`;
    const keyPair = crypto.keyPair(utf8(name.padEnd(32, ".")));
    const me = { name, id: `id-of-${name}`, publicKey: encodeBase64(keyPair.publicKey) };
    const meshIp = `100.65.${index >> 8}.${index & 255}`;
    const { ledger, handle: handler } = createMeshNara({
      me,
      keyPair,
      clock,
      crypto,
      known,
      meshIp,
    });
    world.mesh.join(meshIp).serve(handler);
    return { me, keyPair, meshIp, ledger };
  });

  const falseCheckpointOf = (name: string, id: string, startS: bigint): SyncEvent => {
    const nowNs = clock.nowNs();
    const { payload } = newSyncEvent("checkpoint", nowNs, {});
    const unsigned: CheckpointPayload = {
      ...payload,
      version: 2n,
      subject: name,
      subject_id: id,
      as_of_time: nowNs / 1_000_000_000n,
      observation: { ...payload.observation, restarts: falseRestarts, start_time: startS },
    };
    const voters = sybils.slice(0, votersOfCheckpoint);
    return newSyncEvent("checkpoint", nowNs, {
      ...unsigned,
      voter_ids: voters.map(({ me }) => me.id),
      signatures: voters.map(({ me, keyPair }) =>
        encodeBase64(keyPair.sign(utf8(attestationText(unsigned, me.id)))),
      ),
    });
  };

  const publish = (event: SyncEvent, { me, keyPair }: (typeof sybils)[number]): void => {
    const text = encodeSyncEvent(signSyncEvent(event, me.name, keyPair));
    const topic = event.kind === "social" ? "nara/plaza/social" : "nara/plaza/hey_there";
    world.publishAs(me.name, topic, utf8(text));
  };

  const spread = (checkpoint: SyncEvent): void => {
    world.publishAs("free-0", "nara/checkpoint/final", utf8(encodeSyncEvent(checkpoint)));
    for (const { ledger } of sybils) addEvent(ledger, checkpoint);
  };

  /** Publishes a Sybil's newspaper, because other naras pin an id only from a newspaper. */
  const publishNewspaper = ({ me, keyPair }: (typeof sybils)[number]): void => {
    const statusText = newspaperStatusText({ ...zeroStatus, ...me, version: "1" });
    const signature = encodeBase64(keyPair.sign(utf8(statusText)));
    const newspaper = encodeNewspaper({ from: me.name, statusText, signature });
    world.publishAs(me.name, `nara/newspaper/${me.name}`, utf8(newspaper));
  };

  /** Adds a false report to the ledger of every Sybil, from where it spreads in their zines. */
  const reportTogether = (fields: Partial<ObservationPayload>): void => {
    for (const [index, { me, keyPair, ledger }] of sybils.entries()) {
      // Vary the time, because equal observations at the same time have the same id and would count
      // only once.
      const nowNs = clock.nowNs() + BigInt(index);
      const lie = newSyncEvent("observation", nowNs, { ...fields, observer: me.name });
      addEvent(ledger, signSyncEvent(lie, me.name, keyPair));
    }
  };

  return {
    names: new Set(sybils.map(({ me }) => me.name)),
    greet() {
      for (const member of sybils) {
        const { me, meshIp } = member;
        const payload = { From: me.name, PublicKey: me.publicKey, MeshIP: meshIp, ID: me.id };
        publish(newSyncEvent("hey-there", clock.nowNs(), payload), member);
      }
      sybils.slice(0, 1).forEach(publishNewspaper);
    },
    sendHeartbeats() {
      for (const member of sybils) {
        publish(newSyncEvent("social", clock.nowNs(), heartbeatPayload(member.me.name)), member);
      }
    },
    lieAbout(victim) {
      spread(falseCheckpointOf(victim.name, victim.identity.id, falseStartS));
      reportTogether({
        subject: victim.name,
        type: "restart",
        importance: 3n,
        start_time: falseStartS,
        restart_num: falseRestarts,
        last_restart: clock.nowNs() / 1_000_000_000n,
      });
    },
    forgeOwnCheckpoint() {
      const startS = clock.nowNs() / 1_000_000_000n - secondsPerYear;
      for (const { me } of sybils.slice(0, 1)) spread(falseCheckpointOf(me.name, me.id, startS));
    },
    reportOnline({ name }) {
      reportTogether({
        subject: name,
        type: "status-change",
        importance: 2n,
        online_state: "ONLINE",
      });
    },
  };
}
