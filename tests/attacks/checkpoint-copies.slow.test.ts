/**
 * Tests attacks with copies of a valid checkpoint. Proposals and votes are public, and the
 * timestamp of a checkpoint event is unsigned. An attacker can therefore assemble the checkpoint
 * before its subject does, and give each nara a copy with a different event id.
 */
import { expect, test } from "vitest";
import { encodeBase64 } from "../../src/nara/codec/base64.ts";
import { fromUtf8, utf8 } from "../../src/nara/codec/utf8.ts";
import { encodeSyncEvent, newSyncEvent } from "../../src/nara/events/sync-event.ts";
import { latestCheckpointOf } from "../../src/nara/ledger/queries.ts";
import {
  type Attestation,
  proposal,
  toCheckpoint,
  vote,
} from "../../src/nara/services/checkpoints/messages.ts";
import { createSimulatedCrypto } from "../../src/simulation/simulated-crypto.ts";
import { createNetwork, seedOf } from "../support/network.ts";

const names = ["alice", "bob", "carol", "dave", "erin", "frank", "grace"];

async function createScene() {
  const crypto = createSimulatedCrypto();
  const { clock, broker, join } = createNetwork({ crypto });
  const bootstrapPeers = names.map((name) => ({
    name,
    publicKey: encodeBase64(crypto.keyPair(seedOf(`${name} of the seed`)).publicKey),
  }));
  const resident = (name: string) =>
    join(name, { meshIp: `100.64.0.${names.indexOf(name) + 1}`, bootstrapPeers });
  const alice = resident("alice");
  const residents = [alice, ...names.slice(1).map(resident)];
  const mallory = join("mallory", { meshIp: "100.64.0.66" });
  await clock.pass({ minutes: 12 });

  const publishedSince = (
    start: number,
    kind: typeof proposal | typeof vote,
  ): readonly Attestation[] =>
    broker.traffic.slice(start).flatMap(({ topic, payload }) => {
      if (topic !== kind.plaza?.filter) return [];
      const decoded = kind.envelope.decode(fromUtf8(payload), { topic, atNs: clock.nowNs() });
      return decoded.ok ? [decoded.value.message.payload] : [];
    });

  /**
   * Lets alice propose a checkpoint. As soon as one vote agrees with the proposal, mallory sends
   * each of `receivers` a different copy.
   */
  const voteWithCopiesFor = async (receivers: readonly string[]): Promise<void> => {
    const start = broker.traffic.length;
    expect((await alice.proposeCheckpoint()).ok).toBe(true);
    const findSigners = () => {
      const [proposed] = publishedSince(start, proposal);
      const agreeing = publishedSince(start, vote).find(
        ({ attester, last_seen_checkpoint_id }) =>
          names.includes(attester) && last_seen_checkpoint_id === proposed?.last_seen_checkpoint_id,
      );
      return proposed && agreeing ? [proposed, agreeing] : [];
    };
    for (let step = 0; step < 300 && findSigners().length === 0; step++)
      await clock.pass({ ms: 10 });
    const signers = findSigners();
    for (const [index, name] of receivers.entries()) {
      if (signers[0] === undefined) throw new Error("no vote agrees with the proposal");
      const event = newSyncEvent("checkpoint", clock.nowNs() + BigInt(index), {
        ...toCheckpoint(signers[0]),
        voter_ids: signers.map(({ attester_id }) => attester_id),
        signatures: signers.map(({ signature }) => signature),
      });
      void mallory.runtime.mesh.client.exchangeZine(name, [
        { event, text: encodeSyncEvent(event) },
      ]);
    }
    await clock.pass({ minutes: 3 });
    expect(alice.view().checkpoints.ballot?.outcome).toMatchObject({ status: "agreed" });
    await clock.pass({ minutes: 8 });
  };
  const countLatestIds = (): number =>
    new Set(residents.map(({ runtime }) => latestCheckpointOf(runtime.ledger, "alice")?.id)).size;
  return { clock, broker, alice, publishedSince, voteWithCopiesFor, countLatestIds };
}

test("copies of a checkpoint with different ids do not prevent the next checkpoint", async () => {
  const { voteWithCopiesFor, countLatestIds } = await createScene();
  await voteWithCopiesFor(names);
  expect(countLatestIds()).toBe(names.length);
  await voteWithCopiesFor([]);
  expect(countLatestIds()).toBe(1);
});

test("voters that hold different copies agree in the first round", async () => {
  const { voteWithCopiesFor, publishedSince } = await createScene();
  await voteWithCopiesFor(["bob", "carol", "dave"]);
  await voteWithCopiesFor(["bob", "carol", "dave"]);
  expect(publishedSince(0, proposal).filter(({ subject }) => subject === "alice")).toHaveLength(2);
});

test("a proposal that is replayed with another round number gets no second vote", async () => {
  const { clock, broker, alice, publishedSince } = await createScene();
  const start = broker.traffic.length;
  expect((await alice.proposeCheckpoint()).ok).toBe(true);
  await clock.pass({ ms: 10 });
  for (const { topic, payload } of broker.traffic.slice(start)) {
    if (topic !== proposal.plaza?.filter) continue;
    broker.inject(topic, utf8(fromUtf8(payload).replace('"round":1', '"round":2')));
  }
  await clock.pass({ seconds: 5 });
  expect(publishedSince(start, proposal)).toHaveLength(2);
  expect(publishedSince(start, vote).filter(({ attester }) => attester === "bob")).toHaveLength(1);
});
