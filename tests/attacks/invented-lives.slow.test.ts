/** Free keys that try to get an invented life signed by the residents of a default install. */

import { expect, test } from "vitest";
import { nsPerS } from "../../src/nara/base/nanoseconds.ts";
import { encodeBase64 } from "../../src/nara/codec/base64.ts";
import { fromUtf8, utf8 } from "../../src/nara/codec/utf8.ts";
import { formatAttestation } from "../../src/nara/events/checkpoint.ts";
import { encodeSyncEvent, newSyncEvent } from "../../src/nara/events/sync-event.ts";
import type { Nara } from "../../src/nara/nara.ts";
import { votesPerMinuteOfGroup } from "../../src/nara/services/checkpoints/checkpoints.ts";
import { chainOf } from "../../src/nara/services/checkpoints/checkpoints-view.ts";
import {
  type Attestation,
  type Figures,
  type Proposal,
  toCheckpoint,
  toObservation,
} from "../../src/nara/services/checkpoints/messages.ts";
import { createSimulatedCrypto } from "../../src/nara/testing/simulated-crypto.ts";
import { inventedNara } from "../support/invented-nara.ts";
import { createNetwork, type Network } from "../support/network.ts";
import { proposalIn } from "./voting-nara.ts";

const crypto = createSimulatedCrypto();
const residentNames = ["ana", "bob", "cleo", "dan", "eva", "finn", "gil"];
/** The largest differences from zero that voters tolerate. */
const bornIn1970: Figures = { restarts: 5n, totalUptimeS: 60n, startTimeS: 60n };
const unknownStart: Figures = { ...bornIn1970, startTimeS: 0n };

const identityOf = (name: string) => createNetwork({ crypto }).join(name).runtime.me;

async function startResidents(minutes = 3) {
  const guides = residentNames.map((name) => ({ name, publicKey: identityOf(name).publicKey }));
  const network = createNetwork({ crypto, plazaLatencyMs: 20 });
  const [ana] = residentNames.map((name, at) =>
    network.join(name, { meshIp: `100.64.0.${at + 1}`, guides }),
  );
  await network.clock.pass({ minutes });
  const openPage = (name: string): Nara => network.join(name, { meshIp: "100.64.1.1", guides });
  return { network, clock: network.clock, ana: ana!, openPage };
}

