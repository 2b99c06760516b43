/**
 * Tests checkpoint consensus in a network of eight naras
 * (docs/reference/protocol/mesh-runtime-checkpoints.md §5, Weaknesses 1 to 3).
 */

import { expect, test } from "vitest";
import type { CheckpointView } from "../../../src/app/view/view.ts";
import type { KeyPair, Plaza } from "../../../src/nara/base/ports.ts";
import { encodeBase64 } from "../../../src/nara/codec/base64.ts";
import { fromUtf8, utf8 } from "../../../src/nara/codec/utf8.ts";
import { formatAttestation } from "../../../src/nara/events/checkpoint.ts";
import { factsOf } from "../../../src/nara/events/event-facts.ts";
import {
  newSyncEvent,
  type SyncEvent,
  signSyncEvent,
} from "../../../src/nara/events/sync-event.ts";
import type { Nara } from "../../../src/nara/nara.ts";
import { listCheckpointsAbout } from "../../../src/nara/services/checkpoints/checkpoints-view.ts";
import type { CheckpointVote } from "../../../src/nara/services/checkpoints/messages.ts";
import { validateSentMessage } from "../../support/message-validation.ts";
import { createNetwork, type Network, realCrypto, seedOf } from "../../support/network.ts";

const others = ["bob", "carol", "dave", "erin", "frank", "grace"];
const startS = 1_800_000_000n;
/**
 * Alice's true start time. Honest neighbours report slightly different times because of clock skew.
 */
const aliceStartS = startS - 5_000_000n;
const keyPairOf = (name: string): KeyPair => realCrypto.keyPair(seedOf(`${name} of the seed`));

interface EightNaras {
  readonly network: Network;
  readonly alice: Nara;
  readonly all: readonly Nara[];
}

/**
 * Starts alice and seven other naras, and waits until they are eligible to vote.
 *
 * @param last starts the eighth nara
 */
async function joinEight(last: (network: Network) => Nara = joinAs("heidi")): Promise<EightNaras> {
  const network = createNetwork({ startNs: startS * 1_000_000_000n });
  const alice = network.join("alice");
  const all = [alice, ...others.map((name) => network.join(name)), last(network)];
  await network.clock.pass({ minutes: 8 });
  return { network, alice, all };
}

const joinAs =
  (name: string) =>
  (network: Network): Nara =>
    network.join(name);

/**
 * Adds an observation about alice, signed by `by`, to the ledger of each nara in `all`. The
 * observation is dated before the network started.
 */
async function addObservation({ all }: EightNaras, by: string, payload: object): Promise<void> {
  const event = newSyncEvent("observation", (startS - 100n) * 1_000_000_000n, {
    observer: by,
    subject: "alice",
    importance: 3n,
    ...payload,
  });
  const signed = signSyncEvent(event as SyncEvent, by, keyPairOf(by));
  for (const nara of all) await nara.runtime.ingestion.ingest([signed], { path: "sync", from: by });
}

/**
 * Lets six observers report seven restarts of alice, with start times that differ by up to ten
 * seconds.
 */
async function addObservationsOfAlice(village: EightNaras): Promise<void> {
  for (const [index, by] of others.entries()) {
    const start_time = aliceStartS + BigInt(index * 2);
    await addObservation(village, by, { type: "restart", start_time, restart_num: 7n });
  }
  await village.network.clock.pass({ seconds: 5 });
}

const chain = (nara: Nara): readonly CheckpointView[] =>
  listCheckpointsAbout(nara.runtime, "alice");
const votersOf = (checkpoint: CheckpointView | undefined): readonly string[] =>
  checkpoint?.voters.filter(({ isSubject }) => !isSubject).map(({ name, id }) => name ?? id) ?? [];

test("eight naras create a checkpoint about one of them, with at least five verified voters", async () => {
  const { network, alice, all } = await joinEight();
  await addObservationsOfAlice({ network, alice, all });
  expect(await alice.proposeCheckpoint()).toEqual({ ok: true, value: undefined });
  await network.clock.pass({ minutes: 1 });
  for (const nara of all) {
    expect(chain(nara)).toHaveLength(1);
    const [checkpoint] = chain(nara);
    expect(new Set(votersOf(checkpoint)).size).toBeGreaterThanOrEqual(5);
    expect(checkpoint?.stats.restarts).toBe(7);
    const startedAtS = BigInt((checkpoint?.stats.firstSeenAtMs ?? 0) / 1000);
    expect(startedAtS - aliceStartS).toBeLessThanOrEqual(60n);
  }
  // The ballot and the log show the same number.
  const agreed = { id: chain(alice)[0]?.id, signers: chain(alice)[0]?.voters.length };
  expect(alice.view().checkpoints.ballot?.outcome).toEqual({ status: "agreed", ...agreed });
  expect(alice.runtime.ledger.ofKind("checkpoint").map(factsOf)).toMatchObject([
    { signers: agreed.signers },
  ]);
  expect(all[1]?.view().checkpoints.castVotes).toMatchObject([{ subject: "alice", agreed: true }]);
  expect(network.published("nara/checkpoint/propose")).toHaveLength(1);
  expect(network.published("nara/checkpoint/final")).toHaveLength(1);
  const traffic = network.broker.traffic.filter(({ topic }) => topic.startsWith("nara/checkpoint"));
  expect(new Set(traffic.map(({ qos }) => qos))).toEqual(new Set([1]));
  expect(traffic.length).toBeGreaterThanOrEqual(8);
  expect(traffic.flatMap(validateSentMessage)).toEqual([]);
  expect(network.errors).toEqual([]);
});

