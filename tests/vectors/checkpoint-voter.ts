/**
 * A minimal nara for checkpoint tests, which runs the checkpoint service on an otherwise empty
 * plaza.
 */

import { createNobleCrypto } from "../../src/adapters/crypto/noble-crypto.ts";
import { secondsOf } from "../../src/nara/base/nanoseconds.ts";
import { type KeyPair, noMesh } from "../../src/nara/base/ports.ts";
import { fromUtf8, utf8 } from "../../src/nara/codec/utf8.ts";
import { heartbeatPayload } from "../../src/nara/events/social.ts";
import { newSyncEvent } from "../../src/nara/events/sync-event.ts";
import { createVault } from "../../src/nara/identity/seal.ts";
import { unknownLife } from "../../src/nara/life/evidence.ts";
import type { Neighbour } from "../../src/nara/neighbours/neighbour.ts";
import { createRuntime, type Runtime } from "../../src/nara/runtime/runtime.ts";
import { builtInService, provide } from "../../src/nara/runtime/service.ts";
import { createSettings } from "../../src/nara/runtime/settings.ts";
import {
  type Checkpoints,
  checkpointsService,
} from "../../src/nara/services/checkpoints/checkpoints.ts";
import {
  type Attestation,
  type CheckpointStats,
  toStats,
} from "../../src/nara/services/checkpoints/messages.ts";
import { presenceService } from "../../src/nara/services/presence/presence.ts";
import { addEvent } from "../../src/nara/testing/add-event.ts";
import { mockIdentity } from "../../src/nara/testing/mock-runtime.ts";
import { createAwaitedCrypto } from "../../src/simulation/awaited-crypto.ts";
import { createInMemoryPlaza } from "../../src/simulation/in-memory-plaza.ts";
import { createSeededRandom } from "../../src/simulation/seeded-random.ts";
import { createVirtualClock, type VirtualClock } from "../../src/simulation/virtual-clock.ts";
import type { Signer } from "./signers.ts";

/** The age of the earlier checkpoint in the ledger: 25 hours. */
const earlierCheckpointAgeS = 90_000n;
const connectS = 10n;
/** The voter first started an hour ago. */
const ageS = 3600;

export interface Voter {
  readonly runtime: Runtime;
  readonly clock: VirtualClock;
  readonly checkpoints: Checkpoints;
  /**
   * Adds an earlier checkpoint to the ledger, makes the voter believe its values, and returns its
   * id.
   */
  addCheckpoint(subject: string, values: Pick<Attestation, "observation">): string;
  /** Delivers a message from the plaza without a delay. */
  receive(topic: string, wire: string): Promise<void>;
  /** Returns all messages that the voter has published on topics with this prefix. */
  published(topic: string): readonly { topic: string; qos: number; wire: string }[];
}

type NaraKey = Pick<Signer, "name" | "id" | "publicKey">;

export async function createVoter(options: {
  readonly who: NaraKey;
  readonly keyPair: KeyPair;
  /** The naras whose names, ids and keys the voter knows. Six more neighbours are always online. */
  readonly knows: readonly NaraKey[];
  readonly booting?: boolean;
  /** The time of the first message. */
  readonly startNs: bigint;
}): Promise<Voter> {
  const { who, knows, startNs } = options;
  const clock = createVirtualClock({ startNs: startNs - connectS * 1_000_000_000n });
  const crypto = createAwaitedCrypto(createNobleCrypto(), clock);
  const broker = createInMemoryPlaza({ clock });
  const strangers = Array.from({ length: 6 }, (_, index) => `somebody-${index}`);
  const neighbours = [...knows.map(({ name }) => name), ...strangers].map(onlineNeighbour);
  const presence = {
    neighbours: () => neighbours,
    own: { booting: () => options.booting === true },
  };
  const runtime = createRuntime({
    vault: createVault(new Uint8Array(32), createSeededRandom(1)),
    ports: {
      clock,
      crypto,
      plaza: broker.plaza,
      mesh: noMesh,
      random: createSeededRandom(1),
      log: () => {},
    },
    keyPair: options.keyPair,
    me: { name: who.name, id: who.id, publicKey: who.publicKey },
    identity: mockIdentity(who),
    settings: createSettings({}, { isNewborn: false }, { mesh: noMesh, log: () => {} }),
    services: [
      provide<object>(presenceService, presence),
      checkpointsService,
      createListeningService(),
    ],
  });
  clock.beforeNext(() => runtime.settled());
  for (const { name, id, publicKey } of knows) runtime.directory.pin(name, id, publicKey);
  // Restore each nara as OFFLINE, so that its uptime does not grow while time passes.
  const believe = (name: string, { restarts, totalUptimeS, startTimeS }: CheckpointStats): void => {
    runtime.lives.restore(name, {
      ...unknownLife,
      online: "OFFLINE",
      startMs: Number(startTimeS) * 1000,
      restarts: Number(restarts),
      uptimeMs: Number(totalUptimeS) * 1000,
    });
    markAsOurs(runtime, name);
  };
  believe(who.name, {
    restarts: 0n,
    totalUptimeS: 0n,
    startTimeS: BigInt(secondsOf(startNs) - ageS),
  });
  await runtime.start();
  await clock.pass({ seconds: Number(connectS) });

  return {
    runtime,
    clock,
    checkpoints: runtime.apiOf(checkpointsService),
    addCheckpoint(subject, { observation }) {
      const { payload } = newSyncEvent("checkpoint", startNs, {});
      const as_of_time = startNs / 1_000_000_000n - earlierCheckpointAgeS;
      const earlier = { ...payload, subject, observation, as_of_time };
      const event = newSyncEvent("checkpoint", startNs, earlier);
      const added = addEvent(runtime.ledger, event);
      if (!added.ok) throw new Error(`not stored: ${added.error}`);
      believe(subject, toStats({ observation }));
      return event.id;
    },
    async receive(topic, wire) {
      broker.inject(topic, utf8(wire));
      await clock.advance(0);
    },
    published: (topic) =>
      broker.traffic
        .filter((sent) => sent.from === who.name && sent.topic.startsWith(topic))
        .map((sent) => ({ topic: sent.topic, qos: sent.qos, wire: fromUtf8(sent.payload) })),
  };
}

/** Records an old heartbeat, without which the voter would apply the rules for Go naras. */
export const markAsOurs = ({ lives }: Runtime, name: string): void =>
  lives.recordEvent({ ...newSyncEvent("social", 1n, heartbeatPayload(name)), emitter: name });

/** Builds a stub with only the fields of a neighbour that the checkpoint service reads. */
const onlineNeighbour = (name: string): Neighbour =>
  ({ name, life: { online: "ONLINE" } }) as Neighbour;

/**
 * Creates a service that checks the clock every second, as presence does. Otherwise the nara would
 * mistake the wait before a vote for a suspension.
 */
const createListeningService = () =>
  builtInService({
    name: "listening",
    setup: (nara) => ({
      start() {
        nara.every(() => 1000, nara.offlineTracker.intervals);
      },
    }),
  });
