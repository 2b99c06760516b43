/** Fixtures for a village of seven residents, in which Sybil identities request checkpoints. */

import { nsPerS } from "../../src/nara/base/nanoseconds.ts";
import { encodeBase64 } from "../../src/nara/codec/base64.ts";
import { utf8 } from "../../src/nara/codec/utf8.ts";
import { formatAttestation } from "../../src/nara/events/checkpoint.ts";
import { encodeSyncEvent, newSyncEvent } from "../../src/nara/events/sync-event.ts";
import type { Nara } from "../../src/nara/nara.ts";
import {
  type Attestation,
  type CheckpointStats,
  type Proposal,
  toCheckpoint,
  toObservation,
} from "../../src/nara/services/checkpoints/messages.ts";
import { createSimulatedCrypto } from "../../src/simulation/simulated-crypto.ts";
import { createNetwork, type Network } from "../support/network.ts";
import { createScriptedNara } from "../support/scripted-nara.ts";

const crypto = createSimulatedCrypto();
export const residentNames = ["ana", "bob", "cleo", "dan", "eva", "finn", "gil"];

export const identityOf = (name: string) => createNetwork({ crypto }).join(name).runtime.me;

export async function startResidents(minutes = 3) {
  const bootstrapPeers = residentNames.map((name) => ({
    name,
    publicKey: identityOf(name).publicKey,
  }));
  const network = createNetwork({ crypto, plazaLatencyMs: 20 });
  const [ana] = residentNames.map((name, index) =>
    network.join(name, { meshIp: `100.64.0.${index + 1}`, bootstrapPeers }),
  );
  await network.clock.pass({ minutes });
  const openPage = (name: string): Nara =>
    network.join(name, { meshIp: "100.64.1.1", bootstrapPeers });
  return { network, clock: network.clock, ana: ana!, openPage };
}

export function createSybil({ broker, clock }: Network, name: string, id = `id-of-${name}`) {
  const keyPair = crypto.keyPair(utf8(name.padEnd(32, ".")));
  const sybil = createScriptedNara(name, { keyPair: () => keyPair });
  const publish = (topic: string, bytes: Uint8Array): void =>
    broker.inject(`nara/${topic}`, bytes, { from: name });
  const publishSigned = <Message extends Attestation>(
    topic: string,
    attestation: Message,
  ): Message => {
    const signed = {
      ...attestation,
      signature: encodeBase64(keyPair.sign(utf8(formatAttestation(attestation)))),
    };
    const json = JSON.stringify(signed, (_, value) =>
      typeof value === "bigint" ? Number(value) : value,
    );
    publish(topic, utf8(json));
    return signed;
  };
  return {
    greet: (atNs = clock.nowNs()) => publish("plaza/hey_there", sybil.heyThere(atNs)),
    leave: () => publish("plaza/chau", sybil.chau(clock.nowNs())),
    sendHeartbeat: () => publish("plaza/social", sybil.heartbeat(clock.nowNs())),
    claimId: () => publish(`newspaper/${name}`, sybil.newspaper(id)),
    propose: (stats: CheckpointStats): Proposal =>
      publishSigned("checkpoint/propose", {
        version: 2n,
        subject: name,
        subject_id: id,
        attester: name,
        attester_id: id,
        observation: toObservation(stats),
        last_seen_checkpoint_id: "",
        as_of_time: clock.nowNs() / nsPerS,
        signature: "",
        round: 1n,
      }),
    voteFor: (proposed: Proposal, restarts: bigint) =>
      publishSigned("checkpoint/vote", {
        ...proposed,
        attester: name,
        attester_id: id,
        observation: { ...proposed.observation, restarts },
        proposal_ts: proposed.as_of_time,
        approved: false,
      }),
  };
}

export async function stayOnline(
  { clock }: Network,
  keys: readonly ReturnType<typeof createSybil>[],
  minutes: number,
): Promise<void> {
  for (let minute = 0; minute < minutes; minute++) {
    for (const key of keys) key.sendHeartbeat();
    await clock.pass({ minutes: 1 });
  }
}

type Signer = Pick<Attestation, "attester_id" | "signature">;

export const votesOn = (network: Network) => network.published("nara/checkpoint/vote") as Signer[];

export function publishCheckpoint(
  { broker, clock }: Network,
  proposed: Proposal,
  signers: readonly Signer[],
  atNs = clock.nowNs(),
): void {
  const event = newSyncEvent("checkpoint", atNs, {
    ...toCheckpoint(proposed),
    round: 1n,
    voter_ids: signers.map(({ attester_id }) => attester_id),
    signatures: signers.map(({ signature }) => signature),
  });
  broker.inject("nara/checkpoint/final", utf8(encodeSyncEvent(event)));
}

export function statsOf({ runtime }: Nara, name: string): CheckpointStats {
  const { restarts, totalUptimeS, startTimeS } = runtime.lives.lifeOf(name);
  return {
    restarts: BigInt(restarts),
    totalUptimeS: BigInt(totalUptimeS),
    startTimeS: BigInt(startTimeS),
  };
}