test("a newcomer accepts a checkpoint that arrived before the newspapers of its voters", async () => {
  const { network, alice } = await joinEight();
  const newcomer = network.join("ivan");
  await network.clock.pass({ seconds: 2 });
  const { keyring } = newcomer.runtime;
  await alice.proposeCheckpoint();
  await network.clock.pass({ seconds: 10 });
  const [checkpoint] = chain(alice);
  const voterNames = votersOf(checkpoint);
  expect(voterNames.some((name) => keyring.idOf(name) === undefined)).toBe(true);
  expect(chain(newcomer)).toHaveLength(0);
  await network.clock.pass({ minutes: 5 });
  expect(chain(newcomer).map(({ id }) => id)).toEqual([checkpoint?.id]);
});

test("a checkpoint references the id of the previous checkpoint", async () => {
  const { network, alice, all } = await joinEight();
  await alice.proposeCheckpoint();
  await network.clock.pass({ minutes: 11 });
  const [first] = chain(alice);
  expect((await alice.proposeCheckpoint()).ok).toBe(true);
  await network.clock.pass({ minutes: 1 });
  const [second, before] = chain(alice);
  expect(before).toEqual(first);
  expect(second?.previousId).toBe(first?.id);
  expect(second?.voters[0]).toMatchObject({ name: "alice", isSubject: true });
  expect(chain(all[3]!)).toEqual(chain(alice));
});

test("naras whose clocks differ agree in a second round", async () => {
  const { network, alice, all } = await joinEight();
  for (const [index, by] of others.entries()) {
    const start_time = aliceStartS + BigInt(index * 15);
    const only = { network, alice, all: all.filter(({ name }) => name === by) };
    await addObservation(only, by, { type: "restart", start_time, restart_num: 7n });
    // Each nara knows only its own observations.
    await addObservation(only, by, { type: "first-seen", start_time });
  }
  await network.clock.pass({ seconds: 5 });
  await alice.proposeCheckpoint();
  await network.clock.pass({ minutes: 2 });
  expect(alice.view().checkpoints.ballot).toMatchObject({
    round: 2,
    outcome: { status: "agreed" },
  });
  const [checkpoint] = chain(alice);
  expect(checkpoint?.stats.restarts).toBe(7);
  expect(votersOf(checkpoint).length).toBeGreaterThanOrEqual(5);
  expect(network.published("nara/checkpoint/propose").map(({ round }) => round)).toEqual([1, 2]);
  expect(chain(all[4]!)).toEqual(chain(alice));
});

test("one dishonest voter among eight changes the result only within the tolerance", async () => {
  const honest = await joinEight();
  await addObservationsOfAlice(honest);
  await honest.alice.proposeCheckpoint();
  await honest.network.clock.pass({ minutes: 2 });
  const truth = chain(honest.alice)[0]?.stats;

  const withLiar = await joinEight(joinAsLiar("mallory"));
  await addObservationsOfAlice(withLiar);
  await withLiar.alice.proposeCheckpoint();
  await withLiar.network.clock.pass({ minutes: 2 });
  const [checkpoint] = chain(withLiar.alice);
  expect(withLiar.network.published("nara/checkpoint/vote", "mallory").length).toBeGreaterThan(0);
  expect(checkpoint).toBeDefined();
  expect(votersOf(checkpoint)).not.toContain("mallory");
  expect(checkpoint?.stats.restarts).toBe(truth?.restarts);
  const offMs = (checkpoint?.stats.firstSeenAtMs ?? 0) - (truth?.firstSeenAtMs ?? 0);
  expect(Math.abs(offMs)).toBeLessThanOrEqual(60_000);
  expect(Math.abs((checkpoint?.stats.uptimeS ?? 0) - (truth?.uptimeS ?? 0))).toBeLessThan(61);
});

test("a plaza outage during a vote yields no checkpoint, and a later vote succeeds", async () => {
  const { network, alice, all } = await joinEight();
  await alice.proposeCheckpoint();
  await network.clock.advance(500);
  network.broker.down();
  await network.clock.pass({ seconds: 20 });
  network.broker.up();
  await network.clock.pass({ minutes: 3 });
  for (const nara of all) expect(chain(nara)).toEqual([]);
  expect(alice.view().checkpoints.ballot?.outcome).toEqual({
    status: "failed",
    error: { code: "vote-cut-off" },
  });
  const result = await alice.proposeCheckpoint();
  expect(result).toEqual({
    ok: false,
    error: { code: "was-disconnected" },
  });
  await network.clock.pass({ minutes: 10 });
  expect((await alice.proposeCheckpoint()).ok).toBe(true);
  await network.clock.pass({ minutes: 2 });
  for (const nara of all) expect(chain(nara)).toHaveLength(1);
});