function freeKey({ broker, clock }: Network, name: string, id = `id-of-${name}`) {
  const keyPair = crypto.keyPair(utf8(name.padEnd(32, ".")));
  const invented = inventedNara(name, { keyPair: () => keyPair });
  const publish = (topic: string, bytes: Uint8Array): void =>
    broker.inject(`nara/${topic}`, bytes, { from: name });
  const publishSigned = <Said extends Attestation>(topic: string, said: Said): Said => {
    const signed = {
      ...said,
      signature: encodeBase64(keyPair.sign(utf8(formatAttestation(said)))),
    };
    const json = JSON.stringify(signed, (_, it) => (typeof it === "bigint" ? Number(it) : it));
    publish(topic, utf8(json));
    return signed;
  };
  return {
    greet: (atNs = clock.nowNs()) => publish("plaza/hey_there", invented.heyThere(atNs)),
    leave: () => publish("plaza/chau", invented.chau(clock.nowNs())),
    staySeen: () => publish("plaza/social", invented.signOfLife(clock.nowNs())),
    claimId: () => publish(`newspaper/${name}`, invented.newspaper(id)),
    propose: (figures: Figures): Proposal =>
      publishSigned("checkpoint/propose", {
        version: 2n,
        subject: name,
        subject_id: id,
        attester: name,
        attester_id: id,
        observation: toObservation(figures),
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

async function stay(
  { clock }: Network,
  keys: readonly ReturnType<typeof freeKey>[],
  minutes: number,
): Promise<void> {
  for (let minute = 0; minute < minutes; minute++) {
    for (const key of keys) key.staySeen();
    await clock.pass({ minutes: 1 });
  }
}

type Signer = Pick<Attestation, "attester_id" | "signature">;

const votesOn = (network: Network) => network.published("nara/checkpoint/vote") as Signer[];

function publishCheckpoint(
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

test("residents do not sign that a new key was born in 1970", async () => {
  const { network, clock } = await startResidents();
  const mallory = freeKey(network, "mallory");
  const cameS = Number(clock.nowNs() / nsPerS);
  mallory.greet();
  mallory.claimId();
  await clock.pass({ seconds: 2 });
  mallory.propose(bornIn1970);
  await clock.pass({ seconds: 5 });
  const observation = { start_time: cameS };
  expect(votesOn(network)).toMatchObject(
    residentNames.map(() => ({ approved: false, observation })),
  );
});

test("nobody votes for a name that is known only from a newspaper", async () => {
  const { network, clock } = await startResidents();
  const mallory = freeKey(network, "mallory", identityOf("alice").id);
  mallory.claimId();
  await clock.pass({ seconds: 2 });
  mallory.propose(unknownStart);
  await clock.pass({ seconds: 5 });
  expect(votesOn(network)).toEqual([]);
});

test("free keys that have used up the votes of the residents cannot dictate the second round", async () => {
  const { network, clock, ana, openPage } = await startResidents();
  const alice = openPage("alice");
  const keys = Array.from({ length: 15 }, (_, at) => freeKey(network, `free-${at}`));
  for (const key of keys) {
    key.greet();
    key.claimId();
  }
  await stay(network, keys, 13);
  for (let count = 0; count <= votesPerMinuteOfGroup; count++)
    keys[count % keys.length]?.propose({ ...unknownStart, totalUptimeS: BigInt(count) });
  await clock.pass({ ms: 200 });
  expect((await alice.proposeCheckpoint()).ok).toBe(true);
  await clock.pass({ ms: 200 });
  const asked = network.broker.traffic.findLast(({ topic }) => topic.endsWith("/propose"));
  for (const key of keys.slice(0, 5)) key.voteFor(proposalIn(fromUtf8(asked!.payload)), 5n);
  await stay(network, keys, 12);
  expect(chainOf(ana.runtime, "alice")).toEqual([]);
  expect(alice.view().me.restarts).toBe(0);
});

test("an absence that begins right after a checkpoint is no uptime", async () => {
  const { network, clock, ana } = await startResidents();
  const visitor = freeKey(network, "visitor");
  visitor.greet();
  visitor.claimId();
  await clock.pass({ seconds: 15 });
  const uptimeS = () => ana.runtime.lives.lifeOf("visitor").totalUptimeS;
  const proposed = visitor.propose(figuresOf(ana, "visitor"));
  await clock.pass({ seconds: 4 });
  publishCheckpoint(network, proposed, [proposed, ...votesOn(network)]);
  visitor.leave();
  await clock.pass({ minutes: 3 });
  expect(chainOf(ana.runtime, "visitor")).toHaveLength(1);
  const beforeS = uptimeS();
  await stay(network, [visitor], 1);
  expect((uptimeS() - beforeS) / 60).toBeCloseTo(1, 0);
});

test("a backdated hey_there does not turn an absence into uptime", async () => {
  const { network, clock, ana } = await startResidents();
  const mallory = freeKey(network, "mallory");
  mallory.greet();
  await stay(network, [mallory], 12);
  mallory.leave();
  const leftNs = clock.nowNs();
  await clock.pass({ minutes: 40 });
  mallory.greet(leftNs + 2n * nsPerS);
  await clock.pass({ seconds: 1 });
  mallory.greet();
  await stay(network, [mallory], 3);
  expect(uptimeMinutesOf(ana, "mallory")).toBeCloseTo(15, 0);
});

test("a checkpoint that is withheld until its subject has left does not erase the uptime after it", async () => {
  const { network, clock, ana, visitor, publish } = await withholdCheckpoint(10);
  visitor.leave();
  await clock.pass({ minutes: 1 });
  expect(votesOn(network)).toHaveLength(residentNames.length);
  publish();
  await clock.pass({ minutes: 1 });
  expect(uptimeMinutesOf(ana, "visitor")).toBeCloseTo(18, 0);
});

test("a key that greets new residents with an old date gets no age and no uptime for it", async () => {
  const { network, clock, ana } = await startResidents(1);
  const mallory = freeKey(network, "mallory");
  mallory.greet(clock.nowNs() - 300_000_000n * nsPerS);
  mallory.claimId();
  await stay(network, [mallory], 12);
  const nowS = Number(clock.nowNs() / nsPerS);
  const { startTimeS, totalUptimeS } = ana.runtime.lives.lifeOf("mallory");
  expect(nowS - startTimeS).toBeLessThan(800);
  expect(totalUptimeS).toBeLessThan(800);
});

const uptimeMinutesOf = ({ runtime }: Nara, name: string): number =>
  runtime.lives.lifeOf(name).totalUptimeS / 60;

function figuresOf({ runtime }: Nara, name: string): Figures {
  const { restarts, totalUptimeS, startTimeS } = runtime.lives.lifeOf(name);
  return {
    restarts: BigInt(restarts),
    totalUptimeS: BigInt(totalUptimeS),
    startTimeS: BigInt(startTimeS),
  };
}

test("two old hey_theres of a new key do not turn the silence after them into uptime", async () => {
  const { network, clock, ana } = await startResidents();
  const mallory = freeKey(network, "mallory");
  for (const ageS of [530n, 540n]) {
    mallory.greet(clock.nowNs() - ageS * nsPerS);
    await clock.pass({ seconds: 1 });
  }
  await clock.pass({ minutes: 40 });
  mallory.greet();
  await stay(network, [mallory], 3);
  expect(uptimeMinutesOf(ana, "mallory")).toBeCloseTo(3, 0);
});

test.for([2, 12])(
  "the owner of a name does not inherit the life of an earlier newspaper (%i minutes earlier)",
  async (minutes) => {
    const { network, clock, ana, openPage } = await startResidents();
    freeKey(network, "alice").claimId();
    await clock.pass({ minutes });
    const bornS = Number(clock.nowNs() / nsPerS);
    const alice = openPage("alice");
    await clock.pass({ minutes: 12 });
    const { life, status } = ana.neighbour("alice")!;
    expect(life.startTimeS).toBeGreaterThanOrEqual(bornS);
    expect([life.restarts, alice.view().me.restarts]).toEqual([0, 0]);
    expect(status.id).toBe(alice.runtime.me.id);
    expect(uptimeMinutesOf(ana, "alice")).toBeCloseTo(12, 0);
  },
);

/** A visitor proposes a checkpoint after eight minutes, and stays. Nobody publishes the result yet. */
async function withholdCheckpoint(minutes: number) {
  const scene = await startResidents();
  const { network, ana } = scene;
  const visitor = freeKey(network, "visitor");
  visitor.greet();
  visitor.claimId();
  await stay(network, [visitor], 8);
  const proposed = visitor.propose(figuresOf(ana, "visitor"));
  await stay(network, [visitor], minutes);
  const signers = [proposed, ...votesOn(network)];
  const publish = () => publishCheckpoint(network, proposed, signers, proposed.as_of_time * nsPerS);
  return { ...scene, visitor, publish };
}

test("a withheld checkpoint erases no uptime at a page that has opened after the vote", async () => {
  const { network, clock, openPage, visitor, publish } = await withholdCheckpoint(12);
  const page = openPage("judy");
  await stay(network, [visitor], 2);
  publish();
  await clock.pass({ seconds: 1 });
  expect(uptimeMinutesOf(page, "visitor")).toBeCloseTo(22, 0);
});
