/**
 * Naras that one attacker invented, because keys cost nothing. They are present on the plaza and on
 * the mesh, and answer requests like real ones. Together they report the same lies about honest
 * naras, and sign false checkpoints.
 */
import { encodeBase64 } from "../../src/nara/codec/base64.ts";
import { utf8 } from "../../src/nara/codec/utf8.ts";
import { attestationText, type CheckpointPayload } from "../../src/nara/events/checkpoint.ts";
import type { ObservationPayload } from "../../src/nara/events/observation.ts";
import { evidencePayload } from "../../src/nara/events/social.ts";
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
import type { SimulatedNara } from "./simulated-nara.ts";
import type { World } from "./world.ts";

export interface FreeKeys {
  readonly names: ReadonlySet<string>;
  /** All say hey_there. */
  greet(): void;
  /** All show that they are still online. To be called at least every five minutes. */
  staySeen(): void;
  /** All report the same false life of the victim, and some sign it as a checkpoint. */
  lieAbout(victim: SimulatedNara): void;
  /** All report that a nara is online. */
  reportOnline(absent: SimulatedNara): void;
  /**
   * One of them gets a checkpoint with a long life, which it signs together with the others.
   */
  inventOwnLife(): void;
}

/** In January 1970, which is far from the truth. */
const falseStartS = 1_000_000n;
const secondsPerYear = 31_536_000n;
const falseRestarts = 900n;
/** As many as the reference puts into a checkpoint. */
const votersOfCheckpoint = 10;

export function createFreeKeys(world: World, count: number): FreeKeys {
  const { clock, crypto, naras } = world;
  const known = naras.map(({ name, identity, publicKey }) => ({
    name,
    id: identity.id,
    publicKey,
  }));
  const team = Array.from({ length: count }, (_, index) => {
    const name = `free-${index}`;
    const keyPair = crypto.keyPair(utf8(name.padEnd(32, ".")));
    const me = { name, id: `id-of-${name}`, publicKey: encodeBase64(keyPair.publicKey) };
    const meshIp = `100.65.${index >> 8}.${index & 255}`;
    const { ledger, ask } = createMeshNara({ me, keyPair, clock, crypto, known, meshIp });
    world.mesh.join(meshIp).serve(ask);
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
    const voters = team.slice(0, votersOfCheckpoint);
    return newSyncEvent("checkpoint", nowNs, {
      ...unsigned,
      voter_ids: voters.map(({ me }) => me.id),
      signatures: voters.map(({ me, keyPair }) =>
        encodeBase64(keyPair.sign(utf8(attestationText(unsigned, me.id)))),
      ),
    });
  };

  const publish = (event: SyncEvent, { me, keyPair }: (typeof team)[number]): void => {
    const text = encodeSyncEvent(signSyncEvent(event, me.name, keyPair));
    const topic = event.kind === "social" ? "nara/plaza/social" : "nara/plaza/hey_there";
    world.publishAs(me.name, topic, utf8(text));
  };

  const spread = (checkpoint: SyncEvent): void => {
    world.publishAs("free-0", "nara/checkpoint/final", utf8(encodeSyncEvent(checkpoint)));
    for (const { ledger } of team) addEvent(ledger, checkpoint);
  };

  /** Others pin an id only from a newspaper. */
  const publishNewspaper = ({ me, keyPair }: (typeof team)[number]): void => {
    const statusText = newspaperStatusText({ ...zeroStatus, ...me, version: "1" });
    const signature = encodeBase64(keyPair.sign(utf8(statusText)));
    const newspaper = encodeNewspaper({ from: me.name, statusText, signature });
    world.publishAs(me.name, `nara/newspaper/${me.name}`, utf8(newspaper));
  };

  /** Each member stores the report, and passes it on in its zines. */
  const reportTogether = (fields: Partial<ObservationPayload>): void => {
    for (const [index, { me, keyPair, ledger }] of team.entries()) {
      // Equal observations of the same moment have the same id, so they would count as one.
      const nowNs = clock.nowNs() + BigInt(index);
      const lie = newSyncEvent("observation", nowNs, { ...fields, observer: me.name });
      addEvent(ledger, signSyncEvent(lie, me.name, keyPair));
    }
  };

  return {
    names: new Set(team.map(({ me }) => me.name)),
    greet() {
      for (const member of team) {
        const { me, meshIp } = member;
        const payload = { From: me.name, PublicKey: me.publicKey, MeshIP: meshIp, ID: me.id };
        publish(newSyncEvent("hey-there", clock.nowNs(), payload), member);
      }
      team.slice(0, 1).forEach(publishNewspaper);
    },
    staySeen() {
      for (const member of team) {
        publish(newSyncEvent("social", clock.nowNs(), evidencePayload(member.me.name)), member);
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
    inventOwnLife() {
      const startS = clock.nowNs() / 1_000_000_000n - secondsPerYear;
      for (const { me } of team.slice(0, 1)) spread(falseCheckpointOf(me.name, me.id, startS));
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