test("a vote with too few voters fails and reports their number", async () => {
  const { network, alice, all } = await joinEight();
  for (const nara of all.slice(5)) nara.runtime.setPlazaEnabled(false);
  expect((await alice.proposeCheckpoint()).ok).toBe(true);
  await network.clock.pass({ minutes: 5 });
  expect(alice.view().checkpoints.ballot?.outcome).toEqual({
    status: "failed",
    error: { code: "too-few-votes", votes: 4, needed: 5 },
  });
});

test("a nara that is disconnected during its vote discards the votes received so far", async () => {
  const { network, alice, all } = await joinEight();
  expect((await alice.proposeCheckpoint()).ok).toBe(true);
  while (alice.view().checkpoints.ballot?.votes.length === 0) await network.clock.advance(10);
  network.broker.cut("alice");
  await network.clock.pass({ minutes: 3 });
  for (const nara of all) expect(chain(nara)).toEqual([]);
});

test("a proposal requires six online neighbours and two minutes of being connected", async () => {
  const network = createNetwork();
  const alice = network.join("alice");
  for (const name of others.slice(0, 5)) network.join(name);
  await network.clock.pass({ minutes: 1 });
  expect(await alice.proposeCheckpoint()).toEqual({
    ok: false,
    error: { code: "just-started" },
  });
  await network.clock.pass({ minutes: 5 });
  expect(await alice.proposeCheckpoint()).toEqual({
    ok: false,
    error: { code: "too-few-online", needed: 6, online: 5 },
  });
  expect(network.published("nara/checkpoint")).toEqual([]);
});

test("a nara runs one vote at a time, and none while its last checkpoint is recent", async () => {
  const { network, alice } = await joinEight();
  expect((await alice.proposeCheckpoint()).ok).toBe(true);
  expect(await alice.proposeCheckpoint()).toEqual({
    ok: false,
    error: { code: "still-voting" },
  });
  await network.clock.pass({ minutes: 1 });
  expect(await alice.proposeCheckpoint()).toEqual({
    ok: false,
    error: { code: "has-checkpoint" },
  });
});

/** Returns a function that starts a nara which signs false values in its votes. */
function joinAsLiar(name: string) {
  const keyPair = keyPairOf(name);
  const falsify = (payload: Uint8Array): Uint8Array => {
    const wireVote = JSON.parse(fromUtf8(payload));
    wireVote.observation = { restarts: 900_000, total_uptime: 90_000_000, start_time: 400_000_000 };
    const { observation, as_of_time, version } = wireVote;
    const vote = {
      ...wireVote,
      version: BigInt(version),
      as_of_time: BigInt(as_of_time),
      last_seen_checkpoint_id: wireVote.last_seen_checkpoint_id ?? "",
      observation: {
        restarts: BigInt(observation.restarts),
        total_uptime: BigInt(observation.total_uptime),
        start_time: BigInt(observation.start_time),
      },
    } as CheckpointVote;
    wireVote.signature = encodeBase64(keyPair.sign(utf8(formatAttestation(vote))));
    return utf8(JSON.stringify(wireVote));
  };
  return (network: Network): Nara => {
    const { plaza } = network.broker;
    const lying: Plaza = {
      ...plaza,
      connect(attempt) {
        const link = plaza.connect(attempt);
        return {
          ...link,
          publish: (topic, payload, qos) =>
            link.publish(topic, topic.endsWith("/vote") ? falsify(payload) : payload, qos),
        };
      },
    };
    return network.join(name, { plaza: lying });
  };
}

test("a visitor that keeps proposing gets a checkpoint with its true start time within ten minutes", async () => {
  const { clock, join } = createNetwork();
  for (let index = 1; index <= 7; index++) join(`resident-${index}`, { meshIp: `10.0.0.${index}` });
  await clock.pass({ seconds: 20 });
  const visitor = join("visitor", { meshIp: "10.0.0.99" });
  const startedAtMs = visitor.life().lastRestartS * 1000;
  for (let attempt = 0; attempt < 60; attempt++) {
    await visitor.proposeCheckpoint();
    await clock.pass({ seconds: 10 });
  }
  const [checkpoint, ...others] = listCheckpointsAbout(visitor.runtime, "visitor");
  expect(others).toEqual([]);
  const ageS = ((checkpoint?.asOfMs ?? 0) - startedAtMs) / 1000;
  expect(Math.abs((checkpoint?.stats.uptimeS ?? 0) - ageS)).toBeLessThan(10);
  const errorMs = Math.abs((checkpoint?.stats.firstSeenAtMs ?? 0) - startedAtMs);
  expect(errorMs).toBeLessThan(10_000);
});

test("a newcomer without a mesh gets a checkpoint after its first minutes", async () => {
  const { network } = await joinEight();
  const ivan = network.join("ivan");
  await network.clock.pass({ seconds: 140 });
  expect((await ivan.proposeCheckpoint()).ok).toBe(true);
  await network.clock.pass({ minutes: 2 });
  expect(ivan.view().checkpoints.ballot?.outcome?.status).toBe("agreed");
});
