/**
 * Tests Sybil identities that vote for bogus values on each proposal, before any honest nara has
 * voted.
 */

import { expect, test } from "vitest";
import type { KeyPair } from "../../src/nara/base/ports.ts";
import { encodeBase64 } from "../../src/nara/codec/base64.ts";
import { fromUtf8, utf8 } from "../../src/nara/codec/utf8.ts";
import { attestationText } from "../../src/nara/events/checkpoint.ts";
import { newSyncEvent } from "../../src/nara/events/sync-event.ts";
import type { Nara } from "../../src/nara/nara.ts";
import { listCheckpointsAbout } from "../../src/nara/services/checkpoints/checkpoints-view.ts";
import { createSimulatedCrypto } from "../../src/simulation/simulated-crypto.ts";
import { createNetwork, type Network } from "../support/network.ts";
import { createScriptedNara } from "../support/scripted-nara.ts";

const residentNames = ["ana", "bob", "cleo", "dan", "eva", "finn", "gil"];
const crypto = createSimulatedCrypto();
const bootstrapPeerOf = ({ runtime: { me } }: Nara) => ({ name: me.name, publicKey: me.publicKey });

interface Attacker {
  readonly name: string;
  readonly id: string;
  readonly publicKey: string;
  readonly keyPair: KeyPair;
}

/** Announces the attacker's key in a hey_there, and its id in a newspaper. */
function introduce({ name, id, publicKey, keyPair }: Attacker, { broker, clock }: Network): void {
  const heyThere = createScriptedNara(name, crypto).heyThere(clock.nowNs());
  broker.inject("nara/plaza/hey_there", heyThere, { from: name });
  const status = JSON.stringify({ PublicKey: publicKey, ID: id, Version: "0.2.0" });
  const signature = encodeBase64(keyPair.sign(utf8(status)));
  const newspaper = `{"From":"${name}","Status":${status},"Signature":"${signature}"}`;
  broker.inject(`nara/newspaper/${name}`, utf8(newspaper), { from: name });
}

/** Returns the JSON of the attacker's signed vote for bogus values. */
function createBogusVote({ name, id, keyPair }: Attacker, proposalText: string): string {
  const proposal = JSON.parse(proposalText);
  const observation = { restarts: 900, total_uptime: 1, start_time: 1_000_000 };
  const { payload: zero } = newSyncEvent("checkpoint", 1n, {});
  const signed = attestationText(
    {
      ...zero,
      version: 2n,
      subject: proposal.subject,
      subject_id: proposal.subject_id,
      as_of_time: BigInt(proposal.as_of_time),
      observation: {
        ...zero.observation,
        restarts: 900n,
        total_uptime: 1n,
        start_time: 1_000_000n,
      },
      previous_checkpoint_id: proposal.last_seen_checkpoint_id ?? "",
    },
    id,
  );
  return JSON.stringify({
    ...proposal,
    observation: { ...proposal.observation, ...observation },
    attester: name,
    attester_id: id,
    signature: encodeBase64(keyPair.sign(utf8(signed))),
    proposal_ts: proposal.as_of_time,
    approved: false,
  });
}

/**
 * Lets alice propose a checkpoint to seven residents, while Sybil identities vote first.
 *
 * @returns the restart count in each of her checkpoints
 */
async function restartsDespite(attackerCount: number, haveLeft: boolean) {
  const keys = createNetwork({ crypto });
  const bootstrapPeers = residentNames.map((name) => bootstrapPeerOf(keys.join(name)));
  const network = createNetwork({ crypto, plazaLatencyMs: 20 });
  const { clock, broker } = network;
  const [alice] = ["alice", ...residentNames].map((name, index) =>
    network.join(name, { meshIp: `100.64.0.${index + 1}`, bootstrapPeers }),
  );
  await clock.pass({ minutes: 12 });
  const attackers = Array.from({ length: attackerCount }, (_, index): Attacker => {
    const name = `free-${index}`;
    const keyPair = crypto.keyPair(utf8(name.padEnd(32, ".")));
    return { name, id: `id-of-${name}`, publicKey: encodeBase64(keyPair.publicKey), keyPair };
  });
  for (const attacker of attackers) introduce(attacker, network);
  await clock.pass({ seconds: 20 });
  if (haveLeft) {
    for (const { name } of attackers) {
      broker.inject("nara/plaza/chau", createScriptedNara(name, crypto).chau(clock.nowNs()));
    }
    await clock.pass({ seconds: 20 });
  }
  let votes = 0;
  const connection = broker.plaza.connect({
    clientId: "free-0",
    onOpen: () => void connection.subscribe("nara/checkpoint/propose"),
    onClosed() {},
    onFrame({ payload }) {
      for (const attacker of attackers) {
        votes += 1;
        const vote = utf8(createBogusVote(attacker, fromUtf8(payload)));
        broker.inject("nara/checkpoint/vote", vote, { from: attacker.name });
      }
    },
  });
  await clock.pass({ seconds: 1 });
  expect((await alice?.proposeCheckpoint())?.ok).toBe(true);
  await clock.pass({ minutes: 2 });
  expect(votes).toBeGreaterThan(0);
  return alice && listCheckpointsAbout(alice.runtime, "alice").map(({ stats }) => stats.restarts);
}

test("five Sybil identities that vote first cannot prevent a checkpoint", async () => {
  expect(await restartsDespite(5, false)).toEqual([0]);
});

test("Sybil identities that have sent a chau cannot end a vote", async () => {
  expect(await restartsDespite(7, true)).toEqual([0]);
});
